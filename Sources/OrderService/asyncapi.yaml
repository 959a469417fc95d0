asyncapi: 3.0.0
info:
  title: Order events
  version: 3.0.0
  description: >-
    The messages of the order system. Every event is published to one fanout exchange; each service consumes its
    own durable queue, which is bound to it. Messages are persistent, delivered at least once, and identified by
    their id alone, so ids must be unique across all sources. The events of one order can arrive in any order.
    The services publish CloudEvents in binary mode. Workers also accept structured mode, with the content type
    application/cloudevents+json and the version of the data in the attribute eventversion.
defaultContentType: application/json
servers:
  broker:
    host: localhost:5672
    protocol: amqp
    protocolVersion: 0.9.1
    description: RabbitMQ 3.10 or newer; the address is the setting rabbitmq.url.
channels:
  orders.events:
    address: orders.events
    description: All events of all services. Bind your own queue to receive them.
    messages:
      order.created: { $ref: '#/components/messages/order.created' }
      order.created.v2: { $ref: '#/components/messages/order.created.v2' }
      order.canceled: { $ref: '#/components/messages/order.canceled' }
      order.reserved: { $ref: '#/components/messages/order.reserved' }
      order.shipped: { $ref: '#/components/messages/order.shipped' }
      event.listed: { $ref: '#/components/messages/event.listed' }
      inventory.rejected: { $ref: '#/components/messages/inventory.rejected' }
      inventory.rejected.v2: { $ref: '#/components/messages/inventory.rejected.v2' }
    bindings:
      amqp:
        is: routingKey
        exchange: { name: orders.events, type: fanout, durable: true, autoDelete: false, x-arguments: {} }
        bindingVersion: 0.3.0
  orders.outcomes:
    address: orders.outcomes
    description: >-
      The outcome of each event at each service, in batches. Inventory's outcome of order.created sets the
      status of the order, so inventory stores it and publishes it until the broker confirms it.
    messages:
      worker.outcomes: { $ref: '#/components/messages/worker.outcomes' }
    bindings:
      amqp:
        is: routingKey
        exchange: { name: orders.outcomes, type: fanout, durable: true, autoDelete: false, x-arguments: {} }
        bindingVersion: 0.3.0
  order-service.filter:
    address: order-service.filter
    description: >-
      Passes the events of other services on to the order service, by their header cloudEvents_type. It has one
      more binding for each type in the setting event.types, except order.reserved.
    messages:
      inventory.rejected: { $ref: '#/components/messages/inventory.rejected' }
      inventory.rejected.v2: { $ref: '#/components/messages/inventory.rejected.v2' }
      event.listed: { $ref: '#/components/messages/event.listed' }
    bindings:
      amqp:
        is: routingKey
        exchange:
          { name: order-service.filter, type: headers, durable: true, autoDelete: false, x-arguments: {} }
        bindingVersion: 0.3.0
  order-service:
    address: order-service
    description: The order service's queue. It stores the outcomes and the events of other services.
    messages:
      worker.outcomes: { $ref: '#/components/messages/worker.outcomes' }
      inventory.rejected: { $ref: '#/components/messages/inventory.rejected' }
      inventory.rejected.v2: { $ref: '#/components/messages/inventory.rejected.v2' }
      event.listed: { $ref: '#/components/messages/event.listed' }
    bindings:
      amqp:
        is: queue
        queue:
          name: order-service
          durable: true
          exclusive: false
          autoDelete: false
          x-arguments:
            x-queue-type: quorum
            x-delivery-limit: 20
            x-dead-letter-exchange: order-service.failures
            x-dead-letter-routing-key: dead
            x-dead-letter-strategy: at-least-once
            x-overflow: reject-publish
          x-bindings:
            - { exchange: orders.outcomes, routingKey: '', arguments: {} }
            - { exchange: order-service.failures, routingKey: retry, arguments: {} }
            - exchange: order-service.filter
              routingKey: ''
              arguments: { x-match: all, cloudEvents_type: inventory.rejected }
        bindingVersion: 0.3.0
  service:
    address: '{service}'
    description: The queue of a service, shared by all its instances.
    messages:
      order.created: { $ref: '#/components/messages/order.created' }
      order.created.v2: { $ref: '#/components/messages/order.created.v2' }
      order.canceled: { $ref: '#/components/messages/order.canceled' }
      order.reserved: { $ref: '#/components/messages/order.reserved' }
      order.shipped: { $ref: '#/components/messages/order.shipped' }
      event.listed: { $ref: '#/components/messages/event.listed' }
      inventory.rejected: { $ref: '#/components/messages/inventory.rejected' }
      inventory.rejected.v2: { $ref: '#/components/messages/inventory.rejected.v2' }
    parameters: { service: { $ref: '#/components/parameters/service' } }
    bindings:
      amqp:
        is: queue
        queue:
          name: '{service}'
          durable: true
          exclusive: false
          autoDelete: false
          x-arguments:
            x-queue-type: quorum
            x-delivery-limit: 20
            x-dead-letter-exchange: '{service}.failures'
            x-dead-letter-routing-key: dead
            x-dead-letter-strategy: at-least-once
            x-overflow: reject-publish
          x-bindings:
            - { exchange: orders.events, routingKey: '', arguments: {} }
            - { exchange: '{service}.failures', routingKey: retry, arguments: {} }
        bindingVersion: 0.3.0
  service.failures:
    address: '{service}.failures'
    description: All failed events of a service pass through this exchange.
    messages:
      event.retried: { $ref: '#/components/messages/event.retried' }
      event.dead: { $ref: '#/components/messages/event.dead' }
    parameters: { service: { $ref: '#/components/parameters/service' } }
    bindings:
      amqp:
        is: routingKey
        exchange:
          { name: '{service}.failures', type: direct, durable: true, autoDelete: false, x-arguments: {} }
        bindingVersion: 0.3.0
  service.dead:
    address: '{service}.dead'
    description: The dead letters of a service. An operator decides what happens to them.
    messages:
      event.dead: { $ref: '#/components/messages/event.dead' }
    parameters: { service: { $ref: '#/components/parameters/service' } }
    bindings:
      amqp:
        is: queue
        queue:
          name: '{service}.dead'
          durable: true
          exclusive: false
          autoDelete: false
          x-arguments: { x-queue-type: quorum, x-delivery-limit: 2000000000 }
          x-bindings:
            - { exchange: '{service}.failures', routingKey: dead, arguments: {} }
        bindingVersion: 0.3.0
  service.retry.1s:
    address: '{service}.retry.1s'
    description: >-
      A failed event waits here for its next attempt, and then returns to the queue of its service. Services with
      another setting retry.delays have other retry queues.
    messages:
      event.retried: { $ref: '#/components/messages/event.retried' }
    parameters: { service: { $ref: '#/components/parameters/service' } }
    bindings:
      amqp:
        is: queue
        queue:
          name: '{service}.retry.1s'
          durable: true
          exclusive: false
          autoDelete: false
          x-arguments:
            x-queue-type: quorum
            x-message-ttl: 1000
            x-delivery-limit: 2000000000
            x-dead-letter-exchange: '{service}.failures'
            x-dead-letter-routing-key: retry
            x-dead-letter-strategy: at-least-once
            x-overflow: reject-publish
          x-bindings:
            - { exchange: '{service}.failures', routingKey: retry.1s, arguments: {} }
        bindingVersion: 0.3.0
