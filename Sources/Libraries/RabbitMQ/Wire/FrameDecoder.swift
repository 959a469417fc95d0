internal import CRabbitMQ

/// Reads frames from the connection's input and assembles methods and complete messages.
///
/// Everything is checked before it is used, because the peer may not be a broker. librabbitmq decodes only the
/// arguments of methods. Its own frame reader trusts the sizes and reads past the frame (GHSA-9mmv-r8g3-qp46,
/// rabbitmq-c #885).
@safe struct FrameDecoder: ~Copyable {
    var input = ByteQueue()
    /// Larger frames are refused; before the login, the broker uses small ones.
    private var frameLimit = 65_536
    private var pool = unsafe amqp_pool_t()
    /// A message of which some frames are still missing.
    private var message: InboundMessage?
    /// The missing bytes of its body; `nil` until its header has arrived.
    private var missingBytes: Int?

    /// The largest body that is accepted, 128 MiB: the limit of RabbitMQ 3, and 8 times that of RabbitMQ 4.
    private static let maxBodySize: UInt64 = 128 << 20

    init() {
        unsafe init_amqp_pool(&pool, 4096)
    }

    deinit {
        // A stored property cannot be passed inout from deinit; the copy refers to the same pages.
        var pages = unsafe pool
        unsafe empty_amqp_pool(&pages)
    }

    /// Accepts frames of the negotiated size.
    mutating func setFrameMax(_ frameMax: Int) {
        // The broker adds headers (x-death, x-delivery-count) to messages whose header filled a frame exactly.
        frameLimit = frameMax + 65_536
    }

    /// The next method or complete message; `nil` until more data has arrived.
    ///
    /// After an error, the decoder can no longer be used.
    mutating func next() throws(RabbitMQError) -> Inbound? {
        while true {
            let bytes = unsafe input.contents.assumingMemoryBound(to: UInt8.self)
            let span = unsafe bytes.span
            guard let size = try frameSize(span) else { return nil }
            let inbound = try decodeFrame(span.extracting(0..<size))
            input.removeFirst(size)
            if let inbound { return inbound }
        }
    }

    static let portAdvice: String =
        "check that the URL has the AMQP port (by default 5672), and not that of the management UI (15672)"

    /// The size of the frame at the start of the input; `nil` while it is incomplete (AMQP 0-9-1, section 4.2.3).
    private func frameSize(_ bytes: Span<UInt8>) throws(RabbitMQError) -> Int? {
        if bytes.count >= 2, bytes[0] == 0x15, bytes[1] == 0x03 {
            // A TLS alert (RFC 8446, section 5.1).
            throw RabbitMQError(
                .insecure,
                during: .connect,
                "the broker expects TLS on this port; the URL must begin with amqps://"
            )
        }
        if bytes.count >= 2, bytes[0] == UInt8(ascii: "H"), bytes[1] == UInt8(ascii: "T") {
            throw Self.malformed("an HTTP response; \(Self.portAdvice)")
        }
        if bytes.count >= 1, bytes[0] == UInt8(ascii: "A") {
            throw Self.malformed("a protocol version other than AMQP 0-9-1")
        }
        guard bytes.count >= 7 else { return nil }
        let channel = Self.integer(bytes, at: 1, count: 2)
        let size = Self.integer(bytes, at: 3, count: 4) + 8
        guard channel <= 1 else { throw Self.malformed("a frame on channel \(channel)") }
        guard size <= frameLimit else { throw Self.malformed("a frame of \(size) bytes") }
        guard bytes.count >= size else { return nil }
        guard bytes[size - 1] == AMQP_FRAME_END else { throw Self.malformed("a frame without a frame-end octet") }
        return size
    }

    private mutating func decodeFrame(_ frame: Span<UInt8>) throws(RabbitMQError) -> Inbound? {
        let payload = frame.extracting(7..<frame.count - 1)
        switch Int32(frame[0]) {
        case AMQP_FRAME_METHOD:
            guard payload.count >= 4 else { throw Self.malformed("a method frame of \(payload.count) bytes") }
            return try decodeMethod(payload)
        case AMQP_FRAME_HEADER:
            try decodeHeader(payload)
        case AMQP_FRAME_BODY:
            guard message != nil, let missing = missingBytes, payload.count <= missing else {
                throw Self.malformed("an unexpected body frame")
            }
            unsafe payload.withUnsafeBufferPointer { unsafe message?.body.append(contentsOf: $0) }
            missingBytes = missing - payload.count
        case AMQP_FRAME_HEARTBEAT:
            return nil
        default:
            throw Self.malformed("a frame of type \(frame[0])")
        }
        guard let complete = message, missingBytes == 0 else { return nil }
        message = nil
        missingBytes = nil
        return .message(complete)
    }

