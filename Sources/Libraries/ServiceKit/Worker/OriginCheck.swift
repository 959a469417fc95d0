/// Lets a worker refuse an event because of the exchange that it was published to.
package struct OriginCheck: Sendable {
    package typealias Applies = @Sendable (_ eventType: String, _ exchange: String) -> Bool
    package typealias Refusal = @Sendable (_ eventType: String, _ exchange: String) async throws -> String?

    let applies: Applies
    let refusal: Refusal

    /// - Parameters:
    ///   - applies: Whether the event needs the check. A stopping worker requeues such an event instead of publishing a
    ///     copy, which would have another exchange.
    ///   - refusal: The error of the dead letter, or nil to handle the event. If it throws, the event returns to the queue.
    package init(applies: @escaping Applies, refusal: @escaping Refusal) {
        self.applies = applies
        self.refusal = refusal
    }
}
