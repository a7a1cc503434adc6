openapi: 3.1.0
info:
  title: Usher
  version: 0.6.0
  summary: A ticket marketplace whose tickets and orders are actors.
  description: |
    JSON in and out, `application/json; charset=utf-8`. A body that is not empty must be JSON, not
    compressed, and in UTF-8; else 415. (Existing clients of the ticketing course have a profile of
    their own, `config/course.toml`: there such a body counts as `{}`, an unknown method is 404, and
    errors have no `code`.)

    **Errors** always have the shape `{"errors":[{"message","field"?,"code"}]}`: `message` is for
    people and may change, `code` is for programs and stays (schema ErrorCode). `field` appears on
    validation errors only, one entry for each failed rule. The order of checks: malformed JSON 400,
    session 401, body validation 400, look-up 404, state 400, ownership 401 (orders: 404, 401;
    payments: 404, 401, then state 400). Every operation may also answer 413 (body too large),
    429 (too many requests) and 503 (try again), the latter two with `Retry-After`; and, depending on request headers: 304 and 412 (conditions), 400 (unsupported conditions), 401
    (`Usher-Acts-For`), 403 (a cross-origin write). A method that a path
    does not support is 405 with `Allow`.

    **Ids** are 24 hex digits. **Versions** start at 0 and grow by one with every change.

    **Session**: a cookie (`express:sess` by default; `session` is read too) that holds the base64 of
    `{"jwt":"<token>"}`, or `Authorization: Bearer <token>`. The token is a JWT, HS256. A token that
    cannot be verified means signed out, never an error. A client that displays the signed-in
    user may send `Usher-Acts-For: <user id, percent-encoded>` with its requests. The response is
    401 if the session has ended or now belongs to another user.

    **Pages of other origins**, such as a development server on another port, may use the API when
    the setting `auth.origins` names them, with `fetch(..., {credentials: 'include'})`. Browsers do not
    send the cookie across sites, and treat `localhost` and `127.0.0.1` as different sites.

    **Conditional requests**: every GET carries an `ETag` and honours `If-None-Match` (304). A
    ticket's or an order's ETag is its version in quotes, so it can be sent as `If-Match` to PUT and
    DELETE (412 when stale). Once a backup was restored it has a mark of that behind the version,
    `"3-5f2c81aa"`, as versions are given again then; a bare `If-Match: "3"` is 412 if the resource
    is older than the restore and version 3 was written after it. Always send the value of the
    `ETag` header. The ETag of an order that has not ended is weak, because `expiresInMs` runs
    on while the version stays; If-Match ignores the weakness.
    Every PUT and DELETE takes `If-Match`, and so do the POSTs that change a ticket or a show.
    Changes of tickets and orders honour `If-None-Match` as well (412). A change under a
    condition that its operation does not support (`If-Unmodified-Since`, or a condition on any other POST)
    is 400, and is not applied. So is one with `Content-Range`. Resources have no modification
    date, so reads ignore date conditions.

    **Idempotency**: every write accepts an `Idempotency-Key`. A repeat that asks for the same, in
    whatever spelling of its JSON, changes nothing and gets the first status, also after a crash.
    Its body may show the present state. Another request under the same key is 422. The operations
    that do not list the header are safe to repeat, and ignore it.
    A request that was refused may be repeated under its key. Only a declined payment stays declined:
    another try with the same card is another request, with a key of its own.

    **Unknown input**: a field or query parameter that an operation does not list is 400, and so is a
    repeated parameter. Parameters that begin with `_` are ignored. A resource that was read can be sent
    back with its read-only fields. An operator can add a `reason` to any request, for the audit log.

    **Paging**: lists are arrays; when there may be more, `Link: <url>; rel="next"` gives the next page. Cursors
    are opaque, and valid only for the same list, order and search; any other is 400. A cursor from before a backup was
    restored is 410. The `after` of a history is a version rather than a cursor, so it remains
    valid after a restore.

    **Following a request**: each answer has an `X-Request-Id`, which is also in the node's log. You
    may send your own (up to 64 letters, digits, `.`, `_`, `-`), and a W3C `traceparent`; a malformed
    one is ignored.

    Paths are case-insensitive and may end with a slash. HEAD is answered wherever GET is.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: /
    description: One origin for the API and the web client.
# Nobody has to sign in, unless an operation says so.
security:
  - {}
