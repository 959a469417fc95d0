import FoundationEssentials
import Operations
import ServiceKit
import SystemPackage

extension UpFile {
    /// The file of the running `up`, for a command that has no effect on other systems.
    ///
    /// - Parameters:
    ///   - byHand: What to do instead if the programs were started by hand.
    ///   - inContainers: The same for Docker Compose.
    static func required(in directory: FilePath, byHand: String, inContainers: String) throws(CommandError) -> UpFile {
        if let file = try running(in: directory) { return file }
        try UpDirectory.checkSettingsFallback(in: directory, isNamed: false)
        if ProcessInfo.processInfo.isContainer {
            throw .unavailable("Docker Compose runs the workers of this system. \(inContainers)")
        }
        guard InstanceFolder(in: directory.string).instances.isEmpty else {
            throw .unavailable("The programs in \(directory) were started by hand, not by `orderctl up`. \(byHand)")
        }
        throw .unavailable("No system is running in \(directory); start `orderctl up`, or set --directory.")
    }
}
