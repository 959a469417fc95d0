import ArgumentParser
import FoundationEssentials
import Operations
import OrderEvents
import ServiceKit

struct DatabaseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "database",
        abstract: "Moves the data of a service to PostgreSQL, or lets a service use another database.",
        subcommands: [Copy.self, Accept.self]
    )

    struct Accept: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Lets a stopped service start with another database than the one that the broker has recorded.",
            discussion: """
                A program with another database exits, and prints this command with the id. No data is copied or deleted. \
                Afterward, programs with the former database exit in the same way.
                """
        )
        @OptionGroup var service: ServiceArgument
        @Argument(help: "The id of the database, from the message of the program.") var id: String
        @OptionGroup var location: LocationOptions

        func validate() throws {
            guard UUIDv7(id)?.description == id else { throw ValidationError("\"\(id)\" is not the id of a database") }
        }

        func run() async throws {
            try await DatabaseRecord.replace(of: service.name, with: id, at: location.locate())
            guard !location.json else { return try Console.json(["service": service.name, "id": id]) }
            Console.line("\(service.name) can now start with the database \(id).")
        }
    }

    struct Copy: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Copies a SQLite file to a schema of a PostgreSQL database, and compares all rows.",
            discussion: """
                First stop the service, because the copy does not contain later changes. If the command is interrupted, \
                run it again: it continues where it stopped. Afterwards, start the service with DATABASE_URL=<to>.
                """
        )
        @Option(help: "The file: sqlite:<path>.") var from: String
        @Option(help: "The database: postgres://user:password@host/name.") var to: String
        @Option(help: "The service; default: the name of the file without its extension.") var service: String?
        @Flag(help: "Print the number of rows in each table as JSON.") var json = false

        func run() async throws {
            let source = try location(from, schema: "")
            guard case .sqlite(let path) = source, FileManager.default.fileExists(atPath: path) else {
                throw CommandError.usage("--from must be sqlite: followed by the path of an existing file")
            }
            let name = service ?? (path.split(separator: "/").last ?? "").split(separator: ".").first.map(String.init)
            let target = try location(to, schema: name ?? "")
            guard case .postgres = target else { throw CommandError.usage("--to must begin with postgres://") }
            guard let name, name.isServiceName else {
                throw CommandError.usage("--service must be the name of a service, such as inventory")
            }
            let copy = try await DatabaseCopy(from: Database.open(source, migrations: []), to: target, schema: name)
            let copied = try await copy.run()
            guard !json else {
                return try Console.json(Dictionary(uniqueKeysWithValues: copied.map { name, rows, _ in (name, rows) }))
            }
            var table = Table("TABLE", "ROWS", "CHECKSUM")
            for (name, rows, checksum) in copied { table.add(name, "\(rows)", checksum) }
            Console.line("\(table.text)\nAll rows match. Start \(name) with DATABASE_URL=<the URL of --to>.")
        }

        private func location(_ text: String, schema: String) throws(CommandError) -> DatabaseLocation {
            do throws(DatabaseError) {
                return try DatabaseLocation.parse(text, schema: schema)
            } catch {
                throw .usage(error.detail)
            }
        }
    }
}
