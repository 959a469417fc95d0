import FoundationEssentials
import Operations
import OrderEvents
import ProductCatalog
import ServiceKit

/// Decides whether the dashboard may place example orders, which take stock and send messages like any other order.
enum ExampleOrders {
    /// The SHA-256 digest of the shipped `Config/catalog.csv`, which users edit in place. The built-in catalog cannot
    /// serve for the comparison, because the next build copies their changes into it.
    private static let sampleCatalog: String = "e072198e22efb55087565f857a813f81a1222c9715384b4ba0bb81f17e759712"

    /// Whether workers with this environment use the sample catalog and send no messages to other servers.
    static func areHarmless(environment: [String: String]) -> Bool {
        var notification = SettingsReader(of: "\(StandardService.notification.name)-worker", environment: environment)
        let transports: [String] = [("notification.transport", "smtp"), ("notification.sms.transport", "webhook")]
            .map { key, server in
                let hasServer: Bool = notification.text("\(server).url", default: "none", isSecret: true, "") != "none"
                return notification.text(key, default: hasServer ? server : "log", "")
            }
        var reader = SettingsReader(of: "\(StandardService.inventory.name)-worker", environment: environment)
        let file: String = Catalog.file(reading: &reader)
        let catalog: [UInt8]? =
            file == Catalog.sampleName ? Catalog.sampleText : FileManager.default.contents(atPath: file).map(Array.init)
        guard transports.allSatisfy(["log", "file"].contains), let catalog else { return false }
        return Hex.text(Digest.sha256(catalog)) == sampleCatalog
    }
}
