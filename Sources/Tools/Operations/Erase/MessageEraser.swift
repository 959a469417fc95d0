import OrderEvents
import RabbitMQ
import ServiceKit

/// Removes the data of a person from dead letters, which can have any content.
struct MessageEraser: Sendable {
    private let erasure: Erasure
    private let orders: Set<String>
    /// One for each known address of the person.
    private let addresses: [Erasure]

    init(_ erasure: Erasure, orders: [String], emails: [String]) {
        self.erasure = erasure
        self.orders = Set(orders)
        addresses = [erasure] + Set(emails).map { Erasure(customerID: nil, email: $0) }
    }

    /// A copy for the same dead-letter queue; nil if the message has no data of the person.
    func erased(_ letter: DeadLetter, of service: String) -> OutgoingMessage? {
        var original = letter.message.copy(exchange: "", routingKey: ServiceTopology(service).deadLetters)
        // An event in structured mode continues in binary mode.
        if let envelope = try? EventEnvelope(letter.message), envelope.body != original.body {
            original.body = envelope.body
            original.properties.headers = envelope.properties.headers
            original.properties.contentType = envelope.properties.contentType
            (original.properties.messageID, original.properties.type) = (envelope.id, envelope.type)
            RetryHeaders.removeBrokerHeaders(from: &original.properties.headers)
        }
        var copy = original
        let subject = letter.orderID ?? original.properties.subject ?? ""
        let timerKey = original.properties.headers[EventHeaders.timerKey]?.text ?? ""
        let namesPerson = [subject, timerKey].contains { orders.contains($0) || erasure.redacted($0) != $0 }
        let isOwn = eraseBody(of: &copy, isOwn: namesPerson)
        copy.properties.headers = redacted(original.properties.headers, isOwn: isOwn)
        copy.properties.correlationID = original.properties.correlationID.map { erasure.redacted($0, isOwn: isOwn) }
        copy.properties.replyTo = original.properties.replyTo.map { erasure.redacted($0, isOwn: isOwn) }
        if let error = original.properties.headers[RetryHeaders.error]?.text {
            let erased = erasure.redacted(error: error, of: service, isOwn: isOwn)
            if erased != error { copy.properties.headers[RetryHeaders.error] = .string(erased) }
        }
        guard copy != original else { return nil }
        letter.recordBrokerReason(in: &copy.properties.headers, error: letter.error.map { erasure.redacted($0) })
        return copy
    }

    /// Returns whether the message is the person's own.
    private func eraseBody(of message: inout OutgoingMessage, isOwn: Bool) -> Bool {
        if let body = try? JSONValue(message.body) {
            let isOwn: Bool = isOwn || Erasure.orderID(in: body).map(orders.contains) == true
            let erased = erasure.applied(to: body, isOwn: isOwn)
            if erased != body { message.body = erased.bytes }
            return isOwn || erasure.owns(body)
        }
        guard isOwn || mentionsPerson(message.body) else { return false }
        // In a malformed body, the personal parts cannot be separated from the others.
        message.body = Array(#"{"erased":true}"#.utf8)
        message.properties.contentEncoding = nil
        return true
    }

    private func mentionsPerson(_ body: [UInt8]) -> Bool {
        // Without NUL, addresses in UTF-16 are found, too.
        let text = String(decoding: body.filter { $0 != 0 }, as: UTF8.self)
        if addresses.contains(where: { $0.redacted(text) != text }) { return true }
        guard let id = erasure.customerID else { return false }
        return text.matches(of: /"(?:customer|user)_?[iI][dD]"\s*:\s*(?:"([^"]*)"|([0-9]+))/)
            .contains { ($0.1 ?? $0.2 ?? "") == id }
    }

    private func redacted(_ table: FieldTable, isOwn: Bool) -> FieldTable {
        FieldTable(table.entries.map { FieldTable.Entry(name: $0.name, value: redacted($0.value, isOwn: isOwn)) })
    }

    private func redacted(_ value: FieldValue, isOwn: Bool) -> FieldValue {
        switch value {
        case .string(let text): return .string(erasure.redacted(text, isOwn: isOwn))
        case .array(let values): return .array(values.map { redacted($0, isOwn: isOwn) })
        case .table(let table): return .table(redacted(table, isOwn: isOwn))
        case .bytes(let bytes), .rawString(let bytes):
            let text = String(decoding: bytes, as: UTF8.self)
            return erasure.redacted(text, isOwn: isOwn) == text ? value : .string(Erasure.placeholder)
        default: return value
        }
    }
}
