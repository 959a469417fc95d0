internal import CRabbitMQ

/// Writes methods and messages as frames into the connection's output, with librabbitmq's encoders.
struct FrameEncoder: ~Copyable, FrameSink {
    var output = ByteQueue()
    /// The maximum size of a frame in bytes, negotiated with the broker.
    var frameMax = Int(AMQP_FRAME_MIN_SIZE)
    private var pool = ArgumentPool()

    /// Type, channel and size before the payload, and the end mark after it (AMQP 0-9-1, section 4.2.3).
    private static let overhead = 8

    var isFull: Bool { output.isFull }

    /// The first bytes of a connection.
    mutating func writeProtocolHeader() {
        let header: [UInt8] = [0x41, 0x4D, 0x51, 0x50, 0, 0, 9, 1]
        unsafe output.reserve(header.count).copyBytes(from: header)
        output.append(header.count)
    }

    mutating func writeHeartbeat() {
        writeFrame(type: AMQP_FRAME_HEARTBEAT, channel: 0, payload: [])
    }

    mutating func write(_ method: OutboundMethod) throws(RabbitMQError) {
        let before = output.count
        defer { pool.recycle() }
        guard writeArguments(of: method), !pool.hasOverlongName else {
            output.truncate(to: before)
            throw Self.tooLarge
        }
    }

    mutating func publish(_ message: OutgoingMessage) throws(RabbitMQError) {
        guard message.body.count <= OutgoingMessage.maxBodySize else {
            throw RabbitMQError(.malformed, during: .publish, "the body is over 16 MiB")
        }
        let before = output.count
        defer { pool.recycle() }
        var publish = unsafe amqp_basic_publish_t()
        unsafe publish.exchange = pool.bytes(message.exchange)
        unsafe publish.routing_key = pool.bytes(message.routingKey)
        unsafe publish.mandatory = 1
        guard unsafe writeMethod(AMQP_BASIC_PUBLISH_METHOD, publish), writeHeader(of: message),
            !pool.hasOverlongName
        else {
            output.truncate(to: before)
            throw Self.tooLarge
        }
        var rest = message.body[...]
        while !rest.isEmpty {
            let fragment = rest.prefix(frameMax - Self.overhead)
            writeFrame(type: AMQP_FRAME_BODY, channel: 1, payload: fragment)
            rest = rest.dropFirst(fragment.count)
        }
    }

    private static let tooLarge = RabbitMQError(
        .malformed,
        during: .publish,
        "the arguments or properties exceed one frame, or a name is over 255 bytes"
    )

    private mutating func writeHeader(of message: OutgoingMessage) -> Bool {
        var properties = unsafe pool.properties(message.properties)
        let frame = unsafe output.reserve(frameMax)
        let space = unsafe amqp_bytes_t(len: frameMax - 20, bytes: frame.baseAddress?.advanced(by: 19))
        let length = unsafe amqp_encode_properties(UInt16(AMQP_BASIC_CLASS), &properties, space)
        guard length >= 0 else { return false }
        unsafe frame.storeBytes(of: UInt16(AMQP_BASIC_CLASS).bigEndian, toByteOffset: 7, as: UInt16.self)
        unsafe frame.storeBytes(of: UInt16(0), toByteOffset: 9, as: UInt16.self)
        unsafe frame.storeBytes(of: UInt64(message.body.count).bigEndian, toByteOffset: 11, as: UInt64.self)
        unsafe finish(frame, type: AMQP_FRAME_HEADER, channel: 1, payload: Int(length) + 12)
        return true
    }

    /// Methods of the class `connection` use channel 0, all others channel 1.
    private mutating func writeMethod<Fields: BitwiseCopyable>(_ number: UInt32, _ fields: Fields) -> Bool {
        var fields = fields
        let frame = unsafe output.reserve(frameMax)
        let space = unsafe amqp_bytes_t(len: frameMax - 12, bytes: frame.baseAddress?.advanced(by: 11))
        let length = unsafe amqp_encode_method(number, &fields, space)
        guard length >= 0 else { return false }
        unsafe frame.storeBytes(of: number.bigEndian, toByteOffset: 7, as: UInt32.self)
        let channel: UInt16 = number >> 16 == 10 ? 0 : 1
        unsafe finish(frame, type: AMQP_FRAME_METHOD, channel: channel, payload: Int(length) + 4)
        return true
    }

