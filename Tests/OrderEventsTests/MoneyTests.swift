import OrderEvents
import Testing

@Suite("Money")
struct MoneyTests {
    @Test(
        "is read exactly, whatever the spelling",
        arguments: [
            ("999.99", 99_999), ("0.01", 1), ("10", 1_000), ("10.5", 1_050), ("-12.34", -1_234), ("-0", 0),
            ("0.00", 0),
            ("1e2", 10_000), ("9.9999e2", 99_999), ("999.990", 99_999), ("1E+2", 10_000),
            ("12300e-2", 12_300),
            ("0e999999999999", 0), ("92233720368547758.07", .max),
            ("0.010000000000000000000000000000000000", 1),
        ] as [(String, Int64)]
    )
    func reading(text: String, minorUnits: Int64) throws {
        #expect(try Money.parse(text) == Money(minorUnits: minorUnits))
    }

    @Test(
        "is refused rather than rounded",
        arguments: [
            ("0.001", .tooPrecise), ("1e-3", .tooPrecise), ("1e400", .outOfRange),
            ("92233720368547758.08", .outOfRange),
            ("1e-400", .tooPrecise), ("99999999999999999999", .outOfRange), ("", .notANumber),
            ("-", .notANumber),
            ("+1", .notANumber), ("01", .notANumber), ("1.", .notANumber), (".5", .notANumber),
            ("1e", .notANumber),
            ("NaN", .notANumber), ("1 ", .notANumber), ("0x10", .notANumber), ("1,5", .notANumber),
        ] as [(String, Money.ParseError)]
    )
    func refusing(text: String, error: Money.ParseError) {
        #expect(throws: error) { try Money.parse(text) }
    }

    @Test(
        "is written without trailing zeros in JSON, and with two decimals for users",
        arguments: [
            (99_999, "999.99", "999.99"), (1_000, "10", "10.00"), (1_050, "10.5", "10.50"),
            (5, "0.05", "0.05"),
            (0, "0", "0.00"), (-5, "-0.05", "-0.05"),
            (.min, "-92233720368547758.08", "-92233720368547758.08"),
        ] as [(Int64, String, String)]
    )
    func writing(minorUnits: Int64, json: String, decimal: String) throws {
        let money = Money(minorUnits: minorUnits)
        #expect(money.jsonText == json)
        #expect(money.decimalText == decimal)
        #expect(try Money.parse(json) == money)
    }

    @Test("adds and subtracts exactly, or not at all")
    func adding() throws {
        let (net, tax) = (try Money.parse("0.1"), try Money.parse("0.2"))
        #expect(net.plus(tax).map { "\($0)" } == "0.30")
        #expect(net.minus(tax).map { "\($0)" } == "-0.10")
        #expect(Money(minorUnits: .max).plus(net) == nil)
        #expect(Money(minorUnits: .min).minus(net) == nil)
    }

    @Test("multiplies exactly, or not at all")
    func multiplying() throws {
        #expect(try Money.parse("999.99").times(2) == Money.parse("1999.98"))
        #expect(Money(minorUnits: .max).times(2) == nil)
    }

    /// In ascending order; the numbers in one list are equal.
    private static let ascendingNumbers = [
        ["-1e99999999999999999999999"], ["-1e400"], ["-123456789012345678901234567890.5"],
        ["-10", "-10.0", "-1e1", "-100E-1"], ["-9.999999999999999999999999"], ["-0.1", "-1e-1"], ["-1e-400"],
        ["0", "-0", "0.000", "0e5", "-0.0e-3"], ["1e-400"], ["0.05", "5e-2", "0.5e-1"],
        ["0.1", "0.10", "1e-1", "0.01e1"], ["0.1000000000000000055511151231257827"],
        ["1", "1.0", "10e-1", "0.1e+1", "1e0"], ["99.99"],
        ["100", "1e2", "1E+2", "100.00", "0.1e3", "1000e-1"],
        ["100.0999999999999999"], ["100.10", "100.1", "1.001e2", "10010e-2"], ["9007199254740992"],
        ["9007199254740993"],
        ["18446744073709551615"], ["18446744073709551616"], ["123456789012345678901234567890"],
        ["123456789012345678901234567890.000001"], ["1e400"],
    ]

    @Test("numbers of any length are compared exactly, whatever their notation")
    func comparing() {
        for (leftRank, left) in Self.ascendingNumbers.enumerated() {
            for (rightRank, right) in Self.ascendingNumbers.enumerated() {
                for (left, right) in left.flatMap({ left in right.map { (left, $0) } }) {
                    #expect(
                        (DecimalNumber(left) < DecimalNumber(right)) == (leftRank < rightRank),
                        "\(left) \(right)"
                    )
                    #expect(
                        (DecimalNumber(left) == DecimalNumber(right)) == (leftRank == rightRank),
                        "\(left) \(right)"
                    )
                }
            }
        }
    }
}
