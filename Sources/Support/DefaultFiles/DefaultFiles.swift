import CDefaultFiles
public import FoundationEssentials

/// The files of `Config` as they were when the program was built. `CDefaultFiles/default_files.c` lists them.
public enum DefaultFiles {
    /// By the path below `Config`, such as `dashboard/layout.mustache`.
    public static let all: [String: Data] = {
        var files: [String: Data] = [:]
        var index: UInt = 0
        while let file = unsafe oe_default_file_at(index)?.pointee {
            var count: Int = 0
            while unsafe file.text[count] != 0 { count += 1 }
            let name: String = unsafe String(cString: file.name)
            files[name] = unsafe Data(bytes: file.text, count: count)
            index += 1
        }
        return files
    }()

    /// The names of the files in a folder such as `templates`, sorted.
    public static func names(in folder: String) -> [String] {
        all.keys.filter { $0.hasPrefix("\(folder)/") }.map { String($0.dropFirst(folder.count + 1)) }.sorted()
    }

    /// Reads the file at `path` or, if there is none, returns the default with this name.
    public static func read(_ name: String, overriddenBy path: String) throws -> Data {
        do {
            return try Data(contentsOf: URL(filePath: path))
        } catch let error as CocoaError where error.code == .fileReadNoSuchFile {
            guard let content = all[name] else { throw error }
            return content
        }
    }
}
