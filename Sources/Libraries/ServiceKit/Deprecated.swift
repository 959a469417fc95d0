public import OrderEvents

// Released API in which leaving out a label removes a guarantee. It keeps working.

extension WorkerSetup {
    /// An earlier name of ``onExternalWithoutReceipt(_:_:)``.
    @available(
        *,
        deprecated,
        message: "stores no receipt; use onExternal(_:timeout:breaker:_:), or onExternalWithoutReceipt(_:_:)"
    )
    public func onExternal<Event: EventPayload>(
        _ type: Event.Type,
        _ handle: @escaping @Sendable (Event, EventContext) async -> HandlerResult
    ) {
        onExternalWithoutReceipt(type, handle)
    }
}

extension Transaction {
    /// An earlier name of ``execute(unsafeSQL:_:)``.
    @available(*, deprecated, message: "does not bind interpolated values; use execute(sql:), or execute(unsafeSQL:_:)")
    @discardableResult
    public func execute(_ sql: String, _ arguments: [SQLValue] = []) throws(DatabaseError) -> Int {
        try execute(unsafeSQL: sql, arguments)
    }

    /// An earlier name of ``enqueue(unsafeSQL:_:)``.
    @available(*, deprecated, message: "does not bind interpolated values; use enqueue(sql:), or enqueue(unsafeSQL:_:)")
    public func enqueue(_ sql: String, _ arguments: [SQLValue] = []) throws(DatabaseError) {
        try enqueue(unsafeSQL: sql, arguments)
    }

    /// An earlier name of ``query(unsafeSQL:_:)``.
    @available(*, deprecated, message: "does not bind interpolated values; use query(sql:), or query(unsafeSQL:_:)")
    public func query(_ sql: String, _ arguments: [SQLValue] = []) throws(DatabaseError) -> [Row] {
        try query(unsafeSQL: sql, arguments)
    }

    /// An earlier name of ``queryOne(unsafeSQL:_:)``.
    @available(
        *,
        deprecated,
        message: "does not bind interpolated values; use queryOne(sql:), or queryOne(unsafeSQL:_:)"
    )
    public func queryOne(_ sql: String, _ arguments: [SQLValue] = []) throws(DatabaseError) -> Row? {
        try queryOne(unsafeSQL: sql, arguments)
    }
}
