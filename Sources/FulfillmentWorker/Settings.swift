import ServiceKit

struct Settings {
    enum Requirement: String, CaseIterable {
        case any, full
    }

    let orders: OrderServiceClient
    let carrierURL: String?
    let carrierRate: Double
    let carrierTimeout: Duration
    let deadline: Duration
    let grace: Duration
    let requirement: Requirement
    let isManual: Bool

    init(_ reader: inout SettingsReader) {
        orders = OrderServiceClient(reading: &reader)
        carrierURL = reader.url("carrier.url", "URL that books a parcel")
        carrierRate = reader.rate("carrier.rate", upTo: 10_000, default: 2, "calls per second, of all workers together")
        carrierTimeout = reader.duration(
            "carrier.timeout",
            in: .milliseconds(100) ... .seconds(240),
            default: .seconds(10),
            "timeout for one request"
        )
        let year: Duration = .seconds(366 * 86_400)
        deadline = reader.duration(
            "payment.deadline",
            in: .milliseconds(1)...year,
            default: .seconds(1_800),
            "time to pay an order"
        )
        grace = reader.duration(
            "payment.grace",
            in: .zero...year,
            default: min(deadline, .seconds(3_600)),
            "further time to pay after an outage; unless set, payment.deadline, at most 1h"
        )
        requirement = reader.choice("payment.require", default: .full, "the payment that an order needs to be shipped")
        let manual: Bool? = reader.optional(
            "shipping.manual",
            "whether people ship the orders; required without carrier.url"
        ) { text throws(InvalidValue) in
            guard let value = Bool(text.lowercased()) else { throw InvalidValue("must be true or false") }
            return value
        }
        isManual = manual ?? false
        if manual == nil, carrierURL == nil {
            reader.refuse(
                "shipping.manual",
                because:
                    "must be set unless carrier.url is. With true, people pack the orders and mark them as shipped. "
                    + "With false, each paid order is marked as shipped at once, without a parcel"
            )
        }
    }
}
