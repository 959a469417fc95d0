import OrderEvents
import ServiceKit

/// Whether an event may send its message now.
///
/// A rejection or a cancellation *closes* its order, in the transaction of its claim. After that, no claim is granted
/// for the confirmation. Another closing event gets a claim only if the first one certainly sent nothing.
///
/// The messages of an order are sent one at a time, because a short apology could otherwise arrive before a long
/// confirmation. Each kind is sent once per order, even if its event is published again with another id.
struct ClaimDecision {
    /// If a claim has more time left than its lifetime plus this, the clock was set back, and the claim counts as expired.
    private static let clockTolerance: Duration = .seconds(600)

    let request: NotificationClaims.Request
    /// The claim that the event gets if it is granted.
    let claim: NotificationClaims.Claim
    let result: NotificationClaims.ClaimResult
    /// Also true while the event waits for an earlier message about the order.
    let closesOrder: Bool

    init(_ request: NotificationClaims.Request, _ records: ClaimRecords) {
        self.request = request
        claim = NotificationClaims.Claim(
            id: request.claimID,
            eventID: request.eventID,
            orderID: request.orderID,
            kind: request.kind,
            expiresAt: request.now + NotificationClaims.lifetime.components.seconds * 1_000,
            isRepeat: records.expiries[request.claimID] != nil
        )
        if let refusal = Self.refusal(of: request, records, isRepeat: claim.isRepeat) {
            (result, closesOrder) = (refusal, false)
        } else {
            let isSending: Bool = Self.remaining(records.latestExpiries[request.orderID], at: request.now) != nil
            (result, closesOrder) = (isSending ? .claimedElsewhere(.seconds(1)) : .granted(claim), request.closesOrder)
        }
    }

    /// Nil if the event needs a message that no other instance is sending.
    private static func refusal(
        of request: NotificationClaims.Request,
        _ records: ClaimRecords,
        isRepeat: Bool
    ) -> NotificationClaims.ClaimResult? {
        func superseded(_ reason: String) -> NotificationClaims.ClaimResult {
            let message: UnsentMessage = isRepeat ? .notRepeated : .skipped
            return .superseded(.done(message.result(because: reason)))
        }
        if let result = records.receipts.settledResult(of: request.eventID) { return .handled(result) }
        if let time = remaining(records.expiries[request.claimID], at: request.now) { return .claimedElsewhere(time) }
        if let closing = records.closing(for: request), closing.eventID != request.eventID,
            request.kind == .confirmation || (request.closesOrder && closing.mayHaveSent)
        {
            return superseded("the order was already rejected or canceled")
        }
        if let created = records.receipts.settledResult(of: request.claimID),
            records.skippedTriggers[request.claimID] != ConfirmationChoice.Trigger.created.rawValue
        {
            // An operator has canceled the confirmation. This event needs a receipt, too, or it would count as missing.
            if case .rejected = created { return .superseded(created) }
            guard case .done = created else { return .handled(created) }
            return superseded("order.created has already caused the confirmation")
        }
        if records.hasFinished(request.kind, of: request.orderID) {
            return superseded("an event with another id has already caused this message")
        }
        return nil
    }

    /// How long a claim is still valid; nil if it has expired.
    private static func remaining(_ expiry: Int64?, at now: Int64) -> Duration? {
        guard let expiry, case let remaining = Duration.milliseconds(expiry - now), remaining > .zero else {
            return nil
        }
        let lifetime: Duration = NotificationClaims.lifetime
        return remaining <= lifetime + clockTolerance ? min(remaining, lifetime) : nil
    }
}
