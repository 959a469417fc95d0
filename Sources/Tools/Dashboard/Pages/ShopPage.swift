import FoundationEssentials
import Operations
import OrderEvents
import ServiceKit

extension DashboardPages {
    /// `/shop?days=30&below=10`
    func shopPage(_ address: PageAddress) async throws -> Page {
        let client = ServiceClient(try await location(), http: monitor.http)
        let options = ShopOptions(address)
        let today = Timestamp.now.localDay
        let since = Timestamp(localDay: today + 1 - Int64(options.length))
        let until = Timestamp(localDay: today + 1)
        async let days = Self.read(from: "analytics") { try await client.days(since: since, until: until).days }
        async let low = Self.read(from: "inventory") {
            try await client.stock(below: Int64(options.below)).compactMap(LowStock.Product.init)
        }
        let top = await Self.read(from: "analytics") {
            try await StatsReport(client.statistics(since: since, until: until, top: 10).bytes).products
        }
        let rows = top.value ?? []
        let named = await Self.read(from: "inventory") {
            var products: [TopProducts.Product] = []
            for row in rows {
                products.append(TopProducts.Product(row, try await client.stock(of: row.sku ?? "").first))
            }
            return products
        }
        let (sales, lowStock) = await (days, low)
        let products = named.value ?? rows.map { TopProducts.Product($0, nil) }
        let regions = [
            region("period", options),
            region("sales", Sales(sales.value ?? [], problem: sales.problem)),
            region("top-products", TopProducts(problem: top.problem, products: products, hasProducts: !rows.isEmpty)),
            region(
                "low-stock",
                LowStock(lowStock.value ?? [], options, problem: lowStock.problem, client.location.installation)
            ),
        ]
        let problems = [sales.problem ?? top.problem, lowStock.problem].compactMap { $0 }
        return Page(
            title: "Shop",
            section: "shop",
            regions: regions,
            problems: problems.map { .init($0, .warning) }
        )
    }

    /// A worker that does not respond must not keep the rest of the page from appearing.
    private static func read<Value: Sendable>(
        from service: String,
        _ request: @escaping @Sendable () async throws -> Value
    ) async -> (value: Value?, problem: String?) {
        let result = await withTimeout(.seconds(5)) { () -> (Value?, String?) in
            do { return (try await request(), nil) } catch { return (nil, "\(error)") }
        }
        return result ?? (nil, "No response from \(service) within 5 s.")
    }
}

/// The choices in the address of the page, for the template `period`.
struct ShopOptions: Sendable {
    struct Link {
        let days: Int
        let isCurrent: Bool
    }

    let root: String
    /// In days, including today.
    let length: Int
    /// A stock is low below this number.
    let below: Int
    let links: [Link]
    /// The current offset of the local time zone, such as `UTC+01:00`.
    let zone: String

    init(_ address: PageAddress) {
        func number(_ name: String, in range: ClosedRange<Int>) -> Int? {
            address.query[name].flatMap { Int($0) }.map { min(max($0, range.lowerBound), range.upperBound) }
        }
        let length = number("days", in: 1...100) ?? 30
        self.length = length
        root = address.root
        below = number("below", in: 1...1_000_000_000) ?? 10
        links = [7, 30, 90].map { Link(days: $0, isCurrent: $0 == length) }
        let now = Timestamp(milliseconds: Int64(Timestamp.now.seconds) * 1_000)
        let offset = (Timestamp(now.localText + "Z") ?? now).milliseconds - now.milliseconds
        let clock = Timestamp(milliseconds: abs(offset)).text.dropFirst(11).prefix(5)
        zone = offset == 0 ? "UTC" : "UTC\(offset < 0 ? "-" : "+")\(clock)"
    }
}

/// The products with the most units sold.
struct TopProducts {
    struct Product: Sendable {
        let sku: String
        let name: String
        let units: Int64
        let revenue: String
        let stock: String

        /// - Parameter product: Nil if inventory does not respond, or does not have it.
        init(_ row: StatsReport.Figures, _ product: StockedProduct?) {
            sku = row.sku ?? ""
            name = product?.name ?? ""
            units = row.units
            revenue = "\(row.text(of: row.revenue)) \(row.currency)"
            stock = product.map { $0.stock.map { String($0) } ?? "unlimited" } ?? "–"
        }
    }

    let problem: String?
    let products: [Product]
    let hasProducts: Bool
}

/// The counted products with the lowest stock.
struct LowStock {
    struct Product: Sendable {
        let sku: String
        let name: String
        let stock: Int64
        let isSoldOut: Bool

        init?(_ product: StockedProduct) {
            guard let count = product.stock else { return nil }
            (sku, name, stock, isSoldOut) = (product.sku, product.name, count, count <= 0)
        }
    }

    private static let shown: Int = 20

    let problem: String?
    let options: ShopOptions
    let products: [Product]
    let hasProducts: Bool
    /// The number of products that are not shown.
    let more: Int?
    /// The command that lists all.
    let command: String

    init(_ all: [Product], _ options: ShopOptions, problem: String?, _ installation: Installation) {
        command = installation.adapted("orderctl stock --below \(options.below)")
        self.problem = problem
        self.options = options
        products = Array(all.sorted { $0.stock < $1.stock }.prefix(Self.shown))
        hasProducts = !all.isEmpty
        more = all.count > Self.shown ? all.count - Self.shown : nil
    }
}
