import OrderEvents
import ServiceKit

/// A second type of event: this service counts the orders and the coupons of each customer.
///
/// The queue receives all events. The worker acks events of other types without calling a handler.
let twoEvents = WorkerProgram(
    service: "profiles",
    summary: "counts orders and coupons",
    migrations: [
        Migration(
            "profiles-1",
            sql: "CREATE TABLE profiles (user_id INTEGER PRIMARY KEY, orders INTEGER, coupons INTEGER)"
        ),
        Migration(
            "profiles-2",
            sql: """
                ALTER TABLE profiles RENAME TO old_profiles;
                CREATE TABLE profiles (user_id TEXT PRIMARY KEY, orders INTEGER, coupons INTEGER);
                INSERT INTO profiles SELECT CAST(user_id AS TEXT), orders, coupons FROM old_profiles;
                DROP TABLE old_profiles
                """
        ),
    ]
) { worker in
    worker.on(Order.Created.self) { order, tx in
        guard let customer = order.customerID else { return .done("A guest has no profile") }
        try tx.execute(
            sql: """
                INSERT INTO profiles (user_id, orders, coupons) VALUES (\(customer), 1, 0)
                ON CONFLICT (user_id) DO UPDATE SET orders = profiles.orders + 1
                """
        )
        return .done("Order counted")
    }
    // Events can arrive in any order, so the coupon may come before the order.
    worker.on(CouponIssued.self) { coupon, tx in
        guard let customer = coupon.customerID else { return .done("A guest has no profile") }
        try tx.execute(
            sql: """
                INSERT INTO profiles (user_id, orders, coupons) VALUES (\(customer), 0, 1)
                ON CONFLICT (user_id) DO UPDATE SET coupons = profiles.coupons + 1
                """
        )
        return .done("Coupon counted")
    }
}
