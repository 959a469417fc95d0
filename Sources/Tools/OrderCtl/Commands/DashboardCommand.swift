import ArgumentParser
import Dashboard
import Operations

struct DashboardCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "dashboard",
        abstract: "Serves the dashboard, which shows orders, failures and load, and can replay failed events.",
        discussion: """
            `orderctl up` starts it. Open the printed address, which contains a token. Other users log in with an API key \
            from DASHBOARD_KEYS: orders:read gives read-only access, and admin also permits changes.
            """
    )

    @Option(help: "Port (DASHBOARD_PORT; default 8002).") var port: Int?
    @OptionGroup var location: LocationOptions

    func run() async throws {
        try await DashboardServer.run(port: port, locate: { [location] in try await location.locate() }) { address in
            Console.line("Dashboard: \(address)")
        }
    }
}
