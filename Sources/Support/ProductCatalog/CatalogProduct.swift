/// One row of a catalog. A value is nil if its field is empty or the file does not have the column.
public struct CatalogProduct: Hashable, Sendable {
    /// The `stock` of a product that is not counted. No number of orders can use it up.
    public static let unlimited: Int64 = 1 << 52
    /// The word for such a stock, in files, requests and commands.
    public static let unlimitedName: String = "unlimited"

    public var sku: String
    public var name: String?
    public var stock: Int64?
    /// The SKU with the apostrophe that it has in the file. Earlier releases stored it like this.
    public var writtenSKU: String?

    public init(sku: String, name: String?, stock: Int64?, writtenSKU: String? = nil) {
        self.writtenSKU = writtenSKU
        self.sku = sku
        self.name = name
        self.stock = stock
    }
}
