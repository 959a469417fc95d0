import Operations
import OrderEvents
import ServiceKit
import SystemPackage

/// One run of `orderctl submit --file`.
///
/// It places one order at a time, because the order of arrival decides which order gets scarce stock.
struct FileSubmission {
    /// Standard error lists all bad lines; the JSON lists this many.
    private static let maxListedErrors: Int = 1_000

    private let path: String
    private let client: ServiceClient
    private let printsJSON: Bool
    private var progress: Progress = Progress("lines")
    private var placed: Int = 0
    private var repeated: Int = 0
    private var failed: Int = 0
    private var errors: [(line: Int, message: String)] = []
    /// The members that had no effect and were reported.
    private var ignored: Set<String> = []

    /// - Parameter path: `-` for standard input.
    init(of path: String, to client: ServiceClient, printsJSON: Bool) {
        self.path = path
        self.client = client
        self.printsJSON = printsJSON
    }

    private var name: String { path == "-" ? "standard input" : path }

    mutating func run() async throws {
        do {
            let input = try path == "-" ? FileDescriptor.standardInput : .open(FilePath(path), .readOnly)
            defer { try? input.close() }
            try await client.checkLiveness()
            try await placeOrders(in: input)
        } catch let error as Errno {
            throw CommandError.negativeResult("Cannot read \(name): \(error).")
        }
        guard failed == 0 else {
            throw CommandError.negativeResult(
                "Correct the \(counted(failed, "bad line")) and run the command again; it places no order twice."
            )
        }
    }

    private mutating func placeOrders(in input: FileDescriptor) async throws {
        let size = try input.remainingSize()
        var file = OrderFile(read: input.readAvailable)
        // Each order is printed at once, so that memory does not grow with the size of the orders.
        if printsJSON { Console.part(#"{"orders":["#) }
        defer { printSummary() }
        while let entry = try file.next() {
            let line = file.lines.number
            do throws(CommandError) {
                switch entry {
                case .order(let body, let key): try await place(body, key: key, line: line)
                case .invalid(let reason): recordError(reason, line: line)
                }
            } catch {
                let remedy = "Stopped at line \(line). Run the command again to continue; it places no order twice."
                throw error.adding(remedy)
            }
            progress.advance(to: line, fraction: size.map { Double(file.lines.offset) / Double($0) })
        }
    }

    /// Throws only for failures that the following lines would have, too.
    private mutating func place(_ body: [UInt8], key: String, line: Int) async throws(CommandError) {
        switch try await client.placeOrder(body, key: key) {
        case .placed(let order, let isRepeated, let members):
            record(order, isRepeated: isRepeated, ignoring: members, line: line)
        case .invalid(let reason, _): recordError(reason, line: line)
        }
    }

    private mutating func record(_ order: JSONObject, isRepeated: Bool, ignoring members: [String], line: Int) {
        if printsJSON {
            var order = order
            order.members += [("line", .number("\(line)")), ("repeated", .bool(isRepeated))]
            Console.part((placed + repeated > 0 ? "," : "") + LogText.escapedJSON(JSONValue.object(order).bytes))
        }
        if isRepeated { repeated += 1 } else { placed += 1 }
        for member in members where ignored.insert(member).inserted {
            let problem =
                member == "phone"
                ? "is not a valid telephone number, so the order has none"
                : "has no effect in orders with a top-level product_id"
            report("Warning: \(member) \(problem).", line: line)
        }
    }

    private mutating func recordError(_ message: String, line: Int) {
        failed += 1
        if errors.count < Self.maxListedErrors { errors.append((line, message)) }
        report(message, line: line)
    }

    private func report(_ message: String, line: Int) {
        progress.erase()
        Console.error(LogText.escaped("\(name), line \(line): \(message)"))
    }

    private func printSummary() {
        progress.erase()
        guard printsJSON else {
            let repeats = repeated > 0 ? ", \(counted(repeated, "repeat")) skipped (already placed)" : ""
            let bad = failed > 0 ? ", \(counted(failed, "bad line"))" : ""
            return Console.line("\(counted(placed, "order")) placed\(repeats)\(bad).")
        }
        var json = JSONWriter()
        json.member("accepted", placed + repeated)
        json.member("placed", placed)
        json.member("repeated", repeated)
        json.member("failed", failed)
        json.member("errors", objects: errors) { json, error in
            json.member("line", error.line)
            json.member("message", error.message)
        }
        Console.line("],\(LogText.escapedJSON(json.bytes))}")
    }
}
