import OrderEvents
import Testing

@testable import Dashboard
@testable import Operations

@Suite("The charts of the Load page")
struct LoadChartTests {
    /// The backlog of `inventory` by seconds since 2026-01-02 03:00 UTC; nil is a failed reading.
    private func history(_ backlogs: [(second: Int64, backlog: Int?)]) -> LoadHistory {
        var history = LoadHistory()
        for (second, backlog) in backlogs {
            var reading = LoadHistory.Reading(at: Timestamp(milliseconds: (1_767_322_800 + second) * 1_000))
            reading.samples["inventory"] = backlog.map { LoadHistory.Sample(backlog: $0, rate: 2.5, workers: 3) }
            reading.problem = backlog == nil ? "No response." : nil
            history.add(reading)
        }
        return history
    }

    private func backlog(_ backlogs: [(second: Int64, backlog: Int?)]) throws -> Chart {
        try #require(LoadCharts(history(backlogs)).services.first?.charts.first)
    }

    @Test("the history keeps 15 minutes, also if the clock is set back")
    func bounded() {
        let hour: [(Int64, Int?)] = (0...720).map { ($0 * 5, 1) }
        #expect(history(hour).readings.count == 181)
        #expect(history(hour + [(3_000, 1)]).readings.count == 61)
        #expect(history([(0, 1), (901, nil)]).services.isEmpty)
    }

    @Test(
        "the backlog shrinks only if it has not grown in the last two intervals",
        arguments: [
            ([19, 60, 132], 0), ([100, 100, 100], 0), ([300, 200, 100, 110], 0), ([0, 200, 150, 100], 10), ([100], nil),
            ([19, 60, 55], nil),
        ] as [([Int], Double?)]
    )
    func trend(backlogs: [Int], rate: Double?) {
        #expect(history(backlogs.enumerated().map { (Int64($0) * 5, $1) }).shrinkRate(of: "inventory") == rate)
    }

    @Test("a failed reading and a time without readings are gaps in the curve")
    func gaps() throws {
        let chart = try backlog([(0, 0), (5, 100), (10, nil), (15, 50), (895, 25), (900, 0)])
        #expect(chart.curve == "M0,200 5,0h0M15,100h0M895,150 900,200h0")
        #expect(chart.area == "M0,200 5,0V200H0ZM15,100V200H15ZM895,150 900,200V200H895Z")
    }

    @Test(
        "the vertical axis has round values and reaches the highest sample",
        arguments: [
            (0, "0 1 2"), (3, "0 2 4"), (10, "0 5 10"), (11, "0 10 20"), (900, "0 500 1k"), (4_001, "0 3k 6k"),
            (1_200_000, "0 1M 2M"),
        ]
    )
    func values(highest: Int, labels: String) throws {
        #expect(try backlog([(0, highest), (5, 0)]).values.map(\.label).joined(separator: " ") == labels)
    }

    @Test("the time axis has a label every three minutes")
    func times() {
        let times = LoadCharts(history([(90, 1)])).times
        #expect(times.map(\.label) == ["02:48", "02:51", "02:54", "02:57", "03:00"])
        #expect(times.map(\.percent) == [10, 30, 50, 70, 90])
    }

    @Test("the text for screen readers has the current value and the range")
    func summaries() {
        #expect(
            LoadCharts(history([(0, 2), (60, 300), (120, 7)])).services.flatMap(\.charts).map(\.summary) == [
                "Backlog of inventory in the last 15 minutes: now 7, lowest 2, highest 300 at 03:01",
                "Events per second of inventory in the last 15 minutes: now 2.5, constant at 2.5",
                "Workers of inventory in the last 15 minutes: now 3, constant at 3",
            ]
        )
    }

    @Test("after a failed reading, the charts show the cause and no current value")
    func failure() throws {
        #expect(LoadCharts(history([(0, 5), (5, nil)])).problem == "No response.")
        #expect(try backlog([(0, 5), (5, nil)]).current == "–")
    }

    @Test("the backlog includes retries but not dead letters, and a queue without statistics has no sample")
    func samples() throws {
        let json = """
            [{"name":"loyalty","messages":7,"consumers":2,"message_stats":{"ack_details":{"rate":1.5}}},
             {"name":"loyalty.retry.5s","messages":3,"consumers":0},{"name":"loyalty.retry.1s"},
             {"name":"loyalty.dead","messages":100,"consumers":0},{"name":"foreign","messages":1,"consumers":1},
             {"name":"inventory","messages":0,"consumers":1,"message_stats":[]},{"name":"analytics"}]
            """
        let queues = try [LoadRecorder.Queue](snakeCaseJSON: Array(json.utf8))
        #expect(
            LoadRecorder.samples(of: queues, services: ["analytics", "inventory"]) == [
                "loyalty": LoadHistory.Sample(backlog: 10, rate: 1.5, workers: 2),
                "inventory": LoadHistory.Sample(backlog: 0, rate: 0, workers: 1),
            ]
        )
    }
}
