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
    struct RefusedMessage {
        let recipient: String
        var refusal: TransportError
        /// Its last attempt.
        var send: Send
        /// The number of the latest attempt of any message at the time of the refusal.
        var latestNumber: Int
        /// Whether other attempts ran at the same time as one that was refused.
        var wasConcurrent: Bool = false
        /// How often it was refused, another message was then sent and accepted, and it was refused again.
        var isolatedRefusals: Int = 0
        var wasInOutage: Bool = false
        /// Whether a refusal has already ended with an unknown cause.
        var wasUnexplained: Bool = false

        /// A server that alternates between working and failing causes such refusals, too.
        var isCause: Bool { isolatedRefusals >= (wasInOutage ? 6 : 3) }
        /// This is enough if no further message is sent.
        var isLikelyCause: Bool { isolatedRefusals >= (wasInOutage ? 2 : 1) }
    }

    /// Refusals for this many different recipients in a row concern the server.
    static let outageRecipients: Int = 3
    /// Entries remain if another instance handles their next attempt.
    private static let maxRefusedMessages: Int = 2_000

    /// By event id.
    var refusedMessages: [String: RefusedMessage] = [:]
    /// The events that are being sent, or wait for the breaker, a connection or a claim; at most `worker.concurrency`.
    private var events: [String] = []
    private var latestNumber: Int = 0
    private var running: Set<Int> = []
    /// The latest attempt that began while another one ran.
    private var latestOverlap: Int = 0
    private var latestAccepted: Int = 0
    private var acceptances: Int = 0
    /// The recipients that were refused since the last acceptance.
    private var refusedRecipients: Set<String> = []

    var refusesEverything: Bool { refusedRecipients.count >= Self.outageRecipients }

    /// Whether a message is on its way whose response can still show that the server is the cause.
    var othersFollow: Bool { events.contains { refusedMessages[$0]?.isLikelyCause != true } }

    mutating func enter(_ eventID: String) { events.append(eventID) }

    mutating func leave(_ eventID: String) {
        if let index = events.firstIndex(of: eventID) { events.remove(at: index) }
    }

    mutating func begin() -> Send {
        latestNumber += 1
        if !running.isEmpty { latestOverlap = latestNumber }
        running.insert(latestNumber)
        return Send(number: latestNumber, earlierAcceptances: acceptances)
    }

    /// Returns the record of the message if it was refused before.
    mutating func accepted(_ send: Send, of eventID: String) -> RefusedMessage? {
        running.remove(send.number)
        acceptances += 1
        latestAccepted = max(latestAccepted, send.number)
        refusedRecipients = []
        guard let earlier = refusedMessages.removeValue(forKey: eventID) else { return nil }
        // This refusal was not about the message, so similar ones may not have been either.
        for (id, refused) in refusedMessages where refused.refusal.kind == earlier.refusal.kind {
            refusedMessages[id]?.isolatedRefusals = 0
        }
        return earlier
    }

    mutating func failed(_ send: Send, of eventID: String, to recipient: String, with error: TransportError) {
        running.remove(send.number)
        guard error.isRefusal else { return }
        if refusedMessages.count >= Self.maxRefusedMessages { refusedMessages = [:] }
        var refused =
            refusedMessages[eventID]
            ?? RefusedMessage(recipient: recipient, refusal: error, send: send, latestNumber: latestNumber)
        if refused.refusal.kind != error.kind {
            refused.isolatedRefusals = 0
        } else if latestAccepted > refused.latestNumber {
            refused.isolatedRefusals += 1
        }
        (refused.refusal, refused.send, refused.latestNumber) = (error, send, latestNumber)
        if wasConcurrent(send) { refused.wasConcurrent = true }
        refusedMessages[eventID] = refused
        if !refused.isLikelyCause, !refusesEverything { refusedRecipients.insert(recipient) }
    }

    /// Whether another attempt ran at the same time as this one, which has just ended.
    func wasConcurrent(_ send: Send) -> Bool { latestOverlap >= send.number }

    /// Whether another message was accepted since the last attempt of this one began.
    func hasAcceptance(since refused: RefusedMessage) -> Bool { acceptances > refused.send.earlierAcceptances }

    /// Whether attempts are running that began before the refusal, or right after it.
    func awaitsResponses(for refused: RefusedMessage) -> Bool {
        running.contains { $0 < refused.latestNumber + Self.outageRecipients }
    }
}
