public import ServiceKit

extension String {
    /// Reads a file of at most 16 MiB in any encoding that `TextFile` detects.
    ///
    /// - Parameter setting: The setting that names the file, for the error.
    public init(path: String, setting: String) throws(StartError) {
        do {
            self = try TextFile(path: path, maxMiB: 16).text
        } catch {
            throw StartError(.settings, "\(setting): \(error.message(for: path))")
        }
    }
}
