import DefaultFiles
import FoundationEssentials
import Mustache
import ServiceKit
import SystemPackage

/// The templates and assets in `Config/dashboard`. Each has a built-in default.
struct DashboardTemplates: Sendable {
    private let library: MustacheLibrary
    /// By file name.
    let assets: [String: [UInt8]]

    init(directory: FilePath) throws(StartError) {
        func read(_ name: String) throws(StartError) -> Data {
            let path = directory.appending(name).string
            guard let data = try? DefaultFiles.read("dashboard/\(name)", overriddenBy: path) else {
                throw StartError(.settings, "\(path) cannot be read")
            }
            return data
        }
        MustacheContentTypes.register(EscapedHTML(), named: "PAGE")
        let files = (try? FileManager.default.contentsOfDirectory(atPath: directory.string)) ?? []
        var templates: [String: MustacheTemplate] = [:]
        for file in Set(files + DefaultFiles.names(in: "dashboard")) where file.hasSuffix(".mustache") {
            let source = String(decoding: try read(file), as: UTF8.self)
            do {
                let template = try MustacheTemplate(string: "{{% CONTENT_TYPE:PAGE}}\n" + source)
                templates[String(file.dropLast(".mustache".count))] = template
            } catch {
                throw StartError(.settings, "\(directory.appending(file)): \(error)")
            }
        }
        library = MustacheLibrary(templates: templates)
        assets = [
            "dashboard.css": [UInt8](try read("dashboard.css")), "dashboard.js": [UInt8](try read("dashboard.js")),
        ]
    }

    func render(_ name: String, _ model: some Any) -> String {
        library.render(model, withTemplate: name) ?? "There is no template \(name)."
    }
}

/// The library's own escaping compares whole characters, so it misses a quotation mark followed by a combining accent.
private struct EscapedHTML: MustacheContentType {
    func escapeText(_ text: String) -> String { HTMLText.escaped(text) }
}