tags:
  - {name: users, description: Accounts and sessions}
  - {name: organisations, description: "Sellers with members, roles and API keys"}
  - {name: productions, description: "One description, plan and price list for many dates"}
  - {name: tickets, description: What is for sale}
  - {name: shows, description: Dated performances with seats or general admission}
  - {name: venues, description: "Saved halls, and the sites that show a programme"}
  - {name: orders, description: Reservations and purchases of the signed-in user}
  - {name: guests, description: Buying without an account}
  - {name: shop, description: "The name, colour, logo and legal pages"}
  - {name: payments, description: Paying for a reservation}
  - {name: codes, description: "Discounts, hidden categories and presales"}
  - {name: baskets, description: "One payment for several orders, exchanges and returns"}
  - {name: seasons, description: The same seats on several dates at one price}
  - {name: gift cards, description: Prepaid value for one seller's shows}
  - {name: box office, description: "Sales at the counter, moves and the cash report"}
  - {name: invoices, description: "Invoices, credit notes and the tax report"}
  - {name: audience, description: "The search for orders, and messages to holders"}
  - {name: admission, description: "Ticket codes, check-in, transfer and resale"}
  - {name: events, description: The event feed}
  - {name: subscriptions, description: "Events for services, delivered until they are acknowledged"}
  - {name: operations, description: "Health, metrics and the operator's view"}

paths:
  /api/users/signup:
    post:
      tags: [users]
      operationId: signUp
      summary: Open an account and sign in.
      description: |
        One account for each address: `Ada@Example.com` and `ada@example.com` are one. Blanks around
        an address are refused, those around a password are dropped; then it must have 4 to 20
        characters (configurable). Numbers are taken as text. Taken: 400 "Email in use". A repeat
        under the same Idempotency-Key signs in again; with another password it is 422.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody: {$ref: '#/components/requestBodies/Credentials'}
      responses:
        '201':
          description: The account exists and its user is signed in.
          headers: {Set-Cookie: {$ref: '#/components/headers/SetCookie'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
              example: {email: ada@example.com, id: 65a1f0c2b3d4e5f60718293a}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/signin:
    post:
      tags: [users]
      operationId: signIn
      summary: Sign in.
      description: An unknown address and a wrong password get the same text after the same time.
      requestBody: {$ref: '#/components/requestBodies/Credentials'}
      responses:
        '200':
          description: Signed in.
          headers: {Set-Cookie: {$ref: '#/components/headers/SetCookie'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/signout:
    post:
      tags: [users]
      operationId: signOut
      summary: End all sessions of the account, and clear the cookie, signed in or not.
      description: |
        Older tokens stop working on every device: at once on the node that answers, within five
        seconds on others. Event streams that they have opened end. A token for an id without an
        account is valid until its `exp`. (In the course profile only the cookie is cleared.)
      responses:
        '200':
          description: Signed out.
          headers: {Set-Cookie: {$ref: '#/components/headers/SetCookie'}}
          content:
            application/json:
              schema: {type: object, maxProperties: 0}
              example: {}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/me:
    get:
      tags: [users]
      operationId: getAccount
      summary: The signed-in account.
      security: [{session: []}, {bearer: []}]
      responses:
        '200':
          description: The account.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Account'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [users]
      operationId: closeAccount
      summary: Close the account, withdraw its unsold listings and leave its waiting lists.
      description: Refused while it has an open order, a reserved listing, an upcoming show, or a received ticket whose code is withheld.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                password: {type: string, description: An account without one needs a sign-in in the last 15 minutes.}
                secondFactor: {$ref: '#/components/schemas/SecondFactorCode'}
            example: {password: correct horse}
      responses:
        '204':
          description: Closed and signed out.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/me/export:
    get:
      tags: [users]
      operationId: exportAccount
      summary: Download the account's data.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One part, with up to 10,000 rows of each list. If `truncated` is true, `Link` leads to the next part.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountData'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/password:
    post:
      tags: [users]
      operationId: changePassword
      summary: Change the password and end all other sessions.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [password]
              properties:
                currentPassword: {type: string, description: An account without one needs a sign-in in the last 15 minutes.}
                secondFactor: {$ref: '#/components/schemas/SecondFactorCode'}
                password: {type: string}
            example: {currentPassword: correct horse, password: battery staple}
      responses:
        '200':
          description: Changed, with a new session cookie.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/link:
    post:
      tags: [users]
      operationId: requestSignInLink
      summary: Mail a link that proves the address and signs in.
      description: >-
        The link works once, for an hour. A mailbox gets at most five in an hour.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [email], properties: {email: {type: string, maxLength: 254}}}
            example: {email: ada@example.com}
      responses:
        '202':
          description: The same answer for every address.
          content:
            application/json:
              schema: {type: object, maxProperties: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/link/complete:
    post:
      tags: [users]
      operationId: signInByLink
      summary: Sign in with the token of a mailed link.
      description: >-
        It opens an account without a password if the address has none, and adds the orders that
        guests have placed with the address. If the account's address was never proved and the request
        has none of its sessions, the answer is 409 `account_has_password`. Then send `password`, or
        `removePassword`, which also ends the account's sessions and all that they have granted.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [token], properties: {token: {type: string}, password: {type: string}, removePassword: {type: boolean}, secondFactor: {$ref: '#/components/schemas/SecondFactorCode'}}}
            example: {token: from-the-link}
      responses:
        '200':
          description: Signed in.
          content:
            application/json:
              schema: {allOf: [{$ref: '#/components/schemas/User'}, {$ref: '#/components/schemas/OpenedOrders'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/me/guest-orders:
    post:
      tags: [users]
      operationId: addGuestOrders
      summary: Add the orders that guests have placed with the account's proved address.
      security: [{session: []}, {bearer: []}]
      responses:
        '200':
          description: The orders that were added. Repeat the request until there are none.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OpenedOrders'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/second-factor/secret:
    post:
      tags: [users]
      operationId: newSecondFactorSecret
      summary: Make a secret for an authenticator app. Nothing is stored yet.
      description: >-
        If the shop sends mail, the account's address must be proved.
      security: [{session: []}, {bearer: []}]
      responses:
        '200':
          description: The secret, and a token that works for an hour.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SecondFactorSecret'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/second-factor:
    post:
      tags: [users]
      operationId: setSecondFactor
      summary: Set up or replace the second factor, and end all other sessions.
      description: >-
        `code` comes from the new secret, and `secondFactor` from the one that it replaces.
      security: [{session: []}, {bearer: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [token, code], properties: {token: {type: string}, code: {type: string}, password: {type: string}, secondFactor: {$ref: '#/components/schemas/SecondFactorCode'}}}
            example: {token: from-the-secret, code: '123456', password: correct horse}
      responses:
        '200':
          description: The recovery codes, which are shown only here.
          content:
            application/json:
              schema: {type: object, required: [recoveryCodes], properties: {recoveryCodes: {type: array, items: {type: string}}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [users]
      operationId: removeSecondFactor
      summary: Remove the second factor, and end all other sessions.
      description: >-
        Refused while one of the user's organisations requires it.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {password: {type: string}, secondFactor: {$ref: '#/components/schemas/SecondFactorCode'}}}
            example: {password: correct horse, secondFactor: '123456'}
      responses:
        '204':
          description: Removed.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/password-reset:
    get:
      tags: [users]
      operationId: offersPasswordReset
      summary: Whether this shop sends mail, and so can reset passwords.
      responses:
        '200':
          description: The answer.
          content:
            application/json:
              schema: {type: object, required: [available], properties: {available: {type: boolean}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [users]
      operationId: requestPasswordReset
      summary: Mail a reset link, at most three times an hour.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [email]
              properties:
                email: {type: string}
            example: {email: ada@example.com}
      responses:
        '202':
          description: The same answer whether or not a mail is sent.
          content:
            application/json:
              schema: {type: object, maxProperties: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/password-reset/complete:
    post:
      tags: [users]
      operationId: resetPassword
      summary: Set a new password with the token of a reset link.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [token, password]
              properties:
                token: {type: string}
                password: {type: string}
                secondFactor: {$ref: '#/components/schemas/SecondFactorCode'}
            example: {token: from-the-link, password: battery staple}
      responses:
        '200':
          description: Signed in. All other sessions have ended.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/confirmation:
    post:
      tags: [users]
      operationId: requestConfirmation
      summary: Mail another confirmation link, at most three times an hour.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '202':
          description: Accepted.
          content:
            application/json:
              schema: {type: object, maxProperties: 0}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/confirmation/complete:
    post:
      tags: [users]
      operationId: confirmAddress
      summary: Confirm an address with the token of its link.
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [token]
              properties:
                token: {type: string}
            example: {token: from-the-link}
      responses:
        '200':
          description: Confirmed.
          content:
            application/json:
              schema: {type: object, maxProperties: 0}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/tickets.pdf:
    get:
      tags: [orders]
      operationId: printOrder
      summary: The caller's valid tickets of an order.
      description: The box office can also print the orders that it has sold. A basket's ID prints all its orders, up to 200 tickets.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {guest: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
      responses:
        '200':
          description: One page per ticket.
          content:
            application/pdf:
              schema: {type: string, contentMediaType: application/pdf}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/tickets/{id}/ticket.pdf:
    get:
      tags: [orders]
      operationId: printTicket
      summary: One ticket, for its holder.
      security: [{session: []}, {bearer: []}, {guest: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
      responses:
        '200':
          description: One page.
          content:
            application/pdf:
              schema: {type: string, contentMediaType: application/pdf}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/queue:
    post:
      tags: [orders]
      operationId: joinQueue
      summary: Take a place in a show's waiting room, or keep it.
      description: Repeat it every `pollInMs`, also while shopping. Orders get 403 until the status is `admitted`.
      security: [{session: []}, {bearer: []}, {visitor: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
        - $ref: '#/components/parameters/QueueToken'
      responses:
        '200':
          description: The place.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QueuePlace'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    get:
      tags: [orders]
      operationId: pollQueue
      summary: Keep a place without taking a new one.
      security: [{session: []}, {bearer: []}, {visitor: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
        - $ref: '#/components/parameters/QueueToken'
      responses:
        '200':
          description: The place.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QueuePlace'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [orders]
      operationId: leaveQueue
      summary: Give up a place.
      security: [{session: []}, {bearer: []}, {visitor: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
        - $ref: '#/components/parameters/QueueToken'
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '200':
          description: The caller is outside.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/QueuePlace'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/lookups:
    post:
      tags: [operations]
      operationId: lookUp
      summary: Look up an order ID, a user ID or an address. Recorded in the audit log.
      security: [{operator: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [query, reason]
              properties:
                query: {type: string}
                reason: {type: string, maxLength: 1000}
            example: {query: ada@example.com, reason: Reported as fraud}
      responses:
        '200':
          description: The order and its buyer, or the account with up to 200 rows of each list.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccountData'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/accounts/{id}/block:
    post:
      tags: [operations]
      operationId: blockAccount
      summary: Block an account and stop all that it has under way.
      description: |
        Ends its sessions, stops its shows, suspends its listings, withdraws its resales, cancels the
        unpaid orders of all these and its own, leaves its waiting lists and revokes its staff links.
        After a 503, repeat the request to finish the work.
      security: [{operator: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [reason]
              properties:
                reason: {type: string, maxLength: 1000}
            example: {reason: Reported as fraud}
      responses:
        '200':
          description: The account.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Account'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/accounts/{id}/unblock:
    post:
      tags: [operations]
      operationId: unblockAccount
      summary: Let a blocked account sign in again, and put its suspended listings back on sale.
      security: [{operator: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [reason]
              properties:
                reason: {type: string, maxLength: 1000}
            example: {reason: Reported as fraud}
      responses:
        '200':
          description: The account.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Account'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/operators:
    get:
      tags: [operations]
      operationId: listOperators
      summary: The accounts that are operators, oldest first.
      security: [{operator: []}]
      responses:
        '200':
          description: At most 20.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Account'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [operations]
      operationId: addOperator
      summary: Make an account with a confirmed address an operator.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [email, reason], properties: {email: {type: string, maxLength: 254}, reason: {type: string, maxLength: 1000}}}
            example: {email: ann@example.com, reason: Covers the holidays}
      responses:
        '204':
          description: It can act as an operator once it has a second factor.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/operators/{id}:
    delete:
      tags: [operations]
      operationId: removeOperator
      summary: End an account's rights as an operator.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [reason], properties: {reason: {type: string, maxLength: 1000}}}
            example: {reason: Has left the theatre}
      responses:
        '204':
          description: Removed. Its next request as an operator is refused.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/accounts/{id}/second-factor:
    delete:
      tags: [operations]
      operationId: removeSecondFactorAsOperator
      summary: Remove the second factor of a user who has lost it.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [reason], properties: {reason: {type: string, maxLength: 1000}}}
            example: {reason: Showed an identity card at the box office}
      responses:
        '204':
          description: Removed. The sessions have ended, and the user gets a mail.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/accounts/{id}/close:
    post:
      tags: [operations]
      operationId: closeAccountAsOperator
      summary: Close an account for its user, also a blocked one, and erase its address.
      security: [{operator: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [reason]
              properties:
                reason: {type: string, maxLength: 1000}
            example: {reason: Asked for by letter}
      responses:
        '200':
          description: The account.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Account'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/tickets/{id}:
    delete:
      tags: [operations]
      operationId: takeDownTicket
      summary: Take a listing down and hide its text from public history and feeds.
      description: The reason may be sent as `?reason=` instead.
      security: [{operator: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [reason]
              properties:
                reason: {type: string, maxLength: 1000}
            example: {reason: Reported as fraud}
      responses:
        '204':
          description: Taken down.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/shows/{id}:
    delete:
      tags: [operations]
      operationId: takeDownShow
      summary: Cancel a show and remove its text. It is then 404 to everybody but its seller.
      description: The reason may be sent as `?reason=` instead.
      security: [{operator: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [reason]
              properties:
                reason: {type: string, maxLength: 1000}
            example: {reason: Reported as fraud}
      responses:
        '204':
          description: Taken down. Its orders are refunded in the background.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/audit:
    get:
      tags: [operations]
      operationId: listAudit
      summary: The operator's look-ups, blocks, takedowns, cancellations, instructions and support actions, newest first.
      security: [{operator: []}]
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/After'
      responses:
        '200':
          description: One page.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/AuditEntry'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/mail:
    get:
      tags: [operations]
      operationId: getOutbox
      summary: Mail that waits to be sent, and the newest that has failed.
      security: [{operator: []}]
      responses:
        '200':
          description: The outbox of the whole cluster.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Outbox'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/mail/failed:
    get:
      tags: [operations]
      operationId: listFailedMail
      summary: Mail that was refused or has expired, newest first.
      security: [{operator: []}]
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/After'
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Mail'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/mail/{id}/resend:
    post:
      tags: [operations]
      operationId: resendMail
      summary: Put a failed mail back into the outbox, or make a waiting one due now.
      security: [{operator: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204':
          description: The mail is due.
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          description: "`mail_not_resendable`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/currentuser:
    get:
      tags: [users]
      operationId: getCurrentUser
      summary: Who is signed in.
      responses:
        '200':
          description: The session's user, or null.
          headers: {ETag: {$ref: '#/components/headers/ETag'}}
          content:
            application/json:
              schema:
                type: object
                required: [currentUser]
                properties:
                  currentUser:
                    oneOf:
                      - {$ref: '#/components/schemas/CurrentUser'}
                      - {type: 'null'}
              examples:
                signedIn:
                  value: {currentUser: {id: 65a1f0c2b3d4e5f60718293a, email: ada@example.com, iat: 1705111746}}
                signedOut:
                  value: {currentUser: null}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}

  /api/tickets:
    get:
      tags: [tickets]
      operationId: listTickets
      summary: The tickets that are for sale.
      description: |
        Neither reserved nor sold, in order of creation unless `sort` says otherwise. With neither
        `limit` nor `after`: all, up to a configured number; beyond that, `Link` gives the next page.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/PreferPartial'}
        - name: q
          in: query
          description: Only titles that contain every word of this text, in any order, without regard to case and accents.
          schema: {type: string, maxLength: 100}
        - name: sort
          in: query
          schema: {type: string, enum: [created, -created, price, -price], default: created}
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200': {$ref: '#/components/responses/TicketList'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [tickets]
      operationId: createTicket
      summary: Offer a ticket.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody: {$ref: '#/components/requestBodies/Listing'}
      responses:
        '201':
          description: Offered.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/tickets/mine:
    get:
      tags: [tickets]
      operationId: listMyTickets
      summary: The signed-in user's tickets, including sold ones, in order of creation.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/PreferPartial'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200': {$ref: '#/components/responses/TicketList'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/tickets/{id}:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [tickets]
      operationId: getTicket
      summary: One ticket, reserved or not.
      description: A show's ticket is public only while it is on resale. Otherwise it is 404, except for its buyer, its holder, the seller's staff, the operator and a service with the scope `events`.
      parameters:
        - {$ref: '#/components/parameters/Consistency'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The ticket.
          headers: {ETag: {$ref: '#/components/headers/ETag'}, Age: {$ref: '#/components/headers/Age'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [tickets]
      operationId: updateTicket
      summary: Change title and price; both are required.
      description: 'A reserved or sold ticket: 400 "Cannot edit a reserved ticket".'
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      requestBody: {$ref: '#/components/requestBodies/Listing'}
      responses:
        '200':
          description: Changed.
          headers: {ETag: {$ref: '#/components/headers/ETag'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ticket'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [tickets]
      operationId: withdrawTicket
      summary: Withdraw an unsold listing. Reading it then gives 404.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '202':
          description: "The caller offers this ticket for resale, and a buyer has reserved it. The offer ends with that order, unless it is paid."
          content: {application/json: {schema: {type: object, maxProperties: 0}}}
        '204':
          description: "Done."
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/tickets/{id}/history:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [tickets]
      operationId: getTicketHistory
      summary: The ticket's events, by version.
      description: Of a show's ticket, staff see all events. Others see those of their own order and of resale offers, if they may read the ticket.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/AfterVersion'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The events with a version greater than `after`.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Link: {$ref: '#/components/headers/Link'}
          content:
            application/json:
              schema:
                type: array
                items: {$ref: '#/components/schemas/TicketHistoryEntry'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}

  /api/orders:
    get:
      tags: [orders]
      operationId: listOrders
      summary: The caller's orders in every status, in order of creation.
      description: Baskets and gift cards are not listed.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/PreferPartial'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: Orders. A page also ends once it has 20,000 tickets.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Link: {$ref: '#/components/headers/Link'}
          content:
            application/json:
              schema:
                type: array
                items: {$ref: '#/components/schemas/Order'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [orders]
      operationId: createOrder
      summary: Reserve a ticket, or up to 100 tickets of one show.
      description: |
        Send `ticketId`, or any mix of `ticketIds` and `items`. The order gets all tickets or none.
        An order that costs nothing is `complete` at once.

        The ticket is held until `expiresAt`; then the order becomes cancelled, unless it was paid
        or is being paid. Reserved or sold already: 400 "Ticket is already reserved".

        The shop may limit a buyer's unpaid tickets (400 `too_many_unpaid_places`) and orders that
        ended unpaid (429 `too_many_holds`).
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/VisitorToken'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                ticketId: {$ref: '#/components/schemas/Id'}
                ticketIds: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}
                termsVersion: {allOf: [{$ref: '#/components/schemas/Id'}], description: "The terms that the buyer accepts, from GET /api/shop. Only for a show's own places; other orders take it with the payment."}
                showId: {$ref: '#/components/schemas/Id'}
                code: {type: string, maxLength: 80, description: 'A code of the seller. It needs `ticketIds` or `items`, and does not apply to resales.'}
                extras: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/WantedExtra'}}
                answers: {$ref: '#/components/schemas/GivenAnswers'}
                ticketAnswers: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/GivenAnswers'}, description: 'One for each ticket, in the order of the request.'}
                payLater: {type: boolean, description: 'Reserve now and pay later, if the show allows it. It needs a confirmed account.'}
                exchange: {$ref: '#/components/schemas/Exchange'}
                invoice: {type: boolean, description: 'With `payLater`: issue the invoice at once, to the address in the next four fields.'}
                name: {type: string, maxLength: 200}
                address: {type: string, maxLength: 300}
                taxId: {type: string, maxLength: 50}
                country: {type: string, description: 'Of the address, as a code of two letters (ISO 3166-1).'}
                items:
                  type: array
                  maxItems: 100
                  items:
                    type: object
                    description: Has either `quantity`, which needs `showId`, or `ticketIds`.
                    properties:
                      category: {type: string}
                      quantity: {type: integer, minimum: 0, maximum: 100}
                      together: {type: boolean, description: False lets the party be split.}
                      ticketIds: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}
            example: {ticketId: 65a1f0c2b3d4e5f60718293b}
      responses:
        '201':
          description: Reserved.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Location: {$ref: '#/components/headers/Location'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Order'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/waiting-list:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [orders]
      operationId: getWaitingListPlace
      summary: The caller's position on a show's waiting list, or open offer.
      security: [{session: []}, {bearer: []}]
      responses:
        '200':
          description: The place.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WaitingListPlace'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [orders]
      operationId: joinWaitingList
      summary: Wait for returned tickets.
      description: A repeat keeps the position. A different request moves the caller to the end. The limits on unpaid orders apply as in createOrder.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/VisitorToken'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                category: {type: string, description: By default any.}
                quantity: {type: integer, minimum: 1, maximum: 100, description: By default 1.}
            example: {category: Stalls, quantity: 2}
      responses:
        '201':
          description: The place.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WaitingListPlace'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [orders]
      operationId: leaveWaitingList
      summary: Leave the waiting list. To decline an offer, cancel its order.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '204': {description: The caller is not on the list.}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [orders]
      operationId: getOrder
      summary: One order of the caller.
      security: [{session: []}, {bearer: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The order.
          headers: {ETag: {$ref: '#/components/headers/ETag'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Order'}
        '304': {$ref: '#/components/responses/NotModified'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [orders]
      operationId: cancelOrder
      summary: Cancel the order; the ticket is for sale again.
      description: |
        Cancelling again is 204 as well, also with the `If-Match` of the first time. A complete
        order: 400. While a payment is being made: 400 with `Retry-After`.
      security: [{session: []}, {bearer: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '204': {description: Cancelled.}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/hold:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    delete:
      tags: [orders]
      operationId: endHold
      summary: Cancel a buyer's unpaid order, as its seller or the operator.
      description: |
        The buyer is told by mail. A complete order gets 400, and so does one whose payment is in
        flight. The operator must give a `reason` for the audit log, in the body or as `?reason=`.
        A resale's hold can be ended by the original seller, but not by the reseller.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        content:
          application/json:
            schema: {type: object, properties: {reason: {type: string, maxLength: 1000}}}
      responses:
        '204': {description: 'Cancelled, now or earlier.'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/history:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [orders]
      operationId: getOrderHistory
      summary: What happened to an order of the caller, by version.
      security: [{session: []}, {bearer: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/AfterVersion'}
        - {$ref: '#/components/parameters/IfNoneMatch'}
      responses:
        '200':
          description: The events behind the version `after`.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
            Link: {$ref: '#/components/headers/Link'}
          content:
            application/json:
              schema:
                type: array
                items: {$ref: '#/components/schemas/OrderHistoryEntry'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}

  /api/payments:
    post:
      tags: [payments]
      operationId: createPayment
      summary: Pay for an order.
      description: |
        Charges the price of the order, once. The order is complete in the same instant. When the
        gateway does not answer in time the answer is 503 and the order stays `awaiting:payment`
        until the outcome is known; repeat with the same Idempotency-Key, or look at the order.

        If an earlier payment with another token waits for its challenge, its intent is cancelled
        first, and the tickets stay reserved. An order with `needsBasket` gets 409 `basket_refused`.

        What the sandbox's tokens do:
        - `tok_visa`, `tok_visa_debit`, `tok_mastercard`, `tok_amex`, `tok_discover`, `tok_jcb`: paid.
        - `tok_chargeDeclined`, `tok_chargeDeclinedFraudulent`, `tok_chargeDeclinedInsufficientFunds`,
          `tok_chargeDeclinedExpiredCard`, `tok_chargeDeclinedIncorrectCvc`,
          `tok_chargeDeclinedProcessingError`, `tok_authenticationRequired`: 402, each with its code.
        - `tok_slow`: paid, after some seconds.
        - `tok_unknown`: no answer the first time; paid when the node asks again.
        - `tok_hang`: never an answer.
        - `tok_threeDSecure2Required`, `tok_threeDSecureRequiredChargeDeclined`: 202; paid or declined
          after the challenge.
        - `tok_pendingRefund`, `tok_refundFail`: paid; a refund stays pending for some seconds, and
          then succeeds or fails.
        - `tok_createDispute`, `tok_lostDispute`: paid, with an open or a lost dispute.
        - `tok_laterDispute`: paid; the next sync by the seller or the operator finds a lost dispute.

        Each also works as a `paymentMethod`, such as `pm_card_visa`.
      security: [{session: []}, {bearer: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [orderId]
              properties:
                termsVersion: {allOf: [{$ref: '#/components/schemas/Id'}], description: "The terms that the buyer accepts, from GET /api/shop."}
                paymentMethod: {type: string, pattern: '^pm_', description: A payment method's id. Required unless there is a `token`.}
                token: {type: string, minLength: 1, description: "The card token's id, from the gateway."}
                orderId: {$ref: '#/components/schemas/Id'}
            example: {token: tok_visa, orderId: 65a1f0c2b3d4e5f60718293c}
      responses:
        '201':
          description: Paid; the order is complete.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Payment'}
              example: {id: 65a1f0c2b3d4e5f60718293d}
        '202':
          description: Not paid yet. Pass `clientSecret` to Stripe.js for the 3-D Secure challenge.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Payment'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '402': {$ref: '#/components/responses/Declined'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/AwaitsReconciliation'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}

  /api/payments/webhook:
    post:
      tags: [payments]
      operationId: receiveStripeEvent
      summary: Receive an event from Stripe.
      description: |
        The node reads the payment's current state from Stripe and answers once it is durable, so
        events may be repeated and in any order. Events about other objects are acknowledged and
        ignored. 404 if STRIPE_WEBHOOK_SECRET is not set.
      security: []
      parameters:
        - {name: Stripe-Signature, in: header, required: true, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [type]
              properties:
                type: {type: string}
      responses:
        '200':
          description: Applied or ignored.
          content:
            application/json:
              schema: {type: object, required: [received], properties: {received: {type: boolean}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/GatewayMismatch'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/payment:
    get:
      tags: [payments]
      operationId: getSale
      summary: An order's payment, refunds and disputes.
      description: |
        For the buyer, the seller and the operator.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      responses:
        '200':
          description: The recorded state.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/payment/sync:
    post:
      tags: [payments]
      operationId: syncSale
      summary: Read an order's payment from the gateway.
      description: |
        Call this after a 3-D Secure challenge. For the seller and the operator it also reads the
        refunds and disputes of a paid order.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                challenge: {type: string, enum: [pass, fail], description: The result of a sandbox challenge. Other gateways ignore it.}
      responses:
        '200':
          description: The state after the update.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/GatewayMismatch'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/refunds:
    get:
      tags: [payments]
      operationId: listRefunds
      summary: An order's refunds.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      responses:
        '200':
          description: Oldest first.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Refund'}}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [payments]
      operationId: createRefund
      summary: Refund a paid order, or return tickets.
      description: |
        For the seller and the operator. A ticket is refunded at most once. The order stays
        `complete`. For a sale of the box office, it records money that was paid back at the counter,
        and the role `box_office` may do that too.

        With `amount` and `ticketIds`, those tickets end and only that amount goes back. With `amount`
        alone, the tickets stay valid unless nothing of the payment is left. If the seller has
        been paid out, the money is first taken back from the seller. If that fails, a seller's refund
        is `failed` with the reason `not_covered`, and the operator's is paid from the shop's own money.

        The holder of a free ticket may give it back, unless it is used or a buyer has reserved it. It
        then goes back on sale, whatever `relist` says. Without `ticketIds`, the holder gives back all
        tickets of the order that they hold, and gets 401 if one of them is not free.

        If the show has `returnHoursBefore`, the buyer may return paid tickets in the same way, and gets
        their price less `returnFee`. That is refused with 409 `not_returnable` after the deadline, for a
        resale, for a night of a season, and after an amount without tickets was refunded.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                ticketIds:
                  type: array
                  minItems: 1
                  maxItems: 100
                  items: {$ref: '#/components/schemas/Id'}
                  description: By default every ticket that is not refunded yet.
                relist: {type: boolean, description: Put the tickets back on sale instead of voiding them. The default is true only for a show.}
                amount: {type: number, exclusiveMinimum: 0, description: "With `ticketIds`, what goes back for them together. Otherwise it names no ticket, and with `relist: true` the tickets go back on sale if nothing of the payment is left."}
      responses:
        '201':
          description: The refund is recorded. Its `status` says how far it is.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Refund'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Unconfirmed'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          description: "`ticket_used`, `resale_in_progress`, `refund_in_progress` or `awaits_reconciliation`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/void:
    post:
      tags: [payments]
      operationId: voidTickets
      summary: Void tickets of a paid order without a refund.
      description: |
        For those who may refund the order. The buyer is sent the reason by mail. Tickets that are already
        refunded, void or resold are left as they are, so check `items` in the answer.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [reason]
              properties:
                ticketIds:
                  type: array
                  minItems: 1
                  maxItems: 100
                  items: {$ref: '#/components/schemas/Id'}
                  description: By default every ticket of the order.
                reason: {type: string, maxLength: 1000, description: "It is kept permanently, so e-mail addresses are removed from it."}
            example: {reason: Bought against the terms of sale}
      responses:
        '200':
          description: The sale.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          description: "`resale_in_progress`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/relist:
    post:
      tags: [payments]
      operationId: relistTickets
      summary: Put void tickets of an order back on sale.
      description: |
        For those who may refund the order. By default it takes every ticket that can go back. 409
        `not_relistable` if a named ticket cannot, or none can.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema: {type: object, properties: {ticketIds: {type: array, minItems: 1, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}}}
            example: {}
      responses:
        '200':
          description: The sale.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/guests:
    post:
      tags: [guests]
      operationId: createVisitor
      summary: Get a token with which to queue and order without an account.
      description: |
        It is limited like a sign-up. 403 `account_required` if the shop sells only to accounts.
      responses:
        '201':
          description: The token.
          content:
            application/json:
              schema: {type: object, required: [token, expiresAt], properties: {token: {type: string}, expiresAt: {type: string, format: date-time}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/guests/orders:
    post:
      tags: [guests]
      operationId: createGuestOrder
      summary: Order a show's tickets as a guest.
      description: |
        The tickets are named as in POST /api/orders. The answer's token opens this order and nothing else.
        403 `account_required` for a resale, and for a show with `needsAccount`.
      security: [{visitor: []}]
      parameters:
        - {$ref: '#/components/parameters/QueueToken'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [name, email], properties: {name: {type: string, maxLength: 200}, email: {type: string, maxLength: 254}, address: {type: string, maxLength: 300}, taxId: {type: string, maxLength: 50}, country: {type: string}, showId: {$ref: '#/components/schemas/Id'}, items: {type: array, maxItems: 100, items: {type: object, properties: {category: {type: string}, quantity: {type: integer, minimum: 0, maximum: 100}, together: {type: boolean}, ticketIds: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}}}}, ticketIds: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}, code: {type: string, maxLength: 80}, extras: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/WantedExtra'}}, answers: {$ref: '#/components/schemas/GivenAnswers'}, ticketAnswers: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/GivenAnswers'}, description: 'One for each ticket, in the order of the request.'}, termsVersion: {$ref: '#/components/schemas/Id'}, exchange: {$ref: '#/components/schemas/Exchange'}}}
            example: {showId: 6650a1b2c3d4e5f601234567, items: [{category: Adult, quantity: 2}], name: A. Buyer, email: buyer@example.com}
      responses:
        '201':
          description: The order's ID and token.
          content:
            application/json:
              schema: {type: object, required: [orderId, token], properties: {orderId: {$ref: '#/components/schemas/Id'}, token: {type: string}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/claim:
    post:
      tags: [guests]
      operationId: claimOrder
      summary: Add a guest's paid order to the signed-in account.
      description: |
        Its codes stay valid, and its token ends.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [token], properties: {token: {type: string}}}
            example: {token: ug_TOKEN}
      responses:
        '200':
          description: The sale.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/address:
    post:
      tags: [guests]
      operationId: correctAddress
      summary: Correct a guest's e-mail address.
      description: |
        For the guest, the box office and the operator. The old link and codes stop working, and the tickets
        are mailed to the new address.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [email], properties: {email: {type: string, maxLength: 254}, reason: {type: string, maxLength: 1000}}}
            example: {email: buyer@example.com}
      responses:
        '200':
          description: The guest gets the new token, but not on a repeat.
          content:
            application/json:
              schema: {type: object, properties: {token: {type: string}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/mail:
    get:
      tags: [audience]
      operationId: listOrderMail
      summary: The newest 100 mails about an order.
      description: |
        For its seller, and for the operator, who also gets the seller's address.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      responses:
        '200':
          description: The mails.
          content:
            application/json:
              schema: {type: object, required: [mail], properties: {mail: {type: array, items: {$ref: '#/components/schemas/Mail'}}, sellerEmail: {type: string}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [audience]
      operationId: resendTickets
      summary: Mail an order's tickets to its buyer again.
      description: |
        For the buyer, the box office and the operator.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema: {type: object, properties: {reason: {type: string, maxLength: 1000}}}
            example: {}
      responses:
        '202':
          description: The mail is queued.
          content:
            application/json:
              schema: {type: object}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/orders/search:
    post:
      tags: [operations]
      operationId: searchAllOrders
      summary: Search every seller's orders.
      description: |
        As POST /api/seller/orders/search. The reason enters the audit log, and the text does not.
      security: [{operator: []}]
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [text, reason], properties: {text: {type: string, maxLength: 300}, showId: {$ref: '#/components/schemas/Id'}, reason: {type: string, maxLength: 1000}}}
            example: {text: K7Q2-M9XD, reason: The buyer called}
      responses:
        '200':
          description: At most 50 orders, newest first.
          headers:
            Usher-Truncated: {description: 'Present if more orders may match. Narrow the text, or give `showId`.', schema: {type: string, enum: ['true']}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/FoundOrder'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/gifts:
    post:
      tags: [admission]
      operationId: createGift
      summary: Offer tickets to whoever opens a link.
      description: |
        The link is `/gift#token=TOKEN`, and is mailed to `email` if there is one. The tickets stay with the
        giver until it is accepted. An offer ends an earlier one, and an open resale.
      security: [{session: []}, {bearer: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [ticketIds], properties: {ticketIds: {type: array, minItems: 1, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}, email: {type: string, maxLength: 254}}}
            example: {ticketIds: [6650a1b2c3d4e5f601234567], email: friend@example.com}
      responses:
        '201':
          description: The link's token.
          content:
            application/json:
              schema: {type: object, required: [token], properties: {token: {type: string}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '410': {$ref: '#/components/responses/Gone'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/gifts/preview:
    post:
      tags: [admission]
      operationId: previewGift
      summary: The tickets that a link still offers.
      description: |
        400 `invalid_link` if there are none.
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [token], properties: {token: {type: string}}}
            example: {token: uf_TOKEN}
      responses:
        '200':
          description: The tickets.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/GiftTicket'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/gifts/accept:
    post:
      tags: [admission]
      operationId: acceptGift
      summary: Take the tickets that a link offers.
      description: |
        They get new codes. After a refusal or a failure, a repeat takes those that are left.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [token], properties: {token: {type: string}}}
            example: {token: uf_TOKEN}
      responses:
        '204':
          description: They are in the wallet.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/tickets/{id}/gift:
    delete:
      tags: [admission]
      operationId: withdrawGift
      summary: Take a ticket out of its gift.
      security: [{session: []}, {bearer: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      responses:
        '200':
          description: The ticket.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Pass'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/address:
    post:
      tags: [users]
      operationId: requestAddressChange
      summary: Ask to change the account's e-mail address.
      description: |
        The new address gets a link that works for a day, and the old one a notice.
        An address that has another account gets no link, and the answer is the same.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [email], properties: {email: {type: string, maxLength: 254}, password: {type: string}, secondFactor: {$ref: '#/components/schemas/SecondFactorCode'}}}
            example: {email: new@example.com, password: correct horse}
      responses:
        '202':
          description: The mails are queued.
          content:
            application/json:
              schema: {type: object}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/address/complete:
    post:
      tags: [users]
      operationId: changeAddress
      summary: Change the address with the mailed token.
      description: |
        It ends all sessions and starts a new one.
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [token], properties: {token: {type: string}, password: {type: string}, secondFactor: {$ref: '#/components/schemas/SecondFactorCode'}}}
            example: {token: TOKEN, password: correct horse}
      responses:
        '200':
          description: The user.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/User'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/users/language:
    put:
      tags: [users]
      operationId: setLanguage
      summary: Set the language of the account's mail.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [language], properties: {language: {type: string}}}
            example: {language: de-CH}
      responses:
        '204':
          description: It is set.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shop:
    get:
      tags: [shop]
      operationId: getShop
      summary: The shop's identity, and what it offers.
      responses:
        '200':
          description: The shop.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Shop'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shop/logo:
    get:
      tags: [shop]
      operationId: getLogo
      summary: The shop's logo.
      parameters:
        - {name: v, in: query, schema: {type: string}, description: "Its version, which makes the answer cacheable."}
      responses:
        '200':
          description: A PNG file of at most 320 pixels.
          content: {image/png: {schema: {type: string, format: binary}}}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shop/pages/{name}:
    get:
      tags: [shop]
      operationId: getLegalPage
      summary: A legal page.
      parameters:
        - {name: name, in: path, required: true, schema: {type: string, enum: [imprint, terms, privacy]}}
        - {name: version, in: query, schema: {$ref: '#/components/schemas/Id'}, description: An earlier version.}
      responses:
        '200':
          description: The page, as Markdown and as safe HTML.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LegalPage'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/shop:
    put:
      tags: [shop]
      operationId: setShop
      summary: Set the shop's name, colour and contact.
      description: |
        A field that is left out becomes empty.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        content:
          application/json:
            schema: {type: object, properties: {name: {type: string, maxLength: 60}, colour: {type: string, maxLength: 60}, email: {type: string, maxLength: 254}, phone: {type: string, maxLength: 60}}}
            example: {name: Town Theatre, colour: '#0b6e4f'}
      responses:
        '200':
          description: The shop.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Shop'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/shop/pages/{name}:
    put:
      tags: [shop]
      operationId: setLegalPage
      summary: Write a legal page in Markdown.
      description: |
        An empty text removes the page. Earlier versions stay readable.
      security: [{operator: []}]
      parameters:
        - {name: name, in: path, required: true, schema: {type: string, enum: [imprint, terms, privacy]}}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        content:
          application/json:
            schema: {type: object, required: [text], properties: {text: {type: string, maxLength: 40000}}}
            example: {text: Tickets cannot be exchanged.}
      responses:
        '200':
          description: The shop.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Shop'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/shop/logo:
    put:
      tags: [shop]
      operationId: setLogo
      summary: Upload the logo.
      description: |
        A JPEG, PNG or WebP file, with the limits of a show's picture.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The shop.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Shop'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '415': {$ref: '#/components/responses/Refused'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [shop]
      operationId: removeLogo
      summary: Remove the logo.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '200':
          description: The shop.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Shop'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/tickets:
    get:
      tags: [admission]
      operationId: listOrderTickets
      summary: An order's tickets, with the codes that the caller holds.
      security: [{session: []}, {bearer: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      responses:
        '200':
          description: "Empty until the order is complete."
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Pass'}}}}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/wallet/{id}:
    get:
      tags: [admission]
      operationId: listWallet
      summary: The tickets that the caller holds.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {name: id, in: path, required: true, description: "How the caller got them.", schema: {type: string, enum: [bought, received]}}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/PreferPartial'}
      responses:
        '200':
          description: "Newest first. A page may be empty and still have a `Link` header."
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/Pass'}}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/tickets/{id}/code:
    get:
      tags: [admission]
      operationId: getTicketCode
      summary: One ticket with its code, for its holder.
      security: [{session: []}, {bearer: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      responses:
        '200':
          description: "The ticket."
          content: {application/json: {schema: {$ref: '#/components/schemas/Pass'}}}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [admission]
      operationId: replaceTicketCode
      summary: Void the code and issue a new one.
      security: [{session: []}, {bearer: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      responses:
        '200':
          description: "The ticket afterwards."
          content: {application/json: {schema: {$ref: '#/components/schemas/Pass'}}}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Unconfirmed'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          description: "`ticket_used`, `resale_in_progress` or `too_many_reissues`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '410':
          description: "`ticket_void`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/tickets/{id}/transfer:
    post:
      tags: [admission]
      operationId: transferTicket
      summary: Give the ticket to another account.
      description: |
        The recipient gets no code until their address is
        confirmed. If the shop also sends no mail, an unconfirmed recipient is 400 `address_unconfirmed`.
      security: [{session: []}, {bearer: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [email]
              properties:
                email: {type: string}
      responses:
        '200':
          description: "The ticket afterwards."
          content: {application/json: {schema: {$ref: '#/components/schemas/Pass'}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Unconfirmed'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          description: "`ticket_used`, `resale_in_progress` or `too_many_reissues`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '410':
          description: "`ticket_void`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/tickets/{id}/resale:
    post:
      tags: [admission]
      operationId: offerResale
      summary: List a bought ticket again, or change its price.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [price]
              properties:
                price: {type: [number, string]}
      responses:
        '200':
          description: "The ticket afterwards."
          content: {application/json: {schema: {$ref: '#/components/schemas/Pass'}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Unconfirmed'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          description: "`ticket_used`, `resale_in_progress`, `too_many_reissues` or `awaits_reconciliation`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '410':
          description: "`ticket_void`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [admission]
      operationId: endResale
      summary: Stop offering it.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      responses:
        '200':
          description: "The ticket afterwards."
          content: {application/json: {schema: {$ref: '#/components/schemas/Pass'}}}
        '202':
          description: "A buyer has reserved the ticket. The offer ends with that order, unless it is paid."
          content: {application/json: {schema: {$ref: '#/components/schemas/Pass'}}}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Unconfirmed'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410':
          description: "`ticket_void`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/tickets/{id}/resale-cap:
    put:
      tags: [admission]
      operationId: capResale
      summary: Limit the price of resales, as the original seller.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [price]
              properties:
                price: {type: [number, string, 'null'], description: "0 forbids resale, and null removes the cap."}
      responses:
        '204':
          description: "Done."
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/check-ins:
    post:
      tags: [admission]
      operationId: checkIn
      summary: Admit a ticket once, or once a day if its category says so.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {staff: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                code: {type: string}
                ticketId: {$ref: '#/components/schemas/Id', description: "Instead of `code`, after a look-up."}
                codeId: {$ref: '#/components/schemas/Id', description: "With `ticketId`: refuse unless this is still its code."}
                showId: {$ref: '#/components/schemas/Id', description: "Refuse tickets of other shows. Without it, only a show that is on admits."}
                scanId: {$ref: '#/components/schemas/Id', description: "Random. A repeat of the admitting scan gets 201 again."}
                ageMs: {type: integer, minimum: 0, description: How long ago an offline scan was made.}
                device: {type: string, maxLength: 60}
                late: {type: boolean, description: 'Admit it outside its time, or from a date of the same production within 24 hours. A refusal that this overrides has the field `late`.'}
                details: {type: boolean, description: "Add the name, the answers, the extras and the holder's other tickets."}
      responses:
        '201':
          description: "Admitted."
          content: {application/json: {schema: {$ref: '#/components/schemas/DoorTicket'}}}
        '400':
          description: "`code_malformed`, `code_foreign`, `code_forged` or an invalid field."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403':
          description: "`wrong_door`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          description: "`already_admitted`, with the fields of DoorTicket beside `errors`, `resale_in_progress` or `outside_entry_time`."
          content:
            application/json:
              schema:
                anyOf:
                  - allOf: [{$ref: '#/components/schemas/Errors'}, {$ref: '#/components/schemas/DoorTicket'}]
                  - {$ref: '#/components/schemas/Errors'}
        '410':
          description: "`code_replaced`, `code_key_revoked`, or `ticket_void`, which a live shop also answers for a test ticket."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/check-ins/{id}:
    delete:
      tags: [admission]
      operationId: undoCheckIn
      summary: Undo the admission of the ticket with this ID.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {staff: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Id'}
        - {name: scanId, in: query, description: Undo only this scan., schema: {$ref: '#/components/schemas/Id'}}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      responses:
        '204':
          description: "Done."
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/door/lists/{id}:
    get:
      tags: [admission]
      operationId: listDoorTickets
      summary: The seller's sold tickets, without codes.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {staff: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {name: id, in: path, required: true, description: "A show's ID, or `standalone`.", schema: {type: string}}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: "A page may be empty and still have a `Link` header."
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/DoorTicket'}}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/door/lists/{id}/names:
    get:
      tags: [admission]
      operationId: listDoorNames
      summary: The numbers and buyers' names of a show's paid orders.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {staff: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/DoorName'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}

  /api/door/look-up:
    post:
      tags: [admission]
      operationId: lookUpTickets
      summary: The seller's tickets that an account or a guest holds.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {staff: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              required: [email]
              properties:
                email: {type: string}
      responses:
        '200':
          description: "Empty for an unknown address."
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/DoorTicket'}}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/staff-links:
    get:
      tags: [admission]
      operationId: listStaffLinks
      summary: The caller's staff links.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '200':
          description: "Without tokens."
          content: {application/json: {schema: {type: array, items: {$ref: '#/components/schemas/StaffLink'}}}}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [admission]
      operationId: createStaffLink
      summary: Create a link that can only check tickets in.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                label: {type: string, maxLength: 60}
                showId: {$ref: '#/components/schemas/Id', description: "Limits the link to this show."}
      responses:
        '201':
          description: "Only this response and its repeats have the token."
          content: {application/json: {schema: {$ref: '#/components/schemas/StaffLink'}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          description: "`too_many_staff_links`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/staff-links/{id}:
    delete:
      tags: [admission]
      operationId: revokeStaffLink
      summary: Revoke a staff link.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '204':
          description: "Done."
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/ticket-keys:
    get:
      tags: [admission]
      operationId: listTicketKeys
      summary: The public keys that verify codes.
      responses:
        '200':
          description: "Oldest first."
          content: {application/json: {schema: {$ref: '#/components/schemas/TicketKeys'}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/ticket-keys:
    post:
      tags: [admission]
      operationId: rotateTicketKey
      summary: Add a key for new codes. Existing codes stay valid.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '201':
          description: "The keys afterwards."
          content: {application/json: {schema: {$ref: '#/components/schemas/TicketKeys'}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '409':
          description: "`too_many_keys`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/ticket-keys/{id}:
    delete:
      tags: [admission]
      operationId: revokeTicketKey
      summary: Revoke a key and the codes that it signed.
      security: [{operator: []}]
      parameters:
        - {name: id, in: path, required: true, description: "The key's `kid`.", schema: {type: string}}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '200':
          description: "The keys afterwards."
          content: {application/json: {schema: {$ref: '#/components/schemas/TicketKeys'}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409':
          description: "`key_in_use`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows:
    get:
      tags: [shows]
      operationId: listShows
      summary: Published shows by start, without cancelled ones.
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/PreferPartial'}
        - {name: q, in: query, description: 'Words of the title, venue, address or description.', schema: {type: string}}
        - {name: from, in: query, description: 'First date at the venue, such as 2027-06-14, or an instant. By default 24 hours ago. A show of more than 12 hours is listed until it ends.', schema: {type: string}}
        - {name: to, in: query, description: 'Last date at the venue, or an instant.', schema: {type: string}}
        - {name: seller, in: query, description: 'Only the shows of this seller that have not ended. It cannot be combined with `q`, `from` or `to`.', schema: {type: string}}
        - {name: group, in: query, description: 'List only one date of each production, where its first date would stand. It is the earliest date that is on sale, among those that the page has read.', schema: {type: string, enum: [production]}}
      responses:
        '200':
          description: One page, without `available`. A page may be short and still have a next one.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Show'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [shows]
      operationId: createShow
      summary: Create a draft.
      description: |
        Needs `title`, `venue` and `startsAt`. `timeZone` is the seller's by default, so the first show needs it.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ShowForm'}
      responses:
        '201':
          description: Created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Show'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409':
          description: "`too_many_shows`."
          content: {application/json: {schema: {$ref: '#/components/schemas/Errors'}}}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/mine:
    get:
      tags: [shows]
      operationId: listMyShows
      summary: The signed-in seller's shows, newest first.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
        - {$ref: '#/components/parameters/PreferPartial'}
        - {name: group, in: query, description: 'List only one date of each production, where its first date would stand. It is the earliest date that is on sale, among those that the page has read.', schema: {type: string, enum: [production]}}
      responses:
        '200':
          description: One page, without `available`. It also ends once it has about 4 MiB.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Show'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: getShow
      summary: One show. Only its seller sees a draft or a show that was taken down.
      responses:
        '200':
          description: The show.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Show'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [shows]
      operationId: editShow
      summary: Change the given fields.
      description: |
        `categories` is the whole list, matched by name. A published show keeps its categories, but
        their prices and capacities may change. Existing orders keep their prices.

        Tickets, resales and waiting-list offers follow the change in the background. If the title,
        venue, address or times change, the current holders get a mail with a new PDF.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IfMatch'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ShowForm'}
      responses:
        '200':
          description: Changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Show'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/publish:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [shows]
      operationId: publishShow
      summary: Put a draft on sale, or resume a stopped sale.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      responses:
        '200':
          description: Done. A repeat changes nothing.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Show'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/stop:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [shows]
      operationId: stopShow
      summary: Stop selling and reselling. Sold tickets stay valid.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      responses:
        '200':
          description: Done. A repeat changes nothing.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Show'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/cancel:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [shows]
      operationId: cancelShow
      summary: Cancel the show for good, and refund and notify its buyers in the background.
      description: The operator must send a JSON body with a `reason` for the audit log.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        content:
          application/json:
            schema: {type: object, properties: {reason: {type: string, maxLength: 1000}}}
      responses:
        '200':
          description: Done. A repeat changes nothing.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Show'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/seats:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: listSeats
      summary: The seats in the order of their ticket IDs, which is the physical order until the plan is changed.
      parameters:
        - {name: limit, in: query, description: 'Seats on a page. The default and maximum is that of unpaged lists.', schema: {type: integer}}
        - {name: after, in: query, description: 'Number of places to skip.', schema: {type: integer}}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/ShowSeat'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [shows]
      operationId: importSeats
      summary: Replace the seats of a draft, all or nothing.
      description: |
        A CSV file with the columns section, row, seat, and category or price, or a pretix seating
        plan. At most 250,000 seats and 96 MiB. An error names the line and the cause.

        With `drawn`, a published plan can change too. `ticket_reserved` then names a seat that an
        order has, and that would be removed or get another name or category.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {name: preview, in: query, description: 'Read the file without storing it.', schema: {type: boolean}}
        - {name: columnsOnly, in: query, description: 'Return only the columns of a CSV file, even if it cannot be imported. Stores nothing.', schema: {type: boolean}}
        - {name: sectionColumn, in: query, description: 'Title of the CSV column with the section. Empty: none.', schema: {type: string}}
        - {name: rowColumn, in: query, description: 'Title of the CSV column with the row. Empty: none.', schema: {type: string}}
        - {name: seatColumn, in: query, description: 'Title of the CSV column with the seat. Empty: none.', schema: {type: string}}
        - {name: categoryColumn, in: query, description: 'Title of the CSV column with the category. Empty: none.', schema: {type: string}}
        - {name: priceColumn, in: query, description: 'Title of the CSV column with the price. Empty: none.', schema: {type: string}}
        - {name: xColumn, in: query, description: 'Title of the CSV column with the x position. Empty: none.', schema: {type: string}}
        - {name: yColumn, in: query, description: 'Title of the CSV column with the y position. Empty: none.', schema: {type: string}}
        - {name: kindColumn, in: query, description: 'Title of the CSV column that says `wheelchair`, `companion` or `unsold`. It is read only if it is named here.', schema: {type: string}}
        - {name: unsold, in: query, description: 'Categories of the file whose seats are never sold, separated by commas. The show does not need to have them.', schema: {type: string}}
        - {name: aisles, in: query, description: 'Where to add aisles: `all` for every warning, or up to 200 IDs of warnings, separated by commas.', schema: {type: string}}
        - {name: drawn, in: query, description: 'The body is a drawn hall: a pretix plan with 10 units between neighbours, whose seats may have a `kind` and their former `place`. It can also change a published plan.', schema: {type: boolean}}
        - {name: replaces, in: query, description: 'The `planTag` that must still be current, or empty for no plan. Otherwise 412.', schema: {type: string}}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string}
          application/json:
            schema: {type: object}
      responses:
        '200':
          description: The show, the preview, or the columns.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/Show'}, {$ref: '#/components/schemas/SeatPreview'}, {$ref: '#/components/schemas/SeatColumns'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/plan:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: getSeatPlan
      summary: The seating plan in compact form, for a map.
      responses:
        '200':
          description: The plan. Once the show is published, only the names of its categories can change. Add `?_v=` with the show's `planTag` to get past caches.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeatPlan'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/picture:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: getShowPicture
      summary: The show's picture.
      parameters:
        - {name: size, in: query, schema: {type: string, enum: [large, small], default: large}}
        - {name: v, in: query, description: 'Names the present picture, for caches. The paths in `picture` have it.', schema: {type: string}}
      responses:
        '200':
          description: The picture.
          content:
            image/jpeg:
              schema: {type: string, format: binary}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [shows]
      operationId: setShowPicture
      summary: Upload the show's picture.
      description: |
        The body is a JPEG, PNG or WebP file, whatever its `Content-Type`. More than 20 MiB or 70
        megapixels get 413 `picture_too_large`. Another format gets 415 and a damaged file 400, both
        with `invalid_picture`.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The show.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Show'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [shows]
      operationId: removeShowPicture
      summary: Remove the show's picture.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '200':
          description: The show.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Show'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/resales:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: listShowResales
      summary: The show's tickets that their holders offer, the cheapest first.
      responses:
        '200':
          description: At most 1,000 offers. The list may be a second old.
          headers:
            Usher-Truncated: {description: Present if there may be more offers., schema: {type: string, enum: ['true']}}
          content:
            application/json:
              schema:
                type: array
                items: {$ref: '#/components/schemas/ShowResale'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/availability:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: getAvailability
      summary: What is free in a published show, for polling.
      parameters:
        - {name: since, in: query, description: 'The cursor of the previous response.', schema: {type: string}}
      responses:
        '200':
          description: A state that a node shares among its visitors for half a second.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShowAvailability'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/calendar.ics:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: getShowCalendar
      summary: The show as an iCalendar file.
      responses:
        '200':
          description: One event.
          content:
            text/calendar:
              schema: {type: string}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/sales:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: getShowSales
      summary: Sold, held, checked in and takings, for the seller.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      responses:
        '200':
          description: The totals.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShowSales'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/sales.csv:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: exportShowSales
      summary: The held and sold tickets, for the seller.
      description: |
        Each line is one hold or sale of one ticket, with the buyer and the price of that order. A ticket
        that was resold has a line for each of its sales, and the earlier ones have the status `resold`.
        A ticket that was voided without a refund has the status `void`. The columns `resale` and `test`
        say `yes` or `no`. `test` is empty for a hold.
        A refunded sale keeps its line. docs/reference/audience.md lists the columns.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {name: separator, in: query, description: 'With semicolons, prices have a decimal comma.', schema: {type: string, enum: [comma, semicolon]}}
      responses:
        '200':
          description: One line for each hold or sale.
          content:
            text/csv:
              schema: {type: string}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/extras.csv:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: exportShowExtras
      summary: The extras and donations of paid orders, for the seller.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {name: separator, in: query, description: 'With semicolons, prices have a decimal comma.', schema: {type: string, enum: [comma, semicolon]}}
      responses:
        '200':
          description: One line for each unit.
          content:
            text/csv:
              schema: {type: string}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/holds:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: listHolds
      summary: The show's unpaid orders by ID, for its seller and the operator.
      description: Includes waiting-list offers and reserved resales.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Hold'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [shows]
      operationId: holdSeats
      summary: Take seats off sale.
      description: >-
        It is refused with `ticket_reserved` if an order has one of them. `taken` names a seat that
        an order got at the same moment.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [ticketIds], properties: {ticketIds: {type: array, minItems: 1, maxItems: 2000, items: {$ref: '#/components/schemas/Id'}}}}
      responses:
        '200':
          description: All marks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeatMarks'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/organisations:
    get:
      tags: [organisations]
      operationId: listOrganisations
      summary: The user's own organisation, and then those in which the user is a member.
      security: [{session: []}, {bearer: []}]
      responses:
        '200':
          description: All of them.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Organisation'}}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [organisations]
      operationId: createOrganisation
      summary: Found an organisation. The caller becomes its owner.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [name], properties: {name: {type: string, maxLength: 200}}}
      responses:
        '201':
          description: The organisation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Organisation'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/organisations/{id}:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [organisations]
      operationId: getOrganisation
      summary: An organisation with its members, invitations and API keys, for its owners and managers.
      security: [{session: []}, {bearer: []}]
      responses:
        '200':
          description: The organisation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrganisationDetails'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [organisations]
      operationId: renameOrganisation
      summary: Name an organisation. A new name needs a new approval.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [name], properties: {name: {type: string, maxLength: 200}}}
      responses:
        '200':
          description: The organisation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrganisationDetails'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/organisations/{id}/invitations:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [organisations]
      operationId: inviteMember
      summary: Mail an invitation, which works once and for seven days.
      description: >-
        It replaces an open invitation to the same address. Only the account with that address can accept it.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [email, role], properties: {email: {type: string}, role: {$ref: '#/components/schemas/Role'}}}
      responses:
        '201':
          description: The invitation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Invitation'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/organisations/{id}/invitations/{invitationId}:
    parameters:
      - {$ref: '#/components/parameters/Id'}
      - {name: invitationId, in: path, required: true, schema: {type: string}}
    delete:
      tags: [organisations]
      operationId: withdrawInvitation
      summary: Withdraw an invitation.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '204':
          description: Done.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/organisations/{id}/members/{userId}:
    parameters:
      - {$ref: '#/components/parameters/Id'}
      - {name: userId, in: path, required: true, schema: {type: string}}
    put:
      tags: [organisations]
      operationId: setMemberRole
      summary: Change a member's role.
      description: >-
        A member who is no longer an owner loses the invitations and API keys that they made.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [role], properties: {role: {$ref: '#/components/schemas/Role'}}}
      responses:
        '204':
          description: Done.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [organisations]
      operationId: removeMember
      summary: Remove a member, or leave.
      description: >-
        It counts from the next request, and ends the invitations and API keys that the member made.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '204':
          description: Done.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/organisations/{id}/keys:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [organisations]
      operationId: createApiKey
      summary: Create an API key with a role.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [label, role], properties: {label: {type: string, maxLength: 200}, role: {$ref: '#/components/schemas/Role'}}}
      responses:
        '201':
          description: Only this response and its repeats have the token.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ApiKey'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/organisations/{id}/keys/{keyId}:
    parameters:
      - {$ref: '#/components/parameters/Id'}
      - {name: keyId, in: path, required: true, schema: {type: string}}
    delete:
      tags: [organisations]
      operationId: revokeApiKey
      summary: Revoke an API key.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '204':
          description: Done.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/organisations/{id}/second-factor:
    put:
      tags: [organisations]
      operationId: requireSecondFactor
      summary: Choose whether members need a second factor.
      description: >-
        For an owner who has one. Members without one get 403 `second_factor_missing`.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [required], properties: {required: {type: boolean}}}
            example: {required: true}
      responses:
        '204':
          description: Done.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/organisations/{id}/log:
    get:
      tags: [organisations]
      operationId: listOrganisationLog
      summary: What members and API keys have done, newest first, for owners and managers.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/OrganisationLogEntry'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/invitations/look-up:
    post:
      tags: [organisations]
      operationId: lookUpInvitation
      summary: What an invitation offers.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [token], properties: {token: {type: string}}}
      responses:
        '200':
          description: The invitation is open.
          content:
            application/json:
              schema: {type: object, required: [name, role], properties: {name: {type: string}, role: {$ref: '#/components/schemas/Role'}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/invitations/accept:
    post:
      tags: [organisations]
      operationId: acceptInvitation
      summary: Join an organisation. It changes nothing for a member.
      security: [{session: []}, {bearer: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [token], properties: {token: {type: string}}}
      responses:
        '200':
          description: The organisation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Organisation'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/organisations:
    get:
      tags: [organisations]
      operationId: listAllOrganisations
      summary: All organisations that have a name, newest first.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/OperatorOrganisation'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/organisations/{id}/approve:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [organisations]
      operationId: approveOrganisation
      summary: Let an organisation sell under its present name. With `name`, only if it still has that name.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [reason], properties: {reason: {type: string, maxLength: 1000}, name: {type: string}}}
      responses:
        '200':
          description: The organisation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OperatorOrganisation'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/organisations/{id}/owner:
    post:
      tags: [organisations]
      operationId: giveBackOrganisation
      summary: Give an organisation back to the account with this address.
      description: >-
        That account replaces all owners. Every API key, invitation and staff link ends.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [email, reason], properties: {email: {type: string, maxLength: 254}, reason: {type: string, maxLength: 1000}}}
            example: {email: ada@example.com, reason: The account of the owner was stolen}
      responses:
        '200':
          description: The organisation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OperatorOrganisation'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/organisations/{id}/block:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [organisations]
      operationId: blockOrganisation
      summary: Stop its sales, freeze its payouts and lock its members out. After a 503, repeat the request.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [reason], properties: {reason: {type: string, maxLength: 1000}}}
      responses:
        '200':
          description: The organisation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OperatorOrganisation'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/organisations/{id}/unblock:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [organisations]
      operationId: unblockOrganisation
      summary: Lift a block. Its members resume the shows.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [reason], properties: {reason: {type: string, maxLength: 1000}}}
      responses:
        '200':
          description: The organisation.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OperatorOrganisation'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions:
    post:
      tags: [productions]
      operationId: createProduction
      summary: Create a production, with a draft show for each date.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProductionForm'}
      responses:
        '201':
          description: The production.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Production'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/mine:
    get:
      tags: [productions]
      operationId: listMyProductions
      summary: The seller's productions, newest first.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page of at most 50.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/ProductionSummary'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [productions]
      operationId: getProduction
      summary: A production with its dates. Only members see its terms and its drafts.
      responses:
        '200':
          description: The production.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Production'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [productions]
      operationId: editProduction
      summary: Change all dates that are not over. A value that was changed on a date stays.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProductionForm'}
      responses:
        '200':
          description: The production. A date that is `pending` follows within seconds.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Production'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}/dates:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [productions]
      operationId: addDates
      summary: Add dates, as drafts.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [dates], properties: {dates: {type: array, minItems: 1, maxItems: 366, items: {type: string}}}}
      responses:
        '200':
          description: The production. A date that is `pending` follows within seconds.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Production'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}/publish:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [productions]
      operationId: publishProduction
      summary: Put all drafts on sale, and resume all stopped dates.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The production. A date that is `pending` follows within seconds.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Production'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}/stop:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [productions]
      operationId: stopProduction
      summary: Stop the sale of all dates.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The production. A date that is `pending` follows within seconds.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Production'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}/cancel:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [productions]
      operationId: cancelProduction
      summary: Cancel all dates that are not over, and refund their buyers. This cannot be undone.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The production. A date that is `pending` follows within seconds.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Production'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}/seats:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    put:
      tags: [productions]
      operationId: importProductionSeats
      summary: Replace the seats of a draft production and of its dates, as for a show.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {name: preview, in: query, description: 'Read the file without storing it.', schema: {type: boolean}}
        - {name: columnsOnly, in: query, description: 'Return only the columns of a CSV file, even if it cannot be imported. Stores nothing.', schema: {type: boolean}}
        - {name: sectionColumn, in: query, description: 'Title of the CSV column with the section. Empty: none.', schema: {type: string}}
        - {name: rowColumn, in: query, description: 'Title of the CSV column with the row. Empty: none.', schema: {type: string}}
        - {name: seatColumn, in: query, description: 'Title of the CSV column with the seat. Empty: none.', schema: {type: string}}
        - {name: categoryColumn, in: query, description: 'Title of the CSV column with the category. Empty: none.', schema: {type: string}}
        - {name: priceColumn, in: query, description: 'Title of the CSV column with the price. Empty: none.', schema: {type: string}}
        - {name: xColumn, in: query, description: 'Title of the CSV column with the x position. Empty: none.', schema: {type: string}}
        - {name: yColumn, in: query, description: 'Title of the CSV column with the y position. Empty: none.', schema: {type: string}}
        - {name: kindColumn, in: query, description: 'Title of the CSV column that says `wheelchair`, `companion` or `unsold`. It is read only if it is named here.', schema: {type: string}}
        - {name: unsold, in: query, description: 'Categories of the file whose seats are never sold, separated by commas. The show does not need to have them.', schema: {type: string}}
        - {name: aisles, in: query, description: 'Where to add aisles: `all` for every warning, or up to 200 IDs of warnings, separated by commas.', schema: {type: string}}
        - {name: drawn, in: query, description: 'The body is a drawn hall: a pretix plan with 10 units between neighbours, whose seats may have a `kind` and their former `place`. It can also change a published plan.', schema: {type: boolean}}
        - {name: replaces, in: query, description: 'The `planTag` that must still be current, or empty for no plan. Otherwise 412.', schema: {type: string}}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string}
          application/json:
            schema: {type: object}
      responses:
        '200':
          description: The production, the preview, or the columns.
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/Production'}, {$ref: '#/components/schemas/SeatPreview'}, {$ref: '#/components/schemas/SeatColumns'}]}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}/picture:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [productions]
      operationId: getProductionPicture
      summary: The production's picture, for members.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {name: size, in: query, schema: {type: string, enum: [large, small], default: large}}
        - {name: v, in: query, description: 'Names the present picture, for caches. The paths in `picture` have it.', schema: {type: string}}
      responses:
        '200':
          description: The picture.
          content:
            image/jpeg:
              schema: {type: string, format: binary}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [productions]
      operationId: setProductionPicture
      summary: Upload the production's picture, which its dates share.
      description: |
        The body is a JPEG, PNG or WebP file, whatever its `Content-Type`. More than 20 MiB or 70
        megapixels get 413 `picture_too_large`. Another format gets 415 and a damaged file 400, both
        with `invalid_picture`.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The production.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Production'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [productions]
      operationId: removeProductionPicture
      summary: Remove the production's picture.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '200':
          description: The production.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Production'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}/plan:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [productions]
      operationId: getProductionPlan
      summary: The seating plan, for members. Its ticket IDs name seats in the requests of this production.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      responses:
        '200':
          description: The plan.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeatPlan'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/holds/release:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [shows]
      operationId: releaseSeats
      summary: Put held seats on sale. The waiting list gets them first.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [ticketIds], properties: {ticketIds: {type: array, minItems: 1, maxItems: 2000, items: {$ref: '#/components/schemas/Id'}}}}
      responses:
        '200':
          description: All marks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeatMarks'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/seat-kinds:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [shows]
      operationId: setSeatKind
      summary: Mark seats as wheelchair or companion places, or as never sold.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [ticketIds, kind], properties: {ticketIds: {type: array, minItems: 1, maxItems: 2000, items: {$ref: '#/components/schemas/Id'}}, kind: {$ref: '#/components/schemas/SeatKind'}}}
      responses:
        '200':
          description: All marks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeatMarks'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/seat-marks:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [shows]
      operationId: getSeatMarks
      summary: The held and marked seats.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      responses:
        '200':
          description: All marks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeatMarks'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}/holds:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [productions]
      operationId: holdProductionSeats
      summary: Take seats off sale on all dates.
      description: >-
        A seat that an order has stays with it, and is held if it comes back.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [ticketIds], properties: {ticketIds: {type: array, minItems: 1, maxItems: 2000, items: {$ref: '#/components/schemas/Id'}}}}
      responses:
        '200':
          description: All marks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeatMarks'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}/holds/release:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [productions]
      operationId: releaseProductionSeats
      summary: Put held seats on sale on all dates. The waiting list gets them first.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [ticketIds], properties: {ticketIds: {type: array, minItems: 1, maxItems: 2000, items: {$ref: '#/components/schemas/Id'}}}}
      responses:
        '200':
          description: All marks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeatMarks'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}/seat-kinds:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [productions]
      operationId: setProductionSeatKind
      summary: Mark seats as wheelchair or companion places, or as never sold on all dates.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [ticketIds, kind], properties: {ticketIds: {type: array, minItems: 1, maxItems: 2000, items: {$ref: '#/components/schemas/Id'}}, kind: {$ref: '#/components/schemas/SeatKind'}}}
      responses:
        '200':
          description: All marks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeatMarks'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/productions/{id}/seat-marks:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [productions]
      operationId: getProductionSeatMarks
      summary: The held and marked seats.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      responses:
        '200':
          description: All marks.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeatMarks'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/copy:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    post:
      tags: [shows]
      operationId: copyShow
      summary: Make a draft with the same texts, categories, plan and marked seats.
      description: >-
        `startsAt` is required, and the other times move with it. Any field but `categories` can be
        given. After a 503, repeat the request with its `Idempotency-Key`.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ShowForm'}
      responses:
        '201':
          description: The copy.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Show'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/codes:
    get:
      tags: [codes]
      operationId: listCodes
      summary: The seller's codes.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Code'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [codes]
      operationId: createCode
      summary: Make a code for a discount, a hidden category or a presale.
      description: >-
        409 `code_exists`: the seller has this code for the same show, production or whole
        programme, with other terms. For another of them the same text makes another code.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CodeForm'}
      responses:
        '201':
          description: The code.
          headers: {Location: {$ref: '#/components/headers/Location'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Code'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/codes/{id}:
    get:
      tags: [codes]
      operationId: getCode
      summary: One code.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Code'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [codes]
      operationId: editCode
      summary: Change a code, or switch it off.
      description: >-
        Absent fields keep their values. Orders that have used the code keep their prices.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CodeForm'}
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Code'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/code:
    post:
      tags: [codes]
      operationId: tryCode
      summary: The show as a buyer with this code sees it.
      description: >-
        It changes nothing and reserves no use. A refusal is `unknown_code`, `invalid_code` or
        `code_used_up`. Unknown codes are rate-limited.
      security: [{}, {session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [code], properties: {code: {type: string, maxLength: 80}}}
      responses:
        '200':
          description: The show, with `code`, the hidden categories that it opens, and `codePrice`.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Show'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/box-office/sales:
    post:
      tags: [box office]
      operationId: sellAtBoxOffice
      summary: Sell tickets for cash or at an outside terminal, or give them away.
      description: >-
        The order is complete at once, unless `payment` is `later` or `basket`. It may include hidden categories and held seats, from
        publication until 31 days after the show. Send an Idempotency-Key, so that a retry sells nothing twice.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BoxOfficeSale'}
      responses:
        '201':
          description: Sold.
          headers: {Location: {$ref: '#/components/headers/Location'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/box-office/report:
    get:
      tags: [box office]
      operationId: getCashReport
      summary: The box office's takings and refunds per day, member and kind of payment.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/TimeZone'}
      responses:
        '200':
          description: The report.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CashReport'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/box-office/owed:
    get:
      tags: [box office]
      operationId: listOwedAtBoxOffice
      summary: Box office sales whose buyers are owed money after a cancellation.
      description: >-
        Pay each at the counter, and record that with `POST /api/orders/{id}/refunds`. Money that is
        owed through a basket or for an order that was paid later is recorded with `/paybacks`.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Sale'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/box-office/reservations:
    get:
      tags: [box office]
      operationId: listReservations
      summary: The unpaid orders that are to be paid later, by their deadline.
      description: >-
        Record the money that arrives with `POST /api/orders/{id}/receipts`.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Sale'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/receipts:
    post:
      tags: [box office]
      operationId: recordReceipt
      summary: Record money that has arrived for an order that is paid later.
      description: >-
        The order is complete when its receipts add up to its total. Money that comes too late, or
        is more than the total, is owed to the buyer. Send an Idempotency-Key, so that a retry records nothing twice.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [payment], properties: {payment: {type: string, enum: [cash, terminal, transfer]}, amount: {type: [number, string], description: By default what is still due.}}}
      responses:
        '200':
          description: The sale.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/paybacks:
    post:
      tags: [box office]
      operationId: recordPayback
      summary: Record that staff have paid back all that the order owes of money that they took.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The sale.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/pay-by:
    put:
      tags: [box office]
      operationId: moveDeadline
      summary: Change the deadline of an order that is paid later.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [payBy], properties: {payBy: {type: string, description: A local date or time.}}}
      responses:
        '200':
          description: The sale.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/answers:
    put:
      tags: [box office]
      operationId: setAnswers
      summary: Replace an order's answers.
      description: >-
        For the buyer until the show begins, and for the box office at any time.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, properties: {answers: {$ref: '#/components/schemas/GivenAnswers'}, ticketAnswers: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/GivenAnswers'}, description: 'One for each ticket, in the order of the request.'}}}
      responses:
        '200':
          description: The sale.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/move:
    post:
      tags: [box office]
      operationId: moveBuyer
      summary: Move a buyer to other seats of the same show.
      description: >-
        All moves are made, or none. The price stays, and the old codes become void. A ticket that is
        used, resold, offered for resale or disputed is refused with 409 `seat_not_movable`.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [moves], properties: {moves: {type: array, minItems: 1, maxItems: 100, items: {type: object, required: [from, to], properties: {from: {$ref: '#/components/schemas/Id'}, to: {$ref: '#/components/schemas/Id'}}}}}}
      responses:
        '200':
          description: The sale with its new seats.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/contact:
    put:
      tags: [box office]
      operationId: setOrderContact
      summary: Set an order's name and billing address.
      description: >-
        For the buyer, or for the box office if it made the sale. It replaces all fields.
        `email` counts only for a sale of the box office, where a new address gets the tickets with
        new codes. If an invoice has another address, a credit note and a new invoice follow.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Contact'}
      responses:
        '200':
          description: The sale.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [box office]
      operationId: eraseOrderContact
      summary: Erase an order's name and addresses.
      description: >-
        Invoices keep what they say.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The sale.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/baskets/quotes:
    post:
      tags: [baskets]
      operationId: quoteBasket
      summary: What a basket would charge.
      description: |
        It checks the same rules as POST /api/baskets, and changes nothing.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BasketForm'}
      responses:
        '200':
          description: The amounts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BasketQuote'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BasketRefused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/baskets:
    post:
      tags: [baskets]
      operationId: payBasket
      summary: Pay several orders, a season or an exchange at once, also with gift cards.
      description: |
        A basket is one attempt to pay, and is paid whole or not at all. After a refusal or a decline its
        orders stay reserved, and the next request makes a new basket. That also ends an open challenge
        of an earlier basket, if it has another payment method.

        The orders must be of one seller, and belong to one account or to guests with one e-mail address.
        A guest sends the first order's token as the bearer token, and each order's `token` in the body.
        One night of a season stands for all its nights, and an exchange's new order for its old tickets.

        A basket is an order without tickets. After 202, use POST /api/orders/{id}/payment/sync,
        GET /api/orders/{id}/payment and DELETE /api/orders/{id} with its `orderId`.
        After 503, repeat the request with the same Idempotency-Key.

        An error names the part in `field`, such as `orders[2]`, `giftCards[0]` or `due`.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BasketForm'}
      responses:
        '201':
          description: Paid. All its orders are complete.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '202':
          description: Not paid yet. Pass `payment.clientSecret` to Stripe.js for the 3-D Secure challenge.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '402': {$ref: '#/components/responses/Declined'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BasketRefused'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/baskets/{id}/refunds:
    post:
      tags: [baskets]
      operationId: refundBasket
      summary: Refund all that a basket bought.
      description: |
        For the seller and the operator. It also works during a dispute, and the buyer is not paid twice.
        Counter money is owed until staff record it with POST /api/orders/{id}/paybacks for the basket.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The basket.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/returns:
    post:
      tags: [baskets]
      operationId: returnTickets
      summary: Return tickets for a gift card, or return a whole season.
      description: |
        The buyer may do this within the show's `returnHoursBefore`, less its `returnFee`. The box office
        may do it at any time. A buyer returns a season only whole, by naming any of its orders without
        `ticketIds`. `giftCard` needs a seller who sells gift cards. A refusal is 409 `not_returnable` or `basket_refused`.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReturnForm'}
      responses:
        '201':
          description: The tickets have ended.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Return'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/returns/quotes:
    post:
      tags: [baskets]
      operationId: quoteReturn
      summary: What a return would give.
      description: It checks the tickets as the return does, and changes nothing.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      requestBody:
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReturnForm'}
      responses:
        '200':
          description: The amounts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ReturnQuote'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seasons:
    get:
      tags: [seasons]
      operationId: listSeasons
      summary: The seller's seasons, oldest first.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '200':
          description: All of them.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Season'}}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seasons/{id}:
    put:
      tags: [seasons]
      operationId: saveSeason
      summary: Save a season under an ID that the client chooses.
      description: |
        A seller can save 50 seasons. Saving one changes no order.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SeasonForm'}
      responses:
        '200':
          description: The season.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Season'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [seasons]
      operationId: deleteSeason
      summary: Delete a season. Its orders and tickets stay.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '204': {description: Deleted.}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seasons/{id}/renewals:
    post:
      tags: [seasons]
      operationId: renewSeason
      summary: Reserve their seats in this season for the holders of an earlier one.
      description: |
        Each holder gets one mail, whose link opens one night's order. The holder or staff pay it
        with POST /api/baskets. Send `next` as `after` until the answer has no `next`. A repeat reserves
        nothing twice.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/RenewalForm'}
      responses:
        '200':
          description: One batch of holders.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Renewals'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/sellers/{id}/offers:
    get:
      tags: [seasons]
      operationId: getOffers
      summary: A seller's seasons that are on sale, and whether it sells gift cards.
      description: In a cluster, the answer may be a second old.
      security: [{}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      responses:
        '200':
          description: The offers.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SellerOffers'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/sellers/{seller}/seasons/{id}:
    get:
      tags: [seasons]
      operationId: getSeason
      summary: A season with its nights and the places that are free on all of them.
      description: |
        Only the seller's staff see a season that is not on sale.
      security: [{}, {session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {name: seller, in: path, required: true, description: The seller's ID., schema: {type: string}}
        - {$ref: '#/components/parameters/Id'}
      responses:
        '200':
          description: The season.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeasonDetails'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/sellers/{seller}/seasons/{id}/orders:
    post:
      tags: [seasons]
      operationId: orderSeason
      summary: Reserve the same places on every night of a season.
      description: |
        It places one order for each night, or none. A refusal names the date. Pay `orderId` with
        POST /api/baskets. Cancelling one of the orders cancels all of them.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {visitor: []}]
      parameters:
        - {name: seller, in: path, required: true, description: The seller's ID., schema: {type: string}}
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SeasonOrderForm'}
      responses:
        '201':
          description: Reserved.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SeasonOrder'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/gift-cards:
    get:
      tags: [gift cards]
      operationId: getGiftCardSettings
      summary: Whether the seller sells gift cards, and their outstanding total.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '200':
          description: The setting and the total.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GiftCardSettings'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [gift cards]
      operationId: setGiftCardSettings
      summary: Start or stop selling gift cards. Sold cards stay valid.
      description: |
        A shop with payouts gets 409 `basket_refused`.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [onSale], properties: {onSale: {type: boolean}}}
      responses:
        '200':
          description: The setting and the total.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GiftCardSettings'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Conflict'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/gift-cards/sold:
    get:
      tags: [gift cards]
      operationId: listSoldGiftCards
      summary: The seller's gift cards.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Sale'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/gift-cards:
    get:
      tags: [gift cards]
      operationId: listGiftCards
      summary: The gift cards that the caller has bought or is paying for.
      security: [{session: []}, {bearer: []}]
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Sale'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/sellers/{id}/gift-cards:
    post:
      tags: [gift cards]
      operationId: orderGiftCard
      summary: Order a gift card.
      description: |
        A gift card is an order without tickets. Pay it with POST /api/payments, unless staff sold it
        with `payment`. Staff refund its free balance with POST /api/orders/{id}/refunds.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {visitor: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/GiftCardForm'}
      responses:
        '201':
          description: The order's ID, and a guest's token.
          content:
            application/json:
              schema: {type: object, required: [orderId], properties: {orderId: {$ref: '#/components/schemas/Id'}, token: {type: string}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/gift-card.pdf:
    get:
      tags: [gift cards]
      operationId: printGiftCard
      summary: A paid gift card with its code.
      description: |
        For its buyer, and for the box office if that has sold it.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {guest: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      responses:
        '200':
          description: One page.
          content:
            application/pdf:
              schema: {type: string, contentMediaType: application/pdf}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/gift-cards/balances:
    post:
      tags: [gift cards]
      operationId: getGiftCardBalance
      summary: What is left on a gift card.
      description: |
        A wrong code gets 400 `unknown_gift_card`, and too many wrong codes get 429.
      security: [{}, {session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [code], properties: {code: {$ref: '#/components/schemas/GiftCardCode'}}}
      responses:
        '200':
          description: The balance.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GiftCardBalance'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/invoice-details:
    get:
      tags: [invoices]
      operationId: getInvoiceDetails
      summary: What the seller's invoices say about the seller.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '200':
          description: The texts are empty until they have been entered.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InvoiceDetails'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [invoices]
      operationId: setInvoiceDetails
      summary: Enter or change them.
      description: >-
        Absent fields keep their values. Documents that have been issued do not change.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/InvoiceDetailsForm'}
      responses:
        '200':
          description: The details.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/InvoiceDetails'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/halls:
    get:
      tags: [venues]
      operationId: listHalls
      summary: The seller's saved halls, oldest first.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '200':
          description: All of them, without their plans.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Hall'}}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/halls/{id}:
    parameters:
      - {$ref: '#/components/parameters/Id'}
    get:
      tags: [venues]
      operationId: getHall
      summary: A saved hall with its plan.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '200':
          description: The hall.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Hall'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [venues]
      operationId: saveHall
      summary: Save a drawn hall under an ID that the client chooses.
      description: A seller can save 100 halls of about 25,000 seats each. Saving one changes no show.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {name: name, in: query, required: true, description: 'No other hall of the seller may have it.', schema: {type: string}}
        - {name: replaces, in: query, description: 'The `tag` that must still be current. Otherwise 412.', schema: {type: string}}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object}
      responses:
        '200':
          description: The hall.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Hall'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [venues]
      operationId: deleteHall
      summary: Delete a saved hall. Shows keep their plans.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '204': {description: Deleted.}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/sites:
    get:
      tags: [venues]
      operationId: getSites
      summary: The sites that may show the seller's programme in a frame.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '200':
          description: The sites.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sites'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [venues]
      operationId: setSites
      summary: Replace them. An address is reduced to its origin.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Sites'}
      responses:
        '200':
          description: The sites.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sites'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/bank-account:
    get:
      tags: [invoices]
      operationId: getBankAccount
      summary: The account to which buyers transfer money.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '200':
          description: The texts are empty if there is none.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BankAccount'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [invoices]
      operationId: setBankAccount
      summary: Enter or change it.
      description: >-
        Only an owner may do this, after a recent sign-in, and the owners are told. Orders that were
        placed before keep the account that they name.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BankAccount'}
      responses:
        '200':
          description: The account.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BankAccount'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [invoices]
      operationId: removeBankAccount
      summary: Stop offering bank transfers.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The texts are empty.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BankAccount'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/invoices:
    get:
      tags: [invoices]
      operationId: listInvoices
      summary: The invoices and credit notes of a period.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/TimeZone'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page, oldest first.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Invoice'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/invoices.csv:
    get:
      tags: [invoices]
      operationId: exportInvoices
      summary: The same for a spreadsheet.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/TimeZone'}
        - {name: separator, in: query, description: 'With semicolons, amounts have a decimal comma.', schema: {type: string, enum: [comma, semicolon]}}
      responses:
        '200':
          description: One line for each document.
          content:
            text/csv:
              schema: {type: string}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/tax-report:
    get:
      tags: [invoices]
      operationId: getTaxReport
      summary: The sums of a period's documents for each tax rate.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/From'}
        - {$ref: '#/components/parameters/To'}
        - {$ref: '#/components/parameters/TimeZone'}
      responses:
        '200':
          description: The report.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/TaxReport'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/orders/{id}/invoices/{position}/pdf:
    get:
      tags: [invoices]
      operationId: printInvoice
      summary: An invoice or a credit note.
      description: >-
        For the buyer, the seller and the operator. Take the address from the document's `url`.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {name: position, in: path, required: true, schema: {type: integer, minimum: 1}}
      responses:
        '200':
          description: The document.
          content:
            application/pdf:
              schema: {type: string, contentMediaType: application/pdf}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/orders:
    get:
      tags: [audience]
      operationId: listSellerOrders
      summary: The seller's paid orders, newest first.
      description: |
        Disputed orders are sorted by the deadline for the answer, and a standalone ticket's order by
        the time of its listing. A resale whose money goes to the reseller is listed for the show's
        seller only with `showId`.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/OrdersShow'}
        - {$ref: '#/components/parameters/OrdersStanding'}
        - {$ref: '#/components/parameters/OrdersChannel'}
        - {$ref: '#/components/parameters/OrdersFrom'}
        - {$ref: '#/components/parameters/OrdersTo'}
        - {$ref: '#/components/parameters/TimeZone'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page. With a filter, it may be short or empty and still have a `Link` header.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/FoundOrder'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}

  /api/admin/orders:
    get:
      tags: [operations]
      operationId: listAllOrders
      summary: Every seller's paid orders, newest first.
      description: As GET /api/seller/orders, but `buyer` is empty, so nothing enters the audit log.
      security: [{operator: []}]
      parameters:
        - {name: organisationId, in: query, description: Only this seller's orders., schema: {$ref: '#/components/schemas/Id'}}
        - {$ref: '#/components/parameters/OrdersShow'}
        - {$ref: '#/components/parameters/OrdersStanding'}
        - {$ref: '#/components/parameters/OrdersChannel'}
        - {$ref: '#/components/parameters/OrdersFrom'}
        - {$ref: '#/components/parameters/OrdersTo'}
        - {$ref: '#/components/parameters/TimeZone'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page. It may be short or empty and still have a `Link` header.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/FoundOrder'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}

  /api/orders/{id}/people:
    get:
      tags: [audience]
      operationId: getOrderPeople
      summary: An order with its buyer and the holders of its tickets.
      description: |
        For its seller and the operator, whose request enters the audit log. A reseller, and the
        seller of a standalone ticket, get an empty `buyer` and no holders.
      security: [{session: []}, {bearer: []}, {apiKey: []}, {operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      responses:
        '200':
          description: The order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OrderPeople'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}

  /api/seller/dates:
    get:
      tags: [shows]
      operationId: listSellerDates
      summary: The seller's shows by start, with their sales.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {name: productionId, in: query, description: Only the dates of this production., schema: {$ref: '#/components/schemas/Id'}}
        - {name: from, in: query, description: Only shows that end on this day or later., schema: {type: string, format: date}}
        - {name: waitingRoom, in: query, description: Only shows that have a waiting room and are on sale or scheduled., schema: {type: boolean, enum: [true]}}
        - {$ref: '#/components/parameters/TimeZone'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page of at most 50.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/SellerDate'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}

  /api/seller/daily-sales:
    get:
      tags: [shows]
      operationId: listDailySales
      summary: The seller's sales on each of the last 30 days.
      description: A refund is taken off the day of its sale. Resales do not count.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/TimeZone'}
      responses:
        '200':
          description: The days in order. The last one is today.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/DailySales'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}

  /api/seller/orders/search:
    post:
      tags: [audience]
      operationId: searchOrders
      summary: Find the seller's orders.
      description: >-
        `text` is a name or e-mail address that an order has, the whole e-mail address of an account,
        an order's number, the id of an order or ticket, a seat, a ticket's number, code or short reference, an invoice number, or the
        gateway's id of a payment. It changes nothing.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [text], properties: {text: {type: string, maxLength: 300}, showId: {$ref: '#/components/schemas/Id'}}}
      responses:
        '200':
          description: At most 50 orders.
          headers:
            Usher-Truncated: {description: 'Present if more orders may match. Narrow the text, or give `showId`.', schema: {type: string, enum: ['true']}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/FoundOrder'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/messages:
    get:
      tags: [audience]
      operationId: listMessages
      summary: The messages that were sent to a show's holders.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      responses:
        '200':
          description: The messages and the quota.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShowMessages'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [audience]
      operationId: sendMessage
      summary: Mail a message to everybody who holds a ticket of the show.
      description: >-
        409 `too_many_messages`: the quota is used up.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MessageForm'}
      responses:
        '201':
          description: It is recorded, and will be mailed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ShowMessages'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/shows/{id}/messages/preview:
    post:
      tags: [audience]
      operationId: previewMessage
      summary: The mail as holders would get it, and their number.
      description: >-
        It changes nothing.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MessageForm'}
      responses:
        '200':
          description: The preview.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MessagePreview'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/sales:
    get:
      tags: [payments]
      operationId: listSales
      summary: The signed-in seller's sales.
      description: |
        Newest ticket first. `limit` counts tickets, sold or not, so the number of sales on a page
        can differ from it.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Sale'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/totals:
    get:
      tags: [payments]
      operationId: getSellerTotals
      summary: The signed-in seller's totals.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '200':
          description: Real and test payments are added up separately.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SellerTotals'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/balance:
    get:
      tags: [payments]
      operationId: getSellerBalance
      summary: What the signed-in seller has been paid, and what is still to come.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '200':
          description: Real and test money are added up separately.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SellerBalance'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/statements:
    get:
      tags: [payments]
      operationId: getSellerStatements
      summary: The signed-in seller's statements, by month.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/TimeZone'}
      responses:
        '200':
          description: Real and test money are listed separately.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Statements'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/books:
    get:
      tags: [payments]
      operationId: getBooks
      summary: The seller's income and tax, by month.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
        - {$ref: '#/components/parameters/TimeZone'}
      responses:
        '200':
          description: Real and test money are listed separately.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Books'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/dashboard:
    post:
      tags: [payments]
      operationId: createDashboardLink
      summary: Get a link to the signed-in seller's dashboard at the gateway.
      description: |
        The errors include `connect_disabled` and `seller_not_ready`.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '201':
          description: A single-use link.
          content:
            application/json:
              schema: {type: object, required: [url], properties: {url: {type: string, format: uri}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/account:
    get:
      tags: [payments]
      operationId: getSellerAccount
      summary: The state of the signed-in seller's payout account.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      responses:
        '200':
          description: Read from the gateway if it answers.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SellerAccount'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/seller/onboarding:
    post:
      tags: [payments]
      operationId: startOnboarding
      summary: Start or continue setting up payouts.
      security: [{session: []}, {bearer: []}, {apiKey: []}]
      parameters:
        - {$ref: '#/components/parameters/Organisation'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [returnUrl]
              properties:
                returnUrl: {type: string, format: uri, maxLength: 2000, description: "A page of this site, or one under `server.public_url`."}
                country: {type: string, pattern: '^[A-Za-z]{2}$', description: Only used when the account is created.}
      responses:
        '201':
          description: A single-use link to the gateway's form.
          content:
            application/json:
              schema: {type: object, required: [url], properties: {url: {type: string, format: uri}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/Forbidden'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}

  /api/events:
    get:
      tags: [events]
      operationId: getEvents
      summary: Stream, replay or poll events.
      description: |
        The events of standalone tickets are public, but not those of a show's tickets. Order, payment,
        refund and dispute events go to their buyer, and payout events to their payee. The operator,
        and services whose token has the scope `events`, see all of them.

        Server-Sent Events by default: each has `id: <cursor>`, `event: <subject>` and
        `data: <json>`. `Last-Event-ID` or `after` replays the events after that cursor. Without
        either, the stream carries only new events and begins with the `id` of the current position,
        so a client that reconnects misses nothing. A cursor is opaque and belongs to one history; a
        plain `seq` is also accepted. If it belongs to another history (an older backup was restored),
        the stream begins with `event: reset`, whose id is the new position: discard all earlier
        events. A stream closes when its token expires or is revoked.

        In a cluster, stream ids and `Link` cursors are valid on every node; a plain `seq` is local to
        one node. Each node orders the feed by local arrival, so a stream resumed on another node may
        repeat events: deduplicate by `id` and `version`. Polling returns each event once.

        With `Accept: application/json` (and not `text/event-stream`): an array of the events following
        `after` (0, or without it: from the beginning), at most `limit`. `Link: <...>; rel="next"`
        always points to the last position scanned, which may be past the last returned
        event. A cursor of another history is 410. Unknown parameters are 400.
      security: [{}, {session: []}, {bearer: []}, {operator: []}, {service: []}]
      parameters:
        - name: after
          in: query
          description: Only events after this cursor; 0 starts at the beginning.
          schema: {type: string, pattern: '^([0-9]{1,16}(-[0-9a-f]{8})?|[0-9a-f]{8}[.][0-9A-Za-z_-]+)$'}
        - name: subject
          in: query
          description: 'Only these subjects, separated by commas: `ticket:created,order:*`.'
          schema: {type: string}
        - name: limit
          in: query
          description: Polling only.
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
        - name: Last-Event-ID
          in: header
          description: The id of the last event that was seen; it wins over `after`.
          schema: {type: string}
      responses:
        '200':
          description: Events.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            text/event-stream:
              schema: {type: string}
              example: |
                id: 42-9f31c07a
                event: ticket:created
                data: {"id":"65a1f0c2b3d4e5f60718293b","version":0,"title":"Concert","price":20,"userId":"65a1f0c2b3d4e5f60718293a"}
            application/json:
              schema:
                type: array
                items: {$ref: '#/components/schemas/Event'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '410': {$ref: '#/components/responses/Gone'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions:
    get:
      tags: [subscriptions]
      operationId: listSubscriptions
      summary: The subscriptions of the service; for the operator, all.
      security: [{operator: []}, {service: []}]
      parameters:
        - name: service
          in: query
          description: 'For the operator: only those of this service.'
          schema: {$ref: '#/components/schemas/Name'}
      responses:
        '200':
          description: In the order of their names.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Subscription'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions/{id}:
    parameters:
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Service'
    get:
      tags: [subscriptions]
      operationId: getSubscription
      summary: A subscription and its progress.
      security: [{operator: []}, {service: []}]
      responses:
        '200':
          description: The subscription.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Subscription'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    put:
      tags: [subscriptions]
      operationId: putSubscription
      summary: Create or change a subscription.
      description: |
        Its members share it: each event goes to one of them, and is delivered again if it is not acknowledged within `ackWaitMs`. The next event of a ticket or order comes once the previous one is acknowledged.

        `from` says where it begins: `start`, `now`, or a cursor of `GET /api/events`: an event's `id`, or the one of its `Link`. An existing subscription keeps its position; a different `from` is 409, unless a replay has moved it since. New `subjects` apply to what happens from now on. Unknown and
        response-only fields are 400.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SubscriptionDefinition', unevaluatedProperties: false}
      responses:
        '200':
          description: Updated, or already as requested.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Subscription'}
        '201':
          description: Created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Subscription'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '410': {$ref: '#/components/responses/Gone'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [subscriptions]
      operationId: deleteSubscription
      summary: Delete a subscription. The leases of its members are void.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '204':
          description: Deleted.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions/{id}/next:
    parameters:
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Service'
    get:
      tags: [subscriptions]
      operationId: streamEvents
      summary: Receive events as a stream.
      description: |
        Server-sent events with `id: <lease>`, `event: <subject>` and `data: <json>`. After a reconnect, what was not acknowledged is delivered again; `Last-Event-ID` is ignored.
      security: [{operator: []}, {service: []}]
      parameters:
        - name: limit
          in: query
          description: >-
            Maximum events leased at a time. The next is sent after an ack, a nack, or the expiry of
            `ackWaitMs`.
          schema: {type: integer, minimum: 1, maximum: 500, default: 1}
      responses:
        '200':
          description: Events.
          content:
            text/event-stream:
              schema: {type: string}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [subscriptions]
      operationId: nextEvents
      summary: Receive events by long polling.
      description: >-
        Returns as soon as an event is available, or after `waitMs`. Each event is leased to this
        consumer for `ackWaitMs`; measure that from before you sent the request.
      security: [{operator: []}, {service: []}]
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NextEvents', unevaluatedProperties: false}
      responses:
        '200':
          description: The events; none when `waitMs` passed without one.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/EventBatch'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions/{id}/ack:
    parameters:
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Service'
    post:
      tags: [subscriptions]
      operationId: acknowledgeEvents
      summary: Acknowledge events.
      description: >-
        A successful response means the acknowledgements are durable and the events are not
        redelivered. 409 lists each lease that has ended; the others are acknowledged.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Leases', unevaluatedProperties: false}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Heard'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions/{id}/nack:
    parameters:
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Service'
    post:
      tags: [subscriptions]
      operationId: refuseEvents
      summary: Return events for redelivery.
      description: |
        They are delivered again after the pause. After `deliveriesMax` failed deliveries an event is a dead letter.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Refusal', unevaluatedProperties: false}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Heard'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions/{id}/extend:
    parameters:
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Service'
    post:
      tags: [subscriptions]
      operationId: extendLeases
      summary: Extend leases by `ackWaitMs` from now.
      description: >-
        The extension is capped by the maximum lease time. The response gives the time granted.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Leases', unevaluatedProperties: false}
      responses:
        '200':
          description: Done.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Heard'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Conflict'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions/{id}/replay:
    parameters:
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Service'
    post:
      tags: [subscriptions]
      operationId: replayEvents
      summary: Replay from another position.
      description: >-
        Leased events are redelivered once their leases end. Waiting consumers get an empty
        response.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ReplayFrom', unevaluatedProperties: false}
      responses:
        '204':
          description: The replay has started.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '410': {$ref: '#/components/responses/Gone'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions/{id}/letters:
    parameters:
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Service'
    get:
      tags: [subscriptions]
      operationId: listDeadLetters
      summary: Events whose delivery failed too often, the oldest first.
      security: [{operator: []}, {service: []}]
      responses:
        '200':
          description: Its dead letters.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/DeadLetter'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions/{id}/letters/settle:
    parameters:
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Service'
    post:
      tags: [subscriptions]
      operationId: settleDeadLetter
      summary: Dismiss a dead letter.
      description: |
        Later events of its ticket or order that wait behind it are delivered.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [event], properties: {event: {$ref: '#/components/schemas/EventId'}}, unevaluatedProperties: false}
      responses:
        '204':
          description: It is gone.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions/{id}/rotate:
    parameters:
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Service'
    post:
      tags: [subscriptions]
      operationId: rotateSecret
      summary: Rotate a webhook's secret.
      description: During the overlap, events are also signed with the previous secret.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              unevaluatedProperties: false
              properties: {overlapMs: {type: integer, minimum: 0, maximum: 604800000, default: 86400000}}
      responses:
        '200':
          description: The new secret. It is returned only once.
          content:
            application/json:
              schema: {type: object, required: [secret], properties: {secret: {type: string}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions/{id}/attempts:
    parameters:
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Service'
    get:
      tags: [subscriptions]
      operationId: listAttempts
      summary: Results of a webhook's recent delivery attempts.
      security: [{operator: []}, {service: []}]
      responses:
        '200':
          description: Oldest first. Covers only the time since the node loaded the subscription into memory.
          content:
            application/json:
              schema:
                type: array
                items:
                  type: object
                  required: [event, at, tookMs, delivery, status]
                  properties:
                    event: {$ref: '#/components/schemas/EventId'}
                    at: {type: string, format: date-time}
                    error: {type: string, description: Why the attempt got no response.}
                    tookMs: {type: integer}
                    delivery: {type: integer}
                    status: {type: integer, description: "0: there was no answer."}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/subscriptions/{id}/letters/resend:
    parameters:
      - $ref: '#/components/parameters/SubscriptionName'
      - $ref: '#/components/parameters/Service'
    post:
      tags: [subscriptions]
      operationId: resendDeadLetter
      summary: Deliver a dead letter once more.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [event], properties: {event: {$ref: '#/components/schemas/EventId'}}, unevaluatedProperties: false}
      responses:
        '204':
          description: >-
            Queued for the next consumer or the webhook. The event remains a dead letter until
            shortly after it is acknowledged.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/tokens:
    get:
      tags: [subscriptions]
      operationId: listServiceTokens
      summary: The tokens of services that were not revoked.
      security: [{operator: []}]
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/After'
      responses:
        '200':
          description: The oldest first.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/ServiceToken'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [subscriptions]
      operationId: createServiceToken
      summary: Create a token for a service.
      description: >-
        The token is returned only once.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ServiceTokenRequest', unevaluatedProperties: false}
      responses:
        '201':
          description: Created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ServiceToken'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/tokens/{id}:
    parameters:
      - name: id
        in: path
        required: true
        description: Its id, 64 hex digits.
        schema: {type: string, pattern: '^[0-9a-f]{64}$'}
    delete:
      tags: [subscriptions]
      operationId: revokeServiceToken
      summary: Revoke a token, close its streams and stop its webhooks.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '204':
          description: Revoked.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/config:
    get:
      tags: [operations]
      operationId: getConfig
      summary: Settings for web clients.
      responses:
        '200':
          description: Public settings.
          headers: {ETag: {$ref: '#/components/headers/ETag'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Config'}
        '304': {$ref: '#/components/responses/NotModified'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/stats:
    get:
      tags: [operations]
      operationId: getStats
      summary: The node's metrics, for the control room.
      security: [{operator: []}]
      responses:
        '200':
          description: Metrics of this node since it started.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Stats'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/health:
    get:
      tags: [operations]
      operationId: listHealth
      summary: What works and what does not, as this node sees it. Failures come first.
      security: [{operator: []}]
      parameters:
        - {name: fresh, in: query, description: 'Try the outside services first, which can take 20 seconds.', schema: {type: boolean}}
      responses:
        '200':
          description: The items. New ones may come.
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/HealthItem'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/payments/unsettled:
    get:
      tags: [operations]
      operationId: listUnsettledPayments
      summary: Payments and refunds without an outcome, the oldest first.
      security: [{operator: []}]
      parameters:
        - $ref: '#/components/parameters/Limit'
        - $ref: '#/components/parameters/After'
      responses:
        '200':
          description: A page may be empty though another one follows.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema:
                type: array
                items: {$ref: '#/components/schemas/UnsettledPayment'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/payments/reconciliation:
    get:
      tags: [operations]
      operationId: getReconciliation
      summary: This node's current or last reconciliation.
      security: [{operator: []}]
      responses:
        '200':
          description: Its progress or result.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reconciliation'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Refused'}
    post:
      tags: [operations]
      operationId: startReconciliation
      summary: Compare the gateway's records with the journal.
      security: [{operator: []}]
      parameters:
        - name: originalStopped
          in: query
          description: After a restore, confirms that no other copy of the shop runs. Only then are lost live payments refunded.
          schema: {type: boolean, default: false}
      responses:
        '202':
          description: A run has started or was in progress.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Reconciliation'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/payments/{id}/settle:
    post:
      tags: [operations]
      operationId: settlePayment
      summary: Record what the operator has found out about a payment.
      security: [{operator: []}]
      parameters:
        - $ref: '#/components/parameters/Id'
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [orderId, verdict, note]
              properties:
                orderId: {$ref: '#/components/schemas/Id'}
                verdict:
                  type: string
                  enum: [captured, not_charged, refunded]
                  description: What the gateway's books say.
                charge: {type: string, maxLength: 255, description: "captured: the gateway's name of it."}
                note: {type: string, maxLength: 1000, description: How it is known.}
                despiteDispute:
                  type: boolean
                  description: Records `refunded` although a dispute or an inquiry is undecided. Otherwise that is refused with `payment_disputed`.
      responses:
        '200':
          description: Recorded, or known already.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnsettledPayment'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/ledger:
    get:
      tags: [operations]
      operationId: getLedger
      summary: The ledger's balances and the shop's result by month.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/TimeZone'}
      responses:
        '200':
          description: The ledger.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Ledger'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/ledger/debts:
    get:
      tags: [operations]
      operationId: listDebts
      summary: Payments for which a buyer is owed money, a payee owes some, or a review is needed.
      description: |
        Oldest first. `limit` counts orders.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/Debt'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/ledger/disputes:
    get:
      tags: [operations]
      operationId: listDisputes
      summary: Open disputes and inquiries, the earliest deadline first.
      description: |
        `limit` counts orders.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/OpenDispute'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/ledger/held:
    get:
      tags: [operations]
      operationId: listHeldProceeds
      summary: Proceeds that the shop still holds, the oldest payment first.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/HeldProceeds'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/ledger/stranded:
    get:
      tags: [operations]
      operationId: listStrandedTickets
      summary: Valid tickets that came back to a closed account, the oldest first.
      description: A ticket leaves the list when it is refunded or voided, or when its order gets the instruction `accept`.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Limit'}
        - {$ref: '#/components/parameters/After'}
      responses:
        '200':
          description: One page.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/StrandedTicket'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/ledger/entries:
    get:
      tags: [operations]
      operationId: listLedgerEntries
      summary: The ledger's entries, for an export.
      description: |
        The entries come shard by shard, in the order in which each shard recorded them. The server
        chooses the size of a page, which is at most about 5,000 entries and may be empty. While `hasUnopenedBooks` is
        true, a payment's `opening` entry may be listed twice: keep the first.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/After'}
        - {name: venue, in: query, description: "Add the entries of a venue's books: tax, open invoices and the bank. That is the default in a venue's own shop.", schema: {type: boolean}}
      responses:
        '200':
          description: A page may be empty though another one follows.
          headers: {Link: {$ref: '#/components/headers/Link'}}
          content:
            application/json:
              schema: {type: array, items: {$ref: '#/components/schemas/LedgerEntry'}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '410': {$ref: '#/components/responses/Gone'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/accounts/{id}/statements:
    get:
      tags: [operations]
      operationId: getAccountStatements
      summary: A seller's statements, by month.
      description: |
        A user without sales has empty lists.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/TimeZone'}
      responses:
        '200':
          description: Real and test money are listed separately.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Statements'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/orders/{id}/instructions:
    post:
      tags: [operations]
      operationId: instructOrder
      summary: Decide what happens to an order's money.
      description: |
        The instruction and its reason are written to the audit log.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Instruction'}
            example: {instruction: release, reason: The promoter has given a guarantee}
      responses:
        '200':
          description: The sale after the instruction.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Sale'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/AwaitsReconciliation'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/shows/{id}/instructions:
    post:
      tags: [operations]
      operationId: instructShow
      summary: Give the same instruction for all paid orders of a show.
      description: |
        The instruction and its reason are written to the audit log. After a 503, repeat the request to
        finish the work.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/Id'}
        - {$ref: '#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Instruction'}
            example: {instruction: release, reason: The promoter has given a guarantee}
      responses:
        '200':
          description: All orders have the instruction.
          content:
            application/json:
              schema: {type: object, required: [changed], properties: {changed: {type: integer, description: The number of orders that this request changed.}}}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/AwaitsReconciliation'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/payouts:
    post:
      tags: [operations]
      operationId: runPayouts
      summary: Settle with all payees now.
      description: |
        Does what the shop does every `payments.payout_every`: it collects the payees' debts, and transfers
        what is due. It releases no held money. A payee whose last transfer was refused is still paused.
        Without Connect, and with no payee left to pay, the answer is 400 `connect_disabled`.
      security: [{operator: []}]
      responses:
        '204':
          description: The run has finished.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '409': {$ref: '#/components/responses/AwaitsReconciliation'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/nodes:
    get:
      tags: [operations]
      operationId: getNodes
      summary: As GET /api/admin/cluster, for an operator's account and from any machine.
      security: [{operator: []}]
      responses:
        '200':
          description: The responding node's view of the cluster.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cluster'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster:
    get:
      tags: [operations]
      operationId: getCluster
      summary: Cluster nodes, shard leaders and replication lag.
      description: >-
        A standalone node returns 404 for all of `/api/admin/cluster`. A service token needs the
        scope `cluster` and works only while there is a quorum.
      security: [{operator: []}, {service: []}]
      responses:
        '200':
          description: The responding node's view of the cluster.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cluster'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/WrongScope'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster/requests/{id}:
    get:
      tags: [operations]
      operationId: explainRequest
      summary: What all nodes have logged about one request, by time.
      description: Each node keeps its newest 50,000 lines about requests in memory.
      security: [{operator: []}]
      parameters:
        - name: id
          in: path
          required: true
          description: The `X-Request-Id` of the response.
          schema: {type: string, minLength: 1, maxLength: 64}
      responses:
        '200':
          description: The newest 1,000 lines from each node; empty if no node has any.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RequestLines'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster/records:
    get:
      tags: [operations]
      operationId: countRecords
      summary: How many records this node has, by shard.
      security: [{operator: []}, {service: []}]
      responses:
        '200':
          description: Record counts. A shard's records are numbered from 0, identically on all nodes.
          content:
            application/json:
              schema:
                type: object
                required: [node, records]
                properties:
                  node: {type: integer, description: The responding node.}
                  history: {type: integer, description: Identifies the cluster and is the same on all its nodes; 0 before bootstrap.}
                  records: {type: array, items: {type: integer}}
                  held: {type: array, items: {type: integer}, description: The shards that this node holds. The others have a count of 0.}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster/records/{shard}/{from}/{until}:
    parameters:
      - {name: shard, in: path, required: true, schema: {type: integer}}
      - {name: from, in: path, required: true, schema: {type: integer}}
      - {name: until, in: path, required: true, schema: {type: integer}}
    get:
      tags: [operations]
      operationId: hashRecords
      summary: Hash of a range of records, as used by `usher cluster verify`.
      security: [{operator: []}, {service: []}]
      responses:
        '200':
          description: Covers `from` (inclusive) to `until` (exclusive), or the first few MiB of that range.
          content:
            application/json:
              schema:
                type: object
                required: [until, hash]
                properties:
                  until: {type: integer, description: The first record that was not hashed.}
                  hash: {type: string}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '404': {$ref: '#/components/responses/NotFound'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster/nodes:
    post:
      tags: [operations]
      operationId: addNode
      summary: Add the joining node that has this peer address.
      security: [{operator: []}, {service: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [address]
              properties: {address: {type: string, minLength: 1, maxLength: 300, example: '10.0.0.4:4100'}}
      responses:
        '200': {$ref: '#/components/responses/NodeChanged'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NodeUnchanged'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster/nodes/{node}:
    parameters:
      - $ref: '#/components/parameters/Node'
    delete:
      tags: [operations]
      operationId: removeNode
      summary: Remove a node permanently, even if it is down.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '200': {$ref: '#/components/responses/NodeChanged'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NodeUnchanged'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster/nodes/{node}/drain:
    parameters:
      - $ref: '#/components/parameters/Node'
    post:
      tags: [operations]
      operationId: drainNode
      summary: Move leadership and, if possible, replicas off a node.
      security: [{operator: []}, {service: []}]
      responses:
        '200': {$ref: '#/components/responses/NodeChanged'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NodeUnchanged'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [operations]
      operationId: undrainNode
      summary: Allow the node to lead shards again.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '200': {$ref: '#/components/responses/NodeChanged'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NodeUnchanged'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster/nodes/{node}/replace:
    parameters:
      - $ref: '#/components/parameters/Node'
    post:
      tags: [operations]
      operationId: replaceNode
      summary: Readmit a node that lost its disk and restarted with an empty one.
      security: [{operator: []}, {service: []}]
      responses:
        '200': {$ref: '#/components/responses/NodeChanged'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NodeUnchanged'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster/replicas:
    post:
      tags: [operations]
      operationId: setReplicas
      summary: Set how many nodes hold each shard.
      security: [{operator: []}, {service: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [replicas]
              properties: {replicas: {enum: [3, 5, '3', '5', all]}}
      responses:
        '200': {$ref: '#/components/responses/LeadsChanged'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NodeUnchanged'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster/balance:
    post:
      tags: [operations]
      operationId: balanceLeads
      summary: Spread shard leadership evenly and undo all moves.
      security: [{operator: []}, {service: []}]
      responses:
        '200': {$ref: '#/components/responses/LeadsChanged'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NodeUnchanged'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [operations]
      operationId: unbalanceLeads
      summary: Let one node lead all shards until it is busy, and undo all moves.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '200': {$ref: '#/components/responses/LeadsChanged'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NodeUnchanged'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster/shards/{shard}/move:
    parameters:
      - name: shard
        in: path
        required: true
        description: Shard number (from 0), or the id of a ticket or order in the shard.
        schema: {type: string}
    post:
      tags: [operations]
      operationId: moveShard
      summary: Set the preferred leader of a shard.
      security: [{operator: []}, {service: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [node]
              properties: {node: {type: integer, minimum: 1, maximum: 9}}
      responses:
        '200': {$ref: '#/components/responses/LeadsChanged'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NodeUnchanged'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
    delete:
      tags: [operations]
      operationId: unmoveShard
      summary: Return the shard to automatic placement.
      security: [{operator: []}, {service: []}]
      parameters:
        - {$ref: '#/components/parameters/IfMatchETag'}
      responses:
        '200': {$ref: '#/components/responses/LeadsChanged'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NodeUnchanged'}
        '412': {$ref: '#/components/responses/OtherETag'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/cluster/force:
    post:
      tags: [operations]
      operationId: forceNode
      summary: Force a single-node cluster after permanent loss of quorum.
      security: [{operator: []}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [acceptLoss]
              properties: {acceptLoss: {type: boolean, description: 'False: the 409 says what may be lost.'}}
      responses:
        '200': {$ref: '#/components/responses/NodeForced'}
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NodeUnchanged'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /api/admin/backup:
    post:
      tags: [operations]
      operationId: makeBackup
      summary: Back up the running node.
      security: [{operator: []}]
      parameters:
        - {$ref: '#/components/parameters/IdempotencyKey'}
      responses:
        '201':
          description: Created.
          content:
            application/json:
              schema:
                type: object
                required: [folder, number, shardEnds]
                properties:
                  folder: {type: string, description: "On the node's disk."}
                  number: {type: integer, description: 'For `usher restore --backup`.'}
                  shardEnds:
                    type: array
                    items: {type: integer}
                    description: >-
                      For each shard, the backup holds at least this many events, without gaps.
                      Positions are the same on all nodes.
        '400': {$ref: '#/components/responses/BadRequest'}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        '403': {$ref: '#/components/responses/ForeignPage'}
        '404': {$ref: '#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/KeyReused'}
        '503': {$ref: '#/components/responses/Unavailable'}
        default: {$ref: '#/components/responses/Refused'}
  /openapi.yaml:
    get:
      tags: [operations]
      operationId: getOpenApi
      summary: This description.
      responses:
        '200':
          description: OpenAPI 3.1.
          headers: {ETag: {$ref: '#/components/headers/ETag'}}
          content:
            application/yaml:
              schema: {type: string}
        '304': {$ref: '#/components/responses/NotModified'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        default: {$ref: '#/components/responses/Refused'}
  /docs:
    get:
      tags: [operations]
      operationId: getDocs
      summary: This description as an HTML page.
      responses:
        '200':
          description: A page without scripts.
          headers: {ETag: {$ref: '#/components/headers/ETag'}}
          content:
            text/html:
              schema: {type: string}
        '304': {$ref: '#/components/responses/NotModified'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        default: {$ref: '#/components/responses/Refused'}
  /healthz:
    get:
      tags: [operations]
      operationId: getHealth
      summary: The process is alive.
      responses:
        '200':
          description: Alive.
          content:
            application/json:
              schema:
                type: object
                required: [status]
                properties: {status: {const: ok}}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        default: {$ref: '#/components/responses/Refused'}
  /readyz:
    get:
      tags: [operations]
      operationId: getReadiness
      summary: The node accepts reads and writes.
      responses:
        '200':
          description: Ready.
          content:
            application/json:
              schema:
                type: object
                required: [status]
                properties:
                  status: {const: ready}
                  shardsDown: {type: integer, description: Present while the node serves only the other shards.}
        '503':
          description: Not ready; the errors say why.
          headers: {Retry-After: {$ref: '#/components/headers/RetryAfter'}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Errors'}
        '429': {$ref: '#/components/responses/TooManyRequests'}
        default: {$ref: '#/components/responses/Refused'}
  /metrics:
    get:
      tags: [operations]
      operationId: getMetrics
      summary: Prometheus metrics.
      description: Public only in the course's profile.
      security: [{}, {operator: []}]
      responses:
        '200':
          description: Text format 0.0.4.
          content:
            text/plain:
              schema: {type: string}
        '401': {$ref: '#/components/responses/NotAuthorized'}
        default: {$ref: '#/components/responses/Refused'}

components:
  securitySchemes:
    session: {type: apiKey, in: cookie, name: 'express:sess'}
    bearer: {type: http, scheme: bearer, bearerFormat: JWT, description: "The session cookie's token."}
    operator:
      type: http
      scheme: bearer
      description: >-
        The operator token. Instead, an operator's account with a second factor can send its session
        and `Usher-Role: operator`. Backups, `/api/admin/cluster` and creating a service token take
        only the token.
    visitor: {type: http, scheme: bearer, description: "The token from POST /api/guests."}
    guest: {type: http, scheme: bearer, description: "The token of a guest's order."}
    staff: {type: http, scheme: bearer, description: "The token of a staff link."}
    apiKey: {type: http, scheme: bearer, description: "The token of an organisation's API key."}
    service: {type: http, scheme: bearer, description: "A service token: `usher token create`."}

  parameters:
    Organisation:
      name: Usher-Organisation
      in: header
      description: >-
        The ID of the organisation that a member acts for. Without it, a user acts for their own, and
        an API key for the organisation that it belongs to.
      schema: {type: string}
    From: {name: from, in: query, required: true, description: The first day., schema: {type: string, format: date}}
    To: {name: to, in: query, required: true, description: The last day. A period has at most 366 days., schema: {type: string, format: date}}
    TimeZone: {name: timeZone, in: query, description: "An IANA name. By default the seller's zone, or the shop's for the operator.", schema: {type: string}}
    OrdersShow: {name: showId, in: query, description: Only this show's orders., schema: {$ref: '#/components/schemas/Id'}}
    OrdersStanding: {name: standing, in: query, schema: {type: string, enum: [paid, partly_refunded, refunded, refund_due, disputed, charged_back, no_tickets]}}
    OrdersChannel: {name: channel, in: query, schema: {type: string, enum: [online, box_office]}}
    OrdersFrom: {name: from, in: query, description: Only orders placed on this day or later., schema: {type: string, format: date}}
    OrdersTo: {name: to, in: query, description: Only orders placed on this day or earlier., schema: {type: string, format: date}}
    Node:
      name: node
      in: path
      required: true
      description: Node number.
      schema: {type: integer, minimum: 1, maximum: 9}
    Id:
      name: id
      in: path
      required: true
      description: 24 hex digits; anything else is 404.
      schema: {$ref: '#/components/schemas/Id'}
    SubscriptionName:
      name: id
      in: path
      required: true
      description: Subscription name, unique within a service.
      schema: {$ref: '#/components/schemas/Name'}
    Service:
      name: service
      in: query
      description: >-
        For the operator: the service that owns the subscription. Defaults to the operator's own
        subscriptions.
      schema: {$ref: '#/components/schemas/Name'}
    Consistency:
      name: consistency
      in: query
      description: >-
        `stale`: read the node's local replica immediately, even without a quorum. `Age` gives the
        maximum staleness.
      schema: {type: string, enum: [linearizable, stale], default: linearizable}
    Limit:
      name: limit
      in: query
      description: >-
        Page size. If omitted, the whole list is returned up to a configured limit; with a cursor,
        and for histories, the default is 20.
      schema: {type: integer, minimum: 1, maximum: 200}
    After:
      name: after
      in: query
      description: Cursor from a `Link` header.
      schema: {type: string, maxLength: 2048}
    QueueToken:
      name: Usher-Queue-Token
      in: header
      description: The last `token`, for clients without cookies. It restores the place after a node fails.
      schema: {type: string}
    VisitorToken:
      name: Usher-Visitor-Token
      in: header
      description: The token of the visitor whose turn in the waiting room the signed-in caller uses.
      schema: {type: string}
    AfterVersion:
      name: after
      in: query
      description: Only events of a greater version.
      schema: {type: integer, minimum: 0}
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      description: >-
        A unique key of visible ASCII characters, chosen by the client for each operation. Keys are
        scoped to the caller and the route, but all callers without a session share one namespace,
        so use random values. For an order or a payment, a key that begins with `scoped:` is stored
        with the show or ticket, so that the request works while other shards are down.
      schema: {type: string, minLength: 1, maxLength: 255}
    PreferPartial:
      name: Prefer
      in: header
      description: >-
        With `partial`, the list leaves out shards that are down instead of answering 503. Such an
        answer has the header `Preference-Applied: partial`, and no ETag.
      schema: {type: string}
      example: partial
    IfMatch:
      name: If-Match
      in: header
      description: The ETag of the ticket, order or show that the change is based on; `*` for any.
      schema: {type: string}
      example: '"3"'
    IfMatchETag:
      name: If-Match
      in: header
      description: >-
        The ETag of a GET of the same path, which is compared just before the write. If the path has
        no GET, only `*` matches.
      schema: {type: string}
    IfNoneMatch:
      name: If-None-Match
      in: header
      schema: {type: string}

  headers:
    SetCookie:
      description: >-
        Set: `express:sess=<base64>; path=/; httponly`, and what the settings add to it, by default
        `; samesite=lax`; cleared: empty, expired in 1970.
      schema: {type: string}
    Age:
      description: >-
        With `consistency=stale`. The response includes every write acknowledged at least this many
        seconds ago.
      schema: {type: integer, minimum: 0}
    ETag:
      schema: {type: string}
    Link:
      description: '`<url>; rel="next"` when there may be more.'
      schema: {type: string}
    Location:
      schema: {type: string}
    RetryAfter:
      description: Seconds.
      schema: {type: integer}

  requestBodies:
    Credentials:
      required: true
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Credentials'}
          example: {email: ada@example.com, password: secret}
    Listing:
      required: true
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Listing'}
          example: {title: Concert, price: '19.99'}

  responses:
    TicketList:
      description: Tickets.
      headers:
        Age: {$ref: '#/components/headers/Age'}
        ETag: {$ref: '#/components/headers/ETag'}
        Link: {$ref: '#/components/headers/Link'}
      content:
        application/json:
          schema:
            type: array
            items: {$ref: '#/components/schemas/Ticket'}
    NotModified:
      description: Unchanged since the representation that If-None-Match names.
      headers: {ETag: {$ref: '#/components/headers/ETag'}}
    BadRequest:
      description: Malformed, invalid, or not possible in the present state.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          examples:
            validation:
              value: {errors: [{message: Title is required, field: title, code: title_required}, {message: Price must be greater than 0, field: price, code: invalid_price}]}
            state:
              value: {errors: [{message: Ticket is already reserved, code: ticket_reserved}]}
    Forbidden:
      description: "`role_forbids`, `organisation_blocked`, `seller_not_approved`, `recent_sign_in_required`, `second_factor_required`, `second_factor_missing`, `address_unconfirmed`, or a write from a page of another origin."
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
    ForeignPage:
      description: The request comes from a page of another site (`Origin`, `Sec-Fetch-Site`).
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: Requests of other sites' pages are not accepted, code: forbidden}]}
    Unconfirmed:
      description: The ticket was transferred to the caller, whose address is not confirmed. Or the request comes from a page of another site.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: Confirm your e-mail address to use this ticket, code: address_unconfirmed}]}
    NotAuthorized:
      description: Not signed in, or not the owner.
      headers: {WWW-Authenticate: {schema: {type: string, const: Bearer}}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: Not authorized, code: not_authorized}]}
    Declined:
      description: The gateway declined the card; the message is the gateway's.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: Your card was declined., code: payment_declined}]}
    NotFound:
      description: The resource does not exist.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: Not Found, code: not_found}]}
    WrongScope:
      description: The service token lacks the required scope, or the request's origin is not allowed.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: The service token is not for this, code: scope_missing}]}
    NodeChanged:
      description: A quorum has accepted the change, now or earlier. getCluster shows its progress.
      content:
        application/json:
          schema:
            type: object
            required: [node]
            properties:
              node: {type: integer, minimum: 1, maximum: 9}
              unchanged: {type: boolean, description: True if replaceNode had nothing to replace.}
    LeadsChanged:
      description: A quorum has accepted the change, now or earlier. getCluster shows its progress.
      content:
        application/json:
          schema:
            type: object
            properties:
              shard: {type: integer, description: The affected shard.}
              node: {type: integer, description: The preferred leader.}
    NodeForced:
      description: The node exits and forms a new cluster at its next start.
      content:
        application/json:
          schema:
            type: object
            required: [node, loss]
            properties:
              node: {type: integer}
              loss: {type: string, description: Human-readable summary of the node's data and what may be lost.}
              restarts: {type: boolean, description: Whether the node exits and has to be started again.}
    NodeUnchanged:
      description: The change is not allowed in the cluster's current state; the message says why.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: 'without node 2 only 1 of 2 nodes would be there, which is no majority', code: bad_request}]}
    Conflict:
      description: The request conflicts with the current state. The items named in the errors are unchanged.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: The lease has ended, field: 'leases[0]', code: lease_ended}]}
    BasketRefused:
      description: "`basket_refused`, `not_returnable` or `awaits_reconciliation`. The orders stay reserved."
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
    AwaitsReconciliation:
      description: A backup was restored, and no money moves until a reconciliation has finished.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: "Refunds, resales and payouts wait until the restored shop is reconciled", code: awaits_reconciliation}]}
    Gone:
      description: The cursor belongs to a different event history; start over without it.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: 'The cursor is of another history: start over without it', code: history_gone}]}
    Stale:
      description: The change was based on an old version; the current one is in the body and the ETag.
      headers: {ETag: {$ref: '#/components/headers/ETag'}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/StaleErrors'}
          example: {errors: [{message: The resource was changed by another request, code: stale_version}], version: 4}
    OtherETag:
      description: If-Match does not name the current ETag.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: If-Match does not name the current ETag, code: stale_version}]}
    GatewayMismatch:
      description: The gateway's reply is malformed or does not match the payment, or a restored shop is not reconciled yet.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
    KeyReused:
      description: The Idempotency-Key was used for another request.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: Idempotency-Key was used for another request, code: idempotency_key_reused}]}
    TooManyRequests:
      description: Slow down.
      headers: {Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: Too many requests, code: too_many_requests}]}
    Refused:
      description: >-
        Errors common to all operations: 413, 415, 429, 503 and those caused by request headers.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: 'The body must be JSON: send it with Content-Type: application/json', code: unsupported_media_type}]}
    Unavailable:
      description: |
        Overloaded, stopping, or the outcome is not known yet. Try again, with the same
        Idempotency-Key where there was one.
      headers: {Retry-After: {$ref: '#/components/headers/RetryAfter'}}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Errors'}
          example: {errors: [{message: 'The service is busy, try again', code: overloaded}]}

  schemas:
    Cluster:
      type: object
      required: [node, shards, shardsWithoutLeader, nodes, knocking]
      properties:
        node: {type: integer, description: The responding node.}
        version: {type: integer, description: The protocol and record version in use on all nodes.}
        shards: {type: integer}
        shardsWithoutLeader: {type: integer}
        replicas: {type: [integer, string], description: 'The replication factor: a number, or `all`.'}
        isPlaced: {type: boolean, description: False as long as every node has always held every shard.}
        metadataVersion: {type: integer, description: Rises with each committed change of membership or placement.}
        shardsMoving: {type: integer}
        shardsUnderReplicated: {type: integer}
        placement:
          type: array
          items:
            type: object
            required: [shard, leader, target, voters, learners, isMoving, isUnderReplicated]
            properties:
              shard: {type: integer}
              leader: {type: integer, description: '0: none.'}
              target: {type: array, items: {type: integer}, description: The nodes that should hold the shard.}
              voters: {type: array, items: {type: integer}}
              learners: {type: array, items: {type: integer}}
              isMoving: {type: boolean}
              isUnderReplicated: {type: boolean, description: Fewer voters are reachable and caught up than the shard should have.}
        hasMajority: {type: boolean, description: "Present after bootstrap. False: too few nodes are connected for a quorum."}
        nodes:
          type: array
          items:
            type: object
            required: [node, address, state, isConnected, leads, votesIn, applied, behind, starts]
            properties:
              node: {type: integer}
              address: {type: string}
              zone: {type: string, description: 'Its `cluster.zone`, if it has one.'}
              state: {type: string, enum: [founding, joining, member, drained, learner, leaving]}
              isConnected: {type: boolean}
              leads: {type: integer, description: Number of shards the node leads.}
              votesIn: {type: integer, description: Number of shards the node votes in.}
              applied: {type: integer, description: "Log entries the node has applied, as last reported."}
              behind: {type: integer, description: 'Log entries the node has yet to apply; with `isPlaced`, records.'}
              assigned: {type: integer, description: Number of shards the node should hold.}
              holds: {type: integer, description: 'Number of shards on its disk, including those being copied or deleted.'}
              records: {type: integer, description: Records in the shards that it holds.}
              diskUsedBytes: {type: integer}
              diskFreeBytes: {type: integer}
              starts: {type: integer, description: Number of starts with this data directory.}
              version: {type: integer, description: The node's protocol version; 0 if it has not connected yet.}
              waitingFor: {type: array, items: {type: integer}, description: Voters that have yet to confirm the removal of this leaving node.}
              otherSettings:
                type: object
                additionalProperties: {type: string}
                description: Settings that affect responses and differ from those of the responding node.
        knocking:
          type: array
          items: {type: string}
          description: Peer addresses of nodes waiting to join.
        brokenLinks:
          type: array
          items: {type: array, items: {type: integer}}
          description: Pairs of running nodes that cannot reach each other.
        leaders:
          type: array
          items: {type: integer}
          description: 'By shard: the node that leads it; 0: none.'
        isBalanced: {type: boolean, description: Whether shard leadership is spread across the nodes.}
        moved:
          type: array
          items:
            type: object
            required: [shard, node]
            properties: {shard: {type: integer}, node: {type: integer}}
          description: Shards with a manually set preferred leader.
        vitalZones:
          type: array
          items: {type: string}
          description: Zones whose failure would cause loss of quorum.
    RequestLines:
      type: object
      required: [lines, silent]
      properties:
        lines:
          type: array
          items:
            type: object
            required: [time, node, level, text]
            properties:
              time: {type: string, format: date-time, description: By that node's own clock.}
              node: {type: integer}
              level: {type: string}
              text: {type: string, maxLength: 512}
        silent:
          type: array
          items: {type: integer}
          description: Nodes that did not respond.
    Id:
      type: string
      pattern: '^[0-9a-fA-F]{24}$'
      examples: [65a1f0c2b3d4e5f60718293b]
    Version:
      type: integer
      format: int64
      minimum: 0
    Price:
      type: number
      minimum: 0
      description: In the shop's currency, with as many decimals as that has (`GET /api/config`). Only a show's ticket can be free.
      examples: [20, 19.99]
    Errors:
      type: object
      required: [errors]
      properties:
        errors:
          type: array
          minItems: 1
          items:
            type: object
            required: [message]
            properties:
              message: {type: string, description: Human-readable; may change.}
              field: {type: string, description: "The invalid body field or query parameter, if any."}
              code: {$ref: '#/components/schemas/ErrorCode'}
    ErrorCode:
      type: string
      description: |
        What went wrong, for programs. New codes may come; a code never changes its meaning.

        - `bad_request`: The request is malformed, or not possible now; the message says why.
        - `not_authorized`: Not signed in, or not the owner.
        - `forbidden`: The request's origin is not allowed.
        - `not_found`: The resource does not exist.
        - `ticket_withdrawn`: The ticket is no longer for sale.
        - `ticket_in_show`: The ticket belongs to a show and is sold through it.
        - `ticket_void`: The ticket is not valid: it was refunded, cancelled or never paid.
        - `ticket_used`: The ticket has already been used.
        - `code_replaced`: This code is void: the ticket was transferred, sold again or given a new code.
        - `wrong_door`: The ticket is for another seller or show.
        - `resale_in_progress`: The ticket is being resold: a buyer has reserved it.
        - `resale_price_too_high`: The price is above the limit for resales.
        - `too_many_reissues`: The ticket has reached its limit of transfers, new codes or resales.
        - `too_many_keys`: There are too many signing keys: revoke the oldest first.
        - `key_in_use`: The newest key cannot be revoked: add another first.
        - `too_many_staff_links`: There are too many staff links: revoke one first.
        - `already_admitted`: The ticket was scanned before; see `admittedAt`.
        - `code_malformed`: The text is not a complete ticket code.
        - `code_foreign`: The code names a key that this shop does not have.
        - `code_forged`: The code's signature is not valid.
        - `code_key_revoked`: The code's signing key was revoked.
        - `unknown_account`: No active account has this email address.
        - `method_not_allowed`: The path does not support this method; `Allow` names those that it does.
        - `request_timeout`: The request took too long to arrive.
        - `precondition_failed`: If-Match or If-None-Match failed.
        - `body_too_large`: The body is larger than the limit.
        - `target_too_long`: The request line is longer than the limit.
        - `unsupported_media_type`: The body is not `application/json`.
        - `unsupported_charset`: The body is not UTF-8.
        - `unsupported_encoding`: The body is compressed.
        - `expectation_failed`: An `Expect` other than `100-continue`.
        - `too_many_requests`: Slow down; `Retry-After` says how long.
        - `headers_too_large`: The headers are more or longer than the limit.
        - `internal_error`: A bug. It is in the log, with the `X-Request-Id`.
        - `not_implemented`: A `Transfer-Encoding` that is not supported.
        - `unavailable`: The node is temporarily unavailable; try again.
        - `http_version_not_supported`: Not HTTP/1.1 or 1.0.
        - `malformed_json`: The body is not a JSON object, or is nested too deeply.
        - `number_out_of_range`: A number is too large.
        - `invalid_email`: Not an e-mail address.
        - `invalid_password`: Too short or too long.
        - `password_required`: No password.
        - `invalid_credentials`: Unknown address or wrong password; it is not said which.
        - `signed_in_as_another`: `Usher-Acts-For` names another user than the session.
        - `title_required`: No title.
        - `invalid_title`: Nothing visible in the title, or characters that no title may have.
        - `title_too_long`: More characters than the limit.
        - `invalid_show`: A field of the show is not valid, or the show cannot be changed in this way.
        - `invalid_seats`: The file of seats cannot be imported. The message names the line and the cause.
        - `invalid_site`: This is not the address of a website.
        - `invalid_price`: No price, or not above 0, or with more decimals than the currency has, or no multiple of the smallest step that can be charged.
        - `price_too_high`: Above the highest price, or above what can be charged.
        - `price_too_low`: Below the lowest price that can be charged.
        - `ticket_id_required`: The ticket id is missing or malformed.
        - `order_id_required`: No order, or no id of one.
        - `token_required`: No card token, or the number of a card in its place.
        - `token_too_long`: Longer than any card token.
        - `invalid_idempotency_key`: Empty, too long, repeated, or not visible ASCII.
        - `invalid_precondition`: A condition is empty, or not supported by this operation.
        - `invalid_parameter`: A query parameter has an invalid value.
        - `unknown_parameter`: There is no such query parameter.
        - `unknown_field`: The body has a field that the operation does not store.
        - `invalid_cursor`: Not a cursor, or one of another list.
        - `history_gone`: A cursor of another history: start over.
        - `invalid_subscription`: A field of a request about a subscription is missing or wrong.
        - `invalid_grant`: A field of the new service token is missing or wrong.
        - `scope_missing`: The service token lacks the required scope or subjects.
        - `too_many_subscriptions`: The subscription limit is reached.
        - `subscription_differs`: The subscription exists with a different start position, or its subjects were changed too often.
        - `lease_ended`: Another member has the event by now, or it is acknowledged. Nothing has changed.
        - `stale_version`: The resource has changed. For a ticket, order or show, the response has the current version.
        - `no_free_id`: No unused id was found; try again.
        - `ticket_reserved`: Somebody holds the ticket, or has bought it.
        - `ticket_locked`: A ticket that is held can't be edited.
        - `order_complete`: The order is paid.
        - `order_cancelled`: The order is cancelled.
        - `order_expired`: The time to pay is over.
        - `payment_in_flight`: A payment for this order is under way.
        - `payment_declined`: The payment was declined, and no more is known.
        - `card_declined`: The bank declined the card, and tells no more.
        - `insufficient_funds`: There is not enough money for it.
        - `expired_card`: The card has expired, or its date is wrong.
        - `incorrect_number`: The card's number is wrong.
        - `incorrect_cvc`: The card's security code is wrong.
        - `processing_error`: The bank failed; the same card may work another time.
        - `authentication_required`: The 3-D Secure challenge failed or expired, or the gateway cannot run one.
        - `card_unusable`: The card, or its token, can't be used here.
        - `amount_too_small`: Below what the payment service can charge.
        - `amount_too_large`: Above what the payment service can charge.
        - `payment_unavailable`: The payment service refuses us, not the card.
        - `payment_unclear`: The payment service never said whether it took the money. The order is cancelled; money that was taken goes back.
        - `payment_not_charged`: No outcome was to be had, and it is certain by now that nothing was charged.
        - `payment_refunded`: The money was given back already.
        - `payment_settled`: The payment has already been settled, with another outcome than the operator says.
        - `invalid_settlement`: A field of the operator's settlement is missing or wrong.
        - `too_many_declines`: Too many payments of this buyer or address were declined; see `Retry-After`.
        - `invalid_refund`: A field of the refund is invalid, or a ticket is not in the order.
        - `not_refundable`: The order is not paid.
        - `already_refunded`: The tickets are refunded, or their refund is in progress.
        - `payment_disputed`: A dispute blocks the refund or the resale.
        - `refund_in_progress`: The ticket is being refunded, so it does not admit or change hands.
        - `refund_too_large`: The amount is more than is left of the payment.
        - `awaits_reconciliation`: A backup was restored, and no money moves until a reconciliation has finished.
        - `invalid_instruction`: The instruction is not `pay`, `release` or `accept`.
        - `too_many_refunds`: The payment has reached its limit of refund attempts.
        - `payment_mismatch`: The gateway's reply is malformed or does not match the payment. Nothing was changed.
        - `seller_not_ready`: The seller has not finished setting up payouts.
        - `connect_disabled`: This shop does not use payout accounts.
        - `invalid_onboarding`: A field is invalid, or the gateway refused the payout account.
        - `invalid_signature`: Stripe-Signature is missing, wrong or too old.
        - `invalid_event`: The body is not a valid Stripe event.
        - `account_blocked`: The operator has blocked the account.
        - `account_in_use`: Open orders, reserved listings or upcoming shows prevent closing.
        - `address_unconfirmed`: The caller has to confirm an address first.
        - `mail_not_resendable`: The mail was sent, is not needed, or has a link or offer that has expired.
        - `invalid_link`: The token of a mailed link is damaged, expired or used.
        - `mail_disabled`: The shop sends no mail.
        - `nothing_to_print`: The caller has no valid ticket there.
        - `reason_required`: The action needs a reason.
        - `waiting_room`: The show's waiting room has not admitted the caller.
        - `common_password`: The new password is common or easy to guess.
        - `account_has_password`: The link's address has an account whose password must be entered or removed.
        - `recent_sign_in_required`: Sign in again, and repeat the request.
        - `second_factor_required`: Repeat the request with a code in `secondFactor`.
        - `invalid_second_factor`: The code is wrong or was already used.
        - `second_factor_missing`: The organisation requires a second factor of its members.
        - `not_returnable`: The show's terms do not let the buyer return or exchange these tickets.
        - `invalid_basket`: A field of the basket is missing or not valid.
        - `basket_refused`: A rule of baskets, exchanges or gift cards forbids this; the message says which.
        - `invalid_season`: A field of the season is not valid.
        - `invalid_gift_card`: A field of the gift card is not valid.
        - `unknown_gift_card`: There is no gift card with this code.
        - `invalid_answer`: An answer to one of the show's questions is missing or not valid.
        - `invalid_receipt`: The amount or the way of a payment that staff record is not valid.
        - `invalid_bank_account`: The holder, the IBAN or the BIC is not valid.
        - `not_payable_later`: The order or the show does not allow paying later.
        - `outside_entry_time`: The ticket does not admit at this time. Staff can override that with `late`.
        - `invitation_for_another`: The invitation is for another address.
        - `allowance_used_up`: A seller who waits for approval has used up the day's invitations or bytes.
        - `invalid_organisation`: A name, label or role is not valid, or the organisation needs a name first.
        - `role_forbids`: The member's or the API key's role does not allow this.
        - `organisation_blocked`: The operator has blocked the organisation, or its only owner.
        - `organisation_limit`: A limit of organisations, members, invitations, API keys or operators is reached.
        - `last_owner`: The organisation would be left without its owner.
        - `seller_not_approved`: The operator has not approved the seller, or not under this name.
        - `too_many_payments`: Too many payments for this order were declined.
        - `too_many_reservations`: The buyer's reservation limit is reached.
        - `email_in_use`: There is an account for this address.
        - `invalid_order`: The items of an order are not valid; the message says why.
        - `not_on_sale`: The show's sale has not opened, or is stopped, over or cancelled.
        - `sold_out`: Too few tickets of the category are left, or the waiting list is full.
        - `no_seats_together`: Enough seats are free, but not next to each other.
        - `buyer_limit`: The order would exceed the show's limit per buyer.
        - `not_sold_out`: The tickets can be ordered, so there is no need to wait for them.
        - `too_many_unpaid_places`: The order would exceed the shop's limit on a buyer's unpaid tickets.
        - `too_many_holds`: Too many of the buyer's recent orders were not paid; see `Retry-After`.
        - `too_many_shows`: The account has reached its limit of drafts and upcoming shows.
        - `unknown_code`: The seller has no such code for this show.
        - `invalid_code`: A field of a code is not valid, or the code does not apply now or to these tickets.
        - `code_used_up`: The code has no use left. An unpaid order may still return one.
        - `code_exists`: The seller already has this code with other terms.
        - `seat_not_movable`: The buyer cannot be moved from this seat; the message says why.
        - `invalid_contact`: A name or address is not valid, or cannot be changed.
        - `invalid_invoice_details`: The seller's invoice details are not valid, or are missing.
        - `invalid_message`: The message is not valid, or cannot be sent for this show.
        - `not_relistable`: The ticket cannot go back on sale.
        - `account_required`: A guest cannot do this, or the show needs a confirmed account.
        - `order_has_account`: The guest's order was added to an account.
        - `address_not_changeable`: The account has changed its address too often, or needs a rewrite first.
        - `invalid_identity`: A field of the shop's identity is not valid.
        - `invalid_gift`: The gift's tickets or address are not valid.
        - `too_many_messages`: The show's quota of messages is used up.
        - `picture_too_large`: The picture has too many bytes or pixels.
        - `invalid_picture`: The file is damaged, or is not a JPEG, PNG or WebP picture.
        - `pictures_unavailable`: The node cannot run libvips.
        - `idempotency_key_reused`: The key was used for another request.
        - `timed_out`: The request timed out before it was processed; nothing was done.
        - `overloaded`: The service is busy; nothing was done.
        - `outcome_unknown`: The request may have taken effect; check, or retry with the same Idempotency-Key.
        - `not_ready`: The node is not accepting reads and writes.
      examples: [ticket_reserved]
    StaleErrors:
      allOf:
        - {$ref: '#/components/schemas/Errors'}
        - type: object
          required: [version]
          properties:
            version: {$ref: '#/components/schemas/Version'}
    Credentials:
      type: object
      required: [email, password]
      properties:
        email: {type: string}
        password: {type: string}
        secondFactor: {$ref: '#/components/schemas/SecondFactorCode'}
    SecondFactorCode:
      type: string
      description: >-
        A code from the authenticator app, or a recovery code. Each works once. An account with a
        second factor gets 403 `second_factor_required` without it.
    SecondFactorSecret:
      type: object
      required: [secret, token, uri]
      properties:
        secret: {type: string, description: In Base32.}
        token: {type: string}
        uri: {type: string, description: 'An `otpauth://` URI for a QR code.'}
    OpenedOrders:
      type: object
      required: [orderIds]
      properties:
        orderIds: {type: array, items: {$ref: '#/components/schemas/Id'}}
        operator: {type: boolean, description: Present if the link has made the account an operator.}
    User:
      type: object
      required: [email, id]
      properties:
        email: {type: string}
        id: {type: string}
    Account:
      type: object
      required: [id, confirmed, blocked, closed, createdAt]
      properties:
        id: {type: string}
        email: {type: string, description: Absent once the account is closed.}
        language: {type: string, description: Of its mail. Absent if the user has never stated one.}
        confirmed: {type: boolean}
        proved: {type: boolean, description: Present if a user of the account has opened a link that was mailed to it.}
        passwordless: {type: boolean, description: Present if it has no password.}
        operator: {type: boolean, description: "Present in an operator's GET /api/users/me."}
        secondFactor: {type: object, required: [recoveryCodes], properties: {recoveryCodes: {type: integer, description: How many are unused.}}}
        blocked: {type: boolean}
        closed: {type: boolean}
        createdAt: {type: string, format: date-time}
    AccountData:
      type: object
      required: [orders, payments, listings, receivedTickets, shows, truncated]
      properties:
        account: {$ref: '#/components/schemas/Account'}
        orders: {type: array, items: {$ref: '#/components/schemas/Order'}}
        payments: {type: array, items: {$ref: '#/components/schemas/Sale'}}
        listings: {type: array, items: {$ref: '#/components/schemas/Ticket'}}
        receivedTickets: {type: array, items: {$ref: '#/components/schemas/Ticket'}}
        shows:
          type: array
          items:
            type: object
            required: [id, title, description, venue, startsAtUtc, status]
            properties:
              id: {type: string}
              title: {type: string}
              description: {type: string}
              venue: {type: string}
              address: {type: string}
              timeZone: {type: string}
              startsAtUtc: {type: string, format: date-time}
              status: {type: string}
        payoutAccount: {type: string}
        truncated: {type: boolean, description: A list has more rows.}
    AuditEntry:
      type: object
      required: [id, at, action, target, reason, client]
      properties:
        id: {type: string}
        at: {type: string, format: date-time}
        action: {type: string, enum: [view_order, view_account, block, unblock, take_down, cancel_show, take_down_show, end_hold, pay_debt, release_payout, accept_opening, close_account, approve_organisation, refund, void_tickets, relist, correct_address, resend_tickets, erase_contact, search_orders, change_identity, remove_second_factor, give_back_organisation, add_operator, remove_operator, operator_link]}
        target: {type: string}
        targetEmail: {type: string, description: The present address of an operator who is the target.}
        reason: {type: string}
        client: {type: string, description: The operator's network address.}
        operatorId: {type: string, description: The operator's account. Absent for the token and the command line.}
        operatorEmail: {type: string, description: Its present address. Absent once it is closed.}
    HealthItem:
      type: object
      required: [name, status, text]
      properties:
        name: {type: string}
        status: {type: string, enum: [ok, warning, failed]}
        text: {type: string}
        advice: {type: string, description: What to do. Absent if it is ok.}
    Outbox:
      type: object
      required: [transport, waiting, next]
      properties:
        transport: {type: string, enum: [smtp, folder, 'off']}
        waiting: {type: integer, description: Counted up to 100000.}
        next: {type: array, items: {$ref: '#/components/schemas/Mail'}}
        failed: {type: array, items: {$ref: '#/components/schemas/Mail'}, description: The newest 20.}
    Mail:
      type: object
      required: [id, kind, userId, queuedAt, attempts]
      properties:
        id: {type: string}
        kind:
          type: string
          description: >-
            One of confirm_address, reset_password, password_changed, confirmation, sale, refund,
            show_cancelled, waiting_list_offer, transfer_received, transfer_sent, show_changed,
            hold_ended, ticket_voided, resale_ended, resale_undone, dispute_opened, dispute_lost,
            payment_returned, voided, refund_returned, payout_reversed, ticket_reinstated, invitation,
            seats_moved, message, resale_cancelled, sale_lost, handover_lost, resale_lost, resale_reverted, order_claimed, gift, change_address, address_notice, charged_back, dispute_won, chargeback_reversed, proceeds_withheld, tickets_restated, resale_restated,
            second_factor_set, second_factor_removed, organisation_notice, tickets_redirected, sign_in_link,
            health_failed, operator_added, operator_removed, reservation, payment_reminder, reservation_lapsed,
            basket_confirmation and gift_card.
            New kinds may come.
        userId: {type: string}
        queuedAt: {type: string, format: date-time}
        about: {type: string, description: "The id of the order, ticket or show, if the mail is about one."}
        title: {type: string, description: The title of that ticket or show.}
        attempts: {type: integer}
        error: {type: string, description: "The server's last reply, with addresses masked."}
        outcome: {type: string, enum: [sent, rejected, expired, suppressed, obsolete], description: Absent while it waits. Only failed mail has the next two fields.}
        failedAt: {type: string, format: date-time}
        canResend: {type: boolean, description: False once its link or offer has expired.}
    QueuePlace:
      type: object
      required: [status]
      properties:
        status:
          type: string
          enum: [open, outside, waiting, admitted]
          description: '`open`: the show has no waiting room, or its sale is over.'
        position: {type: integer, description: From 1. Absent before the sale opens.}
        estimatedWaitMs: {type: integer}
        opensInMs: {type: integer}
        standby: {type: boolean, description: "Present while others of the caller's network or mailbox have its share of the line."}
        expiresAt: {type: string, format: date-time, description: When the admission ends.}
        token: {type: string, description: Also set as a cookie.}
        pollInMs: {type: integer}
        waiting: {type: integer}
        shopping: {type: integer}
    CurrentUser:
      type: object
      required: [id]
      description: From the token, without a look-up. Tokens that Usher issues have all three.
      properties:
        id: {type: string}
        email: {type: string}
        iat: {type: integer, format: int64}
    Listing:
      type: object
      required: [title, price]
      properties:
        title: {type: string, minLength: 1}
        price:
          description: A number or the text of one, above 0, with as many decimals as the currency has.
          oneOf:
            - {type: number}
            - {type: string}
    Ticket:
      type: object
      required: [title, price, userId, version, id]
      properties:
        title: {type: string}
        price: {$ref: '#/components/schemas/Price'}
        userId: {type: string}
        version: {$ref: '#/components/schemas/Version'}
        orderId: {$ref: '#/components/schemas/Id', description: Only while reserved or sold.}
        id: {$ref: '#/components/schemas/Id'}
        status: {type: string, enum: [on_resale, suspended, void, withdrawn, taken_down], description: "Absent otherwise. `suspended`: its seller is blocked, or it is on resale while its show's sale is stopped or its payment is being refunded or disputed."}
        resaleCap: {type: number}
        showId: {$ref: '#/components/schemas/Id'}
        section: {type: string}
        row: {type: string}
        seat: {type: string}
        categoryIndex: {type: integer, description: "Of a show's ticket that is on resale: its position in the show's `categories`."}
      example: {title: Concert, price: 19.99, userId: 65a1f0c2b3d4e5f60718293a, version: 0, id: 65a1f0c2b3d4e5f60718293b}
    OrderStatus:
      type: string
      enum: [created, 'awaiting:payment', complete, cancelled]
    WaitingListPlace:
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [none, waiting, offered]}
        position: {type: integer, minimum: 1}
        category: {type: string}
        quantity: {type: integer}
        orderId: {$ref: '#/components/schemas/Id'}
        expiresAt: {type: string, format: date-time}
    Hold:
      type: object
      required: [orderId, userId, quantity, expiresAt]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        userId: {type: string}
        quantity: {type: integer}
        expiresAt: {type: string, format: date-time}
    OrderedTicket:
      type: object
      description: The ticket as it was when it was reserved.
      required: [title, price, version, id]
      properties:
        title: {type: string}
        price: {$ref: '#/components/schemas/Price'}
        version: {$ref: '#/components/schemas/Version'}
        id: {$ref: '#/components/schemas/Id'}
    OrderedPlace:
      type: object
      required: [id, section, row, seat, price, status]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        section: {type: [string, 'null']}
        row: {type: [string, 'null']}
        seat: {type: [string, 'null']}
        category: {type: string}
        price: {type: number}
        status: {type: string, enum: [unpaid, valid, void, relisted, resold]}
    Order:
      type: object
      required: [userId, status, expiresAt, expiresInMs, ticket, version, id]
      properties:
        userId: {type: string}
        status: {$ref: '#/components/schemas/OrderStatus'}
        expiresAt: {type: string, format: date-time}
        expiresInMs:
          type: integer
          format: int64
          minimum: 0
          description: Time left by the server's clock when it answered; 0 once the order has ended.
        ticket: {$ref: '#/components/schemas/OrderedTicket'}
        version: {$ref: '#/components/schemas/Version'}
        id: {$ref: '#/components/schemas/Id'}
        test: {type: boolean, description: "Present if it was paid without real money, except in the sandbox of the course profile."}
        refundStatus: {$ref: '#/components/schemas/RefundStatus'}
        disputeStatus: {$ref: '#/components/schemas/DisputeStatus'}
        ticketStatus: {type: string, enum: [void, relisted, resold], description: Present once the buyer no longer has `ticket`.}
        showId: {$ref: '#/components/schemas/Id'}
        show: {$ref: '#/components/schemas/ShowFacts'}
        orderNumber: {$ref: '#/components/schemas/OrderNumber', description: Present for a show.}
        awaitsProof: {type: boolean, description: Present while a free order waits for its mailed link to be opened.}
        total: {type: number, description: Present with `tickets`.}
        tickets:
          type: array
          description: Present for a show; `ticket` is the first. General admission has null labels.
          items: {$ref: '#/components/schemas/OrderedPlace'}
        code: {type: string, description: The code that it used.}
        discount: {type: number, description: What the code took off. Absent if nothing.}
        bookingFee: {type: number, description: The part of the total that is the seller's fee. Absent if none.}
        boxOffice: {$ref: '#/components/schemas/BoxOfficePayment', description: Present if the box office sold it.}
        taxRate: {type: number, description: In percent. Present with `tax` if the show had a rate.}
        tax: {type: number, description: The part of the total that is tax.}
        offer: {type: boolean, description: Present if the waiting list placed the order.}
        showCancelled: {type: boolean}
        extras: {type: array, items: {$ref: '#/components/schemas/OrderedExtra'}, description: 'One for each unit. Absent if there are none.'}
        paysLater: {type: boolean, description: Present if it was placed to be paid later.}
        needsBasket: {type: boolean, description: Present if only POST /api/baskets can pay it.}
        seasonId: {$ref: '#/components/schemas/Id'}
        seasonName: {type: string, description: Present with `seasonId` for a night of a season.}
        giftCard: {type: boolean, description: 'Present for a gift card, whose `tickets` are empty.'}
      example:
        userId: 65a1f0c2b3d4e5f60718293a
        status: created
        expiresAt: '2024-01-13T02:24:06.123Z'
        expiresInMs: 900000
        ticket: {title: Concert, price: 19.99, version: 0, id: 65a1f0c2b3d4e5f60718293b}
        version: 0
        id: 65a1f0c2b3d4e5f60718293c
    Payment:
      type: object
      required: [id]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        status: {type: string, enum: [requires_action]}
        clientSecret: {type: string}
    RefundStatus:
      type: string
      enum: [requested, pending, succeeded, failed]
      description: A bank can return a refund, so `failed` can follow `succeeded`.
    DisputeStatus:
      type: string
      enum: [inquiry, open, won, lost]
    Refund:
      type: object
      required: [id, status, amount, ticketIds, source, createdAt]
      properties:
        id: {type: string}
        status: {$ref: '#/components/schemas/RefundStatus'}
        amount: {type: number}
        ticketIds: {type: array, items: {$ref: '#/components/schemas/Id'}}
        source:
          type: string
          enum: [seller, operator, holder, gateway, automatic]
          description: "holder: a free ticket was given back, or the buyer returned a paid one; gateway: made in Stripe's dashboard; automatic: the show was cancelled, the ticket was resold, the money arrived too late, or an earlier refund left it owed."
        createdAt: {type: string, format: date-time}
        reason: {type: string, description: "Why it failed. `not_covered`: the seller's money did not cover it."}
        kept: {type: number, description: Present if this much of the price of its tickets stays with the seller.}
        awaitsCover: {type: boolean, description: Present while it is not sent because the payee's money does not cover it.}
        inAnotherWay: {type: boolean, description: Present if the operator paid it outside the gateway.}
        extraIds: {type: array, items: {$ref: '#/components/schemas/Id'}, description: 'The extras that it returns. Absent if there are none.'}
        awaitsFunds: {type: boolean, description: Present while the shop's balance at the gateway is too low for it.}
    Sale:
      type: object
      required: [orderId, orderStatus, createdAt, holdUntil, currency, test, items, total,
                 refunded, disputed, owed, payment, refunds, disputes]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        orderNumber: {$ref: '#/components/schemas/OrderNumber'}
        orderStatus: {$ref: '#/components/schemas/OrderStatus'}
        createdAt: {type: string, format: date-time}
        holdUntil: {type: string, format: date-time, description: "The order's deadline, extended during a challenge."}
        currency: {type: string}
        test: {type: boolean, description: No real money moved.}
        items:
          type: array
          items:
            type: object
            required: [ticketId, title, price, status]
            properties:
              ticketId: {$ref: '#/components/schemas/Id'}
              title: {type: string}
              price: {type: number}
              status: {type: string, enum: [unpaid, valid, void, relisted, resold]}
              commission: {type: number, description: Its part of the fee that was charged with the payment. Not shown to the buyer.}
              voidReason: {type: string, description: Present if it was voided without a refund.}
              toReseller: {type: boolean, description: "Present if this order is a resale that was refunded or charged back. The ticket goes back to the reseller unless it was used."}
              resaleUndone: {type: boolean, description: "Present if the ticket was resold, and has come back because that resale was undone."}
              exchanged: {type: boolean, description: Present if it was given in exchange or returned through a basket.}
        showId: {$ref: '#/components/schemas/Id'}
        show: {$ref: '#/components/schemas/ShowFacts'}
        resale: {type: boolean, description: Present if its ticket was bought from an earlier holder. It cannot be exchanged.}
        operatorRefunds: {type: boolean, description: Present for a resale that only the operator may refund.}
        total: {type: number}
        code: {type: string, description: The code that it used.}
        discount: {type: number, description: What the code took off. Absent if nothing.}
        bookingFee: {type: number, description: The part of the total that is the seller's fee. Absent if none.}
        boxOffice: {$ref: '#/components/schemas/BoxOfficePayment', description: Present if the box office sold it.}
        taxRate: {type: number, description: In percent. Present with `tax` if the show had a rate.}
        tax: {type: number, description: The part of the total that is tax.}
        contact: {$ref: '#/components/schemas/Contact'}
        guest: {type: boolean, description: Present if a guest ordered it online. False once it has joined an account.}
        terms: {type: object, required: [version, acceptedAt], properties: {version: {$ref: '#/components/schemas/Id'}, acceptedAt: {type: string, format: date-time}}}
        showCancelled: {type: boolean, description: Present once the order knows that its show is cancelled.}
        invoicePending: {type: boolean, description: Present while an invoice or credit note waits for its number.}
        invoices: {type: array, items: {$ref: '#/components/schemas/Invoice'}}
        lost: {type: boolean, description: "Present if a restore lost the order, and the reconciliation made it again from its payment."}
        refunded: {type: number, description: Refunds that were sent.}
        refundedInAnotherWay: {type: number, description: "The part of `refunded` that the operator did not pay through the gateway. Absent if it is 0."}
        disputed: {type: number, description: Lost disputes.}
        owed: {type: number, description: "Owed to the buyer, including refunds that are requested or pending."}
        fee: {type: number, description: The platform's share. Not shown to the buyer.}
        net: {type: number, description: The seller's share. Not shown to the buyer.}
        refundable: {type: number, description: The largest `amount` of a further refund. Not shown to the buyer.}
        endsWithLastRefund: {type: boolean, description: 'Present once an amount that names no ticket has gone back. The refund that returns the rest then voids every ticket. Not shown to the buyer.'}
        needsReview: {type: boolean, description: Present while no money moves until the operator has reviewed it. Not shown to the buyer.}
        payout:
          type: object
          description: Present if the payee is paid through a payout account. Not shown to the buyer.
          required: [held, released, debt, covered, withheld]
          properties:
            held: {type: number, description: The part of `net` that the shop still holds.}
            released: {type: number, description: What was paid to the payee or added to the payee's due balance.}
            debt: {type: number, description: What the payee has to give back.}
            covered: {type: number, description: What resales of its tickets have made good of a chargeback.}
            withheld: {type: number, description: What was kept from this resale to cover a chargeback of the sale before it.}
            releaseAt: {type: string, format: date-time, description: Present until the time of release has come.}
            frozen: {type: boolean, description: Present while a dispute of this sale or an earlier one holds money back.}
        payment:
          type: [object, 'null']
          description: The payment that succeeded, otherwise the latest attempt.
          required: [id, status]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            status:
              type: string
              enum: [processing, requires_action, succeeded, declined, refund_due, refunded, refund_refused]
            clientSecret: {type: string, description: Shown to the buyer during a challenge.}
            code: {type: string, description: Shown to the buyer and the operator after a decline.}
            reason: {type: string, description: Shown to the buyer and the operator after a decline.}
        refunds: {type: array, items: {$ref: '#/components/schemas/Refund'}}
        disputes:
          type: array
          items:
            type: object
            required: [id, status, amount]
            properties:
              id: {type: string}
              status: {$ref: '#/components/schemas/DisputeStatus'}
              amount: {type: number}
              reason: {type: string}
              answerBy: {type: string, format: date-time, description: The deadline for the shop's evidence.}
              underAppeal: {type: boolean, description: Present while a lost dispute is under appeal.}
        extras: {type: array, items: {$ref: '#/components/schemas/OrderedExtra'}, description: 'One for each unit. Absent if there are none.'}
        payLater: {$ref: '#/components/schemas/PayLater'}
        answers: {type: array, items: {$ref: '#/components/schemas/Answer'}}
        needsAddress: {type: boolean, description: 'Present if the invoice should name its buyer, who has given no address.'}
        sellerId: {type: string, description: "Present for a show's order, a basket and a gift card."}
        needsBasket: {type: boolean, description: Present if only POST /api/baskets can pay it.}
        basketId: {allOf: [{$ref: '#/components/schemas/Id'}], description: The basket that has paid it or is paying it.}
        season:
          type: object
          description: Present for a night of a season.
          required: [id, name, total, orderIds]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            name: {type: string}
            total: {type: number, description: Of all nights.}
            tokens: {type: array, items: {type: string}, description: "For a guest: the token of each of `orderIds`. It is empty for a night that has another address or has joined an account."}
            orderIds: {type: array, items: {$ref: '#/components/schemas/Id'}}
        exchange:
          type: object
          description: Present if the order replaces these tickets.
          required: [orderId, ticketIds]
          properties:
            orderId: {$ref: '#/components/schemas/Id'}
            ticketIds: {type: array, items: {$ref: '#/components/schemas/Id'}}
        contributions: {type: array, items: {$ref: '#/components/schemas/Contribution'}}
        basket:
          type: object
          description: Present for a basket. It has no `items`, and its `total` is only what its own payment charges.
          required: [excess, parts]
          properties:
            excess: {type: number, description: What exchanged tickets gave beyond the price.}
            parts: {type: array, items: {$ref: '#/components/schemas/BasketPart'}}
        giftCard:
          type: object
          description: Present for a gift card. It has no `items`.
          required: [value, balance]
          properties:
            value: {type: number}
            balance: {type: number}
            code: {type: string, description: 'Once it is paid: for its buyer, or for staff if they sold it.'}
    CodeForm:
      type: object
      properties:
        code: {type: string, maxLength: 40, description: 'At least four characters. Case, accents, blanks and dashes are ignored. Without it, the shop makes one up.'}
        showId: {type: [string, 'null'], description: 'Without this and `productionId`, it is for all shows of the seller.'}
        productionId: {type: [string, 'null']}
        percentOff: {type: [integer, string, 'null'], minimum: 1, maximum: 100}
        amountOff: {type: [number, string, 'null'], description: Off each ticket.}
        categories: {type: array, maxItems: 100, items: {type: string}, description: 'Where it applies. It opens the hidden ones among them. Empty means all public categories.'}
        presale: {type: boolean, description: It can order before the sale opens.}
        validFrom: {type: [string, 'null'], description: 'Local time such as 2027-06-14T19:30.'}
        validUntil: {type: [string, 'null']}
        timeZone: {type: string, description: Of these two times. By default the seller's zone.}
        maxUses: {type: [integer, string, 'null'], minimum: 1, maximum: 1000000000, description: One order is one use. It cannot be added later.}
        maxTickets: {type: [integer, string, 'null'], minimum: 1, maximum: 100, description: Per order.}
        active: {type: boolean}
    Code:
      type: object
      required: [id, code, showId, productionId, percentOff, amountOff, categories, presale, active, validFrom, validUntil, maxUses, maxTickets, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        code: {type: string}
        showId: {type: [string, 'null']}
        productionId: {type: [string, 'null']}
        percentOff: {type: [integer, 'null']}
        amountOff: {type: [number, 'null']}
        categories: {type: array, items: {type: string}}
        presale: {type: boolean}
        active: {type: boolean}
        validFrom: {type: [string, 'null'], format: date-time}
        validUntil: {type: [string, 'null'], format: date-time}
        maxUses: {type: [integer, 'null']}
        maxTickets: {type: [integer, 'null']}
        used: {type: integer, description: Orders known to be paid. Only a code with `maxUses` counts.}
        reserved: {type: integer, description: Uses that other orders have taken and may return.}
        createdAt: {type: string, format: date-time}
    BoxOfficePayment: {type: string, enum: [cash, terminal, complimentary, transfer]}
    Contact:
      type: object
      properties:
        name: {type: string, maxLength: 200}
        email: {type: string, maxLength: 254}
        address: {type: string, maxLength: 300, description: 'The postal address, in at most six lines.'}
        taxId: {type: string, maxLength: 50}
        country: {type: string, description: 'Of the address, as a code of two letters (ISO 3166-1).'}
    BoxOfficeSale:
      type: object
      required: [payment]
      properties:
        showId: {$ref: '#/components/schemas/Id'}
        ticketIds: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}
        items: {type: array, maxItems: 100, description: As in an order., items: {type: object, properties: {category: {type: string}, quantity: {type: integer, minimum: 0, maximum: 100}, together: {type: boolean}, ticketIds: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}}}}
        payment: {type: string, enum: [cash, terminal, complimentary, later, basket], description: '`later` makes a reservation. `basket` leaves the order for POST /api/baskets, and an exchange needs it.'}
        code: {type: string, maxLength: 80}
        name: {type: string, maxLength: 200}
        email: {type: string, maxLength: 254}
        address: {type: string, maxLength: 300, description: 'The postal address, in at most six lines.'}
        taxId: {type: string, maxLength: 50}
        country: {type: string, description: 'Of the address, as a code of two letters (ISO 3166-1).'}
        extras: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/WantedExtra'}}
        answers: {$ref: '#/components/schemas/GivenAnswers'}
        ticketAnswers: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/GivenAnswers'}, description: 'One for each ticket, in the order of the request.'}
        payBy: {type: string, description: 'With `later`: a local date or time. By default in two weeks, or at the start of the show.'}
        invoice: {type: boolean, description: 'With `later`: issue the invoice before the payment.'}
        exchange: {$ref: '#/components/schemas/Exchange'}
    CashReportLine:
      type: object
      required: [day, memberId, memberEmail, payment, orders, tickets, refundedTickets, sales, refunds, net]
      properties:
        day: {type: string, format: date}
        memberId: {type: string, description: Who sold or refunded. For an API key it is the organisation.}
        memberEmail: {type: string, description: May be empty.}
        payment: {$ref: '#/components/schemas/BoxOfficePayment'}
        orders: {type: integer, description: The sales with tickets. A basket counts once.}
        tickets: {type: integer}
        refundedTickets: {type: integer, description: Without tickets that a basket has paid.}
        sales: {type: number}
        refunds: {type: number}
        giftCardSales: {type: number, description: The part of `sales` that is for gift cards.}
        giftCardRefunds: {type: number, description: The part of `refunds` that is for gift cards.}
        net: {type: number}
    CashReport:
      type: object
      required: [from, to, timeZone, currency, live, test]
      properties:
        from: {type: string}
        to: {type: string}
        timeZone: {type: string}
        currency: {type: string}
        live: {type: array, items: {$ref: '#/components/schemas/CashReportLine'}}
        test: {type: array, items: {$ref: '#/components/schemas/CashReportLine'}}
    Exchange:
      type: object
      description: >-
        The tickets of a paid order that the new order replaces. The new order must be paid with
        POST /api/baskets, also if it is free. It takes the old answers unless the request has its own.
      required: [orderId, ticketIds]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        ticketIds: {type: array, minItems: 1, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}
        token: {type: string, maxLength: 512, description: "The old order's token, for a guest."}
        waiveFee: {type: boolean, description: Only for the box office.}
    GiftCardCode: {type: string, maxLength: 80, description: 'Case, blanks and dashes do not matter.', examples: [ABCD-EFGH-JKMN-PQRS]}
    BasketForm:
      type: object
      required: [orders]
      properties:
        orders:
          type: array
          minItems: 1
          maxItems: 30
          items:
            type: object
            required: [id]
            properties:
              id: {$ref: '#/components/schemas/Id'}
              token: {type: string, maxLength: 512, description: "The order's token, for a guest."}
        giftCards:
          type: array
          maxItems: 5
          description: They are used in this order.
          items:
            type: object
            required: [code]
            properties:
              code: {$ref: '#/components/schemas/GiftCardCode'}
              amount: {type: number, description: The most that is taken from the card.}
        due: {type: number, description: 'What the buyer expects to be charged. If that differs, the answer is 409.'}
        paymentMethod: {type: string, description: As in POST /api/payments. It is not needed if nothing is due.}
        token: {type: string, description: A card token in place of `paymentMethod`.}
        termsVersion: {$ref: '#/components/schemas/Id'}
        payment: {type: string, enum: [cash, terminal, transfer], description: How the box office took the money.}
    BasketQuote:
      type: object
      required: [currency, sellerId, total, credit, fee, due, excess, orders, giftCards]
      properties:
        currency: {type: string}
        sellerId: {type: string}
        total: {type: number, description: The sum of the orders.}
        credit: {type: number, description: 'What exchanged tickets give, after `fee`.'}
        fee: {type: number, description: What the seller keeps of exchanged tickets.}
        due: {type: number, description: What is charged.}
        excess: {type: number, description: What goes back to the buyer.}
        orders:
          type: array
          items: {type: object, required: [orderId, amount], properties: {orderId: {$ref: '#/components/schemas/Id'}, amount: {type: number}}}
        giftCards:
          type: array
          description: In the order of the request.
          items:
            type: object
            required: [amount, balance]
            properties:
              amount: {type: number, description: What the card pays. It can be 0.}
              balance: {type: number, description: Before this purchase.}
    BasketPart:
      type: object
      required: [kind, orderId, amount, returned]
      properties:
        kind: {type: string, enum: [order, tickets, gift_card], description: 'An order that it pays, tickets given in exchange, or a gift card that pays.'}
        orderId: {$ref: '#/components/schemas/Id'}
        amount: {type: number}
        returned: {type: number, description: How much of `amount` has gone back.}
    Contribution:
      type: object
      description: What an exchange of the order's tickets, or a use of a gift card, gave to a basket.
      required: [basketId, amount, returned, fee, ticketIds, pending]
      properties:
        basketId: {$ref: '#/components/schemas/Id'}
        amount: {type: number}
        returned: {type: number, description: How much of `amount` has come back.}
        fee: {type: number}
        ticketIds: {type: array, items: {$ref: '#/components/schemas/Id'}}
        pending: {type: boolean, description: True until the basket is paid.}
    ReturnForm:
      type: object
      properties:
        ticketIds: {type: array, minItems: 1, maxItems: 100, items: {$ref: '#/components/schemas/Id'}, description: By default all remaining tickets.}
        giftCard: {type: boolean, description: Issue a gift card instead of returning money.}
        waiveFee: {type: boolean, description: Only for the box office.}
    Return:
      type: object
      required: [basketId, amount]
      properties:
        basketId: {$ref: '#/components/schemas/Id'}
        amount: {type: number, description: What the buyer gets.}
        giftCardId: {$ref: '#/components/schemas/Id'}
        token: {type: string, description: "The gift card's token, for a guest."}
    ReturnQuote:
      type: object
      required: [amount, fee, tickets]
      properties:
        amount: {type: number, description: What the buyer would get.}
        fee: {type: number, description: What the seller would keep.}
        tickets: {type: integer, description: How many tickets would end.}
    SeasonPrice:
      type: object
      required: [category, price]
      properties:
        category: {type: string}
        price: {type: number, description: 'For one place on all nights, with tax and fees.'}
    SeasonForm:
      type: object
      required: [name, showIds, prices]
      properties:
        name: {type: string, maxLength: 200}
        description: {type: string, maxLength: 2000}
        onSale: {type: boolean, description: By default true. False leaves the season to the box office and to renewals.}
        showIds: {type: array, minItems: 2, maxItems: 30, items: {$ref: '#/components/schemas/Id'}, description: 'Published shows with the same seating plan, or with none.'}
        prices: {type: array, minItems: 1, maxItems: 100, items: {type: object, required: [category, price], properties: {category: {type: string}, price: {type: [number, string]}}}}
    Season:
      type: object
      required: [id, sellerId, name, description, onSale, showIds, prices]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        sellerId: {type: string}
        name: {type: string}
        description: {type: string}
        onSale: {type: boolean}
        showIds: {type: array, items: {$ref: '#/components/schemas/Id'}}
        prices: {type: array, items: {$ref: '#/components/schemas/SeasonPrice'}}
    SeasonNight:
      type: object
      required: [showId, title, startsAt, timeZone, venue, status]
      properties:
        showId: {$ref: '#/components/schemas/Id'}
        title: {type: string}
        startsAt: {type: string, description: Local time.}
        startsAtUtc: {type: string, format: date-time}
        timeZone: {type: string}
        venue: {type: string}
        status: {$ref: '#/components/schemas/ShowStatus'}
    SeasonDetails:
      type: object
      required: [id, sellerId, name, description, onSale, showIds, prices, currency, nights, planShowId, freeSeats]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        sellerId: {type: string}
        name: {type: string}
        description: {type: string}
        onSale: {type: boolean}
        showIds: {type: array, items: {$ref: '#/components/schemas/Id'}}
        prices:
          type: array
          items:
            type: object
            required: [category, price, available, singlePrice]
            properties:
              category: {type: string}
              price: {type: number}
              available: {type: integer, description: How many places are free on all nights.}
              singlePrice: {type: number, description: The sum of the nights' list prices.}
        currency: {type: string}
        nights: {type: array, items: {$ref: '#/components/schemas/SeasonNight'}, description: Earliest first.}
        planShowId: {allOf: [{$ref: '#/components/schemas/Id'}], description: The show whose plan and ticket IDs stand for all nights.}
        freeSeats: {type: string, description: 'A bitmap in base64, or empty without seats. Seat i is free on all nights if bit i % 8 of byte i / 8 is set.'}
    SellerOffers:
      type: object
      required: [giftCards, seasons]
      properties:
        baskets: {type: boolean, description: Always true.}
        takesGiftCards: {type: boolean, description: Whether a buyer may have a gift card of this seller.}
        giftCards: {type: boolean, description: Whether the seller sells them now.}
        seasons: {type: array, items: {$ref: '#/components/schemas/Season'}}
    SeasonOrderForm:
      type: object
      required: [items]
      properties:
        items:
          type: array
          maxItems: 100
          items:
            type: object
            description: Has either `quantity`, or `ticketIds` of the season's `planShowId`.
            required: [category]
            properties:
              category: {type: string}
              quantity: {type: integer, minimum: 0, maximum: 100}
              together: {type: boolean}
              ticketIds: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Id'}}
        name: {type: string, maxLength: 200, description: 'A guest must give this and `email`. An account gives neither.'}
        email: {type: string, maxLength: 254}
        address: {type: string, maxLength: 300}
        taxId: {type: string, maxLength: 50}
        country: {type: string}
        termsVersion: {$ref: '#/components/schemas/Id'}
        answers: {$ref: '#/components/schemas/GivenAnswers'}
        ticketAnswers: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/GivenAnswers'}}
        ticketIds: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/Id'}, description: Seats in their own categories.}
        code: {type: string, maxLength: 80, description: Must be empty.}
        extras: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/WantedExtra'}, description: Must be empty.}
        payLater: {type: boolean, description: Must be false.}
        payment: {type: string, enum: [basket], description: Makes it a sale of the box office.}
    SeasonOrder:
      type: object
      required: [orderId, orderIds, total, expiresAt]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        orderIds: {type: array, items: {$ref: '#/components/schemas/Id'}, description: One for each night.}
        total: {type: number}
        expiresAt: {type: string, format: date-time}
        token: {type: string, description: 'The token of `orderId`, for a guest.'}
    RenewalForm:
      type: object
      required: [from, payBy]
      properties:
        from: {allOf: [{$ref: '#/components/schemas/Id'}], description: The earlier season.}
        payBy: {type: string, description: A local date or time.}
        after: {type: string, description: The `next` of the previous answer.}
    Renewals:
      type: object
      required: [reserved, failed]
      properties:
        reserved: {type: integer, description: How many holders have a reservation.}
        failed:
          type: array
          description: The earlier season's orders whose seats could not be reserved.
          items:
            type: object
            required: [orderId, orderNumber, reason]
            properties:
              orderId: {$ref: '#/components/schemas/Id'}
              orderNumber: {$ref: '#/components/schemas/OrderNumber'}
              reason: {type: string}
        next: {type: string, description: Present if there are more holders.}
    GiftCardSettings:
      type: object
      required: [onSale, currency, outstanding]
      properties:
        onSale: {type: boolean}
        currency: {type: string}
        outstanding: {type: number, description: The sum of the balances of the seller's cards.}
    GiftCardForm:
      type: object
      required: [amount]
      properties:
        amount: {type: [number, string], description: 'At most 10,000, or 1,000,000 in a currency without decimals.'}
        name: {type: string, maxLength: 200, description: 'A guest must give this and `email`. An account gives neither.'}
        email: {type: string, maxLength: 254}
        address: {type: string, maxLength: 300}
        taxId: {type: string, maxLength: 50}
        country: {type: string}
        payment: {type: string, enum: [cash, terminal, transfer], description: 'Makes it a sale of the box office, which is paid at once.'}
    GiftCardBalance:
      type: object
      required: [balance, currency, sellerId]
      properties:
        test: {type: boolean, description: 'Present if it was sold while the shop took test money. It cannot be spent in a live shop.'}
        balance: {type: number}
        currency: {type: string}
        sellerId: {type: string}
        orderId: {allOf: [{$ref: '#/components/schemas/Id'}], description: Only for the seller's staff.}
    InvoiceDetailsForm:
      type: object
      description: The first request needs `name` and `address`.
      properties:
        name: {type: string, maxLength: 200}
        address: {type: string, maxLength: 300, description: At most six lines.}
        taxId: {type: string, maxLength: 50}
        prefix: {type: string, maxLength: 16, description: The start of each number.}
        note: {type: string, maxLength: 500, description: Printed at the foot of each document.}
        timeZone: {type: string, description: "For the dates of documents and reports. If it is empty, the zone of the seller's shows applies."}
        country: {type: string, description: 'Of the address, as a code of two letters (ISO 3166-1).'}
    InvoiceDetails:
      type: object
      required: [name, address, taxId, prefix, note, timeZone]
      properties:
        name: {type: string}
        address: {type: string}
        taxId: {type: string}
        prefix: {type: string}
        note: {type: string}
        timeZone: {type: string, description: Empty unless it is set.}
        effectiveTimeZone: {type: string, description: "The seller's zone: `timeZone`, or else that of the seller's shows. Absent if there is neither."}
        country: {type: string, description: 'Of the address, as a code of two letters (ISO 3166-1).'}
    Invoice:
      type: object
      description: The amounts of a credit note are negative.
      required: [number, kind, orderId, issuedAt, buyerName, test, taxRate, net, tax, total, url]
      properties:
        number: {type: string}
        kind: {type: string, enum: [invoice, credit_note]}
        orderId: {$ref: '#/components/schemas/Id'}
        issuedAt: {type: string, format: date-time}
        corrects: {type: string, description: The number of the invoice that it corrects or replaces.}
        buyerName: {type: string, description: May be empty.}
        test: {type: boolean}
        taxRate: {type: number}
        net: {type: number}
        tax: {type: number}
        total: {type: number}
        url: {type: string, description: Of the PDF.}
        rates: {type: array, description: Present if some lines have another rate than `taxRate`. Donations have none., items: {type: object, required: [taxRate, net, tax, total], properties: {taxRate: {type: [number, 'null']}, net: {type: number}, tax: {type: number}, total: {type: number}}}}
    TaxReportLine:
      type: object
      required: [taxRate, net, tax, total, invoices, creditNotes]
      properties:
        taxRate: {type: number}
        net: {type: number}
        tax: {type: number}
        total: {type: number}
        invoices: {type: integer}
        creditNotes: {type: integer}
    TaxReport:
      type: object
      required: [from, to, timeZone, currency, pending, live, test]
      properties:
        from: {type: string}
        to: {type: string}
        timeZone: {type: string}
        currency: {type: string}
        pending: {type: boolean, description: Some document waits for its number.}
        live: {type: array, items: {$ref: '#/components/schemas/TaxReportLine'}}
        test: {type: array, items: {$ref: '#/components/schemas/TaxReportLine'}}
        donations: {type: object, description: Present if the documents include donations., required: [live, test], properties: {live: {type: number}, test: {type: number}}}
    Shop:
      type: object
      required: [name, email, phone, versions, sendsMail, guestCheckout]
      properties:
        name: {type: string}
        email: {type: string}
        phone: {type: string}
        colour: {type: string}
        colourOnLight: {type: string, description: A shade of the colour that is readable on a light background.}
        colourOnDark: {type: string}
        versions: {type: object, properties: {logo: {$ref: '#/components/schemas/Id'}, imprint: {$ref: '#/components/schemas/Id'}, terms: {$ref: '#/components/schemas/Id'}, privacy: {$ref: '#/components/schemas/Id'}}}
        sendsMail: {type: boolean}
        guestCheckout: {type: boolean}
        paymentMethods: {type: array, items: {type: string}, description: Present if a payment's `token` may be a confirmation token of Stripe's Payment Element.}
    LegalPage: {type: object, required: [version, text, html], properties: {version: {$ref: '#/components/schemas/Id'}, text: {type: string}, html: {type: string}}}
    GiftTicket: {type: object, required: [id, title], properties: {id: {$ref: '#/components/schemas/Id'}, title: {type: string}, test: {type: boolean, description: Present if it was sold while the shop took test money.}, show: {$ref: '#/components/schemas/ShowFacts'}, showId: {$ref: '#/components/schemas/Id'}, section: {type: string}, row: {type: string}, seat: {type: string}}}
    OrderNumber:
      type: string
      pattern: '^\d{5}-\d{5}$'
      description: A short name for people. It is no secret, and two orders can rarely share one.
      example: 48213-90571
    OrderStanding:
      type: string
      description: >-
        The first that applies. `cancelled`: it ended without a sale. `disputed`: a dispute or an
        inquiry is open. `no_tickets`: no money went back, but no ticket is left.
      enum: [cancelled, unpaid, disputed, refund_due, charged_back, refunded, partly_refunded, no_tickets, paid]
    FoundOrder:
      type: object
      required: [orderId, orderStatus, createdAt, title, buyer, resale]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        orderNumber: {$ref: '#/components/schemas/OrderNumber'}
        standing: {$ref: '#/components/schemas/OrderStanding'}
        orderStatus: {$ref: '#/components/schemas/OrderStatus'}
        createdAt: {type: string, format: date-time}
        title: {type: string}
        buyer: {type: object, required: [id, name, email], properties: {id: {type: string}, name: {type: string}, email: {type: string}}}
        resale: {type: boolean}
        test: {type: boolean, description: 'Present if it was sold while the shop took test money.'}
        operatorRefunds: {type: boolean, description: Present for a resale that only the operator may refund.}
        showId: {$ref: '#/components/schemas/Id'}
        show: {$ref: '#/components/schemas/ShowFacts'}
        total: {type: number}
        tickets:
          type: array
          description: Present for a show. General admission has null labels.
          items: {$ref: '#/components/schemas/OrderedPlace'}
        showCancelled: {type: boolean}
        offer: {type: boolean, description: Present if the waiting list placed the order.}
        code: {type: string, description: The code that it used.}
        discount: {type: number, description: What the code took off. Absent if nothing.}
        bookingFee: {type: number, description: The part of the total that is the seller's fee. Absent if none.}
        boxOffice: {$ref: '#/components/schemas/BoxOfficePayment', description: Present if the box office sold it.}
        taxRate: {type: number, description: In percent. Present with `tax` if the show had a rate.}
        tax: {type: number, description: The part of the total that is tax.}
        extras: {type: array, items: {$ref: '#/components/schemas/OrderedExtra'}, description: 'One for each unit. Absent if there are none.'}
        paysLater: {type: boolean, description: Present if it was placed to be paid later.}
        needsBasket: {type: boolean, description: Present if only POST /api/baskets can pay it.}
        seasonId: {$ref: '#/components/schemas/Id'}
        seasonName: {type: string, description: Present with `seasonId` for a night of a season.}
    OrderPeople:
      type: object
      required: [order, sellerId, holders]
      properties:
        order: {$ref: '#/components/schemas/FoundOrder'}
        sellerId: {type: string}
        holders:
          type: array
          description: One for each valid ticket.
          items:
            type: object
            required: [ticketId, transferred]
            properties:
              ticketId: {$ref: '#/components/schemas/Id'}
              transferred: {type: boolean, description: The buyer has given the ticket away.}
              email: {type: string, description: Present if it was given to an open account.}
              admittedAt: {type: string, format: date-time}
    SellerDate:
      type: object
      required: [status, show]
      properties:
        status: {type: string, enum: [draft, scheduled, on_sale, stopped, ended, cancelled]}
        show: {$ref: '#/components/schemas/ShowFacts'}
        productionId: {$ref: '#/components/schemas/Id'}
        sales:
          type: object
          description: As in GET /api/shows/{id}/sales. Absent while it cannot be read.
          required: [available, held, sold, checkedIn, orders, waiting, takings, refunded]
          properties:
            available: {type: integer}
            held: {type: integer}
            sold: {type: integer}
            checkedIn: {type: integer}
            orders: {type: integer}
            waiting: {type: integer, description: Buyers on the waiting list.}
            takings: {type: number}
            refunded: {type: number}
        queue:
          type: object
          description: Present with `waitingRoom=true`, unless it cannot be read.
          required: [waiting, shopping]
          properties: {waiting: {type: integer}, shopping: {type: integer}}
    DailySales:
      type: object
      required: [date, tickets, takings]
      properties:
        date: {type: string, format: date}
        tickets: {type: integer}
        takings: {type: number}
    DoorName:
      type: object
      required: [orderId, orderNumber, name]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        orderNumber: {$ref: '#/components/schemas/OrderNumber'}
        name: {type: string, description: 'Empty if the buyer gave none, it was erased, or the buyer has nothing left of the order.'}
        answers: {type: array, items: {$ref: '#/components/schemas/Answer'}, description: 'Without consents.'}
        extras: {type: array, items: {$ref: '#/components/schemas/ExtraToHandOut'}}

    MessageForm:
      type: object
      required: [subject, text]
      properties:
        subject: {type: string, maxLength: 150}
        text: {type: string, maxLength: 2000}
    ShowMessages:
      type: object
      required: [left, maxPerDay, maxPerShow, messages]
      properties:
        left: {type: integer, description: How many may be sent now.}
        maxPerDay: {type: integer}
        maxPerShow: {type: integer}
        messages: {type: array, items: {type: object, required: [id, subject, text, sentAt], properties: {id: {type: string}, subject: {type: string}, text: {type: string}, sentAt: {type: string, format: date-time}}}}
    MessagePreview:
      type: object
      required: [subject, text, recipients, unreachable]
      properties:
        subject: {type: string}
        text: {type: string}
        recipients: {type: integer}
        unreachable: {type: integer, description: Holders without an e-mail address.}
    ShowStatus: {type: string, enum: [draft, scheduled, on_sale, stopped, ended, cancelled]}
    ShowFacts:
      type: object
      description: >-
        What, when and where a show is now. It is absent from histories and the door's lists, and
        while the show cannot be read.
      required: [id, title, venue, address, timeZone, when, startsAt, startsAtUtc, doorsAt, doorsAtUtc, endsAt, endsAtUtc]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        title: {type: string}
        venue: {type: string}
        address: {type: string, description: May be empty.}
        timeZone: {type: string}
        when: {type: string, description: 'The start at the venue, for people.'}
        startsAt: {type: string, description: Local time.}
        startsAtUtc: {type: string, format: date-time}
        doorsAt: {type: [string, 'null']}
        doorsAtUtc: {type: [string, 'null'], format: date-time}
        endsAt: {type: string}
        endsAtUtc: {type: string, format: date-time}
    CategoryForm:
      type: object
      required: [name, price]
      properties:
        name: {type: string}
        price: {type: [number, string], description: 'May be 0.'}
        capacity: {type: [integer, string, 'null'], minimum: 0, maximum: 250000, description: 'Makes it general admission.'}
        sharesWith: {type: string, description: 'The category whose places it sells.'}
        hidden: {type: boolean, description: 'Only the box office and buyers with a code for it can order it. If an edit leaves it out, it stays.'}
        formerName: {type: string, description: 'In an edit, the name that the category has had so far.'}
        saleOpensAt: {type: [string, 'null'], description: 'A local time within the sale of the show. The box office ignores it.'}
        saleClosesAt: {type: [string, 'null']}
        entry: {type: [string, 'null'], enum: [once, daily, window, null]}
        entryMinutesBefore: {type: [integer, string, 'null'], minimum: 0, maximum: 1440, description: 'With `window`: how long before the start it admits.'}
        entryMinutesAfter: {type: [integer, string, 'null'], minimum: 0, maximum: 1440, description: Likewise after the start.}
    ExtraForm:
      type: object
      required: [name]
      properties:
        name: {type: string}
        price: {type: [number, string], description: 'Required, except for a donation, where it is the suggested amount.'}
        capacity: {type: [integer, string, 'null'], minimum: 0, maximum: 30000, description: 'Its quota. By default the maximum.'}
        taxRate: {type: [number, string, 'null'], description: By default that of the show.}
        donation: {type: boolean, description: The buyer chooses its amount. It has no tax.}
        hidden: {type: boolean}
        saleOpensAt: {type: [string, 'null'], description: 'A local time within the sale of the show. The box office ignores it.'}
        saleClosesAt: {type: [string, 'null']}
        formerName: {type: string}
    QuestionKind: {type: string, enum: [text, choice, yes_no, name, consent]}
    QuestionForm:
      type: object
      required: [text]
      properties:
        id: {type: string, maxLength: 40, description: Keep it when you reword the question. By default it is made from the text.}
        kind: {$ref: '#/components/schemas/QuestionKind'}
        text: {type: string, maxLength: 200}
        perTicket: {type: boolean, description: A name is always asked for each ticket.}
        required: {type: boolean, description: A consent cannot be required.}
        options: {type: array, maxItems: 20, items: {type: string}, description: 'A choice needs at least one. They differ, and have at most 60 characters each.'}
    Question:
      type: object
      required: [id, kind, text, perTicket, required]
      properties:
        id: {type: string}
        kind: {$ref: '#/components/schemas/QuestionKind'}
        text: {type: string}
        perTicket: {type: boolean}
        required: {type: boolean}
        options: {type: array, items: {type: string}}
    GivenAnswers: {type: object, description: By the IDs of their questions., additionalProperties: {type: [string, boolean]}}
    Answer:
      type: object
      required: [questionId, question, kind, answer]
      properties:
        questionId: {type: string}
        question: {type: string, description: As it read when it was answered.}
        kind: {$ref: '#/components/schemas/QuestionKind'}
        answer: {type: string, description: '`yes` or `no` for those kinds.'}
        ticketId: {$ref: '#/components/schemas/Id'}
    WantedExtra:
      type: object
      required: [name]
      properties:
        name: {type: string}
        quantity: {type: [integer, string], minimum: 0, maximum: 149, description: By default 1.}
        amount: {type: [number, string], description: For a donation.}
    OrderedExtra:
      type: object
      required: [id, name, price, status]
      properties:
        id: {$ref: '#/components/schemas/Id', description: A refund names it in `ticketIds`.}
        name: {type: string}
        price: {type: number}
        taxRate: {type: number}
        donation: {type: boolean}
        status: {type: string, enum: [unpaid, valid, void, relisted, resold]}
    ExtraToHandOut:
      type: object
      required: [name, quantity]
      properties:
        name: {type: string}
        quantity: {type: integer}
    EntryTimes:
      type: object
      description: Present if its category has a rule of entry.
      required: [from, until, daily]
      properties:
        from: {type: string, format: date-time}
        until: {type: string, format: date-time}
        daily: {type: boolean, description: It admits once on each day.}
        dayEndsAt: {type: string, format: date-time}
    BankAccount:
      type: object
      required: [holder, iban]
      properties:
        holder: {type: string, maxLength: 70}
        iban: {type: string}
        bic: {type: string}
    PayLater:
      type: object
      required: [payBy, byStaff, reference, due, receipts]
      properties:
        payBy: {type: string, format: date-time}
        byStaff: {type: boolean}
        reference: {type: string, description: For a bank transfer (ISO 11649).}
        due: {type: number, description: What is still to be transferred.}
        bank: {$ref: '#/components/schemas/BankAccount'}
        receipts: {type: array, description: Money that has arrived and has not paid the order., items: {type: object, required: [payment, amount, at], properties: {payment: {$ref: '#/components/schemas/BoxOfficePayment'}, amount: {type: number}, at: {type: string, format: date-time}}}}
    BooksMonth:
      type: object
      required: [month, online, boxOffice, unpaid, tax, income, openInvoices]
      properties:
        month: {type: string}
        online: {type: number, description: 'Sales less refunds, with tax.'}
        boxOffice: {type: number, description: Likewise. It includes bank transfers.}
        unpaid: {type: number, description: How much the open invoices have grown.}
        tax: {type: number}
        income: {type: number, description: The first three amounts less the tax.}
        openInvoices: {type: number, description: At the end of the month.}
        giftCards: {type: number, description: The outstanding total of gift cards at the end of the month.}
        gatewayFees: {type: number, description: This field and the next two are only for a venue's own shop.}
        paidToBank: {type: number}
        atGateway: {type: number, description: At the end of the month.}
        foreign: {$ref: '#/components/schemas/ForeignMoney'}
        unclassified: {$ref: '#/components/schemas/UnclassifiedMoney'}
    ForeignMoney: {type: number, description: "What other services on the same Stripe account have added to its balance, after their fees. Absent if zero."}
    UnclassifiedMoney: {type: number, description: "What transactions of categories that Usher does not understand have added to the Stripe balance. Absent if zero."}
    Books:
      type: object
      required: [currency, timeZone, live, test]
      properties:
        currency: {type: string}
        timeZone: {type: string}
        live: {type: array, items: {$ref: '#/components/schemas/BooksMonth'}}
        test: {type: array, items: {$ref: '#/components/schemas/BooksMonth'}}
    ShowForm:
      type: object
      properties:
        title: {type: string}
        description: {type: string, maxLength: 5000}
        venue: {type: string, maxLength: 200}
        address: {type: string, maxLength: 200}
        organizer: {type: string, maxLength: 200}
        timeZone: {type: string, description: 'An IANA name.'}
        startsAt: {type: string, description: 'Local time such as 2027-06-14T19:30. One that occurs twice needs its UTC offset.'}
        doorsAt: {type: [string, 'null'], description: 'Not after the start. If an edit leaves it out, it moves with the start.'}
        endsAt: {type: [string, 'null'], description: 'By default three hours after the start. If an edit leaves it out, it moves with the start.'}
        saleOpensAt: {type: [string, 'null'], description: 'By default on publication.'}
        saleClosesAt: {type: [string, 'null'], description: 'By default at the start.'}
        limitPerBuyer: {type: [integer, string, 'null'], minimum: 1, maximum: 250000}
        waitingRoom: {type: [integer, string, boolean, 'null'], description: 'How many may shop at once, up to 250000. True means 500.'}
        needsAccount: {type: boolean, description: Only accounts with a confirmed address can buy.}
        offerMinutes: {type: [integer, string, 'null'], minimum: 1, maximum: 10080, description: 'How long a waiting-list offer lasts. By default a day.'}
        resaleCapPercent: {type: [integer, string, 'null'], minimum: 0, maximum: 1000, description: 'Of the original price. 0 forbids resale.'}
        returnHoursBefore: {type: [integer, string, 'null'], minimum: 0, maximum: 8760, description: 'Buyers may return unused tickets until so many hours before the start. Null forbids that.'}
        returnFee: {type: [number, string, 'null'], description: 'What the seller keeps of each returned ticket. It needs `returnHoursBefore`.'}
        exchangeHoursBefore: {type: [integer, string, 'null'], minimum: 0, maximum: 8760, description: 'Buyers may exchange unused tickets until so many hours before the start. Null forbids that.'}
        exchangeFee: {type: [number, string, 'null'], description: 'What the seller keeps of each exchanged ticket. It needs `exchangeHoursBefore`.'}
        taxRate: {type: [number, string, 'null'], description: 'In percent, with up to three decimals. It needs the invoice details. Without it, there are no invoices.'}
        taxIncluded: {type: boolean, description: 'By default true. False adds the tax to price and fee.'}
        bookingFee: {type: [number, string, 'null'], description: 'For each ticket that is not free. It belongs to the seller.'}
        feeIncluded: {type: boolean, description: 'By default false, which adds the fee to the price.'}
        categories: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/CategoryForm'}}
        extras: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/ExtraForm'}}
        questions: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/QuestionForm'}}
        payLaterDays: {type: [integer, string, 'null'], minimum: 1, maximum: 90, description: 'Buyers with a confirmed address may pay within so many days. Not with payouts.'}
        payLaterPlaces: {type: [integer, string, 'null'], minimum: 1, maximum: 250000, description: How many tickets may be reserved in that way at a time.}
        resaleFee: {type: [number, string, 'null'], description: What the seller keeps from the refund for a resale. Not with payouts.}
        addressAbove: {type: [number, string, 'null'], description: A larger order is asked for an invoice address.}
    ShowCategory:
      type: object
      required: [name, price]
      properties:
        name: {type: string}
        price: {type: number}
        totalPrice: {type: number, description: 'What one ticket costs with fee and tax. Show this to buyers.'}
        netPrice: {type: number, description: 'Present if tax is added to the order as a whole. It is the price to pay for one ticket before that tax, with its fee and any code.'}
        codePrice: {type: number, description: '`totalPrice` with the code. Present in the answer to a code that applies to it.'}
        hidden: {type: boolean, description: 'Present if hidden. Only members and buyers with a code see it, after the others.'}
        index: {type: integer, description: 'Its number in the plan and in the form. Present if that is not its position in this list.'}
        capacity: {type: integer}
        sharesWith: {type: string}
        planLabel: {type: string, description: What the public seating plan calls its seats. Present if their category is hidden.}
        seats: {type: integer, description: 'Absent for general admission.'}
        available: {type: integer, description: 'Free places of its quota.'}
        accessible: {type: integer, description: 'The wheelchair and companion places among them, which have to be chosen. Absent if there are none.'}
        saleOpensAt: {type: [string, 'null']}
        saleOpensAtUtc: {type: [string, 'null']}
        saleClosesAt: {type: [string, 'null']}
        saleClosesAtUtc: {type: [string, 'null']}
        onSale: {type: boolean, description: Present if it has a sale window of its own. It says whether that is open.}
        entry: {type: string, enum: [daily, window], description: Absent if a ticket admits once at any time.}
        entryMinutesBefore: {type: integer}
        entryMinutesAfter: {type: integer}
        donation: {type: boolean, description: Present for a donation. Its price is a suggestion.}
        taxRate: {type: number, description: Present for an extra with a rate of its own.}
    Picture:
      type: object
      description: The paths of two JPEG files. They change when the picture does.
      required: [large, small]
      properties:
        large: {type: string, description: 'Its longer side has at most 1,400 pixels.'}
        small: {type: string, description: Its longer side has at most 640 pixels.}
    ShowResale:
      type: object
      description: Order it with `ticketId`. A place without a seat has only the required fields.
      required: [id, category, price]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        category: {type: string}
        price: {type: number}
        index: {type: integer, description: 'The position of the seat in the plan, from 0.'}
        section: {type: string}
        row: {type: string}
        seat: {type: string}
    Show:
      type: object
      required: [id, version, userId, status, title, description, venue, organizer, timeZone, startsAt, startsAtUtc, saleOpensAt, saleOpensAtUtc, saleClosesAt, saleClosesAtUtc, limitPerBuyer, waitingRoom, resaleCapPercent, offerMinutes, seats, capacity, categories]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        version: {$ref: '#/components/schemas/Version'}
        userId: {type: string}
        status: {$ref: '#/components/schemas/ShowStatus'}
        title: {type: string}
        description: {type: string}
        descriptionHtml: {type: string, description: 'The description, read as Markdown. It is safe to insert into a page. Absent in lists, and without a description.'}
        otherDates: {type: boolean, description: 'Only in a grouped list, if the page has read another date of this production.'}
        productionTitle: {type: string, description: Only if this date has another title than its production.}
        picture: {$ref: '#/components/schemas/Picture'}
        venue: {type: string}
        organizer: {type: string}
        timeZone: {type: string}
        startsAt: {type: string}
        startsAtUtc: {type: string}
        address: {type: string, description: May be empty.}
        doorsAt: {type: [string, 'null']}
        doorsAtUtc: {type: [string, 'null']}
        endsAt: {type: string}
        endsAtUtc: {type: string}
        hasDefaultEnd: {type: boolean, description: 'The seller has set no end, so it is three hours after the start.'}
        saleOpensAt: {type: [string, 'null']}
        saleOpensAtUtc: {type: [string, 'null']}
        saleClosesAt: {type: [string, 'null']}
        saleClosesAtUtc: {type: [string, 'null']}
        limitPerBuyer: {type: [integer, 'null']}
        waitingRoom: {type: [integer, 'null']}
        needsAccount: {type: boolean, description: Only accounts with a confirmed address can buy.}
        resaleCapPercent: {type: [integer, 'null']}
        returnHoursBefore: {type: integer, description: Present if buyers may return tickets.}
        returnFee: {type: number}
        exchangeHoursBefore: {type: integer, description: Present if buyers may exchange tickets.}
        exchangeFee: {type: number}
        offerMinutes: {type: integer}
        seats: {type: integer}
        capacity: {type: integer, description: 'Seats and general admission places.'}
        available: {type: integer, description: 'Free places. A shared quota counts once.'}
        soldOut: {type: boolean, description: 'No place is free. Unpaid orders may still return some.'}
        takenDown: {type: boolean, description: 'Present if the operator has taken it down.'}
        cancellationFinished: {type: boolean}
        productionId: {$ref: '#/components/schemas/Id'}
        planTag: {type: string, description: 'Changes whenever the plan does. Absent without seats.'}
        seatKinds: {type: array, items: {$ref: '#/components/schemas/SeatKindRun'}, description: 'Absent if no seat is marked, and in lists.'}
        taxRate: {type: [number, 'null']}
        taxIncluded: {type: boolean}
        bookingFee: {type: number}
        feeIncluded: {type: boolean}
        code: {type: object, description: 'Only in the answer to a code.', required: [code, presale, maxTickets], properties: {code: {type: string}, presale: {type: boolean}, maxTickets: {type: [integer, 'null']}}}
        categories: {type: array, items: {$ref: '#/components/schemas/ShowCategory'}}
        extras: {type: array, items: {$ref: '#/components/schemas/ShowCategory'}, description: 'Absent if there are none.'}
        questions: {type: array, items: {$ref: '#/components/schemas/Question'}, description: 'Absent if there are none.'}
        payLaterDays: {type: integer, description: Present if buyers may pay later.}
        payLaterPlaces: {type: integer}
        resaleFee: {type: number}
        addressAbove: {type: number}
    SeatKind: {type: string, enum: [ordinary, wheelchair, companion, unsold]}
    SeatKindRun:
      type: object
      description: Consecutive seats of the plan.
      required: [first, count, kind]
      properties:
        first: {type: integer, description: The first seat of the plan is 0.}
        count: {type: integer}
        kind: {$ref: '#/components/schemas/SeatKind'}
    SeatMarks:
      type: object
      required: [held, taken, seatKinds]
      properties:
        held: {type: array, items: {$ref: '#/components/schemas/Id'}}
        taken: {type: array, items: {$ref: '#/components/schemas/Id'}, description: The held seats that an order has all the same.}
        seatKinds: {type: array, items: {$ref: '#/components/schemas/SeatKindRun'}}
    ProductionForm:
      type: object
      description: A new production needs `title`, `venue` and `dates`, and `timeZone` if the seller has no zone yet. In an edit, absent fields keep their values.
      properties:
        dates: {type: array, minItems: 1, maxItems: 366, items: {type: string}, description: 'Local start times, such as `2027-06-14T19:30`. An edit ignores them.'}
        doorsMinutesBefore: {type: [integer, 'null'], minimum: 0, maximum: 43200}
        durationMinutes: {type: [integer, 'null'], minimum: 1, maximum: 43200}
        saleClosesMinutesBefore: {type: [integer, 'null'], minimum: 0, maximum: 43200}
        title: {type: string}
        description: {type: string, maxLength: 5000}
        venue: {type: string, maxLength: 200}
        address: {type: string, maxLength: 200}
        organizer: {type: string, maxLength: 200}
        timeZone: {type: string, description: 'An IANA name.'}
        saleOpensAt: {type: [string, 'null'], description: 'By default on publication.'}
        limitPerBuyer: {type: [integer, string, 'null'], minimum: 1, maximum: 250000}
        waitingRoom: {type: [integer, string, boolean, 'null'], description: 'How many may shop at once, up to 250000. True means 500.'}
        needsAccount: {type: boolean, description: Only accounts with a confirmed address can buy.}
        offerMinutes: {type: [integer, string, 'null'], minimum: 1, maximum: 10080, description: 'How long a waiting-list offer lasts. By default a day.'}
        resaleCapPercent: {type: [integer, string, 'null'], minimum: 0, maximum: 1000, description: 'Of the original price. 0 forbids resale.'}
        returnHoursBefore: {type: [integer, string, 'null'], minimum: 0, maximum: 8760, description: 'Buyers may return unused tickets until so many hours before the start. Null forbids that.'}
        returnFee: {type: [number, string, 'null'], description: 'What the seller keeps of each returned ticket. It needs `returnHoursBefore`.'}
        exchangeHoursBefore: {type: [integer, string, 'null'], minimum: 0, maximum: 8760, description: 'Buyers may exchange unused tickets until so many hours before the start. Null forbids that.'}
        exchangeFee: {type: [number, string, 'null'], description: 'What the seller keeps of each exchanged ticket. It needs `exchangeHoursBefore`.'}
        taxRate: {type: [number, string, 'null'], description: 'In percent, with up to three decimals. It needs the invoice details. Without it, there are no invoices.'}
        taxIncluded: {type: boolean, description: 'By default true. False adds the tax to price and fee.'}
        bookingFee: {type: [number, string, 'null'], description: 'For each ticket that is not free. It belongs to the seller.'}
        feeIncluded: {type: boolean, description: 'By default false, which adds the fee to the price.'}
        categories: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/CategoryForm'}}
        extras: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/ExtraForm'}}
        questions: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/QuestionForm'}}
        payLaterDays: {type: [integer, string, 'null'], minimum: 1, maximum: 90, description: 'Buyers with a confirmed address may pay within so many days. Not with payouts.'}
        payLaterPlaces: {type: [integer, string, 'null'], minimum: 1, maximum: 250000, description: How many tickets may be reserved in that way at a time.}
        resaleFee: {type: [number, string, 'null'], description: What the seller keeps from the refund for a resale. Not with payouts.}
        addressAbove: {type: [number, string, 'null'], description: A larger order is asked for an invoice address.}
    ProductionStatus: {type: string, enum: [draft, published, stopped, cancelled], description: What was last asked for all dates.}
    ProductionSummary:
      type: object
      required: [id, userId, status, title, venue, timeZone, dateCount]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        userId: {type: string}
        status: {$ref: '#/components/schemas/ProductionStatus'}
        title: {type: string}
        venue: {type: string}
        timeZone: {type: string}
        dateCount: {type: integer}
    ProductionDate:
      type: object
      required: [id, status, startsAt, startsAtUtc, soldOut]
      properties:
        id: {$ref: '#/components/schemas/Id', description: The show.}
        status: {type: string, enum: [draft, scheduled, on_sale, stopped, ended, cancelled, unavailable], description: '`unavailable`: it is not created yet, or its shard is down.'}
        startsAt: {type: string}
        startsAtUtc: {type: string}
        soldOut: {type: boolean}
        lowestPrice: {type: number, description: 'With fee and tax, of the public categories that have places.'}
        pending: {type: boolean, description: For members. It has yet to follow the latest change.}
        problem: {type: string, description: For members. Why a change for all dates does not apply to it.}
    Production:
      type: object
      description: The fields that are not required are for members, except `descriptionHtml` and `picture`.
      required: [id, userId, status, title, venue, timeZone, description, organizer, address, dates]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        userId: {type: string}
        status: {$ref: '#/components/schemas/ProductionStatus'}
        title: {type: string}
        venue: {type: string}
        timeZone: {type: string}
        description: {type: string}
        organizer: {type: string}
        descriptionHtml: {type: string, description: As for a show.}
        picture: {$ref: '#/components/schemas/Picture'}
        address: {type: string}
        doorsMinutesBefore: {type: [integer, 'null']}
        durationMinutes: {type: [integer, 'null']}
        saleClosesMinutesBefore: {type: [integer, 'null']}
        saleOpensAt: {type: [string, 'null']}
        saleOpensAtUtc: {type: [string, 'null']}
        limitPerBuyer: {type: [integer, 'null']}
        waitingRoom: {type: [integer, 'null']}
        needsAccount: {type: boolean, description: Only accounts with a confirmed address can buy.}
        resaleCapPercent: {type: [integer, 'null']}
        returnHoursBefore: {type: integer, description: Present if buyers may return tickets.}
        returnFee: {type: number}
        exchangeHoursBefore: {type: integer, description: Present if buyers may exchange tickets.}
        exchangeFee: {type: number}
        offerMinutes: {type: integer}
        seats: {type: integer}
        capacity: {type: integer}
        planTag: {type: string, description: 'Changes whenever the plan does. Absent without seats.'}
        taxRate: {type: [number, 'null']}
        taxIncluded: {type: boolean}
        bookingFee: {type: number}
        feeIncluded: {type: boolean}
        categories: {type: array, items: {$ref: '#/components/schemas/ShowCategory'}}
        dates: {type: array, items: {$ref: '#/components/schemas/ProductionDate'}, description: By their start.}
        extras: {type: array, items: {$ref: '#/components/schemas/ShowCategory'}, description: 'Absent if there are none.'}
        questions: {type: array, items: {$ref: '#/components/schemas/Question'}, description: 'Absent if there are none.'}
        payLaterDays: {type: integer, description: Present if buyers may pay later.}
        payLaterPlaces: {type: integer}
        resaleFee: {type: number}
        addressAbove: {type: number}
    Role: {type: string, enum: [owner, manager, editor, box_office, door]}
    OrganisationFacts:
      type: object
      required: [id, name, personal, approved, blocked]
      properties:
        id: {type: string, description: The `userId` of its shows and listings.}
        name: {type: string, description: Empty until a user names their own organisation.}
        personal: {type: boolean, description: "It is a user's own, and has that user's ID."}
        approved: {type: boolean}
        requiresSecondFactor: {type: boolean, description: Present if its members need one.}
        blocked: {type: boolean}
    OrganisationLogEntry:
      type: object
      required: [id, at, action]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        at: {type: string, format: date-time}
        action: {type: string, description: 'Such as `invite`, `refund`, `cancel_show` or `save_season`. New actions may come.'}
        userId: {type: string, description: The member who did it. Absent for an API key and for the operator.}
        email: {type: string}
        keyId: {type: string, description: The API key that did it.}
        target: {type: string, description: The ID of what was created or changed.}
        targetEmail: {type: string, description: Present if that is a user.}
        role: {$ref: '#/components/schemas/Role'}
    Organisation:
      allOf:
        - {$ref: '#/components/schemas/OrganisationFacts'}
        - {type: object, required: [role], properties: {role: {$ref: '#/components/schemas/Role'}}}
    OrganisationDetails:
      allOf:
        - {$ref: '#/components/schemas/Organisation'}
        - type: object
          required: [members, invitations, keys]
          properties:
            members: {type: array, items: {type: object, required: [userId, role, email], properties: {userId: {type: string}, role: {$ref: '#/components/schemas/Role'}, email: {type: string}, secondFactor: {type: boolean}}}}
            invitations: {type: array, items: {$ref: '#/components/schemas/Invitation'}}
            keys: {type: array, items: {$ref: '#/components/schemas/ApiKey'}}
    OperatorOrganisation:
      allOf:
        - {$ref: '#/components/schemas/OrganisationFacts'}
        - type: object
          required: [createdAt, members]
          properties:
            createdAt: {type: string, format: date-time}
            members: {type: array, items: {type: object, required: [userId, role], properties: {userId: {type: string}, role: {$ref: '#/components/schemas/Role'}}}}
    Invitation:
      type: object
      required: [id, email, role, expiresAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        email: {type: string}
        role: {$ref: '#/components/schemas/Role'}
        expiresAt: {type: string, format: date-time}
        path: {type: string, description: 'For owners: the link that was mailed, without the origin.'}
    ApiKey:
      type: object
      required: [id, label, role, createdBy, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        label: {type: string}
        role: {$ref: '#/components/schemas/Role'}
        createdBy: {type: string}
        createdAt: {type: string, format: date-time}
        token: {type: string}
    ShowSeat:
      type: object
      required: [id, section, row, seat, category, price, nextToPrevious, available]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        section: {type: string}
        row: {type: string}
        seat: {type: string}
        category: {type: string}
        price: {type: [number, 'null'], description: 'Null if the seat is hidden, except for members.'}
        totalPrice: {type: [number, 'null'], description: With fee and tax.}
        hidden: {type: boolean, description: Present if its category is hidden. Only members get that category's name.}
        nextToPrevious: {type: boolean}
        available: {type: boolean}
        kind: {$ref: '#/components/schemas/SeatKind', description: 'Absent for an ordinary seat.'}
    SeatLine:
      type: object
      required: [category, x, y, dx, dy, seats]
      properties:
        category: {type: integer}
        x: {type: integer, description: 'Of the first seat. Neighbours are about 10 apart.'}
        y: {type: integer, description: 'Of the first seat. Neighbours are about 10 apart.'}
        dx: {type: integer, description: 'From one seat to the next.'}
        dy: {type: integer, description: 'From one seat to the next.'}
        seats: {type: array, items: {type: string}}
    SeatRow:
      type: object
      required: [section, row, lines]
      properties:
        section: {type: integer}
        row: {type: string}
        position: {type: integer, description: "In a changed plan a row may come in pieces. Sorting them by this number gives the seats' physical order."}
        absent: {type: boolean, description: 'These places are no seats and are never free. They keep the count of ticket IDs right.'}
        lines: {type: array, items: {$ref: '#/components/schemas/SeatLine'}}
    PlanArea:
      type: object
      required: [kind, text, x, y, width, height, rotation, round]
      properties:
        kind: {type: string, enum: [shape, stage, standing, table, label]}
        text: {type: string, description: "A standing area has its category's name, and a table its section's."}
        x: {type: integer, description: Of its middle.}
        y: {type: integer}
        width: {type: integer}
        height: {type: integer}
        rotation: {type: integer, description: 'Clockwise around its middle, in degrees.'}
        round: {type: boolean}
        capacity: {type: integer, description: What a standing area suggests for its category.}
        corners:
          type: array
          description: Of a polygon, from its middle.
          items: {type: object, required: [x, y], properties: {x: {type: integer}, y: {type: integer}}}
    Hall:
      type: object
      required: [id, name, seats, tag]
      properties:
        id: {type: string}
        name: {type: string}
        seats: {type: integer}
        tag: {type: string, description: It changes with the drawing.}
        plan: {$ref: '#/components/schemas/SeatPlan'}
        seatKinds: {type: array, items: {$ref: '#/components/schemas/SeatKindRun'}}
    Sites:
      type: object
      required: [origins]
      properties:
        origins: {type: array, maxItems: 20, items: {type: string, examples: ['https://www.theatre.example']}}
    SeatPlan:
      type: object
      required: [firstTicketId, categories, sections, rows]
      properties:
        firstTicketId: {type: string, description: 'Seat number i, counted through all rows from 0, has this ID plus i.'}
        categories: {type: array, items: {type: string}}
        sections: {type: array, items: {type: string}}
        rows: {type: array, items: {$ref: '#/components/schemas/SeatRow'}}
        areas: {type: array, items: {$ref: '#/components/schemas/PlanArea'}}
    PreviewCategory:
      type: object
      required: [name, seats]
      properties:
        name: {type: string}
        seats: {type: integer}
        price: {type: number}
    SeatColumns:
      type: object
      required: [titles, used, ignored, ignoredCount]
      properties:
        titles: {type: array, maxItems: 256, items: {type: string}, description: 'In file order, cut to 100 bytes. A third column without a title is "Column 3".'}
        used:
          type: object
          description: The title of the column that each field is read from.
          properties:
            section: {type: string}
            row: {type: string}
            seat: {type: string}
            category: {type: string}
            price: {type: string}
            x: {type: string}
            'y': {type: string}
            kind: {type: string}
        ignored: {type: array, maxItems: 256, items: {type: string}}
        ignoredCount: {type: integer, description: 'Includes those that are not listed.'}
    SeatWarning:
      type: object
      required: [id, code, message, section, row, seats]
      properties:
        id: {type: integer, description: 'For the parameter `aisles`. It stays the same for one file and column mapping.'}
        code: {type: string, description: '`number_gap`: the numbers of two neighbours suggest an aisle. New codes may come.'}
        message: {type: string}
        section: {type: string}
        row: {type: string}
        seats: {type: array, items: {type: string}, description: 'The two neighbours.'}
    SeatPreview:
      type: object
      required: [seats, categories, plan]
      properties:
        seats: {type: integer}
        categories: {type: array, items: {$ref: '#/components/schemas/PreviewCategory'}}
        warnings: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/SeatWarning'}}
        warningCount: {type: integer, description: 'Includes those that are not listed.'}
        columns: {$ref: '#/components/schemas/SeatColumns'}
        seatKinds: {type: array, items: {$ref: '#/components/schemas/SeatKindRun'}, description: 'Absent if no seat is marked.'}
        plan: {$ref: '#/components/schemas/SeatPlan'}
    ShowAvailability:
      type: object
      required: [cursor, version, status, available, categories]
      properties:
        cursor: {type: string}
        version: {$ref: '#/components/schemas/Version'}
        status: {$ref: '#/components/schemas/ShowStatus'}
        available: {type: integer}
        categories: {type: array, items: {type: integer}, description: 'Free places by category.'}
        free: {type: string, description: 'Base64. Seat i is bit i % 8 of byte i / 8, least significant first.'}
        changes: {type: array, items: {type: integer}, description: 'Instead of free: lengths of alternating runs of unchanged and changed seats.'}
        accessible: {type: array, items: {type: integer}, description: 'For each category, the free wheelchair and companion places. Absent if no seat is marked.'}
    CategorySales:
      type: object
      required: [name, available, held, sold]
      properties:
        name: {type: string}
        available: {type: integer}
        held: {type: integer}
        sold: {type: integer}
    SalesInterval:
      type: object
      required: [from, tickets, takings]
      properties:
        from: {type: string}
        tickets: {type: integer}
        takings: {type: number}
    ShowSales:
      type: object
      required: [available, held, sold, checkedIn, orders, waiting, takings, refunded, categories, intervalMs, timeline]
      properties:
        available: {type: integer}
        held: {type: integer}
        sold: {type: integer}
        checkedIn: {type: integer}
        orders: {type: integer}
        waiting: {type: integer}
        takings: {type: number, description: 'Paid, less refunds and lost disputes.'}
        refunded: {type: number}
        categories: {type: array, items: {$ref: '#/components/schemas/CategorySales'}}
        intervalMs: {type: integer}
        timeline: {type: array, items: {$ref: '#/components/schemas/SalesInterval'}}
        extras: {type: array, items: {$ref: '#/components/schemas/CategorySales'}}
    SalesSum:
      type: object
      required: [count, sales, fees, refunds, disputes, owed, net]
      properties:
        count: {type: integer}
        sales: {type: number}
        fees: {type: number}
        refunds: {type: number}
        disputes: {type: number}
        owed: {type: number}
        net: {type: number}
    SellerTotals:
      type: object
      required: [currency, live, test]
      properties:
        currency: {type: string}
        live: {$ref: '#/components/schemas/SalesSum'}
        test: {$ref: '#/components/schemas/SalesSum'}
    PayeeBalance:
      type: object
      required: [held, due, paid, debt]
      properties:
        held: {type: number, description: Proceeds that are not released yet.}
        due: {type: number, description: "Released, and waiting for the next transfer."}
        paid: {type: number, description: "Transfers, less their reversals."}
        debt: {type: number, description: What the payee has to give back. Later proceeds pay it off.}
    SellerBalance:
      type: object
      required: [currency, payouts, live, test, transfers]
      properties:
        currency: {type: string}
        payouts: {type: string, enum: ['off', direct, held], description: "How new sales are paid out. `held`: after `payoutDelayMs`. `direct`: only from a node of 0.5.0, during an upgrade."}
        payoutDelayMs: {type: integer, format: int64, description: "Present with `held`. Counted from the show's end, or from a standalone sale."}
        live: {$ref: '#/components/schemas/PayeeBalance'}
        test: {$ref: '#/components/schemas/PayeeBalance'}
        transfers:
          type: array
          description: "The latest 20 that the shop has made, newest first. Direct payouts are not listed."
          items:
            type: object
            required: [id, amount, reversed, createdAt, test]
            properties:
              id: {type: string, description: The gateway's ID.}
              amount: {type: number}
              reversed: {type: number}
              createdAt: {type: string, format: date-time}
              test: {type: boolean}
        refusal:
          type: object
          description: Present if the gateway refused the last transfer or reversal. It is tried again.
          required: [reason, at, count]
          properties:
            reason: {type: string}
            at: {type: string, format: date-time}
            count: {type: integer, description: Refusals in a row.}
    Month: {type: string, pattern: '^[0-9]{4}-[0-9]{2}$', description: 'In the `timeZone` of the response.', examples: ['2027-12']}
    Statement:
      type: object
      description: >-
        What was posted in one month, also for earlier sales, so an amount can be negative.
        `net` is `sales` plus `covered` and `fromBoxOffice`, less `fees`, `refunds`, `disputes`, `owed`
        and `giftCards`.
      required: [month, count, sales, fees, refunds, disputes, owed, covered, net, paid, closing]
      properties:
        month: {$ref: '#/components/schemas/Month'}
        count: {type: integer, description: "Orders that were paid, also at the box office."}
        sales: {type: number}
        fees: {type: number}
        refunds: {type: number}
        disputes: {type: number}
        owed: {type: number, description: The change in what buyers are owed.}
        covered: {type: number, description: "Received from resales to cover chargebacks, less what was withheld for that purpose."}
        net: {type: number}
        paid: {type: number, description: "Transfers, less their reversals."}
        boxOffice: {type: number, description: 'What the box office took, less its refunds and what it still owes. The seller has this money, so it is not part of `net`.'}
        giftCards: {type: number, description: The change in the outstanding total of gift cards.}
        fromBoxOffice: {type: number, description: Money of the box office that has become an online sale or the balance of a gift card.}
        closing: {$ref: '#/components/schemas/PayeeBalance', description: The balance at the end of the month.}
    Statements:
      type: object
      description: Oldest first. Months without postings are left out.
      required: [currency, live, test]
      properties:
        currency: {type: string}
        timeZone: {type: string}
        live: {type: array, items: {$ref: '#/components/schemas/Statement'}}
        test: {type: array, items: {$ref: '#/components/schemas/Statement'}}
    PaymentMode: {type: string, enum: [live, test, sandbox], description: Each has its own books. Only `live` is real money.}
    LedgerAccount:
      type: string
      description: The first five are parts of the shop's balance at the gateway. See docs/reference/ledger.md.
      enum: [charges, refunds, disputes, transfers, gateway_fees, other_refunds, disputed, owed, held, payable,
             receivable, takings, commission, cover, gateway_costs, counter_sales, counter_refunds, counter_owed,
             counter_takings, sales_tax, tax_in_sales, open_invoices, unpaid_sales, bank, bank_payouts,
             basket_payments, basket_refunds, gift_cards, foreign_money, other_services, other_changes, unclassified]
    Posting:
      type: object
      required: [account, amount, amountMinor]
      properties:
        account: {$ref: '#/components/schemas/LedgerAccount'}
        amount: {type: number, description: Debits are positive and credits negative.}
        amountMinor: {type: integer, format: int64, description: The same in the currency's smallest unit.}
    Ledger:
      type: object
      required: [currency, mode, hasUnopenedBooks, truncated, books]
      properties:
        currency: {type: string}
        mode: {$ref: '#/components/schemas/PaymentMode', description: The mode of new payments.}
        restoredAt: {type: string, format: date-time, description: Present from a restore until a reconciliation has finished. No money moves meanwhile.}
        timeZone: {type: string, description: Of the months.}
        hasUnopenedBooks: {type: boolean, description: "Payments of an earlier release are still being opened. The balances include them, but the lists do not."}
        overpaid:
          type: array
          description: "Present if payees were paid more than is due, because a restore has lost the sales. It counts in `debts` and `advanced`."
          items:
            type: object
            required: [payeeId, amount]
            properties:
              payeeId: {type: string}
              accountId: {type: string, description: "The payee's account at Stripe, which has a name and an address."}
              amount: {type: number}
        truncated: {type: boolean, description: "There are more than 10,000 orders with debts, and `advanced` counts only the oldest."}
        books:
          type: array
          description: Those of `mode`, and all others that have entries. Live money comes first.
          items:
            type: object
            required: [mode, gateway, owed, held, due, debts, advanced, disputed, commission, gatewayCosts, result, accounts, months]
            properties:
              mode: {$ref: '#/components/schemas/PaymentMode'}
              gateway: {type: number, description: "The balance at the gateway, before payouts to the shop's own bank account."}
              owed: {type: number, description: Owed to buyers.}
              held: {type: number, description: Held for payees.}
              due: {type: number, description: "Released to payees, and not transferred yet."}
              debts: {type: number, description: Owed by payees.}
              advanced: {type: number, description: The part of `debts` that the shop has already paid to buyers from its own money.}
              disputed: {type: number, description: Withdrawn for disputes that are still open.}
              commission: {type: number}
              gatewayCosts: {type: number, description: As of the last reconciliation.}
              result: {type: number, description: "`commission` less `gatewayCosts`."}
              foreign: {$ref: '#/components/schemas/ForeignMoney'}
              unclassified: {$ref: '#/components/schemas/UnclassifiedMoney'}
              accounts: {type: array, items: {$ref: '#/components/schemas/Posting'}, description: The balances that are not zero. They add up to zero.}
              months:
                type: array
                description: Oldest first.
                items:
                  type: object
                  required: [month, count, sales, commission, gatewayCosts, result]
                  properties:
                    month: {$ref: '#/components/schemas/Month'}
                    count: {type: integer}
                    sales: {type: number}
                    commission: {type: number}
                    gatewayCosts: {type: number}
                    result: {type: number}
                    foreign: {$ref: '#/components/schemas/ForeignMoney'}
                    unclassified: {$ref: '#/components/schemas/UnclassifiedMoney'}
    LedgerPayment:
      type: object
      required: [orderId, paymentId, buyerId, title, total, currency, test, paidAt]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        paymentId: {$ref: '#/components/schemas/Id'}
        buyerId: {type: string}
        payeeId: {type: string, description: May be absent for a standalone ticket in a shop without payouts.}
        showId: {$ref: '#/components/schemas/Id'}
        title: {type: string}
        total: {type: number}
        currency: {type: string}
        test: {type: boolean}
        paidAt: {type: string, format: date-time}
    Debt:
      allOf:
        - {$ref: '#/components/schemas/LedgerPayment'}
        - type: object
          required: [owed, payeeDebt, advanced, awaitsCover, needsReview]
          properties:
            owed: {type: number, description: Owed to the buyer.}
            payeeDebt: {type: number, description: Owed by the payee.}
            advanced: {type: number, description: The part of `payeeDebt` that the shop has already paid to the buyer.}
            awaitsCover: {type: boolean, description: "A refund waits for the payee's money, or for the instruction `pay`."}
            needsReview: {type: boolean, description: It had gone wrong in an earlier release. No money moves automatically until the instruction `accept` or `pay`.}
            disputeOpen: {type: boolean, description: "A dispute or an inquiry is open, so the bank may pay the buyer too."}
            unexplainedRefunds: {type: number, description: "Present if a basket or its source has refunded more than it was asked for, because a restore lost the refund of a ticket. Repeat that refund; nothing is paid twice."}
            chargedBack: {type: boolean, description: "Present if a dispute was lost, so that the card takes no refund."}
            refundStatus: {$ref: '#/components/schemas/RefundStatus', description: "Of the latest refund. While the buyer is owed money, one that has not succeeded comes first."}
            failure: {type: string, description: Why that refund failed.}
    OpenDispute:
      allOf:
        - {$ref: '#/components/schemas/LedgerPayment'}
        - type: object
          required: [id, status, amount, reason]
          properties:
            id: {type: string, description: The gateway's ID.}
            status: {$ref: '#/components/schemas/DisputeStatus'}
            amount: {type: number}
            reason: {type: string}
            answerBy: {type: string, format: date-time, description: The deadline for the shop's evidence.}
            underAppeal: {type: boolean, description: Present while a lost dispute is under appeal.}
    HeldProceeds:
      allOf:
        - {$ref: '#/components/schemas/LedgerPayment'}
        - type: object
          required: [held, frozen, limitAt, nearsLimit]
          properties:
            held: {type: number}
            frozen: {type: boolean, description: A dispute holds some of it back.}
            releaseAt: {type: string, format: date-time, description: Absent if it is released and only a dispute or a review holds it back.}
            limitAt: {type: string, format: date-time, description: When it reaches `payments.holding_limit`.}
            nearsLimit: {type: boolean, description: "Five sixths of the limit have passed, and it will not be released before `limitAt`."}
    StrandedTicket:
      allOf:
        - {$ref: '#/components/schemas/LedgerPayment'}
        - type: object
          required: [ticketId, holderId, since]
          properties:
            ticketId: {$ref: '#/components/schemas/Id'}
            holderId: {type: string, description: The closed account. It is not the buyer if the ticket was a gift.}
            since: {type: string, format: date-time}
    LedgerEntry:
      type: object
      required: [at, mode, cause, currency, postings]
      properties:
        at: {type: string, format: date-time}
        mode: {$ref: '#/components/schemas/PaymentMode'}
        cause: {type: string, enum: [opening, payment, refund, dispute, reversal, resale, cancellation, clearing, payout, costs, invoice, bank]}
        orderId: {$ref: '#/components/schemas/Id'}
        paymentId: {$ref: '#/components/schemas/Id'}
        showId: {$ref: '#/components/schemas/Id'}
        buyerId: {type: string}
        payeeId: {type: string}
        reference: {type: string, description: "The gateway's ID of the charge, refund, dispute or transfer. With the cause `costs`, it is `foreign` or Stripe's reporting category, and absent for fees."}
        currency: {type: string}
        postings: {type: array, items: {$ref: '#/components/schemas/Posting'}, description: They add up to zero.}
    Instruction:
      type: object
      required: [instruction, reason]
      properties:
        instruction:
          type: string
          enum: [pay, release, accept]
          description: >-
            `pay` sends what the buyer is owed now, from the shop's own money if necessary.
            `release` releases held proceeds early. `accept` ends a review, so that the order is
            treated like any other, and takes its tickets off the list of stranded ones.
        reason: {type: string, maxLength: 1000}
    SellerAccount:
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [disabled, none, pending, active]}
    Reconciliation:
      type: object
      required: [state, gatewayObjects, gatewayPayments, orders, differences]
      properties:
        state: {type: string, enum: [idle, running, done, failed]}
        gatewayObjects: {type: integer, description: Objects read from the gateway so far.}
        gatewayPayments: {type: integer}
        orders: {type: integer}
        comparedBalances: {type: boolean, description: Present when it is done. False if the key may not read balance transactions.}
        restorePending: {type: boolean, description: Present when it is done. True if refunds and payouts still wait after a restore.}
        awaitingConfirmation: {type: integer, description: Present when it is done. The lost payments that only a run with `originalStopped` refunds or cancels.}
        error: {type: string}
        differences:
          type: array
          items:
            type: object
            required: [kind, paymentId, gatewayId, detail, repaired]
            properties:
              kind:
                type: string
                enum: [sale_without_charge, charge_without_sale, unknown_payment, open_intent,
                       amount_mismatch, refund_mismatch, dispute_mismatch, transfer_mismatch, anomaly,
                       balance_mismatch, refund_returned]
              orderId: {$ref: '#/components/schemas/Id'}
              paymentId: {$ref: '#/components/schemas/Id', description: "For a payout, which has no order, the payout's ID."}
              gatewayId: {type: string}
              detail: {type: string}
              repaired: {type: boolean, description: The run recorded the gateway's state in the journal.}
    Pass:
      type: object
      required: [id, status, orderId, title, price]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        orderId: {$ref: '#/components/schemas/Id'}
        code: {type: string, description: Only while the caller holds the ticket.}
        reference: {type: string, description: 'Present with `code`, and as private. The door finds a guest by it.', examples: [K7Q2-M9XD]}
        status: {type: string, enum: [valid, admitted, on_resale, void, transferred, resold, unconfirmed], description: "`unconfirmed`: it has no code until the caller confirms the account's address."}
        title: {type: string}
        price: {type: number}
        showId: {$ref: '#/components/schemas/Id'}
        show: {$ref: '#/components/schemas/ShowFacts'}
        section: {type: string}
        row: {type: string}
        seat: {type: string}
        category: {type: string}
        venue: {type: string}
        when: {type: string}
        admittedAt: {type: string, format: date-time}
        received: {type: boolean, description: It came by a transfer.}
        test: {type: boolean, description: 'Present if it was sold while the shop took test money. It does not admit in a live shop.'}
        beingResold: {type: boolean, description: "Present while a buyer has reserved the resale, so the code does not admit."}
        beingRefunded: {type: boolean, description: "Present while a refund is under way, so the code does not admit and the ticket cannot change hands."}
        disputed: {type: boolean, description: "Present while its payment is disputed, so it cannot be resold."}
        voidReason: {type: string, description: "For its buyer, in the tickets of an order, if it was voided without a refund."}
        offeredAsGift: {type: boolean, description: Present while a link offers it.}
        withdrawalPending: {type: boolean, description: Present if the resale offer ends with the order that has reserved it.}
        resalePaidBy: {type: string, enum: [payout, refund]}
        resaleLimit: {type: number}
        returnTerms:
          type: object
          description: Present while the show takes this ticket back from its buyer.
          required: [until, refund, fee]
          properties:
            until: {type: string, format: date-time}
            refund: {type: number}
            fee: {type: number}
        entry: {$ref: '#/components/schemas/EntryTimes'}
        resaleFee: {type: number, description: What the seller keeps from the refund for a resale.}
        resaleCost:
          type: object
          description: "What the seller keeps instead, if it is more than `resaleFee`: a share of the resale price, rounded up, and a fixed amount. It pays for the new buyer's card payment."
          required: [basisPoints, fixed]
          properties:
            basisPoints: {type: integer}
            fixed: {type: number}
    DoorTicket:
      type: object
      required: [id, title, status, orderId, codeId]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        orderId: {$ref: '#/components/schemas/Id'}
        codeId: {$ref: '#/components/schemas/Id'}
        reference: {type: string, description: "As on the holder's ticket. Absent if the ticket is void."}
        transferred: {type: boolean, description: Present if the buyer has given the ticket away.}
        test: {type: boolean, description: 'Present if it was sold while the shop took test money. In a live shop it is then `void`.'}
        title: {type: string}
        status: {type: string, enum: [valid, admitted, on_resale, void]}
        beingResold: {type: boolean, description: "Present while a buyer has reserved the resale, so the code does not admit."}
        beingRefunded: {type: boolean, description: "Present while a refund is under way, so the code does not admit and the ticket cannot change hands."}
        showId: {$ref: '#/components/schemas/Id'}
        show: {$ref: '#/components/schemas/ShowFacts'}
        section: {type: string}
        row: {type: string}
        seat: {type: string}
        categoryIndex: {type: integer}
        admittedAt: {type: string, format: date-time}
        device: {type: string}
        scanId: {$ref: '#/components/schemas/Id'}
        entry: {$ref: '#/components/schemas/EntryTimes'}
        name: {type: string, description: 'With `details`: the name on the ticket, or else that of its buyer. Absent after a transfer.'}
        answers: {type: array, items: {$ref: '#/components/schemas/Answer'}, description: 'Without consents.'}
        extras: {type: array, items: {$ref: '#/components/schemas/ExtraToHandOut'}}
        others: {type: array, items: {$ref: '#/components/schemas/DoorTicket'}, description: 'With `details`: the other tickets of its holder for this show.'}
    StaffLink:
      type: object
      required: [id, label, createdAt]
      properties:
        id: {$ref: '#/components/schemas/Id'}
        showId: {$ref: '#/components/schemas/Id'}
        label: {type: string}
        token: {type: string}
        createdAt: {type: string, format: date-time}
        path: {type: string, description: The scanner page with the token.}
    TicketKeys:
      type: object
      required: [keys]
      properties:
        keys:
          type: array
          description: A JSON Web Key Set.
          items:
            type: object
            required: [kid, kty, crv, x, signsFrom]
            properties:
              kid: {type: string}
              kty: {type: string}
              crv: {type: string}
              x: {type: string}
              signsFrom: {type: string, format: date-time}
    TicketHistoryEntry:
      type: object
      required: [version, at, event, ticket]
      properties:
        version: {$ref: '#/components/schemas/Version'}
        at: {type: string, format: date-time}
        event: {type: string, enum: [created, edited, reserved, released, sold, on_resale, suspended, void, withdrawn, taken_down, resale_undone, reinstated, updated]}
        ticket: {$ref: '#/components/schemas/Ticket', description: The ticket after the event.}
    OrderHistoryEntry:
      type: object
      required: [version, at, event, order]
      properties:
        version: {$ref: '#/components/schemas/Version'}
        at: {type: string, format: date-time}
        event:
          type: string
          enum: [placed, payment_started, payment_declined, paid, cancelled, refund_due, refunded,
                 refund_refused, settled_by_operator, intent_changed, refund_changed, dispute_changed,
                 transfer_reversed, ticket_returned, recheck_scheduled, ticket_resold, show_cancelled,
                 deadline_moved, show_changed, resale_undone, books_changed, payment_adopted,
                 ticket_reinstated, seats_moved, message_sent, contact_set, contact_erased, document_issued,
                 link_issued, assigned, terms_accepted, receipt_unapplied, buyer_reminded, answers_set,
                 new_invoice_requested]
        status: {type: string, description: The new status of the refund or dispute.}
        reason:
          type: string
          description: "payment_declined: the gateway's words; cancelled: by_buyer, by_seller, by_operator, expired, payment_unclear or show_cancelled."
        code:
          type: string
          description: "payment_declined: the same in one word, as the error's `code`."
        verdict:
          type: string
          enum: [captured, not_charged, refunded]
          description: "settled_by_operator: what became of the payment."
        paymentId: {$ref: '#/components/schemas/Id'}
        order: {$ref: '#/components/schemas/Order', description: The order after the event.}
    Name:
      type: string
      pattern: '^[a-z0-9-]{1,64}$'
    SubjectPattern:
      type: string
      description: A subject, all of one kind (`ticket:*`), or `*`.
      examples: ['ticket:*']
    SubscriptionDefinition:
      type: object
      required: [subjects]
      properties:
        subjects: {type: array, minItems: 1, maxItems: 16, items: {$ref: '#/components/schemas/SubjectPattern'}}
        from: {type: string, default: start, description: "`start`, `now`, or a cursor of GET /api/events: an event's `id`, or the one of its `Link`."}
        url: {type: string, format: uri, description: "A webhook: events are sent there, signed, one after the other for each ticket or order. Only https, and only to the internet."}
        ackWaitMs: {type: integer, minimum: 1000, maximum: 600000, default: 5000, description: An event not acknowledged within this time is redelivered. Webhooks have their own timeout.}
        inFlightMax: {type: integer, minimum: 1, maximum: 1000, default: 1000, description: How many events its members may work on at once.}
        deliveriesMax: {type: integer, minimum: 1, maximum: 1000000, default: 10, description: Failed deliveries before an event becomes a dead letter.}
        behindLetters: {type: string, enum: [pass, wait], default: pass, description: Whether later events of the same ticket or order pass a dead letter or wait for it.}
    Subscription:
      allOf:
        - {$ref: '#/components/schemas/SubscriptionDefinition'}
        - type: object
          required: [name, service, createdAt, unsettled, behind, oldestAt, letters]
          properties:
            name: {$ref: '#/components/schemas/Name'}
            service: {type: string, description: The owning service; empty for the operator.}
            createdAt: {type: string, format: date-time}
            unsettled: {type: integer, description: Tickets and orders with an event awaiting delivery or acknowledgement.}
            behind: {type: integer, description: "Log records not read yet, whether or not they match the subjects."}
            oldestAt: {type: [string, 'null'], format: date-time, description: When the oldest unsettled event happened.}
            letters: {type: integer}
            stopped: {type: string, description: Why its webhook is stopped; another PUT starts it again.}
            secret: {type: string, description: The key of its webhook's signatures. Only in the answer that creates it.}
    EventId:
      type: string
      pattern: '^([0-9]+:)?[0-9]+-[0-9]+(-[0-9a-f]{8})?$'
      description: The same in every delivery.
    NextEvents:
      type: object
      properties:
        limit: {type: integer, minimum: 1, maximum: 500, default: 1}
        waitMs: {type: integer, minimum: 0, maximum: 30000, default: 0}
    EventBatch:
      type: object
      required: [ackWaitMs, events]
      properties:
        ackWaitMs: {type: integer}
        events:
          type: array
          items:
            type: object
            required: [lease, id, subject, data, delivery, at]
            properties:
              lease: {type: string}
              id: {$ref: '#/components/schemas/EventId'}
              subject: {type: string}
              data: {type: object, description: As in GET /api/events.}
              delivery: {type: integer, minimum: 1, description: 'Above 1: it was delivered before.'}
              at: {type: string, format: date-time}
    Leases:
      type: object
      required: [leases]
      properties:
        leases: {type: array, minItems: 1, maxItems: 500, items: {type: string}}
    Refusal:
      allOf:
        - {$ref: '#/components/schemas/Leases'}
        - type: object
          properties:
            pauseMs: {type: integer, minimum: 0, maximum: 600000, default: 0}
    Heard:
      type: object
      required: [ackWaitMs]
      properties:
        ackWaitMs: {type: integer}
    ReplayFrom:
      type: object
      properties:
        from: {type: string, default: start, description: "`start`, `now`, or a cursor of GET /api/events: an event's `id`, or the one of its `Link`."}
    DeadLetter:
      type: object
      required: [id, subject, data, deliveries, at]
      properties:
        id: {$ref: '#/components/schemas/EventId'}
        subject: {type: string}
        data: {type: object}
        deliveries: {type: integer}
        at: {type: string, format: date-time}
    ServiceTokenRequest:
      type: object
      required: [service]
      properties:
        service: {$ref: '#/components/schemas/Name'}
        subjects: {type: array, minItems: 1, maxItems: 16, items: {$ref: '#/components/schemas/SubjectPattern'}, description: Subjects the token may read. Defaults to all.}
        scopes: {type: array, minItems: 1, maxItems: 3, uniqueItems: true, items: {type: string, enum: [subscriptions, events, cluster]}, description: "`subscriptions` (the default): use subscriptions. `events`: read `GET /api/events`, including all orders and payments. `cluster`: inspect and change the cluster."}
        expiresInMs: {type: integer, format: int64, minimum: 1000, maximum: 315360000000, default: 7776000000}
    ServiceToken:
      type: object
      required: [id, service, scopes, subjects, createdAt, expiresAt]
      properties:
        id: {type: string, description: The SHA-256 of the token.}
        service: {$ref: '#/components/schemas/Name'}
        scopes: {type: array, items: {type: string}}
        subjects: {type: array, items: {$ref: '#/components/schemas/SubjectPattern'}}
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
        token: {type: string, description: Only in the answer that creates it.}
    Event:
      description: Delivered at least once, for each record in the order of its versions.
      oneOf:
        - {$ref: '#/components/schemas/TicketCreatedEvent'}
        - {$ref: '#/components/schemas/TicketUpdatedEvent'}
        - {$ref: '#/components/schemas/OrderCreatedEvent'}
        - {$ref: '#/components/schemas/OrderCancelledEvent'}
        - {$ref: '#/components/schemas/ExpirationCompleteEvent'}
        - {$ref: '#/components/schemas/PaymentCreatedEvent'}
        - {$ref: '#/components/schemas/RefundUpdatedEvent'}
        - {$ref: '#/components/schemas/DisputeUpdatedEvent'}
        - {$ref: '#/components/schemas/PayoutUpdatedEvent'}
      discriminator:
        propertyName: subject
        mapping:
          'ticket:created': '#/components/schemas/TicketCreatedEvent'
          'ticket:updated': '#/components/schemas/TicketUpdatedEvent'
          'order:created': '#/components/schemas/OrderCreatedEvent'
          'order:cancelled': '#/components/schemas/OrderCancelledEvent'
          'expiration:complete': '#/components/schemas/ExpirationCompleteEvent'
          'payment:created': '#/components/schemas/PaymentCreatedEvent'
          'refund:updated': '#/components/schemas/RefundUpdatedEvent'
          'dispute:updated': '#/components/schemas/DisputeUpdatedEvent'
          'payout:updated': '#/components/schemas/PayoutUpdatedEvent'
    EventSeq:
      type: integer
      format: int64
      minimum: 1
      description: Cursor of the feed; grows, with gaps.
    TicketCreatedEvent:
      type: object
      required: [seq, subject, data]
      properties:
        seq: {$ref: '#/components/schemas/EventSeq'}
        subject: {type: string, const: 'ticket:created'}
        data:
          type: object
          required: [id, version, title, price, userId]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            version: {$ref: '#/components/schemas/Version'}
            title: {type: string}
            price: {$ref: '#/components/schemas/Price'}
            userId: {type: string}
            orderId: {$ref: '#/components/schemas/Id', description: A show's ticket is created by its first order.}
            showId: {$ref: '#/components/schemas/Id'}
            status: {type: string, enum: [on_resale, void, withdrawn, taken_down], description: Present if the ticket was taken down later.}
    TicketUpdatedEvent:
      type: object
      required: [seq, subject, data]
      properties:
        seq: {$ref: '#/components/schemas/EventSeq'}
        subject: {type: string, const: 'ticket:updated'}
        data:
          type: object
          required: [id, version, title, price, userId]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            version: {$ref: '#/components/schemas/Version'}
            title: {type: string}
            price: {$ref: '#/components/schemas/Price'}
            userId: {type: string}
            orderId: {$ref: '#/components/schemas/Id', description: Only while reserved or sold.}
            showId: {$ref: '#/components/schemas/Id'}
            status: {type: string, enum: [on_resale, suspended, void, withdrawn, taken_down], description: On the event that sets it.}
    OrderCreatedEvent:
      type: object
      required: [seq, subject, data]
      properties:
        seq: {$ref: '#/components/schemas/EventSeq'}
        subject: {type: string, const: 'order:created'}
        data:
          type: object
          required: [id, version, status, userId, expiresAt, ticket]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            version: {$ref: '#/components/schemas/Version'}
            status: {$ref: '#/components/schemas/OrderStatus'}
            userId: {type: string}
            expiresAt: {type: string, format: date-time}
            ticket:
              type: object
              required: [id, price]
              properties:
                id: {$ref: '#/components/schemas/Id'}
                price: {$ref: '#/components/schemas/Price'}
            total: {type: number, description: "In the course's profile, only an order for a show has this field and `lines`."}
            lines:
              type: array
              description: All its tickets. `ticket` is the first.
              items:
                type: object
                required: [ticketId, price]
                properties:
                  ticketId: {$ref: '#/components/schemas/Id'}
                  price: {$ref: '#/components/schemas/Price'}
            showId: {$ref: '#/components/schemas/Id'}
            extras: {type: array, description: One for each unit. `total` includes them., items: {type: object, required: [id, name, price], properties: {id: {$ref: '#/components/schemas/Id'}, name: {type: string}, price: {type: number}}}}
    OrderCancelledEvent:
      type: object
      required: [seq, subject, data]
      properties:
        seq: {$ref: '#/components/schemas/EventSeq'}
        subject: {type: string, const: 'order:cancelled'}
        data:
          type: object
          required: [id, version, ticket]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            version:
              type: integer
              const: 1
              description: >-
                Of the two events that are told of an order this is the second, so a consumer that
                takes n only after n-1 never waits. Attempts to pay are not told, but count in the
                order's own version, which is in its answers and their ETag.
            ticket:
              type: object
              required: [id]
              properties:
                id: {$ref: '#/components/schemas/Id'}
    ExpirationCompleteEvent:
      type: object
      required: [seq, subject, data]
      properties:
        seq: {$ref: '#/components/schemas/EventSeq'}
        subject: {type: string, const: 'expiration:complete'}
        data:
          type: object
          required: [orderId]
          properties:
            orderId: {$ref: '#/components/schemas/Id'}
    PaymentCreatedEvent:
      type: object
      required: [seq, subject, data]
      properties:
        seq: {$ref: '#/components/schemas/EventSeq'}
        subject: {type: string, const: 'payment:created'}
        data:
          type: object
          required: [id, orderId, stripeId]
          properties:
            id: {$ref: '#/components/schemas/Id'}
            orderId: {$ref: '#/components/schemas/Id'}
            stripeId: {type: string, description: "The gateway's name for the charge, or `basket` or `box_office`."}
            test: {type: boolean, description: Present if no real money moved.}
    RefundUpdatedEvent:
      type: object
      description: A refund changed what the buyer is owed or has been sent.
      required: [seq, subject, data]
      properties:
        seq: {$ref: '#/components/schemas/EventSeq'}
        subject: {type: string, const: 'refund:updated'}
        data:
          type: object
          required: [id, orderId, paymentId, status, amount, ticketIds, source, test]
          properties:
            id: {type: string, description: "The same in every event of this refund. All zeros if the operator paid it in another way."}
            orderId: {$ref: '#/components/schemas/Id'}
            paymentId: {$ref: '#/components/schemas/Id'}
            status: {type: string, enum: [requested, pending, succeeded, failed], description: "A change that posts nothing is not published, so statuses may be skipped."}
            amount: {type: number, minimum: 0}
            ticketIds: {type: array, items: {$ref: '#/components/schemas/Id'}}
            source: {type: string, enum: [seller, operator, holder, gateway, automatic]}
            test: {type: boolean, description: "No real money moved."}
            extraIds: {type: array, items: {$ref: '#/components/schemas/Id'}}
    DisputeUpdatedEvent:
      type: object
      description: A dispute was opened or decided.
      required: [seq, subject, data]
      properties:
        seq: {$ref: '#/components/schemas/EventSeq'}
        subject: {type: string, const: 'dispute:updated'}
        data:
          type: object
          required: [id, orderId, paymentId, status, amount, reason]
          properties:
            id: {type: string, description: "The gateway's ID."}
            orderId: {$ref: '#/components/schemas/Id'}
            paymentId: {$ref: '#/components/schemas/Id'}
            status: {type: string, enum: [inquiry, open, won, lost]}
            amount: {type: number, minimum: 0}
            reason: {type: string}
            answerBy: {type: string, format: date-time}
            underAppeal: {type: boolean, description: Present while a lost dispute is under appeal.}
            test: {type: boolean, description: "No real money moved. Absent if this event moved no money at all."}
    PayoutUpdatedEvent:
      type: object
      description: The shop made a transfer to a payee, or reversed a part of one.
      required: [seq, subject, data]
      properties:
        seq: {$ref: '#/components/schemas/EventSeq'}
        subject: {type: string, const: 'payout:updated'}
        data:
          type: object
          required: [id, userId, amount, reversed, test]
          properties:
            id: {type: string, description: "The gateway's ID of the transfer."}
            userId: {type: string, description: "The payee."}
            amount: {type: number, minimum: 0}
            reversed: {type: number, minimum: 0, description: "In total."}
            test: {type: boolean, description: "No real money moved."}
    Config:
      type: object
      required: [currency, currencyDecimals, gateway, stripePublishableKey, orderLifetimeMs, priceMin,
                 priceMax, priceStep, titleLengthMax, passwordLengthMin, passwordLengthMax,
                 pageLimitMax]
      properties:
        currency: {type: string, examples: [usd]}
        currencyDecimals:
          type: integer
          enum: [0, 2, 3]
          description: How many decimals the currency has (ISO 4217), and so a price may have.
        gateway: {type: string, enum: [sandbox, stripe_intents]}
        connect: {type: boolean, description: Present if sellers are paid through payout accounts.}
        singleVenue: {type: boolean, description: Present if the shop sells only the shows of one venue.}
        sellersNeedApproval: {type: boolean, description: Present if the operator has to approve sellers.}
        platformFeeBasisPoints: {type: integer, description: Present with `connect`. 100 is 1%.}
        stripePublishableKey: {type: [string, 'null']}
        orderLifetimeMs: {type: integer, format: int64}
        priceMin: {type: number, description: The lowest price that can be charged.}
        priceMax: {type: number}
        priceStep: {type: number, description: Every price is a multiple of it.}
        titleLengthMax: {type: integer, description: Characters.}
        passwordLengthMin: {type: integer, description: Characters.}
        passwordLengthMax: {type: integer, description: Characters.}
        pageLimitMax: {type: integer}
    UnsettledPayment:
      type: object
      required: [orderId, paymentId, paymentStatus, orderStatus, since, ageMs, amount, currency, userId,
                 ticketId]
      properties:
        orderId: {$ref: '#/components/schemas/Id'}
        paymentId: {$ref: '#/components/schemas/Id'}
        paymentStatus:
          type: string
          enum: [started, declined, captured, refund_due, refunded, refund_refused, written_off]
        orderStatus: {type: string, enum: [created, 'awaiting:payment', complete, cancelled]}
        since: {type: string, format: date-time}
        ageMs: {type: integer, format: int64}
        amount: {type: number, description: The whole payment.}
        owed: {type: number, description: "What is owed to the buyer and not on its way, which the verdict `refunded` records as paid. Absent if it is 0."}
        currency: {type: string}
        userId: {type: string}
        ticketId: {$ref: '#/components/schemas/Id'}
        charge: {type: string, description: The gateway's name for the money.}
        test: {type: boolean, description: "Present if it was paid without real money, except in the sandbox of the course profile."}
        refundStatus: {$ref: '#/components/schemas/RefundStatus'}
        disputeStatus: {$ref: '#/components/schemas/DisputeStatus'}
        ticketStatus: {type: string, enum: [void, relisted, resold], description: Present once the buyer no longer has the ticket.}
    Stats:
      type: object
      required: [serverTime, figures, routes]
      properties:
        serverTime: {type: string, format: date-time}
        figures:
          type: array
          items:
            type: object
            required: [name, help, kind, labels, value]
            properties:
              name: {type: string}
              help: {type: string}
              kind: {type: string, enum: [gauge, counter, histogram]}
              labels: {type: object, additionalProperties: {type: string}}
              value: {type: [number, 'null'], description: Null when it is not a finite number.}
        routes:
          type: array
          items:
            type: object
            required: [method, route, requests, clientErrors, serverErrors, meanMs, p50Ms, p99Ms]
            properties:
              method: {type: string}
              route: {type: string}
              requests: {type: integer, format: int64}
              clientErrors: {type: integer, format: int64, description: 4xx answers.}
              serverErrors: {type: integer, format: int64, description: 5xx answers.}
              meanMs: {type: number}
              p50Ms: {type: number, description: Upper bound of the histogram bucket.}
              p99Ms: {type: number, description: Upper bound of the histogram bucket.}
    InitialState:
      type: object
      description: |
        Not an operation: the JSON in the page's script element with the id `initial-state`, so that
        the first view needs no request.
      required: [tickets, config, serverTime]
      properties:
        currentUser:
          description: >-
            The signed-in user. If absent, the server could not determine it and the client must
            request it.
          oneOf:
            - {$ref: '#/components/schemas/CurrentUser'}
            - {type: 'null'}
        tickets:
          description: 'The first page of `GET /api/tickets?limit=24&sort=-created`, on the pages that list tickets; null: ask for it.'
          oneOf:
            - type: object
              required: [rows, next]
              properties:
                rows:
                  type: array
                  items: {$ref: '#/components/schemas/Ticket'}
                next:
                  type: [string, 'null']
                  description: The cursor for `after`, when there may be more.
            - {type: 'null'}
        shows:
          description: On the home page, enough of `GET /api/shows` for the first posters, with empty descriptions.
          type: array
          items: {$ref: '#/components/schemas/Show'}
        show: {$ref: '#/components/schemas/Show', description: On the page of a show.}
        production: {$ref: '#/components/schemas/Production', description: On the page of a production.}
        config: {$ref: '#/components/schemas/Config'}
        shop: {$ref: '#/components/schemas/Shop'}
        serverTime: {type: string, format: date-time}
