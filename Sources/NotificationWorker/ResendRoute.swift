import Hummingbird
import Logging
import OrderEvents
import ServiceKit

/// `POST /messages` sends the message about an event again, for `orderctl message resend`.
///
/// The copy has an id of its own, because mail programs and webhooks discard a second message with the same id. The id
/// is derived from the request's key, or else from the recipient and the texts, and is stored before the copy is sent.
/// So a repeated request never sends a second copy. It is not stored as a receipt, because `orderctl audit` expects an
/// event for each receipt.
struct ResendRoute: Sendable {
    private static let maxBodyBytes: Int = 8 << 20

    let composer: MessageComposer
    /// Read for each request, because the mistake is usually one in a template that has just been corrected.
    let templates: String
    let confirms: ConfirmationChoice.Trigger
    let outlets: Outlets
    let database: Database
    let logger: Logger

    func add(to router: Router<ServiceRequestContext>) {
        router.post("/messages") { request, _ in
            try await request.withJSONBody(limit: Self.maxBodyBytes) { body in
                let (message, wasSent) = try await resend(MessageRequest(body))
                return Response.json { json in
                    json.member("id", message.eventID)
                    json.member("order_id", message.orderID)
                    json.member("channel", message.channel.rawValue)
                    json.member("sent", wasSent)
                    json.member("detail", outlets[message.channel].transport.successNote)
                }
            }
        }
    }

    /// `wasSent` is false if an earlier request has sent the message.
    func resend(_ request: MessageRequest) async throws -> (message: Message, wasSent: Bool) {
        let message: Message = try compose(request)
        let (id, outlet): (String, Outlet) = (message.eventID, outlets[message.channel])
        guard message.address != nil || (message.customerID != nil && !outlet.transport.needsAddress) else {
            throw Self.refusal("neither the order nor the customer directory has an address")
        }
        let deadline: ContinuousClock.Instant = .now + .seconds(10)
        for rate in outlet.rates where await rate.wait(until: deadline) != nil {
            throw HTTPProblem(.tooManyRequests, "Not sent: the rate limit is reached. Try again later.")
        }

        let earlier: Int64? = try await database.write { tx in
            let rows: [Row] = try tx.query(sql: "SELECT is_sent FROM notification_resends WHERE id = \(id)")
            if rows.isEmpty { try tx.enqueue(sql: "INSERT INTO notification_resends (id, is_sent) VALUES (\(id), 0)") }
            return try rows.first?.integer("is_sent")
        }
        if earlier == 1 { return (message, false) }
        if earlier == 0 { throw Self.unknownOutcome(of: id, "an earlier attempt has not reported a result") }
        do throws(CallFailure) {
            try await outlet.transport.send(message)
        } catch {
            if error.mayHaveTakenEffect { throw Self.unknownOutcome(of: id, error.reason) }
            try await database.write { try $0.enqueue(sql: "DELETE FROM notification_resends WHERE id = \(id)") }
            let isTemporary: Bool = [.busy, .server, .recipientDeferred].contains(error.kind)
            throw HTTPProblem(isTemporary ? .serviceUnavailable : .conflict, "Not sent: \(error.reason).")
        }
        logger.info("Message sent again on request", metadata: ["event_id": "\(request.eventID)", "id": "\(id)"])
        logger.announce(message.announcement)
        try await database.write { try $0.enqueue(sql: "UPDATE notification_resends SET is_sent = 1 WHERE id = \(id)") }
        return (message, true)
    }

    private func compose(_ request: MessageRequest) throws(HTTPProblem) -> Message {
        if let reason = request.event.reasonForNoMessage { throw Self.refusal(reason) }
        let unconfirmed: [String] = ["rejected", "canceled"] + (confirms == .reserved ? ["accepted"] : [])
        if request.event.kind == .confirmation, let status = request.orderStatus, unconfirmed.contains(status) {
            throw Self.refusal("an order with the status \(status) gets no confirmation")
        }
        var composer: MessageComposer = composer
        do {
            composer.templates = try Templates(directory: templates)
        } catch {
            throw Self.refusal(error.explanation)
        }
        let draft: Message = composer.message(about: request.event, eventID: "", choices: request.choices)
        let content: String = [draft.address ?? "", draft.subject, draft.text, draft.html ?? ""].joined(separator: "\0")
        let digest: String = Hex.text(Digest.sha256(Array((request.key ?? content).utf8)))
        let id: UUIDv7 = UUIDv7(derivedFrom: request.eventID, for: digest)
        return composer.message(about: request.event, eventID: id.description, choices: request.choices)
    }

    private static func refusal(_ reason: String) -> HTTPProblem { HTTPProblem(.conflict, "Not sent: \(reason).") }

    private static func unknownOutcome(of id: String, _ reason: String) -> HTTPProblem {
        HTTPProblem(
            .gatewayTimeout,
            "Message \(id) may have been sent: \(reason). If the provider's log lacks it, send it with a new key."
        )
    }
}
