openapi: 3.1.0
info:
  title: Order service
  version: 3.0.0
  description: >-
    Accepts orders, stores them and publishes an event for each. `201` means that the order and its event are on
    disk. Errors are RFC 9457 problem documents. HEAD is supported wherever GET is, and OPTIONS everywhere. Ids
    in requests may be in upper or lower case.
servers:
  - url: /
security:
  - key: []
paths:
  /orders:
    post:
      operationId: placeOrder
      summary: Places an order.
      parameters:
        - name: Idempotency-Key
          in: header
          description: >-
            A unique key that the client chooses for this order. A repeated request with the same key and the
            same order gets the first response again and does not create a second order; with another order, it
            gets 422. Only the values of the members matter, not the formatting of the JSON.
          schema: { type: string, minLength: 1, maxLength: 255, pattern: '^[!-~]+$' }
        - name: traceparent
          in: header
          description: W3C trace context, published with the event. Ignored if it is malformed.
          schema: { type: string }
      requestBody:
        required: true
        description: At most 1 MiB, nested at most 32 levels deep.
        content:
          application/json:
            schema: { $ref: '#/components/schemas/NewOrder' }
            examples:
              short:
                value: {"user_id": 123, "product_id": 1, "quantity": 2, "price": 999.99}
              basket:
                value: {"currency": "EUR", "items": [{"sku": "2", "quantity": 3, "price": "7.50"}], "shipping": 4}
      responses:
        '201':
          description: The order and its event are on disk. Its status is `accepted`, also in a repeated response.
          headers:
            Location: { description: The path of the order., schema: { type: string } }
            Idempotent-Replay:
              description: Present if this repeats the first response.
              schema: { const: 'true' }
          content:
            application/json:
              schema:
                type: object
                required: [status, order]
                properties:
                  status: { const: success }
                  order: { $ref: '#/components/schemas/Order' }
                  ignored:
                    description: >-
                      The members that had no effect, if there are any: the invalid `phone` of a basket with an
                      `email`, or the unknown members in the repeat of a stored short order.
                    type: array
                    items: { type: string }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '408': { $ref: '#/components/responses/Problem' }
        '413': { $ref: '#/components/responses/Problem' }
        '415': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
    get:
      operationId: listOrders
      summary: Lists orders, newest first.
      description: >-
        Filters match exactly and find orders of any age. In their values, `+` is a space. An unknown or empty filter
        gets 422.
      parameters:
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 500, default: 50 }
        - name: after
          in: query
          description: Only orders older than this one; `next` of the previous page.
          schema:
            type: string
            pattern: '^([0-9a-fA-F]{8}-[0-9a-fA-F]{4}-7[0-9a-fA-F]{3}-[89abAB][0-9a-fA-F]{3}-[0-9a-fA-F]{12})?$'
        - { name: customer_id, in: query, schema: { type: string, minLength: 1, pattern: '^[^\x00]*$' } }
        - { name: reference, in: query, schema: { type: string, minLength: 1, pattern: '^[^\x00]*$' } }
        - name: user_id
          in: query
          description: Another name for a numeric `customer_id`.
          schema: { type: integer, minimum: 1, maximum: 9223372036854775807 }
        - name: status
          in: query
          description: With `failing`, only orders with an event that failed and has not been handled since.
          schema: { enum: [accepted, reserved, rejected, canceled, unknown, shipped, failing] }
        - name: dead_lettered
          in: query
          description: Only orders whose journey shows that an event of this type was dead-lettered, even if it was handled later.
          schema: { type: string, minLength: 1, pattern: '^[^\x00]*$' }
        - name: payment
          in: query
          description: Refused unless `event.types` has `payment.completed`.
          schema: { $ref: '#/components/schemas/PaymentStatus' }
        - name: since
          in: query
          description: >-
            Only orders whose `created_at` is at or after this RFC 3339 time, this duration before now, or the start
            of this date in the service's time zone.
          schema: { type: string, examples: ['2026-01-02T03:04:05Z', '2026-01-02', 7d] }
        - name: until
          in: query
          description: Only orders before this time. A date means the end of that day.
          schema: { type: string, examples: ['2026-01-02T03:04:05Z', '2026-01-02', 1h] }
        - name: journey
          in: query
          description: Whether each order contains its journey.
          schema: { type: boolean, default: false }
      responses:
        '200':
          description: A page of orders.
          content:
            application/json:
              schema:
                type: object
                required: [orders, next]
                properties:
                  orders: { type: array, items: { $ref: '#/components/schemas/ListedOrder' } }
                  next: { $ref: '#/components/schemas/Next' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /orders/{id}:
    get:
      operationId: showOrder
      summary: Shows an order, the state of its event, and its journey.
      parameters:
        - name: personal
          in: query
          description: Adds name, contact, language, metadata, carrier and tracking data. Always requires a key with the scope `admin`.
          schema: { type: boolean, default: false }
        - { name: id, in: path, required: true, schema: { type: string } }
      responses:
        '200':
          description: The order.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ShownOrder' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '404': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
        '422': { $ref: '#/components/responses/Invalid' }
  /orders/{id}/state:
    get:
      operationId: showOrderState
      summary: Shows an order to a client that ships or cancels it. Needs the scope `orders:write`.
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
        - { name: event, in: query, description: The id of an event., schema: { type: string, pattern: '^[^\x00]*$' } }
      responses:
        '200':
          description: The order.
          content:
            application/json:
              schema:
                allOf:
                  - $ref: '#/components/schemas/Order'
                  - type: object
                    properties:
                      has_event: { type: boolean, description: 'Whether `event` is stored, and so counted in `payment`.' }
                      has_unclear_refund: { type: boolean, description: Present while the amount of a refund is unknown. }
                      service_started_at: { type: string, format: date-time, description: The latest start of any instance. }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '404': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /orders/{id}/cancel:
    post:
      operationId: cancelOrder
      summary: Cancels an order.
      description: >-
        Stores the status and the event `order.canceled` together. Inventory then returns the stock that it took.
        A repeated request gets 200 and changes nothing.
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                reason: { type: [string, 'null'], maxLength: 500, pattern: '^[^\x00]*$' }
                unless:
                  description: >-
                    A type in `event.types`. If the order has had such an event, other than a payment of 0, the response
                    is 409.
                  type: [string, 'null']
                notify:
                  description: Whether to send a message; true by default.
                  anyOf: [{ type: boolean }, { enum: [null, ''] }]
      responses:
        '200':
          description: The canceled order.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ShownOrder' }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '404': { $ref: '#/components/responses/Problem' }
        '408': { $ref: '#/components/responses/Problem' }
        '409': { $ref: '#/components/responses/Conflict' }
        '413': { $ref: '#/components/responses/Problem' }
        '415': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /orders/{id}/ship:
    post:
      operationId: shipOrder
      summary: Marks a reserved order as shipped.
      description: >-
        Stores the status and the event `order.shipped` together. A repeated request gets 200 and changes nothing.
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                carrier: { $ref: '#/components/schemas/Identifier' }
                tracking_number: { $ref: '#/components/schemas/Identifier' }
                tracking_url: { type: [string, 'null'], maxLength: 2000, description: An http or https URL. }
                notify:
                  description: Whether to send a message; true by default.
                  anyOf: [{ type: boolean }, { enum: [null, ''] }]
      responses:
        '200':
          description: The shipped order.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/ShownOrder' }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '404': { $ref: '#/components/responses/Problem' }
        '408': { $ref: '#/components/responses/Problem' }
        '409': { $ref: '#/components/responses/Conflict' }
        '413': { $ref: '#/components/responses/Problem' }
        '415': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /orders/{id}/events:
    get:
      operationId: followOrder
      summary: Streams an order's journey.
      description: >-
        Server-Sent Events: first the known entries, then new ones, until the client disconnects. Each event is
        named `journey`; its data is one JourneyEntry, and its id counts the changes to the journey. Without new
        entries, there is a comment every 15 s. A client that does not read is disconnected. Streams use
        at most half of `http.connections`.
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
        - name: Last-Event-ID
          in: header
          description: >-
            The id of the last event that the client has; only later ones are sent. Ignored if it is not a
            number.
          schema: { type: string }
      responses:
        '200':
          description: The stream. It does not end, so a client must read it line by line.
          content: { text/event-stream: { schema: { type: string } } }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '404': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /events:
    post:
      operationId: postEvent
      summary: Stores an event of a type that `/event-types` lists as accepted, and publishes it. Needs the scope `events:write`.
      description: >-
        A request with the header `ce-specversion` is a CloudEvent in binary mode: its body is `data`, and its other
        members are headers, such as `ce-type` and `ce-reference`.
      parameters:
        - name: Idempotency-Key
          in: header
          description: >-
            Required, except for a CloudEvent, whose `source` and `id` are the key. A repeated request gets the
            first response again; with another type, subject or data, it gets 422. So does another `at` while the first due
            time is in the future; any `after` is a repeat. A delayed event keeps its first due time,
            and stays canceled; the response has its current `time` and `state`.
          schema: { type: string, minLength: 1, maxLength: 255, pattern: '^[!-~]+$' }
        - name: traceparent
          in: header
          description: W3C trace context, published with the event. Ignored if it is malformed.
          schema: { type: string }
      requestBody:
        required: true
        description: At most 1 MiB.
        content:
          application/json:
            schema: { $ref: '#/components/schemas/NewEvent', unevaluatedProperties: false }
          application/cloudevents+json:
            schema: { $ref: '#/components/schemas/CloudEvent' }
      responses:
        '201':
          description: The event is on disk.
          headers:
            Location: { description: The path of the event., schema: { type: string } }
            Idempotent-Replay: { description: Present if this repeats the first response., schema: { const: 'true' } }
          content:
            application/json:
              schema:
                type: object
                required: [event]
                properties:
                  event: { $ref: '#/components/schemas/PostedEvent' }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '408': { $ref: '#/components/responses/Problem' }
        '413': { $ref: '#/components/responses/Problem' }
        '415': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
    get:
      operationId: listEvents
      security: [{ key: [] }]
      summary: Lists the event log, oldest first. Always requires a key with the scope `admin`.
      parameters:
        - name: after
          in: query
          description: >-
            The id of an event; `next` of the previous page. The log is sorted by id, not by arrival, so polling with the last id
            can skip events. If a worker publishes an event, the id contains the time of its cause. The id of a delayed event
            contains its due time, even if it is run early. To receive every new event, add a service that handles its type.
          schema: { type: string }
        - name: limit
          in: query
          schema: { type: integer, minimum: 1, maximum: 1000, default: 50 }
        - { name: type, in: query, schema: { type: string, examples: [order.created] } }
        - { name: subject, in: query, description: The id of an order., schema: { type: string } }
        - { name: since, in: query, schema: { type: string, format: date-time } }
        - { name: until, in: query, schema: { type: string, format: date-time } }
        - name: sort
          in: query
          description: With `desc`, the newest events come first, and `after` continues with older ones.
          schema: { enum: [asc, desc], default: asc }
        - name: data
          in: query
          description: With `false`, the `data` of each event is an empty object.
          schema: { type: boolean, default: true }
      responses:
        '200':
          description: A page of events.
          content:
            application/json:
              schema:
                type: object
                required: [events, next]
                properties:
                  events: { type: array, items: { $ref: '#/components/schemas/Event' } }
                  next: { $ref: '#/components/schemas/Next' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /events/batch:
    post:
      operationId: postEvents
      summary: Posts up to 1,000 events, each as with `POST /events`. Needs the scope `events:write`.
      description: >-
        A batch is not one transaction, and a refused event does not affect the others. Undelayed events are published in
        their order. Batches fill at most half of the outbox; further events get the status 503. Post those again after a
        few seconds, with the same keys.
      parameters:
        - name: traceparent
          in: header
          description: W3C trace context, published with each event. Ignored if it is malformed.
          schema: { type: string }
      requestBody:
        required: true
        description: At most 1 MiB, nested at most 32 levels deep.
        content:
          application/json:
            schema:
              type: array
              maxItems: 1000
              items: { $ref: '#/components/schemas/KeyedEvent' }
      responses:
        '200':
          description: One result for each event, in the same order. Only an event with the status 201 is known to be on disk.
          content:
            application/json:
              schema:
                type: object
                required: [results]
                properties:
                  results:
                    type: array
                    items:
                      type: object
                      required: [status]
                      properties:
                        status: { type: integer, description: The status that `POST /events` would return. }
                        event: { $ref: '#/components/schemas/PostedEvent' }
                        replayed: { type: boolean, description: 'True for a repeat; otherwise missing.' }
                        problem: { $ref: '#/components/schemas/Problem' }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '408': { $ref: '#/components/responses/Problem' }
        '413': { $ref: '#/components/responses/Problem' }
        '415': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /events/{id}:
    get:
      operationId: showEvent
      security: [{ key: [] }]
      summary: Shows one event, and what each service did with it. Always requires a key with the scope `admin`.
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
      responses:
        '200':
          description: The event. If the log does not keep it, as with a timer or an edited copy, only the outcomes are known.
          content:
            application/json:
              schema:
                anyOf: [{ $ref: '#/components/schemas/Event' }, { $ref: '#/components/schemas/UnloggedEvent' }]
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '404': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
    delete:
      operationId: cancelEvent
      summary: Cancels a delayed event that is not due yet. Needs the scope `events:write`.
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
      responses:
        '204': { description: 'The event is canceled, now or since an earlier request. It is never published.' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '404': { $ref: '#/components/responses/Problem' }
        '409': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /events/{id}/state:
    get:
      operationId: showEventState
      security: [{ key: [] }]
      summary: Shows the results of a posted event, without its data. Always requires a key with the scope `events:write`.
      description: >-
        It responds only for posted events and listed types. A worker that crashes can lose a result, so poll with a timeout.
        After `orderctl` or the dashboard has replayed a dead letter, its state is `pending` until the job reports again.
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
        - name: service
          in: query
          description: Limits the response to this service, which is `pending` until it reports.
          schema: { type: string }
      responses:
        '200':
          description: The latest state at each service that handles the type.
          content:
            application/json:
              schema:
                type: object
                required: [id, type, finished, services]
                properties:
                  id: { type: string }
                  type: { type: string }
                  state: { type: string, enum: [scheduled, canceled], description: Only for a delayed event that is not published. }
                  due_at: { type: string, format: date-time, description: Only while it is scheduled. }
                  finished:
                    type: boolean
                    description: >-
                      True if at least one service is listed, and none is scheduled, pending or retrying. Also true for a
                      canceled event, which is `rejected` at each service.
                  services:
                    type: array
                    items:
                      type: object
                      required: [service, state, attempt]
                      properties:
                        service: { type: string }
                        state: { type: string, enum: [pending, retrying, done, rejected, dead-lettered, skipped, scheduled] }
                        attempt: { type: integer, description: The attempt that has ended in this state; 0 while it is pending. }
                        detail: { type: string, description: 'Only for done and rejected, with addresses masked.' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '404': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /delayed-events:
    get:
      operationId: listDelayedEvents
      security: [{ key: [] }]
      summary: Lists the delayed events that are due first. Always requires a key with the scope `admin`.
      parameters:
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 100001, default: 50 } }
        - name: service
          in: query
          description: Only those that this service handles. With `order-service`, those that no service handles.
          schema: { type: string }
        - name: held
          in: query
          description: Whether the type was removed, so that the event is not published when it is due.
          schema: { type: boolean }
        - { name: id, in: query, schema: { type: string } }
        - { name: type, in: query, schema: { type: string } }
        - { name: subject, in: query, schema: { type: string } }
      responses:
        '200':
          description: The events, without their data.
          content:
            application/json:
              schema:
                type: object
                required: [events]
                properties:
                  events:
                    type: array
                    items:
                      type: object
                      required: [id, type, subject, due_at, services]
                      properties:
                        id: { type: string }
                        type: { type: string }
                        subject: { type: string }
                        due_at: { type: string, format: date-time }
                        services: { type: array, items: { type: string }, description: Those that handle its type. }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /delayed-events/{id}/run:
    post:
      operationId: runDelayedEvent
      security: [{ key: [] }]
      summary: Makes a delayed event due now; it keeps its id. Always requires a key with the scope `admin`.
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
      responses:
        '204': { description: The event is due or published. }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '404': { $ref: '#/components/responses/Problem' }
        '409': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /jobs/{service}/retrying:
    get:
      operationId: listRetryingJobs
      security: [{ key: [] }]
      summary: Lists the jobs of a service that wait for a retry. Always requires a key with the scope `admin`.
      parameters:
        - { name: service, in: path, required: true, schema: { type: string } }
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 100000, default: 50 } }
        - { name: subject, in: query, description: Only the jobs with this subject., schema: { type: string } }
        - { name: type, in: query, description: Only the jobs of this type., schema: { type: string } }
      responses:
        '200':
          description: The last outcomes of the jobs that are due first, and the number of all.
          content:
            application/json:
              schema:
                type: object
                required: [count, outcomes]
                properties:
                  count: { type: integer }
                  subject: { type: string, description: Repeats the parameter. }
                  outcomes: { type: array, items: { $ref: '#/components/schemas/JourneyEntry' } }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /jobs/{service}/done:
    get:
      operationId: listDoneJobs
      security: [{ key: [] }]
      summary: Lists the jobs of a service that are done and have no order. Always requires a key with the scope `admin`.
      parameters:
        - { name: service, in: path, required: true, schema: { type: string } }
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 100001, default: 50 } }
        - { name: subject, in: query, description: Only the jobs with this subject., schema: { type: string } }
        - { name: type, in: query, description: Only the jobs of this type., schema: { type: string } }
      responses:
        '200':
          description: Their outcomes, newest first.
          content:
            application/json:
              schema:
                type: object
                required: [outcomes]
                properties:
                  outcomes: { type: array, items: { $ref: '#/components/schemas/JourneyEntry' } }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /jobs/{service}/last:
    get:
      operationId: showLastOutcome
      security: [{ key: [] }]
      summary: Shows a service's last outcome for an event or a type. Always requires a key with the scope `admin`.
      parameters:
        - { name: service, in: path, required: true, schema: { type: string } }
        - { name: event_id, in: query, schema: { type: string } }
        - { name: event_type, in: query, description: Only for events without an order., schema: { type: string } }
      responses:
        '200':
          description: The outcome, if one is stored.
          content:
            application/json:
              schema: { type: object, properties: { outcome: { $ref: '#/components/schemas/JourneyEntry' } } }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
    post:
      operationId: listLastOutcomes
      security: [{ key: [] }]
      summary: Lists a service's last outcome for each of several logged events. Always requires a key with the scope `admin`.
      parameters:
        - { name: service, in: path, required: true, schema: { type: string } }
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                event_ids: { type: array, maxItems: 1000, items: { type: string } }
      responses:
        '200':
          description: The outcomes that are stored, in any order.
          content:
            application/json:
              schema:
                type: object
                required: [outcomes]
                properties:
                  outcomes: { type: array, items: { $ref: '#/components/schemas/JourneyEntry' } }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '413': { $ref: '#/components/responses/Problem' }
        '415': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /event-types:
    get:
      operationId: listEventTypes
      security: [{ key: [] }]
      summary: Shows which types can be posted. Always requires a key with the scope `admin`.
      responses:
        '200':
          description: The types.
          content:
            application/json:
              schema:
                type: object
                required: [listed]
                properties:
                  listed: { type: array, items: { type: string }, description: 'The setting `event.types`, without built-in types.' }
                  accepted:
                    description: The listed types that clients can post, and those of HTTP services. Missing while the database is unavailable.
                    type: array
                    items: { type: string }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
  /payments/ambiguous:
    get:
      operationId: listAmbiguousPayments
      summary: Lists references of refused payments. If `http.keys` lists keys, it requires the scope `admin`.
      responses:
        '200':
          description: Up to 100 references of the past week that matched several orders, newest first.
          content:
            application/json:
              schema:
                type: object
                required: [references]
                properties:
                  references: { type: array, items: { type: string } }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /services:
    get:
      operationId: listServices
      summary: Lists the services that workers have announced. If `http.keys` lists keys, it requires the scope `admin`.
      responses:
        '200':
          description: The 1,000 services with the newest announcements.
          content:
            application/json:
              schema:
                type: object
                required: [services]
                properties:
                  services:
                    type: array
                    items:
                      type: object
                      required: [name]
                      properties:
                        name: { type: string }
                        record: { type: object, description: As in worker.outcomes; missing if the service is retired. }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /services/{service}:
    parameters:
      - { name: service, in: path, required: true, schema: { type: string } }
    delete:
      operationId: retireService
      security: [{ key: [] }]
      summary: Marks a service as retired. Use `orderctl services retire`, which also deletes its queues.
      responses:
        '204': { description: The service is retired until a worker announces it again. }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /replays/{service}:
    parameters:
      - { name: service, in: path, required: true, schema: { type: string } }
    get:
      operationId: showReplay
      security: [{ key: [] }]
      summary: Shows the state of an unfinished replay, as stored by `orderctl events replay`.
      responses:
        '200':
          description: The state.
          content: { application/json: { schema: { type: object } } }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '404': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
    put:
      operationId: saveReplay
      security: [{ key: [] }]
      summary: Stores the state of a replay.
      requestBody:
        required: true
        content: { application/json: { schema: { type: object } } }
      responses:
        '204': { description: The state is on disk. }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '408': { $ref: '#/components/responses/Problem' }
        '413': { $ref: '#/components/responses/Problem' }
        '415': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
    delete:
      operationId: deleteReplay
      security: [{ key: [] }]
      summary: Deletes the state of a finished replay.
      responses:
        '204': { description: No state is stored. }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /erasures/search:
    post:
      operationId: searchPersonalData
      security: [{ key: [] }]
      summary: Searches a part of the database for the data of a person, and changes nothing.
      description: Provide customer_id, email or both. Repeat the request with after until next is null.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                customer_id: { type: [string, integer, 'null'] }
                email: { type: [string, 'null'], description: Compared without case. }
                names: { type: array, items: { type: string }, maxItems: 1000, description: The setting personal.names. }
                other_addresses:
                  type: array
                  items: { type: string }
                  maxItems: 1000
                  description: Further email addresses of the person. They select only the results of jobs.
                after: { type: [string, 'null'], description: The value of next. }
      responses:
        '200':
          description: What this part contains.
          content:
            application/json:
              schema:
                type: object
                required: [orders, mentions, emails, customer_ids, next]
                properties:
                  orders: { type: array, items: { type: string }, description: The ids of the person's orders. }
                  mentions:
                    type: array
                    items: { type: string }
                    description: The subjects or event ids of other data that an erasure changes.
                  emails: { type: array, items: { type: string }, description: The addresses in these orders. }
                  customer_ids:
                    { type: array, items: { type: string }, description: Their customer ids that contain an address. }
                  all_customer_ids:
                    { type: array, items: { type: string }, description: Their customer ids that no other person has. }
                  order_events:
                    { type: array, items: { type: string }, description: The ids of their events and timers. }
                  jobs: { type: array, items: { type: string }, description: The ids of the person's other events and jobs. }
                  paid_unshipped: { type: integer, description: How many of them are paid but not shipped. }
                  unpaid_open: { type: integer, description: 'How many are accepted or reserved, and unpaid or refunded.' }
                  next: { type: [string, 'null'] }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '408': { $ref: '#/components/responses/Problem' }
        '413': { $ref: '#/components/responses/Problem' }
        '415': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /erasures:
    post:
      operationId: erasePersonalData
      security: [{ key: [] }]
      summary: Removes the data of a person from orders, their events and their journeys. It cannot be undone.
      description: Use `orderctl erase`, which also reaches dead letters and the other services.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                customer_id: { type: [string, integer, 'null'] }
                email: { type: [string, 'null'], description: Compared without case. }
                names: { type: array, items: { type: string }, maxItems: 1000, description: The setting personal.names. }
                other_addresses:
                  type: array
                  items: { type: string }
                  maxItems: 1000
                  description: Further email addresses of the person. They select only the results of jobs.
                subjects:
                  type: array
                  items: { type: string }
                  maxItems: 100
                  description: Orders and mentions from the search.
                keep:
                  enum: [key, email]
                  description: >-
                    The search finds these orders again until they are erased without this member. With `email`, it
                    also returns their addresses.
      responses:
        '200':
          description: The changes are on disk.
          content:
            application/json:
              schema:
                type: object
                required: [events]
                properties:
                  events: { type: integer, description: The number of changed events. }
                  retrying:
                    description: >-
                      The jobs without an order that wait for a retry, and still have the data. The search finds the linked
                      ones again until they are erased after their end.
                    type: array
                    items:
                      type: object
                      properties:
                        service: { type: string }
                        event_id: { type: string }
                        is_linked: { type: boolean, description: False if only the job's subject equals the customer id. }
                  overdue:
                    description: Like retrying, for retries that were due over 15 s ago. They are queued, or their result was lost.
                    type: array
                    items: { type: object }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '408': { $ref: '#/components/responses/Problem' }
        '413': { $ref: '#/components/responses/Problem' }
        '415': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /erasures/pending:
    post:
      operationId: updatePendingReceipts
      security: [{ key: [] }]
      summary: Changes and lists the erased events whose results may still be in the receipts of a service.
      description: A step of `orderctl erase`.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [service]
              properties:
                service: { type: string, maxLength: 255 }
                add: { type: array, items: { type: string }, maxItems: 1000, description: Event ids. }
                remove: { type: array, items: { type: string }, maxItems: 1000, description: Event ids. }
                after: { type: [string, 'null'], maxLength: 255, description: The last id of the previous response. }
      responses:
        '200':
          description: The changes are on disk.
          content:
            application/json:
              schema:
                type: object
                required: [events]
                properties:
                  events: { type: array, items: { type: string }, maxItems: 1000, description: The next ids. }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '408': { $ref: '#/components/responses/Problem' }
        '413': { $ref: '#/components/responses/Problem' }
        '415': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /erasures/purge:
    post:
      operationId: purge
      security: [{ key: [] }]
      summary: Removes old versions of rows from the SQLite files, or from the statistics of PostgreSQL.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                customer_ids:
                  { type: array, items: { type: string }, maxItems: 1000, description: Only workers use them. }
      responses:
        '200':
          description: The result.
          content:
            application/json:
              schema:
                type: object
                required: [complete]
                properties:
                  complete: { type: boolean, description: False if a SQLite file is too large to be rebuilt. }
        '400': { $ref: '#/components/responses/Problem' }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '408': { $ref: '#/components/responses/Problem' }
        '413': { $ref: '#/components/responses/Problem' }
        '415': { $ref: '#/components/responses/Problem' }
        '422': { $ref: '#/components/responses/Invalid' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /retention:
    get:
      operationId: showRetention
      summary: Shows up to which time data was deleted. A member is missing if nothing was deleted.
      responses:
        '200':
          description: The times.
          content:
            application/json:
              schema:
                type: object
                properties:
                  deleted_before: { type: string, format: date-time, description: Events or orders. }
                  orders_deleted_before: { type: string, format: date-time }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
        '503': { $ref: '#/components/responses/TryLater' }
  /health/live:
    get:
      operationId: live
      security: []
      summary: Responds as long as the process runs.
      responses:
        '200': { $ref: '#/components/responses/Health' }
  /health/ready:
    get:
      operationId: ready
      security: []
      summary: Checks the broker, the database and the outbox.
      description: >-
        503 means that an operator is needed. While only the broker is unavailable, orders are still accepted.
      responses:
        '200': { $ref: '#/components/responses/Health' }
        '503': { $ref: '#/components/responses/Health' }
  /health/accepting:
    get:
      operationId: accepting
      security: []
      summary: The probe for load balancers.
      description: >-
        200 while orders are accepted, even without the broker. 503 if the database is unavailable, the outbox is
        full, or the service is stopping.
      responses:
        '200': { $ref: '#/components/responses/Health' }
        '503': { $ref: '#/components/responses/Health' }
  /metrics:
    get:
      operationId: metrics
      summary: Returns the metrics as Prometheus text.
      responses:
        '200':
          description: The metrics.
          content: { text/plain: { schema: { type: string } } }
        '401': { $ref: '#/components/responses/Unauthorized' }
        '403': { $ref: '#/components/responses/Problem' }
        '429': { $ref: '#/components/responses/TryLater' }
  /openapi.yaml:
    get:
      operationId: describe
      security: []
      summary: Returns this description.
      responses:
        # No `content`, because client generators do not support this media type.
        '200': { description: OpenAPI 3.1 as application/yaml. }
  /asyncapi.yaml:
    get:
      operationId: describeMessages
      security: []
      summary: Describes the exchanges, queues, messages and headers.
      responses:
        '200': { description: AsyncAPI 3.0 as application/yaml. }
components:
  securitySchemes:
    key:
      type: http
      scheme: bearer
      description: >-
        A key from the setting `http.keys`. The scope `orders:write` allows a client to place, cancel and ship
        orders, `orders:read` to read them, `events:write` to post events, and `admin` to do everything.
  schemas:
    ID:
      type: string
      description: A UUIDv7 in lower case.
      pattern: '^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$'
    Next:
      description: >-
        The value of `after` for the next page; null on the last page. A page ends after about 4 MiB, so one
        with fewer than `limit` elements need not be the last.
      type: [string, 'null']
    Price:
      type: number
      description: Exact, with at most two decimals.
    NewOrder:
      description: >-
        A request with a top-level `product_id` is a short order; any other is a basket. An optional member that
        is null or an empty string counts as missing.
      oneOf:
        - $ref: '#/components/schemas/ShortOrder'
        - $ref: '#/components/schemas/Basket'
    ShortOrder:
      description: An order with one line.
      type: object
      required: [user_id, product_id, quantity, price]
      additionalProperties: false
      properties:
        user_id: { type: integer, minimum: 1, maximum: 9223372036854775807 }
        product_id: { type: integer, minimum: 1, maximum: 9223372036854775807 }
        quantity: { type: integer, minimum: 1, maximum: 10000 }
        price: { type: number, minimum: 0.01, maximum: 1000000.00, multipleOf: 0.01 }
        currency:
          description: An ISO 4217 code in upper or lower case. The default is the setting `order.currency`.
          type: [string, 'null']
          pattern: '^( *[A-Za-z]{3} *)?$'
        email: { anyOf: [{ type: string, format: idn-email, maxLength: 254 }, { enum: [null, ''] }] }
        phone: { type: [string, 'null'], pattern: '^((\(?\+)?([ ()./-]*[0-9]){5}[ ()./0-9-]*)?$', maxLength: 32 }
        shipping: { description: Must be 0., $ref: '#/components/schemas/OptionalAmount' }
        tax: { description: Must be 0., $ref: '#/components/schemas/OptionalAmount' }
        discount: { description: Must be 0., $ref: '#/components/schemas/OptionalAmount' }
        total: { description: Must be quantity times price., type: [number, string, 'null'] }
    Basket:
      description: '`name`, `email`, `phone` and `language` are used instead of those in the customer file.'
      type: object
      required: [items]
      additionalProperties: false
      properties:
        items:
          description: Several lines can have the same SKU. Their quantities add up to at most 1000000.
          type: array
          minItems: 1
          maxItems: 2000
          items: { $ref: '#/components/schemas/NewItem' }
        reference:
          description: The shop's order number. It need not be unique; `Idempotency-Key` prevents duplicates.
          $ref: '#/components/schemas/Identifier'
        customer_id:
          description: Missing for a guest. The statistics also count the id 0 as a guest.
          $ref: '#/components/schemas/Identifier'
        user_id:
          description: Another name for a numeric `customer_id`. If both are given, they must be equal.
          anyOf:
            - { type: integer, minimum: 1, maximum: 9223372036854775807 }
            - $ref: '#/components/schemas/IntegerString'
            - { enum: [null, ''] }
        shipping: { $ref: '#/components/schemas/OptionalAmount' }
        tax: { $ref: '#/components/schemas/OptionalAmount' }
        tax_included:
          description: Whether the prices and shipping include `tax`, so that the total does not add it.
          anyOf: [{ type: boolean }, { enum: [null, ''] }]
        discount: { $ref: '#/components/schemas/OptionalAmount' }
        total:
          description: >-
            What the customer pays; by default, the lines plus shipping and any tax that they do not include, minus
            the discount. It may differ from that sum by rounding: half of the currency's smallest unit for each
            unit of the lines and each charge that is not 0, but at most 100 such units. It must be from 0 to
            10000000000, also if it is calculated.
          anyOf:
            - { type: number, minimum: 0, maximum: 10000000000 }
            - $ref: '#/components/schemas/DecimalString'
            - { enum: [null, ''] }
        name: { type: [string, 'null'], maxLength: 200, description: "The customer's name. Tabs and line breaks become spaces." }
        language:
          description: Without templates for `en-GB`, messages use `en`, or else the default language.
          type: [string, 'null']
          pattern: '^( *[A-Za-z][A-Za-z0-9_-]{1,34} *)?$'
        metadata:
          description: >-
            The shop's own data, at most 16 KiB and 24 levels deep. It is in the events, but not in the
            responses under `/orders`. An empty array counts as missing.
          anyOf: [{ type: object }, { type: array, maxItems: 0, items: {} }, { enum: [null, ''] }]
        currency:
          description: An ISO 4217 code in upper or lower case. The default is the setting `order.currency`.
          type: [string, 'null']
          pattern: '^( *[A-Za-z]{3} *)?$'
        email: { anyOf: [{ type: string, format: idn-email, maxLength: 254 }, { enum: [null, ''] }] }
        phone:
          description: As in a short order. With an `email`, an invalid value is listed in `ignored` instead of refused.
    NewItem:
      type: object
      required: [sku, quantity, price]
      additionalProperties: false
      properties:
        sku:
          description: One line. Outer spaces are removed; the rest is compared exactly. 1 is the same as "1".
          type: [string, integer]
          minLength: 1
          maxLength: 64
        name: { type: [string, 'null'], maxLength: 1000 }
        quantity:
          type: [integer, string]
          minimum: 1
          maximum: 1000000
          pattern: '^[1-9][0-9]*(\.(00?|0{4,}))?$'
        price: { $ref: '#/components/schemas/Amount' }
    Identifier:
      description: One line. Outer spaces are removed; the rest is compared exactly. 1 is the same as "1".
      type: [string, integer, 'null']
      maxLength: 255
    Amount:
      description: >-
        From 0 to 1000000000, with at most two decimals, also in currencies such as KWD that have three; a whole number
        in currencies such as JPY.
      anyOf:
        - { type: number, minimum: 0, maximum: 1000000000 }
        - $ref: '#/components/schemas/DecimalString'
    OptionalAmount:
      anyOf: [{ $ref: '#/components/schemas/Amount' }, { enum: [null, ''] }]
    IntegerString:
      description: An integer in quotes.
      type: string
      pattern: '^[1-9][0-9]*(\.(00?|0{4,}))?$'
    DecimalString:
      description: A JSON number in quotes.
      type: string
      pattern: '^-?(0|[1-9][0-9]*)(\.[0-9]+)?([eE][+-]?[0-9]+)?$'
      examples: ['7.50']
    Order:
      description: >-
        Without the customer's name, addresses and language, and without the metadata. A short order has `user_id`,
        `product_id`, `quantity` and `price`; a basket has `shipping`, `tax` and `discount`.
      type: object
      required: [id, customer_id, items, total, currency, created_at, status]
      properties:
        id: { $ref: '#/components/schemas/ID' }
        reference: { type: string }
        customer_id: { type: [string, 'null'], description: Null for a guest. }
        items: { type: array, minItems: 1, items: { $ref: '#/components/schemas/Item' } }
        user_id: { type: integer }
        product_id: { type: integer }
        quantity: { type: integer }
        price: { $ref: '#/components/schemas/Price' }
        shipping: { $ref: '#/components/schemas/Price' }
        tax: { $ref: '#/components/schemas/Price' }
        tax_included: { type: boolean, description: Only present if the prices and shipping include the tax. }
        discount: { $ref: '#/components/schemas/Price' }
        total: { $ref: '#/components/schemas/Price' }
        currency: { type: string, pattern: '^[A-Z]{3}$' }
        created_at: { type: string, format: date-time }
        status:
          description: >-
            `accepted` until inventory has decided. Then `reserved` if it took all lines from the stock, or
            `rejected` if it took none. `shipped` and `canceled` are final. `unknown` is for an order that was
            stored without a status and whose journey has been deleted.
          enum: [accepted, reserved, rejected, canceled, unknown, shipped]
        status_reason:
          description: The SKUs that were out of stock, or the reason for the cancellation.
          type: string
        erased: { type: boolean, description: Only present after the personal data was erased. }
        payment:
          description: Only present if `event.types` lists `payment.completed`.
          type: object
          required: [status, paid, refunded]
          properties:
            status: { $ref: '#/components/schemas/PaymentStatus' }
            paid: { $ref: '#/components/schemas/Price' }
            refunded: { $ref: '#/components/schemas/Price' }
    PaymentStatus:
      description: '`refund_due` if more than the total is held, or anything for a canceled or rejected order.'
      enum: [unpaid, partial, paid, refund_due, refunded]
    Item:
      type: object
      required: [sku, quantity, price]
      properties:
        sku: { type: string }
        name: { type: string }
        quantity: { type: integer }
        price: { $ref: '#/components/schemas/Price' }
    ListedOrder:
      allOf:
        - $ref: '#/components/schemas/Order'
        - type: object
          required: [event]
          properties:
            event:
              type: object
              required: [id, type, state]
              properties:
                id: { $ref: '#/components/schemas/ID' }
                type: { const: order.created }
                state: { enum: [pending, published] }
            journey:
              description: Sorted by time; empty until a service has reported.
              type: array
              items: { $ref: '#/components/schemas/JourneyEntry' }
    ShownOrder:
      allOf:
        - $ref: '#/components/schemas/ListedOrder'
        - type: object
          required: [journey]
          properties:
            ignored:
              description: The members of a repeated shipment that differ from the first one.
              type: array
              items: { type: string }
            name: { type: string, description: This member and the following ones need `personal=true`. }
            email: { type: string }
            phone: { type: string }
            language: { type: string }
            metadata: { type: object }
            carrier: { type: string }
            tracking_number: { type: string }
            tracking_url: { type: string }
    JourneyEntry:
      type: object
      required: [service, state, attempt, at, event_type, event_id]
      properties:
        service:
          description: '`order-service` marks the arrival of an event of a type in `event.types`.'
          type: string
          examples: [inventory]
        state: { enum: [done, rejected, retrying, dead-lettered, skipped] }
        attempt: { type: integer, minimum: 1 }
        at: { type: string, format: date-time }
        detail: { type: string, examples: ['Remaining stock: 48'] }
        event_type: { type: string, examples: [order.created] }
        event_id: { type: string }
        subject: { type: string, description: That of the event; missing in the journey of an order. }
        next_at:
          description: The time of the next attempt, if the state is `retrying`. If the event waits for a server, as `detail` then says, the attempt can be later.
          type: string
          format: date-time
    NewEvent:
      type: object
      required: [type]
      properties:
        type: { type: string, examples: [payment.completed] }
        subject: { type: [string, 'null'], maxLength: 255, description: 'One line, such as the id of an order.' }
        reference:
          description: >-
            Names the order instead of `subject`. It must match one order, or one that is neither canceled nor
            rejected; in a CloudEvent that is not a payment or refund, it is ignored otherwise. A repeated request keeps
            the order of the first.
          $ref: '#/components/schemas/Identifier'
        data:
          description: The body, nested at most 28 levels deep; `{}` by default. Personal data belongs under `metadata`.
          anyOf: [{ type: object }, { enum: [null, ''] }]
        after:
          description: >-
            Delays the event by up to 3,650 days: a string such as `10m`, `1h30m` or `P3D`. Not for payments and refunds,
            and not together with `at`. A CloudEvent ignores both.
        at: { description: 'Delays the event until a time with an offset, such as `2030-01-31T09:00:00Z`. A past time means now.' }
    KeyedEvent:
      allOf:
        - $ref: '#/components/schemas/NewEvent'
        - type: object
          required: [key]
          properties:
            key: { type: string, minLength: 1, maxLength: 255, pattern: '^[!-~]+$', description: The idempotency key. }
    PostedEvent:
      type: object
      required: [id, type, subject, time]
      properties:
        id: { $ref: '#/components/schemas/ID' }
        type: { type: string }
        subject: { type: string, description: Empty if the event has none. }
        time: { type: string, format: date-time, description: 'For a delayed event that is not published, when it is due.' }
        state: { type: string, enum: [scheduled, canceled], description: Only for such an event. }
    CloudEvent:
      description: The event gets a new id, source and time. Other attributes are ignored.
      allOf:
        - $ref: '#/components/schemas/NewEvent'
        - type: object
          required: [specversion, source, id]
          properties:
            specversion: { const: '1.0' }
            source: { type: string, minLength: 1 }
            id: { type: string, minLength: 1 }
            eventversion: { type: [integer, 'null'], minimum: 1, maximum: 1000000, default: 1 }
    Event:
      type: object
      required: [id, type, version, source, subject, time, state, data]
      properties:
        id: { type: string }
        type: { type: string, examples: [order.created] }
        version: { type: integer, minimum: 1 }
        source: { type: string, examples: [/order-service] }
        subject: { type: string, description: 'The id of the order, other text, or empty.' }
        time: { type: string, format: date-time }
        traceparent: { type: string }
        state:
          description: Only a single event can be `scheduled` or `canceled`, because the log does not have it then.
          enum: [pending, published, scheduled, canceled]
        due_at: { type: string, format: date-time, description: Only while it is scheduled. }
        order_status: { type: string, description: The current status of the order. }
        data: { type: object, description: The body of the event. }
        journey:
          description: Only for a single event. A crash can lose an outcome, so wait for one with a timeout.
          type: array
          items: { $ref: '#/components/schemas/JourneyEntry' }
    UnloggedEvent:
      type: object
      required: [id, type, subject, state, journey]
      properties:
        id: { type: string }
        type: { type: string }
        subject: { type: string }
        state: { enum: [unlogged] }
        journey: { type: array, items: { $ref: '#/components/schemas/JourneyEntry' } }
    Problem:
      type: object
      required: [type, title, status, detail]
      properties:
        type: { const: about:blank }
        title: { type: string }
        status: { type: integer }
        detail: { type: string }
        code:
          description: >-
            The cause of a 409: the order is `shipped`, `canceled` or `rejected`, is `not_reserved` yet, or has
            the event that `unless` names.
          enum: [shipped, canceled, rejected, not_reserved, unless]
        order_status: { type: string, description: 'With 409, the status of the order.' }
        errors:
          type: array
          items:
            type: object
            required: [field, message]
            properties:
              field: { type: string, examples: ['items[3].price'] }
              message: { type: string }
  responses:
    Problem:
      description: The request failed.
      content:
        application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } }
    Conflict:
      description: The order cannot be changed; `code` has the cause.
      content:
        application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } }
    Unauthorized:
      description: The request has no valid API key.
      headers:
        WWW-Authenticate: { schema: { const: Bearer } }
      content:
        application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } }
    Invalid:
      description: The invalid fields, at most 100.
      content:
        application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } }
    TryLater:
      description: Try again later. The cause is the rate limit, the database, a full outbox, or too many large bodies.
      headers:
        Retry-After: { description: Seconds., schema: { type: integer } }
      content:
        application/problem+json: { schema: { $ref: '#/components/schemas/Problem' } }
    Health:
      description: '`ok` or `unavailable`, and for each check `ok` or the reason.'
      content:
        application/json:
          schema:
            type: object
            required: [status, checks]
            properties:
              status: { type: string }
              checks: { type: object, additionalProperties: { type: string } }
