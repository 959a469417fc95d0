import FoundationEssentials
import Logging
import ProductCatalog
import ServiceKit

extension Catalog {
    /// The products of `catalog.file`. Without the default file, there are none: sample stock must not reach a real
    /// database unless the settings ask for it.
    static func starting(
        _ file: String,
        options: CatalogFile.Options,
        logger: Logger
    ) throws(SettingsError) -> [CatalogProduct] {
        if file == sampleName { return try sample() }
        if file == defaultFile, !FileManager.default.fileExists(atPath: file) {
            logger.notice("No catalog file; add products with `orderctl stock`, or set catalog.file")
            return []
        }
        return try load(file, options: options, warn: logger.configurationWarning)
    }
}
