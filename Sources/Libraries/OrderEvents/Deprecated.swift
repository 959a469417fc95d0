/// An earlier name of ``ShortOrderCreated``.
@available(
    *,
    deprecated,
    message: "dead-letters every basket; use Order.Created, or ShortOrderCreated for short orders only"
)
public typealias OrderCreated = ShortOrderCreated

/// An earlier name of ``ShortOrderRejected``.
@available(
    *,
    deprecated,
    message: "dead-letters every basket; use Order.Rejected, or ShortOrderRejected for short orders only"
)
public typealias InventoryRejected = ShortOrderRejected
