package import Curl
import FoundationEssentials
import Synchronization
import SystemPackage

/// Programs that a user starts by hand in one folder, with the broker of the test and the log format of a terminal.
package final class Terminals: TestSystem {
    package let directory: TemporaryDirectory
    package let host: VirtualHost
    package let databaseURL: String?
    package let http = HTTPClient(connections: 16)
    private let programs = Mutex<[ProgramUnderTest]>([])

    private init() async throws {
        directory = try TemporaryDirectory("terminals")
        host = try TestBroker.current().host
        databaseURL = try await TestDatabase.createDatabase(named: directory.path.lastComponent?.string ?? "")
    }

    /// Ends all programs after the body.
    package static func run(_ body: (Terminals) async throws -> Void) async throws {
        let terminals = try await Terminals()
        var failure: (any Error)?
        do { try await body(terminals) } catch { failure = error }
        for program in terminals.programs.withLock({ $0 }) { await program.stop(within: .zero) }
        if let failure { throw failure }
    }

    package func databasePath(of service: String) -> String { directory.text(of: ".run/\(service).db") }

    /// - Parameter folder: A subfolder to start it in.
    package func launch(
        _ name: String,
        _ settings: [String: String] = [:],
        arguments: [String] = [],
        in folder: String = ""
    ) async throws -> ProgramUnderTest {
        var environment = host.environment.merging(["HTTP_PORT": "0", "CATALOG_FILE": "sample", "LOG_FORMAT": "pretty"])
        { $1 }
        environment["DATABASE_URL"] = databaseURL
        let path = directory.appending(folder)
        try FileManager.default.createDirectory(atPath: path.string, withIntermediateDirectories: true)
        environment.merge(settings) { $1 }
        let program = try await ProgramUnderTest.start(name, arguments, environment: environment, in: path)
        programs.withLock { $0.append(program) }
        return program
    }

    /// Returns when the program listens.
    @discardableResult
    package func start(
        _ name: String,
        _ settings: [String: String] = [:],
        in folder: String = ""
    ) async throws -> ProgramUnderTest {
        let program = try await launch(name, settings, in: folder)
        _ = try await program.address()
        return program
    }

    /// Returns when the program is ready.
    @discardableResult
    package func startReady(
        _ name: String,
        _ settings: [String: String] = [:],
        in folder: String = ""
    ) async throws -> ProgramUnderTest {
        let program = try await start(name, settings, in: folder)
        try await eventually("\(name) is ready:\n\(program.transcript)") {
            try await get("/health/ready", of: program).status == 200
        }
        return program
    }

    package func orderctl(_ arguments: String..., settings: [String: String] = [:]) async throws -> FinishedProgram {
        let environment = host.environment.merging(settings) { $1 }
        return try await ProgramUnderTest.run("orderctl", arguments, environment: environment, in: directory.path)
    }

    /// Places an order with one line at the order service that was started last, and returns its id.
    @discardableResult
    package func order(_ sku: String = "1", _ quantity: Int = 1) async throws -> String {
        guard let service = programs.withLock({ $0.last { $0.name == "order-service" } }) else {
            throw TestFailure(description: "no order service was started")
        }
        return try await place(basket(sku, quantity), at: service.address()).accepted()
    }

    /// The units of a product that inventory has left.
    package func stock(of sku: String = "1") async throws -> Int {
        try await number("SELECT stock AS x FROM stock WHERE sku = '\(sku)'", of: "inventory")
    }
}

/// The body of an order with one line.
package func basket(_ sku: String, _ quantity: Int = 1) -> String {
    #"{"email":"ann@example.com","items":[{"sku":"\#(sku)","quantity":\#(quantity),"price":1}]}"#
}

extension ProgramUnderTest {
    /// The number of lines on standard output and standard error that contain the text.
    package func count(_ text: String) -> Int { (lines + errorLines).count { $0.contains(text) } }
}
