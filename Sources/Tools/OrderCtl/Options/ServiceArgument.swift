import ArgumentParser
import Operations
import ServiceKit

/// The service of a command that needs one.
struct ServiceArgument: ParsableArguments {
    @Argument(help: ArgumentHelp("The service, for example inventory.", valueName: "service")) var name: String

    static func check(_ name: String) throws {
        guard name.isServiceName else { throw ValidationError("\"\(name)\" is not the name of a service") }
    }

    func validate() throws { try Self.check(name) }
}
