import Foundation
import OrderEvents
import TestSupport

@testable import NotificationWorker

/// A shop's folder of templates.
struct TemplateRig {
    let directory: TemporaryDirectory
    var folder: String { directory.text(of: "templates") }

    /// - Parameter files: By their names without `.mustache`.
    init(_ files: [String: String] = [:]) throws {
        directory = try TemporaryDirectory()
        try FileManager.default.createDirectory(atPath: "\(folder)/parts", withIntermediateDirectories: true)
        for (name, text) in files { try write(text, to: "\(name).mustache") }
    }

    func write(_ text: String, to file: String) throws {
        try Data(text.utf8).write(to: URL(filePath: "\(folder)/\(file)"))
    }

    func warnings() throws -> [String] {
        try Templates(directory: folder).warnings.map { $0.replacing("\(folder)/", with: "") }
    }

    func composer(shop: [String: String] = [:], sms: Bool = false) throws -> MessageComposer {
        MessageComposer(
            templates: try Templates(directory: folder),
            customers: CustomerDirectory([:]),
            defaultLanguage: "en",
            onlySMS: sms,
            usesSMS: sms,
            shop: Shop(values: shop)
        )
    }

    /// The confirmation, the apology, the cancellation and the shipping message.
    func messages(_ order: Order = .lamps(), shop: [String: String] = [:], sms: Bool = false) throws -> [Message] {
        let composer = try composer(shop: shop, sms: sms)
        return Self.events(about: order).map { composer.message(about: $0, eventID: "e1") }
    }

    static func events(about order: Order) -> [CustomerEvent] {
        var shipment = Order.Shipped(order, createdEventID: "c1", shippedAt: .now)
        (shipment.carrier, shipment.trackingNumber, shipment.trackingURL) = ("Post", "P1", "https://post.example/P1")
        return CustomerEvent.all(about: order).map(\.event) + [.shipped(shipment)]
    }
}
