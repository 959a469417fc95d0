import Logging
import OrderEvents
import ProductCatalog
import ServiceKit

/// `inventory-worker`: updates the stock. If an order exceeds it, the other services receive `inventory.rejected`.
@main
enum InventoryWorker {
    static func main() async {
        await WorkerProgram(
            service: "inventory",
            summary: "deducts ordered products from the stock",
            migrations: Stock.migrations,
            settings: { (file: Catalog.file(reading: &$0), options: CatalogFile.Options(reading: &$0)) },
            setUp: { settings, worker in
                let catalog = try Catalog.starting(settings.file, options: settings.options, logger: worker.logger)
                let added = try await Stock.add(catalog, to: worker.database, warn: worker.logger.configurationWarning)
                let replaced = try await SampleProducts.replace(with: catalog, in: worker.database)
                if !replaced.isEmpty {
                    let skus = replaced.joined(separator: ", ")
                    worker.logger.notice("The catalog has replaced sample products", metadata: ["skus": "\(skus)"])
                }
                worker.logger.info("Catalog loaded", metadata: ["new_products": "\(added)"])
                StockRoutes(database: worker.database).add(to: worker.routes)
                handleOrders(worker)
            }
        )
        .main(checkingFiles: { _ = try Catalog.starting($0.file, options: $0.options, logger: $1) })
    }

    static func handleOrders(_ worker: WorkerSetup) {
        worker.expireOrders(in: "reservations", id: "order_id")
        worker.expireOrders(in: "shipments", id: "order_id")
        let inventory = Inventory(worker)
        // In a backlog, an order could otherwise be rejected just before a cancellation returns its item.
        worker.barrier = DeliveryBarrier(Order.Created.eventType, waitsFor: Order.Canceled.eventType)
        // The result sets the status of the order.
        worker.onBatchReportingDurably(Order.Created.self, inventory.reserve)
        worker.onBatch(Order.Canceled.self, inventory.cancel)
        worker.onBatch(Order.Shipped.self, inventory.ship)
    }
}
