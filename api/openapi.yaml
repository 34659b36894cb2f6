openapi: 3.1.0
info:
  title: zkp-network
  version: 1.0.0
  summary: Groth16, PLONK and FFLONK proofs over HTTP
  description: >-
    Send a circuit's inputs, and get back a proof in the proof system of its key. Verify it with snarkjs, a Solidity
    contract or the prover's library.

    Every response has an X-Request-Id. It is the one of the request if that consists of 1 to 64 characters
    [A-Za-z0-9._-], otherwise a new one. Every error is an RFC 9457 problem document. Each GET also supports HEAD.
    Any request may have an Idempotency-Key. Its response repeats that header, so that a client knows its own answer.

    Calls need an API key, unless the server runs without them (`zkp dev` on one machine, or --no-api-keys). Tasks,
    circuits and idempotency keys belong to the project of the key. Those of other projects do not exist for it.
    Errors: 401: the key is missing, unknown or revoked. 403: the key has a lower role than the operation needs. 429
    with Retry-After: the key has reached its limit of requests per second, or its project its quota of waiting tasks.
    Only the first has the header RateLimit-Limit, with that limit.

    A request may name the id of its API key in X-Key-Id, or `none` if the server runs without keys. If it has another
    key, nothing is done, and the answer is 409 with the type `urn:zkp:problem:other_key`. The dashboard sends this
    header, because all tabs of a browser share one cookie.

    All calls except /health, /ready and /metrics can return these errors. 421: the Host is neither an IP address nor
    localhost nor in --public-url. 403: a page of another website tries to change something. 503 with Retry-After: the
    server has no free connections or memory for the request.

    The JSON and the files of tasks, verifications and registrations may be compressed with gzip, zstd, xz or bzip2, and
    text with a byte order mark may be in UTF-16 or UTF-32. This is recognised without a header. Limits also apply to
    the unpacked size.

    Requests that do not follow this description can also get 400 (malformed HTTP or query), 404 (no such path), 405 (no
    such method), 413 and 431 (too large).

    [Limits](../docs/guides/limits.md) lists all limits, their settings, and the answer to a request that exceeds one.
    Every gateway serves that page at /docs/limits.html.
  license:
    name: MIT
    identifier: MIT
servers:
  - url: /
