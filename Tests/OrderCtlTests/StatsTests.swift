import Testing

@testable import Operations
@testable import OrderCtl

@Suite("orderctl stats")
struct StatsTests {
    private static let answer = #"""
        {"since":"2026-01-02T03:00:00.000Z","until":"2026-01-02T03:09:30.000Z","bucket_seconds":60,
        "totals":[{"currency":"USD","orders":5,"units":9,"revenue":1999.9,"average_basket":399.98,"rejected":2,"canceled":1}],
        "cohorts":[{"cohort":"first","currency":"USD","orders":4,"units":8,"revenue":1990,"average_basket":497.5},
        {"cohort":"repeat","currency":"USD","orders":1,"units":1,"revenue":9.9,"average_basket":9.9}],
        "products":[{"sku":"7","currency":"USD","orders":5,"units":9,"revenue":1999.9,"average_basket":399.98}],
        "series":[{"at":"2026-01-02T03:01:00.000Z","currency":"USD","orders":1,"units":1,"revenue":9.9},
        {"at":"2026-01-02T03:04:00.000Z","currency":"USD","orders":4,"units":8,"revenue":1990}]}
        """#

    @Test("totals, cohorts, products and a chart of every minute, including those without orders")
    func report() throws {
        let text = try StatsReport(Array(Self.answer.utf8)).text(width: 60, usesColor: false)
        #expect(
            text == """
                Orders since 2026-01-02T03:00:00.000Z, read at 2026-01-02T03:09:30.000Z

                CURRENCY  ORDERS  UNITS  REVENUE  AVERAGE BASKET  REJECTED  CANCELED
                USD            5      9  1999.90          399.98         2         1

                COHORT  CURRENCY  ORDERS  UNITS  REVENUE  AVERAGE BASKET
                first   USD            4      8  1990.00          497.50
                repeat  USD            1      1     9.90            9.90

                PRODUCT  CURRENCY  ORDERS  UNITS  REVENUE  AVERAGE BASKET
                      7  USD            5      9  1999.90          399.98

                Revenue is before refunds.

                Orders per minute, UTC
                4 ┤                ████
                  ┤                ████
                  ┤                ████
                  ┤                ████
                  ┤                ████
                  ┤                ████
                  ┤    ████        ████
                  ┤    ████        ████
                0 ┼────────────────────────────────────────
                   03:00                              03:09
                """
        )
    }

    @Test("without orders, the report contains no table")
    func nothing() throws {
        let none = #"""
            {"since":null,"until":"2026-01-02T03:09:30.000Z","bucket_seconds":60,"totals":[],"cohorts":[],"products":[],
            "series":[]}
            """#
        let report = try StatsReport(Array(none.utf8))
        #expect(report.text(width: 60, usesColor: false) == "No orders yet.")
    }

    @Test("any other response is an error", arguments: ["", "{}", #"{"status":"ok"}"#, "zero"])
    func foreign(text: String) {
        let body = text == "zero" ? Self.answer.replacing(":60,", with: ":0,") : text
        let error = #expect(throws: CommandError.self) { try StatsReport(Array(body.utf8)) }
        #expect(error?.code == 69)
    }

    @Test(
        "a chart is never too wide, and shows every value above zero",
        arguments: [20, 79, 200]
    )
    func width(width: Int) {
        for count in [1, 2, 10, 100, 1_440, 5_000] {
            var values = [Int64](repeating: 0, count: count)
            values[count / 2] = 1
            values[0] = 1_000_000
            let chart = BarChart(values: values, width: width, usesColor: false)
            let lines = chart.lines(from: "03:00", to: "04:00")
            #expect(lines.allSatisfy { $0.count <= width }, "\(count)")
            #expect(chart.bucketsPerBar * (width) >= count)
            if chart.bucketsPerBar < count / 2, count > 2 {
                #expect(lines[BarChart.height - 1].contains("▁"), "one order among a million is visible")
            }
        }
    }

    @Test("bars have a color only on a terminal")
    func color() {
        let colored = BarChart(values: [1], width: 20, usesColor: true).lines(from: "a", to: "b")
        #expect(colored[0].contains("\u{1B}[36m████\u{1B}[0m"))
    }
}
