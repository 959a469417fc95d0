import CDefaultFiles

/// `openapi.yaml` and `asyncapi.yaml` of `Sources/OrderService` as they were when the program was built.
package enum APIDescriptions {
    package static var openAPI: String { unsafe String(cString: oe_openapi()) }
    package static var asyncAPI: String { unsafe String(cString: oe_asyncapi()) }
}