    /// Class, weight, body size, then the properties (AMQP 0-9-1, section 4.2.6.1).
    private mutating func decodeHeader(_ payload: Span<UInt8>) throws(RabbitMQError) {
        guard message != nil, missingBytes == nil else {
            throw Self.malformed("an unexpected content header")
        }
        guard payload.count >= 14, Self.integer(payload, at: 0, count: 2) == AMQP_BASIC_CLASS else {
            throw Self.malformed("an invalid content header")
        }
        let size = UInt64(truncatingIfNeeded: Self.integer(payload, at: 4, count: 8))
        guard size <= Self.maxBodySize else { throw Self.malformed("a message of \(size) bytes") }
        let properties = unsafe payload.extracting(12..<payload.count)
            .withUnsafeBufferPointer { unsafe Array($0) }
        message?.properties = try FieldReader.properties(properties)
        missingBytes = Int(size)
    }

    private mutating func decodeMethod(_ payload: Span<UInt8>) throws(RabbitMQError) -> Inbound? {
        guard message == nil else { throw Self.malformed("a method within a message") }
        let number = UInt32(Self.integer(payload, at: 0, count: 4))
        let arguments = payload.extracting(4..<payload.count)
        if number == AMQP_CONNECTION_START_METHOD {
            return .method(try FieldReader.connectionStart(arguments.indices.map { arguments[$0] }))
        }
        defer { unsafe recycle_amqp_pool(&pool) }
        var fields: UnsafeMutableRawPointer?
        let status = unsafe arguments.withUnsafeBufferPointer { buffer in
            let start = unsafe UnsafeMutableRawPointer(mutating: buffer.baseAddress)
            let bytes = unsafe amqp_bytes_t(len: buffer.count, bytes: start)
            return unsafe amqp_decode_method(number, &pool, bytes, &fields)
        }
        guard status == AMQP_STATUS_OK.rawValue, let fields = unsafe fields else {
            throw unsafe Self.malformed(String(cString: amqp_error_string2(status)))
        }
        if let start = unsafe Self.message(number, fields) {
            message = start
            return nil
        }
        return unsafe .method(Self.method(number, fields))
    }

    /// The beginning of a message, if the method has content.
    private static func message(_ number: UInt32, _ fields: UnsafeRawPointer) -> InboundMessage? {
        switch number {
        case AMQP_BASIC_DELIVER_METHOD:
            let args = unsafe fields.load(as: amqp_basic_deliver_t.self)
            return unsafe delivery(args.delivery_tag, args.redelivered, args.exchange, args.routing_key)
        case AMQP_BASIC_GET_OK_METHOD:
            let args = unsafe fields.load(as: amqp_basic_get_ok_t.self)
            return unsafe delivery(args.delivery_tag, args.redelivered, args.exchange, args.routing_key)
        case AMQP_BASIC_RETURN_METHOD:
            let args = unsafe fields.load(as: amqp_basic_return_t.self)
            let (code, reason) = unsafe (ReplyCode(rawValue: args.reply_code), text(args.reply_text))
            return unsafe InboundMessage(.returned(code, reason), text(args.exchange), text(args.routing_key))
        default:
            return nil
        }
    }

    private static func delivery(
        _ number: UInt64,
        _ isRedelivered: amqp_boolean_t,
        _ exchange: amqp_bytes_t,
        _ routingKey: amqp_bytes_t
    ) -> InboundMessage {
        let kind = InboundMessage.Kind.delivery(number, isRedelivered: isRedelivered != 0)
        return unsafe InboundMessage(kind, text(exchange), text(routingKey))
    }