operations:
  publish-order.created:
    action: send
    channel: { $ref: '#/channels/orders.events' }
    summary: 'The order service: a customer placed an order.'
    messages:
      - { $ref: '#/channels/orders.events/messages/order.created' }
      - { $ref: '#/channels/orders.events/messages/order.created.v2' }
  publish-order.canceled:
    action: send
    channel: { $ref: '#/channels/orders.events' }
    summary: 'The order service: the shop canceled an order.'
    messages: [{ $ref: '#/channels/orders.events/messages/order.canceled' }]
  publish-order.reserved:
    action: send
    channel: { $ref: '#/channels/orders.events' }
    summary: 'The order service, if event.types lists the type: inventory reserved an order.'
    messages: [{ $ref: '#/channels/orders.events/messages/order.reserved' }]
  publish-order.shipped:
    action: send
    channel: { $ref: '#/channels/orders.events' }
    summary: 'The order service: the shop shipped an order.'
    messages: [{ $ref: '#/channels/orders.events/messages/order.shipped' }]
  publish-event.listed:
    action: send
    channel: { $ref: '#/channels/orders.events' }
    summary: 'The order service for POST /events, or any service: an event of a type in event.types.'
    messages: [{ $ref: '#/channels/orders.events/messages/event.listed' }]
  publish-inventory.rejected:
    action: send
    channel: { $ref: '#/channels/orders.events' }
    summary: 'Inventory: an order exceeds the stock.'
    messages:
      - { $ref: '#/channels/orders.events/messages/inventory.rejected' }
      - { $ref: '#/channels/orders.events/messages/inventory.rejected.v2' }
  report-outcomes:
    action: send
    channel: { $ref: '#/channels/orders.outcomes' }
    summary: 'Every worker: the outcomes of the events it consumed.'
    messages: [{ $ref: '#/channels/orders.outcomes/messages/worker.outcomes' }]
  consume-events:
    action: receive
    channel: { $ref: '#/channels/service' }
    summary: 'A service: handles the event types for which it has a handler.'
    messages:
      - { $ref: '#/channels/service/messages/order.created' }
      - { $ref: '#/channels/service/messages/order.created.v2' }
      - { $ref: '#/channels/service/messages/order.canceled' }
      - { $ref: '#/channels/service/messages/order.reserved' }
      - { $ref: '#/channels/service/messages/order.shipped' }
      - { $ref: '#/channels/service/messages/event.listed' }
      - { $ref: '#/channels/service/messages/inventory.rejected' }
      - { $ref: '#/channels/service/messages/inventory.rejected.v2' }
  consume-outcomes:
    action: receive
    channel: { $ref: '#/channels/order-service' }
    summary: 'The order service: stores the statuses and journeys of the orders, and the event log.'
    messages:
      - { $ref: '#/channels/order-service/messages/worker.outcomes' }
      - { $ref: '#/channels/order-service/messages/inventory.rejected' }
      - { $ref: '#/channels/order-service/messages/inventory.rejected.v2' }
      - { $ref: '#/channels/order-service/messages/event.listed' }
