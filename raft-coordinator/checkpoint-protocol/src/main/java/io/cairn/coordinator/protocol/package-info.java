/**
 * The checkpoint protocol: what may happen to the checkpoints of one job, and to their files.
 *
 * <h2>The problem</h2>
 *
 * <p>A job consists of tasks. A checkpoint asks every task for a snapshot of its state. A task
 * uploads its snapshot to a blob store, and then sends an <em>ack</em>, which names the files
 * (<em>segments</em>) that hold the snapshot. When all acks have arrived and the checkpoint's
 * metadata is stored, the checkpoint is complete. Sinks then commit their output up to it, and a
 * job that fails restarts from it. Each such start of the job is an <em>attempt</em>.
 *
 * <p>Three things make this hard. Messages are late, repeated or lost. A replaced leader or attempt
 * goes on acting, because it does not know that it was replaced. And snapshots are incremental, so
 * a checkpoint needs files that were written for an older one, which is called its <em>base</em>.
 *
 * <h2>The design</h2>
 *
 * <p>The protocol is a pure function: a {@link io.cairn.coordinator.protocol.Command} takes the
 * {@link io.cairn.coordinator.protocol.JobCheckpoints} and returns a {@link
 * io.cairn.coordinator.protocol.StepResult}. That holds the next state, and says what has
 * completed, aborted or been condemned. A command that is late, repeated or foreign is refused, and
 * changes nothing. Every coordinator applies the same commands in the order of the Raft log, so a
 * new leader already has the state, and a checkpoint in progress goes on.
 *
 * <pre>
 * Request --&gt; REQUESTING --Report--&gt; EXECUTING --last ack--&gt; COMMITTING
 * COMMITTING --Complete--&gt; COMPLETED --retention, Delete, GoBack--&gt; SUBSUMED
 * REQUESTING, EXECUTING, COMMITTING --Abort, Decline, newer attempt or completion--&gt; ABORTED
 * SUBSUMED, ABORTED --FilesDeleted--&gt; DISCARDED
 * </pre>
 *
 * <p>The protocol does no I/O. The leader reads the state and does what is due: it writes the
 * metadata of a COMMITTING checkpoint, tells the sinks of the newest completed one, and deletes the
 * condemned files. <em>Whatever the state has once allowed a leader to do stays harmless for
 * ever.</em> That is why a former leader needs no fencing at the store. In particular, a file is
 * condemned only when no checkpoint holds it, and no later ack may name a file that is not held,
 * unless that file was written for the ack's own checkpoint.
 *
 * <p>The tasks of a frequent checkpoint <em>store their acks</em> with their snapshots, so it needs
 * no metadata of its own. Its completion <em>reserves</em> the next id, which the tasks begin
 * without a request. Such a checkpoint may be whole in the store although no ack has arrived, so it
 * counts as given up whenever it is aborted.
 *
 * <h2>The caller's duties</h2>
 *
 * <ol>
 *   <li>Apply the commands of one job in the order of the log, and act only on a state that the log
 *       has committed.
 *   <li>Send {@code Complete} only when the checkpoint's metadata, or each of its acks, is durable
 *       in the store.
 *   <li>Let the sinks commit only up to the newest completed checkpoint.
 *   <li>Start tasks only after {@code BeginAttempt} was accepted, and restore them from the newest
 *       completed checkpoint. Tell the protocol in which attempt each task began.
 *   <li>Before that, go forward to a newer savepoint of the ended attempt, or abort it if it is
 *       COMMITTING. The new attempt would otherwise roll back the savepoint's output.
 *   <li>Before {@code BeginAttempt} and before {@code FilesDeleted}, mark in the store what is
 *       {@link io.cairn.coordinator.protocol.GivenUp}.
 *   <li>Delete only condemned segments, and only the metadata of SUBSUMED or ABORTED checkpoints.
 *       Delete the metadata first.
 *   <li>Before {@code GoBack}, get consent to repeated output, and abort the unfinished
 *       checkpoints. Begin a new attempt after each {@code Recovery} command.
 *   <li>Abort a checkpoint that is doomed or overdue, and each one of a failed attempt that cannot
 *       be salvaged.
 * </ol>
 *
 * <h2>The invariants</h2>
 *
 * <p>The numbers are those of {@code docs/architecture.md}.
 *
 * <ul>
 *   <li>1. Each id gets one decision, ids only grow, and only the transitions above happen.
 *   <li>2. An accepted ack is never lost, and a checkpoint completes only with the acks of all
 *       tasks.
 *   <li>4. A COMPLETED checkpoint can be restored until it is SUBSUMED.
 *   <li>7. No file is condemned while a completed or unfinished checkpoint needs it.
 *   <li>8. A replaced leader or attempt changes nothing.
 * </ul>
 *
 * <p>The module {@code protocol-checker} steps these classes through every order of events in small
 * scopes. It also checks that the committed output has no gap and no repetition, even if the log is
 * lost and the job is restored from the store alone.
 *
 * <h2>Where to read</h2>
 *
 * <ol>
 *   <li>{@link io.cairn.coordinator.protocol.Taking} begins a checkpoint, and follows its tasks.
 *   <li>{@link io.cairn.coordinator.protocol.Acknowledge} collects the acks, and holds their files.
 *   <li>{@link io.cairn.coordinator.protocol.Decision} completes or aborts it.
 *   <li>{@link io.cairn.coordinator.protocol.Cleanup} gives up checkpoints and files.
 *   <li>{@link io.cairn.coordinator.protocol.Recovery} goes back or forward, and adopts stored
 *       checkpoints.
 * </ol>
 *
 * <p>The caller decides when a checkpoint is due or has timed out, and what a failure means for the
 * job. The protocol knows nothing of agents, other jobs, format levels or field numbers. It carries
 * the caller's texts along, but neither words nor reads them. All values are immutable, and all
 * collections are sorted, because every replica must iterate in the same order.
 */
@NullMarked
package io.cairn.coordinator.protocol;

import org.jspecify.annotations.NullMarked;