    private static func method(_ number: UInt32, _ fields: UnsafeRawPointer) -> InboundMethod {
        switch number {
        case AMQP_BASIC_ACK_METHOD:
            let fields = unsafe fields.load(as: amqp_basic_ack_t.self)
            return .basicAck(tag: fields.delivery_tag, multiple: fields.multiple != 0)
        case AMQP_BASIC_NACK_METHOD:
            let fields = unsafe fields.load(as: amqp_basic_nack_t.self)
            return .basicNack(tag: fields.delivery_tag, multiple: fields.multiple != 0)
        case AMQP_BASIC_CANCEL_METHOD: return .basicCancel
        case AMQP_BASIC_CANCEL_OK_METHOD: return .basicCancelOk
        case AMQP_QUEUE_DECLARE_OK_METHOD:
            let fields = unsafe fields.load(as: amqp_queue_declare_ok_t.self)
            return unsafe .queueDeclareOk(
                name: text(fields.queue),
                messages: fields.message_count,
                consumers: fields.consumer_count
            )
        case AMQP_CONNECTION_TUNE_METHOD:
            let fields = unsafe fields.load(as: amqp_connection_tune_t.self)
            return .connectionTune(
                channelMax: fields.channel_max,
                frameMax: fields.frame_max,
                heartbeat: fields.heartbeat
            )
        case AMQP_CONNECTION_CLOSE_METHOD:
            let fields = unsafe fields.load(as: amqp_connection_close_t.self)
            return unsafe .connectionClose(ReplyCode(rawValue: fields.reply_code), text(fields.reply_text))
        case AMQP_CHANNEL_CLOSE_METHOD:
            let fields = unsafe fields.load(as: amqp_channel_close_t.self)
            return unsafe .channelClose(ReplyCode(rawValue: fields.reply_code), text(fields.reply_text))
        case AMQP_CONNECTION_CLOSE_OK_METHOD: return .connectionCloseOk
        case AMQP_CONNECTION_BLOCKED_METHOD:
            return unsafe .connectionBlocked(text(fields.load(as: amqp_connection_blocked_t.self).reason))
        case AMQP_CONNECTION_UNBLOCKED_METHOD: return .connectionUnblocked
        case AMQP_CONNECTION_OPEN_OK_METHOD, AMQP_CHANNEL_OPEN_OK_METHOD, AMQP_CONFIRM_SELECT_OK_METHOD,
            AMQP_EXCHANGE_DECLARE_OK_METHOD, AMQP_EXCHANGE_DELETE_OK_METHOD, AMQP_EXCHANGE_BIND_OK_METHOD,
            AMQP_QUEUE_BIND_OK_METHOD, AMQP_QUEUE_DELETE_OK_METHOD, AMQP_BASIC_QOS_OK_METHOD,
            AMQP_EXCHANGE_UNBIND_OK_METHOD, AMQP_QUEUE_UNBIND_OK_METHOD,
            AMQP_BASIC_CONSUME_OK_METHOD, AMQP_BASIC_GET_EMPTY_METHOD:
            return .ok
        default:
            return .unexpected(number)
        }
    }

    /// The bytes as text; invalid UTF-8 is replaced.
    private static func text(_ bytes: amqp_bytes_t) -> String {
        unsafe String(decoding: UnsafeRawBufferPointer(start: bytes.bytes, count: bytes.len), as: UTF8.self)
    }

    private static func integer(_ bytes: Span<UInt8>, at offset: Int, count: Int) -> Int {
        var number = 0
        for index in offset..<offset + count { number = number << 8 | Int(bytes[index]) }
        return number
    }

    fileprivate static func malformed(_ reason: String) -> RabbitMQError {
        RabbitMQError(.malformed, during: .run, "received \(reason)")
    }
}

/// Reads properties and field tables (AMQP 0-9-1, section 4.2.5, with RabbitMQ's errata on field types).
struct FieldReader {
    private let bytes: [UInt8]
    private var offset = 0
    private var end: Int

    /// More deeply nested tables and arrays are read as `.void`, because the recursion needs stack.
    static let maxNestingDepth = 64

    /// Reads the property flags and the properties that they announce.
    static func properties(_ bytes: [UInt8]) throws(RabbitMQError) -> MessageProperties {
        var reader = FieldReader(bytes: bytes, end: bytes.count)
        var properties = MessageProperties()
        let flags = Int32(try reader.integer(UInt16.self))
        // Class basic has 14 properties. The lowest bit would announce more flags.
        guard flags & 1 == 0 else { throw FrameDecoder.malformed("invalid property flags") }
        func has(_ flag: Int32) -> Bool { flags & flag != 0 }
        if has(AMQP_BASIC_CONTENT_TYPE_FLAG) { properties.contentType = try reader.shortString() }
        if has(AMQP_BASIC_CONTENT_ENCODING_FLAG) { properties.contentEncoding = try reader.shortString() }
        if has(AMQP_BASIC_HEADERS_FLAG) { properties.headers = try reader.table(depth: 0) }
        if has(AMQP_BASIC_DELIVERY_MODE_FLAG) {
            properties.deliveryMode = .init(rawValue: try reader.integer())
        }
        if has(AMQP_BASIC_PRIORITY_FLAG) { properties.priority = try reader.integer() }
        if has(AMQP_BASIC_CORRELATION_ID_FLAG) { properties.correlationID = try reader.shortString() }
        if has(AMQP_BASIC_REPLY_TO_FLAG) { properties.replyTo = try reader.shortString() }
        if has(AMQP_BASIC_EXPIRATION_FLAG) { properties.expiration = try reader.shortString() }
        if has(AMQP_BASIC_MESSAGE_ID_FLAG) { properties.messageID = try reader.shortString() }
        if has(AMQP_BASIC_TIMESTAMP_FLAG) { properties.timestamp = try reader.integer() }
        if has(AMQP_BASIC_TYPE_FLAG) { properties.type = try reader.shortString() }
        if has(AMQP_BASIC_USER_ID_FLAG) { properties.userID = try reader.shortString() }
        if has(AMQP_BASIC_APP_ID_FLAG) { properties.appID = try reader.shortString() }
        if has(AMQP_BASIC_CLUSTER_ID_FLAG) { properties.clusterID = try reader.shortString() }
        return properties
    }

