/// A product whose title or count may be in another row.
struct CatalogRow: Sendable {
    var product: CatalogProduct
    /// What the field with the count says, while the product's stock also depends on other columns.
    let count: Int64?
    let handle: String?
    let options: [String]
    /// A SKU, or `id:` and an id.
    let parent: String?
    let location: String?
    /// For a product without a count: whether a column that is not read may say that it is sold out or a variant.
    var isUnclear: Bool = false
    var possibleParents: [String] = []
    /// Whether the product has the title of the row above, although no slug shows that they belong together.
    var lacksTitle: Bool = false
    /// Only in a file without handles.
    var slug: String?

    func titleOfSlug(in titles: [String: String]) -> String? { lacksTitle ? slug.flatMap { titles[$0] } : nil }

    /// `Shirt - M / Blue`, cut to the length of a name.
    func named(titles: [String: String]) -> CatalogProduct {
        guard let title = titleOfSlug(in: titles) ?? product.name ?? handle.flatMap({ titles[$0] }) else {
            return product
        }
        let options = options.filter { $0 != title }
        var name = options.isEmpty ? title : "\(title) - \(options.joined(separator: " / "))"
        while name.utf8.count > 200 { name.unicodeScalars.removeLast() }
        var product = product
        product.name = name
        return product
    }
}
