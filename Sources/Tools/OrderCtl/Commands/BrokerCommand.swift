import ArgumentParser
import BrokerNode
import FoundationEssentials
import Glibc
import LocalSystem
import Operations
import ServiceKit
import SystemPackage

struct BrokerCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "broker",
        abstract: "Prints the broker's URL, creates logins for another broker, or corrects an older one.",
        subcommands: [Address.self, Logins.self, Fix.self]
    )

    struct Address: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "url",
            abstract:
                "Prints the broker's URL with the login of the operator or of a service. It contains a password.",
            discussion: """
                For a program that you start yourself while `orderctl up` is running: \
                RABBITMQ_URL=$(orderctl broker url) loyalty-worker
                """
        )

        @Argument(help: "The service whose login to use. The default is the operator's login.", transform: textArgument)
        var service: String?
        @Option(help: "Directory of a running `orderctl up` (UP_DIRECTORY; default .run).")
        var directory: String?
        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            let directory = UpDirectory.choose(directory, environment: ProcessInfo.processInfo.environment)
            guard let running = try UpFile.running(in: directory) else {
                try UpDirectory.checkSettingsFallback(in: directory, isNamed: false)
                throw CommandError.unavailable("No system is running in \(directory); is `orderctl up` running?")
            }
            let url = try running.brokerURL(for: service, logins: UpDirectory.logins(in: directory))
            if json { try Console.json(["url": url]) } else { Console.line(url) }
        }
    }

    struct Logins: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "logins",
            abstract: "Creates a password for each user of the broker, and the operator's API key.",
            discussion: """
                Writes <into>/<user>/url and <into>/<user>/keys, the values of RABBITMQ_URL and HTTP_KEYS, for each user; \
                <into>/operator/key, the value of ORDER_SERVICE_KEY; and <into>/broker/definitions.json for the broker to \
                import. Existing secrets in <into>/operator/logins.json are kept. HTTP services and those in other.services get logins, too, and those in broker.publishers may publish events.

                With --database, the users also get a login and a schema in a PostgreSQL database: \
                <into>/<user>/database, the value of DATABASE_URL, and <into>/postgresql/logins.sql, a script for psql.
                """
        )

        @Option(help: "Directory to write to.") var into: String
        @Option(help: "Host and port at which programs reach the broker; for a cluster, a list: a,b,c.")
        var address = "127.0.0.1:5672"
        @Option(help: "Host, port and name of a PostgreSQL database, such as db:5432/shop.") var database: String?
        @Option(help: "Appended to the PostgreSQL roles, for a further system on the same server: inventory_<suffix>.")
        var roleSuffix: String?
        @Flag(help: "Print JSON.") var json = false

        func validate() throws {
            guard let roleSuffix else { return }
            guard database != nil else { throw ValidationError("--role-suffix requires --database") }
            guard roleSuffix.wholeMatch(of: /[a-z0-9_-]{1,30}/) != nil else {
                throw ValidationError("--role-suffix must be 1 to 30 lowercase letters, digits, hyphens or underscores")
            }
        }

        func run() async throws {
            let configuration = try ProgramFolder.own.configuration(environment: ProcessInfo.processInfo.environment)
            let folder = LoginFolder(
                path: .current.pushing(FilePath(into)),
                address: address,
                database: database,
                roleSuffix: roleSuffix
            )
            var reader: SettingsReader = SettingsReader(
                of: "orderctl",
                environment: ProcessInfo.processInfo.environment
            )
            let httpServices = HTTPServices.current
            for warning in httpServices.warnings { Console.error("Warning: \(warning)") }
            let services: [String] = ProgramFolder.own.builtServices() + httpServices.names + reader.otherServices()
            // Its permissions would include the shared exchanges, whose names begin with `orders.`.
            if services.contains("orders") { reader.refuse("other.services", because: "the name orders is reserved") }
            // PostgreSQL would cut the suffix off.
            if let roleSuffix, let service = services.first(where: { "\($0)_\(roleSuffix)".utf8.count > 63 }) {
                throw CommandError.usage(
                    "The role \(service)_\(roleSuffix) is over 63 bytes; use a shorter --role-suffix."
                )
            }
            let publishers: [String] = reader.publishers()
            guard reader.problems.isEmpty else { throw SettingsError(problems: reader.problems) }
            let users = try folder.write(configuration: configuration, services: services, publishers: publishers)
            for service in publishers where !users.contains(service) {
                Console.error(
                    "Warning: broker.publishers names \(service), which has no login; add it to other.services."
                )
            }
            guard !json else { return try Console.json(["users": users]) }
            Console.line("Created logins for \(users.joined(separator: ", ")) in \(into).")
        }
    }

    struct Fix: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Installs a plugin that keeps the RabbitMQ of this machine from losing messages. Needs root.",
            discussion: """
                Before \(BrokerPlugin.fixedVersion), RabbitMQ can lose messages at a restart if you have looked at them in the \
                management UI. This command compiles a correction into /usr/lib/rabbitmq/plugins, and enables it without a \
                restart. From a later version, it removes the plugin. The broker of `orderctl up` already has the plugin.
                """
        )

        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            struct Report: Encodable {
                let version: String
                let installed: Bool
            }
            guard geteuid() == 0 else {
                throw CommandError.usage("This command needs root: \(ProgramFolder.own.commandToFixBroker)")
            }
            let result: (version: String, isInstalled: Bool)
            do throws(NodeError) {
                result = try await BrokerPlugin.installInSystem()
            } catch {
                throw CommandError.unavailable("Cannot install the plugin in the RabbitMQ of this machine: \(error)")
            }
            guard !json else { return try Console.json(Report(version: result.version, installed: result.isInstalled)) }
            guard result.isInstalled else { return Console.line("RabbitMQ \(result.version) needs no plugin.") }
            Console.line("Enabled the plugin \(BrokerPlugin.name) in RabbitMQ \(result.version).")
            Console.line(
                "If this broker has already held events, its next restart can still lose some: "
                    + "restart it now, and then run `orderctl audit`."
            )
        }
    }
}