    /// Reads the arguments of `connection.start`, the only method whose table this client uses.
    static func connectionStart(_ bytes: [UInt8]) throws(RabbitMQError) -> InboundMethod {
        var reader = FieldReader(bytes: bytes, end: bytes.count)
        // The version of the protocol.
        _ = try reader.take(2)
        let properties = try reader.table(depth: 0)
        let mechanisms = String(decoding: bytes[try reader.longField()], as: UTF8.self)
        return .connectionStart(serverProperties: properties, mechanisms: mechanisms)
    }

    private init(bytes: [UInt8], end: Int) {
        self.bytes = bytes
        self.end = end
    }

    private mutating func take(_ count: Int) throws(RabbitMQError) -> Range<Int> {
        guard count <= end - offset else { throw FrameDecoder.malformed("a field that exceeds its frame") }
        defer { offset += count }
        return offset..<offset + count
    }

    private mutating func integer<Integer: FixedWidthInteger>(
        _ type: Integer.Type = Integer.self
    ) throws(RabbitMQError) -> Integer {
        var number: UInt64 = 0
        for index in try take(Integer.bitWidth / 8) { number = number << 8 | UInt64(bytes[index]) }
        return Integer(truncatingIfNeeded: number)
    }

    /// Invalid UTF-8 is replaced.
    private mutating func shortString() throws(RabbitMQError) -> String {
        let length = try integer(UInt8.self)
        return String(decoding: bytes[try take(Int(length))], as: UTF8.self)
    }

    /// The contents of a long string, a table or an array.
    private mutating func longField() throws(RabbitMQError) -> Range<Int> {
        let length = try integer(UInt32.self)
        return try take(Int(length))
    }

    private mutating func table(depth: Int) throws(RabbitMQError) -> FieldTable {
        let contents = try longField()
        var entries: [FieldTable.Entry] = []
        // The number of headers of an event.
        if depth == 0 { entries.reserveCapacity(10) }
        var reader = self
        (reader.offset, reader.end) = (contents.lowerBound, contents.upperBound)
        while reader.offset < reader.end {
            let name = try reader.shortString()
            entries.append(FieldTable.Entry(name: name, value: try reader.value(depth: depth)))
        }
        return FieldTable(entries)
    }

    private mutating func array(depth: Int) throws(RabbitMQError) -> [FieldValue] {
        let contents = try longField()
        var values: [FieldValue] = []
        var reader = self
        (reader.offset, reader.end) = (contents.lowerBound, contents.upperBound)
        while reader.offset < reader.end { values.append(try reader.value(depth: depth)) }
        return values
    }

    private mutating func value(depth: Int) throws(RabbitMQError) -> FieldValue {
        let type = try integer(UInt8.self)
        switch Unicode.Scalar(type) {
        case "t": return .bool(try integer(UInt8.self) != 0)
        case "b": return .int8(try integer())
        case "B": return .uint8(try integer())
        case "s": return .int16(try integer())
        case "u": return .uint16(try integer())
        case "I": return .int32(try integer())
        case "i": return .uint32(try integer())
        case "l": return .int64(try integer())
        case "L": return .uint64(try integer())
        case "f": return .float(Float(bitPattern: try integer()))
        case "d": return .double(Double(bitPattern: try integer()))
        case "D":
            let scale = try integer(UInt8.self)
            return .decimal(scale: scale, value: try integer())
        case "T": return .timestamp(try integer())
        case "S":
            let octets = bytes[try longField()]
            return String(validating: octets, as: UTF8.self).map(FieldValue.string)
                ?? .rawString(Array(octets))
        case "x": return .bytes(Array(bytes[try longField()]))
        case "A" where depth < Self.maxNestingDepth: return .array(try array(depth: depth + 1))
        case "F" where depth < Self.maxNestingDepth: return .table(try table(depth: depth + 1))
        case "A", "F":
            _ = try longField()
            return .void
        case "V": return .void
        default: throw FrameDecoder.malformed("a field of the unknown type \(type)")
        }
    }
}