components:
  parameters:
    service:
      description: The name of a service.
      examples: [notification, inventory, analytics, order-service]
  messages:
    order.created:
      name: order.created
      title: A customer placed a short order.
      contentType: application/json
      headers:
        type: object
        allOf: [{ $ref: '#/components/schemas/headers' }]
        properties: { cloudEvents_type: { const: order.created }, event-version: { const: 1 } }
      payload: { $ref: '#/components/schemas/order.created' }
      bindings: { amqp: { messageType: order.created, bindingVersion: 0.3.0 } }
      x-version: 1
      x-source: /order-service
    order.created.v2:
      name: order.created
      title: A customer placed an order with items.
      contentType: application/json
      headers:
        type: object
        allOf: [{ $ref: '#/components/schemas/headers' }]
        properties: { cloudEvents_type: { const: order.created }, event-version: { const: 2 } }
      payload: { $ref: '#/components/schemas/order.created.v2' }
      bindings: { amqp: { messageType: order.created, bindingVersion: 0.3.0 } }
      x-version: 2
      x-source: /order-service
    order.canceled:
      name: order.canceled
      title: The shop canceled an order.
      contentType: application/json
      headers:
        type: object
        allOf: [{ $ref: '#/components/schemas/headers' }]
        properties: { cloudEvents_type: { const: order.canceled }, event-version: { const: 1 } }
      payload: { $ref: '#/components/schemas/order.canceled' }
      bindings: { amqp: { messageType: order.canceled, bindingVersion: 0.3.0 } }
      x-version: 1
      x-source: /order-service
    order.reserved:
      name: order.reserved
      title: All lines of an order are taken out of the stock.
      contentType: application/json
      headers:
        type: object
        allOf: [{ $ref: '#/components/schemas/headers' }]
        properties: { cloudEvents_type: { const: order.reserved }, event-version: { const: 1 } }
      payload: { $ref: '#/components/schemas/order.reserved' }
      bindings: { amqp: { messageType: order.reserved, bindingVersion: 0.3.0 } }
      x-version: 1
      x-source: /order-service
    order.shipped:
      name: order.shipped
      title: The shop shipped an order.
      contentType: application/json
      headers:
        type: object
        allOf: [{ $ref: '#/components/schemas/headers' }]
        properties: { cloudEvents_type: { const: order.shipped }, event-version: { const: 1 } }
      payload: { $ref: '#/components/schemas/order.shipped' }
      bindings: { amqp: { messageType: order.shipped, bindingVersion: 0.3.0 } }
      x-version: 1
      x-source: /order-service
    event.listed:
      title: An event of a type in the setting event.types, such as payment.completed.
      contentType: application/json
      headers: { $ref: '#/components/schemas/headers' }
      payload: { $ref: '#/components/schemas/event.listed' }
    inventory.rejected:
      name: inventory.rejected
      title: A short order exceeds the stock.
      contentType: application/json
      headers:
        type: object
        allOf: [{ $ref: '#/components/schemas/headers' }]
        properties: { cloudEvents_type: { const: inventory.rejected }, event-version: { const: 1 } }
      payload: { $ref: '#/components/schemas/inventory.rejected' }
      bindings: { amqp: { messageType: inventory.rejected, bindingVersion: 0.3.0 } }
      x-version: 1
      x-source: /inventory-worker
    inventory.rejected.v2:
      name: inventory.rejected
      title: An order with items exceeds the stock.
      contentType: application/json
      headers:
        type: object
        allOf: [{ $ref: '#/components/schemas/headers' }]
        properties: { cloudEvents_type: { const: inventory.rejected }, event-version: { const: 2 } }
      payload: { $ref: '#/components/schemas/inventory.rejected.v2' }
      bindings: { amqp: { messageType: inventory.rejected, bindingVersion: 0.3.0 } }
      x-version: 2
      x-source: /inventory-worker
    worker.outcomes:
      name: worker.outcomes
      title: The outcomes of events at one service.
      contentType: application/json
      headers: { $ref: '#/components/schemas/headers' }
      payload: { $ref: '#/components/schemas/worker.outcomes' }
      bindings: { amqp: { messageType: worker.outcomes, bindingVersion: 0.3.0 } }
      x-version: 1
    event.retried:
      title: An event that waits for its next attempt.
      headers: { $ref: '#/components/schemas/headers.retried' }
      payload: { $ref: '#/components/schemas/event' }
    event.dead:
      title: An event that a service could not handle.
      headers: { $ref: '#/components/schemas/headers.dead' }
      payload: { $ref: '#/components/schemas/event' }
  schemas:
    event:
      description: The original body, including unknown members.
      anyOf:
        - { $ref: '#/components/schemas/order.created' }
        - { $ref: '#/components/schemas/order.created.v2' }
        - { $ref: '#/components/schemas/order.canceled' }
        - { $ref: '#/components/schemas/order.reserved' }
        - { $ref: '#/components/schemas/order.shipped' }
        - { $ref: '#/components/schemas/event.listed' }
        - { $ref: '#/components/schemas/inventory.rejected' }
        - { $ref: '#/components/schemas/inventory.rejected.v2' }
    order.created:
      type: object
      required: [id, user_id, product_id, quantity, price, total, currency, created_at]
      properties:
        id: { type: string, format: uuid, description: The id of the order. }
        user_id: { type: integer, format: int64, description: The customer. }
        product_id: { type: integer, format: int64, description: The product. }
        quantity: { type: integer, format: int64, description: The number of items. }
        price: { type: number, description: The price of one item. }
        total: { type: number, description: The price of the whole order. }
        currency: { type: string, description: ISO 4217. }
        created_at: { type: string, format: date-time, description: The time at which the order was accepted. }
        email: { type: string, description: The email address of the customer. }
        phone: { type: string, description: The telephone number of the customer. }
        erased: { type: boolean, description: The personal data was removed. Do not contact the customer. }
    inventory.rejected:
      type: object
      required:
        [order_id, user_id, product_id, product_name, quantity, remaining, total, currency, rejected_at]
      properties:
        order_id: { type: string, format: uuid, description: The id of the order. }
        user_id: { type: integer, format: int64, description: The customer. }
        product_id: { type: integer, format: int64, description: The product. }
        product_name: { type: string, description: The name of the product. }
        quantity: { type: integer, format: int64, description: The number of items ordered. }
        remaining: { type: integer, format: int64, description: The stock at that time. }
        total: { type: number, description: The price of the whole order. }
        currency: { type: string, description: ISO 4217. }
        rejected_at: { type: string, format: date-time, description: The time of the rejection. }
        email: { type: string, description: The email address of the customer. }
        phone: { type: string, description: The telephone number of the customer. }
        erased: { type: boolean, description: The personal data was removed. Do not contact the customer. }
    order.created.v2:
      type: object
      required: [id, customer_id, items, shipping, tax, discount, total, currency, created_at]
      properties:
        id: { type: string, format: uuid, description: The id of the order. }
        reference: { type: string, description: The order number of the shop. }
        customer_id: { type: [string, 'null'], description: Null for a guest. }
        items: { type: array, minItems: 1, maxItems: 2000, items: { $ref: '#/components/schemas/item' } }
        shipping: { type: number, minimum: 0 }
        tax: { type: number, minimum: 0 }
        tax_included: { type: boolean, description: Only present if the prices and shipping include the tax. }
        discount: { type: number, minimum: 0 }
        total: { type: number, description: 'What the customer pays: the lines, shipping and any tax not included, minus the discount. The rounding of the shop can make it differ from that sum, by up to 100 of the smallest unit of the currency.' }
        currency: { type: string, description: ISO 4217. }
        created_at: { type: string, format: date-time, description: The time at which the order was accepted. }
        name: { type: string, description: The name of the customer. }
        email: { type: string, description: The email address of the customer. }
        phone: { type: string, description: The telephone number of the customer. }
        language: { type: string, examples: [en-GB] }
        metadata: { type: object, description: 'Data of the shop, unchanged. Treat it as personal data.' }
        erased: { type: boolean, description: The personal data was removed. Do not contact the customer. }
    inventory.rejected.v2:
      type: object
      required:
        [id, customer_id, items, shipping, tax, discount, total, currency, created_at, order_id, shortages,
         rejected_at]
      properties:
        id: { type: string, format: uuid, description: The id of the order. }
        reference: { type: string, description: The order number of the shop. }
        customer_id: { type: [string, 'null'], description: Null for a guest. }
        items: { type: array, minItems: 1, maxItems: 2000, items: { $ref: '#/components/schemas/item' } }
        shipping: { type: number, minimum: 0 }
        tax: { type: number, minimum: 0 }
        tax_included: { type: boolean, description: Only present if the prices and shipping include the tax. }
        discount: { type: number, minimum: 0 }
        total: { type: number, description: 'What the customer pays: the lines, shipping and any tax not included, minus the discount. The rounding of the shop can make it differ from that sum, by up to 100 of the smallest unit of the currency.' }
        currency: { type: string, description: ISO 4217. }
        created_at: { type: string, format: date-time, description: The time at which the order was accepted. }
        name: { type: string, description: The name of the customer. }
        email: { type: string, description: The email address of the customer. }
        phone: { type: string, description: The telephone number of the customer. }
        language: { type: string, examples: [en-GB] }
        metadata: { type: object, description: 'Data of the shop, unchanged. Treat it as personal data.' }
        erased: { type: boolean, description: The personal data was removed. Do not contact the customer. }
        order_id: { type: string, format: uuid, description: The same as id. }
        shortages: { type: array, minItems: 1, items: { $ref: '#/components/schemas/shortage' } }
        rejected_at: { type: string, format: date-time, description: The time of the rejection. }
    order.canceled:
      description: The whole order. A short order has items, too, but no shipping, tax or discount.
      type: object
      required: [id, customer_id, items, total, currency, created_at, order_id, created_event_id, canceled_at]
      properties:
        id: { type: string, format: uuid, description: The id of the order. }
        reference: { type: string, description: The order number of the shop. }
        customer_id: { type: [string, 'null'], description: Null for a guest. }
        items: { type: array, minItems: 1, maxItems: 2000, items: { $ref: '#/components/schemas/item' } }
        shipping: { type: number, minimum: 0 }
        tax: { type: number, minimum: 0 }
        tax_included: { type: boolean, description: Only present if the prices and shipping include the tax. }
        discount: { type: number, minimum: 0 }
        total: { type: number, description: 'What the customer pays: the lines, shipping and any tax not included, minus the discount. The rounding of the shop can make it differ from that sum, by up to 100 of the smallest unit of the currency.' }
        currency: { type: string, description: ISO 4217. }
        created_at: { type: string, format: date-time, description: The time at which the order was accepted. }
        name: { type: string, description: The name of the customer. }
        email: { type: string, description: The email address of the customer. }
        phone: { type: string, description: The telephone number of the customer. }
        language: { type: string, examples: [en-GB] }
        metadata: { type: object, description: 'Data of the shop, unchanged. Treat it as personal data.' }
        erased: { type: boolean, description: The personal data was removed. Do not contact the customer. }
        user_id: { type: integer, format: int64, description: Only for a short order. }
        product_id: { type: integer, format: int64, description: Only for a short order. }
        quantity: { type: integer, format: int64, description: Only for a short order. }
        price: { type: number, description: Only for a short order. }
        order_id: { type: string, format: uuid, description: The same as id. }
        created_event_id: { type: string, description: The id of the event order.created of this order. }
        reason: { type: string, description: Free text from the shop. }
        notify: { type: boolean, description: 'Only present if it is false: the customer gets no message.' }
        canceled_at: { type: string, format: date-time, description: The time of the cancellation. }
    order.reserved:
      description: The whole order. A short order has items, too, but no shipping, tax or discount.
      type: object
      required: [id, customer_id, items, total, currency, created_at, order_id, created_event_id, reserved_at]
      properties:
        id: { type: string, format: uuid, description: The id of the order. }
        reference: { type: string, description: The order number of the shop. }
        customer_id: { type: [string, 'null'], description: Null for a guest. }
        items: { type: array, minItems: 1, maxItems: 2000, items: { $ref: '#/components/schemas/item' } }
        shipping: { type: number, minimum: 0 }
        tax: { type: number, minimum: 0 }
        tax_included: { type: boolean, description: Only present if the prices and shipping include the tax. }
        discount: { type: number, minimum: 0 }
        total: { type: number, description: 'What the customer pays: the lines, shipping and any tax not included, minus the discount. The rounding of the shop can make it differ from that sum, by up to 100 of the smallest unit of the currency.' }
        currency: { type: string, description: ISO 4217. }
        created_at: { type: string, format: date-time, description: The time at which the order was accepted. }
        name: { type: string, description: The name of the customer. }
        email: { type: string, description: The email address of the customer. }
        phone: { type: string, description: The telephone number of the customer. }
        language: { type: string, examples: [en-GB] }
        metadata: { type: object, description: 'Data of the shop, unchanged. Treat it as personal data.' }
        erased: { type: boolean, description: The personal data was removed. Do not contact the customer. }
        user_id: { type: integer, format: int64, description: Only for a short order. }
        product_id: { type: integer, format: int64, description: Only for a short order. }
        quantity: { type: integer, format: int64, description: Only for a short order. }
        price: { type: number, description: Only for a short order. }
        order_id: { type: string, format: uuid, description: The same as id. }
        created_event_id: { type: string, description: The id of the event order.created of this order. }
        reserved_at: { type: string, format: date-time, description: The time of the reservation. }
    order.shipped:
      description: The whole order. A short order has items, too, but no shipping, tax or discount.
      type: object
      required: [id, customer_id, items, total, currency, created_at, order_id, created_event_id, shipped_at]
      properties:
        id: { type: string, format: uuid, description: The id of the order. }
        reference: { type: string, description: The order number of the shop. }
        customer_id: { type: [string, 'null'], description: Null for a guest. }
        items: { type: array, minItems: 1, maxItems: 2000, items: { $ref: '#/components/schemas/item' } }
        shipping: { type: number, minimum: 0 }
        tax: { type: number, minimum: 0 }
        tax_included: { type: boolean, description: Only present if the prices and shipping include the tax. }
        discount: { type: number, minimum: 0 }
        total: { type: number, description: 'What the customer pays: the lines, shipping and any tax not included, minus the discount. The rounding of the shop can make it differ from that sum, by up to 100 of the smallest unit of the currency.' }
        currency: { type: string, description: ISO 4217. }
        created_at: { type: string, format: date-time, description: The time at which the order was accepted. }
        name: { type: string, description: The name of the customer. }
        email: { type: string, description: The email address of the customer. }
        phone: { type: string, description: The telephone number of the customer. }
        language: { type: string, examples: [en-GB] }
        metadata: { type: object, description: 'Data of the shop, unchanged. Treat it as personal data.' }
        erased: { type: boolean, description: The personal data was removed. Do not contact the customer. }
        user_id: { type: integer, format: int64, description: Only for a short order. }
        product_id: { type: integer, format: int64, description: Only for a short order. }
        quantity: { type: integer, format: int64, description: Only for a short order. }
        price: { type: number, description: Only for a short order. }
        order_id: { type: string, format: uuid, description: The same as id. }
        created_event_id: { type: string, description: The id of the event order.created of this order. }
        carrier: { type: string }
        tracking_number: { type: string, description: Personal data. }
        tracking_url: { type: string, description: An http or https URL. Personal data. }
        notify: { type: boolean, description: Whether the customer gets a message. }
        shipped_at: { type: string, format: date-time, description: The time of the shipment. }
    event.listed:
      type: object
      properties:
        metadata: { description: Personal data belongs here. An erasure removes it. }
    item:
      type: object
      required: [sku, quantity, price]
      properties:
        sku: { type: string, minLength: 1, maxLength: 64, description: Several lines can have the same SKU. }
        name: { type: string, description: The name that the customer saw. }
        quantity: { type: integer, minimum: 1, maximum: 1000000 }
        price: { type: number, minimum: 0, description: The price of one unit. }
    shortage:
      type: object
      required: [sku, name, quantity, remaining]
      properties:
        sku: { type: string }
        name: { type: string, description: The name in the catalog. }
        quantity: { type: integer, description: The quantity in all lines together. }
        remaining: { type: integer, format: int64, description: The stock at that time. }
    worker.outcomes:
      type: object
      required: [service, outcomes]
      properties:
        service: { type: string, description: The service that reports. }
        record:
          type: object
          description: Announces the service, at the start of a worker and each minute. Such a message has no outcomes.
          required: [announced_at]
          properties:
            version: { type: string }
            types: { type: array, items: { type: string }, description: The types that it handles. }
            awaited: { type: array, items: { type: string }, description: Those that event.types must list. }
            has_timers: { type: boolean }
            has_erasure: { type: boolean }
            is_jobs_mode: { type: boolean, description: Present if its endpoint.mode is jobs. }
            announced_at: { type: string, format: date-time }
            pause:
              type: object
              description: Present while the worker is paused.
              properties:
                reason: { type: string }
                until: { type: string, format: date-time }
        outcomes:
          type: array
          items:
            type: object
            required: [event_id, event_type, state, attempt, at]
            properties:
              event_id: { type: string, description: The id of the event. }
              event_type: { type: string, description: The type of the event. }
              subject: { type: string, description: 'The CloudEvents subject, such as the id of the order.' }
              state:
                enum: [done, rejected, retrying, dead-lettered, skipped, replayed]
                description: Only the tools report `replayed`, with a time between the dead letter's failure and its replay.
              attempt: { type: integer, minimum: 1 }
              at: { type: integer, format: int64, description: Milliseconds since 1970. }
              next_at:
                type: integer
                format: int64
                description: The time of the next attempt in milliseconds since 1970, if the state is retrying. If the event waits for a server, the attempt can be later.
              detail: { type: string, description: One line of human-readable text. }
    headers:
      type: object
      required: [cloudEvents_specversion, cloudEvents_id, cloudEvents_source, cloudEvents_type]
      properties:
        cloudEvents_specversion: { const: '1.0' }
        cloudEvents_id: { type: string, description: The id of the event; also the property message_id. }
        cloudEvents_source:
          type: string
          description: The program that published the event; also the property app_id, without the slash.
        cloudEvents_type: { type: string, description: The type of the event; also the property type. }
        cloudEvents_time: { type: string, format: date-time, description: The time of the event. }
        cloudEvents_subject:
          type: string
          minLength: 1
          description: Usually the id of the order; also the property correlation_id. Absent if the event has none.
        event-version:
          type: integer
          minimum: 1
          default: 1
          description: The version of the body. Consumers read older versions and dead-letter newer ones.
        traceparent: { type: string, description: 'W3C trace context, if there is a trace.' }
        replayed: { const: true, description: Present on past events that an operator sends to one service. }
        replay-id: { type: integer, description: Present on replayed events and dead letters. It differs for each replay. }
        replayed-again:
          const: true
          description: Asks a service to repeat its effect for an event that it has handled. Only webhooks does.
        replayed-missing:
          const: true
          description: Present on a replayed event that the service should have received, but never did.
        needs-handler:
          const: true
          description: Present on retries, and on replayed dead letters that have failed in a worker. If no worker handles the type, it becomes a dead letter.
        order-status:
          enum: [reserved, rejected, canceled]
          description: The stored status of an order whose event is sent to inventory again. Inventory follows it.
    headers.retried:
      allOf:
        - { $ref: '#/components/schemas/headers' }
        - type: object
          properties:
            retry-attempt: { type: integer, minimum: 1, description: The number of attempts so far. }
            retry-first-failed-at: { type: string, format: date-time }
            retry-last-failed-at: { type: string, format: date-time }
            retry-error:
              type: string
              description: 'The error of the last attempt: one line, at most 1 KiB.'
            retry-first-postponed-at: { type: string, format: date-time, description: Since when an HTTP handler has postponed it. }
            retry-last-postponed-at: { type: string, format: date-time }
            retry-crashes: { type: integer, minimum: 1, description: How many attempts ended with a crash. }
            retry-hung: { const: true, description: A handler of the event has exceeded worker.deadline. }
            retry-call-failures: { type: integer, minimum: 1, description: 'Failed calls to another server, counted or not.' }
            retry-call-refused-at: { type: integer, description: 'When that server refused the event, in milliseconds since 1970.' }
            retry-calls-unknown: { type: integer, minimum: 1, description: Emails or text messages that got no reply. }
    headers.dead:
      allOf:
        - { $ref: '#/components/schemas/headers.retried' }
        - type: object
          properties:
            dead-letter-reason:
              enum: [exhausted, permanent, undecodable, delivery-limit]
              description: The reason why the event is not retried; absent if the broker dead-lettered it.
            dead-letter-service: { type: string, description: The service to which the dead letter belongs. }