paths:
  /api/v1/proof:
    post:
      operationId: submitProof
      security: [{apiKey: [submit]}, {browserToken: []}]
      summary: Submit a task
      description: >-
        The task is on disk before the response is sent. Private inputs are encrypted in the database, deleted when the
        task ends, and never returned.
      parameters:
        - name: Idempotency-Key
          in: header
          description: >-
            A repeated request with the same key and values returns the same task, whatever the order of the members
            and the spelling of the numbers. The same key with other values is an error (409).
            Each visitor with a token has keys of his own.
          schema: {type: string, minLength: 1, maxLength: 255, pattern: "^[!-~]+$"}
          example: order-4711
        - name: traceparent
          in: header
          description: >-
            The trace to which the task belongs, as in W3C Trace Context. Its id is in each line of the network's logs
            about the task. A malformed value is ignored, and the gateway starts a trace.
          schema: {type: string, pattern: "^00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$"}
          example: 00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01
        - $ref: "#/components/parameters/Wait"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ProofRequest"}
            examples:
              positional:
                value:
                  circuit_type: merkle_tree
                  public_inputs: ["1", "2", "3"]
                  private_inputs: ["secret1", "secret2"]
              named:
                value:
                  circuit_type: range_proof
                  inputs: {value: 42, salt: "7", min: 18, max: 99}
                  options: {priority: 5, deadline_s: 600, max_attempts: 3}
              registered:
                value:
                  circuit_type: vote
                  inputs: {root: "123", path: [["1", "2"], ["3", "4"]]}
          multipart/form-data:
            schema: {$ref: "#/components/schemas/WitnessRequest"}
      responses:
        "200":
          description: The task has ended within the time of `wait`
          headers:
            Location: {description: The task, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Task"}
        "202":
          description: Accepted
          headers:
            Location: {description: The task, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Task"}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Later"}
        "503": {$ref: "#/components/responses/Later"}
    get:
      operationId: listProofs
      security: [{apiKey: [read]}]
      summary: List tasks, newest first, without their results
      description: >-
        A task must match all filters. With other filters than a status and a circuit's name, a page ends after 10,000
        tasks that do not match, so it can be short or empty although it has a next_cursor. Repeat the filters with each
        cursor.
      parameters:
        - name: status
          in: query
          schema: {$ref: "#/components/schemas/Status"}
        - name: circuit_type
          in: query
          description: A name, such as vote, or one version or size, such as vote@2 or merkle_tree/3,2
          schema: {type: string}
        - name: id_suffix
          in: query
          description: The last digits of the task's id, as the dashboard's lists show them
          schema: {type: string, pattern: "^[0-9a-f]{0,12}$"}
        - $ref: "#/components/parameters/Label"
        - name: worker_id
          in: query
          description: The worker of the latest attempt
          schema: {type: string}
        - name: created_after
          in: query
          description: Tasks that were created at this time or later, in any form of RFC 3339
          schema: {type: string, format: date-time}
          example: "2027-01-01T09:00:00+01:00"
        - name: created_before
          in: query
          description: Tasks that were created before this time
          schema: {type: string, format: date-time}
          example: "2037-01-01T00:00:00Z"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TaskPage"}
        "400": {$ref: "#/components/responses/Problem"}
  /api/v1/proofs:
    post:
      operationId: submitProofs
      security: [{apiKey: [submit]}, {browserToken: []}]
      summary: Submit up to 1,000 tasks
      description: >-
        Each task is accepted or refused on its own, as by POST /api/v1/proof, in the order of the list. All accepted
        tasks are on disk before the response is sent. The body has the same limit as that of one task (5 MiB by
        default). Each new task counts as one request for the rate limits of the key and the token. All tasks with the
        same circuit_type get the same version.

        With `wait`, the response comes when all accepted tasks have ended, or when the time is over. Tasks that have
        ended then have their results. For those in `remaining`, go on with POST /api/v1/proofs/wait.
      parameters:
        - name: Idempotency-Key
          in: header
          description: >-
            Each task's key consists of this key and the task's position. If the request is repeated, accepted tasks are
            returned again, and refused ones are tried again. Another task at the position of an accepted one is refused
            (409). The keys are distinct from those of POST /api/v1/proof.
          schema: {type: string, minLength: 1, maxLength: 255, pattern: "^[!-~]+$"}
          example: import-4711
        - $ref: "#/components/parameters/Wait"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [tasks]
              additionalProperties: false
              properties:
                tasks:
                  type: array
                  minItems: 1
                  maxItems: 1000
                  items: {$ref: "#/components/schemas/ProofRequest"}
            examples:
              two:
                value:
                  tasks:
                    - {circuit_type: addition, private_inputs: ["3", "4"]}
                    - {circuit_type: vote, inputs: {root: "123"}, options: {priority: 2}, labels: {order: "42"}}
      responses:
        "200":
          description: The results, also if all tasks were refused
          headers:
            Retry-After: {description: If a problem has the status 429, schema: {type: integer}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/BatchResults"}
        "400": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Later"}
        "503": {$ref: "#/components/responses/Later"}
  /api/v1/proofs/wait:
    post:
      operationId: waitForProofs
      security: [{apiKey: [read]}, {browserToken: []}]
      summary: Wait for up to 1,000 tasks, and get their results
      description: >-
        Changes nothing. The response comes when all tasks have ended, or when the time of `wait` is over. Repeat the
        request with `remaining` until that is empty.
      parameters:
        - $ref: "#/components/parameters/Wait"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [task_ids]
              additionalProperties: false
              properties:
                task_ids: {type: array, minItems: 1, maxItems: 1000, items: {type: string, format: uuid}}
      responses:
        "200":
          description: Each task is in one of the three lists, once, in the order of the request
          content:
            application/json:
              schema:
                type: object
                required: [tasks, remaining, not_found]
                properties:
                  tasks:
                    description: The tasks that have ended, with `result` or `error`, and without `history`
                    type: array
                    items: {$ref: "#/components/schemas/Task"}
                  remaining: {$ref: "#/components/schemas/Remaining"}
                  not_found: {type: array, items: {type: string, format: uuid}}
        "400": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
  /api/v1/results:
    get:
      operationId: listResults
      security: [{apiKey: [read]}]
      summary: Read the stream of the project's finished tasks
      description: >-
        Each task enters the stream once, when it has completed, failed or was cancelled. All readers get the same
        order, and a cursor never skips a task. A task leaves the stream when it is deleted. Tasks of
        data format 4 or earlier are not in it.

        With `wait`, the response comes as soon as there is a result. Store next_cursor also after an empty page, since
        it moves past the tasks that the filters leave out.
      parameters:
        - $ref: "#/components/parameters/StreamCursor"
        - $ref: "#/components/parameters/From"
        - $ref: "#/components/parameters/Label"
        - $ref: "#/components/parameters/StreamCircuit"
        - $ref: "#/components/parameters/StreamStatus"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Wait"
      responses:
        "200":
          description: A page. It ends early at 4 MiB of results
          content:
            application/json:
              schema:
                type: object
                required: [results, next_cursor, has_more]
                properties:
                  results:
                    type: array
                    items:
                      type: object
                      required: [cursor, task]
                      properties:
                        cursor: {type: string, description: Continues after this task}
                        task: {$ref: "#/components/schemas/Task", description: Without `history`}
                  next_cursor: {type: string, description: Continues after this page}
                  has_more: {type: boolean, description: False if the page has reached the stream's present end}
                  warnings: {$ref: "#/components/schemas/QueryWarnings"}
        "400": {$ref: "#/components/responses/Problem"}
        "410": {$ref: "#/components/responses/LostCursor"}
  /api/v1/results/events:
    get:
      operationId: followResults
      security: [{apiKey: [read]}]
      summary: Receive the stream of the project's finished tasks as server-sent events
      description: >-
        The event "result" contains a task, and its id is the cursor after that task. The event "cursor" only has a new
        id: it comes at the start if no result does, and after tasks that the filters leave out. "warnings" is about the
        query.
        The response ends after five minutes, or after an event "problem" with a problem document. Then connect again
        with the last id, as EventSource does.
      parameters:
        - name: Last-Event-ID
          in: header
          description: A cursor. It takes precedence over `cursor` and `from`
          schema: {type: string}
        - $ref: "#/components/parameters/StreamCursor"
        - $ref: "#/components/parameters/From"
        - $ref: "#/components/parameters/Label"
        - $ref: "#/components/parameters/StreamCircuit"
        - $ref: "#/components/parameters/StreamStatus"
      responses:
        "200":
          description: The events
          content:
            text/event-stream:
              schema: {type: string}
        "400": {$ref: "#/components/responses/Problem"}
        "410": {$ref: "#/components/responses/LostCursor"}
        "429": {$ref: "#/components/responses/Later"}
  /api/v1/webhooks:
    get:
      operationId: listWebhooks
      security: [{apiKey: [admin]}]
      summary: List the webhooks of the project and their states, oldest first
      responses:
        "200":
          description: The webhooks, without their secrets
          content:
            application/json:
              schema:
                type: object
                required: [webhooks]
                properties:
                  webhooks: {type: array, items: {$ref: "#/components/schemas/Webhook"}}
                  warnings: {$ref: "#/components/schemas/QueryWarnings"}
    post:
      operationId: createWebhook
      security: [{apiKey: [admin]}]
      summary: Have each task that ends from now on sent to a URL
      description: >-
        Deliveries follow the Standard Webhooks specification. Each is a POST with the headers webhook-id (the task's
        id), webhook-timestamp and webhook-signature. Its JSON has `type` (the event type), `timestamp` (when the task
        ended) and `data` (the task with its result, without `history`). Tasks arrive at least once, in any order.

        Without a status 2xx within 15 s, a delivery is repeated after about 5 s, 30 s, 5 minutes, 30 minutes, 2, 5 and
        10 hours, and then daily until its task is deleted. Each task has its own schedule, so one that is refused
        delays no other. A receiver that seems to be down is also probed every 30 s, and gets all waiting tasks once it
        is back. Retry-After is obeyed, redirects are not followed, and 410 disables the webhook.

        403: the operator has not allowed the URL (--webhook-destinations). 409: the project has 10 webhooks, or the
        Idempotency-Key was used for another webhook.
      parameters:
        - name: Idempotency-Key
          in: header
          description: A repetition with the same key returns the same webhook, for as long as that exists
          schema: {type: string, minLength: 1, maxLength: 255}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [url]
              additionalProperties: false
              properties:
                url:
                  description: With http or https, and without user, fragment and dot segments. It is stored unencrypted
                  type: string
                  maxLength: 2048
                event_types: {$ref: "#/components/schemas/EventTypes"}
                circuit_type: {type: string, description: "Only tasks of this circuit, without version and sizes"}
                labels: {$ref: "#/components/schemas/Labels", description: Only tasks with all of these}
            examples:
              all:
                value: {url: "https://shop.example/hooks/proofs"}
      responses:
        "201": {$ref: "#/components/responses/WebhookWithSecret"}
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
  /api/v1/webhooks/{webhook_id}:
    parameters:
      - $ref: "#/components/parameters/WebhookId"
    get:
      operationId: getWebhook
      security: [{apiKey: [admin]}]
      summary: Get a webhook and its state
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        "404": {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteWebhook
      security: [{apiKey: [admin]}]
      summary: Delete a webhook. Its backlog is not delivered
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        "404": {$ref: "#/components/responses/Problem"}
  /api/v1/webhooks/{webhook_id}/secret:
    parameters:
      - $ref: "#/components/parameters/WebhookId"
    post:
      operationId: rotateWebhookSecret
      security: [{apiKey: [admin]}]
      summary: Replace the secret of a webhook
      description: >-
        Until 24 hours after the last replacement, deliveries also have a signature with each of up to 16 earlier
        secrets.
      parameters:
        - name: Idempotency-Key
          in: header
          description: A repetition with the same key does not replace the secret again
          schema: {type: string, minLength: 1, maxLength: 255}
      responses:
        "200": {$ref: "#/components/responses/WebhookWithSecret"}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
  /api/v1/webhooks/{webhook_id}/resume:
    parameters:
      - $ref: "#/components/parameters/WebhookId"
    post:
      operationId: resumeWebhook
      security: [{apiKey: [admin]}]
      summary: Enable a webhook again, also after a restore, and repeat its failed deliveries now
      responses:
        "200": {$ref: "#/components/responses/Webhook"}
        "404": {$ref: "#/components/responses/Problem"}
  /api/v1/proof/{id}:
    parameters:
      - $ref: "#/components/parameters/Id"
    get:
      operationId: getProof
      security: [{apiKey: [read]}, {browserToken: []}]
      summary: Get a task
      parameters:
        - $ref: "#/components/parameters/Wait"
      responses:
        "200":
          description: The task
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Task"}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
    delete:
      operationId: cancelProof
      security: [{apiKey: [submit]}]
      summary: Cancel a waiting or running task
      responses:
        "200":
          description: The cancelled task
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Task"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
  /api/v1/proof/{id}/calldata:
    parameters:
      - $ref: "#/components/parameters/Id"
    get:
      operationId: getCalldata
      security: [{apiKey: [read]}]
      summary: Get the arguments with which the Solidity verifier of the circuit accepts the proof
      description: The same text as that of `snarkjs zkey export soliditycalldata`.
      responses:
        "200":
          description: The arguments of verifyProof
          headers:
            Warning: {description: The key is revoked or insecure, schema: {type: string}}
          content:
            text/plain:
              schema: {type: string}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
  /api/v1/proof/{id}/events:
    parameters:
      - $ref: "#/components/parameters/Id"
    get:
      operationId: followProof
      security: [{apiKey: [read]}, {browserToken: []}]
      summary: Receive the state and progress of a task until it ends
      description: >-
        Server-sent events. "status" contains the task, "progress" contains task_id and progress. Comments keep the
        connection alive. The stream also ends after five minutes; then connect again, as EventSource does.
      responses:
        "200":
          description: The events
          content:
            text/event-stream:
              schema: {type: string}
        "404": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Later"}
  /api/v1/uploads:
    get:
      operationId: listUploads
      security: [{apiKey: [submit]}]
      summary: List the open uploads of the project, oldest first
      responses:
        "200":
          description: The uploads
          content:
            application/json:
              schema:
                type: object
                required: [uploads]
                properties:
                  uploads:
                    type: array
                    items:
                      type: object
                      required: [upload_id, kind, size_bytes, part_bytes, expires_at]
                      properties:
                        upload_id: {type: string, format: uuid}
                        kind: {$ref: "#/components/schemas/UploadKind"}
                        circuit: {type: string}
                        size_bytes: {type: integer}
                        part_bytes: {type: integer}
                        expires_at: {type: string, format: date-time}
                  warnings: {$ref: "#/components/schemas/QueryWarnings"}
    post:
      operationId: beginUpload
      security: [{apiKey: [submit]}, {browserToken: []}]
      summary: Begin or continue to send a large file in parts
      description: >-
        Send the missing parts, and then name the upload in a task or a registration. The files of circuits need the
        role register. An upload ends with its task, with its registration, or 24 hours after its last part (with a
        token: one hour). A project may have 1,000 open uploads, and a visitor 4.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [kind, size_bytes, sha256]
              additionalProperties: false
              properties:
                kind: {$ref: "#/components/schemas/UploadKind"}
                size_bytes:
                  type: integer
                  minimum: 1
                  description: By default, at most 513 MiB for a witness or a share, and 16 GiB for other files
                sha256:
                  type: string
                  pattern: "^[0-9a-fA-F]{64}$"
                  description: Of the file. The network stores only a keyed hash of it
                circuit_type:
                  type: string
                  description: Only for a witness or a share, as in its task. A witness must not be compressed
      responses:
        "200":
          description: The sender already has an open upload of this file
          headers:
            Location: {description: The upload, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Upload"}
        "201":
          description: A new upload
          headers:
            Location: {description: The upload, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Upload"}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Later"}
  /api/v1/uploads/{id}:
    parameters:
      - $ref: "#/components/parameters/Id"
    get:
      operationId: getUpload
      security: [{apiKey: [submit]}, {browserToken: []}]
      summary: Find out which parts of an upload are missing
      responses:
        "200":
          description: The upload
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Upload"}
        "404": {$ref: "#/components/responses/Problem"}
    delete:
      operationId: deleteUpload
      security: [{apiKey: [submit]}, {browserToken: []}]
      summary: Delete an upload that no task uses
      responses:
        "200":
          description: The upload is deleted
          content:
            application/json:
              schema:
                type: object
                required: [upload_id]
                properties:
                  upload_id: {type: string, format: uuid}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
  /api/v1/uploads/{id}/parts/{number}:
    parameters:
      - $ref: "#/components/parameters/Id"
      - name: number
        in: path
        required: true
        description: Counted from 0
        schema: {type: integer, minimum: 0}
    put:
      operationId: putPart
      security: [{apiKey: [submit]}, {browserToken: []}]
      summary: Send a part of an upload
      description: >-
        Parts can be sent in any order, at the same time, and again. One that has arrived stays as it is. The gateway
        checks part 0 of a witness, which must contain the file's header and the public signals. It encrypts each part
        of a witness or a share for the workers before it stores it.
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary, description: "part_bytes bytes, or the rest of the file"}
      responses:
        "200":
          description: The part is stored
          content:
            application/json:
              schema:
                type: object
                required: [upload_id, part]
                properties:
                  upload_id: {type: string, format: uuid}
                  part: {type: integer}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Later"}
  /api/v1/verify:
    post:
      operationId: verifyProof
      security: [{apiKey: [read]}]
      summary: Verify a proof with a key of the network
      description: >-
        Uses the key of the circuit in the response. The name of a registered circuit refers to its current version. To
        verify a proof of another version, use its full name (vote@1). That also works after the version is deleted. A
        revoked or insecure version gets 409.
      parameters:
        - $ref: "#/components/parameters/AllowInsecureSetup"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/VerifyRequest"}
      responses:
        "200":
          description: The result. An invalid proof is not an error
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Verdict"}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
  /api/v1/circuits:
    get:
      operationId: listCircuits
      security: [{apiKey: [read]}]
      summary: List the circuits
      parameters:
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: >-
            One version of each registered circuit, by name: the current one or, if there is none, the latest. Before
            them, the first page has all built-in families, which do not count for the limit
          content:
            application/json:
              schema:
                type: object
                required: [circuits]
                properties:
                  circuits:
                    type: array
                    items:
                      oneOf:
                        - $ref: "#/components/schemas/Family"
                        - $ref: "#/components/schemas/Circuit"
                  next_cursor: {type: string, description: Missing on the last page}
                  warnings: {$ref: "#/components/schemas/QueryWarnings"}
        "400": {$ref: "#/components/responses/Problem"}
  /api/v1/circuits/{type}:
    parameters:
      - $ref: "#/components/parameters/Type"
      - $ref: "#/components/parameters/Shape"
    get:
      operationId: getFamily
      security: [{apiKey: [read]}]
      summary: Get a built-in family, one of its circuits, or a version of a registered circuit (vote, vote@2)
      responses:
        "200":
          description: The family or circuit
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/Family"
                  - $ref: "#/components/schemas/Circuit"
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
    put:
      operationId: registerCircuit
      security: [{apiKey: [register]}]
      summary: Register a circom circuit, or a new version of it
      description: >-
        The gateway checks the files before they are used: their format, all points of the key, whether the key fits
        the constraint system, and whether everybody could forge proofs with it. A Groth16 key does not show its linear
        constraints, so workers compare the witnesses of the trial with the constraint system. Without that file, only
        a proof shows that the key belongs to the witness program. The circuit is then on trial. It is
        available after a proof with its key has been verified, either for the example inputs or for its first task.
        Registering the same files again returns the existing version. Its references change only if the request has
        references or remove_references. A timing in the request replaces that of the version.

        The name without a version refers to the current version. This is the first one or, if its trial fails, the next
        one. Other new versions do not change what the name refers to.
      parameters:
        - name: allow_insecure_setup
          in: query
          description: Accept a key with which everybody can forge proofs. The circuit is labelled insecure
          schema: {type: boolean, default: false}
        - name: unsafe_powers
          in: query
          description: >-
            The key's powers of tau have no contribution with a secret, which the key does not show. All versions of
            the project with this key are then labelled insecure
          schema: {type: boolean, default: false}
        - name: restore_label
          in: query
          description: >-
            Needs the role admin. Forget what other registrations have reported about this key, and label it by this
            file alone. Check the file with `zkp zkey verify` first
          schema: {type: boolean, default: false}
        - name: reduce_inputs
          in: query
          description: Take numbers of the example and the references modulo r, instead of refusing those from r on
          schema: {type: boolean, default: false}
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              description: Needs wasm and zkey, each as a file or as an upload
              properties:
                wasm: {type: string, format: binary, description: "circom's witness program, or a witness graph"}
                zkey: {type: string, format: binary, description: "The proving key, or an .arkzkey"}
                r1cs: {type: string, format: binary, description: "The constraint system, if it is published"}
                sym:
                  type: string
                  description: >-
                    circom's .sym file, with the names of the inputs and the public signals. Only its first 256 MiB are
                    read, because circom writes these at the beginning. The names of the inputs from an earlier
                    registration are not replaced
                input: {type: string, description: "Example inputs (circom's input.json) for the trial proof"}
                reference:
                  type: array
                  maxItems: 32
                  items: {type: string}
                  description: >-
                    One part for each reference: made-up or public inputs (circom's input.json), which are stored
                    unencrypted. Workers prepare a Groth16 key with them, and proofs then pay only for what differs.
                    They replace the version's earlier references. Each may be as large as the body of a task.
                    An error points to /reference/0 for the first one. Other proof systems get 422
                timing:
                  description: >-
                    A request with references gets fastest, and 422 if it names uniform. Otherwise, without this part,
                    a version is uniform if it is new or the request has remove_references, and else keeps its timing.
                    The name default means uniform
                  enum: [uniform, fastest, default]
                remove_references:
                  type: string
                  enum: ["true"]
                  description: >-
                    Removes the references of the version that has these files. The request gets 422 if it has a
                    reference, or if no version has these files and another version has references
                wasm_upload: {type: string, format: uuid, description: "Instead of wasm: the id of its upload"}
                zkey_upload: {type: string, format: uuid, description: The same for zkey}
                r1cs_upload: {type: string, format: uuid, description: The same for r1cs}
                sym_upload: {type: string, format: uuid, description: The same for sym}
      responses:
        "200":
          description: These files are already registered
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Circuit"}
        "201":
          description: A new version
          headers:
            Location: {description: The circuit, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Circuit"}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "413": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
        "429": {$ref: "#/components/responses/Later"}
    delete:
      operationId: deleteCircuit
      security: [{apiKey: [register]}]
      summary: Delete a version (vote@2), or all versions of a registered circuit (vote)
      description: >-
        Frees the project's quota at once, and deletes the files that no other circuit has. Finished tasks keep their
        proofs, and /api/v1/keys/{digest} their verification keys and verifiers. The number of a deleted version is
        never used again: the same files get a new one.

        **Deletion is not revocation.** POST /api/v1/verify still accepts the proofs of a deleted version, which it
        finds by its number or its key's digest. To make the network refuse a key, use
        PUT /api/v1/circuits/{type}/revocation.

        409, and nothing is deleted: unfinished tasks need a version (`detail` has their number); or the version is the
        current one, and others would remain; or the circuit is built in. 400: the request has a query.
      responses:
        "200":
          description: Deleted
          content:
            application/json:
              schema:
                type: object
                required: [deleted, freed_bytes]
                additionalProperties: false
                properties:
                  deleted: {type: array, minItems: 1, items: {type: string}, examples: [[vote@1, vote@2]]}
                  freed_bytes: {type: integer, minimum: 0, description: Of the project's quota}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
  /api/v1/circuits/{type}/revocation:
    parameters:
      - $ref: "#/components/parameters/Type"
    put:
      operationId: revokeCircuit
      security: [{apiKey: [register]}]
      summary: Revoke the key of a version (vote@2), also of a deleted one
      description: >-
        Applies to all versions of the project that have the same verification key, and cancels their unfinished tasks.
        Later requests for tasks, verifications, registrations of the key, its verification key or its verifier get 409
        with the reason unsafe_key. Contracts and other verifiers that already have the key still accept its proofs.

        409: the name has no version, or the circuit is built in. 400: the request has a query or a body.
      responses:
        "200": {$ref: "#/components/responses/Revocation"}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
    delete:
      operationId: undoRevocation
      security: [{apiKey: [admin]}]
      summary: Undo a revocation. Cancelled tasks stay cancelled
      responses:
        "200": {$ref: "#/components/responses/Revocation"}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
  /api/v1/circuits/{type}/current:
    parameters:
      - $ref: "#/components/parameters/Type"
    put:
      operationId: setCurrentVersion
      security: [{apiKey: [register]}]
      summary: Change the version that the name of a registered circuit refers to
      description: >-
        This usually changes the verification key, so inform everybody who verifies proofs of this circuit. The version
        must be available. An insecure key can be selected only if it has had a ceremony, such as one with only a
        beacon.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [version]
              additionalProperties: false
              properties:
                version: {type: integer, minimum: 1}
                force:
                  description: >-
                    Allow a version that moves or removes public signals, and allow a development or insecure key to
                    replace a better one
                  type: boolean
                  default: false
      responses:
        "200":
          description: The new current version
          content:
            application/json:
              schema:
                allOf:
                  - $ref: "#/components/schemas/Circuit"
                  - type: object
                    required: [previous, notice]
                    properties:
                      previous: {type: string, description: The previous current version}
                      notice: {type: string, description: What changes for verifiers of proofs}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
  /api/v1/circuits/{type}/verification_key.json:
    parameters:
      - $ref: "#/components/parameters/Type"
      - $ref: "#/components/parameters/Shape"
    get:
      operationId: getFamilyVerificationKey
      security: [{apiKey: [read]}]
      summary: Get the verification key of a circuit, or of the current version of a registered one
      responses:
        "200": {$ref: "#/components/responses/VerificationKey"}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
  /api/v1/circuits/{type}/verifier.sol:
    parameters:
      - $ref: "#/components/parameters/Type"
      - $ref: "#/components/parameters/Shape"
    get:
      operationId: getFamilyVerifier
      security: [{apiKey: [read]}]
      summary: Get the Solidity verifier of a circuit, or of the current version of a registered one
      parameters:
        - $ref: "#/components/parameters/AllowInsecureSetup"
      responses:
        "200": {$ref: "#/components/responses/Verifier"}
        "400": {$ref: "#/components/responses/Problem"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
  /api/v1/circuits/{type}/{sizes}:
    parameters:
      - $ref: "#/components/parameters/Type"
      - $ref: "#/components/parameters/Sizes"
    get:
      operationId: getCircuit
      security: [{apiKey: [read]}]
      summary: Get a circuit
      responses:
        "200":
          description: The circuit
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Circuit"}
        "404": {$ref: "#/components/responses/Problem"}
  /api/v1/circuits/{type}/{sizes}/verification_key.json:
    parameters:
      - $ref: "#/components/parameters/Type"
      - $ref: "#/components/parameters/Sizes"
    get:
      operationId: getCircuitVerificationKey
      security: [{apiKey: [read]}]
      summary: Get the circuit's verification key
      responses:
        "200": {$ref: "#/components/responses/VerificationKey"}
        "404": {$ref: "#/components/responses/Problem"}
  /api/v1/circuits/{type}/{sizes}/verifier.sol:
    parameters:
      - $ref: "#/components/parameters/Type"
      - $ref: "#/components/parameters/Sizes"
    get:
      operationId: getCircuitVerifier
      security: [{apiKey: [read]}]
      summary: Get the circuit's Solidity verifier
      parameters:
        - $ref: "#/components/parameters/AllowInsecureSetup"
      responses:
        "200": {$ref: "#/components/responses/Verifier"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
  /api/v1/keys/{digest}/verification_key.json:
    parameters:
      - $ref: "#/components/parameters/Digest"
    get:
      operationId: getVerificationKey
      security: [{apiKey: [read]}]
      summary: Get the verification key for a proving key
      responses:
        "200": {$ref: "#/components/responses/VerificationKey"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
  /api/v1/keys/{digest}/verifier.sol:
    parameters:
      - $ref: "#/components/parameters/Digest"
    get:
      operationId: getVerifier
      security: [{apiKey: [read]}]
      summary: Get the Solidity verifier for a proving key
      parameters:
        - $ref: "#/components/parameters/AllowInsecureSetup"
      responses:
        "200": {$ref: "#/components/responses/Verifier"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
  /api/v1/statistics:
    get:
      operationId: getStatistics
      security: [{apiKey: [read]}]
      summary: Get throughput, queue and latency of the project's tasks
      description: >-
        Covers a period that ends now, in at most 60 steps. The lists have one value for each step, oldest first; the
        last step is not over yet. A duration is null if no task was completed, or if the API key is not an admin's.
        After the start of a gateway, the first responses can begin later, until it has read all tasks of the period.
        Durations are rounded down to three digits. Percentiles are by nearest rank.
      parameters:
        - name: period
          in: query
          schema: {enum: [15m, 1h, 6h, 24h], default: 1h}
      responses:
        "200":
          description: The statistics
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Statistics"}
        "400": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Later"}
  /api/v1/usage:
    get:
      operationId: getUsage
      security: [{apiKey: [read]}]
      summary: What the project has used, by day and circuit
      description: >-
        A task is counted once, for the day (UTC) on which it ends. The counts remain when tasks and circuits are
        deleted. A circuit has a row for each day on which one of its tasks ended or its files were stored, oldest
        first.

        Only operators see other projects (403). They have a key from `zkp keys create --all-metrics`, or use a server
        without API keys.
      parameters:
        - name: from
          in: query
          description: The first day. By default, the period has 30 days. It can have up to 366
          schema: {type: string, format: date}
          example: "2027-01-01"
        - name: to
          in: query
          description: The last day. By default, today
          schema: {type: string, format: date}
          example: "2027-01-31"
        - name: by
          in: query
          description: With `circuit` or `project`, each version or each project has one row for the whole period
          schema: {enum: [day, circuit, project], default: day}
        - name: project
          in: query
          description: By default, the project of the API key. It cannot be combined with by=project
          schema: {type: string}
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                oneOf: [{$ref: "#/components/schemas/UsagePage"}, {$ref: "#/components/schemas/ProjectsUsagePage"}]
        "400": {$ref: "#/components/responses/Problem"}
        "403": {$ref: "#/components/responses/Problem"}
  /api/v1/cluster:
    get:
      operationId: getCluster
      security: [{apiKey: [admin]}]
      summary: Get coordinators, workers, capacity, queue, and what is wrong
      responses:
        "200":
          description: The cluster
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cluster"}
  /api/v1/api-keys:
    get:
      operationId: listApiKeys
      security: [{apiKey: [admin]}]
      summary: List the API keys of the project, also revoked ones, oldest first
      responses:
        "200":
          description: The keys, without their secrets
          content:
            application/json:
              schema:
                type: object
                required: [keys]
                properties:
                  keys: {type: array, items: {$ref: "#/components/schemas/ApiKey"}}
                  warnings: {$ref: "#/components/schemas/QueryWarnings"}
    post:
      operationId: createApiKey
      security: [{apiKey: [admin]}]
      summary: Create an API key for the project
      description: >-
        This is the only response that contains the key itself. It works at once.

        A new key has the limits of the key that creates it, or lower ones. A project can have 1,000 keys, including
        revoked ones. The operator can create further keys, and keys for other projects, with `zkp keys create`.
        409: the project has too many keys, or the server runs without API keys.
      parameters:
        - name: Idempotency-Key
          in: header
          description: >-
            For one hour, a repeated request from the same API key gets the same new key, with its secret. Later, with
            other values, or after the new key's revocation, it is an error (409).
          schema: {type: string, minLength: 1, maxLength: 255, pattern: "^[!-~]+$"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [role, label]
              additionalProperties: false
              properties:
                role: {$ref: "#/components/schemas/Role"}
                label:
                  description: Who or what the key is for. At most 100 bytes, without control characters
                  type: string
                  minLength: 1
                  maxLength: 100
                requests_per_second:
                  description: "The limit for this key at each gateway. Default: that of the creating key"
                  type: integer
                  minimum: 1
                  maximum: 1000000
                most_pending:
                  description: >-
                    The key cannot submit while so many tasks of the project are waiting. Default: that of the creating
                    key
                  type: integer
                  minimum: 1
                  maximum: 1000000
            examples:
              server:
                value: {role: submit, label: the shop's server, requests_per_second: 50}
      responses:
        "201":
          description: The new key
          headers:
            Cache-Control: {description: no-store, schema: {type: string}}
          content:
            application/json:
              schema:
                allOf:
                  - $ref: "#/components/schemas/ApiKey"
                  - type: object
                    required: [key]
                    properties:
                      key: {type: string, description: What clients send, pattern: "^zkp_[0-9a-f]{16}_[0-9a-f]{40}$"}
        "400": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
  /api/v1/api-keys/{key_id}:
    parameters:
      - name: key_id
        in: path
        required: true
        schema: {$ref: "#/components/schemas/KeyId"}
    delete:
      operationId: revokeApiKey
      security: [{apiKey: [admin]}]
      summary: Revoke an API key of the project
      description: >-
        Gateways notice the revocation within a second, or within 30 seconds if the database does not answer. It also
        ends the sessions and tokens of the key, but not the keys that it has created: /api/v1/audit-log shows them.

        A key cannot revoke itself (409), so the last admin key of a project remains. To replace it, create another one,
        and revoke the old key with the new one. The operator can revoke any key with `zkp keys revoke`.
        409 is also the answer of a server that runs without API keys.
      responses:
        "200":
          description: The revoked key
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ApiKey"}
        "404": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
  /api/v1/audit-log:
    get:
      operationId: getAuditLog
      security: [{apiKey: [admin]}]
      summary: Find out who changed the API keys, circuits and webhooks of the project, newest first
      parameters:
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema:
                type: object
                required: [entries]
                properties:
                  entries:
                    type: array
                    items:
                      type: object
                      required: [at, author, change]
                      properties:
                        at: {type: string, format: date-time}
                        author:
                          description: >-
                            "key" and the id of an API key, "operator" and a person with access to the database, or
                            "anybody" if the server runs without API keys
                          type: string
                        change: {type: string, description: For people}
                  next_cursor: {type: string, description: Missing on the last page}
                  warnings: {$ref: "#/components/schemas/QueryWarnings"}
        "400": {$ref: "#/components/responses/Problem"}
  /api/v1/tokens:
    post:
      operationId: issueToken
      security: [{apiKey: [submit]}]
      summary: Issue a short-lived token for a browser
      description: >-
        Browsers cannot keep an API key secret. The server of an application issues a token for each visitor, whose
        browser then sends its requests directly, with the private inputs. The token ends when its API key is revoked.
        Its requests also count for the limits of this key.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [circuits, origin]
              additionalProperties: false
              properties:
                circuits:
                  description: Names without versions and sizes (vote, merkle_tree)
                  type: array
                  minItems: 1
                  maxItems: 20
                  items: {type: string, minLength: 1, maxLength: 64, pattern: "^[^/@]+$"}
                origin:
                  description: Of the pages that may use the token. It must be on the list --cors-origin of the gateway
                  type: string
                visitor:
                  description: >-
                    The application's id for this visitor. Tokens of one visitor share their Idempotency-Keys, so a page
                    that was loaded again gets the task that it had submitted before. Default: a new random id
                  type: string
                  minLength: 1
                  maxLength: 71
                duration_s: {type: integer, minimum: 1, maximum: 3600, default: 600}
                most_requests_per_second: {type: integer, minimum: 1, maximum: 1000, default: 5}
                most_request_kib:
                  description: >-
                    The largest request, in KiB. A share of a witness (private proving) has 32 bytes for each wire. The
                    gateway's own limits remain
                  type: integer
                  minimum: 1
                  maximum: 1048576
                  default: 256
      responses:
        "201":
          description: The token
          content:
            application/json:
              schema:
                type: object
                required: [token, expires_at]
                properties:
                  token: {type: string}
                  expires_at: {type: string, format: date-time}
        "400": {$ref: "#/components/responses/Problem"}
        "415": {$ref: "#/components/responses/Problem"}
        "422": {$ref: "#/components/responses/Problem"}
  /api/v1/session:
    get:
      operationId: getSession
      security: [{apiKey: [read]}]
      summary: Find out who you are, and what you may do
      responses:
        "200":
          description: The sender of this request
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
    post:
      operationId: logIn
      security: [{apiKey: [read]}]
      summary: Exchange an API key for a session of the dashboard
      description: >-
        The session is in a cookie, which browsers then send instead of the API key. It ends after 12 hours, with a
        logout, or when the key is revoked.
      responses:
        "201":
          description: What the key allows
          headers:
            Set-Cookie: {description: The session, schema: {type: string}}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Session"}
        "403": {$ref: "#/components/responses/Problem"}
        "409": {$ref: "#/components/responses/Problem"}
    delete:
      operationId: logOut
      security: []
      summary: End the session on all gateways, and delete its cookie
      description: Without a valid session, this only deletes the cookie. After an error, the session goes on.
      responses:
        "200":
          description: The session has ended
          headers:
            Set-Cookie: {description: An empty cookie, schema: {type: string}}
          content:
            application/json:
              schema: {type: object}
        "409": {$ref: "#/components/responses/Problem"}
        "503": {$ref: "#/components/responses/Later"}
  /health:
    get:
      operationId: getHealth
      security: []
      summary: Check that the gateway is running
      responses:
        "200":
          description: The gateway is running
          content:
            application/json:
              schema:
                type: object
                required: [status, service, version]
                properties:
                  status: {const: healthy}
                  service: {const: zkp-api-gateway}
                  version: {type: string}
  /ready:
    get:
      operationId: getReady
      security: []
      summary: Check that the store is reachable and that there is a leader
      responses:
        "200":
          description: The store is reachable, and there is a leader that can use it
          content:
            application/json:
              schema:
                type: object
                required: [status, store, leader_id]
                properties:
                  status: {const: ready}
                  store: {const: reachable}
                  leader_id: {type: string}
        "503": {$ref: "#/components/responses/Later"}
  /metrics:
    get:
      operationId: getMetrics
      security: [{apiKey: [admin]}]
      summary: Get metrics in the text format of Prometheus
      description: >-
        They are the usage of the key's project. A key with all_metrics, of any role, gets those of the network and of
        all projects.

        The usage is in zkp_usage_tasks_total, zkp_usage_worker_seconds_total and zkp_usage_input_bytes_total, by
        project and circuit, and in zkp_usage_stored_bytes, by project. These cover the 500 circuits that were used
        last, and the 500 projects that store most.
      responses:
        "200":
          description: The metrics
          content:
            text/plain:
              schema: {type: string}
  /:
    get:
      operationId: getRoot
      security: []
      summary: Get the dashboard (browsers) or the version (other clients)
      responses:
        "200":
          description: The dashboard if the Accept header contains text/html, otherwise the version
          content:
            application/json:
              schema:
                type: object
                required: [service, version]
                properties:
                  service: {const: zkp-api-gateway}
                  version: {type: string}
            text/html:
              schema: {type: string}
        "304": {$ref: "#/components/responses/NotModified"}
  /assets/{file}:
    parameters:
      - name: file
        in: path
        required: true
        schema: {type: string}
        example: app.js
    get:
      operationId: getAsset
      security: []
      summary: Get a file of the dashboard
      responses:
        "200":
          description: The file
          content:
            text/javascript:
              schema: {type: string}
            text/css:
              schema: {type: string}
            image/svg+xml:
              schema: {type: string}
        "304": {$ref: "#/components/responses/NotModified"}
        "404": {$ref: "#/components/responses/Problem"}
  /docs:
    get:
      operationId: redirectToDocumentation
      security: []
      summary: Go to the front page of the documentation
      responses:
        "308":
          description: To /docs/
          headers:
            Location: {description: The front page, schema: {type: string}}
          content:
            text/plain:
              schema: {type: string}
  /docs/:
    get:
      operationId: getDocumentation
      security: []
      summary: Get the front page of the documentation
      responses:
        "200":
          description: The page
          content:
            text/html:
              schema: {type: string}
        "304": {$ref: "#/components/responses/NotModified"}
  /docs/{page}:
    parameters:
      - name: page
        in: path
        required: true
        schema: {type: string}
        example: troubleshooting.html
    get:
      operationId: getDocumentationPage
      security: []
      summary: Get a page or another file of the documentation
      responses:
        "200":
          description: The file
          content:
            text/html:
              schema: {type: string}
            text/css:
              schema: {type: string}
            text/javascript:
              schema: {type: string}
            image/png:
              schema: {type: string, format: binary}
            application/json:
              schema: {type: object}
            application/wasm:
              schema: {type: string, format: binary}
            application/octet-stream:
              schema: {type: string, format: binary}
        "304": {$ref: "#/components/responses/NotModified"}
        "404": {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    apiKey:
      type: http
      scheme: bearer
      bearerFormat: zkp_ID_SECRET
      description: >-
        An API key, which `zkp keys create` prints. It belongs to a project and has a role: read, submit, register or
        admin. Each role includes the ones before it. Operations list the role that they need.
    browserToken:
      type: http
      scheme: bearer
      description: >-
        A token from /api/v1/tokens, for the browsers of an application's visitors. It allows requests from pages of one
        origin, for some circuits, and only to submit tasks and to get them by their ids. Tasks can have 256 KiB, or
        as much as the token says, and no options or labels.
  parameters:
    AllowInsecureSetup:
      name: allow_insecure_setup
      in: query
      description: For tests, answer although proofs can be forged with the key, instead of 409 (unsafe_key)
      schema: {type: boolean, default: false}
    Wait:
      name: wait
      in: query
      description: Wait for the end of tasks, but at most this long ("30s", "500ms"; maximum 60s).
      schema: {type: string, pattern: "^[0-9]+(s|ms)$"}
      example: 30s
    Limit:
      name: limit
      in: query
      description: The size of a page
      schema: {type: integer, minimum: 1, maximum: 200, default: 50}
    Cursor:
      name: cursor
      in: query
      description: next_cursor of the previous page
      schema: {type: string}
    Label:
      name: label
      in: query
      description: KEY=VALUE. It can be repeated 16 times, and a task must have all of these labels
      schema: {type: array, maxItems: 16, items: {type: string}}
      example: [order=42]
    StreamCursor:
      name: cursor
      in: query
      description: Where to continue, from an earlier response for this project. It takes precedence over `from`
      schema: {type: string}
    From:
      name: from
      in: query
      description: Where to begin without a cursor
      schema: {enum: [oldest, now], default: oldest}
    StreamCircuit:
      name: circuit_type
      in: query
      description: Only tasks of this circuit, without version and sizes
      schema: {type: string}
    StreamStatus:
      name: status
      in: query
      schema: {enum: [completed, failed, cancelled]}
    WebhookId:
      name: webhook_id
      in: path
      required: true
      schema: {type: string}
    Id:
      name: id
      in: path
      required: true
      schema: {type: string, format: uuid}
    Type:
      name: type
      in: path
      required: true
      description: The name of a family, or the full id of a circuit with the slash encoded as %2F.
      schema: {type: string}
      example: merkle_tree
    Shape:
      name: shape
      in: query
      description: Sizes ("3,2") or a full id ("merkle_tree/3,2").
      schema: {type: string}
      example: "3,2"
    Sizes:
      name: sizes
      in: path
      required: true
      description: The sizes in the circuit's id, such as "3,2".
      schema: {type: string}
      example: "3,2"
    Digest:
      name: digest
      in: path
      required: true
      description: SHA-256 of the .zkey.
      schema: {$ref: "#/components/schemas/Digest"}
  responses:
    Revocation:
      description: The state of the key
      content:
        application/json:
          schema:
            type: object
            required: [revoked, key_digest, circuits, cancelled_tasks]
            additionalProperties: false
            properties:
              revoked: {type: boolean}
              key_digest: {$ref: "#/components/schemas/Digest"}
              circuits: {type: array, items: {type: string}, description: The versions that have this key}
              cancelled_tasks: {type: integer, minimum: 0}
    Problem:
      description: The error
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Later:
      description: Temporarily unavailable. Retry after the given time
      headers:
        Retry-After: {description: Seconds, schema: {type: integer}}
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    LostCursor:
      description: >-
        The stream cannot continue at the cursor. The type urn:zkp:problem:cursor_expired means that the next tasks were
        deleted. urn:zkp:problem:database_restored means that the database went back to a backup, so tasks can be lost
        or end again
      content:
        application/problem+json:
          schema:
            allOf:
              - $ref: "#/components/schemas/Problem"
              - type: object
                required: [next_cursor]
                properties:
                  next_cursor:
                    description: Skips no task that still exists. After a restore, tasks can come again
                    type: string
    Webhook:
      description: The webhook
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Webhook"}
    WebhookWithSecret:
      description: >-
        The webhook with its new secret, which no other response contains. A repetition of the request lacks the secret
        after an hour, or once the secret has been replaced
      headers:
        Cache-Control: {description: no-store, schema: {type: string}}
      content:
        application/json:
          schema:
            allOf:
              - $ref: "#/components/schemas/Webhook"
              - type: object
                properties:
                  secret: {type: string, pattern: "^whsec_[A-Za-z0-9+/]{43}=$"}
    NotModified:
      description: The browser has this file. It has sent the file's ETag in If-None-Match
    VerificationKey:
      description: >-
        The verification key in the format of snarkjs. If it is insecure and its points do not show that, it has the
        member anyone_can_forge_proofs, for which zkp and its libraries refuse it
      content:
        application/json:
          schema: {type: object}
    Verifier:
      description: >-
        A Solidity contract with the function verifyProof. A development key, which all built-in circuits have, or an
        insecure one needs allow_insecure_setup
      content:
        text/plain:
          schema: {type: string}
  schemas:
    Digest: {type: string, pattern: "^sha256:[0-9a-f]{64}$"}
    Status: {enum: [pending, assigned, running, completed, failed, cancelled]}
    Element:
      description: >-
        A value for a built-in circuit. A decimal or 0x-hexadecimal number must be below the modulus. Other spellings of
        numbers, such as "-1" or "1,000", are refused. Any other text is hashed (the first 31 bytes of SHA-256). JSON
        numbers must be integers; they may have any size.
      oneOf:
        - {type: string}
        - {type: integer, minimum: 0}
    ProofRequest:
      type: object
      required: [circuit_type]
      additionalProperties: false
      properties:
        circuit_type:
          type: string
          minLength: 1
          maxLength: 71
          description: >-
            A built-in family, or a registered circuit: its name (vote), a version (vote@2), or the SHA-256 of its key
            (sha256:...)
        public_inputs: {type: array, items: {$ref: "#/components/schemas/Element"}}
        private_inputs: {type: array, items: {$ref: "#/components/schemas/Element"}}
        inputs:
          description: >-
            Inputs by name, instead of public_inputs and private_inputs. For a registered circuit, this is circom's
            input.json: integers as numbers or strings, booleans, (nested) lists, and buses as
            objects (docs/guides/circuits.md#inputs).
          type: object
          additionalProperties:
            oneOf: [{type: string}, {type: integer}, {type: boolean}, {type: array}, {type: object}]
        upload_id:
          type: string
          format: uuid
          description: >-
            Instead of inputs: the complete upload of a witness or a share. The task gets this id, and a repeated
            request returns it. Not in a batch
        options: {$ref: "#/components/schemas/Options"}
        labels: {$ref: "#/components/schemas/Labels"}
        timing: {$ref: "#/components/schemas/NeededTiming"}
        reduce_inputs:
          description: For a registered circuit, take a magnitude of r or more modulo r, instead of refusing it (422)
          type: boolean
          default: false
    NeededTiming:
      description: >-
        A new task is refused (409, with the pointer /timing) unless its circuit is registered and has this timing now.
        An accepted task follows later changes of that timing. A request with a token can have it too
      enum: [uniform]
    Labels:
      description: >-
        Up to 16 texts by which tasks can be found. They are stored unencrypted, and cannot be changed. A key has 1 to
        63 letters, digits and `_-./:`. A value has at most 256 bytes, and no control characters. A request with a token
        cannot have labels (403)
      type: object
      maxProperties: 16
      propertyNames: {pattern: "^[A-Za-z0-9_./:-]{1,63}$"}
      additionalProperties: {type: string, maxLength: 256}
      examples: [{order: "42"}]
    Remaining:
      description: The tasks that have not ended, or whose results did not fit into the 4 MiB of this response
      type: array
      items: {type: string, format: uuid}
    QueryWarnings:
      description: The first 20 query parameters that were ignored, because they are unknown or repeated
      type: array
      items:
        type: object
        required: [parameter, detail]
        properties:
          parameter: {type: string}
          detail: {type: string, description: "For people. It names the similar parameter, if there is one"}
    EventTypes:
      description: By default, all three
      type: array
      minItems: 1
      items: {enum: [task.completed, task.failed, task.cancelled]}
    Webhook:
      type: object
      required: [webhook_id, url, event_types, state, backlog, retrying, delivered, expired, created_at]
      properties:
        webhook_id: {type: string}
        url: {type: string}
        event_types: {$ref: "#/components/schemas/EventTypes"}
        circuit_type: {type: string}
        labels: {$ref: "#/components/schemas/Labels"}
        state:
          description: >-
            failing: the latest delivery has failed. In the last four states, nothing is sent.
            disabled: the receiver has answered 410. not_allowed: the operator no longer allows the URL.
            needs_new_secret: the operator has replaced the gateways' key, so rotate the secret.
            restored: the database was restored from a dump, so check the webhook and resume it
          enum: [active, failing, disabled, not_allowed, needs_new_secret, restored]
        backlog:
          description: The tasks that are not delivered yet, with those that the filters have yet to leave out
          type: integer
          minimum: 0
        retrying: {type: integer, minimum: 0, description: Those of the backlog whose delivery failed or is slow}
        delivered: {type: integer, minimum: 0}
        expired: {type: integer, minimum: 0, description: The tasks that were deleted before they could be delivered}
        last_delivered_at: {type: string, format: date-time}
        last_error:
          type: object
          required: [at, message]
          properties:
            at: {type: string, format: date-time}
            message: {type: string, description: "The status of the answer, or why there was none"}
        next_retry_at: {type: string, format: date-time}
        created_at: {type: string, format: date-time}
    UploadKind:
      enum: [witness, share, zkey, r1cs, wasm, sym]
    Upload:
      type: object
      required: [upload_id, kind, size_bytes, part_bytes, missing_parts, expires_at]
      properties:
        upload_id: {type: string, format: uuid}
        kind: {$ref: "#/components/schemas/UploadKind"}
        circuit: {type: string, description: "For which a witness or a share is (vote@2)"}
        size_bytes: {type: integer}
        part_bytes: {type: integer, description: "The size of all parts but the last: 4 MiB"}
        missing_parts: {type: array, items: {type: integer}}
        expires_at: {type: string, format: date-time}
    WitnessRequest:
      description: >-
        A task with a witness that the client has calculated, or with a share of it (docs/PRIVATE_PROVING.md). Above
        32 MiB, it must follow the task, and must not be compressed
      type: object
      required: [task]
      additionalProperties: false
      properties:
        task:
          type: object
          required: [circuit_type]
          additionalProperties: false
          properties:
            circuit_type: {type: string, description: "A registered circuit, or a built-in one's id (merkle_tree/3,2)"}
            options: {$ref: "#/components/schemas/Options"}
            labels: {$ref: "#/components/schemas/Labels"}
            timing: {$ref: "#/components/schemas/NeededTiming"}
        witness: {type: string, format: binary, description: A witness (.wtns) that satisfies the circuit}
        share:
          type: string
          format: binary
          description: "Instead of the witness: a share, encrypted for the workers. Only for groth16"
    Options:
      type: object
      additionalProperties: false
      properties:
        priority: {type: integer, minimum: 0, maximum: 9, default: 5}
        deadline_s: {type: integer, minimum: 1, maximum: 2592000}
        max_attempts: {type: integer, minimum: 1, maximum: 10, default: 3}
    Proof:
      description: The proof in the format of snarkjs. `protocol` is the proof system of the circuit's key
      oneOf:
        - $ref: "#/components/schemas/Groth16Proof"
        - $ref: "#/components/schemas/PlonkProof"
        - $ref: "#/components/schemas/FflonkProof"
    ProofSystem:
      description: That of the key (.zkey). Built-in circuits have groth16
      enum: [groth16, plonk, fflonk]
    Curve:
      description: That of the key, as snarkjs names it. Built-in circuits have bn128, which is BN254
      enum: [bn128, bls12381]
    Groth16Proof:
      type: object
      required: [pi_a, pi_b, pi_c, protocol]
      properties:
        pi_a: {type: array, items: {type: string}}
        pi_b: {type: array, items: {type: array, items: {type: string}}}
        pi_c: {type: array, items: {type: string}}
        protocol: {const: groth16}
        curve: {type: string}
    PlonkProof:
      type: object
      required: [A, B, C, Z, T1, T2, T3, Wxi, Wxiw, eval_a, eval_b, eval_c, eval_s1, eval_s2, eval_zw, protocol]
      properties:
        A: {type: array, items: {type: string}}
        B: {type: array, items: {type: string}}
        C: {type: array, items: {type: string}}
        Z: {type: array, items: {type: string}}
        T1: {type: array, items: {type: string}}
        T2: {type: array, items: {type: string}}
        T3: {type: array, items: {type: string}}
        Wxi: {type: array, items: {type: string}}
        Wxiw: {type: array, items: {type: string}}
        eval_a: {type: string}
        eval_b: {type: string}
        eval_c: {type: string}
        eval_s1: {type: string}
        eval_s2: {type: string}
        eval_zw: {type: string}
        protocol: {const: plonk}
        curve: {type: string}
    FflonkProof:
      type: object
      required: [polynomials, evaluations, protocol]
      properties:
        polynomials: {type: object, description: "The points C1, C2, W1 and W2, each a list of three numbers"}
        evaluations:
          type: object
          description: The numbers ql, qr, qm, qo, qc, s1, s2, s3, a, b, c, z, zw, t1w, t2w and inv
        protocol: {const: fflonk}
        curve: {type: string}
    Task:
      description: >-
        Fields without a value yet are missing. The times of a task can reveal its inputs, unless it has completed with
        the timing uniform and without witness_time_varies. Only admins and the API key that has submitted it see such
        times. For other keys, it lacks assigned_at, started_at, queue_ms, prove_ms, stages with key_prepared and
        references_used, the times in its history, and its receipt. Its completed_at and expires_at then count only
        whole minutes from created_at.
      type: object
      required: [task_id, status, circuit_type, circuit, attempts, progress, created_at]
      properties:
        task_id: {type: string, format: uuid}
        status: {$ref: "#/components/schemas/Status"}
        circuit_type: {type: string}
        circuit:
          type: string
          description: >-
            The circuit of the proof: a version of a registered circuit (vote@1), or a built-in circuit with its sizes
            (merkle_tree/3,2). Use this name to verify the proof
        result:
          type: object
          required: [verified]
          properties:
            proof: {$ref: "#/components/schemas/Proof"}
            public_signals: {type: array, items: {type: string}}
            named_signals:
              description: >-
                The same values by their names, such as root or path[2]. Only if the circuit was registered with its
                .sym
              type: object
              additionalProperties: {type: string}
            answer:
              description: Instead of a proof, the encrypted answer to a share, in base64. Only the client can check it
              type: string
            verified:
              description: >-
                The coordinator has verified the proof. False for a share, with key_revoked or key_insecure, and while
                the key waits to be checked again after an upgrade
              type: boolean
            receipt:
              type: string
              description: >-
                What the worker states about the proof, signed with its key: a JWS in compact form. Missing if it has no
                such key. `zkp receipt verify` checks it
        error:
          type: object
          required: [code, message, advice]
          properties:
            code:
              enum: [invalid_input, unsatisfied, witness_error, wrong_constraints,
                     deadline_exceeded, attempts_exhausted,
                     out_of_memory, internal, cancelled]
            reason: {$ref: "#/components/schemas/Reason"}
            subject: {$ref: "#/components/schemas/Subject"}
            message: {type: string}
            advice: {type: string, description: "What to do about it, in one sentence"}
        key_revoked:
          const: true
          description: >-
            The key is now revoked. A completed task then has a warning, and a cancelled one an error
        key_insecure:
          const: true
          description: Everybody can forge proofs with the key of this completed task, which then has a warning
        waiting:
          description: Why a pending task has no worker. Missing in lists, and after a submission that does not wait
          type: object
          required: [code, message]
          properties:
            code:
              description: >-
                The first three pass by themselves. The others can last until the deadline.
                queued: the slots are busy, or the project has reached its limit of slots.
                no_key: a worker is making the key of a built-in circuit.
                retry: an attempt has failed, and the next one follows after a pause.
                no_leader, no_worker: the cluster has no leader, or no worker.
                needs_proof_system: no worker knows the circuit's proof system.
                needs_more_memory: no worker is large enough.
                declined: a worker has stalled, lacks the key of the inputs, has a full disk, or knows another key of
                the circuit, and its log says which. The task is offered again at least every five minutes.
                storage_unable: the object storage is down, is slow, or lacks a file
              enum: [queued, no_key, retry, no_leader, no_worker, needs_proof_system, needs_more_memory, declined,
                     storage_unable]
            message: {type: string}
        warnings:
          description: >-
            About a revoked or insecure key. The answer to a submission also has the first 20 inputs that may not be
            what was meant, such as reduced ones
          type: array
          items: {$ref: "#/components/schemas/Detail"}
        history:
          description: The attempts to make the proof, oldest first. Missing in lists of tasks
          type: array
          items: {$ref: "#/components/schemas/Attempt"}
        labels: {$ref: "#/components/schemas/Labels"}
        trace_id: {type: string, pattern: "^[0-9a-f]{32}$", description: "From the traceparent, or a new one"}
        circuit_digest: {$ref: "#/components/schemas/Digest"}
        verification_key: {type: string, description: URL of the verification key}
        worker_id: {type: string}
        attempts: {type: integer, minimum: 0}
        progress: {type: number, minimum: 0, maximum: 1}
        created_at: {type: string, format: date-time}
        assigned_at: {type: string, format: date-time}
        started_at: {type: string, format: date-time}
        completed_at: {type: string, format: date-time, description: "When the task completed, failed or was cancelled"}
        expires_at:
          type: string
          format: date-time
          description: From then on, the network may delete this finished task and its proof
        queue_ms: {type: integer, minimum: 0}
        prove_ms: {type: integer, minimum: 0}
        stages:
          description: >-
            Where the time of a completed task went. Like the next two members, it comes with `history`, and is missing
            for tasks of data format 4 or earlier
          type: object
          required: [waiting_ms, key_ms, program_ms, witness_ms, proof_ms, verification_ms, storing_ms]
          properties:
            waiting_ms: {type: number, minimum: 0, description: Until the attempt that made the proof began}
            key_ms: {type: number, minimum: 0, description: The worker downloaded and loaded the key}
            program_ms: {type: number, minimum: 0, description: The same for the witness program}
            witness_ms: {type: number, minimum: 0}
            proof_ms: {type: number, minimum: 0}
            verification_ms: {type: number, minimum: 0, description: The worker verified its proof}
            storing_ms: {type: number, minimum: 0, description: "The proof went to the leader, which verified it too"}
        key_prepared: {type: boolean, description: The worker had a prepared key}
        references_used: {type: boolean, description: That key was prepared with the circuit's references}
        timing:
          description: The proof was made with it. Tasks of data format 5 or earlier can lack it
          $ref: "#/components/schemas/Timing"
        witness_time_varies:
          type: boolean
          description: >-
            Only with the timing uniform. If true, the time of the witness can still depend on the inputs
        witness_time_warning:
          type: string
          description: Why witness_time_varies is true, with the template. Only a task with its history has it
    Timing:
      description: >-
        How much the time of a proof may reveal about private inputs. uniform: the work is the same for all inputs,
        unless that of the witness program depends on them, of which `zkp circuit add` and the workers' logs warn.
        fastest: a single time can reveal them
      enum: [uniform, fastest]
    Attempt:
      type: object
      required: [attempt]
      properties:
        attempt: {type: integer, minimum: 1}
        worker_id: {type: string, description: Missing if the attempt ended before a worker got it}
        assigned_at: {type: string, format: date-time}
        started_at: {type: string, format: date-time}
        ended_at: {type: string, format: date-time}
        outcome:
          description: >-
            Missing until the attempt ends. released: the worker was lost, stopped or busy, and the task waited for
            another one. superseded: another attempt completed the task. declined: the worker stalled, or lacked a key,
            disk space or object storage.
            The other values are those of `status` and of `code`
          enum: [completed, cancelled, released, superseded, declined, invalid_input, unsatisfied, witness_error,
                 wrong_constraints,
                 deadline_exceeded, attempts_exhausted, out_of_memory, internal]
    BatchResults:
      type: object
      required: [accepted, refused, results]
      additionalProperties: false
      properties:
        accepted: {type: integer, minimum: 0}
        refused: {type: integer, minimum: 0}
        results:
          description: One for each task, in their order. Pointers begin with /tasks/INDEX
          type: array
          items:
            type: object
            minProperties: 1
            maxProperties: 1
            additionalProperties: false
            properties:
              task: {$ref: "#/components/schemas/Task", description: "No `history`; `result` only after `wait`"}
              problem: {$ref: "#/components/schemas/Problem"}
        remaining: {$ref: "#/components/schemas/Remaining", description: Only with `wait`}
    Usage:
      type: object
      required: [proofs, failed, cancelled, worker_seconds, input_bytes]
      properties:
        proofs: {type: integer, minimum: 0, description: Completed tasks}
        failed: {type: integer, minimum: 0}
        cancelled: {type: integer, minimum: 0}
        worker_seconds:
          description: >-
            The time from the start of each attempt to its end, also if it failed or its worker was lost, plus the CPU
            time of preparing keys and saving unrolled programs. Declined attempts, attempts that are cancelled within
            half a second, and making the key of a built-in circuit do not count. It is rounded down to whole minutes
            unless the API key is an admin's
          type: number
          minimum: 0
        input_bytes:
          description: Of encrypted inputs and witnesses, whose sizes do not depend on their values
          type: integer
          minimum: 0
    UsagePage:
      type: object
      required: [project, from, to, complete, stored_bytes, most_stored_bytes, total, usage]
      properties:
        project: {type: string}
        from: {type: string, format: date}
        to: {type: string, format: date}
        complete:
          type: boolean
          description: False while tasks that have ended are not counted yet, as after an upgrade
        stored_bytes: {type: integer, minimum: 0, description: "Of the project's circuits now. Each file counts once"}
        most_stored_bytes: {type: integer, minimum: 0, description: The quota}
        total: {$ref: "#/components/schemas/Usage", description: Of all pages}
        usage:
          type: array
          items:
            allOf: [{$ref: "#/components/schemas/Usage"}]
            type: object
            required: [circuit, circuit_type, deleted, stored_bytes]
            properties:
              day: {type: string, format: date, description: Missing with by=circuit}
              circuit: {type: string, examples: [vote@2, "merkle_tree/3,2"]}
              circuit_type: {type: string}
              deleted: {type: boolean, description: Whether the version has been deleted by now}
              key_revoked: {const: true, description: "Only with by=circuit, if the version's key is revoked"}
              key_insecure: {const: true, description: "Only with by=circuit, if everybody can forge proofs with it"}
              stored_bytes:
                description: >-
                  The size of this version's files, also those that it shares with others, on each day from its
                  registration to its deletion. Its latest references count for all these days, so changing them also
                  changes past rows. 0 for a built-in circuit
                type: integer
                minimum: 0
        next_cursor: {type: string, description: Missing on the last page}
        warnings: {$ref: "#/components/schemas/QueryWarnings"}
    ProjectsUsagePage:
      description: The projects that have files now or usage in the period, by name
      type: object
      required: [from, to, complete, stored_bytes, total, projects]
      properties:
        from: {type: string, format: date}
        to: {type: string, format: date}
        complete: {type: boolean, description: As in a UsagePage}
        stored_bytes: {type: integer, minimum: 0, description: The sum of all projects now}
        total: {$ref: "#/components/schemas/Usage", description: Of all pages}
        projects:
          type: array
          items:
            allOf: [{$ref: "#/components/schemas/Usage"}]
            type: object
            required: [project, stored_bytes]
            properties:
              project: {type: string}
              stored_bytes: {type: integer, minimum: 0, description: Of the project's circuits now}
        next_cursor: {type: string, description: Missing on the last page}
        warnings: {$ref: "#/components/schemas/QueryWarnings"}
    TaskPage:
      type: object
      required: [tasks]
      properties:
        tasks: {type: array, items: {$ref: "#/components/schemas/Task"}}
        next_cursor: {type: string, description: Missing on the last page}
        warnings: {$ref: "#/components/schemas/QueryWarnings"}
    VerifyRequest:
      type: object
      required: [circuit_type, proof, public_signals]
      additionalProperties: false
      properties:
        strict:
          type: boolean
          default: false
          description: >-
            A public signal must be a string of decimal digits without leading zeros, or an integer (otherwise 422), so
            that a nullifier has only one text. With this option, it must be such a string.
        lenient: {type: boolean, default: false, description: 'Accept "033" and "0x21" as the signal 33'}
        allow_insecure_setup: {type: boolean, default: false, description: The same as the parameter of this name}
        circuit_type:
          description: >-
            The name of a registered circuit, or the field `circuit` of a task. For a built-in circuit, the sizes are
            required (merkle_tree/3,2), because a proof for a different size proves a different statement.
          type: string
        proof:
          description: Of the circuit's proof system, in any form that snarkjs verifies (docs/guides/circuits.md#inputs)
          oneOf:
            - type: object
              required: [pi_a, pi_b, pi_c]
              properties:
                pi_a: {$ref: "#/components/schemas/Integers"}
                pi_b: {type: array, items: {$ref: "#/components/schemas/Integers"}}
                pi_c: {$ref: "#/components/schemas/Integers"}
                protocol: {type: string, description: Ignored}
                curve: {type: string, description: Ignored}
            - $ref: "#/components/schemas/PlonkProof"
            - $ref: "#/components/schemas/FflonkProof"
        public_signals: {$ref: "#/components/schemas/Integers"}
    Integers:
      description: Decimal or 0x-hexadecimal numbers below the modulus of their field. They are not reduced
      type: array
      items:
        oneOf: [{type: string}, {type: integer, minimum: 0}]
    Verdict:
      type: object
      required: [verified, circuit, reason]
      properties:
        verified: {type: boolean}
        circuit: {type: string, description: "The circuit whose key was used, such as vote@1"}
        proof_system: {$ref: "#/components/schemas/ProofSystem"}
        curve: {$ref: "#/components/schemas/Curve"}
        reason: {type: string}
        key_warnings: {$ref: "#/components/schemas/KeyWarnings"}
    KeyWarnings:
      description: Why somebody could forge proofs or read secrets from them. Missing if no reason is known
      type: array
      items: {type: string}
    Family:
      type: object
      required: [circuit_type, statement, public_signals, inputs, example]
      properties:
        circuit_type: {type: string}
        statement: {type: string}
        public_signals: {type: array, items: {type: string}}
        inputs:
          type: array
          items:
            type: object
            required: [name, private, list, optional, description]
            properties:
              name: {type: string}
              private: {type: boolean}
              list: {type: boolean}
              optional: {type: boolean}
              description: {type: string}
        example:
          type: object
          required: [circuit, constraint_count]
          properties:
            circuit: {type: string}
            constraint_count: {type: integer}
        circuits:
          description: >-
            Its circuits with other sizes, or at most the latest 100 of them, oldest first
          type: array
          items: {$ref: "#/components/schemas/Circuit"}
    Circuit:
      type: object
      required: [circuit, ready]
      properties:
        circuit: {type: string}
        ready: {type: boolean, description: "Whether there is a key"}
        circuit_type: {type: string, description: Only for registered circuits}
        current:
          type: boolean
          description: Only for registered circuits. Whether the name without a version refers to this one
        status:
          enum: [trial, available, rejected, revoked]
          description: >-
            Only for registered circuits. trial: no proof with its key has been verified yet. available: a proof has
            been verified. rejected: no proof has been verified, and a task failed after three or more attempts.
            revoked: the network neither proves nor verifies with its key
        versions:
          description: Only for registered circuits. At most the latest 100, oldest first.
          type: array
          items: {type: string}
        input_schema:
          type: object
          description: >-
            Only for registered circuits, and not in lists of circuits. A JSON Schema of the inputs. Numbers must be
            from 0 to r - 1, where r is the order of the curve's scalar field. -x means r - x, and other numbers
            need reduce_inputs. Lists may also be nested in another way, as in snarkjs. The witness program contains
            only hashes of the names. The names and dimensions come from the first registration with an example or a
            .sym file, and are then final. Until then, the names come from the first task whose inputs fit; before this
            task, there is only a description. For circuits with more than 1024 inputs, the schema allows any object,
            and only the witness program checks the inputs.
        trial_task: {type: string, format: uuid, description: The task for the example inputs}
        trial_problem: {type: string, description: Why no task could be created for the example inputs}
        failure: {type: string, description: "Why the last setup or task failed"}
        failed_task:
          description: Only for registered circuits on trial. The latest failed task
          $ref: "#/components/schemas/Task"
        proof_system: {$ref: "#/components/schemas/ProofSystem"}
        curve: {$ref: "#/components/schemas/Curve"}
        constraint_count: {type: integer}
        public_signals:
          description: >-
            The names of the public signals, in the order of a proof. Only if the circuit was registered with its .sym,
            and not in lists
          type: array
          items: {type: string}
        circuit_digest:
          description: Of the constraint system. Missing if the circuit was registered without it
          $ref: "#/components/schemas/Digest"
        key_digest: {$ref: "#/components/schemas/Digest"}
        program_digest: {$ref: "#/components/schemas/Digest"}
        timing: {$ref: "#/components/schemas/Timing", description: Only for registered circuits}
        has_references:
          type: boolean
          description: Only for registered circuits
        warnings:
          description: >-
            Only in the answer to a registration. The first 20 values of references that may be mistakes. If the version
            has the timing fastest, a last one with the pointer /timing says what its times reveal
          type: array
          items: {$ref: "#/components/schemas/Detail"}
        references_digest:
          description: Of the file that holds all references. Missing if the circuit has none
          $ref: "#/components/schemas/Digest"
        not_checked:
          type: string
          description: What the network could not check, such as the constraint system if the registration had none
        setup:
          enum: [verified, contributed, development, insecure]
          description: >-
            Who could forge proofs with this key.
            verified: nobody, if at least one contributor to the ceremony has deleted their secret; the ceremony was
            verified against powers of tau that the operator trusts.
            contributed: the same, but only the file itself shows that there were contributors.
            For plonk and fflonk, the ceremony is that of the powers of tau.
            development: whoever made the key. A key of arkworks records no ceremony, and so has this label.
            insecure: everybody, also with only a beacon or with unsafe powers of tau.
        key_warnings:
          description: Only for one registered circuit, not in lists
          $ref: "#/components/schemas/KeyWarnings"
        verification_key: {type: string}
        verifier: {type: string}
    Role:
      description: "What an API key allows. Each role includes the ones before it"
      enum: [read, submit, register, admin]
    KeyId: {type: string, pattern: "^[0-9a-f]{16}$"}
    ApiKey:
      type: object
      required: [id, role, label, created_at]
      properties:
        id: {$ref: "#/components/schemas/KeyId"}
        role: {$ref: "#/components/schemas/Role"}
        label: {type: string, description: Who or what the key is for}
        requests_per_second: {type: integer, description: The limit at each gateway. Missing if there is none}
        most_pending:
          type: integer
          description: >-
            The key cannot submit while so many tasks of the project are waiting. Missing if there is no such limit
        all_metrics: {type: boolean, description: "Present only for a key from `zkp keys create --all-metrics`"}
        created_at: {type: string, format: date-time}
        revoked_at: {type: string, format: date-time}
    Session:
      type: object
      required: [project, role, session]
      properties:
        project: {type: string}
        role: {$ref: "#/components/schemas/Role"}
        key_id:
          description: The id of the API key. Missing if the server runs without API keys
          $ref: "#/components/schemas/KeyId"
        session: {type: boolean, description: "Whether there is a session of the dashboard, which can be ended"}
        all_metrics: {const: true, description: "Only for an operator, who sees the usage of all projects"}
    Series:
      type: array
      maxItems: 60
      items: {type: integer, minimum: 0}
    DurationSeries:
      description: In ms
      type: array
      maxItems: 60
      items: {type: [integer, "null"], minimum: 0}
    Statistics:
      type: object
      required: [from, to, step_s, submitted, completed, failed, pending, latency_ms, circuits]
      properties:
        from: {type: string, format: date-time, description: The start of the first step}
        to: {type: string, format: date-time, description: The time of these statistics}
        step_s: {type: integer}
        submitted: {$ref: "#/components/schemas/Series"}
        completed: {$ref: "#/components/schemas/Series"}
        failed: {$ref: "#/components/schemas/Series"}
        pending:
          description: >-
            Tasks that waited at the end of the step. A task with several attempts counts until the last one has started
          $ref: "#/components/schemas/Series"
        latency_ms:
          description: From submission until completion, by the step of the completion
          type: object
          required: [p50, p95]
          properties:
            p50: {$ref: "#/components/schemas/DurationSeries"}
            p95: {$ref: "#/components/schemas/DurationSeries"}
        circuits:
          description: The circuits of the tasks that were completed or failed
          type: array
          items:
            type: object
            required: [circuit_type, completed, failed, prove_ms, prove_ms_p50]
            properties:
              circuit_type: {type: string}
              completed: {type: integer}
              failed: {type: integer}
              prove_ms:
                description: >-
                  From the start of the last attempt until completion, in the whole period. Null if no task was
                  completed
                type: object
                required: [p50, p95]
                properties:
                  p50: {type: [integer, "null"]}
                  p95: {type: [integer, "null"]}
              prove_ms_p50: {$ref: "#/components/schemas/DurationSeries"}
    Cluster:
      type: object
      required: [leader_id, term, problems, coordinators, workers, capacity, queue_depth, tasks]
      properties:
        leader_id: {type: string, description: Empty if there is no leader}
        term: {type: integer}
        problems:
          description: What is wrong with the network, and what to do about it; the most important first
          type: array
          items:
            type: object
            required: [code, severity, message, advice]
            properties:
              code:
                enum:
                  - no_leader
                  - leader_unable
                  - no_worker
                  - worker_quarantined
                  - worker_suspect
                  - worker_unreliable
                  - worker_stalled
                  - worker_slow
                  - worker_declining
                  - database_unable
                  - storage_unable
                  - gateway_open
                  - database_restored
                  - queue_full
                  - task_needs_proof_system
                  - task_needs_more_memory
                  - circuit_failed
                  - webhook_failing
                  - webhook_stopped
                  - versions_differ
                  - coordinator_unreachable
                  - coordinator_without_vote
                  - clock_differs
                  - certificate_expires
                  - connection_rejected
              severity:
                description: >-
                  error: the network makes no proofs, or some tasks cannot succeed. warning: it works, but somebody
                  should look at it
                enum: [error, warning]
              message: {type: string}
              advice: {type: string}
              workers: {type: array, items: {type: string}, description: "The workers that it is about, if any"}
        coordinators:
          type: array
          items:
            type: object
            required: [id, address, role, problem]
            properties:
              id: {type: string}
              address: {type: string}
              role: {enum: [leader, follower, candidate, unreachable]}
              problem: {type: string, description: Why this coordinator cannot be the leader; empty if it can}
              version: {type: string, description: Missing if it is unknown}
        workers:
          type: array
          items:
            type: object
            required: [id, state, slots, used, version, kernels, memory_bytes]
            properties:
              id: {type: string}
              state: {enum: [active, suspect, draining, dead, quarantined, unknown]}
              slots: {type: integer}
              used: {type: integer}
              version: {type: string}
              kernels: {type: string}
              memory_bytes: {type: integer, description: For proofs and keys}
              proof_systems:
                description: >-
                  It gets tasks of these only. A name without a curve, unlike groth16/bls12-381, stands for BN254.
                  Empty until it has connected to the leader
                type: array
                items: {type: string}
              reason: {type: string, description: Why it is in quarantine}
              condition:
                description: How well it works. This and the next members are missing without a leader
                enum: [healthy, slow, declining, stalled, unreliable]
              recent_faults:
                description: >-
                  How often it has crashed, frozen, kept losing its connection, or failed a task that another worker
                  proved, in the last 15 minutes
                type: integer
              relative_speed:
                description: At most 1, the speed of the other workers. Missing until they have run the same tasks
                type: number
              disk_delay_ms: {type: integer, description: The time that its disk takes to store a small file}
              attempts:
                description: Since this leader was elected
                type: object
                required: [completed, failed, declined, stalled]
                additionalProperties: {type: integer}
              keys_in_memory: {type: integer}
              last_heard_at: {type: string, format: date-time}
        capacity:
          type: object
          required: [total, used, available]
          properties:
            total: {type: integer}
            used: {type: integer}
            available: {type: integer}
        queue_depth: {type: integer}
        tasks:
          type: object
          required: [pending, assigned, running, completed, failed, cancelled]
          additionalProperties: {type: integer}
    Problem:
      type: object
      required: [type, title, status, detail, request_id]
      properties:
        type: {type: string, description: "urn:zkp:problem: followed by an error code"}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        request_id: {type: string}
        reason: {$ref: "#/components/schemas/Reason"}
        subject: {$ref: "#/components/schemas/Subject"}
        errors:
          type: array
          items: {$ref: "#/components/schemas/Detail"}
    Reason:
      description: What is wrong, such as wrong_input. The guide "Errors" lists the names. More may be added
      type: string
    Subject:
      description: Which file or part of the request is at fault, such as inputs or zkey
      type: string
    Detail:
      description: An error or a warning about one place of a request
      type: object
      required: [pointer, detail]
      properties:
        pointer: {type: string, format: json-pointer}
        detail: {type: string}
