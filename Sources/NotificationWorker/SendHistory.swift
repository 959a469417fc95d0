/// What one process has seen of a server's responses, from which ``Pushback`` finds the cause of a refusal.
struct SendHistory {
    /// One attempt to send a message.
    struct Send: Sendable {
        /// From 1, in the order in which the attempts began.
        let number: Int
        /// The number of acceptances before it began.
        let earlierAcceptances: Int
    }

    /// A message that was refused, and has not been accepted since.
    struct Suspect {
        var refusal: TransportError
        /// Its last attempt.
        var send: Send
        /// The number of the latest attempt of any message at the time of the refusal.
        var latestNumber: Int
        /// Whether other attempts ran at the same time as one that was refused.
        var wasConcurrent: Bool = false
        /// How often it was refused, another message was then sent and accepted, and it was refused again.
        var strikes: Int = 0
        var wasInOutage: Bool = false

        /// A server that alternates between working and failing causes strikes, too.
        var isCause: Bool { strikes >= (wasInOutage ? 6 : 3) }
        var isLikelyCause: Bool { strikes > 0 && !wasInOutage }
    }

    /// Refusals for this many different recipients in a row concern the server.
    private static let outageRecipients: Int = 3
    /// Suspects remain if another instance handles their next attempt.
    private static let maxSuspects: Int = 2_000

    /// By event id.
    var suspects: [String: Suspect] = [:]
    private var latestNumber: Int = 0
    private var running: Set<Int> = []
    /// The latest attempt that began while another one ran.
    private var latestOverlap: Int = 0
    private var latestAccepted: Int = 0
    private var acceptances: Int = 0
    /// The recipients that were refused since the last acceptance.
    private var refusedRecipients: Set<String> = []

    var refusesEverything: Bool { refusedRecipients.count >= Self.outageRecipients }

    mutating func begin() -> Send {
        latestNumber += 1
        if !running.isEmpty { latestOverlap = latestNumber }
        running.insert(latestNumber)
        return Send(number: latestNumber, earlierAcceptances: acceptances)
    }

    /// Returns the record of the message if it was refused before.
    mutating func accepted(_ send: Send, of eventID: String) -> Suspect? {
        running.remove(send.number)
        acceptances += 1
        latestAccepted = max(latestAccepted, send.number)
        refusedRecipients = []
        guard let cleared = suspects.removeValue(forKey: eventID) else { return nil }
        // This refusal was not about the message, so similar ones may not have been either.
        for (id, suspect) in suspects where suspect.refusal.kind == cleared.refusal.kind { suspects[id]?.strikes = 0 }
        return cleared
    }

    mutating func failed(_ send: Send, of eventID: String, to recipient: String, with error: TransportError) {
        running.remove(send.number)
        guard error.isRefusal else { return }
        if suspects.count >= Self.maxSuspects { suspects = [:] }
        var suspect = suspects[eventID] ?? Suspect(refusal: error, send: send, latestNumber: latestNumber)
        if suspect.refusal.kind != error.kind {
            suspect.strikes = 0
        } else if latestAccepted > suspect.latestNumber {
            suspect.strikes += 1
        }
        (suspect.refusal, suspect.send, suspect.latestNumber) = (error, send, latestNumber)
        if wasConcurrent(send) { suspect.wasConcurrent = true }
        suspects[eventID] = suspect
        if !suspect.isLikelyCause, !refusesEverything { refusedRecipients.insert(recipient) }
    }

    /// Whether another attempt ran at the same time as this one, which has just ended.
    func wasConcurrent(_ send: Send) -> Bool { latestOverlap >= send.number }

    /// Whether another message was accepted since the last attempt of this one began.
    func hasAcceptance(since suspect: Suspect) -> Bool { acceptances > suspect.send.earlierAcceptances }

    /// Whether attempts are running that began before the refusal, or right after it.
    func awaitsResponses(for suspect: Suspect) -> Bool {
        running.contains { $0 < suspect.latestNumber + Self.outageRecipients }
    }
}
