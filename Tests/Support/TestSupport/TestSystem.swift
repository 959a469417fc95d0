package import Curl
package import ServiceKit
package import SystemPackage

/// Running programs with their databases and their virtual host.
///
/// The conforming types differ in how they start the programs. What a test can do with them is defined here.
package protocol TestSystem: Sendable {
    var directory: TemporaryDirectory { get }
    /// The PostgreSQL database of all services; nil if they use files.
    var databaseURL: String? { get }
    var host: VirtualHost { get throws }
    /// The directory of the broker node that has the virtual host.
    var nodeDirectory: FilePath { get }
    var http: HTTPClient { get }

    func databasePath(of service: String) -> String
}

extension TestSystem {
    /// Sends an order to the order service at an address.
    package func place(
        _ order: String,
        key: String? = nil,
        trace: String? = nil,
        at address: String
    ) async throws -> HTTPResponse {
        var headers: [HTTPRequest.Header] = [("Content-Type", "application/json")]
        if let trace { headers.append(("traceparent", trace)) }
        if let key { headers.append(("Idempotency-Key", key)) }
        return try await http.send(HTTPRequest("POST", "\(address)/orders", headers: headers, body: Array(order.utf8)))
    }

    /// Sends a request to the broker's management API. `{vhost}` in the path stands for the virtual host.
    package func management(_ method: String, _ path: String, _ body: String? = nil) async throws -> HTTPResponse {
        try await host.management(method, path, body)
    }

    /// Sends a GET request to a program.
    package func get(_ path: String, of program: ProgramUnderTest) async throws -> HTTPResponse {
        try await http.send(HTTPRequest("GET", try await program.address() + path))
    }

    /// The number of events per outcome that the worker at an admin address has counted since it started.
    package func outcomes(at admin: String) async throws -> [String: Int] {
        let answer = try await http.send(HTTPRequest("GET", "\(admin)/metrics"))
        guard answer.status == 200 else { throw TestFailure(description: "no metrics: \(answer.text)") }
        let pattern = /worker_events_total\{outcome="([a-z_]+)",service="[a-z-]+"[^}]*\} ([0-9]+)/
        guard answer.text.contains(pattern) else { throw TestFailure(description: "no worker_events_total") }
        return answer.text.matches(of: pattern).reduce(into: [:]) { $0[String($1.1), default: 0] += Int($1.2) ?? 0 }
    }

    /// The value of a series, such as `name{label="value"}`, which must exist.
    package func metric(_ series: String, at admin: String) async throws -> Double {
        let lines = try await http.send(HTTPRequest("GET", "\(admin)/metrics")).text.split(separator: "\n")
        guard let line = lines.first(where: { $0.hasPrefix("\(series) ") }),
            let value = Double(line.dropFirst(series.count + 1))
        else { throw TestFailure(description: "no metric \(series)") }
        return value
    }

    // MARK: - Databases

    package func databasePath(of service: String) -> String { directory.text(of: "\(service).db") }

    /// Opens the database of a service, which may be running.
    package func database(of service: String) throws -> Database {
        let location = databaseURL.map { DatabaseLocation.postgres(url: $0, schema: service) }
        return try Database.open(location ?? .sqlite(path: databasePath(of: service)), migrations: [])
    }

    /// Runs SQL statements on the database of a service.
    package func change(_ service: String, _ sql: String...) async throws {
        let database = try database(of: service)
        defer { database.close() }
        for statement in sql { try await database.write { _ = try $0.execute(unsafeSQL: statement) } }
    }

    /// The column `x` of every row that a query returns from the database of a service, as text.
    package func rows(_ sql: String, of service: String) async throws -> [String] {
        let database = try database(of: service)
        defer { database.close() }
        let query = "SELECT CAST(x AS TEXT) AS x FROM (\(sql)) AS result"
        return try await database.read { try $0.query(unsafeSQL: query).map { try $0.text("x") } }
    }

    /// The number that a query returns as `x`.
    package func number(_ sql: String, of service: String) async throws -> Int {
        guard let number = try await rows(sql, of: service).first.flatMap({ Int($0) }) else {
            throw TestFailure(description: "no number from: \(sql)")
        }
        return number
    }

    /// The number of rows in a table of a service.
    package func count(_ table: String, of service: String) async throws -> Int {
        try await number("SELECT COUNT(*) AS x FROM \(table)", of: service)
    }
}

/// The body of a request that orders one product.
package func orderBody(user: Int = 1, product: Int = 1, quantity: Int = 1, price: String = "1.25") -> String {
    #"{"user_id":\#(user),"product_id":\#(product),"quantity":\#(quantity),"price":\#(price)}"#
}

extension HTTPResponse {
    /// Throws unless this response accepts an order, and returns the id of that order.
    @discardableResult
    package func accepted() throws -> String {
        guard status == 201, let location = header("Location") else {
            throw TestFailure(description: "the order was not accepted: \(status) \(text)")
        }
        return String(location.suffix(36))
    }
}
