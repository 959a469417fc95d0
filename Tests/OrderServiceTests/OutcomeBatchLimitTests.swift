import ServiceKit
import Testing

@testable import OrderService

@Suite("The size of a transaction of outcomes")
struct OutcomeBatchLimitTests {
    @Test("on SQLite, it is small while few orders arrive, and keeps up with many")
    func sqlite() {
        let limit = OutcomeBatchLimit(for: .sqlite(path: "orders.db"))
        #expect([0, 4, 36, 1_000, 1_001].map { limit.next(after: $0) } == [64, 64, 256, 512, 64])
    }
}
