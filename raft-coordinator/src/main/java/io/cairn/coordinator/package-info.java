/**
 * The replicated coordinator. Begin with the checkpoint protocol in {@code protocol}, or with the
 * wiring of the process in {@code app}.
 *
 * <p>The main dependencies are {@code app -> leader, session, admin -> replication -> state ->
 * protocol}. The last three are modules of their own. The package {@code codec} translates the
 * state machine's values to bytes and messages.
 *
 * <p>A checkpoint takes this way through the code of a coordinator and of an agent:
 *
 * <ol>
 *   <li>{@code CheckpointDuties}, or {@code CheckpointingCommands} for a user, proposes a request.
 *   <li>{@code Proposer} appends it to the log, and {@code LogStateMachine} has {@code
 *       StateMachine} apply it.
 *   <li>{@code PendingChanges} marks the job as changed, and {@code JobPush} sends its {@code
 *       JobView}. On the agent, {@code HostedJobs} receives the view, and {@code ViewRules} turns
 *       it into {@code Orders}.
 *   <li>{@code ChainInbox} and {@code ChainMachine} drive a chain. {@code SourceHead} emits the
 *       barrier, and {@code BarrierAligner} holds back the records that follow it.
 *   <li>{@code Snapshotter} takes the snapshots, and {@code SnapshotPipeline} uploads them.
 *   <li>{@code ReportOutbox} keeps each ack until it is confirmed. On the leader, {@code
 *       AgentSession} and {@code ReportEvents} turn it into an event.
 *   <li>{@code LeaderTerm}, {@code StoreWork} and {@code MetadataFiles} write the metadata, and the
 *       log completes the checkpoint.
 *   <li>The next {@code JobView} reaches {@code SinkTaskCode}, which commits.
 * </ol>
 */
@NullMarked
package io.cairn.coordinator;

import org.jspecify.annotations.NullMarked;