    private mutating func writeFrame(type: Int32, channel: UInt16, payload: ArraySlice<UInt8>) {
        let frame = unsafe output.reserve(payload.count + Self.overhead)
        unsafe UnsafeMutableRawBufferPointer(rebasing: frame[7...]).copyBytes(from: payload)
        unsafe finish(frame, type: type, channel: channel, payload: payload.count)
    }

    /// Writes the header and the end mark of a frame whose payload is already in place.
    private mutating func finish(
        _ frame: UnsafeMutableRawBufferPointer,
        type: Int32,
        channel: UInt16,
        payload: Int
    ) {
        unsafe frame.storeBytes(of: UInt8(type), as: UInt8.self)
        unsafe frame.storeBytes(of: channel.bigEndian, toByteOffset: 1, as: UInt16.self)
        unsafe frame.storeBytes(of: UInt32(payload).bigEndian, toByteOffset: 3, as: UInt32.self)
        unsafe frame.storeBytes(of: UInt8(AMQP_FRAME_END), toByteOffset: 7 + payload, as: UInt8.self)
        output.append(payload + Self.overhead)
    }

    private mutating func writeArguments(of method: OutboundMethod) -> Bool {
        switch method {
        case .connectionStartOk(let properties, let mechanism, let response):
            var fields = unsafe amqp_connection_start_ok_t()
            unsafe fields.client_properties = pool.table(properties)
            unsafe fields.mechanism = pool.bytes(mechanism)
            unsafe fields.response = pool.bytes(response)
            unsafe fields.locale = pool.bytes("en_US")
            return unsafe writeMethod(AMQP_CONNECTION_START_OK_METHOD, fields)
        case .connectionTuneOk(let channels, let frame, let heartbeat):
            let fields = amqp_connection_tune_ok_t(
                channel_max: channels,
                frame_max: frame,
                heartbeat: heartbeat
            )
            return writeMethod(AMQP_CONNECTION_TUNE_OK_METHOD, fields)
        case .connectionOpen(let virtualHost):
            var fields = unsafe amqp_connection_open_t()
            unsafe fields.virtual_host = pool.bytes(virtualHost)
            return unsafe writeMethod(AMQP_CONNECTION_OPEN_METHOD, fields)
        case .connectionClose(let code, let text):
            var fields = unsafe amqp_connection_close_t()
            unsafe fields.reply_code = code.rawValue
            unsafe fields.reply_text = pool.bytes(text)
            return unsafe writeMethod(AMQP_CONNECTION_CLOSE_METHOD, fields)
        case .connectionCloseOk:
            return writeMethod(AMQP_CONNECTION_CLOSE_OK_METHOD, amqp_connection_close_ok_t())
        case .channelOpen: return unsafe writeMethod(AMQP_CHANNEL_OPEN_METHOD, amqp_channel_open_t())
        case .channelCloseOk: return writeMethod(AMQP_CHANNEL_CLOSE_OK_METHOD, amqp_channel_close_ok_t())
        case .confirmSelect: return writeMethod(AMQP_CONFIRM_SELECT_METHOD, amqp_confirm_select_t())
        case .exchangeDeclare(let exchange, let isPassive):
            var fields = unsafe amqp_exchange_declare_t()
            unsafe fields.exchange = pool.bytes(exchange.name)
            unsafe fields.type = pool.bytes(exchange.kind.rawValue)
            unsafe fields.passive = isPassive ? 1 : 0
            unsafe fields.durable = exchange.lifetime == .durable ? 1 : 0
            unsafe fields.arguments = pool.table(exchange.arguments)
            return unsafe writeMethod(AMQP_EXCHANGE_DECLARE_METHOD, fields)
        case .exchangeDelete(let name):
            var fields = unsafe amqp_exchange_delete_t()
            unsafe fields.exchange = pool.bytes(name)
            return unsafe writeMethod(AMQP_EXCHANGE_DELETE_METHOD, fields)
        case .exchangeBind(let binding):
            var fields = unsafe amqp_exchange_bind_t()
            unsafe fields.source = pool.bytes(binding.source)
            unsafe fields.destination = pool.bytes(binding.destination)
            unsafe fields.routing_key = pool.bytes(binding.routingKey)
            unsafe fields.arguments = pool.table(binding.arguments)
            return unsafe writeMethod(AMQP_EXCHANGE_BIND_METHOD, fields)
        case .exchangeUnbind(let binding):
            var fields = unsafe amqp_exchange_unbind_t()
            unsafe fields.source = pool.bytes(binding.source)
            unsafe fields.destination = pool.bytes(binding.destination)
            unsafe fields.routing_key = pool.bytes(binding.routingKey)
            unsafe fields.arguments = pool.table(binding.arguments)
            return unsafe writeMethod(AMQP_EXCHANGE_UNBIND_METHOD, fields)
        case .queueDeclare(let queue, let isPassive):
            var fields = unsafe amqp_queue_declare_t()
            unsafe fields.queue = pool.bytes(queue.name)
            unsafe fields.passive = isPassive ? 1 : 0
            unsafe fields.durable = queue.lifetime == .durable ? 1 : 0
            unsafe fields.exclusive = queue.lifetime == .exclusive ? 1 : 0
            unsafe fields.auto_delete = queue.lifetime == .exclusive ? 1 : 0
            unsafe fields.arguments = pool.table(queue.arguments)
            return unsafe writeMethod(AMQP_QUEUE_DECLARE_METHOD, fields)
        case .queueBind(let binding):
            var fields = unsafe amqp_queue_bind_t()
            unsafe fields.queue = pool.bytes(binding.queue)
            unsafe fields.exchange = pool.bytes(binding.exchange)
            unsafe fields.routing_key = pool.bytes(binding.routingKey)
            unsafe fields.arguments = pool.table(binding.arguments)
            return unsafe writeMethod(AMQP_QUEUE_BIND_METHOD, fields)
        case .queueUnbind(let binding):
            var fields = unsafe amqp_queue_unbind_t()
            unsafe fields.queue = pool.bytes(binding.queue)
            unsafe fields.exchange = pool.bytes(binding.exchange)
            unsafe fields.routing_key = pool.bytes(binding.routingKey)
            unsafe fields.arguments = pool.table(binding.arguments)
            return unsafe writeMethod(AMQP_QUEUE_UNBIND_METHOD, fields)
        case .queueDelete(let name):
            var fields = unsafe amqp_queue_delete_t()
            unsafe fields.queue = pool.bytes(name)
            return unsafe writeMethod(AMQP_QUEUE_DELETE_METHOD, fields)
        case .basicQos(let prefetch):
            let fields = amqp_basic_qos_t(prefetch_size: 0, prefetch_count: prefetch, global: 0)
            return writeMethod(AMQP_BASIC_QOS_METHOD, fields)
        case .basicConsume(let queue, let consumerTag):
            var fields = unsafe amqp_basic_consume_t()
            unsafe fields.queue = pool.bytes(queue)
            unsafe fields.consumer_tag = pool.bytes(consumerTag)
            return unsafe writeMethod(AMQP_BASIC_CONSUME_METHOD, fields)
        case .basicCancel(let consumerTag):
            var fields = unsafe amqp_basic_cancel_t()
            unsafe fields.consumer_tag = pool.bytes(consumerTag)
            return unsafe writeMethod(AMQP_BASIC_CANCEL_METHOD, fields)
        case .basicGet(let queue):
            var fields = unsafe amqp_basic_get_t()
            unsafe fields.queue = pool.bytes(queue)
            return unsafe writeMethod(AMQP_BASIC_GET_METHOD, fields)
        case .basicAck(let tag, let multiple):
            let fields = amqp_basic_ack_t(delivery_tag: tag, multiple: multiple ? 1 : 0)
            return writeMethod(AMQP_BASIC_ACK_METHOD, fields)
        case .basicNack(let tag, let requeue):
            let fields = amqp_basic_nack_t(delivery_tag: tag, multiple: 0, requeue: requeue ? 1 : 0)
            return writeMethod(AMQP_BASIC_NACK_METHOD, fields)
        }
    }
}

