import OrderEvents
import Testing

@Suite("The currency of a payment for an order in euros")
struct PaymentCurrencyTests {
    @Test(
        "a symbol counts, and only a payment with neither a code nor a symbol is unclear",
        arguments: [
            ("€", 500, false), (" eur", 500, false), ("$", 0, false), ("USD", 0, false), ("BTC", 0, false),
            ("USDT", 0, false), ("840", 0, false), ("Euro", 0, true),
        ]
    )
    func currency(text: String, counted: Int, isUnclear: Bool) throws {
        let data = try JSONValue(Array(#"{"amount":5,"currency":"\#(text)"}"#.utf8))
        for type in PaymentEvent.types {
            let event = try #require(PaymentEvent(type: type, data: data))
            var sums = PaymentEvent.Sums()
            let problem = sums.add(event, total: Money(minorUnits: 500), currency: "EUR")
            #expect((event.isRefund ? sums.refunded : sums.paid) == Int64(counted))
            #expect((problem?.isUnclear == true) == (isUnclear && !event.isRefund))
        }
    }
}
