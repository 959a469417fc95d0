import Operations
import OrderEvents
import RabbitMQ
import ServiceKit

extension DashboardPages {
    /// `/failures/<service>/message/<key>`
    func messagePage(_ address: PageAddress) async throws -> Page {
        let (service, key) = (address.path[1], address.path[3])
        for group in try await monitor.failures(of: service) {
            guard let index = group.letters.firstIndex(where: { $0.key == key }) else { continue }
            var message = MessageView(
                group,
                index,
                service,
                try await location().personalData,
                root: address.root,
                mayChange: address.mayChange
            )
            message.reference = try await references(of: [group.letters[index]]).values.first
            return Page(title: "Failed message", section: "failures", regions: [region("message", message)])
        }
        throw DeadLetterRepair.missing
    }
}

/// One dead letter.
struct MessageView {
    struct Header {
        let name: String
        let value: String
    }

    let root: String
    let service: String
    let group: String
    let key: String
    let error: String
    let type: String
    let attempts: Int
    let firstFailedAt: String
    let lastFailedAt: String
    let order: String?
    var reference: String?
    /// Without personal data.
    let maskedBody: String
    let body: String
    /// Binary bodies cannot be edited.
    let isText: Bool
    let headers: [Header]
    let position: String
    let next: String?
    let previous: String?
    let mayChange: Bool
    /// Whether the group's page has the form that adds a product.
    let mayAddProduct: Bool

    init(
        _ group: FailureGroup,
        _ index: Int,
        _ service: String,
        _ personalData: PersonalData,
        root: String,
        mayChange: Bool
    ) {
        self.mayChange = mayChange
        mayAddProduct = mayChange && group.cause == FailureGroup.unknownProduct
        let letter = group.letters[index]
        let details = MessageDetails(letter.message)
        self.root = root
        self.service = service
        self.group = group.id
        key = letter.key
        error = letter.error ?? "no error was recorded"
        type = letter.type ?? "unknown type"
        attempts = letter.attempts
        firstFailedAt = (letter.firstFailedAt ?? "").readableTime
        lastFailedAt = (letter.lastFailedAt ?? "").readableTime
        order = letter.orderID
        // A customer's name can contain characters for which `MessageDetails` uses Base64.
        let json = details.bodyEncoding == .utf8 ? nil : try? JSONValue(letter.message.body)
        body = json.map { LogText.escapedJSON($0.bytes) } ?? details.body
        isText = details.bodyEncoding == .utf8 || json != nil
        maskedBody = String(validating: letter.message.body, as: UTF8.self).map(personalData.masked) ?? details.body
        headers = details.headers.sorted { $0.key < $1.key }.map { Header(name: $0.key, value: $0.value.description) }
        position = "\(index + 1) of \(group.letters.count)"
        next = index + 1 < group.letters.count ? group.letters[index + 1].key.percentEncoded : nil
        previous = index > 0 ? group.letters[index - 1].key.percentEncoded : nil
    }
}
