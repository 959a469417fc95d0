import Testing

@testable import Operations
@testable import OrderCtl

@Suite("The report of orderctl erase")
struct ErasureTextTests {
    @Test("the person's orders follow the line that counts them")
    func orders() {
        let report = ErasureReport(dryRun: false, orders: ["own-order"], mentions: 1, paidUnshipped: 1, timers: 1)
        let lines = report.text.split(separator: "\n")
        #expect(lines[0].hasPrefix("Erased personal data in 1 order,"))
        #expect(lines[1] == "  own-order")
    }
}
