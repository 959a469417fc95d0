import HTTPTypes
import Operations
import OrderEvents
import RabbitMQ
import ServiceKit

extension DashboardPages {
    private static let maxLookups: Int = 50

    /// `/failures/<service>/<group>`
    func groupPage(_ address: PageAddress) async throws -> Page {
        let service = address.path[1]
        let group = try await group(address.path[2], of: service)
        let references = try await references(of: Array(group.letters.prefix(GroupDetails.shown)))
        var details = GroupDetails(group, service, references, root: address.root, mayChange: address.mayChange)
        if address.mayChange, group.cause == FailureGroup.unknownProduct {
            details.product = await missingProduct(in: group)
            let lines: [Order.Item] = details.product.map { Self.orderLines(of: $0, in: group) } ?? []
            details.productName = lines.compactMap(\.name).first ?? details.product
            // With less stock, the replay would reject orders, which cannot be undone.
            details.stock = max(details.stock, lines.map(\.quantity).reduce(0, +))
            details.importCommand = try await location().installation.adapted("orderctl stock --import")
            let isComplete: Bool = details.product == nil && group.values.count <= Self.maxLookups
            let nextStep: String = isComplete ? "Now replay." : "Add all missing products before you replay."
            details.notice = await resultOfForm(address).map { "\($0) \(nextStep)" }
        }
        return Page(title: "Failures in \(service)", section: "failures", regions: [region("group", details)])
    }

    func group(_ id: String, of service: String) async throws -> FailureGroup {
        let groups = try await monitor.failures(of: service)
        guard let group = groups.first(where: { $0.id == id }) else {
            throw HTTPProblem(.notFound, "These messages are no longer in the dead-letter queue.")
        }
        return group
    }

    /// Each SKU costs a request, so only the most frequent ones are looked up. If inventory does not respond, the error in the
    /// dead letter is the latest information.
    private func missingProduct(in group: FailureGroup) async -> String? {
        for (sku, _) in group.values.prefix(Self.maxLookups) where await product(sku) == nil { return sku }
        return nil
    }

    /// The lines with this SKU in the orders that the page shows.
    private static func orderLines(of sku: String, in group: FailureGroup) -> [Order.Item] {
        group.letters.prefix(GroupDetails.shown).compactMap { try? Order(JSONObject(body: $0.message.body)) }
            .flatMap(\.items).filter { $0.sku == sku }
    }

    private func resultOfForm(_ address: PageAddress) async -> String? {
        guard let sku = address.query["added"] ?? address.query["exists"], let product = await product(sku) else {
            return nil
        }
        let text = "\(product.name) (\(product.sku)), stock \(product.stock?.description ?? "unlimited")."
        return address.query["added"] == nil
            ? "Nothing was changed, because this product exists: \(text)" : "Added \(text)"
    }

    private func product(_ sku: String) async -> StockedProduct? {
        let products: [StockedProduct]? = await withTimeout(.seconds(2)) {
            (try? await ServiceClient(location(), http: monitor.http).stock(of: sku)) ?? []
        }
        return products?.first
    }
}

/// One group with its first messages, and the forms that repair it.
struct GroupDetails {
    struct Letter {
        let key: String
        let path: String
        let at: String
        let error: String
        let attempts: Int
        let order: String?
        let reference: String?
        /// Nil if it is an order.
        let subject: String?
    }

    static let shown = 100

    let root: String
    let service: String
    let summary: GroupSummary
    /// The newest failure that the page shows.
    let seen: String
    let letters: [Letter]
    let hidden: String?
    /// The product to add, if the error is an unknown product.
    var product: String?
    /// The values that its form suggests.
    var productName: String?
    var stock: Int = 10
    /// The result of adding one.
    var notice: String?
    var importCommand: String?
    let back: String
    let mayChange: Bool

    init(_ group: FailureGroup, _ service: String, _ references: [String: String], root: String, mayChange: Bool) {
        self.mayChange = mayChange
        self.root = root
        self.service = service
        summary = GroupSummary(group, references: references)
        seen = group.letters.last?.lastFailedAt ?? ""
        letters = group.letters.prefix(Self.shown)
            .map { letter in
                Letter(
                    key: letter.key,
                    path: letter.key.percentEncoded,
                    at: (letter.lastFailedAt ?? "").readableTime,
                    error: letter.error ?? "",
                    attempts: letter.attempts,
                    order: letter.orderID,
                    reference: letter.orderID.flatMap { references[$0] },
                    subject: letter.orderID == nil ? letter.maskedSubject : nil
                )
            }
        hidden = group.letters.count > Self.shown ? "\(group.letters.count - Self.shown) more" : nil
        back = "failures/\(service)/\(group.id)"
    }
}
