public import ServiceKit

extension String {
    /// Reads a UTF-8 file of at most 16 MiB.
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
