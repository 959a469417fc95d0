import Hummingbird
import Operations
import OrderEvents
import ProductCatalog
import ServiceKit

/// The forms of the dashboard.
struct DashboardActions: Sendable {
    let pages: DashboardPages

    /// Places example orders, with the buttons on the first page.
    func placeOrders(_ request: Request) async throws -> Response {
        guard pages.hasExamples else {
            throw HTTPProblem(
                .forbidden,
                "Example orders require `orderctl up` with the sample catalog and no mail server or webhook."
            )
        }
        struct Form: Decodable { var example: String }
        let example = try await request.form(Form.self).example
        let client = ServiceClient(try await pages.location(), connections: 8)
        // No one has added this product.
        let product: Int64 = example == "failing" ? .random(in: 1_000_000...9_999_999) : 1
        // A whole price is valid in every default currency.
        let body = Array(#"{"user_id":123,"product_id":\#(product),"quantity":1,"price":999}"#.utf8)
        guard example == "many" else {
            let id = try await OrderResponse(json: client.placeOrder(body)).id
            return .redirect(from: request, to: "?order=\(id ?? "")")
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for _ in 0..<8 {
                group.addTask { for _ in 0..<25 { _ = try await client.placeOrder(body) } }
            }
            try await group.waitForAll()
        }
        return .redirect(from: request, to: "")
    }

    func cancelOrder(_ request: Request, _ context: ServiceRequestContext, by user: String) async throws -> Response {
        struct Form: Decodable {
            var reason: String?
            /// Present if the box is checked.
            var silent: String?
        }
        let form: Form = try await request.form(Form.self)
        guard let id = context.parameters.get("id").flatMap({ UUIDv7($0) }),
            let order = try await pages.order(id.description)
        else { throw HTTPProblem(.notFound, "There is no order with this id.") }
        guard order.status != .rejected else {
            throw HTTPProblem(.conflict, "The order was rejected, so it cannot be canceled.")
        }
        let client = ServiceClient(try await pages.location())
        _ = try await client.cancelOrder(id, reason: form.reason?.withoutOuterSpaces, notify: form.silent == nil)
        try await pages.store.record(
            user,
            "canceled order \(id)\(form.silent == nil ? "" : " without notifying the customer")"
        )
        return .redirect(from: request, to: "orders/\(id)")
    }

    /// Sends a message again. Without a key, a second request sends nothing unless the text has changed.
    func resend(_ request: Request, _ context: ServiceRequestContext, by user: String) async throws -> Response {
        struct Form: Decodable { var kind: String }
        guard let kind = CustomerMessage.Kind(rawValue: try await request.form(Form.self).kind) else {
            throw HTTPProblem(.badRequest, "Unknown message.")
        }
        guard let id = context.parameters.get("id").flatMap({ UUIDv7($0) }) else {
            throw HTTPProblem(.notFound, "There is no order with this id.")
        }
        let client: ServiceClient = ServiceClient(try await pages.location()).waitingForRateLimit()
        let message: CustomerMessage = try await CustomerMessage(kind, about: id, client)
        let action = "Resend of the \(kind.name) of order \(id)"
        let result: CustomerMessage.Resent
        do {
            result = try await message.resend(to: nil, key: nil, client)
        } catch {
            guard error.cause == .unknownOutcome else { throw error }
            try await pages.store.record(user, "\(action): the outcome is unknown.")
            let command = client.location.installation.adapted(
                "orderctl message resend \(id) --kind \(kind.rawValue) --key 2"
            )
            throw HTTPProblem(
                .gatewayTimeout,
                "The outcome is unknown: the message may have been sent. If your provider's log lacks it, run: \(command)"
            )
        }
        let time: Timestamp = try await pages.store.record(user, "\(action): \(result.text)")
        return .redirect(from: request, to: "orders/\(id)" + PageAddress.query(["done": time.text]))
    }

    /// Adds a product, or a delivery of goods, so that orders for an unknown product can be replayed.
    func addStock(_ request: Request) async throws -> Response {
        struct Form: Decodable {
            var product: String
            var name: String
            var count: Int64
            /// Present if the box is checked.
            var unlimited: String?
            /// Present in the form *Add the product*, which leaves an existing product unchanged.
            var new: String?
            var back: String
        }
        let form = try await request.form(Form.self)
        let client = ServiceClient(try await pages.location())
        let (sku, name) = (form.product.withoutOuterSpaces, form.name.isEmpty ? nil : form.name)
        guard sku.isSKU else { throw HTTPProblem(.badRequest, "The SKU \(String.skuRule).") }
        let back = String(form.back.drop { $0 == "/" })
        let isNew: Bool = form.new != nil
        if isNew, try await !client.stock(of: sku).isEmpty {
            return .redirect(from: request, to: back + PageAddress.query(["exists": sku]))
        }
        // If two forms create the product at the same time, adding would double its stock.
        let set: Int64? = form.unlimited != nil ? CatalogProduct.unlimited : isNew ? form.count : nil
        let add: Int64? = set == nil ? form.count : nil
        guard add ?? 1 > 0 else { throw HTTPProblem(.unprocessableContent, "The number of items must be at least 1.") }
        guard try await client.changeStock(of: sku, add: add, set: set, name: name) != nil else {
            throw CommandError.negativeResult("Product \(form.product) does not exist. Enter a name to create it.")
        }
        return .redirect(from: request, to: back + PageAddress.query(["added": isNew ? sku : nil]))
    }

    /// Runs a job now, gives it up or cancels it, and shows the result on the page that had the form.
    func changeJob(_ request: Request, by user: String) async throws -> Response {
        struct Form: Decodable {
            var action: String
            var service: String
            var id: String?
        }
        let form: Form = try await request.form(Form.self)
        guard form.service.isServiceName else { throw HTTPProblem(.badRequest, "Unknown service.") }
        let client = ServiceClient(try await pages.location(), http: pages.monitor.http).waitingForRateLimit()
        let actions = JobActions(of: form.service, client)
        let result: JobActions.Result =
            switch (form.action, form.id) {
            case ("run", let id?): try await actions.run(id)
            case ("fail", let id?): try await actions.fail(id)
            case ("cancel", let id?): try await actions.cancel(id)
            case ("run-all", _): try await actions.runAll()
            default: throw HTTPProblem(.badRequest, "Unknown action.")
            }
        let time: Timestamp = try await pages.store.record(user, result.message)
        let page: [String: String] = PageAddress(request.uri).query
        // An extra run is a new job, whose page will show its result.
        let id: String? = page["id"] == nil ? nil : result.id
        let query: String = PageAddress.query([
            "done": time.text, "service": page["service"], "id": id, "order": page["order"],
        ])
        return .redirect(from: request, to: "jobs\(query)")
    }

    func changePause(_ request: Request, by user: String) async throws -> Response {
        struct Form: Decodable {
            var action: String
            var service: String
            var duration: String?
            var reason: String?
        }
        let form: Form = try await request.form(Form.self)
        guard form.service.isServiceName, ["pause", "resume"].contains(form.action) else {
            throw HTTPProblem(.badRequest, "Unknown service or action.")
        }
        func filled(_ field: String?) -> String? {
            field?.withoutOuterSpaces.isEmpty == false ? field?.withoutOuterSpaces : nil
        }
        var change: ServicePause.Change = .resume
        do {
            if form.action == "pause" {
                change = try .init(duration: filled(form.duration), reason: filled(form.reason))
            }
        } catch {
            throw HTTPProblem(.unprocessableContent, "The field \(error.rule).")
        }
        let client = ServiceClient(try await pages.location(), http: pages.monitor.http).waitingForRateLimit()
        let report: PauseChange.Report = try await PauseChange(of: form.service, client).perform(change)
        let text: String = ([report.summary] + report.notes + report.problems).joined(separator: " ")
        let time: Timestamp = try await pages.store.record(user, text)
        await pages.monitor.forgetState()
        return .redirect(from: request, to: "pause" + PageAddress.query(["service": form.service, "done": time.text]))
    }

    /// Replays, edits or discards one message, or all messages of a group that the page showed.
    func change(_ request: Request, _ context: ServiceRequestContext, by user: String) async throws -> Response {
        struct Form: Decodable {
            var action: String
            /// The last failure that the page showed. Later ones are not affected.
            var seen: String?
            var rate: Int?
            var body: String?
        }
        let form = try await request.form(Form.self, limit: RepeatedForms.maxSize)
        let service = try context.parameters.require("service")
        // The messages may have failed again since the page was shown.
        await pages.monitor.forgetFailures(of: service)
        let letters: [DeadLetter]
        var cause = "one message"
        if let key = context.parameters.get("key")?.percentDecoded {
            letters = try await pages.monitor.failures(of: service).flatMap(\.letters).filter { $0.key == key }
        } else {
            let group = try await pages.group(context.parameters.require("group"), of: service)
            letters = group.letters.filter { ($0.lastFailedAt ?? "") <= form.seen ?? "" }
            cause = group.title
        }
        guard !letters.isEmpty else {
            throw DeadLetterRepair.missing
        }
        switch form.action {
        case "replay":
            let replay = RepairStore.Replay(service, cause: cause, rate: min(max(form.rate ?? 50, 1), 1_000), by: user)
            try await pages.store.add(replay, letters.map(RepairStore.ReplayMessage.init))
            // Keeps the cached failures, which pages show while the replay holds the lock of the dead letters.
            return .redirect(from: request, to: "failures")
        case "discard":
            try await DeadLetterRepair(location: pages.location(), store: pages.store, user: user)
                .discard(letters, of: service)
        case "edit":
            try await DeadLetterRepair(location: pages.location(), store: pages.store, user: user)
                .replay(letters[0], of: service, withBody: Array((form.body ?? "").utf8))
        default: throw HTTPProblem(.badRequest, "Unknown action.")
        }
        await pages.monitor.forgetFailures(of: service)
        return .redirect(from: request, to: "failures")
    }

    func restore(_ request: Request, by user: String) async throws -> Response {
        struct Form: Decodable { var id: String }
        let id = try await request.form(Form.self).id
        for message in try await pages.store.discarded(limit: 1_000) where message.id == id {
            try await DeadLetterRepair(location: pages.location(), store: pages.store, user: user)
                .restore([message], of: message.service)
            await pages.monitor.forgetFailures(of: message.service)
        }
        return .redirect(from: request, to: "failures")
    }
}
