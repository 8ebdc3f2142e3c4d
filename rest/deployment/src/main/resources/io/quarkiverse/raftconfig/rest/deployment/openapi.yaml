# The HTTP API. ApiDocument adds it to the OpenAPI document of an application that has quarkus-smallrye-openapi.
#
# The names of operations, components and tags begin with the name of this extension, to avoid conflicts with those of the
# application. docs/reference/http-api.md is generated from this file: see docs/contributing/running-tests.md.
openapi: 3.1.0
info:
  title: Quarkus Raft Config
  version: v1
  license: {name: Apache License 2.0, identifier: Apache-2.0}
  description: >-
    A client that follows the documentation of the previous release keeps working, unless the upgrade guide has a step for it. What any release
    has exported or backed up can still be imported or restored. A release may add paths, optional parameters, response fields, events and
    problem types. So clients must ignore unknown fields and events, and handle an unknown problem by its status.


    During a rolling update, a node of the previous release lacks what this release has added. It rejects new paths and parameters, and its
    responses lack new fields. An instance of that release makes fewer checks, and reports less about itself.


    `If-Match` and `If-None-Match` accept lists of ETags; a write uses the newest one. They also accept ETags that a compressing proxy
    has changed: `W/"42"`, `"42-gzip"`.


    With `quarkus.raft-config.rest.security=required`, the default in production, callers authenticate as in the rest of the
    application. They need the right `read` for each property that a response shows or a request compares, `write` for each property
    that a request can change, `own` for the tokens, the webhooks and the retirement of an application, and `admin` to change members and log
    levels, for other cluster operations and backups. A team can get the right for its own log levels. To read the
    status, the members or the schema, any one of these rights is enough.


    In an embedded store, a name without a profile means the property that its application reads: an own property wins against the shared one.
    With the header `Prefer: names=stored`, each name means itself.


    Browsers can change something only from pages of the same server, and from origins that `quarkus.http.cors.origins` allows.
# The path is configurable. How callers authenticate is up to the application.
servers:
  - url: /raft-config/v1
security: [{}]
tags:
  - name: "Raft Config: properties"
    description: Read and change the replicated properties.
  - name: "Raft Config: history"
    description: See who changed what, when and why; compare revisions; roll back.
  - name: "Raft Config: files"
    description: Export properties to a file, and import them.
  - name: "Raft Config: applications without the extension"
    description: Read properties with a client of Spring Cloud Config, in Spring Boot or other frameworks.
  - name: "Raft Config: tokens"
    description: Let an application follow with its own and the shared properties only.
  - name: "Raft Config: webhooks"
    description: Send changes, proposals and failed starts to a chat or to a program.
  - name: "Raft Config: nodes"
    description: Show the status of a node and the members, and operate the cluster.
  - name: "Raft Config: backups"
    description: Back up the whole state, and restore it into a new cluster.

