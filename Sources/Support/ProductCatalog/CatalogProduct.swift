/// One row of a catalog. A value is nil if its field is empty or the file does not have the column.
public struct CatalogProduct: Hashable, Sendable {
    public var sku: String
    public var name: String?
    public var stock: Int64?

    public init(sku: String, name: String?, stock: Int64?) {
        self.sku = sku
        self.name = name
        self.stock = stock
    }
}
