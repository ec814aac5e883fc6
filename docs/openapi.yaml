openapi: 3.1.0
info:
  title: Cairn
  version: "1"
  summary: See and steer checkpoints of distributed, stateful jobs.
  description: |
    Every coordinator serves all of this; ask any of them. Reads are linearizable unless
    `consistency=stale` is asked for. Commands are executed by the leader; others pass them on, once.
    Each carries a `requestId`: repeating it repeats the answer, not the action. An answer that needs
    consensus comes within three seconds. Each command is noted in the audit log of the coordinators
    that handle it; the header `Cairn-Who` says who asks where the body has no field `who`.

    Where the cluster asks who you are, send a bearer token, or a client certificate that it knows.
    `x-role` is the role that an operation needs: an operator may do what a viewer may, an admin
    everything. Without a token: 401 `unauthenticated`. With too low a role: 403 `forbidden`.

    Fields in snake case are those of Flink's REST interface for the same thing.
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
      summary: Leader, members and agents
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200": {description: As this coordinator sees it, content: {application/json: {schema: {$ref: "#/components/schemas/Cluster"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /whoami:
    get:
      operationId: whoami
      x-role: viewer
      tags: [cluster]
      summary: Who the sender is, and what they may do
      responses:
        "200": {description: "`name` is empty where nobody is asked; everybody is an admin then", content: {application/json: {schema: {$ref: "#/components/schemas/WhoAmI"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /leaders:
    get:
      operationId: leaders
      x-role: viewer
      tags: [cluster]
      summary: Who led when, newest first
      parameters: [{$ref: "#/components/parameters/consistency"}, {$ref: "#/components/parameters/limit"}]
      responses:
        "200": {description: As the log tells, content: {application/json: {schema: {$ref: "#/components/schemas/Leaders"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /health:
    get:
      operationId: health
      x-role: viewer
      tags: [cluster]
      summary: A round of consensus, and a comparison of all replicas
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200": {description: A quorum decides; `verdict` says whether users lose something, content: {application/json: {schema: {$ref: "#/components/schemas/Health"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /replica:
    get:
      operationId: replica
      x-role: viewer
      tags: [cluster]
      summary: What this coordinator knows of itself, without asking another
      parameters:
        - {name: index, in: query, description: Of which the state's hash is wanted, schema: {type: integer, minimum: 1}}
        - {name: waitMillis, in: query, description: How long to wait until it is applied, schema: {type: integer, minimum: 1}}
      responses:
        "200": {description: Its log and state, content: {application/json: {schema: {$ref: "#/components/schemas/Replica"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /events:
    get:
      operationId: events
      x-role: viewer
      tags: [cluster]
      summary: What this coordinator applies, as states
      description: Server-sent events; the first tells all, each later one what is different. Needs no quorum.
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
      summary: This file
      responses:
        "200": {description: OpenAPI 3.1, content: {application/yaml: {schema: {type: string}}}}
        default: {$ref: "#/components/responses/Problem"}
  /members:
    get:
      operationId: members
      x-role: viewer
      tags: [members]
      summary: The coordinators, and those that were removed
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200": {description: With their health, content: {application/json: {schema: {$ref: "#/components/schemas/Members"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: addMember
      x-role: admin
      tags: [members]
      summary: Add a coordinator, which runs with an empty log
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
      summary: Remove a coordinator; a leader first hands leadership over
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
      summary: Remove one and add another, in one step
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
      summary: Hand leadership over
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                who: {$ref: "#/components/schemas/Who"}
                from: {type: string, description: "Nothing is done when it does not lead"}
                to: {type: string, description: "Absent: the one whose log is nearest"}
      responses:
        "200":
          description: Who leads now
          content: {application/json: {schema: {type: object, required: [leader], properties: {leader: {type: string}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jars:
    post:
      operationId: storeJar
      x-role: operator
      tags: [jobs]
      summary: Store a job's code, of at most 256 MiB
      requestBody:
        required: true
        content: {application/octet-stream: {schema: {type: string, format: binary}}}
      responses:
        "200":
          description: Its name, which is the hash of its content
          content: {application/json: {schema: {type: object, required: [sha256], properties: {sha256: {type: string, pattern: "^[0-9a-f]{64}$"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /plans:
    post:
      operationId: planJob
      x-role: operator
      tags: [jobs]
      summary: Which jobs a stored jar holds, or the graph that one defines
      description: An agent finds out, by running the definition as before a deployment. It may take some seconds.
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
                entryClass: {type: string, description: "Without it the answer is which there are"}
                arguments: {type: object, additionalProperties: {type: string}}
      responses:
        "200":
          description: The one or the other
          content:
            application/json:
              schema:
                type: object
                properties:
                  entryClasses: {type: array, items: {type: string}}
                  graph: {$ref: "#/components/schemas/Graph"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs:
    get:
      operationId: jobs
      x-role: viewer
      tags: [jobs]
      summary: All jobs, ended ones too
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200":
          description: Without their placement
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
          description: Its number
          content: {application/json: {schema: {type: object, required: [jobId], properties: {jobId: {$ref: "#/components/schemas/Id"}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: job
      x-role: viewer
      tags: [jobs]
      summary: One job, with its placement
      parameters: [{$ref: "#/components/parameters/consistency"}, {$ref: "#/components/parameters/operator"}]
      responses:
        "200": {description: The job, content: {application/json: {schema: {$ref: "#/components/schemas/Job"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/stop:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: stopJob
      x-role: operator
      tags: [jobs]
      summary: Cancel, drain, or stop with a savepoint
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, mode]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                mode: {type: string, enum: [cancel, drain, savepoint, continue], description: "`continue` takes a stop with a savepoint back"}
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
      summary: Go on at another parallelism, from a checkpoint taken for it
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
                parallelism: {type: integer, minimum: 1, description: Of each operator that is not named}
                operators: {type: object, additionalProperties: {type: integer, minimum: 1}}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/restart:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: restartJob
      x-role: operator
      tags: [jobs]
      summary: Begin again, at once, from the newest completed checkpoint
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
                from: {type: integer, format: int64, minimum: 0, description: "Of a HELD job: an older checkpoint, above which all are given up; 0 or absent: the newest"}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/bad-records:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: badRecords
      x-role: viewer
      tags: [jobs]
      summary: What people have chosen for the bad records of its operators
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200":
          description: By operator; the job's code decides for the others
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
      summary: Choose what an operator does with bad records, and restart the job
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
                action: {type: string, enum: [FAIL, SKIP, DEAD_LETTER, DEFAULT], description: "DEFAULT lets the job's code decide again"}
                limit: {type: integer, format: int64, minimum: 0, description: "Bad records in a row that it may go past; 0 or absent: 100"}
      responses:
        "200": {$ref: "#/components/responses/Done"}
        default: {$ref: "#/components/responses/Problem"}
  /restores:
    post:
      operationId: restoreJob
      x-role: admin
      tags: [jobs]
      summary: Go on with a job of another cluster, from its files alone
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [requestId, from]
              properties:
                requestId: {$ref: "#/components/schemas/RequestId"}
                from: {type: string, description: "URI of the directory of a job, a checkpoint or a savepoint"}
                name: {type: string}
                older: {type: boolean, description: Whether it may be another than the newest}
      responses:
        "200":
          description: Its number in this cluster
          content:
            application/json:
              schema: {type: object, required: [jobId], properties: {jobId: {$ref: "#/components/schemas/Id"}}}
        default: {$ref: "#/components/responses/Problem"}
  /agents:
    get:
      operationId: agents
      x-role: viewer
      tags: [cluster]
      summary: Agents
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200":
          description: As in cluster
          content:
            application/json:
              schema:
                type: object
                required: [agents]
                properties:
                  agents: {type: array, items: {$ref: "#/components/schemas/Agent"}}
        default: {$ref: "#/components/responses/Problem"}
  /agents/{agent}/drain:
    parameters: [{name: agent, in: path, required: true, schema: {type: string}}]
    post:
      operationId: drainAgent
      x-role: operator
      tags: [cluster]
      summary: Move its tasks off, and give it no new ones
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
      summary: It may get tasks again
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
      summary: Forget an agent that is lost; from format level 6 on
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
      summary: A job's checkpoints, newest first
      parameters: [{$ref: "#/components/parameters/consistency"}, {$ref: "#/components/parameters/limit"}]
      responses:
        "200": {description: With counts and statistics, content: {application/json: {schema: {$ref: "#/components/schemas/Checkpoints"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: triggerCheckpoint
      x-role: operator
      tags: [checkpoints]
      summary: Ask for a checkpoint now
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
      summary: One checkpoint, with a row per task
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
      summary: Give up one that is in progress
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
  /jobs/{job}/checkpointing/pause:
    parameters: [{$ref: "#/components/parameters/job"}]
    post:
      operationId: pauseCheckpointing
      x-role: operator
      tags: [checkpoints]
      summary: Begin no periodic checkpoints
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
      summary: Begin periodic checkpoints again
      requestBody: {$ref: "#/components/requestBodies/ByPerson"}
      responses:
        "200": {$ref: "#/components/responses/ChangeId"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/logs:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: jobLogs
      x-role: viewer
      tags: [jobs]
      summary: The newest log lines of a job, and of the agents about it; a follower asks the leader
      parameters: [{$ref: "#/components/parameters/consistency"}, {$ref: "#/components/parameters/limit"}]
      responses:
        "200":
          description: The newest lines, the oldest of them first
          content: {application/json: {schema: {type: object, required: [lines], properties: {lines: {type: array, items: {$ref: "#/components/schemas/JobLine"}}}}}}
        default: {$ref: "#/components/responses/Problem"}
  /movement:
    get:
      operationId: allMovement
      x-role: viewer
      tags: [jobs]
      summary: How fast each job is that has not ended
      parameters:
        - {name: recent, in: query, description: "With the last ten minutes of each, for curves", schema: {type: boolean}}
      responses:
        "200":
          description: The leader's knowledge of the last seconds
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
      summary: How fast its tasks are, who holds up whom, and what arrives at its stores
      parameters: [{$ref: "#/components/parameters/operator"}]
      responses:
        "200": {description: The leader's knowledge of the last seconds, content: {application/json: {schema: {$ref: "#/components/schemas/Movement"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{job}/settings:
    parameters: [{$ref: "#/components/parameters/job"}]
    get:
      operationId: settings
      x-role: viewer
      tags: [settings]
      summary: Settings in force, and who changed what
      parameters: [{$ref: "#/components/parameters/consistency"}, {$ref: "#/components/parameters/limit"}]
      responses:
        "200": {description: Changes newest first, content: {application/json: {schema: {$ref: "#/components/schemas/SettingsAnswer"}}}}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      operationId: changeSettings
      x-role: operator
      tags: [settings]
      summary: Change settings, all that are named or none
      requestBody: {$ref: "#/components/requestBodies/Settings"}
      responses:
        "200": {$ref: "#/components/responses/ChangeId"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: changeSettingsByPost
      x-role: operator
      tags: [settings]
      summary: The same, for clients without PATCH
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
      summary: A job's savepoints, newest first
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200":
          description: In progress and kept
          content: {application/json: {schema: {type: object, required: [savepoints], properties: {savepoints: {type: array, items: {$ref: "#/components/schemas/Savepoint"}}}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      operationId: createSavepoint
      x-role: operator
      tags: [savepoints]
      summary: Ask for a savepoint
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
      summary: The same, for clients whose DELETE has no body
      requestBody: {$ref: "#/components/requestBodies/ByPerson"}
      responses:
        "200": {$ref: "#/components/responses/CheckpointId"}
        default: {$ref: "#/components/responses/Problem"}
  /gc/plan:
    get:
      operationId: gcPlan
      x-role: viewer
      tags: [files]
      summary: What in the blob store is an orphan; deletes nothing
      responses:
        "200":
          description: Lists are cut at 1,000 rows, `count` is not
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
      summary: Make a new plan and follow it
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
    bearer: {type: http, scheme: bearer, description: "`cairn token create` makes one"}
    certificate: {type: mutualTLS, description: A client certificate whose subject is in `security.certificates`}
  parameters:
    operator:
      name: operator
      in: query
      description: "Only the tasks of this operator; -: of none"
      schema: {type: string}
    consistency:
      name: consistency
      in: query
      description: "`stale`: what this coordinator knows, at once and possibly behind"
      schema: {type: string, enum: [linearizable, stale], default: linearizable}
    limit: {name: limit, in: query, description: Rows; more than 1000 count as 1000, schema: {type: integer, minimum: 1, default: 20}}
    job: {name: job, in: path, required: true, description: "Number, `job-` and number, or name; without doubt `id:7` and `name:7`", schema: {type: string}}
    checkpoint: {name: id, in: path, required: true, schema: {type: integer, minimum: 1}}
    member: {name: id, in: path, required: true, schema: {type: string}}
    savepoint: {name: name, in: path, required: true, schema: {$ref: "#/components/schemas/SavepointName"}}
  requestBodies:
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
      description: What went wrong, as in RFC 9457
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    Done:
      description: It is in the log
      content: {application/json: {schema: {type: object}}}
    Change:
      description: "200: done. 202: it goes on; ask again with the same body"
      content: {application/json: {schema: {type: object, required: [state], properties: {state: {type: string, enum: [DONE, IN_PROGRESS]}}}}}
    CheckpointId:
      description: Which checkpoint it is
      content: {application/json: {schema: {type: object, required: [checkpointId], properties: {checkpointId: {$ref: "#/components/schemas/Id"}}}}}
    ChangeId:
      description: "The change's number; 0: all had these values already"
      content: {application/json: {schema: {type: object, required: [changeId], properties: {changeId: {$ref: "#/components/schemas/Count"}}}}}
  schemas:
    Id: {type: integer, minimum: 1}
    Count: {type: integer, minimum: 0}
    Bytes: {type: integer, minimum: 0}
    Millis: {type: integer, minimum: 0}
    Timestamp: {type: integer, minimum: 0, description: "Milliseconds since 1970, by a leader's clock"}
    Hash: {type: string, pattern: "^[0-9a-f]{16}$"}
    Address: {type: string, description: "host:port"}
    RequestId: {type: string, minLength: 1, maxLength: 255, description: Of the caller's choice; the last 1000 are remembered}
    Who: {type: string, minLength: 1, maxLength: 255, description: "As the caller says. With authentication it may be left out, and is not believed: the name of the token or certificate is kept instead"}
    WhoAmI:
      type: object
      required: [authenticated, name, role]
      properties:
        authenticated: {type: boolean, description: Whether it was proved}
        name: {type: string}
        role: {type: string, enum: [viewer, operator, admin]}
    SavepointName: {type: string, pattern: "^[a-z0-9][a-z0-9-]{0,63}$"}
    Problem:
      type: object
      required: [type, title, status, detail, code]
      properties:
        type: {type: string, const: about:blank}
        title: {type: string}
        status: {type: integer, minimum: 400, maximum: 599}
        detail: {type: string, description: One line for a person}
        code: {$ref: "#/components/schemas/ProblemCode"}
    ProblemCode:
      type: string
      description: For programs; keeps its meaning
      enum:
        - malformed
        - unauthenticated
        - forbidden
        - cross-origin
        - peer-refused
        - damaged
        - foreign-store
        - no-such-jar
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
        id: {type: string, description: Of the coordinator that answers}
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
        newestFormatLevel: {type: integer, minimum: 1, description: What the coordinator that answers can read}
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
    Agent:
      type: object
      required: [id, incarnation, state, host, port, slots, usedSlots, tasks]
      properties:
        id: {type: string}
        incarnation: {$ref: "#/components/schemas/Id"}
        state: {type: string, enum: [REGISTERED, LOST, DRAINING, RETURNED, FENCED]}
        host: {type: string}
        port: {type: integer}
        slots: {$ref: "#/components/schemas/Count"}
        usedSlots: {type: integer, minimum: 0, description: "The slots that are taken. From format level 8 on, an operator chain takes one slot; below it, every task takes one"}
        tasks: {type: integer, minimum: 0, description: The tasks that run on the agent or are being deployed there}
        since: {type: integer, format: int64, description: "When this run registered or, if it is LOST, when it was lost, in milliseconds since 1970; absent when not known"}
        drain:
          type: object
          description: There when somebody wants it to have no tasks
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
              endedAt: {type: [integer, "null"], description: When the next one began}
    FormatLevel:
      type: integer
      minimum: 1
      description: What every member and agent can read; nothing newer is written
    Churn:
      type: object
      description: Only where leaders follow each other faster than machines die
      required: [leaders, latestMillis, what]
      properties:
        leaders: {type: integer, description: That began in the last minute}
        latestMillis: {type: integer, description: Longest that the coordinator that answers has heard another late}
        what: {type: string, description: "What is wrong, why, and the way out, for a person"}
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
        detail: {type: string}
    Alarm:
      type: object
      required: [severity, kind, subject, subjects, count, what, why, detail, since, next]
      properties:
        severity: {type: string, enum: [warning, critical]}
        kind:
          type: string
          enum: [no-leader, diverged, store, job-failed, job-held, job-not-running, job-keeps-failing, output-waits, input-unreachable, job-stands-still, watermark-stalled, watermark-ahead, files-missing, no-checkpoint, checkpoint-aborted, checkpoint-late, coordinator, churn, clock, link, agent-lost, future-timestamps, late-records, bad-records, agent-drains, paused]
        subject: {type: string, description: "A job, agent or coordinator, or how many: `212 jobs`"}
        subjects: {type: array, maxItems: 100, items: {type: string}}
        count: {type: integer, minimum: 1, description: Of all subjects}
        what: {type: string}
        why: {type: string, description: In about ten words; empty when it is not known}
        detail: {type: string, description: All that is known of the cause; empty when it is in `why`}
        since: {type: [integer, "null"], description: Milliseconds since 1970}
        next: {type: string, description: The command or the step that helps}
    Health:
      type: object
      required: [status, verdict, alarms, moreAlarms, id, leader, term, index, stateHash, members]
      properties:
        status: {type: string, enum: [ok, degraded, diverged], description: Of the coordinators alone}
        verdict: {type: string, enum: [ok, warning, critical], description: Critical when users lose something}
        alarms: {type: array, maxItems: 100, description: The worst first, items: {$ref: "#/components/schemas/Alarm"}}
        moreAlarms: {type: integer, minimum: 0, description: How many more there are}
        id: {type: string}
        leader: {type: string, description: Empty when none is known}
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
          description: Who changed the members, oldest first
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
        leader: {type: string}
        term: {$ref: "#/components/schemas/Count"}
        appliedIndex: {$ref: "#/components/schemas/Count"}
        lastLogIndex: {$ref: "#/components/schemas/Count"}
        stateHash: {$ref: "#/components/schemas/Hash"}
        formatLevel: {type: integer, minimum: 1, description: The highest that it lets the cluster use}
        waitsLongerMillis: {type: integer, minimum: 0, description: "How much longer than usual an answer may take now, as the processors are busy"}
        wallMillis: {type: integer, format: int64, description: Its clock, in milliseconds since 1970}
        storeTrouble:
          type: [object, "null"]
          description: Null while it reaches the blob store
          required: [forMillis, why]
          properties: {forMillis: {$ref: "#/components/schemas/Count"}, why: {type: string}}
        diskTrouble:
          type: [object, "null"]
          description: Null while it can write to its disk
          required: [forMillis, why]
          properties: {forMillis: {$ref: "#/components/schemas/Count"}, why: {type: string}}
        standstills:
          type: array
          description: Jobs that have something to do and do nothing; of the leader
          items:
            type: object
            required: [job, forMillis, why]
            properties: {job: {type: string}, forMillis: {$ref: "#/components/schemas/Count"}, why: {type: string}}
        jobTroubles: {type: array, description: What keeps the output of jobs from arriving; of the leader, items: {$ref: "#/components/schemas/JobTrouble"}}
        failedLinks:
          type: array
          description: Agents that cannot connect to another; of the leader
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
          description: Agents that are not here because the leader refused them
          items:
            type: object
            required: [agent, forMillis, why]
            properties: {agent: {type: string}, forMillis: {$ref: "#/components/schemas/Count"}, why: {type: string}}
        uploadTroubles:
          type: array
          description: Why the store does not take what a job's tasks upload, as the leader hears
          items:
            type: object
            required: [job, why]
            properties: {job: {type: string}, why: {type: string}}
        expiredPeers:
          type: array
          description: Who came in the last seconds with a certificate that had ended
          items:
            type: object
            required: [kind, id, end]
            properties: {kind: {type: string}, id: {type: string}, end: {type: string}}
        voters: {type: array, items: {$ref: "#/components/schemas/Address"}}
        members: {type: array, items: {$ref: "#/components/schemas/Address"}}
        askedIndex: {$ref: "#/components/schemas/Id"}
        askedHash: {type: [string, "null"]}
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
        reason: {type: string, description: "Why it last failed, restarted or ended. It stays when the job runs again"}
        reasonAt: {type: integer, format: int64, description: "When the reason arose, in milliseconds since 1970; absent without a reason, and for a reason that an older release recorded"}
        lastCompleted: {$ref: "#/components/schemas/Count"}
        running: {type: array, items: {$ref: "#/components/schemas/Id"}}
        counts: {$ref: "#/components/schemas/Counts"}
        checkpointing: {$ref: "#/components/schemas/Checkpointing"}
        pace:
          type: object
          description: How often checkpoints are taken, and what follows from it; absent while none are
          required: [everyMillis, reason]
          properties:
            everyMillis: {$ref: "#/components/schemas/Millis"}
            replayMillis: {type: integer, minimum: 0, description: "So much input at most is processed again after a failure; absent, as the next one, until a checkpoint was completed"}
            costPercent: {type: number, minimum: 0, description: "Of the job's time"}
            reason: {type: string, description: All of it in a line}
        origin:
          type: object
          description: The cut that it was submitted from
          required: [jobId, checkpointId, dropped]
          properties:
            jobId: {$ref: "#/components/schemas/Id"}
            checkpointId: {$ref: "#/components/schemas/Id"}
            dropped: {type: array, items: {type: string}}
            store: {type: string, description: "Of another cluster: the root of its blob store"}
        since: {type: integer, format: int64, description: "When its state last changed, in milliseconds since 1970; absent when not known"}
        waitsFor: {type: string, description: "What its next attempt waits for, and what to do; absent when for nothing"}
        rescale:
          type: object
          description: There while it gets another parallelism
          required: [phase, operators, who]
          properties:
            phase: {type: string}
            operators: {type: object, additionalProperties: {type: integer}}
            who: {type: string}
        lastCompletedAt: {type: integer, format: int64, description: "When that was, in milliseconds since 1970; absent when none is"}
        edges:
          type: array
          description: In the answer about one job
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
              fixed: {type: boolean, description: Whether a rescale leaves it as it is; absent when not}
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
    Checkpointing: {type: string, enum: ["ON", "OFF", PAUSED], description: "OFF: the interval is 0, and there is no goal"}
    Counts:
      type: object
      description: Since the job was submitted; the last four as in Flink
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
        recoveryGoalMillis: {$ref: "#/components/schemas/Millis"}
        overheadPercent: {type: integer, minimum: 0, maximum: 100}
    Graph:
      type: object
      required: [operators, edges]
      properties:
        keyGroups: {type: integer, minimum: 1, default: 128}
        operators:
          type: array
          items:
            type: object
            required: [id, kind, parallelism]
            properties:
              id: {type: string}
              kind: {type: string, enum: [source, transform, sink, SOURCE, TRANSFORM, SINK]}
              parallelism: {type: integer, minimum: 1}
              fixed: {type: boolean, default: false, description: Whether a rescale leaves it as it is}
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
    Submission:
      type: object
      required: [requestId, name, jarSha256, entryClass, graph]
      properties:
        requestId: {$ref: "#/components/schemas/RequestId"}
        name: {type: string}
        jarSha256: {type: string, pattern: "^[0-9a-f]{64}$"}
        entryClass: {type: string}
        arguments: {type: object, additionalProperties: {type: string}}
        graph: {$ref: "#/components/schemas/Graph"}
        policy: {$ref: "#/components/schemas/Policy"}
        restore:
          type: object
          description: "Where it begins; without a savepoint where the last job of its name was"
          properties:
            fresh: {type: boolean, description: "Begin empty; goes with neither of the others"}
            savepoint: {type: string, description: JOB/NAME or the path of a savepoint}
            dropState: {type: array, items: {type: string}, description: 'What is left behind: operators, or single states as OPERATOR/STATE'}
    CheckpointState:
      type: string
      description: An ABORTED one stays so when its files are gone; a SUBSUMED one is DISCARDED then
      enum: [REQUESTING, EXECUTING, COMMITTING, COMPLETED, ABORTED, SUBSUMED, DISCARDED]
    Checkpoints:
      type: object
      required: [counts, summary, checkpoints]
      properties:
        counts: {$ref: "#/components/schemas/Counts"}
        summary:
          type: object
          description: Over the COMPLETED ones that are remembered, with Flink's names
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
        kind: {type: string, enum: [PERIODIC, MANUAL, FINAL, SAVEPOINT, FINAL_SAVEPOINT, RELOCATION, RESCALE]}
        state: {$ref: "#/components/schemas/CheckpointState"}
        attempt: {$ref: "#/components/schemas/Id"}
        base: {type: integer, minimum: 0, description: "The checkpoint it builds on; 0: it is full"}
        requestedAt: {$ref: "#/components/schemas/Timestamp"}
        durationMillis: {type: integer, minimum: 0, description: "To its end, or to now"}
        acks: {$ref: "#/components/schemas/Count"}
        local: {$ref: "#/components/schemas/Count"}
        taskCount: {$ref: "#/components/schemas/Count"}
        uploadedBytes: {$ref: "#/components/schemas/Bytes"}
        stateBytes: {$ref: "#/components/schemas/Bytes"}
        maxAlignMillis: {type: integer, minimum: 0, description: Longest alignment of a task that has acknowledged}
        maxLocalMillis: {type: integer, minimum: 0, description: "Longest local stage, from the barrier on"}
        maxUploadMillis: {type: integer, minimum: 0, description: "Longest upload, beside the processing"}
        overtakenBytes: {type: integer, minimum: 0, description: "Of records that barriers have overtaken; part of the state"}
        reason: {type: string, description: "Of an abort, else empty"}
        cause:
          type: object
          description: Of an abort
          required: [reason, detail, task, operator, instance, who]
          properties:
            reason: {type: string, enum: [TIMEOUT, DECLINED, NEWER_ATTEMPT, NEWER_COMPLETION, METADATA_FAILED, TASK_LOST, JOB_ENDED, PERSON, FILES_GONE]}
            detail: {type: string}
            task: {type: [integer, "null"]}
            operator: {type: [string, "null"]}
            instance: {type: [integer, "null"]}
            who: {type: string}
        savepoint: {type: string, description: "Its name, of savepoints"}
        slowest:
          type: object
          description: "The task that it waits for or, when it has all acks, waited for longest; absent when not known"
          required: [task, operator, instance, agent, part, millis]
          properties:
            task: {$ref: "#/components/schemas/Count"}
            operator: {type: string}
            instance: {$ref: "#/components/schemas/Count"}
            agent: {type: string, description: "Empty: the placement of an older attempt is not kept"}
            part: {type: string, enum: [BARRIER, ALIGNMENT, LOCAL, UPLOAD], description: "What the task does now, or what took it longest; BARRIER: one has not come"}
            millis: {type: integer, minimum: 0, description: "So long that took; 0 while it goes on"}
        salvage: {type: string, description: "Why its attempt was over before all of its acks were in, if it was"}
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
            - {type: integer, minimum: 0, description: "In a list: how many"}
            - {type: array, description: "Of one checkpoint; of history the rows that are remembered", items: {$ref: "#/components/schemas/CheckpointTask"}}
    CheckpointTask:
      type: object
      required: [task, operator, instance, agent, phase, since, alignMillis, localMillis, uploadMillis, uploadedBytes, stateBytes]
      properties:
        task: {$ref: "#/components/schemas/Count"}
        operator: {type: string}
        instance: {$ref: "#/components/schemas/Count"}
        agent: {type: string, description: "Empty: the placement of an older attempt is not kept"}
        phase: {type: string, enum: [PENDING, STARTED, LOCAL, ACKED]}
        since: {type: [integer, "null"], description: "It is in this phase; null with ACKED"}
        alignMillis: {$ref: "#/components/schemas/Millis"}
        localMillis: {$ref: "#/components/schemas/Millis"}
        uploadMillis: {$ref: "#/components/schemas/Millis"}
        uploadedBytes: {$ref: "#/components/schemas/Bytes"}
        stateBytes: {$ref: "#/components/schemas/Bytes"}
        aligning: {$ref: "#/components/schemas/Aligning"}
        trouble: {type: string, description: "Why its last try to upload failed; it tries again. Absent otherwise"}
    Aligning:
      type: object
      description: "Of a PENDING task, from the leader: it has some of its barriers. Absent otherwise"
      required: [blockedChannels, inputChannels, awaited]
      properties:
        blockedChannels: {type: integer, minimum: 1, description: "Input channels whose barrier has come; not read until all have"}
        inputChannels: {$ref: "#/components/schemas/Count"}
        awaited: {type: string, description: "The first task that has not sent its barrier: OPERATOR/INSTANCE"}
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
        path: {type: string, description: Below the blob store's root}
        who: {type: string}
    SettingsAnswer:
      type: object
      required: [job, checkpointing, settings, submitted, history]
      properties:
        job: {$ref: "#/components/schemas/Id"}
        checkpointing: {$ref: "#/components/schemas/Checkpointing"}
        settings: {$ref: "#/components/schemas/Settings"}
        submitted: {$ref: "#/components/schemas/Settings"}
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
        told: {type: string, description: "Why it is not faster, and when it will have caught up, in a line; empty while nothing is known"}
        recordsPerSecond: {type: number, description: That its sources emit; absent while not known}
        busiest: {type: string, description: "The task that has the least time left, like count/3; absent while not known, as the next one"}
        busyPercent: {type: integer, minimum: 0, maximum: 100}
        left: {type: integer, minimum: 0, description: "Of its input, in bytes, records or another unit; absent where its sources do not say it"}
        caughtUpInMillis: {type: integer, minimum: 0, description: "Until all that is there is read; absent when not known, or never"}
        fallsBehind: {type: boolean, description: Whether more comes in than it reads}
        behindMillis: {type: integer, minimum: 0, description: "How far the time of its streams is behind the clock; absent where they have none"}
        aheadMillis: {type: integer, minimum: 1, description: How far a watermark is ahead of the clock; absent unless one is}
        delayed: {type: boolean, description: "Whether a store, an input or a stalled watermark delays its output; told then says which"}
        recent: {$ref: "#/components/schemas/RecentPace"}
    RecentPace:
      type: object
      description: The last ten minutes, as far as the leader remembers them; the oldest point first
      required: [everyMillis, newestAgoMillis, recordsPerSecond, left, busyPercent]
      properties:
        everyMillis: {type: integer, minimum: 1}
        newestAgoMillis: {type: integer, minimum: 0}
        recordsPerSecond: {type: array, items: {type: [integer, "null"], minimum: 0}}
        left: {type: array, items: {type: [integer, "null"], minimum: 0}}
        busyPercent: {type: array, items: {type: integer, minimum: 0, maximum: 100}}
    Flow:
      type: object
      description: A job as its graph, over the last ten seconds or so
      required: [operators, edges]
      properties:
        operators:
          type: array
          description: Those of which a task was heard
          items:
            type: object
            required: [id, readPerSecond, emittedPerSecond, busyPercent, blockedPercent, queuePercent, busy]
            properties:
              id: {type: string}
              readPerSecond: {type: number}
              emittedPerSecond: {type: number}
              busyPercent: {type: integer, minimum: 0, maximum: 100, description: Of its busiest task}
              blockedPercent: {type: integer, minimum: 0, maximum: 100, description: Of the task that waits longest for its receivers}
              queuePercent: {type: integer, minimum: 0, maximum: 100, description: "Of the buffers that may wait for its tasks, so many do"}
              busy: {type: array, description: "busyPercent of each task; of more than 16 the busiest of each run of neighbours", items: {type: integer, minimum: 0, maximum: 100}}
              timeMillis: {type: integer, description: "How far the time of its streams has come, since 1970; absent where they have none"}
        edges:
          type: array
          items:
            type: object
            required: [from, to]
            properties:
              from: {type: string}
              to: {type: string}
              recordsPerSecond: {type: number, description: Absent where it does not follow from what operators read and emit}
    Movement:
      type: object
      required: [told, flow, recent, tasks]
      properties:
        recordsPerSecond: {type: number, description: That its sources emit; absent while not known}
        flow: {$ref: "#/components/schemas/Flow"}
        health: {$ref: "#/components/schemas/JobHealth"}
        troubles: {type: array, description: What keeps its output from arriving or from being complete; each is an alarm, items: {$ref: "#/components/schemas/JobTrouble"}}
        recent: {$ref: "#/components/schemas/RecentPace"}
        told: {type: string, description: "Why it is not faster, and when it will have caught up, in a line; empty while nothing is known"}
        slowest: {type: string, description: "The task that the others wait for, like count/3; absent when the job keeps up"}
        input: {$ref: "#/components/schemas/InputRead"}
        caughtUpInMillis: {type: integer, minimum: 0, description: "Until all that is there is read; absent when not known, or never"}
        time: {type: string, description: "How far the time of the streams has come, and who holds it up, in a line; absent where they have none"}
        tasks:
          type: array
          items:
            type: object
            required: [task, operator, instance, read, emitted, readPerSecond, emittedPerSecond, busyPercent, blockedPercent, idlePercent, stillMillis]
            properties:
              task: {type: integer, minimum: 0}
              operator: {type: string}
              instance: {type: integer, minimum: 0}
              read: {type: integer, minimum: 0, description: Records since it began; 0 for a source}
              emitted: {$ref: "#/components/schemas/Count"}
              readPerSecond: {type: number, description: "Over the last ten seconds or so, as the next ones"}
              emittedPerSecond: {type: number}
              busyPercent: {type: integer, minimum: 0, maximum: 100}
              blockedPercent: {type: integer, minimum: 0, maximum: 100, description: Waiting until a receiver takes more}
              idlePercent: {type: integer, minimum: 0, maximum: 100}
              stillMillis: {type: integer, minimum: 0, description: For so long its thread has read and emitted nothing}
              queuePercent: {type: integer, minimum: 0, maximum: 100, description: "Of the buffers that may wait for it, so many do"}
              input: {$ref: "#/components/schemas/InputRead"}
              timeMillis: {type: integer, description: "How far the time of its stream has come, since 1970; absent where it has none"}
    JobHealth:
      type: object
      description: What arrives at a job's stores and what does not, by operator. Agents of release 0.3.0 report none of it
      required: [sinks, unreachableInputs, lateRecords, futureRecords, badRecords]
      properties:
        sinks:
          type: array
          description: Those that deliver beside their tasks, such as the sinks for databases, Kafka and files
          items:
            type: object
            required: [operator, store, waitingMillis, pausedMillis, lastError]
            properties:
              operator: {type: string}
              store: {type: string, description: The server that it writes to; empty if the sink does not say}
              waitingMillis: {type: integer, minimum: 0, description: The age of the oldest output that waits for the store; 0 if none does}
              pausedMillis: {type: integer, minimum: 0, description: For so long output has waited while the store took none of it}
              waitingBytes: {type: integer, minimum: 0, description: "The size of the output that waits; absent if the sink does not say, as the next two"}
              deliveredRecords: {type: integer, minimum: 0, description: What the store has taken since the tasks began}
              deliveredPerSecond: {type: number, description: Over the last ten seconds or so}
              lastError: {type: string, description: Of a call to the store that is being tried again; empty if there is none}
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
    RecordCount:
      type: object
      description: Records of one kind at an operator that has had any
      required: [operator, total, perSecond, agoMillis]
      properties:
        operator: {type: string}
        total: {type: integer, minimum: 1, description: Since its tasks began}
        perSecond: {type: number, description: Over the last ten seconds or so}
        agoMillis: {type: integer, minimum: 0, description: Since the last one}
    JobTrouble:
      type: object
      required: [job, kind, operator, severity, what, why, forMillis, next]
      properties:
        job: {type: string}
        kind: {type: string, enum: [output-waits, input-unreachable, watermark-stalled, watermark-ahead, future-timestamps, late-records, bad-records]}
        operator: {type: string, description: Empty if it concerns the whole job}
        severity: {type: string, enum: [warning, critical]}
        what: {type: string}
        why: {type: string, description: "The cause, or the last error"}
        forMillis: {type: integer, minimum: 0}
        next: {type: string, description: What a person can do}
    InputRead:
      type: object
      description: What sources have read and what is left, in bytes, records or another unit of theirs; absent where they do not say it
      required: [read, left]
      properties: {read: {$ref: "#/components/schemas/Count"}, left: {$ref: "#/components/schemas/Count"}}
    JobLine:
      type: object
      required: [atMillis, agent, task, level, text, leftOut]
      properties:
        atMillis: {type: integer, description: Milliseconds since 1970 by the agent's clock}
        agent: {type: string}
        task: {type: string, description: "Like count/3; empty: of none"}
        level: {type: string, enum: [TRACE, DEBUG, INFO, WARN, ERROR]}
        text: {type: string, description: May hold several lines}
        leftOut: {$ref: "#/components/schemas/Count"}
    Settings:
      type: object
      required: [intervalMillis, timeoutMillis, minPauseMillis, retained, maxRestarts, restartDelayMillis, maxConcurrent, tolerableFailures, jitterMillis, paused, restartDoublings, alignmentTimeoutMillis, recoveryGoalMillis, overheadPercent]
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
        recoveryGoalMillis: {$ref: "#/components/schemas/Millis"}
        overheadPercent: {type: integer, minimum: 0, maximum: 100}
    Orphan:
      type: object
      required: [path, why, bytes, detail]
      properties:
        path: {type: string}
        why: {type: string, enum: [DEAD_UPLOAD, DEAD_METADATA]}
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