/// Memory for the arguments of one method or message while librabbitmq encodes it.
@safe private struct ArgumentPool: ~Copyable {
    private var pool = unsafe amqp_pool_t()

    /// Whether a name is longer than 255 bytes.
    ///
    /// librabbitmq 0.11 does not check it and writes the low byte of the length before the whole name.
    private(set) var hasOverlongName = false

    init() {
        unsafe init_amqp_pool(&pool, 4096)
    }

    deinit {
        // A stored property cannot be passed inout from deinit; the copy refers to the same pages.
        var pages = unsafe pool
        unsafe empty_amqp_pool(&pages)
    }

    /// Releases everything that was allocated from the pool.
    mutating func recycle() {
        unsafe recycle_amqp_pool(&pool)
        hasOverlongName = false
    }

    mutating func bytes(_ text: String) -> amqp_bytes_t {
        var text = text
        return text.withUTF8 { unsafe copy(UnsafeRawBufferPointer($0)) }
    }

    private mutating func bytes(_ octets: [UInt8]) -> amqp_bytes_t {
        unsafe octets.withUnsafeBytes { unsafe copy($0) }
    }

    private mutating func copy(_ source: UnsafeRawBufferPointer) -> amqp_bytes_t {
        var target = unsafe amqp_bytes_t()
        guard unsafe !source.isEmpty else { return unsafe target }
        unsafe amqp_pool_alloc_bytes(&pool, source.count, &target)
        // If there is no memory, the field remains empty.
        if unsafe target.bytes != nil, let base = source.baseAddress {
            unsafe target.bytes.copyMemory(from: base, byteCount: source.count)
        }
        return unsafe target
    }

