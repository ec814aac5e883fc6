openapi: 3.1.0
info:
  title: Cairn
  version: "1"
  summary: Monitor and control the jobs and checkpoints of a Cairn cluster.
  description: |
    Every coordinator serves the whole API. Reads are linearizable, unless a request asks for
    `consistency=stale`. The leader executes commands, and a follower forwards them to it. Each command
    has a `requestId`; repeating the request returns the same answer without repeating the action. An
    answer that needs consensus comes within three seconds. The coordinators that handle a command write
    it to their audit logs. If the body has no field `who`, the header `Cairn-Who` names the caller.

    If the cluster requires authentication, send a bearer token or a known client certificate. `x-role`
    is the role that an operation needs. An operator may do everything that a viewer may, and an admin
    may do everything. The errors are 401 `unauthenticated` and 403 `forbidden`.

    Fields in snake case have the same names as in Flink's REST API.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - {url: /api/v1}
security:
  - bearer: []
  - certificate: []
  - {}
tags:
  - {name: cluster}
  - {name: members}
  - {name: jobs}
  - {name: checkpoints}
  - {name: savepoints}
  - {name: settings}
  - {name: files}
paths:
  /cluster:
    get:
      operationId: cluster
      x-role: viewer
      tags: [cluster]
      summary: Get the leader, the members and the agents
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200": {description: "The cluster as this coordinator sees it", content: {application/json: {schema: {$ref: "#/components/schemas/Cluster"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /whoami:
    get:
      operationId: whoami
      x-role: viewer
      tags: [cluster]
      summary: Get the caller's name and role
      responses:
        "200": {description: "The caller. Without authentication, `name` is empty and every caller is an admin", content: {application/json: {schema: {$ref: "#/components/schemas/WhoAmI"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /timeline:
    get:
      operationId: timeline
      x-role: viewer
      tags: [cluster]
      summary: List the rare events of the cluster, oldest first
      parameters:
        - {$ref: "#/components/parameters/consistency"}
        - {name: job, in: query, description: "A job's name or id", schema: {type: string}}
        - {name: member, in: query, description: "The id of a coordinator or an agent", schema: {type: string}}
        - {name: kind, in: query, description: "Kinds, separated by commas", schema: {type: string}}
        - {name: since, in: query, schema: {$ref: "#/components/schemas/Timestamp"}}
        - {name: until, in: query, schema: {$ref: "#/components/schemas/Timestamp"}}
        - {name: after, in: query, description: "The `sequence` of an earlier answer", schema: {$ref: "#/components/schemas/Count"}}
        - {name: limit, in: query, description: "How many of the newest events to give, up to 5,000", schema: {type: integer, default: 200}}
      responses:
        "200": {description: "The events that match", content: {application/json: {schema: {$ref: "#/components/schemas/Timeline"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /leaders:
    get:
      operationId: leaders
      x-role: viewer
      tags: [cluster]
      summary: List the past leaders, newest first
      parameters: [{$ref: "#/components/parameters/consistency"}, {$ref: "#/components/parameters/limit"}]
      responses:
        "200": {description: "The leaders that the log records", content: {application/json: {schema: {$ref: "#/components/schemas/Leaders"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /operations:
    get:
      operationId: operations
      x-role: viewer
      tags: [cluster]
      summary: List the recent commands that take time, newest first
      parameters: [{$ref: "#/components/parameters/consistency"}, {$ref: "#/components/parameters/limit"}]
      responses:
        "200": {description: "The operations", content: {application/json: {schema: {type: object, required: [operations], properties: {operations: {type: array, items: {$ref: "#/components/schemas/Operation"}}}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /operations/{id}:
    parameters: [{name: id, in: path, required: true, description: "The field `operationId` of the answer to the command", schema: {type: integer, minimum: 1}}]
    get:
      operationId: operation
      x-role: viewer
      tags: [cluster]
      summary: Show the outcome of a command
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200": {description: "The operation", content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /health:
    get:
      operationId: health
      x-role: viewer
      tags: [cluster]
      summary: Check the quorum, compare all replicas, and list the alarms
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200": {description: "A quorum has answered; `verdict` says whether users are affected", content: {application/json: {schema: {$ref: "#/components/schemas/Health"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /replica:
    get:
      operationId: replica
      x-role: viewer
      tags: [cluster]
      summary: Get the local state of this coordinator, without contacting the others
      parameters:
        - {name: index, in: query, description: "The log index at which the hash of the state is wanted", schema: {type: integer, minimum: 1}}
        - {name: waitMillis, in: query, description: "How long to wait until that index is applied", schema: {type: integer, minimum: 1}}
      responses:
        "200": {description: "The position of the replica's log, and its state", content: {application/json: {schema: {$ref: "#/components/schemas/Replica"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /events:
    get:
      operationId: events
      x-role: viewer
      tags: [cluster]
      summary: Stream the changes of the state as server-sent events
      description: The first event has the whole state, and each later event has the changes. The stream needs no quorum.
      responses:
        "200":
          description: The data of each event is an `Event` as JSON
          content: {text/event-stream: {schema: {type: string}}}
        default: {$ref: "#/components/responses/Problem"}
  /openapi.yaml:
    get:
      operationId: openapi
      x-role: viewer
      tags: [cluster]
      summary: Get the OpenAPI description of this API
      responses:
        "200": {description: OpenAPI 3.1, content: {application/yaml: {schema: {type: string}}}}
        default: {$ref: "#/components/responses/Problem"}
  /members:
    get:
      operationId: members
      x-role: viewer
      tags: [members]
      summary: List the coordinators, including removed ones
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200": {description: "The members and their health", content: {application/json: {schema: {$ref: "#/components/schemas/Members"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: addMember
      x-role: admin
      tags: [members]
      summary: Add a coordinator that is running with an empty log
      requestBody: {$ref: "#/components/requestBodies/Member"}
      responses:
        "200": {$ref: "#/components/responses/Change"}
        "202": {$ref: "#/components/responses/Change"}
        default: {$ref: "#/components/responses/Problem"}
  /members/{id}/remove:
    parameters: [{$ref: "#/components/parameters/member"}]
    post:
      operationId: removeMember
      x-role: admin
      tags: [members]
      summary: Remove a coordinator; a leader first transfers leadership
      requestBody: {$ref: "#/components/requestBodies/Empty"}
      responses:
        "200": {$ref: "#/components/responses/Change"}
        "202": {$ref: "#/components/responses/Change"}
        default: {$ref: "#/components/responses/Problem"}
  /members/{id}/replace:
    parameters: [{$ref: "#/components/parameters/member"}]
    post:
      operationId: replaceMember
      x-role: admin
      tags: [members]
      summary: Replace one coordinator with another in one step
      requestBody: {$ref: "#/components/requestBodies/Member"}
      responses:
        "200": {$ref: "#/components/responses/Change"}
        "202": {$ref: "#/components/responses/Change"}
        default: {$ref: "#/components/responses/Problem"}
  /leader/transfer:
    post:
      operationId: transferLeadership
      x-role: operator
      tags: [members]
      summary: Transfer leadership
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                from: {type: string, description: "Nothing is done unless this member is the leader"}
                to: {type: string, description: "By default, the member whose log is most up to date"}
      responses:
        "200":
          description: The current leader
          content: {application/json: {schema: {type: object, required: [leader], properties: {leader: {type: string}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jars:
    post:
      operationId: storeJar
      x-role: operator
      tags: [jobs]
      summary: Upload the jar of a job, of at most 256 MiB
      requestBody:
        required: true
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        "200":
          description: The name of the stored jar, which is the hash of its content
          content: {application/json: {schema: {type: object, required: [sha256], properties: {sha256: {type: string, pattern: "^[0-9a-f]{64}$"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /libraries:
    post:
      operationId: storeLibrary
      x-role: operator
      tags: [jobs]
      summary: Upload a library, which is a jar of at most 256 MiB that jobs can share
      requestBody:
        required: true
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        "200":
          description: The name of the stored library, which is the hash of its content
          content: {application/json: {schema: {type: object, required: [sha256], properties: {sha256: {type: string, pattern: "^[0-9a-f]{64}$"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /libraries/missing:
    post:
      operationId: missingLibraries
      x-role: operator
      tags: [jobs]
      summary: Ask which of a job's libraries must be uploaded
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [libraries]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                libraries: {$ref: "#/components/schemas/Libraries"}
                pool: {$ref: "#/components/schemas/PoolName"}
      responses:
        "200":
          description: The hashes of the libraries that the cluster lacks
          content: {application/json: {schema: {type: object, required: [missing], properties: {missing: {type: array, items: {type: string}}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /plans:
    post:
      operationId: planJob
      x-role: operator
      tags: [jobs]
      summary: List the jobs in a stored jar, or get the graph of one of them
      description: An agent runs the job's definition, as it does before a deployment. This may take several seconds.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, jarSha256]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                jarSha256: {type: string, pattern: "^[0-9a-f]{64}$"}
                libraries: {$ref: "#/components/schemas/Libraries"}
                pool: {$ref: "#/components/schemas/PoolName"}
                entryClass: {type: string, description: "Without it, the answer lists the job classes in the jar"}
                arguments: {type: object, additionalProperties: {type: string}}
      responses:
        "200":
          description: The job classes, or the graph
          content:
            application/json:
              schema:
                type: object
                properties:
                  entryClasses: {type: array, items: {type: string}}
                  graph: {$ref: "#/components/schemas/Graph"}
        default: {$ref: "#/components/responses/Problem"}
  /checks:
    post:
      operationId: checkJob
      x-role: operator
      tags: [jobs]
      summary: Check a submission, or an upgrade if a job of that name runs, without changing anything
      description: >-
        The request is refused as the submission or the upgrade would be. Otherwise an agent tries each operator on the
        state that it would start from, and lets sources and sinks check their servers. This may take a minute.
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Submission"}}}
      responses:
        "200":
          description: The result for each operator, in the order of the graph
          content: {application/json: {schema: {$ref: "#/components/schemas/Check"}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs:
    get:
      operationId: jobs
      x-role: viewer
      tags: [jobs]
      summary: List all jobs, including ended ones
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200":
          description: The jobs, without the placement of their tasks
          content: {application/json: {schema: {type: object, required: [jobs], properties: {jobs: {type: array, items: {$ref: "#/components/schemas/Job"}}}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: submitJob
      x-role: operator
      tags: [jobs]
      summary: Submit a job
      requestBody:
        required: true
        content: {application/json: {schema: {$ref: "#/components/schemas/Submission"}}}
      responses:
        "200":
          description: The job's number
          content: {application/json: {schema: {type: object, required: [jobId], properties: {jobId: {$ref: "#/components/schemas/Id"}, warnings: {$ref: "#/components/schemas/Warnings"}, operationId: {$ref: "#/components/schemas/OperationId"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: job
      x-role: viewer
      tags: [jobs]
      summary: Get one job, with the placement of its tasks
      parameters: [{$ref: "#/components/parameters/consistency"}, {$ref: "#/components/parameters/operator"}]
      responses:
        "200": {description: The job, content: {application/json: {schema: {$ref: "#/components/schemas/Job"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/upgrade:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: upgradeJob
      x-role: operator
      tags: [jobs]
      summary: Replace a job's code, and roll back if the new version fails
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, jarSha256, entryClass, graph]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                name: {type: string, description: "If given, it must be the job's name"}
                jarSha256: {type: string, pattern: "^[0-9a-f]{64}$"}
                libraries: {$ref: "#/components/schemas/Libraries"}
                pool: {$ref: "#/components/schemas/PoolName"}
                entryClass: {type: string}
                arguments: {type: object, additionalProperties: {type: string}}
                graph: {$ref: "#/components/schemas/Graph"}
                policy: {$ref: "#/components/schemas/Policy"}
                restore:
                  type: object
                  properties:
                    dropState: {type: array, items: {type: string}, description: "The state to discard, as operator ids, as OPERATOR/STATE, or as OPERATOR/STATE.COMPONENT in lower case"}
                    returnsTo: {type: integer, format: int64, description: "The previous version to which this code rolls back"}
                    irreversible: {type: boolean, description: "The check has found that the old code cannot use the new version's state"}
                    urgent: {type: boolean, description: "A recent checkpoint may replace a cut that takes more than 10 seconds"}
                timeoutMillis: {type: integer, format: int64, default: 120000, description: "The longest time from the cut to the new version's first checkpoint"}
                probationMillis: {type: integer, format: int64, default: 30000, description: "How long the new version waits for input before that checkpoint"}
      responses:
        "200":
          description: The upgrade has begun. The job's field `upgrade` shows how it goes on
          content: {application/json: {schema: {type: object, required: [id], properties: {id: {$ref: "#/components/schemas/Id"}, operationId: {$ref: "#/components/schemas/OperationId"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/upgrade/withdraw:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: withdrawUpgrade
      x-role: operator
      tags: [jobs]
      summary: Give up an upgrade that is not done
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, upgrade]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                upgrade: {$ref: "#/components/schemas/Id"}
      responses:
        "200":
          description: The upgrade is ROLLED_BACK
          content: {application/json: {schema: {type: object}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/rollback:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: rollBackJob
      x-role: operator
      tags: [jobs]
      summary: Return to a previous version and its cut, and repeat the output since
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, version]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                version: {type: integer, format: int64}
                timeoutMillis: {type: integer, format: int64, default: 3600000, description: "As in an upgrade"}
                probationMillis: {type: integer, format: int64, default: 30000, description: "As in an upgrade"}
      responses:
        "200":
          description: The job that runs the version, which may be a new one. From format level 14 on, its field `upgrade` shows the probation
          content: {application/json: {schema: {type: object, required: [jobId], properties: {jobId: {$ref: "#/components/schemas/Id"}, operationId: {$ref: "#/components/schemas/OperationId"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/rollback/check:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: checkRollback
      x-role: operator
      tags: [jobs]
      summary: Check a previous version against its cut, without changing anything
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, required: [version], properties: {version: {type: integer, format: int64}}}}}
      responses:
        "200":
          description: The result for each operator, in the order of the graph
          content: {application/json: {schema: {$ref: "#/components/schemas/Check"}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/versions:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: jobVersions
      x-role: viewer
      tags: [jobs]
      summary: List the versions to which a job can be rolled back
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200":
          description: The versions
          content: {application/json: {schema: {$ref: "#/components/schemas/Versions"}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/stop:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: stopJob
      x-role: operator
      tags: [jobs]
      summary: Cancel a job, drain it, or stop it with a savepoint
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, mode]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                mode: {type: string, enum: [cancel, drain, savepoint, continue], description: "The mode `continue` withdraws a stop with a savepoint"}
                who: {$ref: "#/components/schemas/Who"}
                savepoint: {$ref: "#/components/schemas/SavepointName"}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/rescale:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: rescaleJob
      x-role: operator
      tags: [jobs]
      summary: Change the parallelism of a job, at a checkpoint taken for that purpose
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, who]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                parallelism: {type: integer, minimum: 1, description: "The parallelism of each operator that is not named"}
                operators: {type: object, additionalProperties: {type: integer, minimum: 1}}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/move:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: moveJob
      x-role: operator
      tags: [jobs]
      summary: Move a job to another pool, or to other agents of its pool
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, who]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                pool: {$ref: "#/components/schemas/PoolName"}
                slots: {type: object, additionalProperties: {type: integer, minimum: 1}, description: "The job's slots on each agent afterwards"}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/restart:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: restartJob
      x-role: operator
      tags: [jobs]
      summary: Restart a job at once from its newest completed checkpoint
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, who]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                from: {type: integer, format: int64, minimum: 0, description: "For a HELD job, an older checkpoint to restore. All newer ones are given up. 0 or absent means the newest"}
                older: {type: boolean, description: "For a FAILED or CANCELLED job, as `restore.older` of a submission"}
                fresh: {type: boolean, description: "For a FAILED or CANCELLED job, as `restore.fresh` of a submission"}
      responses:
        "200": {$ref: "#/components/responses/Restarted"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/bad-records:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: badRecords
      x-role: viewer
      tags: [jobs]
      summary: Get the overrides of the policy for bad records
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200":
          description: The overrides for each operator. The other operators use the policy in the job's code
          content:
            application/json:
              schema:
                type: object
                required: [overrides]
                properties:
                  overrides:
                    type: array
                    items:
                      type: object
                      required: [operator, action, limit, who]
                      properties:
                        operator: {type: string}
                        action: {type: string, enum: [FAIL, SKIP, DEAD_LETTER]}
                        limit: {type: integer, format: int64}
                        who: {type: string}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: overrideBadRecords
      x-role: operator
      tags: [jobs]
      summary: Override an operator's policy for bad records, and restart the job
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, who, operator, action]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                operator: {type: string}
                action: {type: string, enum: [FAIL, SKIP, DEAD_LETTER, DEFAULT], description: "DEFAULT returns to the policy in the job's code"}
                limit: {type: integer, format: int64, minimum: 0, description: "How many bad records in a row are tolerated. 0 or absent means 100"}
      responses:
        "200": {$ref: "#/components/responses/Restarted"}
        default: {$ref: "#/components/responses/Problem"}
  /restores:
    post:
      operationId: restoreJob
      x-role: admin
      tags: [jobs]
      summary: Restore a job from the files of another cluster
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, from]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                from: {type: string, description: "URI of the directory of a job, a checkpoint or a savepoint; with `job`, of the root of a blob store or a backup"}
                job: {type: string, description: "The name whose newest job below `from` is restored"}
                name: {type: string}
                older: {type: boolean, description: "Whether the checkpoint may be older than the newest one, or may not match the output that the name has committed"}
                pool: {$ref: "#/components/schemas/PoolName"}
      responses:
        "200":
          description: The job's number in this cluster
          content:
            application/json:
              schema: {type: object, required: [jobId], properties: {jobId: {$ref: "#/components/schemas/Id"}, warnings: {$ref: "#/components/schemas/Warnings"}, operationId: {$ref: "#/components/schemas/OperationId"}}}
        default: {$ref: "#/components/responses/Problem"}
  /agents:
    get:
      operationId: agents
      x-role: viewer
      tags: [cluster]
      summary: List the agents
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200":
          description: The agents, as in the answer about the cluster
          content:
            application/json:
              schema:
                type: object
                required: [agents]
                properties:
                  agents: {type: array, items: {$ref: "#/components/schemas/Agent"}}
        default: {$ref: "#/components/responses/Problem"}
  /pools:
    get:
      operationId: pools
      x-role: viewer
      tags: [cluster]
      summary: List the pools, with the slots of each job on each agent
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200":
          description: The pools that an agent or a job names
          content:
            application/json:
              schema:
                type: object
                required: [pools]
                properties:
                  pools: {type: array, items: {$ref: "#/components/schemas/Pool"}}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{agent}/drain:
    parameters: [{name: agent, in: path, required: true, schema: {type: string}}]
    post:
      operationId: drainAgent
      x-role: operator
      tags: [cluster]
      summary: Move all tasks off an agent, and give it no new ones
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, who]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{agent}/undrain:
    parameters: [{name: agent, in: path, required: true, schema: {type: string}}]
    post:
      operationId: undrainAgent
      x-role: operator
      tags: [cluster]
      summary: Let a drained agent receive tasks again
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, who]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /cluster/continue:
    post:
      operationId: continueJobs
      x-role: operator
      tags: [cluster]
      summary: Continue the jobs that are held because the log is an old copy
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, who]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{agent}/readmit:
    parameters: [{name: agent, in: path, required: true, schema: {type: string}}]
    post:
      operationId: readmitAgent
      x-role: operator
      tags: [cluster]
      summary: Lift the exclusions of an agent that the cluster has found sick
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, who]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{agent}/remove:
    parameters: [{name: agent, in: path, required: true, schema: {type: string}}]
    post:
      operationId: removeAgent
      x-role: operator
      tags: [cluster]
      summary: Remove a lost agent
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, who]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/checkpoints:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: checkpoints
      x-role: viewer
      tags: [checkpoints]
      summary: List a job's checkpoints, newest first
      parameters:
        - {$ref: "#/components/parameters/consistency"}
        - {$ref: "#/components/parameters/limit"}
        - {name: only, in: query, description: "List only the aborted checkpoints, or the slowest of each recent period with the slowest first", schema: {type: string, enum: [aborted, slowest]}}
      responses:
        "200": {description: "The checkpoints, with counts and statistics", content: {application/json: {schema: {$ref: "#/components/schemas/Checkpoints"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: triggerCheckpoint
      x-role: operator
      tags: [checkpoints]
      summary: Trigger a checkpoint
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                mode: {type: string, enum: [incremental, full], default: incremental}
      responses:
        "200": {$ref: "#/components/responses/CheckpointId"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/checkpoints/{id}:
    parameters: [{$ref: "#/components/parameters/job"}, {$ref: "#/components/parameters/checkpoint"}]
    get:
      operationId: checkpoint
      x-role: viewer
      tags: [checkpoints]
      summary: Get one checkpoint, with a row for each task
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200": {description: The checkpoint, content: {application/json: {schema: {$ref: "#/components/schemas/Checkpoint"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/checkpoints/{id}/abort:
    parameters: [{$ref: "#/components/parameters/job"}, {$ref: "#/components/parameters/checkpoint"}]
    post:
      operationId: abortCheckpoint
      x-role: operator
      tags: [checkpoints]
      summary: Abort a checkpoint that is in progress
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, who]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                reason: {type: string}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/checkpoints/{id}/delete:
    parameters: [{$ref: "#/components/parameters/job"}, {$ref: "#/components/parameters/checkpoint"}]
    post:
      operationId: deleteCheckpoint
      x-role: operator
      tags: [checkpoints]
      summary: Delete a checkpoint of an ended job
      requestBody: {$ref: "#/components/requestBodies/Deletion"}
      responses:
        "200": {$ref: "#/components/responses/Deleted"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/checkpoints/delete:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: deleteCheckpoints
      x-role: operator
      tags: [checkpoints]
      summary: Delete all checkpoints of an ended job, but not its savepoints
      requestBody: {$ref: "#/components/requestBodies/Deletion"}
      responses:
        "200": {$ref: "#/components/responses/Deleted"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/checkpointing/pause:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: pauseCheckpointing
      x-role: operator
      tags: [checkpoints]
      summary: Pause periodic checkpoints
      requestBody: {$ref: "#/components/requestBodies/ByPerson"}
      responses:
        "200": {$ref: "#/components/responses/ChangeId"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/checkpointing/resume:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: resumeCheckpointing
      x-role: operator
      tags: [checkpoints]
      summary: Resume periodic checkpoints
      requestBody: {$ref: "#/components/requestBodies/ByPerson"}
      responses:
        "200": {$ref: "#/components/responses/ChangeId"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/definition:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: jobDefinition
      x-role: operator
      tags: [jobs]
      summary: Get the jar, the class, the libraries and the arguments of a job
      parameters:
        - {$ref: "#/components/parameters/consistency"}
        - {name: version, in: query, description: "A previous version instead of the present one", schema: {type: integer, format: int64}}
      responses:
        "200":
          description: The job's version, with the field names of a submission
          content:
            application/json:
              schema:
                type: object
                required: [jarSha256, entryClass, arguments, libraries, inputEnded]
                properties:
                  jarSha256: {type: string, pattern: "^[0-9a-f]{64}$"}
                  entryClass: {type: string}
                  arguments: {type: object, additionalProperties: {type: string}}
                  libraries: {$ref: "#/components/schemas/Libraries"}
                  inputEnded: {type: boolean, description: "The job has read all its input, so no job can continue from it"}
                  keyGroups: {type: integer, minimum: 1}
                  pool: {$ref: "#/components/schemas/PoolName"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/logs:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: jobLogs
      x-role: viewer
      tags: [jobs]
      summary: Get the newest log lines of a job, including the agents' lines about it
      parameters: [{$ref: "#/components/parameters/consistency"}, {$ref: "#/components/parameters/limit"}]
      responses:
        "200":
          description: The newest lines, in chronological order. A follower gets them from the leader
          content: {application/json: {schema: {type: object, required: [lines], properties: {lines: {type: array, items: {$ref: "#/components/schemas/JobLine"}}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/state:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: lookUpKey
      x-role: admin
      tags: [jobs]
      summary: Get the state of one key in a checkpoint or savepoint
      description: An agent reads the blob store, which may take several seconds. The audit log records the request without the key.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [operator, key]
              properties:
                who: {$ref: "#/components/schemas/Who"}
                operator: {type: string}
                key: {type: string, maxLength: 4096, description: "The key as for `cairn state get --key`"}
                checkpoint: {type: integer, format: int64, description: "A retained checkpoint. Without it and `savepoint`, the newest completed one is read"}
                savepoint: {$ref: "#/components/schemas/SavepointName"}
      responses:
        "200":
          description: The key's states, open windows and timers
          content: {application/json: {schema: {$ref: "#/components/schemas/KeyState"}}}
        default: {$ref: "#/components/responses/Problem"}
  /replica/threads:
    get:
      operationId: replicaThreads
      x-role: operator
      tags: [cluster]
      summary: Get a thread dump of this coordinator
      responses:
        "200": {description: "The text, of at most 768 KiB", content: {application/json: {schema: {$ref: "#/components/schemas/MemberText"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /replica/log:
    get:
      operationId: replicaLog
      x-role: operator
      tags: [cluster]
      summary: Get the recent log of this coordinator
      responses:
        "200": {description: "The text, of at most 768 KiB", content: {application/json: {schema: {$ref: "#/components/schemas/MemberText"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /members/{id}/threads:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      operationId: memberThreads
      x-role: operator
      tags: [cluster]
      summary: Get a thread dump of a coordinator, even without a leader
      responses:
        "200": {description: "The text, of at most 768 KiB", content: {application/json: {schema: {$ref: "#/components/schemas/MemberText"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /members/{id}/log:
    parameters: [{name: id, in: path, required: true, schema: {type: string}}]
    get:
      operationId: memberLog
      x-role: operator
      tags: [cluster]
      summary: Get the recent log of a coordinator, even without a leader
      responses:
        "200": {description: "The text, of at most 768 KiB", content: {application/json: {schema: {$ref: "#/components/schemas/MemberText"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{agent}/threads:
    parameters: [{name: agent, in: path, required: true, schema: {type: string}}]
    get:
      operationId: agentThreads
      x-role: operator
      tags: [cluster]
      summary: Get a thread dump of an agent
      responses:
        "200": {description: "The text, of at most 768 KiB", content: {application/json: {schema: {$ref: "#/components/schemas/MemberText"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{agent}/log:
    parameters: [{name: agent, in: path, required: true, schema: {type: string}}]
    get:
      operationId: agentLog
      x-role: operator
      tags: [cluster]
      summary: Get the recent log of an agent, without the lines of jobs
      responses:
        "200": {description: "The text, of at most 768 KiB", content: {application/json: {schema: {$ref: "#/components/schemas/MemberText"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{agent}/metrics:
    parameters: [{name: agent, in: path, required: true, schema: {type: string}}]
    get:
      operationId: agentMetrics
      x-role: operator
      tags: [cluster]
      summary: Get the metrics of an agent
      responses:
        "200": {description: "The text, of at most 768 KiB", content: {application/json: {schema: {$ref: "#/components/schemas/MemberText"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /usage:
    get:
      operationId: usage
      x-role: viewer
      tags: [cluster]
      summary: Measure each job's use of the blob store and of the agents' disks
      responses:
        "200": {description: "The sizes of the files", content: {application/json: {schema: {$ref: "#/components/schemas/Usage"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/profile:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: profileJob
      x-role: operator
      tags: [jobs]
      summary: Sample the stacks of a job's tasks for some seconds
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                who: {$ref: "#/components/schemas/Who"}
                seconds: {type: integer, minimum: 1, maximum: 30, default: 5}
      responses:
        "200": {description: "The samples", content: {application/json: {schema: {$ref: "#/components/schemas/Profile"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/requests:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: askJob
      x-role: operator
      tags: [jobs]
      summary: Pass a request of a Flink program to its job, or get the job's result
      description: The program fetches the rows of `collect()`, the accumulators and the original exception in this way. Only Cairn's runner for Flink knows what the bytes mean.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                who: {$ref: "#/components/schemas/Who"}
                request: {type: string, description: "The request in Base64. Without it, the answer is the result of the job's last attempt"}
                offset: {type: integer, minimum: 0, default: 0, description: "Where the page begins. Above 0, the last answer is continued, and the job is not asked again"}
      responses:
        "200":
          description: At most 1 MiB of the answer
          content:
            application/json:
              schema:
                type: object
                required: [found, data, size, checksum]
                properties:
                  found: {type: boolean, description: "False if no agent has the answer"}
                  data: {type: string, description: "The page in Base64"}
                  size: {type: integer, description: "The size of the whole answer in bytes"}
                  checksum: {type: integer, format: int64, description: "The CRC-32C of the whole answer"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/taps:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: openTap
      x-role: admin
      tags: [jobs]
      summary: Begin to sample the records that an operator emits
      description: The tap exists only in the leader's memory. It is removed when nobody has read it for 10 s.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, operator]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                operator: {type: string}
                instance: {type: integer, minimum: 0, description: "One task of the operator. Without it, all tasks are sampled"}
                rate: {type: integer, minimum: 1, maximum: 100, default: 10, description: "The most records per second"}
                forMillis: {type: integer, minimum: 1, maximum: 600000, default: 30000}
                limit: {type: integer, minimum: 1, maximum: 60000, default: 60000, description: "The tap ends after this many records"}
      responses:
        "200":
          description: The tap and its bounds
          content:
            application/json:
              schema:
                type: object
                required: [tap, jobId, job, operator, rate, forMillis, limit]
                properties:
                  tap: {type: string}
                  jobId: {$ref: "#/components/schemas/Id"}
                  job: {type: string}
                  operator: {type: string}
                  rate: {type: integer}
                  forMillis: {type: integer}
                  limit: {type: integer}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/taps/{id}/read:
    parameters: [{$ref: "#/components/parameters/job"}, {$ref: "#/components/parameters/tap"}]
    post:
      operationId: readTap
      x-role: admin
      tags: [jobs]
      summary: Get the records that a tap has sampled
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                who: {$ref: "#/components/schemas/Who"}
                after: {type: integer, format: int64, default: 0, description: "`next` of the previous answer. The leader forgets the entries up to it"}
      responses:
        "200":
          description: The entries that follow `after`, which may be none
          content:
            application/json:
              schema:
                type: object
                required: [tap, jobId, job, operator, next, entries]
                properties:
                  tap: {type: string}
                  jobId: {$ref: "#/components/schemas/Id"}
                  job: {type: string}
                  operator: {type: string}
                  next: {$ref: "#/components/schemas/Count"}
                  entries: {type: array, items: {$ref: "#/components/schemas/TapEntry"}}
                  ended: {type: string, enum: [TIME, LIMIT, JOB, FAILED], description: "Present if no more entries will follow. `JOB` means that the job has ended"}
                  reason: {type: string, description: "Why the tap has ended, for people"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/taps/{id}/close:
    parameters: [{$ref: "#/components/parameters/job"}, {$ref: "#/components/parameters/tap"}]
    post:
      operationId: closeTap
      x-role: admin
      tags: [jobs]
      summary: End a tap
      requestBody:
        required: true
        content: {application/json: {schema: {type: object, properties: {who: {$ref: "#/components/schemas/Who"}}}}}
      responses:
        "200":
          description: The tap does not exist any more
          content: {application/json: {schema: {type: object}}}
        default: {$ref: "#/components/responses/Problem"}
  /copies:
    get:
      operationId: copies
      x-role: viewer
      tags: [jobs]
      summary: List the jobs that have standbys or are moving, and how far their copies are
      responses:
        "200":
          description: What the leader has learned from recent heartbeats. In `standby.tasks`, each job lists only its worst standby
          content:
            application/json:
              schema:
                type: object
                required: [jobs]
                properties:
                  jobs:
                    type: array
                    items:
                      type: object
                      required: [id, name, state]
                      properties:
                        id: {$ref: "#/components/schemas/Id"}
                        name: {type: string}
                        state: {$ref: "#/components/schemas/JobState"}
                        standby: {$ref: "#/components/schemas/Standbys"}
                        move: {$ref: "#/components/schemas/Move"}
        default: {$ref: "#/components/responses/Problem"}
  /movement:
    get:
      operationId: allMovement
      x-role: viewer
      tags: [jobs]
      summary: Get the throughput and the lag of each job that has not ended
      parameters:
        - {name: recent, in: query, description: "Whether to include the last ten minutes of each job, for charts", schema: {type: boolean}}
      responses:
        "200":
          description: What the leader has learned from recent heartbeats
          content:
            application/json:
              schema:
                type: object
                required: [jobs]
                properties:
                  jobs: {type: array, items: {$ref: "#/components/schemas/JobPace"}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/movement:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: movement
      x-role: viewer
      tags: [jobs]
      summary: Get the throughput, backpressure and delivered output of a job's tasks
      parameters:
        - {$ref: "#/components/parameters/operator"}
        - {name: span, in: query, description: "With `day`, `recent` covers the last 24 hours instead of ten minutes", schema: {type: string, enum: [day]}}
      responses:
        "200": {description: The leader's knowledge of the last seconds, content: {application/json: {schema: {$ref: "#/components/schemas/Movement"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/settings:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: settings
      x-role: viewer
      tags: [settings]
      summary: Get a job's settings and the history of their changes
      parameters: [{$ref: "#/components/parameters/consistency"}, {$ref: "#/components/parameters/limit"}]
      responses:
        "200": {description: "The settings, and their changes with the newest first", content: {application/json: {schema: {$ref: "#/components/schemas/SettingsAnswer"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeSettings
      x-role: operator
      tags: [settings]
      summary: Change settings; either all given values are applied or none
      requestBody: {$ref: "#/components/requestBodies/Settings"}
      responses:
        "200": {$ref: "#/components/responses/ChangeId"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: changeSettingsByPost
      x-role: operator
      tags: [settings]
      summary: Change settings, for clients that cannot send PATCH
      requestBody: {$ref: "#/components/requestBodies/Settings"}
      responses:
        "200": {$ref: "#/components/responses/ChangeId"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/savepoints:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: savepoints
      x-role: viewer
      tags: [savepoints]
      summary: List a job's savepoints, newest first
      description: If the job is given by its name, the list includes the savepoints of the earlier jobs with that name.
      parameters:
        - {$ref: "#/components/parameters/consistency"}
        - {name: scope, in: query, description: "With `name`, a job that is given by its number stands for its name", schema: {type: string, enum: [name]}}
      responses:
        "200":
          description: The savepoints that are in progress or completed
          content: {application/json: {schema: {type: object, required: [savepoints], properties: {savepoints: {type: array, items: {$ref: "#/components/schemas/Savepoint"}}}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createSavepoint
      x-role: operator
      tags: [savepoints]
      summary: Create a savepoint
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, who]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                name: {$ref: "#/components/schemas/SavepointName"}
      responses:
        "200": {$ref: "#/components/responses/CheckpointId"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/savepoints/{name}:
    parameters: [{$ref: "#/components/parameters/job"}, {$ref: "#/components/parameters/savepoint"}]
    delete:
      operationId: deleteSavepoint
      x-role: operator
      tags: [savepoints]
      summary: Delete a savepoint
      requestBody: {$ref: "#/components/requestBodies/ByPerson"}
      responses:
        "200": {$ref: "#/components/responses/CheckpointId"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/savepoints/{name}/delete:
    parameters: [{$ref: "#/components/parameters/job"}, {$ref: "#/components/parameters/savepoint"}]
    post:
      operationId: deleteSavepointByPost
      x-role: operator
      tags: [savepoints]
      summary: Delete a savepoint, for clients that cannot send a body with DELETE
      requestBody: {$ref: "#/components/requestBodies/ByPerson"}
      responses:
        "200": {$ref: "#/components/responses/CheckpointId"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/backups:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: reportBackup
      x-role: operator
      tags: [savepoints]
      summary: Record the result of a backup, for the metrics
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, succeeded]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                succeeded: {type: boolean}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /gc/plan:
    get:
      operationId: gcPlan
      x-role: viewer
      tags: [files]
      summary: List the orphans in the blob store, without deleting them
      responses:
        "200":
          description: The plan. Each list has at most 1,000 rows, and `count` gives the full number
          content:
            application/json:
              schema:
                type: object
                required: [count, bytes, delete, keep, space]
                properties:
                  count: {$ref: "#/components/schemas/Count"}
                  bytes: {$ref: "#/components/schemas/Bytes"}
                  delete: {type: array, items: {$ref: "#/components/schemas/Orphan"}}
                  keep: {type: array, items: {$ref: "#/components/schemas/KeptFile"}}
                  space: {type: array, items: {$ref: "#/components/schemas/JobSpace"}}
        default: {$ref: "#/components/responses/Problem"}
  /gc/run:
    post:
      operationId: gcRun
      x-role: admin
      tags: [files]
      summary: Search for orphans and delete them
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, required: [requestId], properties: {requestId: {$ref: "#/components/schemas/RequestId"}}}
      responses:
        "200":
          description: What was deleted
          content:
            application/json:
              schema:
                type: object
                required: [count, bytes, left, deleted, keep]
                properties:
                  count: {$ref: "#/components/schemas/Count"}
                  bytes: {$ref: "#/components/schemas/Bytes"}
                  left: {$ref: "#/components/schemas/Count"}
                  deleted: {type: array, items: {$ref: "#/components/schemas/Orphan"}}
                  keep: {type: array, items: {$ref: "#/components/schemas/KeptFile"}}
        default: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    bearer: {type: http, scheme: bearer, description: "The command `cairn token create` creates a token"}
    certificate: {type: mutualTLS, description: A client certificate whose subject is in `security.certificates`}
  parameters:
    operator:
      name: operator
      in: query
      description: Returns only the tasks of this operator. With a dash, no tasks are returned
      schema: {type: string}
    consistency:
      name: consistency
      in: query
      description: With `stale`, the coordinator answers at once from its own state, which may be outdated
      schema: {type: string, enum: [linearizable, stale], default: linearizable}
    limit: {name: limit, in: query, description: "The greatest number of rows. A value above 1000 counts as 1000", schema: {type: integer, minimum: 1, default: 20}}
    job: {name: job, in: path, required: true, description: "The job's number, `job-` and its number, or its name. The forms `id:7` and `name:7` are never ambiguous", schema: {type: string}}
    checkpoint: {name: id, in: path, required: true, schema: {type: integer, minimum: 1}}
    tap: {name: id, in: path, required: true, description: "The field `tap` of the answer that opened the tap", schema: {type: string}}
    member: {name: id, in: path, required: true, schema: {type: string}}
    savepoint: {name: name, in: path, required: true, schema: {$ref: "#/components/schemas/SavepointName"}}
  requestBodies:
    Deletion:
      required: true
      content:
        application/json:
          schema:
            type: object
            required: [requestId]
            properties:
              requestId: {$ref: "#/components/schemas/RequestId"}
              who: {$ref: "#/components/schemas/Who"}
              force: {type: boolean, default: false, description: "Delete even the only state from which a job's name can continue"}
    Empty:
      required: true
      content:
        application/json:
          schema:
            type: object
            properties:
              requestId: {$ref: "#/components/schemas/RequestId"}
              who: {$ref: "#/components/schemas/Who"}
    ByPerson:
      required: true
      content:
        application/json:
          schema:
            type: object
            required: [requestId, who]
            properties:
              requestId: {$ref: "#/components/schemas/RequestId"}
              who: {$ref: "#/components/schemas/Who"}
    Member:
      required: true
      content:
        application/json:
          schema:
            type: object
            required: [id, raft, session, admin]
            properties:
              requestId: {$ref: "#/components/schemas/RequestId"}
              who: {$ref: "#/components/schemas/Who"}
              id: {type: string, pattern: "^[a-z0-9][a-z0-9-]{0,31}$"}
              raft: {$ref: "#/components/schemas/Address"}
              session: {$ref: "#/components/schemas/Address"}
              admin: {$ref: "#/components/schemas/Address"}
    Settings:
      required: true
      content:
        application/json:
          schema:
            type: object
            required: [requestId, who, settings]
            properties:
              requestId: {$ref: "#/components/schemas/RequestId"}
              who: {$ref: "#/components/schemas/Who"}
              settings: {$ref: "#/components/schemas/Policy"}
  responses:
    Problem:
      description: An error, in the format of RFC 9457
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    Restarted:
      description: The command is committed to the log. A job that had ended runs again under the number `jobId`
      content: {application/json: {schema: {type: object, properties: {jobId: {$ref: "#/components/schemas/Id"}, warnings: {$ref: "#/components/schemas/Warnings"}, operationId: {$ref: "#/components/schemas/OperationId"}}}}}
    Done:
      description: The command is committed to the log
      content: {application/json: {schema: {type: object, properties: {operationId: {$ref: "#/components/schemas/OperationId"}}}}}
    Change:
      description: 200 means that the change is done. 202 means that it is in progress, so repeat the request with the same body
      content: {application/json: {schema: {type: object, required: [state], properties: {state: {type: string, enum: [DONE, IN_PROGRESS]}}}}}
    CheckpointId:
      description: The id of the checkpoint
      content: {application/json: {schema: {type: object, required: [checkpointId], properties: {checkpointId: {$ref: "#/components/schemas/Id"}, operationId: {$ref: "#/components/schemas/OperationId"}}}}}
    Deleted:
      description: The number of checkpoints whose files the leader now deletes
      content: {application/json: {schema: {type: object, required: [deleted], properties: {deleted: {$ref: "#/components/schemas/Count"}}}}}
    ChangeId:
      description: The number of the change, or 0 if all settings already had these values
      content: {application/json: {schema: {type: object, required: [changeId], properties: {changeId: {$ref: "#/components/schemas/Count"}}}}}
  schemas:
    Id: {type: integer, minimum: 1}
    Count: {type: integer, minimum: 0}
    Bytes: {type: integer, minimum: 0}
    Millis: {type: integer, minimum: 0}
    Timestamp: {type: integer, minimum: 0, description: "Milliseconds since 1970, by a leader's clock"}
    Hash: {type: string, pattern: "^[0-9a-f]{16}$"}
    Address: {type: string, description: "host:port"}
    RequestId: {type: string, minLength: 1, maxLength: 255, description: "An id that the caller chooses. The cluster remembers the last 1000"}
    Who: {type: string, minLength: 1, maxLength: 255, description: "The name that the caller gives. With authentication it is optional, and the name from the token or certificate is recorded instead"}
    WhoAmI:
      type: object
      required: [authenticated, name, role]
      properties:
        authenticated: {type: boolean, description: "Whether the name was authenticated"}
        name: {type: string}
        role: {type: string, enum: [viewer, operator, admin]}
        pools: {type: array, items: {type: string}, description: "The pools to which the role is limited. Absent without a limit"}
    SavepointName: {type: string, pattern: "^[a-z0-9][a-z0-9-]{0,63}$"}
    OperationId: {type: integer, format: int64, minimum: 1, description: "The operation that has the outcome. Absent if the command takes no time, and below format level 16"}
    Cause:
      type: object
      required: [code]
      properties:
        code: {type: string, description: "TASK_FAILED, STORE_OUTAGE, AGENT_LOST, EVICTED, KILLS_AGENTS, CHECKPOINT_ABORTED, DAMAGED_CHECKPOINT, OLD_LOG, USER, MOVED, CHANGE or JOB_ENDED"}
        agent: {type: string}
        task: {type: string}
    Operation:
      type: object
      required: [id, kind, status, who, begunAt, reason]
      properties:
        id: {$ref: "#/components/schemas/OperationId"}
        kind: {type: string, enum: [CHECKPOINT, SAVEPOINT, STOP, CANCEL, START, RESTART, RESCALE, UPGRADE, ROLLBACK, MOVE, DRAIN]}
        status: {type: string, enum: [PENDING, SUCCEEDED, FAILED]}
        who: {type: string}
        begunAt: {type: integer, format: int64, description: "In milliseconds since 1970"}
        endedAt: {type: integer, format: int64}
        jobId: {type: integer, format: int64, description: "The job that carries it out, which a restart or a rollback may have created"}
        job: {type: string}
        agent: {type: string, description: "The agent that is drained"}
        checkpointId: {type: integer, format: int64, description: "The checkpoint that it takes, or at which the job has stopped or switched"}
        savepoint: {type: string, description: "That checkpoint's name, if it is a savepoint"}
        cause: {$ref: "#/components/schemas/Cause"}
        reason: {type: string, description: "Why it has failed. While it is pending, this is the last setback, if any"}
    Problem:
      type: object
      required: [type, title, status, detail, code]
      properties:
        type: {type: string, const: about:blank}
        title: {type: string}
        status: {type: integer, minimum: 400, maximum: 599}
        detail: {type: string, description: "A one-line explanation for people"}
        code: {$ref: "#/components/schemas/ProblemCode"}
    ProblemCode:
      type: string
      description: A stable code for programs
      enum:
        - malformed
        - unauthenticated
        - forbidden
        - cross-origin
        - peer-refused
        - damaged
        - foreign-store
        - look-up-failed
        - no-answer
        - review-failed
        - no-such-tap
        - no-such-jar
        - no-such-library
        - not-the-newest
        - invalid-field
        - invalid-job
        - invalid
        - no-such-path
        - ambiguous-job
        - no-such-job
        - no-such-checkpoint
        - no-such-member
        - no-such-savepoint
        - not-found
        - method-not-allowed
        - too-slow
        - conflict
        - stale
        - fenced
        - ignored
        - change-in-progress
        - format-level
        - member-unreachable
        - quorum-at-risk
        - transfer-failed
        - too-large
        - uri-too-long
        - headers-too-large
        - unsupported-media-type
        - overloaded
        - limit
        - blob-store
        - no-leader
        - timeout
        - outcome-unknown
        - not-bootstrapped
        - internal
    Cluster:
      type: object
      required: [clusterId, id, leader, term, appliedIndex, stateHash, formatLevel, newestFormatLevel, members, agents]
      properties:
        clusterId: {type: string}
        id: {type: string, description: "The id of the coordinator that answers"}
        leader:
          type: [object, "null"]
          required: [id, term, admin]
          properties:
            id: {type: string}
            term: {$ref: "#/components/schemas/Count"}
            admin: {$ref: "#/components/schemas/Address"}
        term: {$ref: "#/components/schemas/Count"}
        appliedIndex: {$ref: "#/components/schemas/Count"}
        stateHash: {$ref: "#/components/schemas/Hash"}
        formatLevel: {$ref: "#/components/schemas/FormatLevel"}
        newestFormatLevel: {type: integer, minimum: 1, description: "The highest format level that the answering coordinator can read"}
        churn: {$ref: "#/components/schemas/Churn"}
        blobStore: {type: string, description: The root of the blob store; absent if its URI holds a password}
        members:
          type: array
          items:
            type: object
            required: [id, raft, session, admin, leader]
            properties:
              id: {type: string}
              raft: {$ref: "#/components/schemas/Address"}
              session: {$ref: "#/components/schemas/Address"}
              admin: {$ref: "#/components/schemas/Address"}
              leader: {type: boolean}
        agents: {type: array, items: {$ref: "#/components/schemas/Agent"}}
    PoolName:
      type: string
      pattern: "^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$"
      description: A pool of agents. If it is absent, an existing job keeps its pool, and anything else has the pool `default`
    Pool:
      type: object
      required: [name, agents, jobs]
      properties:
        name: {$ref: "#/components/schemas/PoolName"}
        agents:
          type: array
          items:
            type: object
            required: [id, slots, usedSlots, available]
            properties:
              id: {type: string}
              slots: {type: integer}
              usedSlots: {type: integer, description: "The slots in use, and those that restarting jobs keep"}
              available: {type: boolean, description: Whether the agent is neither draining nor excluded}
        jobs:
          type: array
          items:
            type: object
            required: [id, name, state, attempt, slots, avoids, moving, obstacle, costly]
            properties:
              id: {type: integer}
              name: {type: string}
              state: {type: string}
              attempt: {type: integer}
              slots: {type: object, additionalProperties: {type: integer}, description: The used slots on each agent}
              avoids: {type: array, items: {type: string}, description: The agents that are excluded for the job}
              moving: {type: boolean, description: Whether the job is yet to relocate}
              obstacle: {type: string, description: Why a rebalance leaves the job out; empty if it does not}
              costly: {type: boolean, description: Whether the job has standbys or large state}
    Agent:
      type: object
      required: [id, incarnation, state, host, port, slots, usedSlots, tasks]
      properties:
        id: {type: string}
        incarnation: {$ref: "#/components/schemas/Id"}
        state: {type: string, enum: [REGISTERED, LOST, DRAINING, RETURNED, FENCED, STOPPED]}
        host: {type: string}
        port: {type: integer}
        zone: {type: string, description: "The failure domain that the agent names. If it is absent, the agent's host counts as its zone"}
        pool: {$ref: "#/components/schemas/PoolName"}
        slots: {$ref: "#/components/schemas/Count"}
        release: {type: string, description: "The release that the agent has told the leader. Only `GET /agents` has it, from 0.6.0 on"}
        usedSlots: {type: integer, minimum: 0, description: "The slots that are taken. From format level 8 on, an operator chain takes one slot; below it, every task takes one"}
        tasks: {type: integer, minimum: 0, description: The tasks that run on the agent or are being deployed there}
        since: {type: integer, format: int64, description: "When this run registered or, if it is LOST, when it was lost, in milliseconds since 1970; absent when not known"}
        exclusions:
          type: array
          description: Why the cluster keeps tasks away from the agent
          items:
            type: object
            required: [symptom, evidence, job, since]
            properties:
              symptom: {type: string, enum: [disk, store, threads, links, snapshots, failures]}
              evidence: {type: string}
              job: {type: integer, format: int64, description: "The id of the only job that avoids the agent, or 0 if all jobs do"}
              since: {type: integer, format: int64, description: "In milliseconds since 1970"}
        drain:
          type: object
          description: Present if a user has asked to drain the agent
          required: [who, since]
          properties:
            who: {type: string}
            since: {$ref: "#/components/schemas/Timestamp"}
    Leaders:
      type: object
      required: [changes, leaders]
      properties:
        changes: {$ref: "#/components/schemas/Count"}
        leaders:
          type: array
          items:
            type: object
            required: [number, term, id, startedAt, endedAt]
            properties:
              number: {$ref: "#/components/schemas/Id"}
              term: {$ref: "#/components/schemas/Id"}
              id: {type: string}
              startedAt: {$ref: "#/components/schemas/Timestamp"}
              endedAt: {type: [integer, "null"], description: "When its term ended"}
              cause: {type: string, description: "What ended the former term; empty if that is unknown"}
              gapMillis: {type: integer, description: "How long there was no leader before this one"}
    Timeline:
      type: object
      required: [events, sequence, omitted]
      properties:
        sequence: {$ref: "#/components/schemas/Count"}
        omitted: {type: integer, description: "How many older events match too"}
        events:
          type: array
          items:
            type: object
            required: [sequence, at, lastAt, count, kind, jobId, job, member, who, checkpoint, text]
            properties:
              sequence: {$ref: "#/components/schemas/Id"}
              at: {$ref: "#/components/schemas/Timestamp"}
              lastAt: {$ref: "#/components/schemas/Timestamp"}
              count: {type: integer, description: "How many alike events are folded into this one"}
              kind: {type: string, enum: [leader, member, agent, exclusion, job, restart, upgrade, rescale, command, alarm, checkpoint]}
              jobId: {type: integer, description: "0 if the event concerns no job"}
              job: {type: string}
              member: {type: string}
              who: {type: string}
              checkpoint: {type: integer, description: "The id of an aborted or slow checkpoint, or 0"}
              text: {type: string}
    FormatLevel:
      type: integer
      minimum: 1
      description: The format level that every member and agent can read. The cluster writes nothing newer
    Churn:
      type: object
      description: Present only if the leader changes unusually often
      required: [leaders, latestMillis, what]
      properties:
        leaders: {type: integer, description: "The number of new leaders in the last minute"}
        latestMillis: {type: integer, description: "The longest delay of a message from another coordinator to the answering one"}
        what: {type: string, description: "The problem, its cause and its remedy, for people"}
    MemberHealth:
      type: object
      required: [id, raft, session, admin, role, verdict, term, appliedIndex, lastLogIndex, lag, stateHash, detail]
      properties:
        id: {type: string}
        raft: {$ref: "#/components/schemas/Address"}
        session: {$ref: "#/components/schemas/Address"}
        admin: {$ref: "#/components/schemas/Address"}
        role: {type: string, enum: [LEADER, FOLLOWER, NOT_VOTING]}
        verdict: {type: string, enum: [OK, LAGS, NOT_COMPARED, EMPTY, UNREACHABLE, FOREIGN, DIFFERS]}
        term: {$ref: "#/components/schemas/Count"}
        appliedIndex: {$ref: "#/components/schemas/Count"}
        lastLogIndex: {$ref: "#/components/schemas/Count"}
        lag: {$ref: "#/components/schemas/Count"}
        stateHash: {type: string, pattern: "^([0-9a-f]{16})?$"}
        release: {type: string, description: "The release that the coordinator runs, if it is known"}
        hashWithoutTexts: {type: string, pattern: "^([0-9a-f]{16})?$", description: "The hash by which replicas are compared. It is empty if the member does not answer, or runs a release before 0.5.0"}
        detail: {type: string}
    Alarm:
      type: object
      required: [severity, kind, subject, subjects, count, what, why, detail, since, next]
      properties:
        severity: {type: string, enum: [warning, critical]}
        kind:
          type: string
          enum: [no-leader, diverged, old-log, store, job-failed, job-held, job-not-running, job-keeps-failing, output-waits, input-unreachable, job-stands-still, watermark-stalled, watermark-ahead, files-missing, no-checkpoint, checkpoint-aborted, checkpoint-late, commit-goal, coordinator, churn, clock, agent-sick, store-degraded, link, agent-lost, agent-killed, task-not-stopped, jvm-defaults-changed, threads-left, standby-missing, standby-cannot-copy, standby-behind, standby-same-zone, move-waits, future-timestamps, late-records, bad-records, agent-drains, paused]
        subject: {type: string, description: "A job, an agent or a coordinator, or their number, as in `212 jobs`"}
        subjects: {type: array, maxItems: 100, items: {type: string}}
        count: {type: integer, minimum: 1, description: "The number of subjects"}
        what: {type: string}
        why: {type: string, description: "The cause in about ten words, or empty if it is unknown"}
        detail: {type: string, description: "The full cause, or empty if `why` has all of it"}
        since: {type: [integer, "null"], description: Milliseconds since 1970}
        next: {type: string, description: The command or the step that helps}
    Health:
      type: object
      required: [status, verdict, alarms, moreAlarms, id, leader, term, index, stateHash, members]
      properties:
        status: {type: string, enum: [ok, degraded, diverged], description: "The status of the coordinators, without jobs and agents"}
        verdict: {type: string, enum: [ok, warning, critical], description: "It is critical if users are affected"}
        alarms: {type: array, maxItems: 100, description: "The alarms, the most severe first", items: {$ref: "#/components/schemas/Alarm"}}
        moreAlarms: {type: integer, minimum: 0, description: "The number of further alarms that are not listed"}
        id: {type: string}
        leader: {type: string, description: "Empty if no leader is known"}
        term: {$ref: "#/components/schemas/Count"}
        index: {$ref: "#/components/schemas/Count"}
        stateHash: {$ref: "#/components/schemas/Hash"}
        churn: {$ref: "#/components/schemas/Churn"}
        members: {type: array, items: {$ref: "#/components/schemas/MemberHealth"}}
    Members:
      type: object
      required: [clusterId, leader, term, members, removed, changes]
      properties:
        clusterId: {type: string}
        leader: {type: string}
        term: {$ref: "#/components/schemas/Count"}
        members: {type: array, items: {$ref: "#/components/schemas/MemberHealth"}}
        removed:
          type: array
          items: {type: object, required: [id, raft], properties: {id: {type: string}, raft: {$ref: "#/components/schemas/Address"}}}
        changes:
          type: array
          description: The membership changes and their authors, oldest first
          items:
            type: object
            required: [what, id, raft, who, atMillis]
            properties:
              what: {type: string, enum: [ADDED, CORRECTED, REMOVED, NOT_ADDED]}
              id: {type: string}
              raft: {$ref: "#/components/schemas/Address"}
              who: {type: string}
              atMillis: {$ref: "#/components/schemas/Count"}
    Replica:
      type: object
      required: [id, raft, clusterId, empty, leader, term, appliedIndex, lastLogIndex, stateHash, formatLevel, waitsLongerMillis, storeTrouble, diskTrouble, standstills, failedLinks, refusedAgents, uploadTroubles, expiredPeers, voters, members]
      properties:
        id: {type: string}
        raft: {$ref: "#/components/schemas/Address"}
        clusterId: {type: string}
        empty: {type: boolean}
        rebuilding: {type: boolean, description: "Whether the replica began with an empty disk, and may not vote yet"}
        heldEntry:
          type: [object, "null"]
          description: The entry of the log that waits to be refused, and the coordinator that must decide
          required: [index, proposer]
          properties: {index: {$ref: "#/components/schemas/Count"}, proposer: {type: string}}
        leader: {type: string}
        term: {$ref: "#/components/schemas/Count"}
        appliedIndex: {$ref: "#/components/schemas/Count"}
        lastLogIndex: {$ref: "#/components/schemas/Count"}
        stateHash: {$ref: "#/components/schemas/Hash"}
        release: {type: string, description: "The release that the coordinator runs, if it is known"}
        hashWithoutTexts: {$ref: "#/components/schemas/Hash"}
        formatLevel: {type: integer, minimum: 1, description: "The highest format level that this coordinator allows"}
        waitsLongerMillis: {type: integer, minimum: 0, description: "How much longer than usual an answer may currently take, because the processors are busy"}
        wallMillis: {type: integer, format: int64, description: "The clock of this coordinator", in milliseconds since 1970}
        storeTrouble:
          type: [object, "null"]
          description: Null if the coordinator can reach the blob store
          required: [forMillis, why]
          properties: {forMillis: {$ref: "#/components/schemas/Count"}, why: {type: string}}
        wrongStore:
          type: [object, "null"]
          description: Null unless the coordinator's blob store is known not to be the cluster's
          required: [store, changed, mayLead, why, next]
          properties: {store: {type: string}, changed: {type: boolean}, mayLead: {type: boolean}, why: {type: string}, next: {type: string}}
        diskTrouble:
          type: [object, "null"]
          description: Null if the coordinator can write to its disk
          required: [forMillis, why]
          properties: {forMillis: {$ref: "#/components/schemas/Count"}, why: {type: string}}
        standstills:
          type: array
          description: Jobs that have input but make no progress. Only the leader reports them
          items:
            type: object
            required: [job, forMillis, why]
            properties: {job: {type: string}, forMillis: {$ref: "#/components/schemas/Count"}, why: {type: string}}
        jobTroubles: {type: array, description: "Problems with the output, the standbys and the moves of jobs. Only the leader reports them", items: {$ref: "#/components/schemas/JobTrouble"}}
        failedLinks:
          type: array
          description: Agents that cannot connect to another agent. Only the leader reports them
          items:
            type: object
            required: [from, to, address, forMillis, why]
            properties:
              from: {type: string}
              to: {type: string}
              address: {$ref: "#/components/schemas/Address"}
              forMillis: {$ref: "#/components/schemas/Count"}
              why: {type: string}
        refusedAgents:
          type: array
          description: Agents whose registration the leader has refused
          items:
            type: object
            required: [agent, forMillis, why]
            properties: {agent: {type: string}, forMillis: {$ref: "#/components/schemas/Count"}, why: {type: string}}
        agentTroubles:
          type: array
          description: Agents that ran out of memory or crashed recently, and agents whose disks are full
          items:
            type: object
            required: [agent, kind, forMillis, why, jobs]
            properties:
              agent: {type: string}
              kind: {type: string, enum: [MEMORY, HEAP, CRASH, TASK, DISK, SICK]}
              forMillis: {$ref: "#/components/schemas/Count"}
              why: {type: string}
              jobs: {type: array, items: {type: string}, description: "The jobs that may be the cause, or that use the disk"}
        uploadTroubles:
          type: array
          description: The errors of failing uploads, as the agents have reported them to the leader
          items:
            type: object
            required: [job, why]
            properties: {job: {type: string}, why: {type: string}}
        storeWarnings:
          type: array
          description: Troubles of stores that can still be used. The leader adds those that agents report
          items:
            type: object
            required: [subject, what, why, next]
            properties: {subject: {type: string}, what: {type: string}, why: {type: string}, next: {type: string}}
        deletionTrouble:
          type: [object, "null"]
          description: Null unless the blob store keeps denying the leader's deletions
          required: [forMillis, why]
          properties: {forMillis: {$ref: "#/components/schemas/Count"}, why: {type: string}}
        unreadableFiles:
          type: array
          description: Files that checkpoints need and that are lost or cannot be read, one of each job and kind. Only the leader reports them
          items:
            type: object
            required: [job, why, kind, replaced]
            properties: {job: {type: string}, why: {type: string}, kind: {type: string, enum: [STATE, CODE, METADATA]}, replaced: {type: boolean}}
        probes:
          type: array
          description: What this coordinator's probes have shown. A sick leader compares itself with the others by them
          items:
            type: object
            required: [symptom, troubleMillis, failingMillis, healthyMillis, why]
            properties:
              symptom: {type: string, enum: [disk, store, threads]}
              troubleMillis: {$ref: "#/components/schemas/Count"}
              failingMillis: {$ref: "#/components/schemas/Count"}
              healthyMillis: {$ref: "#/components/schemas/Count"}
              why: {type: string}
        expiredPeers:
          type: array
          description: Peers that have presented an expired certificate in the last seconds
          items:
            type: object
            required: [kind, id, end]
            properties: {kind: {type: string}, id: {type: string}, end: {type: string}}
        voters: {type: array, items: {$ref: "#/components/schemas/Address"}}
        members: {type: array, items: {$ref: "#/components/schemas/Address"}}
        askedIndex: {$ref: "#/components/schemas/Id"}
        askedHash: {type: [string, "null"]}
        askedHashWithoutTexts: {type: [string, "null"]}
    Event:
      type: object
      required: [index, term, leader, cluster, jobs]
      properties:
        index: {$ref: "#/components/schemas/Count"}
        term: {$ref: "#/components/schemas/Count"}
        leader: {type: string}
        cluster: {type: boolean, description: Whether agents or leadership have changed}
        jobs:
          type: array
          items:
            type: object
            required: [id, name, state, attempt, lastCompleted, running]
            properties:
              id: {$ref: "#/components/schemas/Id"}
              name: {type: string}
              state: {$ref: "#/components/schemas/JobState"}
              attempt: {$ref: "#/components/schemas/Count"}
              lastCompleted: {$ref: "#/components/schemas/Count"}
              running:
                type: array
                items:
                  type: object
                  required: [id, state, acks, local, taskCount]
                  properties:
                    id: {$ref: "#/components/schemas/Id"}
                    state: {$ref: "#/components/schemas/CheckpointState"}
                    acks: {$ref: "#/components/schemas/Count"}
                    local: {$ref: "#/components/schemas/Count"}
                    taskCount: {$ref: "#/components/schemas/Count"}
    JobState: {type: string, enum: [SUBMITTED, DEPLOYING, RUNNING, SALVAGING, RESTARTING, HELD, STOPPING, FINISHED, FAILED, CANCELLED]}
    MemberText:
      type: object
      required: [member, text]
      properties:
        member: {type: string}
        text: {type: string}
    Profile:
      type: object
      required: [seconds, samples, operators, missing]
      properties:
        seconds: {type: integer}
        samples: {$ref: "#/components/schemas/Count"}
        operators:
          type: array
          items:
            type: object
            required: [operator, name, samples, taskSamples, stacks]
            properties:
              operator: {type: string}
              name: {type: string}
              samples: {$ref: "#/components/schemas/Count"}
              taskSamples: {type: integer, description: "How often the threads of its tasks were sampled. Chained operators share these threads"}
              stacks:
                type: array
                items:
                  type: object
                  required: [frames, state, samples]
                  properties:
                    frames: {type: array, items: {type: string}, description: "The methods, from the outermost to the innermost. Rare stacks of a large profile are shortened"}
                    state: {type: string, enum: [RUNNABLE, WAITING, BLOCKED, IDLE, BACKPRESSURED, CALLING]}
                    samples: {$ref: "#/components/schemas/Count"}
        missing: {type: array, items: {type: string}, description: "The agents of the job that gave no samples"}
    Usage:
      type: object
      required: [storeBytes, codeBytes, jobs, agents, missing]
      properties:
        storeBytes: {$ref: "#/components/schemas/Count"}
        codeBytes: {type: integer, description: "The part of the store that jars and libraries take"}
        jobs:
          type: array
          description: At most 1,000 jobs, the largest first
          items:
            type: object
            required: [id, name, checkpointBytes, savepointBytes, codeBytes, diskBytes]
            properties:
              id: {$ref: "#/components/schemas/Id"}
              name: {type: string, description: "Empty if the cluster has forgotten the job"}
              checkpointBytes: {$ref: "#/components/schemas/Count"}
              savepointBytes: {$ref: "#/components/schemas/Count"}
              codeBytes: {type: integer, description: "Its jars and libraries, which other jobs may share"}
              diskBytes: {type: object, additionalProperties: {type: integer}, description: "Its state, local snapshots and copies, by agent"}
        agents:
          type: array
          items:
            type: object
            required: [agent, jobBytes, otherBytes, freeBytes]
            properties:
              agent: {type: string}
              jobBytes: {$ref: "#/components/schemas/Count"}
              otherBytes: {$ref: "#/components/schemas/Count"}
              freeBytes: {$ref: "#/components/schemas/Count"}
        missing: {type: array, items: {type: string}, description: "The registered agents that did not answer"}
    TapEntry:
      type: object
      description: A record, which has `task` and one of `value`, `text` and `trouble`; or a notice
      required: [at]
      properties:
        at: {type: integer, format: int64, description: "When the record was emitted, by its agent's clock"}
        task: {type: string}
        sideOutput: {type: string, description: "Absent for the main output"}
        timestamp: {type: integer, format: int64, description: "The record's event time, if the task knows it"}
        value: {description: "The record, decoded by its schema"}
        text: {type: string, description: "The record's own text, or the beginning of JSON that is too long"}
        cut: {type: boolean, description: "Whether `text` was cut after 4,096 characters"}
        trouble: {type: string, description: "Why the record cannot be shown"}
        notice: {type: string, description: "A sentence about the tap, such as that the job has restarted"}
    KeyState:
      type: object
      additionalProperties: true
      description: The checkpoint that was read, and the fields of `cairn state get -o json`. Integers may need 64 bits
      required: [jobId, job, checkpoint, requestedAt, operator, key, found]
      properties:
        jobId: {$ref: "#/components/schemas/Id"}
        job: {type: string}
        checkpoint: {$ref: "#/components/schemas/Id"}
        savepoint: {$ref: "#/components/schemas/SavepointName"}
        requestedAt: {type: integer, format: int64, description: "When the checkpoint was requested"}
        operator: {type: string}
        key: {description: "The key, decoded"}
        keyGroup: {type: integer}
        task: {type: string}
        found: {type: boolean, description: "Whether the checkpoint has anything for this key"}
        states: {type: array, items: {type: object}, description: "Each has `name`, `kind` and `value`. `truncated` is true if it has more than 100 entries"}
        windows: {type: array, items: {type: object}}
        timers: {type: array, items: {type: object}}
        notes: {type: array, items: {type: string}}
    Job:
      type: object
      required: [id, name, state, attempt, tasks, slots, runningTasks, restarts, reason, lastCompleted, running, counts, checkpointing, operators]
      properties:
        id: {$ref: "#/components/schemas/Id"}
        name: {type: string}
        state: {$ref: "#/components/schemas/JobState"}
        attempt: {$ref: "#/components/schemas/Count"}
        tasks: {$ref: "#/components/schemas/Count"}
        slots: {type: integer, minimum: 1, description: "The slots that the job needs: one for each operator chain"}
        runningTasks: {$ref: "#/components/schemas/Count"}
        restarts: {$ref: "#/components/schemas/Count"}
        reason: {type: string, description: "Why the job last failed, restarted or ended. The reason stays when the job runs again"}
        reasonAt: {type: integer, format: int64, description: "When the reason arose, in milliseconds since 1970; absent without a reason, and for a reason that an older release recorded"}
        failing:
          type: object
          description: Present while a failure keeps the job from working
          required: [operator, restartLoop]
          properties:
            operator: {type: string, description: "The operator of the last failure; empty if no task caused it"}
            restartLoop: {type: boolean, description: "Whether the job fails again after each restart. Its state may be RUNNING meanwhile"}
        failures: {type: array, maxItems: 8, items: {$ref: "#/components/schemas/Failure"}, description: "The recent failures, beginning with the last; only in the answer about a single job that has failed"}
        lastCompleted: {$ref: "#/components/schemas/Count"}
        running: {type: array, items: {$ref: "#/components/schemas/Id"}}
        counts: {$ref: "#/components/schemas/Counts"}
        checkpointing: {$ref: "#/components/schemas/Checkpointing"}
        beginsAgain: {type: boolean, description: "Whether the job takes no checkpoints, and loses its state when it is moved, rescaled or upgraded. It is absent if not"}
        pace:
          type: object
          description: The checkpoint interval and its consequences. It is absent while the job takes no periodic checkpoints
          required: [everyMillis, reason]
          properties:
            everyMillis: {$ref: "#/components/schemas/Millis"}
            replayMillis: {type: integer, minimum: 0, description: "The most input that would be processed again after a failure. This and the next field are absent until a checkpoint has completed"}
            costPercent: {type: number, minimum: 0, description: "The share of the job's time that checkpoints cost"}
            reason: {type: string, description: "A one-line summary"}
        origin:
          type: object
          description: The checkpoint or savepoint from which the job was submitted
          required: [jobId, checkpointId, dropped]
          properties:
            jobId: {$ref: "#/components/schemas/Id"}
            checkpointId: {$ref: "#/components/schemas/Id"}
            dropped: {type: array, items: {type: string}}
            store: {type: string, description: "The root of the other cluster's blob store, if the job was restored from one"}
        since: {type: integer, format: int64, description: "When its state last changed, in milliseconds since 1970; absent when not known"}
        cause: {$ref: "#/components/schemas/Cause"}
        deploying: {type: string, description: "The tasks that a DEPLOYING job waits for"}
        waitsFor: {type: string, description: "What the next attempt waits for, and the remedy. It is absent if the attempt is not waiting"}
        pool: {$ref: "#/components/schemas/PoolName"}
        rescale:
          type: object
          description: Present while the job is being rescaled
          required: [phase, operators, who]
          properties:
            phase: {type: string}
            operators: {type: object, additionalProperties: {type: integer}}
            who: {type: string}
        stop:
          type: object
          description: Present while the job is about to end. A stop stays in force during a restart, so the job may be in any state but an ended one
          required: [cause, who]
          properties:
            cause: {type: string, enum: [SAVEPOINT, DRAIN, END_OF_INPUT]}
            who: {type: string, description: "The user who asked for the savepoint; empty for the other causes"}
        standby: {$ref: "#/components/schemas/Standbys"}
        move: {$ref: "#/components/schemas/Move"}
        scaling:
          type: object
          description: Present while automatic scaling is switched on
          required: [minParallelism, maxParallelism, adviceOnly, reason]
          properties:
            minParallelism: {type: integer, minimum: 1}
            maxParallelism: {type: integer, minimum: 1}
            adviceOnly: {type: boolean}
            reason: {type: string, description: "Why the job has its parallelism, or gets another one"}
        upgrade: {$ref: "#/components/schemas/Upgrade"}
        lastCompletedAt: {type: integer, format: int64, description: "When the last checkpoint completed, in milliseconds since 1970. It is absent if there was none"}
        edges:
          type: array
          description: Present only in the answer about a single job
          items:
            type: object
            required: [from, to, partitioning]
            properties:
              from: {type: string}
              to: {type: string}
              partitioning: {type: string, enum: [FORWARD, HASH, REBALANCE]}
              unchained: {type: boolean, description: "Whether the job keeps the operators of a forward edge in separate threads and slots; absent when not"}
              side: {type: string, description: The side output at which the edge begins; absent for the main output}
        operators:
          type: array
          description: In graph order
          items:
            type: object
            required: [id, kind, parallelism]
            properties:
              id: {type: string}
              kind: {type: string}
              parallelism: {type: integer, minimum: 1}
              fixed: {type: boolean, description: "Whether the operator is excluded from rescaling. It is absent if not"}
              maxParallelism: {type: integer, minimum: 1, description: "The highest parallelism to which the operator can be rescaled. It is absent if there is no limit"}
              slotGroup: {type: integer, minimum: 0, description: "Operators with the same number above 0 share their slots; from format level 13 on"}
              assignsState: {type: boolean, description: "Whether the tasks find their state in a checkpoint of another version themselves, as those of a Flink job do"}
              outlivesOthers: {type: boolean, description: "Whether the operator's task keeps running while the failover regions that it sends to restart"}
              description: {type: string, description: "A title for people, followed by any lines of details"}
        placement:
          type: array
          description: In the answer about one job
          items:
            type: object
            required: [task, operator, instance, agent, phase]
            properties:
              task: {$ref: "#/components/schemas/Count"}
              operator: {type: string}
              instance: {$ref: "#/components/schemas/Count"}
              agent: {type: string}
              phase: {type: string, enum: [DEPLOYING, RUNNING, END_OF_INPUT]}
    Checkpointing: {type: string, enum: ["ON", "OFF", PAUSED], description: "OFF means that the interval is 0 and there is no goal"}
    Standbys:
      type: object
      description: The standbys of a job that wants any and has not ended. The list of all jobs does not have this field
      required: [copies, inStep, known, counts, missingBytes, behindMillis, tasks]
      properties:
        copies: {type: integer, minimum: 1, description: The setting standbyCopies}
        inStep: {type: boolean, description: Whether the job is RUNNING and the standby of every operator chain is IN_STEP}
        known: {type: boolean, description: "False if the job is not RUNNING, or the leader cannot describe its standbys at the moment. All counts are then 0"}
        counts:
          type: object
          description: The number of operator chains whose standby is in each state
          required: [inStep, copying, behind, missing]
          properties:
            inStep: {$ref: "#/components/schemas/Count"}
            copying: {$ref: "#/components/schemas/Count"}
            behind: {$ref: "#/components/schemas/Count"}
            missing: {$ref: "#/components/schemas/Count"}
        missingBytes: {type: integer, minimum: 0, description: How much all standbys must still download}
        behindMillis: {type: integer, minimum: 0, description: The longest time for which any standby has lacked a completed checkpoint}
        tasks:
          type: array
          maxItems: 100
          description: One element for each operator chain, those with problems first
          items:
            type: object
            required: [task, owner, state, sameZone, behindMillis, missingBytes, trouble]
            properties:
              task: {type: string, description: "The first task of the chain, such as count/3"}
              owner: {type: string, description: The agent that runs the chain}
              agent: {type: string, description: The standby; absent if it is MISSING}
              zone: {type: string, description: The zone that the standby names; absent if it names none}
              state: {type: string, enum: [IN_STEP, COPYING, BEHIND, MISSING]}
              sameZone: {type: boolean, description: Whether the standby is in the owner's zone}
              behindMillis: {$ref: "#/components/schemas/Millis"}
              missingBytes: {type: integer, minimum: 0, description: How much a takeover would have to download}
              trouble: {type: string, description: Why the standby cannot copy; empty if it can}
    Move:
      type: object
      description: Present while a drain or a rescale copies state or waits for slots. The list of all jobs does not have this field
      required: [kind, fits, targets, missingBytes, totalBytes, trouble]
      properties:
        kind: {type: string, enum: [DRAIN, RESCALE, UPGRADE]}
        fits: {type: boolean, description: False while the move waits for free slots}
        targets: {type: array, maxItems: 100, items: {type: string}, description: The agents that copy state}
        missingBytes: {type: integer, minimum: 0, description: How much the targets must still download}
        totalBytes: {type: integer, minimum: 0, description: The size of all state that the targets need}
        trouble: {type: string, description: Why a target cannot copy; empty if all can}
    Counts:
      type: object
      description: Counts since the job was submitted. The last four are as in Flink
      required: [completed, aborted, inProgress, failed, in_progress, total, restored]
      properties:
        completed: {$ref: "#/components/schemas/Count"}
        aborted: {$ref: "#/components/schemas/Count"}
        inProgress: {$ref: "#/components/schemas/Count"}
        failed: {$ref: "#/components/schemas/Count"}
        in_progress: {$ref: "#/components/schemas/Count"}
        total: {$ref: "#/components/schemas/Count"}
        restored: {$ref: "#/components/schemas/Count"}
    Policy:
      type: object
      properties:
        intervalMillis: {$ref: "#/components/schemas/Millis"}
        timeoutMillis: {type: integer, minimum: 1}
        minPauseMillis: {$ref: "#/components/schemas/Millis"}
        retained: {type: integer, minimum: 1, maximum: 100}
        maxRestarts: {$ref: "#/components/schemas/Count"}
        restartDelayMillis: {$ref: "#/components/schemas/Millis"}
        maxConcurrent: {type: integer, minimum: 1, maximum: 4}
        tolerableFailures: {type: integer, minimum: -1}
        jitterMillis: {$ref: "#/components/schemas/Millis"}
        restartDoublings: {type: integer, minimum: 0, maximum: 20}
        alignmentTimeoutMillis: {type: integer, minimum: -1}
        commitGoalMillis: {$ref: "#/components/schemas/Millis"}
        recoveryGoalMillis: {$ref: "#/components/schemas/Millis"}
        overheadPercent: {type: integer, minimum: 0, maximum: 100}
        standbyCopies: {type: integer, minimum: 0, maximum: 1}
        minParallelism: {type: integer, minimum: 1, maximum: 10000}
        maxParallelism: {type: integer, minimum: 0, maximum: 10000}
        scalingAdviceOnly: {type: integer, minimum: 0, maximum: 1}
        scalingIntervalMillis: {type: integer, minimum: 4000, maximum: 3600000}
        scaleDownDelayMillis: {type: integer, minimum: 0, maximum: 604800000}
        jobList: {type: integer, minimum: 0}
        scalingSpareAgents: {type: integer, minimum: 0, maximum: 1000}
        rollbackWindowMillis: {type: integer, format: int64, minimum: 0, maximum: 31536000000}
        restartStuckTasks: {type: integer, minimum: 0, maximum: 1}
        cancellationTimeoutMillis: {type: integer, format: int64, minimum: 0}
    Graph:
      type: object
      required: [operators, edges]
      properties:
        keyGroups: {type: integer, minimum: 1, default: 128}
        beginsAgain: {type: boolean, description: "Whether only savepoints hold the state of a job that starts without state; from format level 14 on"}
        operators:
          type: array
          items:
            type: object
            required: [id, kind, parallelism]
            properties:
              id: {type: string}
              kind: {type: string, enum: [source, transform, sink, SOURCE, TRANSFORM, SINK]}
              parallelism: {type: integer, minimum: 1}
              fixed: {type: boolean, default: false, description: "Whether the operator is excluded from rescaling"}
              maxParallelism: {type: integer, minimum: 0, default: 0, description: "The highest parallelism at which the operator can run, or 0 for no limit"}
              slotGroup: {type: integer, minimum: 0, description: "Operators with the same number above 0 share their slots; from format level 13 on"}
              assignsState: {type: boolean, description: "Whether the tasks find their state in a checkpoint of another version themselves, as those of a Flink job do"}
              outlivesOthers: {type: boolean, description: "Whether the operator's task keeps running while the failover regions that it sends to restart"}
              description: {type: string, description: "A title for people, followed by any lines of details"}
        edges:
          type: array
          items:
            type: object
            required: [from, to, partitioning]
            properties:
              from: {type: string}
              to: {type: string}
              partitioning: {type: string, enum: [forward, hash, rebalance, FORWARD, HASH, REBALANCE]}
              unchained: {type: boolean, description: "Whether the job keeps the operators of a forward edge in separate threads and slots; dropped below format level 8"}
              side: {type: string, description: "The side output at which the edge begins; dropped below format level 8"}
    Libraries:
      type: array
      description: The jars that follow the job's own jar on its class path, in this order; they need format level 10
      maxItems: 256
      items:
        type: object
        required: [sha256]
        properties:
          sha256: {type: string, pattern: "^[0-9a-f]{64}$"}
          name: {type: string, description: "The name of the file, for messages. It is cut to 128 characters"}
    Check:
      type: object
      required: [operators]
      properties:
        operators:
          type: array
          items:
            type: object
            required: [operator, result, detail]
            properties:
              operator: {type: string}
              result: {type: string, enum: [PASSED, SKIPPED, FAILED], description: "SKIPPED if the operator's code offers no check"}
              detail: {type: string}
              findings:
                type: array
                description: What users should know, although the operator can run
                items:
                  type: object
                  required: [kind, text]
                  properties:
                    kind: {type: string, enum: [NOTE, NOT_CHECKED, DROPS_DATA, IRREVERSIBLE, WRITES_AT_ONCE, UNDECLARED, UNFINISHED, NEEDS_CUT, REFUSES_REPEATS, HOLDS_STATE], description: "The text of UNDECLARED is the name of a stored state that the code lacks"}
                    text: {type: string}
        warnings: {$ref: "#/components/schemas/Warnings"}
    Versions:
      type: object
      required: [present, jarSha256, previous]
      properties:
        present: {type: integer, format: int64, description: "The number of the job's version. Versions are numbered within a name"}
        jarSha256: {type: string}
        returnedTo: {type: integer, format: int64, description: "The version to which the last change rolled back; absent if it was no rollback"}
        committed: {type: object, additionalProperties: {type: integer, format: int64}, description: "The checkpoint that each sink has confirmed since it last started, or 0"}
        safeChanges: {type: boolean, description: "Upgrades can be withdrawn, and a return to a cut has a probation"}
        previous:
          type: array
          description: The newest first
          items:
            type: object
            required: [version, jarSha256, entryClass, replacedAt, irreversible, sinks]
            properties:
              version: {type: integer, format: int64}
              jarSha256: {type: string}
              entryClass: {type: string}
              replacedAt: {type: integer, format: int64, description: "In milliseconds since 1970"}
              irreversible: {type: boolean, description: "A change since then keeps this version from using today's state"}
              sinks: {type: array, items: {type: string}}
              cut:
                type: object
                description: The checkpoint from which the next version started; absent if it is not kept
                required: [job, checkpoint, takenAt]
                properties:
                  job: {$ref: "#/components/schemas/Id"}
                  checkpoint: {$ref: "#/components/schemas/Id"}
                  takenAt: {type: integer, format: int64}
                  keptUntil: {type: integer, format: int64, description: "Absent if it is kept for another reason than a rollback"}
    Upgrade:
      type: object
      description: The job's newest upgrade
      required: [id, status, reason, oldJarSha256, newJarSha256, who]
      properties:
        id: {$ref: "#/components/schemas/Id"}
        status: {type: string, enum: [PREPARING, CUTTING, STARTING, DONE, ROLLED_BACK]}
        reason: {type: string, description: "Why it was rolled back"}
        cut: {type: integer, format: int64, description: "The checkpoint at which the old version stops; absent until there is one"}
        oldJarSha256: {type: string}
        newJarSha256: {type: string}
        who: {type: string}
        returnsTo: {type: integer, format: int64, description: "The previous version to which it rolls back; absent for a new version"}
        cutGivenUp: {type: boolean, description: "The old version hung, so its newest checkpoint became the cut"}
        toCut: {type: boolean, description: "The previous version starts from its own cut"}
        waitsFor: {type: string, description: "The unfinished work that keeps the new version from starting"}
        stateUnfit: {type: boolean, description: "It was rolled back because the new version could not take over the state"}
        probation:
          type: object
          description: The work of the new version before its first checkpoint; only in STARTING and DONE
          required: [hadInput, untried]
          properties:
            hadInput: {type: boolean, description: "A record of a source has reached another operator"}
            untried: {type: array, items: {type: string}, description: "The operators that have seen no record"}
            limitMillis: {type: integer, format: int64, description: "How long the running version waits for input at most"}
    Submission:
      type: object
      required: [requestId, name, jarSha256, entryClass, graph]
      properties:
        requestId: {$ref: "#/components/schemas/RequestId"}
        name: {type: string}
        jarSha256: {type: string, pattern: "^[0-9a-f]{64}$"}
        libraries: {$ref: "#/components/schemas/Libraries"}
        pool: {$ref: "#/components/schemas/PoolName"}
        entryClass: {type: string}
        arguments: {type: object, additionalProperties: {type: string}}
        graph: {$ref: "#/components/schemas/Graph"}
        policy: {$ref: "#/components/schemas/Policy"}
        restore:
          type: object
          description: The state from which the job starts. Without a savepoint, it continues from the last job with its name
          properties:
            fresh: {type: boolean, description: "Start with empty state. It cannot be combined with the other fields"}
            older: {type: boolean, description: "Continue from an older state, and repeat output, if the state that matches the name's committed output has been deleted"}
            savepoint: {type: string, description: JOB/NAME or the path of a savepoint}
            dropState: {type: array, items: {type: string}, description: "The state to discard, as operator ids, as OPERATOR/STATE, or as OPERATOR/STATE.COMPONENT in lower case"}
            returnsTo: {type: integer, format: int64, description: "The previous version to which this code rolls back"}
            irreversible: {type: boolean, description: "The check has found that the old code cannot use the new version's state"}
    CheckpointState:
      type: string
      description: An ABORTED checkpoint stays ABORTED when its files are deleted. A SUBSUMED checkpoint becomes DISCARDED then
      enum: [REQUESTING, EXECUTING, COMMITTING, COMPLETED, ABORTED, SUBSUMED, DISCARDED]
    Checkpoints:
      type: object
      required: [counts, summary, checkpoints]
      properties:
        counts: {$ref: "#/components/schemas/Counts"}
        summary:
          type: object
          description: Statistics over the COMPLETED checkpoints in the history, with Flink's names
          required: [end_to_end_duration, checkpointed_size, state_size, alignment]
          properties:
            end_to_end_duration: {$ref: "#/components/schemas/Statistics"}
            checkpointed_size: {$ref: "#/components/schemas/Statistics"}
            state_size: {$ref: "#/components/schemas/Statistics"}
            alignment: {$ref: "#/components/schemas/Statistics"}
        checkpoints: {type: array, items: {$ref: "#/components/schemas/Checkpoint"}}
    Statistics:
      type: object
      required: [count, min, max, avg, p50, p90, p95, p99]
      properties:
        count: {$ref: "#/components/schemas/Count"}
        min: {$ref: "#/components/schemas/Count"}
        max: {$ref: "#/components/schemas/Count"}
        avg: {$ref: "#/components/schemas/Count"}
        p50: {$ref: "#/components/schemas/Count"}
        p90: {$ref: "#/components/schemas/Count"}
        p95: {$ref: "#/components/schemas/Count"}
        p99: {$ref: "#/components/schemas/Count"}
    Checkpoint:
      type: object
      required:
        [id, kind, state, attempt, base, requestedAt, durationMillis, acks, local, taskCount, uploadedBytes, stateBytes,
         maxAlignMillis, maxLocalMillis, maxUploadMillis, overtakenBytes, reason, status, checkpoint_type, is_savepoint, trigger_timestamp,
         end_to_end_duration, checkpointed_size, state_size, num_subtasks, num_acknowledged_subtasks, tasks]
      properties:
        id: {$ref: "#/components/schemas/Id"}
        kind: {type: string, enum: [PERIODIC, MANUAL, FINAL, SAVEPOINT, FINAL_SAVEPOINT, RELOCATION, RESCALE, UPGRADE]}
        state: {$ref: "#/components/schemas/CheckpointState"}
        attempt: {$ref: "#/components/schemas/Id"}
        base: {type: integer, minimum: 0, description: "The checkpoint that this one builds on, or 0 for a full checkpoint"}
        requestedAt: {$ref: "#/components/schemas/Timestamp"}
        durationMillis: {type: integer, minimum: 0, description: "The time until the checkpoint ended, or until now"}
        acks: {$ref: "#/components/schemas/Count"}
        local: {$ref: "#/components/schemas/Count"}
        taskCount: {$ref: "#/components/schemas/Count"}
        uploadedBytes: {$ref: "#/components/schemas/Bytes"}
        stateBytes: {$ref: "#/components/schemas/Bytes"}
        maxAlignMillis: {type: integer, minimum: 0, description: "The longest alignment among the tasks that have acknowledged"}
        maxLocalMillis: {type: integer, minimum: 0, description: "The longest time from a task's barrier to its local snapshot"}
        maxUploadMillis: {type: integer, minimum: 0, description: "The longest upload. Tasks keep processing during the upload"}
        overtakenBytes: {type: integer, minimum: 0, description: "The size of the in-flight records of an unaligned checkpoint, which count as state"}
        reason: {type: string, description: "The reason of the abort, or empty"}
        cause:
          type: object
          description: The cause of the abort
          required: [reason, detail, task, operator, instance, who]
          properties:
            reason: {type: string, enum: [TIMEOUT, DECLINED, NEWER_ATTEMPT, NEWER_COMPLETION, METADATA_FAILED, TASK_LOST, JOB_ENDED, PERSON, FILES_GONE]}
            detail: {type: string}
            task: {type: [integer, "null"]}
            operator: {type: [string, "null"]}
            instance: {type: [integer, "null"]}
            who: {type: string}
        savepoint: {type: string, description: "The name, if this is a savepoint"}
        path: {type: array, description: "The critical path of a completed checkpoint, from its request to the sinks' commits. It is empty if the details are no longer kept", items: {$ref: "#/components/schemas/CheckpointStep"}}
        blamed: {$ref: "#/components/schemas/CheckpointStep"}
        slowest:
          type: object
          description: The task that the checkpoint waits for. Once it has completed, it is the task with the longest step on the critical path. It is absent if unknown
          required: [task, operator, instance, agent, part, millis]
          properties:
            task: {$ref: "#/components/schemas/Count"}
            operator: {type: string}
            instance: {$ref: "#/components/schemas/Count"}
            agent: {type: string, description: "Empty for an older attempt, whose placement is not kept"}
            part: {type: string, enum: [BARRIER, LOCAL, UPLOAD, COMMIT], description: "The task's current phase, or the phase that took longest. BARRIER means that a barrier has not arrived"}
            millis: {type: integer, minimum: 0, description: "The duration of that phase, or 0 while it lasts"}
        salvage: {type: string, description: "Why the attempt ended before all acks had arrived, if it did"}
        status: {type: string, enum: [IN_PROGRESS, COMPLETED, FAILED]}
        checkpoint_type: {type: string, enum: [CHECKPOINT, SAVEPOINT]}
        is_savepoint: {type: boolean}
        trigger_timestamp: {$ref: "#/components/schemas/Timestamp"}
        end_to_end_duration: {$ref: "#/components/schemas/Millis"}
        checkpointed_size: {$ref: "#/components/schemas/Bytes"}
        state_size: {$ref: "#/components/schemas/Bytes"}
        num_subtasks: {$ref: "#/components/schemas/Count"}
        num_acknowledged_subtasks: {$ref: "#/components/schemas/Count"}
        failure_timestamp: {$ref: "#/components/schemas/Timestamp"}
        failure_message: {type: string}
        tasks:
          oneOf:
            - {type: integer, minimum: 0, description: "In a list of checkpoints, the number of tasks"}
            - {type: array, description: "For a single checkpoint, the rows of its tasks, as far as the history still has them", items: {$ref: "#/components/schemas/CheckpointTask"}}
    CheckpointTask:
      type: object
      required: [task, operator, instance, agent, phase, since, alignMillis, localMillis, uploadMillis, uploadedBytes, stateBytes]
      properties:
        task: {$ref: "#/components/schemas/Count"}
        operator: {type: string}
        instance: {$ref: "#/components/schemas/Count"}
        agent: {type: string, description: "Empty for an attempt before the last three that took checkpoints"}
        phase: {type: string, enum: [PENDING, STARTED, LOCAL, ACKED]}
        rank: {type: integer, minimum: 0, description: "The place among the slowest tasks, from 0. Those that the checkpoint lacks lead"}
        since: {type: [integer, "null"], description: "The task's current phase, or null if it is ACKED"}
        barrierDelayMillis: {type: integer, minimum: 0, description: "How long the task itself delayed the barrier, after all its inputs had sent it. It is 0 until they have all acknowledged"}
        alignMillis: {$ref: "#/components/schemas/Millis"}
        localMillis: {$ref: "#/components/schemas/Millis"}
        uploadMillis: {$ref: "#/components/schemas/Millis"}
        uploadedBytes: {$ref: "#/components/schemas/Bytes"}
        stateBytes: {$ref: "#/components/schemas/Bytes"}
        aligning: {$ref: "#/components/schemas/Aligning"}
        trouble: {type: string, description: "Why the last upload failed, while the task retries it. Otherwise it is absent"}
    Aligning:
      type: object
      description: Present if a PENDING task has some of its barriers. Only the leader reports it
      required: [blockedChannels, inputChannels, awaited]
      properties:
        blockedChannels: {type: integer, minimum: 1, description: "The input channels whose barrier has arrived. They are not read until all barriers have arrived"}
        inputChannels: {$ref: "#/components/schemas/Count"}
        awaited: {type: string, description: "The first task that has not sent its barrier: OPERATOR/INSTANCE"}
    Warnings:
      type: array
      description: Sentences about output that the job repeats or loses, and about settings that it lacks. Absent if there are none
      items: {type: string}
    Savepoint:
      type: object
      required: [name, checkpointId, kind, state, requestedAt, durationMillis, acks, tasks, stateBytes, path, who]
      properties:
        name: {$ref: "#/components/schemas/SavepointName"}
        checkpointId: {$ref: "#/components/schemas/Id"}
        kind: {type: string, enum: [SAVEPOINT, FINAL_SAVEPOINT]}
        state: {$ref: "#/components/schemas/CheckpointState"}
        requestedAt: {$ref: "#/components/schemas/Timestamp"}
        durationMillis: {$ref: "#/components/schemas/Millis"}
        acks: {$ref: "#/components/schemas/Count"}
        tasks: {$ref: "#/components/schemas/Count"}
        stateBytes: {$ref: "#/components/schemas/Bytes"}
        path: {type: string, description: "The path relative to the root of the blob store"}
        who: {type: string}
        jobId: {$ref: "#/components/schemas/Id"}
        neededBy: {type: array, items: {type: string}, description: "The job names that cannot continue exactly from any other state. Absent if there are none"}
        awaitsCheckpoint: {type: boolean, description: "Whether the job needs the savepoint for a restart until a newer checkpoint has completed. Absent if false"}
    SettingsAnswer:
      type: object
      required: [job, checkpointing, settings, submitted, history]
      properties:
        job: {$ref: "#/components/schemas/Id"}
        checkpointing: {$ref: "#/components/schemas/Checkpointing"}
        settings: {$ref: "#/components/schemas/Settings"}
        submitted: {$ref: "#/components/schemas/Settings"}
        listOwner: {type: string, description: "Who has last set `jobList`. Empty if that is unknown, and absent below format level 14"}
        history:
          type: array
          items:
            type: object
            required: [id, at, who, requestId, differences]
            properties:
              id: {$ref: "#/components/schemas/Id"}
              at: {$ref: "#/components/schemas/Timestamp"}
              who: {type: string}
              requestId: {type: string}
              differences:
                type: array
                items:
                  type: object
                  required: [setting, from, to]
                  properties:
                    setting: {type: string}
                    from: {type: [integer, boolean]}
                    to: {type: [integer, boolean]}
    JobPace:
      type: object
      required: [id, told, fallsBehind]
      properties:
        id: {$ref: "#/components/schemas/Id"}
        told: {type: string, description: "One line that says what limits the job's speed and when it will have caught up. It is empty while nothing is known"}
        recordsPerSecond: {type: number, description: "The rate at which the sources emit records. It is absent while unknown"}
        busiest: {type: string, description: "The busiest task, such as count/3. This and the next field are absent while unknown"}
        busyPercent: {type: integer, minimum: 0, maximum: 100}
        left: {type: integer, minimum: 0, description: "The unread input, in bytes, records or another unit. It is absent if the sources do not report it"}
        caughtUpInMillis: {type: integer, minimum: 0, description: "The estimated time until all available input is read. It is absent if that is unknown or will never happen"}
        fallsBehind: {type: boolean, description: "Whether input arrives faster than the job reads it"}
        behindMillis: {type: integer, minimum: 0, description: "The lag of the watermark behind the clock. It is absent if the job has no watermark"}
        aheadMillis: {type: integer, minimum: 1, description: How far a watermark is ahead of the clock; absent unless one is}
        delayed: {type: boolean, description: "Whether a store, an input or a stalled watermark delays the output. The field `told` then says which"}
        recent: {$ref: "#/components/schemas/RecentPace"}
    RecentPace:
      type: object
      description: The last ten minutes as far as the leader has them, with the oldest point first
      required: [everyMillis, newestAgoMillis, recordsPerSecond, left, busyPercent]
      properties:
        everyMillis: {type: integer, minimum: 1}
        newestAgoMillis: {type: integer, minimum: 0}
        recordsPerSecond: {type: array, items: {type: [integer, "null"], minimum: 0}}
        left: {type: array, items: {type: [integer, "null"], minimum: 0}}
        busyPercent: {type: array, items: {type: integer, minimum: 0, maximum: 100}}
    Flow:
      type: object
      description: The rates in the job's graph, over about the last ten seconds
      required: [operators, edges]
      properties:
        operators:
          type: array
          description: The operators for which at least one task has reported
          items:
            type: object
            required: [id, readPerSecond, emittedPerSecond, busyPercent, blockedPercent, queuePercent, busy]
            properties:
              id: {type: string}
              readPerSecond: {type: number}
              emittedPerSecond: {type: number}
              busyPercent: {type: integer, minimum: 0, maximum: 100, description: "The value of the operator's busiest task"}
              blockedPercent: {type: integer, minimum: 0, maximum: 100, description: "The value of the operator's task with the most backpressure"}
              queuePercent: {type: integer, minimum: 0, maximum: 100, description: "The share of the input buffers of its tasks that are full"}
              busy: {type: array, description: "The busyPercent of each task. With more than 16 tasks, each value is the maximum of a group of adjacent tasks", items: {type: integer, minimum: 0, maximum: 100}}
              timeMillis: {type: integer, description: "The operator's watermark, in milliseconds since 1970. It is absent if there is none"}
              endpoints:
                type: array
                description: The sources and sinks in a chain of a Flink job
                items:
                  type: object
                  required: [name, sink, records]
                  properties:
                    name: {type: string}
                    sink: {type: boolean}
                    records: {type: integer, description: The records that it has read or written since its tasks last started}
        edges:
          type: array
          items:
            type: object
            required: [from, to]
            properties:
              from: {type: string}
              to: {type: string}
              recordsPerSecond: {type: number, description: "Absent if it cannot be derived from what the operators read and emit"}
    Movement:
      type: object
      required: [told, flow, recent, tasks]
      properties:
        recordsPerSecond: {type: number, description: That its sources emit; absent while not known}
        flow: {$ref: "#/components/schemas/Flow"}
        health: {$ref: "#/components/schemas/JobHealth"}
        troubles: {type: array, description: "The problems that delay the output or make it incomplete. Each one is an alarm", items: {$ref: "#/components/schemas/JobTrouble"}}
        recent: {$ref: "#/components/schemas/RecentPace"}
        told: {type: string, description: "Why it is not faster, and when it will have caught up, in a line; empty while nothing is known"}
        slowest: {type: string, description: "The task that causes backpressure, such as count/3. It is absent if the job keeps up"}
        input: {$ref: "#/components/schemas/InputRead"}
        caughtUpInMillis: {type: integer, minimum: 0, description: "Until all that is there is read; absent when not known, or never"}
        time: {type: string, description: "One line with the watermark and the task that holds it back. It is absent if the job has no watermark"}
        tasks:
          type: array
          items:
            type: object
            required: [task, operator, instance, read, emitted, readPerSecond, emittedPerSecond, busyPercent, blockedPercent, idlePercent, stillMillis]
            properties:
              task: {type: integer, minimum: 0}
              operator: {type: string}
              instance: {type: integer, minimum: 0}
              read: {type: integer, minimum: 0, description: "The records since the task started, or 0 for a source"}
              emitted: {$ref: "#/components/schemas/Count"}
              readPerSecond: {type: number, description: "This and the following fields cover about the last ten seconds"}
              emittedPerSecond: {type: number}
              busyPercent: {type: integer, minimum: 0, maximum: 100}
              blockedPercent: {type: integer, minimum: 0, maximum: 100, description: "The share of time under backpressure"}
              idlePercent: {type: integer, minimum: 0, maximum: 100}
              stillMillis: {type: integer, minimum: 0, description: "How long the task's thread has neither read nor emitted a record"}
              queuePercent: {type: integer, minimum: 0, maximum: 100, description: "The share of the task's input buffers that are full"}
              input: {$ref: "#/components/schemas/InputRead"}
              timeMillis: {type: integer, description: "The task's watermark, in milliseconds since 1970. It is absent if there is none"}
    JobHealth:
      type: object
      description: The delivered and the missing output of each operator. Agents of release 0.3.0 do not report it
      required: [sinks, unreachableInputs, lateRecords, futureRecords, badRecords]
      properties:
        sinks:
          type: array
          description: The sinks that deliver in the background, such as those for databases, Kafka and files
          items:
            type: object
            required: [operator, store, waitingMillis, pausedMillis, lastError]
            properties:
              operator: {type: string}
              store: {type: string, description: "The server that the sink writes to, or empty if the sink does not report it"}
              waitingMillis: {type: integer, minimum: 0, description: The age of the oldest output that waits for the store; 0 if none does}
              pausedMillis: {type: integer, minimum: 0, description: "How long output has waited without the store accepting any"}
              waitingBytes: {type: integer, minimum: 0, description: "The size of the waiting output. This and the next two fields are absent if the sink does not report them"}
              deliveredRecords: {type: integer, minimum: 0, description: "The records that the store has accepted since the tasks started"}
              deliveredPerSecond: {type: number, description: "The rate over about the last ten seconds"}
              lastError: {type: string, description: "The error of a call to the store that is being retried, or empty"}
        unreachableInputs:
          type: array
          description: The sources that cannot read at the moment
          items:
            type: object
            required: [operator, why, forMillis]
            properties:
              operator: {type: string}
              why: {type: string, description: Names the server and the last error}
              forMillis: {type: integer, minimum: 0}
        lateRecords: {type: array, description: Late records that were dropped, items: {$ref: "#/components/schemas/RecordCount"}}
        futureRecords: {type: array, description: Records whose timestamps are far ahead of the clock, items: {$ref: "#/components/schemas/RecordCount"}}
        badRecords: {type: array, description: Bad records that were skipped or written as dead letters, items: {$ref: "#/components/schemas/RecordCount"}}
        commits:
          type: array
          description: How long the records of each sink wait, from being read until their output is committed
          items:
            type: object
            required: [operator, oldestMillis, records]
            properties:
              operator: {type: string}
              oldestMillis: {type: integer, minimum: 0, description: "The age of the oldest output that is not committed; 0 if there is none"}
              records: {type: integer, minimum: 0, description: "The records of the last minute in which the sink has committed any"}
              medianMillis: {type: integer, minimum: 0, description: "Of those records. This and the next field are absent without any"}
              p99Millis: {type: integer, minimum: 0}
    CheckpointStep:
      type: object
      description: A step that a checkpoint has waited for. As `blamed`, it is the longest step, or the one that the checkpoint lacks
      required: [phase, what, millis]
      properties:
        phase: {type: string, enum: [LOG, BARRIER, LOCAL, UPLOAD, METADATA, COMMIT]}
        what: {type: string, description: The step in words}
        millis: {type: integer, minimum: 0, description: "Its duration, or 0 if it has not ended"}
        task: {type: integer, minimum: 0, description: This and the next fields are absent unless one task took the time}
        operator: {type: string}
        instance: {type: integer, minimum: 0}
        agent: {type: string}
    RecordCount:
      type: object
      description: The count of one kind of record at one operator
      required: [operator, total, perSecond, agoMillis]
      properties:
        operator: {type: string}
        total: {type: integer, minimum: 1, description: "The count since the operator's tasks started"}
        perSecond: {type: number, description: Over the last ten seconds or so}
        agoMillis: {type: integer, minimum: 0, description: "The time since the last such record"}
    JobTrouble:
      type: object
      required: [job, kind, operator, severity, what, why, forMillis, next]
      properties:
        job: {type: string}
        kind: {type: string, enum: [task-not-stopped, jvm-defaults-changed, threads-left, output-waits, input-unreachable, watermark-stalled, watermark-ahead, future-timestamps, late-records, bad-records, commit-goal, standby-missing, standby-cannot-copy, standby-behind, standby-same-zone, move-waits, scaling, upgrade-rolled-back, files-replaced]}
        operator: {type: string, description: Empty if it concerns the whole job}
        severity: {type: string, enum: [warning, critical]}
        what: {type: string}
        why: {type: string, description: "The cause, or the last error"}
        forMillis: {type: integer, minimum: 0}
        next: {type: string, description: "The remedy"}
    InputRead:
      type: object
      description: The input that the sources have read and that is still unread, in bytes, records or another unit. It is absent if they do not report it
      required: [read, left]
      properties: {read: {$ref: "#/components/schemas/Count"}, left: {$ref: "#/components/schemas/Count"}}
    Failure:
      type: object
      description: A group of failures in which the same operator has thrown the same classes of exceptions at the same places. A viewer gets an ellipsis in place of whatever may quote a record
      required: [operator, reason, stackTrace, count, firstAt, occurrences]
      properties:
        operator: {type: string, description: "Empty if no task failed, as when an agent is lost"}
        reason: {type: string, description: The newest failure of the group in one line}
        stackTrace: {type: string, description: "Its stack trace, of at most 6 KiB; empty if there was no exception"}
        count: {$ref: "#/components/schemas/Count"}
        firstAt: {type: integer, format: int64, description: "When the failure first happened, in milliseconds since 1970"}
        occurrences:
          type: array
          description: The last times, newest first
          minItems: 1
          maxItems: 5
          items:
            type: object
            required: [at, attempt, task, agent]
            properties:
              at: {type: integer, format: int64, description: Milliseconds since 1970}
              attempt: {$ref: "#/components/schemas/Count"}
              task: {type: string, description: "A task such as count/3, or empty if no task failed"}
              agent: {type: string, description: "The task's agent, or empty if no task failed"}
    JobLine:
      type: object
      required: [atMillis, agent, task, level, logger, text, leftOut]
      properties:
        atMillis: {type: integer, description: Milliseconds since 1970 by the agent's clock}
        agent: {type: string}
        task: {type: string, description: "A task such as count/3, or empty if the line belongs to no task"}
        level: {type: string, enum: [TRACE, DEBUG, INFO, WARN, ERROR]}
        logger: {type: string, description: "The logger's name; empty if the agent is older than release 0.5.0"}
        text: {type: string, description: May hold several lines. A viewer gets an ellipsis in place of whatever may quote a record}
        leftOut: {$ref: "#/components/schemas/Count"}
    Settings:
      type: object
      required: [intervalMillis, timeoutMillis, minPauseMillis, retained, maxRestarts, restartDelayMillis, maxConcurrent, tolerableFailures, jitterMillis, paused, restartDoublings, alignmentTimeoutMillis, recoveryGoalMillis, overheadPercent, standbyCopies, minParallelism, maxParallelism, scalingAdviceOnly, scalingIntervalMillis, scaleDownDelayMillis, jobList, scalingSpareAgents, rollbackWindowMillis, restartStuckTasks, cancellationTimeoutMillis]
      properties:
        intervalMillis: {$ref: "#/components/schemas/Millis"}
        timeoutMillis: {$ref: "#/components/schemas/Millis"}
        minPauseMillis: {$ref: "#/components/schemas/Millis"}
        retained: {$ref: "#/components/schemas/Count"}
        maxRestarts: {$ref: "#/components/schemas/Count"}
        restartDelayMillis: {$ref: "#/components/schemas/Millis"}
        maxConcurrent: {$ref: "#/components/schemas/Count"}
        tolerableFailures: {type: integer, minimum: -1}
        jitterMillis: {$ref: "#/components/schemas/Millis"}
        paused: {type: boolean}
        restartDoublings: {type: integer, minimum: 0, maximum: 20}
        alignmentTimeoutMillis: {type: integer, minimum: -1}
        commitGoalMillis: {$ref: "#/components/schemas/Millis"}
        recoveryGoalMillis: {$ref: "#/components/schemas/Millis"}
        overheadPercent: {type: integer, minimum: 0, maximum: 100}
        standbyCopies: {type: integer, minimum: 0, maximum: 1}
        minParallelism: {type: integer, minimum: 1, maximum: 10000}
        maxParallelism: {type: integer, minimum: 0, maximum: 10000}
        scalingAdviceOnly: {type: integer, minimum: 0, maximum: 1}
        scalingIntervalMillis: {type: integer, minimum: 4000, maximum: 3600000}
        scaleDownDelayMillis: {type: integer, minimum: 0, maximum: 604800000}
        jobList: {type: integer, minimum: 0}
        scalingSpareAgents: {type: integer, minimum: 0, maximum: 1000}
        rollbackWindowMillis: {type: integer, format: int64, minimum: 0, maximum: 31536000000}
        restartStuckTasks: {type: integer, minimum: 0, maximum: 1}
        cancellationTimeoutMillis: {type: integer, format: int64, minimum: 0}
    Orphan:
      type: object
      required: [path, why, bytes, detail]
      properties:
        path: {type: string}
        why: {type: string, enum: [DEAD_UPLOAD, DEAD_METADATA, UNUSED_LIBRARY]}
        bytes: {$ref: "#/components/schemas/Bytes"}
        detail: {type: string}
    KeptFile:
      type: object
      required: [path, bytes, reason]
      properties:
        path: {type: string}
        bytes: {$ref: "#/components/schemas/Bytes"}
        reason: {type: string}
    JobSpace:
      type: object
      required: [jobId, liveBytes, stateBytes, amplification]
      properties:
        jobId: {$ref: "#/components/schemas/Id"}
        liveBytes: {$ref: "#/components/schemas/Bytes"}
        stateBytes: {$ref: "#/components/schemas/Bytes"}
        amplification: {type: number}
