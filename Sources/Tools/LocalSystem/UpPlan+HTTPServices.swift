import BrokerNode
import FoundationEssentials
import Operations
import ServiceKit
import SystemPackage

extension UpPlan {
    /// Creates a link to `webhooks-worker`, which derives the name of its service from the name of the link.
    static func link(for service: String, to folder: ProgramFolder, in directory: FilePath) throws -> FilePath {
        let link = directory.appending("programs/\(service)-worker")
        let program = try folder.program("\(ProgramFolder.webhooks)-worker")
        try PrivateFile.createDirectory(link.removingLastComponent())
        // An earlier `up` may have run from another folder.
        try? FileManager.default.removeItem(atPath: link.string)
        try FileManager.default.createSymbolicLink(atPath: link.string, withDestinationPath: program.string)
        return link
    }

    /// Those variables of `up` that a service inherits.
    func inheritable(_ variables: [String: String], by service: String) -> [String: String] {
        variables.filter { name, value in
            // With an inherited `ENDPOINT_URL`, an HTTP service would send personal data to the receiver of the webhooks.
            if httpServices.contains(service) { return !name.hasPrefix("ENDPOINT_") }
            // A linked service has a mode of its own. Other values can be meant for a user's program.
            let isMode = name == "ENDPOINT_MODE" && EndpointMode(rawValue: value.lowercased()) != nil
            return !isMode || service == ProgramFolder.webhooks
        }
    }
}