    /// The properties, with a flag for each that is present (AMQP 0-9-1, section 4.2.6.1).
    mutating func properties(_ source: MessageProperties) -> amqp_basic_properties_t {
        var target = unsafe amqp_basic_properties_t()
        var flags: Int32 = 0
        func text(_ value: String?, _ flag: Int32, _ pool: inout ArgumentPool) -> amqp_bytes_t {
            guard let value else { return unsafe amqp_bytes_t() }
            flags |= flag
            return unsafe pool.bytes(value)
        }
        unsafe target.content_type = text(source.contentType, AMQP_BASIC_CONTENT_TYPE_FLAG, &self)
        unsafe target.content_encoding = text(source.contentEncoding, AMQP_BASIC_CONTENT_ENCODING_FLAG, &self)
        if !source.headers.isEmpty {
            flags |= AMQP_BASIC_HEADERS_FLAG
            unsafe target.headers = table(source.headers)
        }
        if let mode = source.deliveryMode {
            flags |= AMQP_BASIC_DELIVERY_MODE_FLAG
            unsafe target.delivery_mode = mode.rawValue
        }
        if let priority = source.priority {
            flags |= AMQP_BASIC_PRIORITY_FLAG
            unsafe target.priority = priority
        }
        unsafe target.correlation_id = text(source.correlationID, AMQP_BASIC_CORRELATION_ID_FLAG, &self)
        unsafe target.reply_to = text(source.replyTo, AMQP_BASIC_REPLY_TO_FLAG, &self)
        unsafe target.expiration = text(source.expiration, AMQP_BASIC_EXPIRATION_FLAG, &self)
        unsafe target.message_id = text(source.messageID, AMQP_BASIC_MESSAGE_ID_FLAG, &self)
        if let timestamp = source.timestamp {
            flags |= AMQP_BASIC_TIMESTAMP_FLAG
            unsafe target.timestamp = timestamp
        }
        unsafe target.type = text(source.type, AMQP_BASIC_TYPE_FLAG, &self)
        unsafe target.user_id = text(source.userID, AMQP_BASIC_USER_ID_FLAG, &self)
        unsafe target.app_id = text(source.appID, AMQP_BASIC_APP_ID_FLAG, &self)
        unsafe target.cluster_id = text(source.clusterID, AMQP_BASIC_CLUSTER_ID_FLAG, &self)
        unsafe target._flags = amqp_flags_t(flags)
        return unsafe target
    }

