/// The currencies of ISO 4217, without precious metals and other codes that have no minor unit defined.
package enum Currency {
    package static let rule: String = "must be an ISO 4217 currency code, such as USD, EUR or GBP"

    /// The code in upper case, or nil if there is no such currency.
    package static func code(_ text: String) -> String? {
        guard text.utf8.count == 3 else { return nil }
        let code = text.uppercased()
        return codes.contains(code[...]) ? code : nil
    }

    /// False for currencies such as JPY, whose amounts are whole numbers.
    package static func hasDecimals(_ code: String) -> Bool { !withoutDecimals.contains(code[...]) }

    /// How many of the smallest unit make one of the main unit.
    static func minorUnits(in code: String) -> Double {
        ["BHD", "IQD", "JOD", "KWD", "LYD", "OMR", "TND"].contains(code) ? 1_000 : hasDecimals(code) ? 100 : 1
    }

    private static let withoutDecimals: Set<Substring> = Set(
        "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF".split(separator: " ")
    )

    private static let codes: Set<Substring> = Set(
        """
        AED AFN ALL AMD ANG AOA ARS AUD AWG AZN BAM BBD BDT BGN BHD BIF BMD BND BOB BOV BRL BSD BTN BWP BYN BZD CAD
        CDF CHE CHF CHW CLF CLP CNY COP COU CRC CUC CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS
        GIP GMD GNF GTQ GYD HKD HNL HRK HTG HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD
        KZT LAK LBP LKR LRD LSL LYD MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MXV MYR MZN NAD NGN NIO NOK NPR
        NZD OMR PAB PEN PGK PHP PKR PLN PYG QAR RON RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SLL SOS SRD SSP STN
        SVC SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS UAH UGX USD USN UYI UYU UYW UZS VED VES VND VUV WST XAF XCD
        XCG XOF XPF YER ZAR ZMW ZWG ZWL
        """
        .split(whereSeparator: \.isWhitespace)
    )
}

extension Money {
    /// The amount with the decimals of an ISO 4217 currency, for people: `19.90` in GBP, `1990` in JPY.
    public func decimalText(in currency: String) -> String {
        Currency.hasDecimals(currency) || minorUnits % 100 != 0 ? decimalText : jsonText
    }
}
