import FoundationEssentials

extension Error {
    /// The text for the log, a journey or a dead letter. Interpolation would show only the name of a `LocalizedError`.
    var text: String { (self as? any LocalizedError)?.errorDescription ?? "\(self)" }
}