paths:
  /properties:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigListProperties
      summary: List properties by name
      description: >-
        All pages of one list show the same revision, even if properties change in the meantime. To get the next page, follow `Link`,
        or send `next` as `after`. The ETag is the revision of the store.
      parameters:
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigPrefix'
        - $ref: '#/components/parameters/RaftConfigLimit'
        - $ref: '#/components/parameters/RaftConfigAfter'
        - $ref: '#/components/parameters/RaftConfigRevision'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
        - $ref: '#/components/parameters/RaftConfigSeen'
      responses:
        '200':
          description: A page of properties.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigStoreTag'}
            Link: {$ref: '#/components/headers/RaftConfigLink'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigPropertyList'}}
        '304': {$ref: '#/components/responses/RaftConfigNotModified'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '410': {$ref: '#/components/responses/RaftConfigRevisionCompacted'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/properties?prefix=shop.&limit=10"
    patch:
      tags: ["Raft Config: properties"]
      operationId: raftConfigPatchProperties
      summary: Set and remove several properties
      description: >-
        A merge patch (RFC 7396): a string sets a property, `null` removes it. All changes are made as one revision, or none is. With
        `If-Match`, only if the store is at that revision; with `application`, only if that application has not changed since.
      parameters:
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigSecret'
        - $ref: '#/components/parameters/RaftConfigAt'
        - $ref: '#/components/parameters/RaftConfigUntil'
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigAwait'
        - $ref: '#/components/parameters/RaftConfigTrial'
        - $ref: '#/components/parameters/RaftConfigLeaveOut'
        - $ref: '#/components/parameters/RaftConfigUnjudged'
        - $ref: '#/components/parameters/RaftConfigFailures'
        - $ref: '#/components/parameters/RaftConfigRefusals'
        - $ref: '#/components/parameters/RaftConfigLatency'
        - $ref: '#/components/parameters/RaftConfigErrors'
        - $ref: '#/components/parameters/RaftConfigUnknown'
        - $ref: '#/components/parameters/RaftConfigBroken'
        - $ref: '#/components/parameters/RaftConfigIfUnchecked'
        - $ref: '#/components/parameters/RaftConfigUnreadable'
        - $ref: '#/components/parameters/RaftConfigApproval'
        - $ref: '#/components/parameters/RaftConfigComment'
        - $ref: '#/components/parameters/RaftConfigTimeout'
        - $ref: '#/components/parameters/RaftConfigStoreSeen'
        - $ref: '#/components/parameters/RaftConfigIdempotencyKey'
      requestBody:
        required: true
        content:
          application/merge-patch+json:
            schema: {$ref: '#/components/schemas/RaftConfigPatch'}
      responses:
        '200':
          description: Done, or with `dryRun` only checked.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigStoreTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigPatched'}}
            text/event-stream: {schema: {type: string}}
        '202':
          description: >-
            Planned with `at`. Nothing has changed yet; the response shows what will be. If a second person must approve the change, it
            has only `proposal`, as in `GET /proposals`.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigPatched'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RaftConfigRefused'}
        '428': {$ref: '#/components/responses/RaftConfigPreconditionRequired'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X PATCH -H 'Content-Type: application/merge-patch+json' "$API/properties" \
                -d '{"shop.discount-percent": "20", "shop.greeting": "Good morning", "shop.banner": null}'

  /properties/{name}:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigGetProperty
      summary: Read one property
      description: >-
        Returns JSON, which includes who changed the property last, when and why; or, with `Accept: text/plain`, only the value. The
        ETag is the revision of the last change; that of the text begins with a zero, such as `"042"`. Secrets have `"value": null` and
        `"masked": true`.
      parameters:
        - $ref: '#/components/parameters/RaftConfigName'
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigRevision'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
        - $ref: '#/components/parameters/RaftConfigSeen'
      responses:
        '200':
          description: The property.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigPropertyTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigProperty'}}
            text/plain: {schema: {type: string}}
        '304': {$ref: '#/components/responses/RaftConfigNotModified'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '410': {$ref: '#/components/responses/RaftConfigRevisionCompacted'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl "$API/properties/shop.discount-percent"
            curl -H 'Accept: text/plain' "$API/properties/shop.discount-percent?consistency=local"
    put:
      tags: ["Raft Config: properties"]
      operationId: raftConfigPutProperty
      summary: Create or replace one property
      description: To replace an existing secret, send `If-Match`.
      parameters:
        - $ref: '#/components/parameters/RaftConfigName'
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigSecret'
        - $ref: '#/components/parameters/RaftConfigAt'
        - $ref: '#/components/parameters/RaftConfigUntil'
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigAwait'
        - $ref: '#/components/parameters/RaftConfigTrial'
        - $ref: '#/components/parameters/RaftConfigLeaveOut'
        - $ref: '#/components/parameters/RaftConfigUnjudged'
        - $ref: '#/components/parameters/RaftConfigFailures'
        - $ref: '#/components/parameters/RaftConfigRefusals'
        - $ref: '#/components/parameters/RaftConfigLatency'
        - $ref: '#/components/parameters/RaftConfigErrors'
        - $ref: '#/components/parameters/RaftConfigUnknown'
        - $ref: '#/components/parameters/RaftConfigBroken'
        - $ref: '#/components/parameters/RaftConfigIfUnchecked'
        - $ref: '#/components/parameters/RaftConfigUnreadable'
        - $ref: '#/components/parameters/RaftConfigApproval'
        - $ref: '#/components/parameters/RaftConfigComment'
        - $ref: '#/components/parameters/RaftConfigTimeout'
        - $ref: '#/components/parameters/RaftConfigIfMatch'
        - $ref: '#/components/parameters/RaftConfigIfNoneMatch'
        - $ref: '#/components/parameters/RaftConfigIdempotencyKey'
      requestBody:
        description: The value as text, in UTF-8 unless `Content-Type` names another charset; or JSON with the value and a comment.
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/RaftConfigPut'}}
          text/plain: {schema: {type: string}}
      responses:
        '200':
          description: Replaced, or with `dryRun` only checked.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigPropertyTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigProperty'}}
            text/event-stream: {schema: {type: string}}
        '201':
          description: Created.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigPropertyTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigProperty'}}
        '202':
          description: >-
            Planned with `at`. Nothing has changed yet; the response shows what will be. If a second person must approve the change, it
            has only `proposal`, as in `GET /proposals`.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigProperty'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RaftConfigRefused'}
        '428': {$ref: '#/components/responses/RaftConfigPreconditionRequired'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X PUT -H 'Content-Type: text/plain' -d 20 "$API/properties/shop.discount-percent"
            curl -X PUT -H 'Content-Type: application/json' -H 'Idempotency-Key: order-4711' \
                -d '{"value": "30", "comment": "winter sale"}' "$API/properties/shop.discount-percent"
    delete:
      tags: ["Raft Config: properties"]
      operationId: raftConfigDeleteProperty
      summary: Remove one property
      description: The application then uses the value that it was deployed with.
      parameters:
        - $ref: '#/components/parameters/RaftConfigName'
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigAt'
        - $ref: '#/components/parameters/RaftConfigUntil'
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigAwait'
        - $ref: '#/components/parameters/RaftConfigTrial'
        - $ref: '#/components/parameters/RaftConfigLeaveOut'
        - $ref: '#/components/parameters/RaftConfigUnjudged'
        - $ref: '#/components/parameters/RaftConfigFailures'
        - $ref: '#/components/parameters/RaftConfigRefusals'
        - $ref: '#/components/parameters/RaftConfigLatency'
        - $ref: '#/components/parameters/RaftConfigErrors'
        - $ref: '#/components/parameters/RaftConfigUnknown'
        - $ref: '#/components/parameters/RaftConfigBroken'
        - $ref: '#/components/parameters/RaftConfigIfUnchecked'
        - $ref: '#/components/parameters/RaftConfigUnreadable'
        - $ref: '#/components/parameters/RaftConfigApproval'
        - $ref: '#/components/parameters/RaftConfigComment'
        - $ref: '#/components/parameters/RaftConfigTimeout'
        - $ref: '#/components/parameters/RaftConfigIfMatch'
        - $ref: '#/components/parameters/RaftConfigIdempotencyKey'
      responses:
        '200':
          description: 'Removed, or with `dryRun` only checked.'
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigRemoval'}}
            text/event-stream: {schema: {type: string}}
        '202':
          description: >-
            Planned with `at`. Nothing has changed yet; the response shows what will be. If a second person must approve the change, it
            has only `proposal`, as in `GET /proposals`.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigRemoval'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '422': {$ref: '#/components/responses/RaftConfigRefused'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: curl -X DELETE "$API/properties/shop.discount-percent"

  /watch:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigWatch
      summary: Watch properties
      description: >-
        Returns a stream of server-sent events. `snapshot` has all properties with the prefix; it is left out if the client sends a
        revision to continue from. `change` follows for each transaction, in order and without gaps. `bookmark` reports every 15
        seconds up to which revision everything was sent. `reset` ends the stream if the next changes are no longer kept, or the cluster
        does not have the revision to continue from, because it was restored. The id of an event is a revision: send it to continue, on
        any node.
      parameters:
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - name: from
          in: query
          description: Send the changes after this revision, without a snapshot. 0 sends all changes.
          schema: {type: integer, format: int64, minimum: 0}
        - name: clusterId
          in: query
          description: >-
            The cluster that the revision to continue from belongs to, as in `snapshot` or `GET /status`. If another cluster has replaced
            it, the stream has only a `reset`.
          schema: {type: string, pattern: '^[0-9a-f]{32}$'}
        - name: Last-Event-ID
          in: header
          description: Like `from`, and takes precedence. Browsers send it when they reconnect.
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/RaftConfigPrefix'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The event stream.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            text/event-stream: {schema: {type: string}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl -N "$API/watch?prefix=shop."

  /plans:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigPlans
      summary: List planned changes
      description: Lists what begins or ends by itself, by time, and what the leader has dropped. See the parameters `at` and `until` of writes.
      parameters:
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigPrefix'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The planned changes.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigPlans'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/plans?prefix=shop."

  /plans/{name}:
    delete:
      tags: ["Raft Config: properties"]
      operationId: raftConfigCancelPlan
      summary: Cancel what is planned for a property
      description: The property keeps its present value.
      parameters:
        - $ref: '#/components/parameters/RaftConfigName'
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigApproval'
        - $ref: '#/components/parameters/RaftConfigComment'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: Cancelled. The response shows what was planned.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigPlanned'}}
        '202': {$ref: '#/components/responses/RaftConfigProposed'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: curl -X DELETE "$API/plans/shop.discount-percent"

  /proposals:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigProposals
      summary: List changes that wait for approval
      description: >-
        Lists the newest proposal first, if the caller may read all of its properties. A write of properties in `names.approval` makes one.
      parameters:
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigPrefix'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The proposals.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigProposals'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/proposals"

  /proposals/{revision}:
    delete:
      tags: ["Raft Config: properties"]
      operationId: raftConfigEndProposal
      summary: Withdraw or reject a proposal
      description: Its author withdraws it. Others who may write its properties reject it, with `comment`.
      parameters:
        - $ref: '#/components/parameters/RaftConfigProposal'
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigComment'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: Removed. The response shows what was proposed.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigProposed'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: curl -X DELETE "$API/proposals/42?comment=Too%20early"

  /proposals/{revision}/approval:
    post:
      tags: ["Raft Config: properties"]
      operationId: raftConfigApprove
      summary: Approve a proposal
      description: >-
        Makes its changes. The caller needs the right to write all of its properties, and a role of `rights.approve` if that is set, and
        must not be its author. The content of a proposal never changes: if it was replaced, or one of its properties has changed since,
        the response is 412. The trial of a proposal with `trial` begins now, with the responses and events of a write with a trial.
        A dry run has no trial.
      parameters:
        - $ref: '#/components/parameters/RaftConfigProposal'
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigAwait'
        - $ref: '#/components/parameters/RaftConfigLeaveOut'
        - $ref: '#/components/parameters/RaftConfigUnjudged'
        - $ref: '#/components/parameters/RaftConfigFailures'
        - $ref: '#/components/parameters/RaftConfigRefusals'
        - $ref: '#/components/parameters/RaftConfigLatency'
        - $ref: '#/components/parameters/RaftConfigErrors'
        - $ref: '#/components/parameters/RaftConfigIfUnchecked'
        - $ref: '#/components/parameters/RaftConfigBroken'
        - $ref: '#/components/parameters/RaftConfigUnreadable'
        - $ref: '#/components/parameters/RaftConfigTimeout'
        - $ref: '#/components/parameters/RaftConfigStoreSeen'
        - $ref: '#/components/parameters/RaftConfigIdempotencyKey'
      responses:
        '200':
          description: Done.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigStoreTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigPatched'}}
            text/event-stream: {schema: {type: string}}
        '202':
          description: Approved and planned. Nothing has changed yet; the response shows what will be.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigPatched'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '422': {$ref: '#/components/responses/RaftConfigRefused'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: curl -X POST "$API/proposals/42/approval"

  /properties/{name}/history:
    get:
      tags: ["Raft Config: history"]
      operationId: raftConfigPropertyHistory
      summary: Show the history of one property
      description: Lists the newest revision first, also of a removed property. For a secret it shows the changes, but no values.
      parameters:
        - $ref: '#/components/parameters/RaftConfigName'
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigLimit'
        - $ref: '#/components/parameters/RaftConfigAfter'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: A page of the history.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigPropertyHistory'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/properties/shop.discount-percent/history"

  /revisions:
    get:
      tags: ["Raft Config: history"]
      operationId: raftConfigRevisions
      summary: List revisions
      description: Lists the newest first. With `prefix`, only changes to names that begin with it.
      parameters:
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - name: contains
          in: query
          description: Only changes to names that have this part after `prefix`, in upper or lower case.
          schema: {type: string}
        - name: by
          in: query
          description: Only changes by users whose name has this part, in upper or lower case.
          schema: {type: string}
        - name: since
          in: query
          description: Only changes from this time on.
          schema: {type: string, format: date-time, examples: ['2026-12-21T00:00:00Z']}
        - name: until
          in: query
          description: Only changes before this time.
          schema: {type: string, format: date-time, examples: ['2026-12-28T00:00:00Z']}
        - $ref: '#/components/parameters/RaftConfigPrefix'
        - $ref: '#/components/parameters/RaftConfigLimit'
        - $ref: '#/components/parameters/RaftConfigAfter'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: A page of revisions.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigRevisions'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/revisions?prefix=shop.&by=alice&limit=10"

  /revisions/{revision}:
    get:
      tags: ["Raft Config: history"]
      operationId: raftConfigRevision
      summary: Show one revision
      parameters:
        - name: revision
          in: path
          required: true
          description: The number of the revision.
          schema: {type: integer, format: int64, minimum: 1}
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigPrefix'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The revision.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigRevisionMade'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '410': {$ref: '#/components/responses/RaftConfigRevisionCompacted'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/revisions/42"

  /diff:
    get:
      tags: ["Raft Config: history"]
      operationId: raftConfigDiff
      summary: Compare two revisions
      parameters:
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - name: from
          in: query
          required: true
          description: The first revision; 0 is the empty store.
          schema: {type: integer, format: int64, minimum: 0}
        - name: to
          in: query
          description: The second revision; the default is the newest. It may be older than `from`.
          schema: {type: integer, format: int64, minimum: 0}
        - $ref: '#/components/parameters/RaftConfigPrefix'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The differences.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigDiff'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '410': {$ref: '#/components/responses/RaftConfigRevisionCompacted'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/diff?from=40&to=42&prefix=shop."

  /rollbacks:
    post:
      tags: ["Raft Config: history"]
      operationId: raftConfigRollBack
      summary: Roll back to an older revision
      description: >-
        Restores all properties, or those with a prefix, as a new revision. To restore the value of a secret, send `If-Match`.
      parameters:
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigApproval'
        - $ref: '#/components/parameters/RaftConfigComment'
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigAwait'
        - $ref: '#/components/parameters/RaftConfigIfUnchecked'
        - $ref: '#/components/parameters/RaftConfigUnreadable'
        - $ref: '#/components/parameters/RaftConfigTimeout'
        - $ref: '#/components/parameters/RaftConfigStoreSeen'
        - $ref: '#/components/parameters/RaftConfigIdempotencyKey'
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/RaftConfigRollback'}}
      responses:
        '200':
          description: 'Only checked (`dryRun`), or nothing differed.'
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigRolledBack'}}
        '201':
          description: Rolled back.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigStoreTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigRolledBack'}}
        '202': {$ref: '#/components/responses/RaftConfigProposed'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '410': {$ref: '#/components/responses/RaftConfigRevisionCompacted'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RaftConfigRefused'}
        '428': {$ref: '#/components/responses/RaftConfigPreconditionRequired'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X POST -H 'Content-Type: application/json' -d '{"toRevision": 40, "prefix": "shop."}' "$API/rollbacks"

  /undos:
    post:
      tags: ["Raft Config: history"]
      operationId: raftConfigUndo
      summary: Undo one revision
      description: >-
        Takes back the changes of one revision, with its secrets and plans, as a new revision. Later revisions stay. It takes back
        all of the revision or nothing: 409 means that one of its properties was changed again, or is outside of `application` or of
        the caller's rights. Only `prefix` chooses a part. It needs the right to write each property, but no `If-Match`.
      parameters:
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigApproval'
        - $ref: '#/components/parameters/RaftConfigComment'
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigAwait'
        - $ref: '#/components/parameters/RaftConfigTrial'
        - $ref: '#/components/parameters/RaftConfigLeaveOut'
        - $ref: '#/components/parameters/RaftConfigUnjudged'
        - $ref: '#/components/parameters/RaftConfigFailures'
        - $ref: '#/components/parameters/RaftConfigRefusals'
        - $ref: '#/components/parameters/RaftConfigLatency'
        - $ref: '#/components/parameters/RaftConfigErrors'
        - $ref: '#/components/parameters/RaftConfigIfUnchecked'
        - $ref: '#/components/parameters/RaftConfigUnreadable'
        - $ref: '#/components/parameters/RaftConfigTimeout'
        - $ref: '#/components/parameters/RaftConfigStoreSeen'
        - $ref: '#/components/parameters/RaftConfigIdempotencyKey'
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/RaftConfigUndo'}}
      responses:
        '200':
          description: Only checked (`dryRun`), or the events of a trial.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigUndone'}}
            text/event-stream: {schema: {type: string}}
        '201':
          description: Undone.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigStoreTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigUndone'}}
        '202': {$ref: '#/components/responses/RaftConfigProposed'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '410': {$ref: '#/components/responses/RaftConfigRevisionCompacted'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RaftConfigRefused'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X POST -H 'Content-Type: application/json' -d '{"revision": 42}' "$API/undos"

  /transactions:
    post:
      tags: ["Raft Config: properties"]
      operationId: raftConfigTransact
      summary: Change properties depending on a comparison
      description: >-
        If all conditions in `compare` hold, the changes in `success` are made, otherwise those in `failure`; as one revision, or none
        of them. Both cases return 200. To take a revision back, use `POST /undos`.
      parameters:
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigSecret'
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigAwait'
        - $ref: '#/components/parameters/RaftConfigTrial'
        - $ref: '#/components/parameters/RaftConfigLeaveOut'
        - $ref: '#/components/parameters/RaftConfigUnjudged'
        - $ref: '#/components/parameters/RaftConfigFailures'
        - $ref: '#/components/parameters/RaftConfigRefusals'
        - $ref: '#/components/parameters/RaftConfigLatency'
        - $ref: '#/components/parameters/RaftConfigErrors'
        - $ref: '#/components/parameters/RaftConfigUnknown'
        - $ref: '#/components/parameters/RaftConfigBroken'
        - $ref: '#/components/parameters/RaftConfigIfUnchecked'
        - $ref: '#/components/parameters/RaftConfigUnreadable'
        - $ref: '#/components/parameters/RaftConfigApproval'
        - $ref: '#/components/parameters/RaftConfigComment'
        - $ref: '#/components/parameters/RaftConfigTimeout'
        - $ref: '#/components/parameters/RaftConfigStoreSeen'
        - $ref: '#/components/parameters/RaftConfigIdempotencyKey'
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/RaftConfigTransaction'}}
      responses:
        '200':
          description: Done, or with `dryRun` only checked. `succeeded` shows which changes were made.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigStoreTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigTransacted'}}
            text/event-stream: {schema: {type: string}}
        '202': {$ref: '#/components/responses/RaftConfigProposed'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RaftConfigRefused'}
        '428': {$ref: '#/components/responses/RaftConfigPreconditionRequired'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X POST -H 'Content-Type: application/json' "$API/transactions" \
                -d '{"compare": [{"name": "shop.open", "value": "true"}], "success": [{"name": "shop.banner", "value": "Sale"}]}'

  /export:
    get:
      tags: ["Raft Config: files"]
      operationId: raftConfigExport
      summary: Export properties to a file
      description: >-
        Secrets are exported without their values. The ETag is the revision of the store. Quarkus reads the same names and values from
        the file if it is saved as `config/application.yaml` or `config/application.properties`.
      parameters:
        - name: application
          in: query
          description: >-
            Only the own properties of this application, without its name: `%orders.x` is exported as `x`. `prefix` applies to the
            names in the file.
          schema: {type: string, pattern: '^[A-Za-z0-9_-]{1,63}$'}
        - $ref: '#/components/parameters/RaftConfigFormat'
        - $ref: '#/components/parameters/RaftConfigPrefix'
        - $ref: '#/components/parameters/RaftConfigRevision'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The file.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigStoreTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            text/plain: {schema: {type: string}}
            application/yaml: {schema: {type: string}}
            application/json: {schema: {type: object}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '410': {$ref: '#/components/responses/RaftConfigRevisionCompacted'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/export?format=yaml&prefix=shop."

  /import:
    post:
      tags: ["Raft Config: files"]
      operationId: raftConfigImport
      summary: Import properties from a file
      description: >-
        Writes the differences as one revision, or nothing. YAML and `.properties` files are read as Quarkus reads them. A list in the
        file replaces the whole list. Secrets that are missing from the file, or have no value or an empty one there, are kept. A
        file is rejected if it is not configuration, such as an error response, or if it has no value that can be imported, unless it
        is `{}`. The encoding is that of the byte order mark, else that of `Content-Type`, else UTF-8. If `Accept` has only
        `text/plain`, the response is plain text, also if the file is rejected. With `source`, the header `Prefer` takes two values.
        With `exported=42`, the file is an edited export of that revision, so earlier changes are no drift. With `intent=add`, names
        for which the application gets a shared value are rejected, and removals by an undo or a rollback are no drift.
      parameters:
        - name: mode
          in: query
          description: 'What happens to properties that the file does not have: `merge` keeps them, `replace` removes them.'
          schema: {type: string, enum: [merge, replace], default: merge}
        - name: replaceProfiles
          in: query
          description: >-
            Limits `mode=replace` to the properties without a profile, and those of these profiles, separated by commas. Send it if
            the file comes from a login that can read only some applications.
          schema: {type: string}
        - name: skip
          in: query
          description: >-
            With `refused`, properties that can't be stored are left out and listed in `skipped`: protected names, invalid or too
            large names and values, values that the application could not use or that another tool has encrypted, and new values
            that must be tried first; and with them the rest of their element of a list or map. So are the objects in a manifest that
            are not ConfigMaps. Without it, they cause the import to be rejected.
          schema: {type: string, enum: [refused]}
        - name: prefix
          in: query
          description: >-
            Changes only the properties below this, such as `shop.`, so `mode=replace` needs only the right for them. Other names in the
            file can't be stored. As for rights, `shop` does not cover `shopping.x` or `%prod.shop.x`.
          schema: {type: string, maxLength: 255}
        - name: application
          in: query
          description: >-
            Stores the file as the own properties of this application: `x` as `%orders.x`. The import changes no others, and needs
            only the right for them. `prefix` applies to the names in the file. The response has the stored names.
            It can't be `prod`, `dev` or `test`.
          schema: {type: string, pattern: '^[A-Za-z0-9_-]{1,63}$'}
        - name: profile
          in: query
          description: >-
            The profiles whose values in the file replace those without a profile, separated by commas. The last one wins, and the name
            of the `application` wins against all. Values of other profiles are ignored. With `application`, the default is `prod`, and the
            response is 400 if running instances read other values from the file. With neither parameter, names keep their profiles.
            Only an embedded store accepts this parameter alone.
          schema: {type: string, maxLength: 255}
        - name: source
          in: query
          description: >-
            Where the file comes from, such as a repository and a path, without spaces. Use the same source for all versions of the file.
            The history shows it before the `comment`, which is then limited to 600 characters. See `drift`.
          schema: {type: string, maxLength: 200}
        - name: commit
          in: query
          description: The version of the file, for the history; only with `source`.
          schema: {type: string, maxLength: 100}
        - name: drift
          in: query
          description: >-
            What happens if the import would change properties that the deployment of a running application overrides. With `source`, this
            also covers those that were last written, removed or planned by somebody else. `reject` fails with 409, also in a dry run; `keep` imports the rest of the file; `overwrite` imports all.
            The response lists these properties in `drift`.
          schema: {type: string, enum: [reject, keep, overwrite], default: reject}
        - name: unused
          in: query
          description: >-
            With `reject`, the import fails with 422 if it gives a new value to a name that no running application uses,
            or if the node can't find that out.
          schema: {type: string, enum: [reject]}
        - name: secrets
          in: query
          description: >-
            With `missing`, secrets that the store has are kept, except in a list that changes. If the file has a value for a kept secret,
            such as `db.password`, a change of another property below `db.` is rejected. Without `missing`, each secret with a value is
            written, because secrets are never compared.
          schema: {type: string, enum: [missing]}
        - name: passwords
          in: query
          description: >-
            Whether the values that contain a password, such as `postgres://ann:pw@db`, are stored as secrets. Without it, such a value
            is rejected, unless its name is secret or the store already has this value.
          schema: {type: string, enum: [secret, readable]}
        - name: logLevels
          in: query
          description: With `keep`, log levels are neither written nor removed, nor are properties to which settings of logging refer.
          schema: {type: string, enum: [keep]}
        - name: maxRemovals
          in: query
          description: The import is rejected with 422 if it would remove more properties than this.
          schema: {type: integer, minimum: 0}
        - name: If-Match
          in: header
          required: true
          description: >-
            The ETag of the `GET /properties` or `GET /export` that the file is based on; or `*` for any state, but not together with
            `Idempotency-Key`. With `application` or `prefix`, only later changes of those names conflict with the import.
          schema: {type: string, examples: ['"42"']}
        - name: format
          in: query
          description: >-
            The file format; by default that of `Content-Type`. `flagd` is a file of feature flags in JSON or YAML, with one property
            below `flags.` for each flag. `env` is a `.env` file. Its variables, like those in a ConfigMap, are stored under the names
            of the properties that they would set in the running applications.
          schema: {type: string, enum: [properties, yaml, json, flagd, env], default: properties}
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigAwait'
        - $ref: '#/components/parameters/RaftConfigTrial'
        - $ref: '#/components/parameters/RaftConfigLeaveOut'
        - $ref: '#/components/parameters/RaftConfigUnjudged'
        - $ref: '#/components/parameters/RaftConfigFailures'
        - $ref: '#/components/parameters/RaftConfigRefusals'
        - $ref: '#/components/parameters/RaftConfigLatency'
        - $ref: '#/components/parameters/RaftConfigErrors'
        - $ref: '#/components/parameters/RaftConfigUnknown'
        - $ref: '#/components/parameters/RaftConfigBroken'
        - $ref: '#/components/parameters/RaftConfigIfUnchecked'
        - $ref: '#/components/parameters/RaftConfigUnreadable'
        - $ref: '#/components/parameters/RaftConfigApproval'
        - $ref: '#/components/parameters/RaftConfigComment'
        - $ref: '#/components/parameters/RaftConfigTimeout'
        - $ref: '#/components/parameters/RaftConfigIdempotencyKey'
      requestBody:
        required: true
        content:
          text/plain: {schema: {type: string}}
          application/yaml: {schema: {type: string}}
          application/json: {schema: {type: object}}
      responses:
        '200':
          description: Done, or with `dryRun` only checked.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigStoreTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigImported'}}
            text/plain: {schema: {type: string}}
            text/event-stream: {schema: {type: string}}
        '202': {$ref: '#/components/responses/RaftConfigProposed'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RaftConfigRefused'}
        '428': {$ref: '#/components/responses/RaftConfigPreconditionRequired'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X POST -H 'If-Match: "42"' -H 'Content-Type: application/yaml' --data-binary @shop.yaml "$API/import?format=yaml&dryRun=true"

  /spring/{application}/{profiles}:
    get:
      tags: ["Raft Config: applications without the extension"]
      operationId: raftConfigSpring
      summary: Read properties as from a configuration server of Spring
      description: >-
        Clients send this request themselves. Give them the address of this API, followed by `/spring`, as their server. The caller needs
        the right to read all properties, or the role of a team, which gets the shared properties and those of its application. Secrets
        are left out. Without a leader, the response has the last known values of this node.


        With the `Accept` of Spring Boot, `application/vnd.spring-cloud.config-server.v2+json`, the keys of maps are as Spring reads them:
        `fees[a.b]` for `fees."a.b"`. Each source has its lists whole, and numbered from 0. If a value contains `#{`, which Spring can run
        as code, the response is 409, unless the request has the header `Prefer: expressions=allow`. With `application/json`, names are as they are
        stored, and `$$` and `\$` have the backslashes that Quarkus removes again. A request for a file, such as
        `orders-prod.yml`, returns 404.
      parameters:
        - $ref: '#/components/parameters/RaftConfigApplication'
        - $ref: '#/components/parameters/RaftConfigProfiles'
      responses:
        '200': {$ref: '#/components/responses/RaftConfigForSpring'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/spring/orders/prod"

  /spring/{application}/{profiles}/{label}:
    get:
      tags: ["Raft Config: applications without the extension"]
      operationId: raftConfigSpringBelow
      summary: Read properties with a prefix as from a configuration server of Spring
      description: >-
        Returns only the names that begin with the label. The caller needs the right to read all names with this prefix, also with
        the profiles in front, such as `%prod.orders.`. The role of a team is enough for the shared profiles and its application.
      parameters:
        - $ref: '#/components/parameters/RaftConfigApplication'
        - $ref: '#/components/parameters/RaftConfigProfiles'
        - $ref: '#/components/parameters/RaftConfigLabel'
      responses:
        '200': {$ref: '#/components/responses/RaftConfigForSpring'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/spring/orders/prod/orders."

  /spring-strict/{application}/{profiles}:
    get:
      tags: ["Raft Config: applications without the extension"]
      operationId: raftConfigSpringStrict
      summary: Read properties as a client of Spring, and fail if there are none
      description: >-
        As `/spring`, but the response is 404 if the store is empty.
      parameters:
        - $ref: '#/components/parameters/RaftConfigApplication'
        - $ref: '#/components/parameters/RaftConfigProfiles'
      responses:
        '200': {$ref: '#/components/responses/RaftConfigForSpring'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/spring-strict/orders/prod"

  /spring-strict/{application}/{profiles}/{label}:
    get:
      tags: ["Raft Config: applications without the extension"]
      operationId: raftConfigSpringStrictBelow
      summary: Read properties with a prefix as a client of Spring, and fail if there are none
      description: >-
        As `/spring`, but the response is 404 if a label, such as `main`, has no properties in any profile. Each label must end where a
        segment of the names does.
      parameters:
        - $ref: '#/components/parameters/RaftConfigApplication'
        - $ref: '#/components/parameters/RaftConfigProfiles'
        - $ref: '#/components/parameters/RaftConfigLabel'
      responses:
        '200': {$ref: '#/components/responses/RaftConfigForSpring'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/spring-strict/orders/prod/orders."

  /spring-current/{application}/{profiles}:
    get:
      tags: ["Raft Config: applications without the extension"]
      operationId: raftConfigSpringCurrent
      summary: Read only current properties as a client of Spring
      description: >-
        As `/spring-strict`, but the response is 503 unless a majority confirms within 2 seconds that the values are current.
      parameters:
        - $ref: '#/components/parameters/RaftConfigApplication'
        - $ref: '#/components/parameters/RaftConfigProfiles'
      responses:
        '200': {$ref: '#/components/responses/RaftConfigForSpring'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/spring-current/orders/prod"

  /spring-current/{application}/{profiles}/{label}:
    get:
      tags: ["Raft Config: applications without the extension"]
      operationId: raftConfigSpringCurrentBelow
      summary: Read only current properties with a prefix as a client of Spring
      description: >-
        As `/spring-strict`, but the response is 503 unless a majority confirms within 2 seconds that the values are current. Then the
        client asks its next address.
      parameters:
        - $ref: '#/components/parameters/RaftConfigApplication'
        - $ref: '#/components/parameters/RaftConfigProfiles'
        - $ref: '#/components/parameters/RaftConfigLabel'
      responses:
        '200': {$ref: '#/components/responses/RaftConfigForSpring'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/spring-current/orders/prod/orders."

  /status:
    get:
      tags: ["Raft Config: nodes"]
      operationId: raftConfigStatus
      summary: Show the status of this node
      description: >-
        Answers immediately from what this node knows, also without a leader. Values that only the leader knows are `null` on other
        nodes.
      responses:
        '200':
          description: The status.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigStatus'}}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigAuthenticationUnavailable'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/status"

  /nodes/{id}/status:
    get:
      tags: ["Raft Config: nodes"]
      operationId: raftConfigStatusOfNode
      summary: Show the status of any member
      description: >-
        Returns what `GET /status` returns on that node. Any node can be asked; it forwards the request, and waits for up to 2 seconds.
      parameters:
        - $ref: '#/components/parameters/RaftConfigMemberId'
      responses:
        '200':
          description: The status.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigStatus'}}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/nodes/a/status"

  /caller:
    get:
      tags: ["Raft Config: nodes"]
      operationId: raftConfigCaller
      summary: Show who the caller is and what they may do
      description: >-
        Needs no right, so that callers can find out which one they lack. Callers without any right get the response without the headers
        about the cluster.
      responses:
        '200':
          description: The caller.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigCaller'}}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigAuthenticationUnavailable'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/caller"

  /schema:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigSchema
      summary: Show what the application declares
      description: >-
        Lists the injection points and mappings of this build, with types and constraints. Values are checked against them before they
        are written. It also lists the names that code reads with `Config`, whose values are not checked. Builds with the same declarations have the same fingerprint, which `GET /status` shows too.
      responses:
        '200':
          description: The schema.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigSchema'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigAuthenticationUnavailable'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/schema"

  /nodes/{id}/effective:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigEffective
      summary: Show which properties an application uses
      description: >-
        For each replicated property, shows whether the application on that node uses it, which config source overrides it, or what has
        rejected it. `notStored` has the properties that the application declares and nobody has stored, with the value that it uses.
        With the prefix of an element of a map or list, such as `fees.new.`, it also has the parts that a new element can have.
        Expressions such as `${name}` are not expanded. Secrets are never shown, and values from the environment or from mounted files only to
        administrators. `quarkus.raft-config.console.other-values=false` hides the values of other sources. Any node can be asked;
        it forwards the request to the node.
      parameters:
        - $ref: '#/components/parameters/RaftConfigMemberId'
        - $ref: '#/components/parameters/RaftConfigOfApplication'
        - $ref: '#/components/parameters/RaftConfigPrefix'
        - $ref: '#/components/parameters/RaftConfigLimit'
        - $ref: '#/components/parameters/RaftConfigAfter'
      responses:
        '200':
          description: A page of properties, as they are on that node now.
          headers:
            Link: {$ref: '#/components/headers/RaftConfigLink'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigEffectiveList'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/nodes/a/effective?prefix=shop."

  /applications:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigApplications
      summary: List the running applications
      description: >-
        Lists each application on the members and their followers, if the caller may read its own properties, such as `%orders.`.
        Followers report a change within about two seconds, and a bean that has recovered by itself within 30. Send the request to a member.
        `failedStarts` lists the applications whose starts have failed since their last good one.
      responses:
        '200':
          description: The applications.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigApplications'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigAuthenticationUnavailable'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/applications"

  /applications/{application}:
    delete:
      tags: ["Raft Config: properties"]
      operationId: raftConfigRetireApplication
      summary: Retire an application
      description: >-
        Removes its properties, secrets, plans, proposals, tokens and webhooks in one revision. The history remains. It needs the right `own`. The
        response is 409 while an instance runs, and if a member does not answer. If one of its properties needs an approval, the whole
        retirement becomes a proposal.
      parameters:
        - $ref: '#/components/parameters/RaftConfigTokenApplication'
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigApproval'
        - $ref: '#/components/parameters/RaftConfigComment'
        - $ref: '#/components/parameters/RaftConfigStoreSeen'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: What was removed, or would be.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigStoreTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigRetired'}}
        '202': {$ref: '#/components/responses/RaftConfigProposed'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: curl -X DELETE "$API/applications/orders?dryRun=true"

  /restarts:
    post:
      tags: ["Raft Config: properties"]
      operationId: raftConfigRestart
      summary: Make one step of a restart
      description: >-
        Restarts the instances of one application that keep old values. Without `next`, the request changes nothing, and shows the
        instances. Send the `next` of each response with the following request, to any member, until `state` is not `running`. A request
        can be repeated, and a step takes about half a second. If the requests stop, so does the restart. It needs the right to write all
        properties of the application, or `admin` if the application is a store for others. 404 means that no instance runs. Jobs don't count.
      parameters:
        - name: application
          in: query
          description: The application to restart. An embedded store needs none.
          schema: {type: string}
        - $ref: '#/components/parameters/RaftConfigTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                revision: {type: integer, format: int64, minimum: 0, description: 'That the instances are to use; the current one by default. Ignored with `next`.'}
                acceptDowntime: {type: boolean, default: false, description: Allows the restart of a single instance or voter.}
                deadline: {type: string, pattern: '^[1-9][0-9]{0,3}[smh]$', default: 5m, description: 'How long an instance may take to come back, besides the 30 seconds of a good start.'}
                next: {type: string, description: From the previous response.}
      responses:
        '200':
          description: The state of the restart.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigRestartStep'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X POST -H 'Content-Type: application/json' -d '{}' "$API/restarts"

  /applications/{application}/instances:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigInstancesOfApplication
      summary: List the instances of one application
      description: >-
        Asks each instance for the version of the service, and runs its health checks. It takes up to five seconds, and needs no leader.
        It needs the right to read the own properties of the application. To watch all applications, use `notReady` of `GET /applications`,
        which runs no check.
      parameters:
        - $ref: '#/components/parameters/RaftConfigRunningApplication'
      responses:
        '200':
          description: The instances.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigInstances'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigAuthenticationUnavailable'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/applications/shop/instances"

  /applications/{application}/schema:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigSchemaOfApplication
      summary: Show what one application declares
      description: >-
        As `GET /schema`, from one of its instances. It needs the right to read the own properties of the application.
      parameters:
        - $ref: '#/components/parameters/RaftConfigRunningApplication'
        - $ref: '#/components/parameters/RaftConfigBuild'
      responses:
        '200':
          description: The schema.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigSchema'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigAuthenticationUnavailable'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/applications/shop/schema"

  /applications/{application}/effective:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigEffectiveOfApplication
      summary: Show which stored properties one application uses
      description: >-
        Lists its own and the shared properties that the caller may read, as one of its instances sees them. `prefix` applies to the name
        without its profile. The response names the config source that overrides a property, but never has the value of that source. It needs
        the right to read the own properties of the application.
      parameters:
        - $ref: '#/components/parameters/RaftConfigRunningApplication'
        - $ref: '#/components/parameters/RaftConfigBuild'
        - $ref: '#/components/parameters/RaftConfigPrefix'
        - $ref: '#/components/parameters/RaftConfigLimit'
        - $ref: '#/components/parameters/RaftConfigAfter'
      responses:
        '200':
          description: A page of properties.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigApplicationProperties'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigAuthenticationUnavailable'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/applications/shop/effective"

  /applications/{application}/standalone:
    get:
      tags: ["Raft Config: properties"]
      operationId: raftConfigStandaloneOfApplication
      summary: Get the properties with which an application leaves the store
      description: >-
        One of its instances tries these properties in place of the store, and reports what would differ. A secret is a reference to an
        environment variable. `raft-config export --standalone` writes them into a file. It needs the right to read the own properties of the
        application, and all shared ones that the application gets.
      parameters:
        - $ref: '#/components/parameters/RaftConfigRunningApplication'
        - $ref: '#/components/parameters/RaftConfigBuild'
      responses:
        '200':
          description: The properties. They replace the store only if there are no `differences`.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigStandalone'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/applications/shop/standalone"

  /applications/{application}/tokens:
    post:
      tags: ["Raft Config: tokens"]
      operationId: raftConfigCreateToken
      summary: Create a token for one application
      description: >-
        With this `follow-token`, the application gets its own and the shared properties, and nothing of other applications. Only this
        response has the token; the store can't show it again. With `Accept: text/plain`, the body is the token alone. The member
        needs `peer.secret` and `followers.port`.
      parameters:
        - $ref: '#/components/parameters/RaftConfigTokenApplication'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                profiles:
                  type: array
                  description: >-
                    All profiles with which the application runs, together up to 100 characters. The default is `["prod"]`. An owner can only
                    choose among `rights.applications.profiles`, and gets all of these by default if `prod` is not one of them.
                  minItems: 1
                  items: {type: string}
                comment: {type: string, description: What the token is for. The history shows it too.}
      responses:
        '201':
          description: The token was created.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigToken'}}
            text/plain: {schema: {type: string}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |-
            curl -X POST -H 'Content-Type: application/json' -d '{"profiles": ["prod"]}' "$API/applications/orders/tokens"
    get:
      tags: ["Raft Config: tokens"]
      operationId: raftConfigTokens
      summary: List the tokens of an application
      parameters:
        - $ref: '#/components/parameters/RaftConfigTokenApplication'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The tokens that were not withdrawn.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigTokens'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl "$API/applications/orders/tokens"

  /applications/{application}/tokens/{id}:
    delete:
      tags: ["Raft Config: tokens"]
      operationId: raftConfigWithdrawToken
      summary: Withdraw a token
      description: >-
        Each node closes the links of this token when it gets the revision. Running instances keep their values and log an error. New
        ones don't start. A rollback does not bring the token back.
      parameters:
        - $ref: '#/components/parameters/RaftConfigTokenApplication'
        - name: id
          in: path
          required: true
          description: The `id` of the token.
          schema: {type: string}
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The token was withdrawn.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json:
              schema:
                type: object
                required: [id, revision]
                properties:
                  id: {type: string}
                  revision: {type: integer, format: int64, description: The revision that has withdrawn it.}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
      x-codeSamples:
        - lang: Shell
          source: curl -X DELETE "$API/applications/orders/tokens/3fa9c1d2e07b55aa"

  /webhooks:
    post:
      tags: ["Raft Config: webhooks"]
      operationId: raftConfigAddWebhook
      summary: Add a webhook
      description: >-
        From now on, the leader sends the events of the application to this URL. Without `application`, it sends those of the whole
        store, which needs the right `admin`. The host must be in `webhooks.hosts`. The URL and the signing key are stored as secrets,
        and no later response has them. An application can have 10 webhooks.
      parameters:
        - $ref: '#/components/parameters/RaftConfigWebhookApplication'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [url]
              additionalProperties: false
              properties:
                url: {type: string, maxLength: 2000, description: Without a user name and without a fragment.}
                format:
                  type: string
                  enum: [standard, slack]
                  description: The default is `slack` for the host `hooks.slack.com`, and `standard` for all others.
                comment: {type: string, description: What the webhook is for.}
      responses:
        '201':
          description: The webhook was added.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigWebhook'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |-
            curl -H 'Content-Type: application/json' -d '{"url": "https://audit.example.com/events"}' "$API/webhooks?application=orders"
    get:
      tags: ["Raft Config: webhooks"]
      operationId: raftConfigWebhooks
      summary: List webhooks
      description: Without `application`, it lists all that the caller may manage. Any member asks the leader for their states.
      parameters:
        - $ref: '#/components/parameters/RaftConfigWebhookApplication'
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The webhooks.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json:
              schema:
                type: object
                required: [revision, webhooks]
                properties:
                  revision: {type: integer, format: int64, description: The revision of the store.}
                  webhooks: {type: array, description: The oldest first., items: {$ref: '#/components/schemas/RaftConfigWebhook'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: |-
            curl "$API/webhooks?application=orders"

  /webhooks/{id}:
    delete:
      tags: ["Raft Config: webhooks"]
      operationId: raftConfigRemoveWebhook
      summary: Remove a webhook
      description: The events that wait for it are not sent. A rollback does not bring it back.
      parameters:
        - $ref: '#/components/parameters/RaftConfigWebhookId'
        - $ref: '#/components/parameters/RaftConfigWebhookApplication'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The webhook was removed.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json:
              schema:
                type: object
                required: [id, revision]
                properties:
                  id: {type: string}
                  revision: {type: integer, format: int64, description: The revision that has removed it.}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
      x-codeSamples:
        - lang: Shell
          source: |-
            curl -X DELETE "$API/webhooks/3fa9c1d2e07b55aa"

  /webhooks/{id}/test:
    post:
      tags: ["Raft Config: webhooks"]
      operationId: raftConfigTestWebhook
      summary: Send a test event
      description: >-
        The leader sends the event `webhook.tested` once, and waits for three quarters of `timeout`, which is 20s here by default. If the endpoint accepts it, the
        webhook is turned on again, and the events that wait for it are sent at once.
      parameters:
        - $ref: '#/components/parameters/RaftConfigWebhookId'
        - $ref: '#/components/parameters/RaftConfigWebhookApplication'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The attempt was made. `result` says whether it has succeeded.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json:
              schema:
                type: object
                required: [id, result]
                properties:
                  id: {type: string}
                  result: {$ref: '#/components/schemas/RaftConfigWebhookResult'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: |-
            curl -X POST "$API/webhooks/3fa9c1d2e07b55aa/test"

  /webhooks/resume:
    post:
      tags: ["Raft Config: webhooks"]
      operationId: raftConfigResumeWebhooks
      summary: Resume the webhooks of a restored store
      description: >-
        After a restore or a recovery, all webhooks are paused, because the new store may be a rehearsal. This lets them send the events
        that come from now on. It is safe to repeat.
      parameters:
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: No webhook is paused any more.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json:
              schema:
                type: object
                required: [resumed]
                properties:
                  resumed: {type: array, description: The ids of those that were paused., items: {type: string}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |-
            curl -X POST "$API/webhooks/resume"

  /members:
    get:
      tags: ["Raft Config: nodes"]
      operationId: raftConfigMembers
      summary: List the members
      description: >-
        Returns the latest membership, with what this node knows of each member, and the committed membership. The ETag is the index
        of the committed one. Every change must send it as `If-Match`.
      responses:
        '200':
          description: The members.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigMembershipTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigMembers'}}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigAuthenticationUnavailable'}
      x-codeSamples:
        - lang: Shell
          source: curl -i "$API/members"
    put:
      tags: ["Raft Config: nodes"]
      operationId: raftConfigReplaceMembers
      summary: Replace all members
      description: >-
        Replaces any set of members by any other with joint consensus, while the cluster keeps working. Members that stay need no
        address.
      parameters:
        - $ref: '#/components/parameters/RaftConfigMembershipSeen'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/RaftConfigMembersWanted'}}
      responses:
        '200': {$ref: '#/components/responses/RaftConfigMembersChanged'}
        '202': {$ref: '#/components/responses/RaftConfigMembersChanging'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigMembershipConflict'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '428': {$ref: '#/components/responses/RaftConfigPreconditionRequired'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X PUT -H 'If-Match: "17"' -H 'Content-Type: application/json' "$API/members" \
                -d '{"members": [{"id": "a"}, {"id": "b"}, {"id": "d", "address": "10.0.0.4:7420"}]}'
    post:
      tags: ["Raft Config: nodes"]
      operationId: raftConfigPutMember
      summary: Add a member, or change its vote or address
      description: >-
        Also replaces a member that was restarted with an empty disk. The new member must be running, because the leader connects to
        it to read its storage id.
      parameters:
        - $ref: '#/components/parameters/RaftConfigMembershipSeen'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      requestBody:
        required: true
        content:
          application/json: {schema: {$ref: '#/components/schemas/RaftConfigMemberWanted'}}
      responses:
        '200': {$ref: '#/components/responses/RaftConfigMembersChanged'}
        '202': {$ref: '#/components/responses/RaftConfigMembersChanging'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigMembershipConflict'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '428': {$ref: '#/components/responses/RaftConfigPreconditionRequired'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X POST -H 'If-Match: "17"' -H 'Content-Type: application/json' "$API/members" \
                -d '{"id": "d", "address": "10.0.0.4:7420", "voter": true}'

  /members/{id}:
    delete:
      tags: ["Raft Config: nodes"]
      operationId: raftConfigRemoveMember
      summary: Remove a member
      parameters:
        - $ref: '#/components/parameters/RaftConfigMemberId'
        - $ref: '#/components/parameters/RaftConfigMembershipSeen'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200': {$ref: '#/components/responses/RaftConfigMembersChanged'}
        '202': {$ref: '#/components/responses/RaftConfigMembersChanging'}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigMembershipConflict'}
        '412': {$ref: '#/components/responses/RaftConfigRevisionMismatch'}
        '428': {$ref: '#/components/responses/RaftConfigPreconditionRequired'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X DELETE -H 'If-Match: "17"' "$API/members/c"

  /leader/transfer:
    post:
      tags: ["Raft Config: nodes"]
      operationId: raftConfigTransferLeadership
      summary: Transfer the leadership
      description: Makes the named voter the leader. Any node can be asked. Answers when the new leader is elected.
      parameters:
        - $ref: '#/components/parameters/RaftConfigTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [to]
              additionalProperties: false
              properties: {to: {$ref: '#/components/schemas/RaftConfigNodeId'}}
      responses:
        '200':
          description: Transferred.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json:
              schema:
                type: object
                required: [to]
                properties: {to: {$ref: '#/components/schemas/RaftConfigNodeId'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '404': {$ref: '#/components/responses/RaftConfigNotFound'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X POST -H 'Content-Type: application/json' -d '{"to": "b"}' "$API/leader/transfer"

  /snapshots:
    post:
      tags: ["Raft Config: nodes"]
      operationId: raftConfigTakeSnapshot
      summary: Take a snapshot of a member
      description: >-
        Takes a snapshot and removes the log entries before it. Each member takes its own snapshots. Any node forwards the request to the
        one that the body names.
      parameters:
        - $ref: '#/components/parameters/RaftConfigTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [nodeId]
              additionalProperties: false
              properties: {nodeId: {$ref: '#/components/schemas/RaftConfigNodeId'}}
      responses:
        '200':
          description: Taken.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json:
              schema:
                type: object
                required: [nodeId, snapshotIndex, snapshotTerm]
                properties:
                  nodeId: {$ref: '#/components/schemas/RaftConfigNodeId'}
                  snapshotIndex: {type: integer, format: int64, description: Index of the last entry in the snapshot.}
                  snapshotTerm: {type: integer, format: int64, description: Term of that entry.}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X POST -H 'Content-Type: application/json' -d '{"nodeId": "a"}' "$API/snapshots"

  /feature-level:
    put:
      tags: ["Raft Config: nodes"]
      operationId: raftConfigRaiseFeatureLevel
      summary: Raise the feature level of the cluster
      description: >-
        This is the last step of an update to a version with a new level, after all members run that version. Until then the nodes write formats
        that the earlier version can read, so the update can be reverted. Afterwards, nodes of the earlier version can't join. If a member is too old
        or can't be reached, the response is 409 and names it. A level can't be lowered. A store below level 9 raises itself to 9, without this request.
      parameters:
        - $ref: '#/components/parameters/RaftConfigTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [level]
              additionalProperties: false
              properties: {level: {type: integer, minimum: 1, description: 'The new level, at most `newestFeatureLevel` of the status.'}}
      responses:
        '200':
          description: The cluster has this level.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json:
              schema:
                type: object
                required: [featureLevel]
                properties: {featureLevel: {type: integer, description: The level of the cluster.}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X PUT -H 'Content-Type: application/json' -d '{"level": 9}' "$API/feature-level"

  /secrets/encrypt:
    post:
      tags: ["Raft Config: nodes"]
      operationId: raftConfigEncryptSecrets
      summary: Encrypt the stored secrets
      description: >-
        Run this once after `secrets.key` was set, and after each change of that key. It encrypts secrets that are in clear text or
        were encrypted with another key. Then all nodes drop their older history, log entries and snapshots, because these have the
        old values: watches restart with a snapshot, and earlier revisions can't be restored. If the key is not set, or a member does
        not have it, the response is 409 and says what to do. It is 422 if a running application reads a secret and lacks the key. It is
        safe to repeat.
      parameters:
        - $ref: '#/components/parameters/RaftConfigUnreadable'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false}
      responses:
        '200':
          description: All secrets are encrypted with `secrets.key`.
          headers:
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json:
              schema:
                type: object
                required: [encrypted, revision]
                properties:
                  encrypted: {type: integer, description: How many secrets were encrypted by this request.}
                  revision: {type: integer, format: int64, description: The revision of the store.}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RaftConfigRefused'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X POST -H 'Content-Type: application/json' -d '{}' "$API/secrets/encrypt"

  /backup:
    get:
      tags: ["Raft Config: backups"]
      operationId: raftConfigBackup
      summary: Download a backup
      description: >-
        The file has the whole state and a checksum. It includes the values of secrets, in clear text unless `secrets.key` is set. The
        ETag is the revision of the store.
      parameters:
        - $ref: '#/components/parameters/RaftConfigConsistency'
        - $ref: '#/components/parameters/RaftConfigMinRevision'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      responses:
        '200':
          description: The file.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigStoreTag'}
            Content-Disposition:
              description: A name for the file.
              schema: {type: string, examples: ['attachment; filename="raft-config-42.backup"']}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/octet-stream: {schema: {type: string, format: binary}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
      x-codeSamples:
        - lang: Shell
          source: curl -fOJ "$API/backup"

  /restore:
    post:
      tags: ["Raft Config: backups"]
      operationId: raftConfigRestore
      summary: Restore a backup into a new cluster
      description: Restores everything or nothing, and only if nothing was written to the cluster yet. The revisions are kept.
      parameters:
        - $ref: '#/components/parameters/RaftConfigDryRun'
        - $ref: '#/components/parameters/RaftConfigAwait'
        - $ref: '#/components/parameters/RaftConfigTimeout'
      requestBody:
        required: true
        content:
          application/octet-stream: {schema: {type: string, format: binary}}
      responses:
        '200':
          description: Restored, or with `dryRun` only checked.
          headers:
            ETag: {$ref: '#/components/headers/RaftConfigStoreTag'}
            Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
            Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
            Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
          content:
            application/json: {schema: {$ref: '#/components/schemas/RaftConfigRestored'}}
        '400': {$ref: '#/components/responses/RaftConfigInvalidRequest'}
        '401': {$ref: '#/components/responses/RaftConfigUnauthorized'}
        '403': {$ref: '#/components/responses/RaftConfigForbidden'}
        '406': {$ref: '#/components/responses/RaftConfigNotAcceptable'}
        '409': {$ref: '#/components/responses/RaftConfigConflict'}
        '413': {$ref: '#/components/responses/RaftConfigTooLarge'}
        '415': {$ref: '#/components/responses/RaftConfigUnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RaftConfigRefused'}
        '429': {$ref: '#/components/responses/RaftConfigTooManyRequests'}
        '500': {$ref: '#/components/responses/RaftConfigInternalError'}
        '503': {$ref: '#/components/responses/RaftConfigNoLeader'}
        '504': {$ref: '#/components/responses/RaftConfigOutcomeUnknown'}
        '507': {$ref: '#/components/responses/RaftConfigStoreFull'}
      x-codeSamples:
        - lang: Shell
          source: |
            curl -X POST -H 'Content-Type: application/octet-stream' --data-binary @raft-config-42.backup "$API/restore?dryRun=true"

components:
  parameters:
    RaftConfigName:
      name: name
      in: path
      required: true
      description: >-
        The property name: segments separated by dots, with an index such as `[0]` for list elements, and optionally starting with
        `%profile.`. A segment has letters, digits, `_ - / : @ $ +` and inner spaces, or is in quotes. Percent-encode characters that
        a path can't have, and slashes: `tags%5B0%5D` for `tags[0]`, `%2F` for `/`. Quarkus rejects unencoded brackets and quotes with
        400 and no body.
      schema: {type: string, maxLength: 255}
    RaftConfigMemberId:
      name: id
      in: path
      required: true
      description: The node id of the member.
      schema: {$ref: '#/components/schemas/RaftConfigNodeId'}
    RaftConfigApplication:
      name: application
      in: path
      required: true
      description: The name of the application. All applications get the same properties.
      schema: {type: string}
    RaftConfigProfiles:
      name: profiles
      in: path
      required: true
      description: Names of profiles, separated by commas. The last one takes precedence. `default` stands for none.
      schema: {type: string}
    RaftConfigLabel:
      name: label
      in: path
      required: true
      description: Only names that begin with this, after their profile. Commas separate up to 20 prefixes. `(_)` stands for a slash.
      schema: {type: string, maxLength: 255}
    RaftConfigPrefix: {name: prefix, in: query, description: Only names that begin with this., schema: {type: string, maxLength: 255}}
    RaftConfigOfApplication:
      name: application
      in: query
      description: >-
        Makes the request about the own properties of this application: with `orders`, the name or prefix `x` stands for `%orders.x`.
        The response has the stored names. It can't be `prod`, `dev` or `test`.
      schema: {type: string, pattern: '^[A-Za-z0-9_-]{1,63}$'}
    RaftConfigSecret:
      name: secret
      in: query
      description: >-
        With `true`, the values of this request are stored encrypted. It needs `secrets.key`.
        Their names stay secret until a request has `false`. With `false`, a name that `names.secret`
        covers stays secret, and the response has `revealed` for each secret that has become readable. A new value that contains a
        password, such as `postgres://ann:pw@db`, is rejected without this parameter, unless its name is secret.
      schema: {type: boolean}
    RaftConfigLimit:
      name: limit
      in: query
      description: The maximum number of entries in a page.
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    RaftConfigAfter: {name: after, in: query, description: The `next` of the previous page., schema: {type: string}}
    RaftConfigFormat:
      name: format
      in: query
      description: >-
        The file format. `flagd` is a file of feature flags, with one property below `flags.` for each flag. It is JSON or YAML, as
        `Content-Type` or `Accept` says.
      schema: {type: string, enum: [properties, yaml, json, flagd], default: properties}
    RaftConfigRevision:
      name: revision
      in: query
      description: Show this older revision, if it is still kept. The default is the newest.
      schema: {type: integer, format: int64, minimum: 0}
    RaftConfigConsistency:
      name: consistency
      in: query
      description: >-
        `linearizable` returns every write that any node acknowledged before, and needs the leader. `local` returns what this node has
        now, also without a leader.
      schema: {type: string, enum: [linearizable, local], default: linearizable}
    RaftConfigMinRevision:
      name: minRevision
      in: query
      description: Wait until this node has this revision, for example that of your own write.
      schema: {type: integer, format: int64, minimum: 0}
    RaftConfigTimeout:
      name: timeout
      in: query
      description: How long to try; at most `60s`.
      schema: {type: string, pattern: '^[0-9]{1,9}(ms|s)$', default: 5s, examples: [300ms, 2s]}
    RaftConfigAt:
      name: at
      in: query
      description: >-
        Make the change later: a time, or a duration from now. It is made at most once, and not if somebody changes the property before.
      schema: {type: string, examples: ['2999-01-01T00:00:00Z', 8h]}
    RaftConfigUntil:
      name: until
      in: query
      description: >-
        Restore the earlier value then, unless somebody has changed the property meanwhile: a time, or a duration (`90s`, `10m`, `8h`,
        `2d`) from the begin of the change. Repeat the write to extend it.
      schema: {type: string, examples: ['2999-01-01T00:00:00Z', 10m]}
    RaftConfigDryRun:
      name: dryRun
      in: query
      description: With `true`, check the request without changing anything.
      schema: {type: boolean, default: false}
    RaftConfigAwait:
      name: await
      in: query
      description: >-
        With `applied`, wait until all reachable members and their followers have applied the write, and their beans, settings and live
        values use it, or until the timeout. The response lists the members that use the write (`appliedOn`), the others (`notYetOn`) and what has
        rejected a value (`rejectedBy`), and counts the followers. The write is done in either case. With the header
        `Prefer: await-beans` instead of this parameter, the response waits for at most two seconds, and adds only `rejectedBy`.
      schema: {type: string, enum: [applied]}
    RaftConfigTrial:
      name: trial
      in: query
      description: >-
        Try the new values for this time, `10s` to `1h`, before they are written: first on one instance of each application, then on
        all. Before that, the instances are observed with the stored values for up to half as long. If one fails or refuses more requests
        than then, gets slower, logs more errors, is no longer ready or can't read a value, the request fails with 422 `refused` and the reason; if
        one disappears, if the applications had nothing to do with the values, or if one of them is in another trial, with 409. Then nothing has
        changed. Values that need a restart are written with the others, without being tried. A property that no application
        declares is written without a trial. With `Accept: text/event-stream`, the response
        has an event `step` about once a second, and a last event `result` with `status` and `body`. Ask for them in a long trial, because proxies
        close a silent connection. To take the trial back, end the
        request. With `none`, an administrator writes properties of `names.trial` without a trial, and `comment` must say why.
      schema: {type: string, pattern: '^([0-9]{1,9}(ms|s|m|h)|none)$', examples: [20s, 15m, none]}
    RaftConfigLeaveOut:
      name: leaveOut
      in: query
      description: >-
        With `trial`, names of applications that don't take part, separated by commas, because they have problems anyway. For
        administrators only.
      schema: {type: string, examples: [orders]}
    RaftConfigUnjudged:
      name: unjudged
      in: query
      description: >-
        With `trial` and `accept`, write the values though an application has not handled any request with them and has no health check
        for trials. For values that no request uses, such as those of a nightly job.
      schema: {type: string, enum: [accept]}
    RaftConfigFailures:
      name: failures
      in: query
      description: With `trial` and `accept`, write the values even if more requests get a 5xx status.
      schema: {type: string, enum: [accept]}
    RaftConfigRefusals:
      name: refusals
      in: query
      description: With `trial` and `accept`, write the values even if more requests get a 4xx status.
      schema: {type: string, enum: [accept]}
    RaftConfigLatency:
      name: latency
      in: query
      description: With `trial` and `accept`, write the values even if requests take much longer.
      schema: {type: string, enum: [accept]}
    RaftConfigErrors:
      name: errors
      in: query
      description: With `trial` and `accept`, write the values even if more errors are logged.
      schema: {type: string, enum: [accept]}
    RaftConfigUnknown:
      name: unknown
      in: query
      description: >-
        With `accept`, store a property although the running builds of its application don't know the name. For a name that its next release
        adds.
      schema: {type: string, enum: [accept]}
    RaftConfigBroken:
      name: broken
      in: query
      description: >-
        With `accept`, the write is not rehearsed. It stores a value even if a live bean can't be created with it, or if a database
        refuses it as a login.
      schema: {type: string, enum: [accept]}
    RaftConfigIfUnchecked:
      name: unchecked
      in: query
      description: >-
        What happens if an application that may read the names has not made all its checks: `accept` stores the values, `reject` fails
        with 503. Secrets don't count. The default is the setting `checks.unchecked`, which is `accept` unless you set it.
      schema: {type: string, enum: [accept, reject]}
    RaftConfigUnreadable:
      name: unreadable
      in: query
      description: >-
        With `accept`, encrypt secrets although a running application that reads one lacks the key. Its running instances keep their
        last value. An instance that is a follower can't start until it has the key. For administrators only.
      schema: {type: string, enum: [accept]}
    RaftConfigRunningApplication:
      name: application
      in: path
      required: true
      description: The `name` in `GET /applications`.
      schema: {type: string}
    RaftConfigWebhookApplication:
      name: application
      in: query
      description: The application to which the webhook belongs. It needs the right `own`.
      schema: {type: string}
    RaftConfigWebhookId:
      name: id
      in: path
      required: true
      description: The `id` of the webhook.
      schema: {type: string}
    RaftConfigTokenApplication:
      name: application
      in: path
      required: true
      description: Its name, which is the profile of its own properties. It need not run.
      schema: {type: string}
    RaftConfigBuild:
      name: build
      in: query
      description: The `id` of a build in `GET /applications`. By default the first one.
      schema: {type: string}
    RaftConfigApproval:
      name: approval
      in: query
      description: With `none`, an administrator writes properties of `names.approval` alone, and `comment` must say why.
      schema: {type: string, enum: [none]}
    RaftConfigProposal:
      name: revision
      in: path
      required: true
      description: The revision of the proposal.
      schema: {type: integer, format: int64, minimum: 1}
    RaftConfigComment:
      name: comment
      in: query
      description: Why the change is made, for the history. A JSON body with a comment has it there instead.
      schema: {type: string, maxLength: 1024}
    RaftConfigSeen:
      name: If-None-Match
      in: header
      description: ETags that the client has, or `*`. If one is current, the response is 304 without a body.
      schema: {type: string, examples: ['"42"']}
    RaftConfigIfMatch:
      name: If-Match
      in: header
      description: Write only if the property has this ETag; with `*`, only if it exists.
      schema: {type: string, examples: ['"42"']}
    RaftConfigIfNoneMatch:
      name: If-None-Match
      in: header
      description: With `*`, write only if the property does not exist. Not together with `If-Match`.
      schema: {type: string, enum: ['*']}
    RaftConfigStoreSeen:
      name: If-Match
      in: header
      description: >-
        The ETag of `GET /properties`, or `*`. If the request has an application or a prefix, only later changes of those names
        conflict with it.
      schema: {type: string, examples: ['"42"']}
    RaftConfigIdempotencyKey:
      name: Idempotency-Key
      in: header
      description: >-
        A unique name for this write, in printable ASCII. If the request is repeated with the same key, through any node, the write is
        made only once, and each response reports the first outcome. Keys expire.
      schema: {type: string, minLength: 1, maxLength: 255}
    RaftConfigMembershipSeen:
      name: If-Match
      in: header
      required: true
      description: The ETag of the `GET /members` that the change is based on.
      schema: {type: string, examples: ['"17"']}

  headers:
    RaftConfigPropertyTag:
      description: The revision of the last change of the property, in quotes.
      schema: {type: string, examples: ['"42"']}
    RaftConfigStoreTag: {description: 'The revision of the store, in quotes.', schema: {type: string, examples: ['"42"']}}
    RaftConfigMembershipTag: {description: 'The index of the membership, in quotes.', schema: {type: string, examples: ['"17"']}}
    RaftConfigLink: {description: 'The next page, `rel="next"`; missing on the last page.', schema: {type: string}}
    RaftConfigRetryAfter: {description: Seconds to wait before the next attempt., schema: {type: integer}}
    RaftConfigRevision: {description: The revision that this node has., schema: {type: integer, format: int64}}
    RaftConfigNode: {description: The node that sent the response., schema: {type: string}}
    RaftConfigLeader: {description: The leader that this node knows; empty if none., schema: {type: string}}

  responses:
    RaftConfigProposed:
      description: Proposed, because a second person must approve it. Nothing has changed yet.
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/json: {schema: {$ref: '#/components/schemas/RaftConfigProposed'}}
    RaftConfigForSpring:
      description: The properties for these profiles.
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/json: {schema: {$ref: '#/components/schemas/RaftConfigPropertySources'}}
        application/vnd.spring-cloud.config-server.v2+json: {schema: {$ref: '#/components/schemas/RaftConfigPropertySources'}}
    RaftConfigNotModified:
      description: The client has the current version.
      headers:
        ETag: {description: The current ETag., schema: {type: string}}
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
    RaftConfigMembersChanged:
      description: The membership is changed and committed.
      headers:
        ETag: {$ref: '#/components/headers/RaftConfigMembershipTag'}
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/json: {schema: {$ref: '#/components/schemas/RaftConfigMembersSet'}}
    RaftConfigMembersChanging:
      description: >-
        The timeout expired while the change was in progress. `catching-up`: new voters are still copying the log; if they fail, the
        voters stay as they were. `joint`: the change will complete, even if the leader changes.
      headers:
        Location: {description: Where to follow the progress., schema: {type: string}}
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/json: {schema: {$ref: '#/components/schemas/RaftConfigMembersProgress'}}
    RaftConfigInvalidRequest:
      description: '`invalid-request`: a name, parameter, header or body is invalid. `violations` lists up to 20 errors.'
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigUnauthorized:
      description: '`unauthorized`: the credentials are missing or invalid.'
      headers: {WWW-Authenticate: {description: How to authenticate., schema: {type: string}}}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigForbidden:
      description: >-
        `forbidden`: the caller lacks the right in `right`. `prefixes` lists the prefixes for which the caller has it. If `right` is
        missing, a page of another site has sent the request through a browser, or the author of a proposal tries to approve it.
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigNotFound:
      description: '`not-found`: the property, revision or member does not exist.'
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigNotAcceptable:
      description: '`not-acceptable`: none of the types in `Accept` is available.'
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigConflict:
      description: '`conflict`: the request conflicts with the current state. `detail` says why.'
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigMembershipConflict:
      description: >-
        `membership-change-in-progress`: another membership change is in progress. `conflict`: the request conflicts with the current
        state. `detail` says why. The voters are unchanged.
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigRevisionCompacted:
      description: '`revision-compacted`: the revision is no longer kept. `oldestRevision` is the oldest one that is.'
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigRevisionMismatch:
      description: >-
        `revision-mismatch`: the condition in `If-Match` or `If-None-Match` does not hold. Nothing was changed. The `ETag` is the
        current one.
      headers:
        ETag: {description: The current ETag; missing if the property does not exist., schema: {type: string}}
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigTooLarge:
      description: >-
        `too-large`: a name, a value, the write or its body exceeds a limit, or the request needs more memory than this node
        has. Nothing was changed.
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigUnsupportedMediaType:
      description: '`unsupported-media-type`: the `Content-Type` is not supported. `Accept` lists the supported types.'
      headers:
        Accept: {description: The supported types., schema: {type: string}}
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigRefused:
      description: >-
        `refused`: a name is protected, a value has an expression, an application could not use a value, or could not start any more,
        because a required property is missing. `violations` says which, and what is allowed. Nothing was changed.
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigPreconditionRequired:
      description: '`precondition-required`: this write needs `If-Match`.'
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigTooManyRequests:
      description: >-
        `too-many-requests`: too many requests, watches or idempotency keys; this node gets more writes than it can handle;
        other large requests use its memory; or other writes prevented an import with `If-Match: *` until its timeout.
        Nothing was changed.
      headers:
        Retry-After: {$ref: '#/components/headers/RaftConfigRetryAfter'}
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigInternalError:
      description: '`internal-error`: an unexpected error. The log of the node has the details.'
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigNoLeader:
      description: >-
        `no-leader`: the node could not reach the leader, or did not get the requested revision, before the timeout. Nothing was
        changed. `unchecked`: with `unchecked=reject`, an application has not checked a write. Nothing was changed.
        `authentication-unavailable`: the application can't check the credentials, for instance because its identity provider
        does not answer.
      headers:
        Retry-After: {$ref: '#/components/headers/RaftConfigRetryAfter'}
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigAuthenticationUnavailable:
      description: >-
        `authentication-unavailable`: the application can't check the credentials, for instance because its identity provider does
        not answer.
      headers: {Retry-After: {$ref: '#/components/headers/RaftConfigRetryAfter'}}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigOutcomeUnknown:
      description: '`outcome-unknown`: the timeout expired or the leader failed before the outcome was known. The change may still be made.'
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}
    RaftConfigStoreFull:
      description: '`store-full`: the store or its log is full. Nothing was changed.'
      headers:
        Raft-Config-Revision: {$ref: '#/components/headers/RaftConfigRevision'}
        Raft-Config-Node: {$ref: '#/components/headers/RaftConfigNode'}
        Raft-Config-Leader: {$ref: '#/components/headers/RaftConfigLeader'}
      content:
        application/problem+json: {schema: {$ref: '#/components/schemas/RaftConfigProblem'}}

  schemas:
    RaftConfigNodeId: {type: string, description: The name of a node., pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$'}
    RaftConfigAppliedOn:
      type: array
      description: With `await=applied`, the members that have applied the write, and on which nothing has rejected it.
      items: {$ref: '#/components/schemas/RaftConfigNodeId'}
    RaftConfigNotYetOn:
      type: array
      description: 'With `await=applied`, the other members. A follower lists only itself, and only if it does not use the write.'
      items: {$ref: '#/components/schemas/RaftConfigNodeId'}
    RaftConfigRejectedBy:
      type: array
      description: With `await=applied` and in effective properties, what has rejected a value. Missing if nothing has.
      items: {$ref: '#/components/schemas/RaftConfigRejection'}
    RaftConfigRejection:
      type: object
      description: >-
        A bean, setting or live value that has failed with the present values, and keeps earlier ones if it has any. A restart with these
        values may fail.
      required: [place, reason]
      properties:
        node: {type: string, description: The node that it is on. Only in responses to writes.}
        application: {type: string, description: Only for a follower.}
        place: {type: string, description: Such as the class of a bean.}
        reason: {type: string, description: 'Such as the class of an exception, and where it was thrown. Never a value.'}
        names:
          type: array
          description: 'Up to 20 properties that it does not use: first those of this write, then those of earlier writes. Only in responses to writes.'
          items: {type: string}
    RaftConfigUnchecked:
      type: array
      description: >-
        The other applications that read the properties, but could not check the new values, or have no running instance. Missing if all
        have checked them. `unknown` stands for a node that starts.
      items: {type: string}
    RaftConfigStartProblems:
      type: array
      description: >-
        Why an application could no longer start in the state that a rollback or an undo restores. The write is made anyway. Missing if
        no problem was found, and for a retry. A follower checks only its own application.
      items: {$ref: '#/components/schemas/RaftConfigStartProblem'}
    RaftConfigStartProblem:
      type: object
      required: [name, message]
      properties:
        name: {type: string, description: The name of the property.}
        message: {type: string, description: What is wrong with it.}
        code: {$ref: '#/components/schemas/RaftConfigReasonCode'}
        arguments: {$ref: '#/components/schemas/RaftConfigReasonArguments'}
        hint: {$ref: '#/components/schemas/RaftConfigHint'}
    RaftConfigNotRehearsed:
      type: array
      description: >-
        Why it is not known whether a database accepts a new login, for instance because it did not answer. The write is made anyway,
        and `partlyChecked` has the application. Missing if there is no such login, and on a follower.
      items: {$ref: '#/components/schemas/RaftConfigStartProblem'}
    RaftConfigPartlyChecked:
      type: array
      description: >-
        The applications that have made only some of their checks: because they were late, or would
        need the value of a secret. Missing if there is none.
      items: {type: string}
    RaftConfigOverriddenOn:
      type: array
      description: >-
        In responses to writes, some of the instances that don't get the new value, because their environment or another stronger source has
        the name, or because they were started with `startup.values`. Missing if none is known.
      items:
        type: object
        required: [application, node]
        properties:
          application: {type: string}
          node: {type: string}
    RaftConfigUsedBy:
      type: array
      description: >-
        In responses to writes, the applications that use the property. Those in `unchecked` and `partlyChecked` may use it too. Missing
        for a retry through a follower, and if the only build in the store has neither `application` nor `followers.port`.
      items: {$ref: '#/components/schemas/RaftConfigUser'}
    RaftConfigUser:
      type: object
      required: [application, effect]
      properties:
        application: {type: string}
        build: {type: string, description: The `id` of the build if the builds of the application differ; otherwise missing.}
        effect: {type: string, enum: [live, restart], description: When it uses the change.}
        keptBy: {$ref: '#/components/schemas/RaftConfigKeptBy'}
        remaining: {$ref: '#/components/schemas/RaftConfigRemaining'}
        ignoredBy: {$ref: '#/components/schemas/RaftConfigIgnoredBy'}
        shadowedBy:
          type: object
          description: What it uses instead of the new value; missing if there is none.
          required: [source, ordinal, name]
          properties:
            source: {type: string, description: The config source. In the response of a follower it is `hidden` for other builds.}
            ordinal: {type: integer}
            name: {type: string, description: 'The property name in that source, including a profile.'}
    RaftConfigApplications:
      type: object
      required: [revision, applications, unknown, sharedToken, missingMembers, failedStarts, notRunning, invalidTokens, sizes]
      properties:
        revision: {type: integer, format: int64, description: Of this member.}
        applications:
          type: array
          description: Sorted by name.
          items:
            type: object
            required: [name, instances, lowestRevision, sharedToken, builds]
            properties:
              name: {type: string, description: '`quarkus.raft-config.application`, or else `quarkus.application.name`.'}
              instances: {type: integer, format: int64}
              lowestRevision: {type: integer, format: int64, description: 'Each of these instances has all changes that concern it, up to this revision. An instance that is silent for 10 seconds is no longer counted.'}
              sharedToken: {type: integer, format: int64, description: How many of its instances count for `sharedToken` below.}
              notReady: {type: integer, format: int64, description: 'How many of its instances have failed their last readiness probe. Those that nobody probes are not counted.'}
              builds: {type: array, items: {$ref: '#/components/schemas/RaftConfigRunningBuild'}}
        unknown: {type: integer, format: int64, description: How many instances are starting.}
        sharedToken:
          type: integer
          format: int64
          description: How many instances of all applications use the shared token, or no TLS.
        missingMembers:
          type: array
          description: The members that have not answered. They and their followers are not counted.
          items: {type: string}
        failedStarts:
          type: array
          description: One entry for each application and set of profiles, also if no instance runs. Sorted by application.
          items: {$ref: '#/components/schemas/RaftConfigFailedStarts'}
        unread:
          type: array
          description: Up to 100 stored properties that no running build reads, although one has their profile.
          items: {type: string}
        notRunning:
          type: array
          description: >-
            The applications that have stored properties or a token, but no running instance. Each profile counts as an application, except
            `prod`, `dev`, `test`, and the profiles of tokens, of running instances and of `rights.applications.profiles`.
          items: {type: string}
        sizes:
          type: array
          description: How much room each application with properties uses in the store.
          items:
            type: object
            required: [application, bytes, bytesMax, nearlyFull]
            properties:
              application: {type: string}
              bytes: {type: integer, format: int64, description: "Its properties, with their plans and proposals."}
              bytesMax: {type: [integer, 'null'], format: int64, description: "The setting `limits.application-size`; null without it."}
              nearlyFull: {type: boolean, description: Whether it uses more than 90 % of that.}
        invalidTokens:
          type: array
          description: The tokens with which no instance can connect, because this member lacks the `peer.secret` from which they were made.
          items:
            type: object
            required: [id, application]
            properties:
              id: {type: string}
              application: {type: string}
        cutOff:
          type: array
          description: >-
            The tokens that the store does not have, but with which instances have tried to connect in the last 30 seconds.
          items:
            type: object
            required: [token, instances]
            properties:
              token: {type: string, description: Its id.}
              application: {type: string, description: Missing if the history does not have the token.}
              instances: {type: integer, format: int64, description: Each node counts up to 100 for a token.}
              atLeast: {type: boolean, description: 'True if a limit was reached, so that there may be more instances. Otherwise missing.'}
    RaftConfigInstances:
      type: object
      required: [application, instances, missingMembers]
      properties:
        application: {type: string}
        instances:
          type: array
          description: Sorted by name.
          items:
            type: object
            required: [node, build, member, health]
            properties:
              node: {type: string, description: Empty if a follower has not answered.}
              build: {type: string, description: The id of its build. Empty if it is not known.}
              member: {type: boolean}
              version: {type: string, description: 'Its `quarkus.application.version`. Missing if it is not known.'}
              health: {type: string, description: '`ready`, `down`, `restarting` or `unknown`.'}
              downChecks: {type: array, items: {type: string}, description: 'The names of up to 20 readiness, liveness and startup checks that are down. Missing if none is known.'}
              reason: {type: string, description: 'Why its health is unknown: `starting`, `no-checks`, `no-answer` or `earlier-version`.'}
        missingMembers: {type: array, items: {type: string}, description: The members that have not answered. Their followers are missing.}
    RaftConfigRestartStep:
      type: object
      required: [application, revision, state, detail, names, instances, away, returned]
      properties:
        application: {type: string}
        revision: {type: integer, format: int64}
        state:
          type: string
          description: >-
            `running`, or how it has ended: `done`, `failed` (a start has failed), `timed-out`, `needs-downtime` (without `acceptDowntime`), or
            `incomplete` (instances must be restarted by hand or are not known, or the values or the release have changed meanwhile). Only `done`
            is a success: each connected instance uses the stored values.
        detail: {type: string, description: 'For people: what the restart waits for, or why it has ended.'}
        waiting: {type: boolean, description: 'Only while the state is `running` and no instance can leave.'}
        names: {type: array, items: {type: string}, description: 'The properties that wait for a restart, without profiles; at most 100.'}
        instances:
          type: array
          items:
            type: object
            required: [node, build, member, ready, needsRestart, status]
            properties:
              node: {type: string, description: Empty if the instance has not answered.}
              build: {type: string}
              member: {type: boolean}
              ready: {type: boolean}
              needsRestart: {type: boolean}
              status: {type: string, description: '`running`, `leaving`, `unsupervised`, `job` (a member that does not wait for its exit), `pinned` (by `startup.values`) or `silent`.'}
              readinessOnly: {type: boolean, description: 'Only if its liveness and its live beans are not known, which happens during a rolling update.'}
        away: {type: array, items: {type: string}, description: The instances that are leaving or are not back yet.}
        returned:
          type: array
          description: The instances that have come back since the last step, by their former names.
          items:
            type: object
            required: [node, afterMillis]
            properties:
              node: {type: string}
              afterMillis: {type: integer, format: int64}
        failedStart: {$ref: '#/components/schemas/RaftConfigFailedStarts'}
        brokenInstance:
          type: string
          description: Only if the state is `failed` because of this instance, and it still runs. After an undo, it needs another restart.
        firstStartFailed:
          type: boolean
          description: Only if the first instance has run well without the write of the revision, has failed with it, and no other cause is known.
        untriedNames:
          type: array
          items: {type: string}
          description: Only if the state is `failed`, and the first instance was also the first to start with the present values of these properties, which are not those of the revision. They may be the cause too. Up to 20, without profiles.
        next: {type: string, description: Only while the state is `running`.}
    RaftConfigFailedStarts:
      type: object
      required: [application, profiles, starts, changedSinceFailure]
      properties:
        application: {type: string}
        profiles: {type: array, items: {type: string}}
        starts:
          type: array
          description: Those that have failed among its last 32 starts since the good one. The latest first.
          items: {$ref: '#/components/schemas/RaftConfigFailedStart'}
        changedSinceFailure: {type: boolean, description: Whether a stored value that it reads has changed since the latest of them.}
        missing:
          type: array
          description: The required properties for which the latest of them had no value. Missing if none is known.
          items: {type: string}
        invalid:
          type: array
          description: The stored properties whose present values the latest of them could not use, by its types and constraints. Missing if none is known.
          items:
            type: object
            required: [name, secret]
            properties:
              name: {type: string}
              secret: {type: boolean}
        runningBuilds: {type: array, description: The ids of the builds of this application that run now., items: {type: string}}
        lastGood: {$ref: '#/components/schemas/RaftConfigGoodStart'}
    RaftConfigFailedStart:
      type: object
      required: [node, build, revision, at, outcome]
      properties:
        node: {type: string}
        build: {type: string, description: The id of its build.}
        revision: {type: integer, format: int64, description: Of the values with which it began.}
        at: {type: string, format: date-time, description: 'When it began, by the clock of the instance.'}
        outcome:
          type: string
          enum: [failed, exited, lost]
          description: It did not start, ended by itself within 30 seconds after its start, or was killed before then.
    RaftConfigGoodStart:
      type: object
      description: The last start after which the application ran for 30 seconds. Missing if none is known.
      required: [revision, build, changes, complete, rollbackPrefixes]
      properties:
        revision: {type: integer, format: int64, description: Of the values with which it began.}
        build: {type: string, description: The id of its build.}
        changes:
          type: array
          description: Up to 100 properties that differ from that revision, and that the latest failed start may have used, each with its last change. The likeliest cause first.
          items:
            type: object
            required: [name, revision, by, at]
            properties:
              name: {type: string}
              revision: {type: integer, format: int64}
              by: {type: string}
              at: {type: string, format: date-time}
              evidence:
                type: string
                enum: [missing, rejected, removed, restart]
                description: The start had no value for it, a running instance rejects it, it was removed, or it waits for a restart.
              useUnknown: {type: boolean, description: '`true` if the instance has not reported whether it uses the property; otherwise missing.'}
        complete: {type: boolean, description: '`false` if there are more changes, if the caller may not read some, or if the history does not reach that revision.'}
        rollbackPrefixes:
          type: array
          description: The `prefix` of each rollback to that revision that undoes some of these changes, if the caller may write it. The smallest step first. Never that of a shared secret.
          items: {type: string}
    RaftConfigWebhook:
      type: object
      required: [id, origin, format, revision, by, at, state]
      properties:
        id: {type: string}
        application: {type: string, description: Missing if it gets the events of the whole store.}
        origin: {type: string, description: 'The scheme, host and port of its URL.'}
        format: {type: string, enum: [standard, slack]}
        revision: {type: integer, format: int64, description: The revision that has added it.}
        by: {type: string}
        at: {type: string, format: date-time}
        comment: {type: string}
        state:
          type: string
          enum: [active, failing, 'off', paused, unknown]
          description: >-
            `failing` if its last event was not accepted, and `off` if the endpoint has returned 410. `paused` after a restore or a
            recovery. `unknown` if the leader has not answered.
        lastResult: {$ref: '#/components/schemas/RaftConfigWebhookResult'}
        waitingEvents:
          type: integer
          description: How many events of the history its endpoint has not accepted yet. Missing if that is not known.
        signingKey: {type: string, description: Only in the response that adds it. The libraries of Standard Webhooks verify events with it.}
    RaftConfigWebhookResult:
      type: object
      description: The result of an attempt to send an event. It has either `status` or `error`.
      required: [ok, at]
      properties:
        ok: {type: boolean, description: Whether the endpoint has returned a status from 200 to 299.}
        at: {type: string, format: date-time}
        status: {type: integer, description: "The HTTP status of the endpoint, or of the store's proxy."}
        error: {type: string, enum: [timeout, unreachable, tls-failed, proxy-failed, proxy-invalid, host-not-allowed, key-missing, internal-error]}
    RaftConfigTokens:
      type: object
      required: [revision, tokens, missingMembers]
      properties:
        revision: {type: integer, format: int64, description: Of the store.}
        tokens: {type: array, description: The oldest first., items: {$ref: '#/components/schemas/RaftConfigToken'}}
        missingMembers:
          type: array
          description: The members that have not answered. Their followers are not counted.
          items: {type: string}
    RaftConfigRetired:
      type: object
      required: [application, revision, changes, plans, proposals, tokens, historyRemains, note]
      properties:
        application: {type: string}
        revision: {type: integer, format: int64, description: The revision that has retired it.}
        changes: {type: array, description: Its properties., items: {$ref: '#/components/schemas/RaftConfigChange'}}
        plans: {type: array, items: {$ref: '#/components/schemas/RaftConfigPlanned'}}
        proposals: {type: array, description: Their revisions., items: {type: integer, format: int64}}
        tokens: {type: array, items: {$ref: '#/components/schemas/RaftConfigToken'}}
        webhooks: {type: array, description: The ids of its webhooks., items: {type: string}}
        historyRemains: {type: boolean, description: Always `true`.}
        note: {type: string, description: What remains.}
        needsApproval: {$ref: '#/components/schemas/RaftConfigNeedsApproval'}
        dryRun: {type: boolean, description: '`true` if nothing was removed, otherwise missing.'}
    RaftConfigToken:
      type: object
      required: [id, application, profiles, readsSharedSecrets, revision, by, at]
      properties:
        id: {type: string, description: Names the token. It is not secret.}
        application: {type: string}
        profiles: {type: array, items: {type: string}}
        revision: {type: integer, format: int64, description: The revision that has stored it.}
        by: {type: string, description: Who has created it; empty without a login.}
        at: {type: string, format: date-time}
        comment: {type: string}
        readsSharedSecrets: {type: boolean, description: '`false` if an owner has created it.'}
        follow:
          type: string
          description: >-
            Only when it is created. A value for `quarkus.raft-config.follow`: the hosts of the members, with the `followers.port` of this
            one. For a single member, the host is that of the request.
        token: {type: string, description: Only when it is created. The value of `quarkus.raft-config.follow-token`.}
        sharedSecrets:
          type: array
          description: Only when it is created. The names of the secrets that it reads although they are not its own.
          items: {type: string}
        instances: {type: integer, format: int64, description: Only in the list. How many instances follow with it now.}
        inUse: {type: boolean, description: 'Only in the list. Missing if no instance is known to use it, but a member has not answered, or an instance counts for `sharedToken`.'}
        invalid: {type: boolean, description: '`true` if it is made neither from `peer.secret` nor from `peer.previous-secret`, so that no instance can connect with it; otherwise missing.'}
        ofEarlierSecret: {type: boolean, description: 'Only in the list. `true` if it is not made from the present `peer.secret`, otherwise missing.'}
    RaftConfigRunningBuild:
      type: object
      required: [id, fingerprint, profiles, instances, lowestRevision, restartPending, failed]
      properties:
        id: {type: string, description: 'The beginning of the fingerprint, and the profiles.'}
        fingerprint: {type: string, description: Of its schema.}
        profiles: {type: array, description: The profiles whose properties it reads. The first one wins., items: {type: string}}
        instances: {type: integer, format: int64}
        lowestRevision: {type: integer, format: int64, description: 'Each of these instances has all changes that concern it, up to this revision. An instance that is silent for 10 seconds is no longer counted.'}
        restartPending:
          type: object
          required: [instances, nodes, names]
          properties:
            instances: {type: integer, format: int64, description: How many use an older value until they restart.}
            nodes: {type: array, description: Up to 20 of them., items: {type: string}}
            names: {type: array, description: Up to 100 of these properties., items: {type: string}}
        failed:
          type: array
          description: Up to 20 beans, settings and live values that can't use the present values.
          items:
            type: object
            required: [place, reason, instances]
            properties:
              place: {type: string}
              reason: {type: string}
              instances: {type: integer, format: int64}
              names: {type: array, description: 'Up to 20 properties that it rejects, without profiles. Missing if unknown.', items: {type: string}}
        startupValues:
          type: array
          description: Up to 20 instances that see no changes, because they were started with `startup.values`. Missing if there are none.
          items:
            type: object
            required: [node, values]
            properties: {node: {type: string}, values: {type: string, description: '`none`, or a revision.'}}
        overridden:
          type: array
          description: Up to 100 stored properties for which instances get another value, from their environment or another stronger source. Missing if none is known.
          items:
            type: object
            required: [name, nodes]
            properties:
              name: {type: string}
              nodes: {type: array, description: Some of these instances., items: {type: string}}
        unread:
          type: array
          description: Up to 100 stored properties that this build does not read, but another build with the same application and profiles does. Missing if there are none.
          items: {type: string}
        warnings:
          type: array
          description: 'Problems with the settings of instances, such as a misspelled name. Missing if nothing is known.'
          items: {type: string}
    RaftConfigApplicationProperties:
      type: object
      required: [build, revision, properties]
      properties:
        build: {type: string, description: The `id` of the build that has answered.}
        revision: {type: integer, format: int64}
        properties: {type: array, items: {$ref: '#/components/schemas/RaftConfigApplicationProperty'}}
        next: {type: string, description: The `after` of the next page; missing on the last page.}
    RaftConfigApplicationProperty:
      allOf:
        - $ref: '#/components/schemas/RaftConfigProperty'
        - type: object
          required: [effective]
          properties:
            effective: {type: boolean, description: Whether the instance gets this value for the name. `false` if there is a `rejectedBy`.}
    RaftConfigStandalone:
      type: object
      required: [build, revision, profile, ordinal, properties, secrets, differences]
      properties:
        build: {type: string, description: The `id` of the build that has answered.}
        revision: {type: integer, format: int64}
        profile: {type: string, description: The strongest profile of the application. All `properties` have it.}
        ordinal: {type: integer, description: The `config_ordinal` that the file must have.}
        properties:
          type: array
          items:
            type: object
            required: [name, value]
            properties:
              name: {type: string}
              value: {type: string, description: 'As Quarkus reads it: it may be an expression, and other dollars are escaped.'}
        secrets:
          type: array
          items:
            type: object
            required: [name, variable]
            properties:
              name: {type: string}
              variable: {type: string, description: The environment variable to which the property refers.}
        differences:
          type: array
          items:
            type: object
            required: [name, reason]
            properties:
              name: {type: string}
              reason: {type: string, description: 'What would differ, and what to do about it.'}
    RaftConfigFollowersAwaited:
      type: object
      description: With `await=applied`, the nodes that follow the reachable members, if there are any.
      required: [count, behind, lost]
      properties:
        count: {type: integer, format: int64, description: 'How many were connected when the write was done, and those in `lost`.'}
        behind: {type: integer, format: int64, description: 'How many of them may not have applied the write, or have rejected a value.'}
        lost:
          type: integer
          format: int64
          description: 'How many have disconnected since, or were served by a follower that was lost in the last five minutes. It is unknown whether they have the write: they may follow another node.'
    RaftConfigInactiveProfile:
      type: boolean
      description: '`true` with an `effect` if this instance ignores the profile of the property, and in responses to writes all other running builds do too; otherwise missing.'
    RaftConfigDidYouMean:
      type: string
      description: With the effect `unused` and for a new feature flag, a similar name that the application reads; missing if there is none.
    RaftConfigKeptBy:
      type: array
      items: {type: string}
      description: >-
        In responses to writes, the places that keep the old value until a restart; missing if there is none. A place that only waits
        for another name of the same write ends with `(together with NAME)`.
    RaftConfigRemaining:
      type: object
      description: >-
        In responses to writes of a list or map, the elements that the application still gets from the files that it was deployed with.
        Missing if there are none.
      required: [elements, advice]
      properties:
        elements: {type: array, description: Up to 20 names., items: {type: string}}
        advice: {type: string, description: How to get rid of them.}
    RaftConfigReplaces:
      type: array
      description: >-
        In responses to writes of a new property, the different values that running applications use instead until then: from their
        files, another config source or a default. Overrides come first. A secret always counts as different. Missing if there are none.
        A follower reports only its own application.
      items:
        type: object
        required: [application, value, source, override]
        properties:
          application: {type: string}
          value: {type: [string, 'null'], description: '`null` if the caller may not see this deployed value.'}
          masked: {type: boolean, description: '`true` if the value is left out, otherwise missing.'}
          source: {type: string, description: 'The name of a file or of another config source, or `defaults`.'}
          override: {type: boolean, description: 'Whether somebody has set it for this deployment, in front of the packaged files.'}
    RaftConfigHides:
      type: array
      description: In responses to writes of an own property, up to 20 shared ones that it hides from its application. Missing if there are none.
      items:
        type: object
        required: [name, value]
        properties:
          name: {type: string}
          value: {type: [string, 'null'], description: '`null` for a secret, and without the right to read it.'}
          masked: {type: boolean, description: '`true` if the value is left out, otherwise missing.'}
    RaftConfigIgnoredBy:
      type: array
      items: {type: string}
      description: >-
        The places that get no stored value even after a restart, because they are created before the node starts; missing if there
        is none.
    RaftConfigNeedsTrial:
      type: boolean
      description: '`true` in responses to writes if `names.trial` has the property, otherwise missing: a new value needs a trial.'
    RaftConfigCause:
      type: object
      description: >-
        The operation that made a revision. The store records it from feature level 9 on, and no comment can imitate it. The cause of an earlier
        revision is derived from its comment.
      required: [kind]
      properties:
        kind:
          type: string
          enum: [change, import, rollback, undo, retirement, proposal, approval, rejection, withdrawal, plan-begin, plan-end, plan-drop, plan-shortening]
          description: >-
            `change` is any write that has no other kind. The leader writes the kinds `plan-…`: it begins a planned change, ends a temporary value,
            drops a planned change, or shortens durations after all nodes were stopped. Treat an unknown kind as `change`.
        revision: {type: integer, format: int64, description: 'For a `rollback`, the revision that it restores. For an `undo`, the revision that it takes back.'}
        source: {type: string, description: 'For an `import` that had a `source`.'}
        commit: {type: string, description: 'For an `import` that had a `commit`.'}
        count: {type: integer, description: 'For an `import` with a `source`, how many properties the source has afterwards.'}
        application: {type: string, description: 'For a `retirement`.'}
        proposer: {type: string, description: 'For an `approval`, a `rejection` and a `withdrawal`, the author of the proposal.'}
        reason: {type: string, description: 'For a `rejection`, a `withdrawal` and a `plan-drop`, if there is one.'}
        accepted: {type: string, description: 'The objections that the writer has accepted in a trial, with commas, such as `refusals,latency`.'}
        of:
          type: object
          description: 'For a `proposal` and an `approval`, the cause of what was proposed, such as `{"kind": "rollback", "revision": 3}`. For the begin or the shortening of a plan that was imported, that import. It has no `of` itself.'
    RaftConfigByLeader:
      type: boolean
      description: '`true` if the leader has written it for a plan, otherwise missing. Then `by` is who planned it.'
    RaftConfigTried:
      type: array
      description: The revisions on this page whose trial this member has seen since its start. Missing if there are none.
      items: {type: integer, format: int64}
    RaftConfigNeedsAdmin:
      type: boolean
      description: '`true` if approvals are on, and only an administrator could approve a write with this name, or a team for its own log level. Otherwise missing.'
    RaftConfigNeedsApproval:
      type: boolean
      description: >-
        `true` in responses to writes if `names.approval` has the property, otherwise missing: a second person must approve a change.
    RaftConfigProposals:
      type: object
      required: [revision, proposals, ended]
      properties:
        revision: {type: integer, format: int64, description: The revision of the store.}
        proposals: {type: array, items: {$ref: '#/components/schemas/RaftConfigProposal'}}
        ended:
          type: array
          description: 'The last 20 that somebody has approved, rejected or withdrawn, as far as the history goes back.'
          items: {$ref: '#/components/schemas/RaftConfigEndedProposal'}
    RaftConfigEndedProposal:
      type: object
      required: [revision, by, at, comment, names, end]
      properties:
        revision: {type: integer, format: int64, description: The revision at which it was made.}
        by: {type: string, description: The author.}
        at: {type: string, format: date-time, description: When it was made.}
        comment: {type: [string, 'null'], description: 'The comment, if there was one.'}
        names: {type: array, description: The properties that it would have changed., items: {type: string}}
        end:
          type: object
          required: [outcome, revision, by, at, comment, cause]
          properties:
            outcome: {type: string, enum: [approved, rejected, withdrawn]}
            revision: {type: integer, format: int64, description: The revision at which it ended.}
            by: {type: string, description: Who has ended it.}
            at: {type: string, format: date-time, description: When it ended.}
            comment: {type: [string, 'null'], description: 'Begins with `proposed by`, `rejected` or `withdrawn`. The reason follows, if there is one.'}
            cause: {$ref: '#/components/schemas/RaftConfigCause'}
    RaftConfigProposed:
      type: object
      required: [proposal]
      properties:
        proposal: {$ref: '#/components/schemas/RaftConfigProposal'}
        replacedProposal:
          type: integer
          format: int64
          description: The earlier proposal that this one replaces, because it had the same author, properties, trial and times. Missing if there was none.
        unchecked: {$ref: '#/components/schemas/RaftConfigUnchecked'}
        partlyChecked: {$ref: '#/components/schemas/RaftConfigPartlyChecked'}
        notRehearsed: {$ref: '#/components/schemas/RaftConfigNotRehearsed'}
        startProblems: {$ref: '#/components/schemas/RaftConfigStartProblems'}
        dryRun: {type: boolean, description: '`true` if its removal was only checked, otherwise missing.'}
    RaftConfigProposal:
      type: object
      description: Changes that wait for the approval of a second person.
      required: [revision, by, at, comment, trial, begins, ends, outdated, changes]
      properties:
        revision: {type: integer, format: int64, description: The revision at which it was made. It identifies the proposal.}
        by: {type: string, description: The author.}
        at: {type: string, format: date-time, description: When it was made.}
        comment: {type: [string, 'null'], description: 'The comment, if there was one.'}
        trial: {type: [string, 'null'], description: 'How long the values are tried after the approval, such as `20s`.'}
        begins: {type: [string, 'null'], description: 'When the change begins: a time, or a duration from the approval on.'}
        ends: {type: [string, 'null'], description: 'When the earlier values return: a time, or a duration from the begin on.'}
        outdated: {type: boolean, description: 'Whether one of its properties has changed since. Then it can only be removed.'}
        retires: {type: string, description: The application that its approval retires. Missing in other proposals.}
        changedSince: {type: array, description: Its properties that have changed since. Missing if there are none., items: {type: string}}
        needsAdminFor:
          type: array
          description: Its properties that only administrators may write, so that its approver must be one. A team may approve its own log levels anyway. Missing if there are none.
          items: {type: string}
        failedTrial:
          type: object
          description: >-
            Why it was approved, but not written: its last trial has failed. Missing if there was none, and if this node has restarted
            since.
          required: [at, reason]
          properties:
            at: {type: string, format: date-time}
            reason: {type: string, description: 'Who objects, and why.'}
        changes:
          type: array
          description: 'The changes, compared with the present values.'
          items: {$ref: '#/components/schemas/RaftConfigChange'}
        confirmed:
          type: array
          description: In the list of proposals, the names in `changes` that an import only writes again to record its source. Missing if there are none.
          items: {type: string}
    RaftConfigTrialStep:
      type: object
      description: With `trial`, how far it is and what the instances say. Also the data of the event `step`.
      required: [step, open, fine, objected, lost, unable, instances]
      properties:
        step:
          type: string
          enum: [call, one, some, all]
          description: >-
            Who uses the new values: nobody yet, one instance of each application, one in ten (with more than 20 instances), or all.
        open: {type: integer, format: int64, description: How many instances have not answered yet.}
        fine: {type: integer, format: int64, description: How many have no objection so far.}
        observing: {type: integer, format: int64, description: 'How many of those in `fine` have not seen enough yet to be called healthy.'}
        objected: {type: integer, format: int64}
        lost: {type: integer, format: int64, description: How many have disappeared.}
        unable: {type: integer, format: int64, description: 'How many were not asked: they were not ready.'}
        secondsLeft: {type: integer, format: int64, description: How much longer the trial takes at least if it passes.}
        comparison:
          type: object
          description: What the instances that use the values have counted together. Missing in the step `call`.
          required: [routes, tooFewRequests, uncounted, before, during]
          properties:
            routes: {type: integer, format: int64, description: The most routes for which one instance has had requests.}
            tooFewRequests: {type: boolean, description: '`true` unless some instance would have noticed if a quarter of its requests had failed.'}
            uncounted:
              type: integer
              format: int64
              description: How many instances are missing from these numbers.
            before: {$ref: '#/components/schemas/RaftConfigTrialPeriod'}
            during: {$ref: '#/components/schemas/RaftConfigTrialPeriod'}
        instances:
          type: array
          description: Some of the instances, first those with a problem.
          items:
            type: object
            required: [node, application, state, text]
            properties:
              node: {type: string}
              application: {type: string}
              state: {type: string, enum: [objected, lost, open, fine]}
              text: {type: string, description: 'The reason, or what has judged.'}
    RaftConfigTrialPeriod:
      type: object
      description: The counts of the instances before a trial, or with its values.
      required: [requests, failed, refused, slow, errors, errorSeconds]
      properties:
        requests: {type: integer, format: int64, description: The HTTP requests that were answered.}
        failed: {type: integer, format: int64, description: Those with a status from 500 on.}
        refused: {type: integer, format: int64, description: Those with a status from 400 to 499.}
        slow: {type: integer, format: int64, description: 'The requests that took much longer than the median of their route before the trial, or that hang.'}
        errors: {type: integer, format: int64, description: The logged errors.}
        errorSeconds: {type: integer, format: int64, description: 'For how long errors were counted, summed over the instances. Before the trial, that is up to an hour for each.'}
    RaftConfigProperty:
      type: object
      required: [name, value, revision, createdRevision, version, modifiedBy, modifiedAt, comment]
      properties:
        name: {type: string}
        value: {type: [string, 'null'], description: '`null` for a secret.'}
        masked: {type: boolean, description: '`true` for a secret, otherwise missing.'}
        revision: {type: integer, format: int64, description: The revision of its last change.}
        createdRevision: {type: integer, format: int64, description: 'The revision that created it; 0 if it does not exist yet.'}
        version: {type: integer, format: int64, description: 'The number of writes to it, including its creation.'}
        modifiedBy: {type: string, description: Who made the last change; empty if unknown.}
        modifiedAt: {type: string, format: date-time, description: The time of the change.}
        comment: {type: [string, 'null'], description: 'The comment of the change, if it had one.'}
        importedFrom: {type: string, description: 'The `source` of the import that made the last change, otherwise missing. Only in reads of properties and in the snapshot of a watch.'}
        effect:
          type: string
          enum: [live, restart, unused, unknown]
          description: >-
            When the application uses a change: `live`, immediately; `restart`, after a restart; `unused`, as far as is known
            never, because nothing declares the name and this instance has seen no read of it, or because of `ignoredBy`; `unknown`,
            an application that may read it has not answered, or its code lists names. For a planned change, from its time on. Only in responses to writes and in effective properties. If only other applications use the name, the
            response to a write has the soonest of their effects, and `keptBy`, `didYouMean` and `shadowedBy` come from that application.
        inactiveProfile: {$ref: '#/components/schemas/RaftConfigInactiveProfile'}
        didYouMean: {$ref: '#/components/schemas/RaftConfigDidYouMean'}
        keptBy: {$ref: '#/components/schemas/RaftConfigKeptBy'}
        replaces: {$ref: '#/components/schemas/RaftConfigReplaces'}
        hides: {$ref: '#/components/schemas/RaftConfigHides'}
        remaining: {$ref: '#/components/schemas/RaftConfigRemaining'}
        ignoredBy: {$ref: '#/components/schemas/RaftConfigIgnoredBy'}
        usedBy: {$ref: '#/components/schemas/RaftConfigUsedBy'}
        overriddenOn: {$ref: '#/components/schemas/RaftConfigOverriddenOn'}
        revealed: {type: boolean, description: '`true` if `secret=false` has made this secret readable, otherwise missing. Only in responses to writes.'}
        needsTrial: {$ref: '#/components/schemas/RaftConfigNeedsTrial'}
        needsApproval: {$ref: '#/components/schemas/RaftConfigNeedsApproval'}
        needsAdmin: {$ref: '#/components/schemas/RaftConfigNeedsAdmin'}
        shadowedBy:
          type: [object, 'null']
          description: >-
            What the application on this node uses instead of this property: a value from another config source, or from a later write
            of the same list or map in another form. For a log level also the least one that the build permits, or that a log handler
            takes. If nothing overrides it, this is `null` in effective properties, and missing in responses to writes.
          required: [source, ordinal, name]
          properties:
            source: {type: string, description: The config source.}
            ordinal: {type: integer}
            name: {type: string, description: 'The property name in that source, including a profile.'}
            value: {type: [string, 'null'], description: 'Its value there. Only in effective properties, as in `notStored`.'}
            masked: {type: boolean, description: '`true` if the value is hidden from the caller, otherwise missing.'}
        proposal: {type: integer, format: int64, description: 'In lists, the newest proposal that would change it, otherwise missing.'}
        trial: {$ref: '#/components/schemas/RaftConfigTrialStep'}
        planned: {$ref: '#/components/schemas/RaftConfigPlanned'}
        cancelled: {$ref: '#/components/schemas/RaftConfigCancelled'}
        alsoRemoved: {$ref: '#/components/schemas/RaftConfigAlsoRemoved'}
        unchecked: {$ref: '#/components/schemas/RaftConfigUnchecked'}
        partlyChecked: {$ref: '#/components/schemas/RaftConfigPartlyChecked'}
        notRehearsed: {$ref: '#/components/schemas/RaftConfigNotRehearsed'}
        dryRun: {type: boolean, description: '`true` if the request was only checked, otherwise missing.'}
        appliedOn: {$ref: '#/components/schemas/RaftConfigAppliedOn'}
        notYetOn: {$ref: '#/components/schemas/RaftConfigNotYetOn'}
        rejectedBy: {$ref: '#/components/schemas/RaftConfigRejectedBy'}
        followers: {$ref: '#/components/schemas/RaftConfigFollowersAwaited'}
    RaftConfigAlsoRemoved:
      type: array
      description: In the response to a write of one property, the other form of the same list or map, which the write removes. Missing if there is none.
      items: {type: string}
    RaftConfigPlanned:
      type: object
      description: A change that the leader will make.
      required: [name, kind, value, at, until, revision, by, comment]
      properties:
        name: {type: string, description: The property that will be changed.}
        kind:
          type: string
          enum: [BEGIN, END]
          description: '`BEGIN` for a write with `at`, `END` for the return after a write with `until`.'
        value: {type: [string, 'null'], description: 'The new value. `null` if the property will be removed, or with `masked`.'}
        masked: {type: boolean, description: '`true` for a secret, otherwise missing.'}
        at: {type: string, format: date-time, description: When the change will be made.}
        until: {type: [string, 'null'], format: date-time, description: 'When the earlier value will return after that, if it will.'}
        revision: {type: integer, format: int64, description: The revision at which it was planned.}
        by: {type: string, description: Who planned it; empty if unknown.}
        comment: {type: [string, 'null'], description: 'The comment, if there was one.'}
        event:
          type: string
          enum: [PLANNED, MADE, CANCELLED, DROPPED]
          description: Only in a revision or a rollback, what it has done to the plan.
        reason: {type: string, description: 'Only if the leader has dropped it, why.'}
        needsApproval: {$ref: '#/components/schemas/RaftConfigNeedsApproval'}
        needsAdmin: {$ref: '#/components/schemas/RaftConfigNeedsAdmin'}
        droppedAt: {type: string, format: date-time, description: 'Only in `dropped`, when that happened.'}
        droppedRevision: {type: integer, format: int64, description: 'Only in `dropped`, the revision that has dropped it.'}
        dryRun: {type: boolean, description: '`true` if the request was only checked, otherwise missing.'}
    RaftConfigPlans:
      type: object
      required: [revision, plans]
      properties:
        revision: {type: integer, format: int64, description: The revision of the store.}
        plans: {type: array, items: {$ref: '#/components/schemas/RaftConfigPlanned'}}
        dropped:
          type: array
          description: >-
            Up to 100 plans that were due, but could not be made, the newest first. Each is listed until its property is written or
            planned again, or the history no longer has its revision.
          items: {$ref: '#/components/schemas/RaftConfigPlanned'}
    RaftConfigCancelled:
      type: array
      description: What was planned for the property, and is cancelled by this write. Missing if nothing was.
      items: {$ref: '#/components/schemas/RaftConfigPlanned'}
    RaftConfigSchema:
      type: object
      required: [fingerprint, declarations, mappings]
      properties:
        fingerprint: {type: string, description: A SHA-256 hash in hexadecimal.}
        build: {type: string, description: 'Below `/applications`, the `id` of the build that has answered.'}
        live:
          type: array
          description: >-
            Below `/applications`, the setting `quarkus.raft-config.live` of the build, such as `safe`. Empty if it was built without
            that setting.
          items: {type: string}
        deployed:
          type: array
          description: >-
            Below `/applications`, what one instance would use if nothing were stored: the deployed value or the default of declared
            names and log levels. Missing if the instance has `console.other-values=false`.
          items:
            type: object
            required: [name, value, source, ordinal]
            properties:
              name: {type: string}
              value: {type: [string, 'null']}
              masked: {type: boolean, description: '`true` for a secret, a value from the environment, and one of more than 1,000 characters.'}
              source: {type: string, description: The name of its config source.}
              ordinal: {type: integer}
        declarations: {type: array, description: Sorted by name., items: {$ref: '#/components/schemas/RaftConfigDeclaration'}}
        mappings:
          type: array
          description: Names that begin with one of these prefixes are rejected, unless a mapping declares them.
          items:
            type: object
            required: [prefix, declaredBy]
            properties: {prefix: {type: string}, declaredBy: {type: string, description: The mapping class.}}
    RaftConfigDeclaration:
      type: object
      required: [name, type, allowed, optional, effect, declaredBy, secret, constraints]
      properties:
        name: {type: string, description: 'The property name. `*` stands for one segment, `[*]` for any index.'}
        type: {type: string, description: 'The Java type; `java.lang.Object` if code reads the name with `Config`, and its type is not known.'}
        allowed: {type: string, description: 'Which values are allowed, in English. `valueType` says the same as data.'}
        valueType: {$ref: '#/components/schemas/RaftConfigValueType'}
        optional: {type: boolean, description: Whether an empty value is allowed.}
        effect: {type: string, enum: [live, restart, unused], description: When this injection point or mapping uses a change.}
        declaredBy:
          type: string
          description: >-
            The class and its member, such as `com.acme.Shop#discount`; or `configuration#` and the name of a property whose value
            refers to this one, as in `${name}`.
        secret: {type: boolean, description: Whether the property is a secret.}
        otherName: {type: boolean, description: 'Only present if true: it is one of several names of a setting, and not the usual one.'}
        constraints: {type: array, description: 'Constraints of Bean Validation, such as `@Max(value=100)`.', items: {type: string}}
        constraintDetails: {type: array, description: The same as data., items: {$ref: '#/components/schemas/RaftConfigConstraint'}}
        values: {type: array, description: All allowed values; only for an enum or a boolean., items: {type: string}}
    RaftConfigValueType:
      type: object
      description: The values of a type. Later versions may add kinds.
      required: [kind]
      properties:
        kind:
          type: string
          enum: [integer, number, boolean, character, text, host, class, duration, size, milliseconds, flag, schedule, enum, converted,
            custom, list, map]
        min: {type: string, description: 'With `integer`, if the type is smaller than `long`: the least value.'}
        max: {type: string, description: 'With `min`: the greatest value.'}
        default: {type: string, description: 'With `schedule`: the one that applies without a value.'}
        values: {type: string, description: 'With `enum`: up to 50 constants, separated by commas.'}
        more: {type: string, description: 'With `enum`: `true` if it has more constants.'}
        to: {type: string, description: 'With `converted`: the class to which the application converts the text.'}
        converter: {type: string, description: 'With `custom`: the class of the declared converter.'}
        element: {$ref: '#/components/schemas/RaftConfigValueType'}
    RaftConfigConstraint:
      type: object
      description: A constraint of Bean Validation.
      required: [name]
      properties:
        name: {type: string, description: 'The simple name of the annotation, such as `Size`.'}
        attributes: {type: object, description: 'Those that are set, each as a string, such as `{"max": "40"}`. Missing if there are none.'}
    RaftConfigEffectiveList:
      type: object
      required: [nodeId, revision, properties]
      properties:
        nodeId: {$ref: '#/components/schemas/RaftConfigNodeId'}
        revision: {type: integer, format: int64, description: The revision that this node has.}
        ordinal: {type: integer, description: 'Of the stored properties there: config sources with a higher one override them.'}
        properties: {type: array, items: {$ref: '#/components/schemas/RaftConfigEffectiveProperty'}}
        notStored:
          type: array
          description: Together with `properties` sorted by name.
          items: {$ref: '#/components/schemas/RaftConfigOtherValue'}
        followers: {type: integer, format: int64, description: 'How many nodes follow this one, directly or through others.'}
        restartPending:
          type: array
          description: >-
            The names in the range of this page of which this instance or one of its followers uses an older value until it restarts.
            They need not be stored any more.
          items:
            type: object
            required: [name, places, followers]
            properties:
              name: {type: string, description: Without a profile.}
              places:
                type: array
                description: Where the application on this node has an older value; empty if only followers do.
                items: {type: string}
              followers: {type: integer, format: int64, description: 'How many followers do, for the first 100 names.'}
        next: {type: string, description: Send this as `after` to get the next page; missing on the last page.}
    RaftConfigOtherValue:
      type: object
      required: [name, source]
      properties:
        name: {type: string}
        value:
          type: [string, 'null']
          description: '`null` if there is none, or if it is hidden. Missing if another stored property has it.'
        masked: {type: boolean, description: '`true` if the value is hidden from the caller, otherwise missing.'}
        source: {type: [string, 'null'], description: 'The config source; `null` if none has a value.'}
        ordinal: {type: integer}
        storedAs: {type: string, description: 'The stored property that has the value, such as `%prod.shop.banner`; otherwise missing.'}
        rejectedBy: {$ref: '#/components/schemas/RaftConfigRejectedBy'}
    RaftConfigEffectiveProperty:
      allOf:
        - $ref: '#/components/schemas/RaftConfigProperty'
        - type: object
          required: [effective, protected, shadowedBy]
          properties:
            effective: {type: boolean, description: Whether the application uses this property. `false` if there is a `rejectedBy`.}
            protected:
              type: boolean
              description: 'Whether the name is protected, and the property therefore hidden from the application.'
            tried:
              type: boolean
              description: '`true` if the application tries another value now, which is not stored; otherwise missing.'
            deployed:
              type: object
              description: >-
                What the application would use if nothing were stored, as in `notStored`. Missing for names that it does not declare, and
                if another source overrides the property.
              properties:
                value: {type: [string, 'null']}
                masked: {type: boolean}
                source: {type: [string, 'null']}
                ordinal: {type: integer}
    RaftConfigPropertyList:
      type: object
      required: [revision, properties]
      properties:
        revision: {type: integer, format: int64, description: The revision that the page shows.}
        properties: {type: array, items: {$ref: '#/components/schemas/RaftConfigProperty'}}
        next: {type: string, description: Send this as `after` to get the next page; missing on the last page.}
    RaftConfigPropertySources:
      type: object
      required: [name, profiles, label, version, state, propertySources]
      properties:
        name: {type: string, description: The name of the application in the request.}
        profiles: {type: array, items: {type: string}}
        label: {type: [string, 'null']}
        version: {type: string, description: The revision of the store.}
        state: {type: 'null'}
        propertySources:
          type: array
          description: One source for each profile, and one for the names without a profile. An earlier source overrides the later ones.
          items:
            type: object
            required: [name, source]
            properties:
              name: {type: string, description: 'Such as `raft-config-prod`, and `raft-config` without a profile.'}
              source: {type: object, description: 'The values by name, without the profile.', additionalProperties: {type: string}}
    RaftConfigPut:
      type: object
      required: [value]
      additionalProperties: false
      properties:
        value: {type: string}
        comment: {type: [string, 'null'], description: Why the change is made; kept in the history., maxLength: 1024}
    RaftConfigPatch: {type: object, additionalProperties: {type: [string, 'null']}}
    RaftConfigPatched:
      type: object
      required: [revision]
      properties:
        revision: {type: integer, format: int64, description: The new revision.}
        confirmed:
          type: array
          description: The names in `changes` that an approved import has only written again to record its source. Missing if there are none.
          items: {type: string}
        changes:
          type: array
          description: The result of each change, in the order of the request, and then the removals of the other form of a list or map; missing if a request with over 128 changes is repeated.
          items:
            anyOf:
              - $ref: '#/components/schemas/RaftConfigProperty'
              - $ref: '#/components/schemas/RaftConfigRemoval'
        trial: {$ref: '#/components/schemas/RaftConfigTrialStep'}
        cancelled: {$ref: '#/components/schemas/RaftConfigCancelled'}
        unchecked: {$ref: '#/components/schemas/RaftConfigUnchecked'}
        startProblems: {$ref: '#/components/schemas/RaftConfigStartProblems'}
        partlyChecked: {$ref: '#/components/schemas/RaftConfigPartlyChecked'}
        notRehearsed: {$ref: '#/components/schemas/RaftConfigNotRehearsed'}
        dryRun: {type: boolean, description: '`true` if the request was only checked, otherwise missing.'}
        appliedOn: {$ref: '#/components/schemas/RaftConfigAppliedOn'}
        notYetOn: {$ref: '#/components/schemas/RaftConfigNotYetOn'}
        rejectedBy: {$ref: '#/components/schemas/RaftConfigRejectedBy'}
        followers: {$ref: '#/components/schemas/RaftConfigFollowersAwaited'}
    RaftConfigRemoval:
      type: object
      required: [name, value, revision, removed, effect]
      properties:
        name: {type: string}
        value: {type: 'null'}
        revision: {type: integer, format: int64, description: The new revision.}
        removed: {type: boolean, description: Whether the property existed.}
        effect: {type: string, enum: [live, restart, unused, unknown], description: When the application uses the change.}
        inactiveProfile: {$ref: '#/components/schemas/RaftConfigInactiveProfile'}
        didYouMean: {$ref: '#/components/schemas/RaftConfigDidYouMean'}
        keptBy: {$ref: '#/components/schemas/RaftConfigKeptBy'}
        remaining: {$ref: '#/components/schemas/RaftConfigRemaining'}
        ignoredBy: {$ref: '#/components/schemas/RaftConfigIgnoredBy'}
        usedBy: {$ref: '#/components/schemas/RaftConfigUsedBy'}
        overriddenOn: {$ref: '#/components/schemas/RaftConfigOverriddenOn'}
        needsTrial: {$ref: '#/components/schemas/RaftConfigNeedsTrial'}
        needsApproval: {$ref: '#/components/schemas/RaftConfigNeedsApproval'}
        needsAdmin: {$ref: '#/components/schemas/RaftConfigNeedsAdmin'}
        trial: {$ref: '#/components/schemas/RaftConfigTrialStep'}
        planned: {$ref: '#/components/schemas/RaftConfigPlanned'}
        cancelled: {$ref: '#/components/schemas/RaftConfigCancelled'}
        alsoRemoved: {$ref: '#/components/schemas/RaftConfigAlsoRemoved'}
        unchecked: {$ref: '#/components/schemas/RaftConfigUnchecked'}
        partlyChecked: {$ref: '#/components/schemas/RaftConfigPartlyChecked'}
        notRehearsed: {$ref: '#/components/schemas/RaftConfigNotRehearsed'}
        dryRun: {type: boolean, description: '`true` if the request was only checked, otherwise missing.'}
        appliedOn: {$ref: '#/components/schemas/RaftConfigAppliedOn'}
        notYetOn: {$ref: '#/components/schemas/RaftConfigNotYetOn'}
        rejectedBy: {$ref: '#/components/schemas/RaftConfigRejectedBy'}
        followers: {$ref: '#/components/schemas/RaftConfigFollowersAwaited'}
    RaftConfigChange:
      type: object
      required: [name, type, value, old]
      properties:
        name: {type: string}
        type: {type: string, enum: [NEW, UPDATE, REMOVE]}
        value: {type: [string, 'null'], description: The new value; `null` if removed or secret.}
        old: {type: [string, 'null'], description: The old value; `null` if there was none or it is secret.}
        masked: {type: boolean, description: '`true` for a secret, otherwise missing.'}
        oldMasked: {type: boolean, description: '`true` if only the old value is secret, otherwise missing.'}
        revealed: {type: boolean, description: '`true` if `secret=false` has made this secret readable, otherwise missing.'}
        planned: {$ref: '#/components/schemas/RaftConfigPlanned'}
        effect:
          type: string
          enum: [live, restart, unused, unknown]
          description: When the application uses the change; only in responses to writes.
        inactiveProfile: {$ref: '#/components/schemas/RaftConfigInactiveProfile'}
        didYouMean: {$ref: '#/components/schemas/RaftConfigDidYouMean'}
        keptBy: {$ref: '#/components/schemas/RaftConfigKeptBy'}
        replaces: {$ref: '#/components/schemas/RaftConfigReplaces'}
        hides: {$ref: '#/components/schemas/RaftConfigHides'}
        remaining: {$ref: '#/components/schemas/RaftConfigRemaining'}
        ignoredBy: {$ref: '#/components/schemas/RaftConfigIgnoredBy'}
        usedBy: {$ref: '#/components/schemas/RaftConfigUsedBy'}
        overriddenOn: {$ref: '#/components/schemas/RaftConfigOverriddenOn'}
        needsTrial: {$ref: '#/components/schemas/RaftConfigNeedsTrial'}
        needsApproval: {$ref: '#/components/schemas/RaftConfigNeedsApproval'}
        needsAdmin: {$ref: '#/components/schemas/RaftConfigNeedsAdmin'}
        shadowedBy:
          type: object
          description: In responses to writes, what the application on this node uses instead of the new value; missing if there is none.
          required: [source, ordinal, name]
          properties:
            source: {type: string, description: The config source.}
            ordinal: {type: integer}
            name: {type: string, description: 'The property name in that source, including a profile.'}
    RaftConfigRevisionMade:
      type: object
      required: [revision, by, at, comment, cause, changes]
      properties:
        revision: {type: integer, format: int64}
        by: {type: string, description: Who made the change; empty if unknown.}
        byLeader: {$ref: '#/components/schemas/RaftConfigByLeader'}
        at: {type: string, format: date-time, description: The time of the change.}
        comment: {type: [string, 'null'], description: 'The comment of the change, if it had one.'}
        cause: {$ref: '#/components/schemas/RaftConfigCause'}
        changes: {type: array, items: {$ref: '#/components/schemas/RaftConfigChange'}}
        plans:
          type: array
          description: What the revision has planned, made, cancelled or dropped. Missing if it concerns no plan, and in the events of a watch.
          items: {$ref: '#/components/schemas/RaftConfigPlanned'}
        proposal:
          type: object
          description: The proposal that the revision has made or ended. Missing for none, and in the events of a watch.
          required: [revision, by, event, names]
          properties:
            revision: {type: integer, format: int64}
            by: {type: string, description: Its author.}
            event: {type: string, enum: [proposed, approved, rejected, withdrawn, removed]}
            names: {type: array, items: {type: string}}
    RaftConfigRevisions:
      type: object
      required: [revision, oldestRevision, revisions]
      properties:
        revision: {type: integer, format: int64, description: The newest revision.}
        oldestRevision: {type: integer, format: int64, description: From this revision on the history has all changes of the names that were asked for.}
        revisions: {type: array, items: {$ref: '#/components/schemas/RaftConfigRevisionMade'}}
        tried: {$ref: '#/components/schemas/RaftConfigTried'}
        next: {type: string, description: Send this as `after` to get the next page; missing on the last page.}
    RaftConfigPropertyRevision:
      type: object
      required: [revision, by, at, comment, cause, type, value, old]
      properties:
        revision: {type: integer, format: int64}
        by: {type: string, description: Who made the change; empty if unknown.}
        byLeader: {$ref: '#/components/schemas/RaftConfigByLeader'}
        at: {type: string, format: date-time, description: The time of the change.}
        comment: {type: [string, 'null'], description: 'The comment of the change, if it had one.'}
        cause: {$ref: '#/components/schemas/RaftConfigCause'}
        type: {type: string, enum: [NEW, UPDATE, REMOVE]}
        value: {type: [string, 'null'], description: The new value; `null` if removed or secret.}
        old: {type: [string, 'null'], description: The old value; `null` if there was none or it is secret.}
        masked: {type: boolean, description: '`true` for a secret, otherwise missing.'}
        oldMasked: {type: boolean, description: '`true` if only the old value is secret, otherwise missing.'}
        revealed: {type: boolean, description: '`true` if `secret=false` has made this secret readable, otherwise missing.'}
        planned: {$ref: '#/components/schemas/RaftConfigPlanned'}
    RaftConfigPropertyHistory:
      type: object
      required: [name, revision, oldestRevision, revisions]
      properties:
        name: {type: string}
        revision: {type: integer, format: int64, description: The newest revision.}
        oldestRevision: {type: integer, format: int64, description: From this revision on the history has all changes of the names that were asked for.}
        proposal: {type: integer, format: int64, description: 'The newest proposal that would change it, otherwise missing.'}
        planned: {$ref: '#/components/schemas/RaftConfigPlanned'}
        revisions: {type: array, items: {$ref: '#/components/schemas/RaftConfigPropertyRevision'}}
        tried: {$ref: '#/components/schemas/RaftConfigTried'}
        next: {type: string, description: Send this as `after` to get the next page; missing on the last page.}
    RaftConfigDiff:
      type: object
      required: [from, to, changes]
      properties:
        from: {type: integer, format: int64}
        to: {type: integer, format: int64}
        changes: {type: array, items: {$ref: '#/components/schemas/RaftConfigChange'}}
    RaftConfigRollback:
      type: object
      required: [toRevision]
      additionalProperties: false
      properties:
        toRevision: {type: integer, format: int64, minimum: 0, description: The revision to restore.}
        prefix: {type: string, default: '', description: Only names that begin with this.}
        comment: {type: [string, 'null'], description: 'Why the change is made. The default is `Rollback to revision 4`.', maxLength: 1024}
    RaftConfigUndo:
      type: object
      required: [revision]
      additionalProperties: false
      properties:
        revision: {type: integer, format: int64, minimum: 0, description: The revision to take back.}
        prefix:
          type: string
          description: >-
            Takes back only a part: the names that begin with this. With `application`, an empty prefix chooses all names of that
            application.
        comment: {type: [string, 'null'], description: 'Why the change is made. The default is `Undo of revision 4`.', maxLength: 1024}
    RaftConfigTransaction:
      type: object
      additionalProperties: false
      properties:
        compare: {type: array, description: Conditions that must all hold., items: {$ref: '#/components/schemas/RaftConfigCompare'}}
        success: {type: array, items: {$ref: '#/components/schemas/RaftConfigChangeWanted'}}
        failure: {type: array, items: {$ref: '#/components/schemas/RaftConfigChangeWanted'}}
        comment: {type: [string, 'null'], description: Why the change is made., maxLength: 1024}
    RaftConfigCompare:
      type: object
      required: [name]
      description: The name, and exactly one of the other fields.
      minProperties: 2
      maxProperties: 2
      additionalProperties: false
      properties:
        name: {type: string}
        value: {type: string, description: The expected value; not for secrets.}
        revision: {type: integer, format: int64, minimum: 1, description: The revision of its last change.}
        version: {type: integer, format: int64, minimum: 1, description: The expected `version`.}
        absent: {type: boolean, description: Whether the property must be absent.}
    RaftConfigChangeWanted:
      type: object
      required: [name, value]
      additionalProperties: false
      properties: {name: {type: string}, value: {type: [string, 'null'], description: '`null` removes the property.'}}
    RaftConfigRolledBack:
      type: object
      required: [revision, toRevision]
      properties:
        revision: {type: integer, format: int64, description: 'The new revision, or the current one if nothing differed.'}
        toRevision: {type: integer, format: int64}
        changes:
          type: array
          description: Missing if the request is repeated after its revision was dropped from the history.
          items: {$ref: '#/components/schemas/RaftConfigChange'}
        plans:
          type: array
          description: The plans that it brings back (`PLANNED`) or cancels. Missing if there are none.
          items: {$ref: '#/components/schemas/RaftConfigPlanned'}
        unchecked: {$ref: '#/components/schemas/RaftConfigUnchecked'}
        partlyChecked: {$ref: '#/components/schemas/RaftConfigPartlyChecked'}
        notRehearsed: {$ref: '#/components/schemas/RaftConfigNotRehearsed'}
        startProblems: {$ref: '#/components/schemas/RaftConfigStartProblems'}
        dryRun: {type: boolean, description: '`true` if the request was only checked, otherwise missing.'}
        appliedOn: {$ref: '#/components/schemas/RaftConfigAppliedOn'}
        notYetOn: {$ref: '#/components/schemas/RaftConfigNotYetOn'}
        rejectedBy: {$ref: '#/components/schemas/RaftConfigRejectedBy'}
        followers: {$ref: '#/components/schemas/RaftConfigFollowersAwaited'}
    RaftConfigUndone:
      type: object
      required: [revision, undoneRevision]
      properties:
        revision: {type: integer, format: int64, description: The new revision.}
        undoneRevision: {type: integer, format: int64}
        changes:
          type: array
          description: Missing if the request is repeated after its revision was dropped from the history.
          items: {$ref: '#/components/schemas/RaftConfigUndoneChange'}
        plans:
          type: array
          description: The plans that it brings back (`PLANNED`) or cancels. Missing if there are none.
          items: {$ref: '#/components/schemas/RaftConfigPlanned'}
        othersUnknown:
          type: boolean
          description: >-
            `true` if this node lacks the changes of some applications from the time of the undone revision, otherwise missing. If the
            revision had such changes, they stay.
        trial: {$ref: '#/components/schemas/RaftConfigTrialStep'}
        unchecked: {$ref: '#/components/schemas/RaftConfigUnchecked'}
        partlyChecked: {$ref: '#/components/schemas/RaftConfigPartlyChecked'}
        notRehearsed: {$ref: '#/components/schemas/RaftConfigNotRehearsed'}
        startProblems: {$ref: '#/components/schemas/RaftConfigStartProblems'}
        dryRun: {type: boolean, description: '`true` if the request was only checked, otherwise missing.'}
        appliedOn: {$ref: '#/components/schemas/RaftConfigAppliedOn'}
        notYetOn: {$ref: '#/components/schemas/RaftConfigNotYetOn'}
        rejectedBy: {$ref: '#/components/schemas/RaftConfigRejectedBy'}
        followers: {$ref: '#/components/schemas/RaftConfigFollowersAwaited'}
    RaftConfigUndoneChange:
      type: object
      description: A change, with the property or the removal that it results in.
      required: [name, type, value, old, revision]
      properties:
        name: {type: string}
        type: {type: string, enum: [NEW, UPDATE, REMOVE]}
        value: {type: [string, 'null'], description: The new value; `null` if removed or secret.}
        old: {type: [string, 'null'], description: The old value; `null` if there was none or it is secret.}
        masked: {type: boolean, description: '`true` for a secret, otherwise missing.'}
        oldMasked: {type: boolean, description: '`true` if only the old value is secret, otherwise missing.'}
        planned: {$ref: '#/components/schemas/RaftConfigPlanned'}
        effect:
          type: string
          enum: [live, restart, unused, unknown]
          description: When the application uses the change; only in responses to writes.
        inactiveProfile: {$ref: '#/components/schemas/RaftConfigInactiveProfile'}
        didYouMean: {$ref: '#/components/schemas/RaftConfigDidYouMean'}
        keptBy: {$ref: '#/components/schemas/RaftConfigKeptBy'}
        replaces: {$ref: '#/components/schemas/RaftConfigReplaces'}
        hides: {$ref: '#/components/schemas/RaftConfigHides'}
        remaining: {$ref: '#/components/schemas/RaftConfigRemaining'}
        ignoredBy: {$ref: '#/components/schemas/RaftConfigIgnoredBy'}
        usedBy: {$ref: '#/components/schemas/RaftConfigUsedBy'}
        overriddenOn: {$ref: '#/components/schemas/RaftConfigOverriddenOn'}
        needsTrial: {$ref: '#/components/schemas/RaftConfigNeedsTrial'}
        needsApproval: {$ref: '#/components/schemas/RaftConfigNeedsApproval'}
        needsAdmin: {$ref: '#/components/schemas/RaftConfigNeedsAdmin'}
        shadowedBy:
          type: object
          description: In responses to writes, what the application on this node uses instead of the new value; missing if there is none.
          required: [source, ordinal, name]
          properties:
            source: {type: string, description: The config source.}
            ordinal: {type: integer}
            name: {type: string, description: 'The property name in that source, including a profile.'}
        revision: {type: integer, format: int64, description: The revision of its last change.}
        createdRevision: {type: integer, format: int64, description: 'The revision that created it; 0 if it does not exist yet.'}
        version: {type: integer, format: int64, description: 'The number of writes to it, including its creation.'}
        modifiedBy: {type: string, description: Who made the last change; empty if unknown.}
        modifiedAt: {type: string, format: date-time, description: The time of the change.}
        comment: {type: [string, 'null'], description: 'The comment of the change, if it had one.'}
        removed: {type: boolean, description: Whether the property existed.}
    RaftConfigDrift:
      type: array
      description: 'What others have done to the properties that the file would change. Without `source`, it only has the overrides of deployments.'
      items:
        type: object
        required: [name, kind]
        properties:
          name: {type: string}
          kind:
            type: string
            enum: [WRITTEN, REMOVED, PLANNED, UNKNOWN, OVERRIDDEN]
            description: >-
              `UNKNOWN` has no other fields: the name is new, or was removed in a revision that the history no longer has. `OVERRIDDEN`
              has only `application` and `source`: somebody has set another value for the deployment of that application.
          application: {type: string}
          source: {type: string, description: 'Of the override, such as `config/application.properties`.'}
          revision: {type: integer, format: int64}
          by: {type: string}
          at: {type: string, format: date-time, description: 'The time of the change; for a plan, when it is due.'}
          comment: {type: [string, 'null']}
    RaftConfigImported:
      type: object
      required: [revision]
      properties:
        revision: {type: integer, format: int64, description: 'The new revision, or the current one if nothing differed.'}
        changes:
          type: array
          description: Missing if the request is repeated after its revision was dropped from the history.
          items: {$ref: '#/components/schemas/RaftConfigChange'}
        skipped:
          type: array
          description: The properties that were left out; only with `skip=refused`, or `drift=keep` for the rest of a list.
          items:
            type: object
            required: [name, reason]
            properties:
              name: {type: string}
              reason: {type: string, description: Why it was left out.}
              code: {$ref: '#/components/schemas/RaftConfigReasonCode'}
              arguments: {$ref: '#/components/schemas/RaftConfigReasonArguments'}
              hint: {$ref: '#/components/schemas/RaftConfigHint'}
        keptSecrets:
          type: array
          description: Only with `secrets=missing`, the stored secrets whose values in the file were ignored. Missing if there are none.
          items: {type: string}
        unresolvedVariables:
          type: array
          description: The environment variables in the file that set no known property, and keep their own names. Missing if there are none.
          items: {type: string}
        drift: {$ref: '#/components/schemas/RaftConfigDrift'}
        confirmed:
          type: array
          description: 'Only with `source`: the properties that were written again with the same value, to record the source.'
          items: {type: string}
        missingSecrets:
          type: array
          description: The secrets that the file names, and the store lacks after the import. Missing if there are none.
          items: {type: string}
        needsApproval: {type: boolean, description: '`true` in a dry run of an import that would become a proposal, otherwise missing.'}
        trial: {$ref: '#/components/schemas/RaftConfigTrialStep'}
        unchecked: {$ref: '#/components/schemas/RaftConfigUnchecked'}
        partlyChecked: {$ref: '#/components/schemas/RaftConfigPartlyChecked'}
        notRehearsed: {$ref: '#/components/schemas/RaftConfigNotRehearsed'}
        dryRun: {type: boolean, description: '`true` if the request was only checked, otherwise missing.'}
        appliedOn: {$ref: '#/components/schemas/RaftConfigAppliedOn'}
        notYetOn: {$ref: '#/components/schemas/RaftConfigNotYetOn'}
        rejectedBy: {$ref: '#/components/schemas/RaftConfigRejectedBy'}
        followers: {$ref: '#/components/schemas/RaftConfigFollowersAwaited'}
    RaftConfigTransacted:
      type: object
      required: [succeeded, revision]
      properties:
        succeeded: {type: boolean, description: Whether all conditions in `compare` held.}
        revision: {type: integer, format: int64, description: The new revision.}
        changes:
          type: array
          description: The result of each change; missing if a request with more than 128 changes is repeated.
          items:
            anyOf:
              - $ref: '#/components/schemas/RaftConfigProperty'
              - $ref: '#/components/schemas/RaftConfigRemoval'
        trial: {$ref: '#/components/schemas/RaftConfigTrialStep'}
        cancelled: {$ref: '#/components/schemas/RaftConfigCancelled'}
        unchecked: {$ref: '#/components/schemas/RaftConfigUnchecked'}
        partlyChecked: {$ref: '#/components/schemas/RaftConfigPartlyChecked'}
        notRehearsed: {$ref: '#/components/schemas/RaftConfigNotRehearsed'}
        startProblems: {$ref: '#/components/schemas/RaftConfigStartProblems'}
        dryRun: {type: boolean, description: '`true` if the request was only checked, otherwise missing.'}
        appliedOn: {$ref: '#/components/schemas/RaftConfigAppliedOn'}
        notYetOn: {$ref: '#/components/schemas/RaftConfigNotYetOn'}
        rejectedBy: {$ref: '#/components/schemas/RaftConfigRejectedBy'}
        followers: {$ref: '#/components/schemas/RaftConfigFollowersAwaited'}
    RaftConfigReplica:
      type: object
      required: [id, storageId, address]
      properties:
        id: {$ref: '#/components/schemas/RaftConfigNodeId'}
        storageId: {type: string, description: Identifies the data directory.}
        address: {type: [string, 'null'], description: '`host:port`.'}
    RaftConfigMembership:
      type: object
      required: [index, joint, voters, oldVoters, learners]
      properties:
        index: {type: integer, format: int64, description: The index of its log entry.}
        joint: {type: boolean, description: 'Whether a membership change is half done, so that the old and the new voters must both agree.'}
        voters: {type: array, items: {$ref: '#/components/schemas/RaftConfigReplica'}}
        oldVoters: {type: array, items: {$ref: '#/components/schemas/RaftConfigReplica'}}
        learners: {type: array, items: {$ref: '#/components/schemas/RaftConfigReplica'}}
    RaftConfigCatchUp:
      type: [object, 'null']
      description: How far a new voter has copied the log; `null` if it is not catching up.
      properties: {round: {type: integer}, entriesBehind: {type: integer, format: int64}}
    RaftConfigPeer:
      type: object
      required: [id, storageId, connected, encrypted, problem, matchIndex, lag, catchUp]
      properties:
        id: {$ref: '#/components/schemas/RaftConfigNodeId'}
        storageId: {type: [string, 'null']}
        connected: {type: boolean}
        encrypted: {type: [boolean, 'null'], description: Whether the connection uses TLS; `null` without a connection.}
        problem: {type: [string, 'null'], description: Why the peer is not connected.}
        matchIndex:
          type: [integer, 'null']
          format: int64
          description: The last log entry that the peer has in common with the leader; only the leader knows.
        lag: {type: [integer, 'null'], format: int64, description: How many log entries the peer lacks; only the leader knows.}
        catchUp: {$ref: '#/components/schemas/RaftConfigCatchUp'}
    RaftConfigCaller:
      type: object
      required: [name, authenticated, read, write, readable, writable, admin, approves, applications]
      properties:
        name: {type: string, description: Empty if unknown.}
        authenticated: {type: boolean}
        read:
          type: array
          description: The prefixes that the caller can use for lists and watches. The empty one stands for all properties.
          items: {type: string}
        write: {type: array, description: The prefixes of the properties that the caller may change., items: {type: string}}
        readable:
          type: array
          description: >-
            The prefixes of the properties that the caller may read. `fees` stands for the property `fees`, its elements such as
            `fees[0]`, and all properties that begin with `fees.`.
          items: {type: string}
        writable: {type: array, description: The same for the properties that the caller may change., items: {type: string}}
        logout:
          type: string
          description: 'Where the caller can log out, relative to this resource. It is missing if the application has no logout.'
        admin: {type: boolean, description: 'Whether the caller may change members and log levels, and take and restore backups.'}
        approves: {type: boolean, description: Whether the caller may approve the changes of others that they may also write.}
        applications:
          type: array
          description: The applications for which a pattern in `rights.applications` gives the caller a right.
          items:
            type: object
            required: [name, right]
            properties: {name: {type: string}, right: {type: string, enum: [read, write, own]}}
        sharedProfiles:
          type: array
          description: Missing without `applications`. The caller also reads the names with these profiles, and those without one.
          items: {type: string}
    RaftConfigStatus:
      type: object
      required: [nodeId, clusterId, storageId, role, term, leader, commitIndex, lastApplied, lastLogIndex, snapshotIndex, revision,
        version, featureLevel, schema, caughtUp, reachableVoters, stopping, degraded, wayOut, place, waitingFor, membership,
        committedMembership, changingMembership, disk, secrets, followers, peersInPlainText, peers]
      properties:
        nodeId: {$ref: '#/components/schemas/RaftConfigNodeId'}
        clusterId: {type: [string, 'null'], description: '`null` until the node belongs to a cluster.'}
        storageId: {type: string, description: Identifies the data directory.}
        role:
          type: string
          enum: [LEADER, FOLLOWER, CANDIDATE, LEARNER, OBSERVER]
          description: '`OBSERVER` is a node that follows the cluster without being a member.'
        term: {type: integer, format: int64}
        leader: {type: [string, 'null'], description: '`null` if unknown.'}
        commitIndex: {type: integer, format: int64}
        lastApplied: {type: integer, format: int64}
        lastLogIndex: {type: integer, format: int64}
        snapshotIndex: {type: integer, format: int64}
        revision: {type: integer, format: int64, description: The revision that this node has.}
        version: {type: string, description: The version of this extension on the node.}
        featureLevel: {type: integer, description: "The version of formats and rules that the cluster uses. A follower does not know it, and shows 1."}
        newestFeatureLevel: {type: integer, description: The newest feature level that this node supports.}
        schema: {type: string, description: The fingerprint of the schema of this build.}
        restartPending:
          type: integer
          description: Of how many properties this instance uses an older value until it restarts. Its effective properties name them.
        stale:
          type: array
          items: {type: string}
          description: The live values, beans and settings of this instance that keep earlier values, because they can't use the present ones.
        startupValues: {type: string, description: 'The setting `startup.values`: `none`, or a revision. Missing if it is `all`.'}
        webhooks: {type: boolean, description: 'True on a member if `webhooks.hosts` is set, or if the store has webhooks. Otherwise missing.'}
        storeName: {type: string, description: 'The setting `quarkus.raft-config.store-name`, if it is set.'}
        caughtUp:
          type: boolean
          description: Whether this node has applied everything that was committed before it started or lost its leader.
        reachableVoters: {type: integer}
        stopping: {type: boolean}
        degraded:
          type: [string, 'null']
          description: 'Why this node stopped participating, or rejects writes and linearizable reads; otherwise `null`.'
        wayOut: {type: [string, 'null'], description: What an operator can do about `degraded` or `place`.}
        missingSettings:
          type: array
          items: {type: string}
          description: The settings without which this member would lose what is written, and what to do. It accepts no new value unless this is empty.
        place:
          type: string
          enum: [BLANK, VOTER, LEARNER, REMOVED, REPLACED]
          description: >-
            The node's part in its cluster. `BLANK` has none yet, `REMOVED` was removed from the members, and `REPLACED` has lost its
            name to a node with another data directory.
        waitingFor: {type: [string, 'null'], description: What a `BLANK` node waits for.}
        application:
          type: object
          description: The application on this node.
          required: [name, profiles, color]
          properties:
            name: {type: string}
            profiles: {type: array, description: 'The active profiles, after the setting `quarkus.raft-config.application`. The first one wins.', items: {type: string}}
            color: {type: [string, 'null'], description: 'The setting `quarkus.raft-config.console.color`.'}
            embedded: {type: boolean, description: 'True if the store belongs to this application, so that a name without a profile means the property that it reads.'}
        membership: {$ref: '#/components/schemas/RaftConfigMembership'}
        committedMembership: {$ref: '#/components/schemas/RaftConfigMembership'}
        changingMembership: {type: boolean}
        disk:
          type: object
          description: What the node stores, in bytes.
          required: [logBytes, logBytesMax, stateBytes, stateBytesMax, freeBytes]
          properties:
            logBytes: {type: integer, format: int64, description: The size of the log.}
            logBytesMax: {type: integer, format: int64, description: The size of the log at which writes are rejected.}
            stateBytes: {type: integer, format: int64, description: The size of all properties.}
            stateBytesMax: {type: integer, format: int64, description: The most that all properties may take.}
            freeBytes:
              type: [integer, 'null']
              format: int64
              description: 'The free space in the file system of the data directory; `null` if unknown.'
        secrets:
          type: object
          description: The state of the encryption of secrets.
          required: [key, unprotected, missingKeys, problem]
          properties:
            key: {type: [string, 'null'], description: The id of `secrets.key`; `null` if it is not set.}
            unprotected:
              type: integer
              description: 'How many secrets are in clear text or encrypted with another key, although `secrets.key` is set.'
            readablePasswords:
              type: array
              description: >-
                Only in `GET /status`, and only if there are any: the properties whose value contains a password and is not secret,
                as far as the caller may read them.
              items: {type: string}
            missingKeys:
              type: array
              description: The ids of keys that this node lacks. Its application can't use the values that they encrypt.
              items: {type: string}
            problem: {type: [string, 'null'], description: 'What is missing, and what to do.'}
        ageMillis:
          type: integer
          format: int64
          description: 'Only for an `OBSERVER`: for how long no member has confirmed that its values are the current ones.'
        followers:
          type: object
          description: The nodes that follow this one, directly or through others.
          required: [count, lowestRevision]
          properties:
            count: {type: integer, format: int64}
            lowestRevision:
              type: [integer, 'null']
              format: int64
              description: 'The lowest revision among them; 0 if one has no values yet.'
            restartPending: {type: integer, format: int64, description: How many of them use an older value until they restart.}
        peersInPlainText:
          type: integer
          description: How many peers are connected without TLS. This must be 0 on all nodes before you remove `peer.insecure`.
        peers: {type: array, items: {$ref: '#/components/schemas/RaftConfigPeer'}}
    RaftConfigMember:
      type: object
      required: [id, storageId, address, voter]
      properties:
        id: {$ref: '#/components/schemas/RaftConfigNodeId'}
        storageId: {type: string}
        address: {type: [string, 'null']}
        voter: {type: boolean}
        oldVoter: {type: boolean, description: Whether it was a voter before the change; only while the membership is joint.}
        connected: {type: boolean}
        matchIndex: {type: [integer, 'null'], format: int64}
        lag: {type: [integer, 'null'], format: int64}
        catchUp: {$ref: '#/components/schemas/RaftConfigCatchUp'}
    RaftConfigMembers:
      type: object
      required: [index, joint, members, changing, committed]
      properties:
        index: {type: integer, format: int64, description: The index of the log entry of the latest membership.}
        joint: {type: boolean}
        members: {type: array, items: {$ref: '#/components/schemas/RaftConfigMember'}}
        changing: {type: boolean, description: Whether a change is in progress.}
        committed:
          type: object
          description: The committed membership, without the state of each member.
          properties:
            index: {type: integer, format: int64}
            joint: {type: boolean}
            members: {type: array, items: {$ref: '#/components/schemas/RaftConfigMember'}}
    RaftConfigMembersProgress:
      allOf:
        - $ref: '#/components/schemas/RaftConfigMembers'
        - type: object
          required: [progress]
          properties: {progress: {type: string, enum: [catching-up, joint]}}
    RaftConfigMembersSet:
      type: object
      required: [index, members]
      properties:
        index: {type: integer, format: int64}
        members: {type: array, items: {$ref: '#/components/schemas/RaftConfigMemberWanted'}}
    RaftConfigMemberWanted:
      type: object
      required: [id]
      additionalProperties: false
      properties:
        id: {$ref: '#/components/schemas/RaftConfigNodeId'}
        address: {type: [string, 'null'], description: '`host:port`; only a new member needs it.'}
        voter: {type: boolean, default: true}
    RaftConfigMembersWanted:
      type: object
      required: [members]
      additionalProperties: false
      properties:
        members: {type: array, minItems: 1, maxItems: 100, items: {$ref: '#/components/schemas/RaftConfigMemberWanted'}}
    RaftConfigRestored:
      type: object
      required: [revision, properties, clusterId, nodeId, takenAt]
      properties:
        revision: {type: integer, format: int64, description: The revision of the backup.}
        properties: {type: integer, description: The number of properties.}
        clusterId: {type: string, description: The cluster that the backup was taken from.}
        nodeId: {type: string, description: The node that the backup was taken from.}
        takenAt: {type: string, format: date-time}
        pausedWebhooks: {type: integer, description: 'The number of webhooks in the backup, if it has any. `POST /webhooks/resume` lets them send.'}
        tokens:
          type: array
          description: The tokens in the backup, if it has any. Withdraw again those that were withdrawn after it was taken.
          items: {$ref: '#/components/schemas/RaftConfigToken'}
        dryRun: {type: boolean, description: '`true` if the request was only checked, otherwise missing.'}
        appliedOn: {$ref: '#/components/schemas/RaftConfigAppliedOn'}
        notYetOn: {$ref: '#/components/schemas/RaftConfigNotYetOn'}
        rejectedBy: {$ref: '#/components/schemas/RaftConfigRejectedBy'}
        followers: {$ref: '#/components/schemas/RaftConfigFollowersAwaited'}
    RaftConfigViolation:
      type: object
      required: [field, message]
      properties:
        field: {type: string, description: 'A parameter, header, body field or property.'}
        message: {type: string, description: 'What is wrong, or what is allowed.'}
        code: {$ref: '#/components/schemas/RaftConfigReasonCode'}
        arguments: {$ref: '#/components/schemas/RaftConfigReasonArguments'}
        hint: {$ref: '#/components/schemas/RaftConfigHint'}
    RaftConfigHint:
      type: string
      description: A way out in terms of this API, such as a parameter. Missing if the message says all.
    RaftConfigReasonArguments:
      type: object
      description: The arguments of the code.
    RaftConfigReasonCode:
      type: string
      description: |-
        Identifies a reason. Codes and their arguments never change, but messages and hints may. Later versions add codes: show the message
        if you don't know one.

        Arguments are strings, except `expected` and `constraint`. Those with `?` may be missing. `names`, `applications` and `values` are
        lists for people, and may be shortened. No argument has the value of a property.

        | code | arguments | meaning |
        | --- | --- | --- |
        | `unspecified` | | Another node has given the reason, with a code that this one does not know. |
        | `invalid-input` | | A parameter, a header or the body has the wrong form. |
        | `not-possible` | | The parts of the request can't be combined, or this node can't do what they ask for. |
        | `no-such-path` | | The API has no route for the path. A proxy may have decoded the name of a property in it. |
        | `nothing-to-restart` | | No instance of the application runs, so none can be restarted. |
        | `store-not-durable` | | The member lacks a setting without which it would lose what is written. |
        | `name-empty` | | The name is empty. |
        | `name-too-long` | `max` | The name has more than `max` bytes. |
        | `name-syntax` | `position` | The character of the name at `position`, counted from 1, is not allowed. |
        | `name-needs-quotes` | `name` | The category of a log level needs quotes, as in `name`. |
        | `name-reserved` | `name` | The store uses this name for a plan or a proposal of `name`. |
        | `name-of-proposal` | | The name belongs to a proposal. |
        | `protected` | | `names.protected` has the name, and `quarkus.raft-config.open` can't open it. |
        | `protected-setting` | | The schema does not list this setting. `quarkus.raft-config.open` can add it. |
        | `protected-unless-opened` | | Another application may use this setting, but `followers.settings` is not set. |
        | `protected-for-others` | | The name is a setting of another application, and `followers.settings` is not set. |
        | `protected-by-reference` | `setting`, `name` | The security setting `setting` refers to `name`. |
        | `fixed-by-build` | | The build has fixed the setting. |
        | `needs-application` | | The setting can't be shared between applications. |
        | `misspelled-setting` | `didYouMean` | The schema lacks the setting, but has a similar one. |
        | `no-such-component` | | The application has no such client, pool, cache or method. |
        | `unconfirmed-setting` | | No running instance has confirmed that its application takes the setting from the store. |
        | `unmapped-name` | `prefix`, `declaredBy`, `didYouMean`? | The mapping with this `prefix` has no such property. |
        | `map-needs-entries` | `name` | A mapping reads the map `name` only by entry. |
        | `element-of-one-value` | `name` | The list or map `name` is stored as one value, whose other elements would be lost. |
        | `both-forms` | `name` | The write has the list or map `name` as one value and by element. |
        | `unknown-name` | `application`, `didYouMean`? | The name is protected in `application`, or missing in its mapping. |
        | `unused-name` | `variable`? | No application is known to use the name, and the import rejects such names. `variable` is `true` if it is the name of an environment variable. |
        | `wrong-type` | `allowed`, `declaredBy`, `type`, `expected`? | The value does not convert to `type`. `expected` is a `ValueType`, and `allowed` describes it in English. |
        | `value-empty` | `allowed`, `declaredBy`, `type`, `expected`? | The value is empty, but required. The arguments are those of `wrong-type`. |
        | `constraint-violated` | `declaredBy`, `constraint`?, `explanation`?, `ownMessage`? | The value violates `constraint`, a `Constraint`. `explanation` is its own message, if that can't contain the value. `ownMessage` is `true` if the application has written that message. |
        | `type-not-loadable` | `type`, `declaredBy` | The application can't load the declared type. |
        | `constraint-not-checked` | `declaredBy` | The validator of a constraint throws an exception. `unchecked=accept` stores the value anyway. |
        | `read-before-store` | `place` | Code that runs before the node starts reads the property, so it would never get the value. `unchecked=accept` stores the value anyway. |
        | `invalid-value` | | An extension rejects the value, for instance that of a flag or of an HTTP header. |
        | `invalid-log-level` | `values` | The value is not a log level. |
        | `value-encrypted` | | The value has the form in which the store keeps secrets. |
        | `value-has-expression` | | The value has an expression. |
        | `not-unicode` | | The text has half of a surrogate pair. |
        | `value-too-large` | `name`, `size`, `max`, `setting` | The value of `name` has more than `max` bytes. |
        | `limit-exceeded` | `max`, `setting` | A name or the whole write is larger than `setting` allows. |
        | `flag-type-changed` | `name` | The value would turn the flag `name` into a boolean one. |
        | `same-flag` | `name` | The flag is stored as `name` already. |
        | `required-to-start` | `declaredBy` | The application could not start without the property. |
        | `group-incomplete` | `declaredBy` | A mapping would lack this required part. |
        | `required-to-read` | `declaredBy` | A `Supplier`, `Provider` or `Instance` would lose its only value. |
        | `prevents-start` | | The application could not start after the write. |
        | `broken-bean` | | A live bean can't be created because of the new values. `broken=accept` overrules it. |
        | `login-refused` | | A database refuses the new login. `broken=accept` overrules it. |
        | `not-rehearsed` | | A new login could not be tried. |
        | `same-setting` | `name` | The setting is stored as `name` already. |
        | `rejected-by-application` | | A running application rejects the write, and the caller may not learn why. |
        | `rejected-by-member` | | A member does not allow this write of a follower. |
        | `unchecked` | `applications` | These applications have not checked the values. |
        | `check-may-be-faulty` | | The other violations come from an application that may be faulty. `unchecked=accept` overrules it. |
        | `must-be-secret` | | An application declares a secret, but the store would show the value. |
        | `password-in-value` | | A value contains a password, and the write does not say whether it is secret. |
        | `secret-compared` | | The write compares the value of a secret. |
        | `secret-exists` | `name`? | The write would overwrite a secret without a condition. |
        | `secret-rolled-back` | `name` | The rollback would restore a secret without a condition. |
        | `secret-needs-key` | | The members have no key for secrets. |
        | `key-unavailable` | | This node can't encrypt or decrypt a secret that the write needs. |
        | `secret-withheld` | `applications` | The tokens of these applications exclude the shared secret. |
        | `secret-uncovered` | `name` | After the removal, the application would need the shared secret `name`, which its token excludes. |
        | `secret-unreadable` | `key`, `applications` | These applications lack the key with the id `key`. |
        | `secret-reader-silent` | `applications` | These applications can't read the secret, and have not answered whether they use it. |
        | `no-such-token` | `application`, `id` | The application has no token with this `id`. |
        | `trial-required` | `setting` | The property must be tried first. |
        | `trial-required-later` | `setting` | The property must be tried first, but the change begins later. |
        | `trial-needs-restart` | | No instance can try the value. |
        | `trial-objected` | `instance`?, `objections`? | The trial has failed on `instance`. If that is intended, send each parameter in `objections` with `accept`. |
        | `trial-unjudged` | | Nothing has used the values during the trial. |
        | `trial-busy` | | An instance is in another trial. |
        | `trial-too-short` | `seconds`, `name` | The required trial of `name` must take at least `seconds`. |
        | `trial-not-acceptable` | `name`, `objection` | The required trial of `name` can't accept that objection. |
        | `needs-trial` | | The parameter only applies to a trial. |
        | `comment-required` | `skipped` | A write needs a comment if it skips `trial` or `approval`. |
        | `approval-with-compare` | | The changes need an approval, so the transaction can't have compares. |
        | `approval-unavailable` | | The change needs an approval, but this node is a follower, which takes no proposals. |
        | `own-proposal` | `revision`, `author` | The caller is the author of the proposal. |
        | `proposal-outdated` | `revision` | The proposal has ended, or one of its properties was written since. |
        | `invalid-time` | | The begin or the end of the change is too early or too late. |
        | `end-planned` | `at` | The value ends at `at`, so no other change can be planned. |
        | `undo-outdated` | `names`, `revision` | These properties, their lists or their plans were changed after the revision to undo. |
        | `undo-incomplete` | `revision` | The revision to undo has also changed properties outside of `application`, or of the caller's rights. |
        | `idempotency-key-reused` | | Another write has used the idempotency key. |
        | `partly-importable` | | Beside `violations`: the import would succeed without these properties. |
        | `import-needs-revision` | | The import has no condition. |
        | `too-many-removals` | `max`, `count`, `names` | The import would remove more than `max` properties. |
        | `drift` | `names` | The import would overwrite what others have changed. |
        | `file-syntax` | `line`? | The file or body can't be read, at `line` if that is known. |
        | `file-encoding` | `line`? | The file is not in UTF-8, from `line` on if that is known. |
        | `file-empty` | | The file has no property with a value. |
        | `file-is-flagd` | | The file is a flagd file, but was not sent as one. |
        | `file-looks-like-yaml` | | The file was sent as `.properties`, but looks like YAML. |
        | `file-looks-like-env` | | The file was sent as `.properties`, but has lines that begin with `export`. |
        | `file-has-other-object` | `kind`, `name`, `document` | A manifest of Kubernetes has an object that is not a ConfigMap with data. `document` counts from 1. |
        | `file-not-configuration` | | The file is something else, such as an error page. |
        | `file-looks-like-json` | | The file was sent as `.properties`, but looks like JSON. |
        | `file-is-listing` | | The file is a response of this API or of Spring Cloud Config, and not an export. |
        | `file-for-other-profiles` | `profiles` | The file has no property for `profiles`. |
        | `file-for-some-profiles` | | A replace would remove the properties of the profiles that the file lacks. |
        | `profile-required` | `profiles`, `names` | Running instances read other values from the file than those for `prod`. |
        | `nothing-to-import` | | All properties of the file would be skipped. |
        | `outside-prefix` | `prefix` | The name is not below the prefix of the import. |
        | `needs-admin` | | Only an administrator may change the property. |
        | `encrypted-by-other-tool` | | Another tool has encrypted the value. |
        | `not-a-flag` | | A flag of the file would replace another value. |
        | `list-in-one-value` | | The file has one element of a list that is stored as one value. |
        | `secret-in-changed-list` | | The file changes a list, and has no value for this secret in it. |
        | `beside-kept-secret` | `name` | The file has a value for the stored secret `name`, which `secrets=missing` ignores, and changes this property beside it. |
        | `list-not-importable` | | Another property of its list is skipped. |
        | `shared-value-kept` | | The application gets a shared value from the store, and the import only adds. |
        | `list-drifted` | | Somebody else has changed its list. |
        | `belongs-to-skipped` | `name` | It belongs together with `name`, which is missing or skipped. |
        | `replaces-skipped` | `name` | It would take the place of `name`, which is skipped. |
        | `kept-for-expression` | `name` | It is not removed, because the expression of `name` refers to it. |

        Any code can also have these arguments:

        | argument | meaning |
        | --- | --- |
        | `application` | Another application has given the reason. |
        | `build` | The build of that application, if several run. |
        | `dependent` | The reason concerns this other property, whose value the write changes. |
        | `afterPlannedEnd` | `true`: the reason concerns the time after the planned end of a temporary value. |
        | `forwarded` | `true`: this node is a follower, and a member has given the reason. The `field` of a violation is then `write`. |
        | `property` | With `forwarded`: what the member has rejected. |
      enum: [unspecified, invalid-input, not-possible, no-such-path, nothing-to-restart, store-not-durable,
        name-empty, name-too-long, name-syntax, name-needs-quotes, name-reserved,
        name-of-proposal, protected, protected-setting, protected-unless-opened, protected-for-others, protected-by-reference,
        fixed-by-build, needs-application, misspelled-setting, no-such-component, unconfirmed-setting, unmapped-name,
        map-needs-entries, element-of-one-value, both-forms, unknown-name,
        unused-name, wrong-type, value-empty, constraint-violated, type-not-loadable, constraint-not-checked,
        read-before-store, invalid-value, invalid-log-level, value-encrypted,
        value-has-expression, not-unicode, value-too-large, limit-exceeded, flag-type-changed, same-flag, required-to-start,
        group-incomplete, required-to-read, prevents-start, broken-bean, login-refused, not-rehearsed,
        same-setting, rejected-by-application, rejected-by-member, unchecked, check-may-be-faulty, must-be-secret,
        password-in-value,
        secret-compared, secret-exists, secret-rolled-back, secret-needs-key, key-unavailable, secret-withheld, secret-uncovered,
        secret-unreadable, secret-reader-silent, no-such-token, trial-required, trial-required-later, trial-needs-restart, trial-objected, trial-unjudged,
        trial-busy, trial-too-short, trial-not-acceptable, needs-trial, comment-required, approval-with-compare, approval-unavailable, own-proposal, proposal-outdated, invalid-time,
        end-planned, undo-outdated, undo-incomplete,
        idempotency-key-reused, partly-importable, import-needs-revision, too-many-removals, drift, file-syntax, file-encoding,
        file-empty, file-is-flagd, file-looks-like-yaml, file-looks-like-env, file-has-other-object,
        file-not-configuration, file-looks-like-json, file-is-listing,
        file-for-other-profiles, file-for-some-profiles, profile-required, nothing-to-import, outside-prefix, needs-admin,
        encrypted-by-other-tool, not-a-flag, list-in-one-value, secret-in-changed-list, beside-kept-secret,
        list-not-importable, shared-value-kept, list-drifted,
        belongs-to-skipped, replaces-skipped, kept-for-expression]
    RaftConfigProblem:
      type: object
      description: An error (RFC 9457). It never has the value of a property.
      required: [type, title, status, detail]
      properties:
        type:
          type: string
          description: Identifies the problem; never changes.
          enum: [urn:raft-config:problem:invalid-request, urn:raft-config:problem:unauthorized, urn:raft-config:problem:forbidden,
            urn:raft-config:problem:not-found, urn:raft-config:problem:method-not-allowed, urn:raft-config:problem:not-acceptable,
            urn:raft-config:problem:conflict, urn:raft-config:problem:membership-change-in-progress,
            urn:raft-config:problem:revision-compacted, urn:raft-config:problem:revision-mismatch, urn:raft-config:problem:too-large,
            urn:raft-config:problem:unsupported-media-type, urn:raft-config:problem:refused,
            urn:raft-config:problem:precondition-required, urn:raft-config:problem:too-many-requests,
            urn:raft-config:problem:internal-error, urn:raft-config:problem:no-leader, urn:raft-config:problem:authentication-unavailable,
            urn:raft-config:problem:outcome-unknown, urn:raft-config:problem:store-full, urn:raft-config:problem:unchecked]
        title: {type: string}
        status: {type: integer, description: The HTTP status.}
        detail: {type: string, description: 'An explanation for people: the messages, each with its hint.'}
        message: {type: string, description: 'With `code`: what is wrong.'}
        code:
          type: string
          description: >-
            A [reason code](#reasoncode), or the name in `type` if there is no more specific one. A problem with `violations` has none,
            or `partly-importable`.
        arguments: {$ref: '#/components/schemas/RaftConfigReasonArguments'}
        hint: {$ref: '#/components/schemas/RaftConfigHint'}
        violations:
          type: array
          description: With `invalid-request` and `refused`.
          items: {$ref: '#/components/schemas/RaftConfigViolation'}
        drift: {$ref: '#/components/schemas/RaftConfigDrift'}
        login:
          type: object
          description: With `unauthorized`, if `quarkus.raft-config.login.client-id` is set. A client can get a token there, by RFC 8628.
          required: [issuer, clientId]
          properties:
            issuer: {type: string, description: The address of the OpenID Connect provider.}
            clientId: {type: string}
            scopes: {type: array, description: 'The scopes to ask for. Without this field, ask for `openid`.', items: {type: string}}
            audience: {type: string, description: 'The parameter `audience` of the request for a code, if the provider needs it.'}
        currentRevision: {type: integer, format: int64, description: With `revision-mismatch` of a property or the store.}
        currentIndex: {type: integer, format: int64, description: With `revision-mismatch` of the membership.}
        oldestRevision: {type: integer, format: int64, description: With `revision-compacted`.}
        unchecked: {type: array, description: 'With `unchecked`: the applications that have not checked the write.', items: {type: string}}
        right: {type: string, enum: [read, write, own, admin], description: 'With `forbidden`: the missing right.'}
        prefixes: {type: array, description: 'With `forbidden`: the prefixes for which the caller has that right.', items: {type: string}}