    mutating func table(_ table: FieldTable) -> amqp_table_t {
        let fields = table.entries
        guard !fields.isEmpty,
            let memory = unsafe amqp_pool_alloc(&pool, fields.count * MemoryLayout<amqp_table_entry_t>.stride)
        else { return unsafe amqp_table_t() }
        let entries = unsafe memory.bindMemory(to: amqp_table_entry_t.self, capacity: fields.count)
        for (index, field) in fields.enumerated() {
            if field.name.utf8.count > 255 { hasOverlongName = true }
            let entry = unsafe amqp_table_entry_t(key: bytes(field.name), value: value(field.value))
            unsafe (entries + index).initialize(to: entry)
        }
        return unsafe amqp_table_t(num_entries: Int32(fields.count), entries: entries)
    }

    private mutating func array(_ values: [FieldValue]) -> amqp_array_t {
        guard !values.isEmpty,
            let memory = unsafe amqp_pool_alloc(&pool, values.count * MemoryLayout<amqp_field_value_t>.stride)
        else { return unsafe amqp_array_t() }
        let entries = unsafe memory.bindMemory(to: amqp_field_value_t.self, capacity: values.count)
        for (index, element) in values.enumerated() {
            let encoded = unsafe value(element)
            unsafe (entries + index).initialize(to: encoded)
        }
        return unsafe amqp_array_t(num_entries: Int32(values.count), entries: entries)
    }

    private mutating func value(_ value: FieldValue) -> amqp_field_value_t {
        var field = unsafe amqp_field_value_t()
        func type(_ letter: Unicode.Scalar) -> UInt8 { UInt8(ascii: letter) }
        switch value {
        case .bool(let flag): unsafe (field.kind, field.value.boolean) = (type("t"), flag ? 1 : 0)
        case .int8(let number): unsafe (field.kind, field.value.i8) = (type("b"), number)
        case .uint8(let number): unsafe (field.kind, field.value.u8) = (type("B"), number)
        case .int16(let number): unsafe (field.kind, field.value.i16) = (type("s"), number)
        case .uint16(let number): unsafe (field.kind, field.value.u16) = (type("u"), number)
        case .int32(let number): unsafe (field.kind, field.value.i32) = (type("I"), number)
        case .uint32(let number): unsafe (field.kind, field.value.u32) = (type("i"), number)
        case .int64(let number): unsafe (field.kind, field.value.i64) = (type("l"), number)
        case .uint64(let number): unsafe (field.kind, field.value.u64) = (type("L"), number)
        case .float(let number): unsafe (field.kind, field.value.f32) = (type("f"), number)
        case .double(let number): unsafe (field.kind, field.value.f64) = (type("d"), number)
        case .decimal(let scale, let number):
            let decimal = amqp_decimal_t(decimals: scale, value: number)
            unsafe (field.kind, field.value.decimal) = (type("D"), decimal)
        case .string(let text): unsafe (field.kind, field.value.bytes) = (type("S"), bytes(text))
        case .rawString(let octets): unsafe (field.kind, field.value.bytes) = (type("S"), bytes(octets))
        case .array(let values): unsafe (field.kind, field.value.array) = (type("A"), array(values))
        case .timestamp(let seconds): unsafe (field.kind, field.value.u64) = (type("T"), seconds)
        case .table(let nested): unsafe (field.kind, field.value.table) = (type("F"), table(nested))
        case .void: unsafe field.kind = type("V")
        case .bytes(let octets): unsafe (field.kind, field.value.bytes) = (type("x"), bytes(octets))
        }
        return unsafe field
    }
}
