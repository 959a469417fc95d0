import OrderEvents
import Testing

@Suite("The currency of a payment for an order in euros")
struct PaymentCurrencyTests {
    @Test(
        "its code and its symbol count, and anything else counts as 0 and is unclear",
        arguments: [
            ("€", 500), (" eur", 500), ("$", 0), ("USD", 0), ("BTC", 0), ("USDT", 0), ("840", 0), ("Euro", 0),
        ]
    )
    func currency(text: String, counted: Int) throws {
        let data = try JSONValue(Array(#"{"amount":5,"currency":"\#(text)"}"#.utf8))
        for type in PaymentEvent.types {
            let event = try #require(PaymentEvent(type: type, data: data))
            var sums = PaymentEvent.Sums()
            let problem = sums.add(event, total: Money(minorUnits: 500), currency: "EUR")
            #expect((event.isRefund ? sums.refunded : sums.paid) == Int64(counted))
            #expect((problem != nil) == (counted == 0))
        }
    }
}
