/**
 * The state machine that every coordinator replicates: {@code state(t+1) = f(state(t), event(t))}.
 *
 * <p>This package has no side effects, and uses only the JDK and persistent collections. It knows
 * jobs, attempts, agents, checkpoints and the files that they need. It must not know protobuf,
 * Raft, the blob store, clocks, threads or logging. Time, ids and randomness arrive as data in the
 * events. Everything here is immutable, and any thread may read it.
 *
 * <p>The collections are persistent: a new state shares its unchanged parts with the previous one.
 * A reader can therefore hold a state for as long as it likes, without a lock or a copy. The
 * collections are also sorted, because the order of iteration affects the result, and the order of
 * {@code Map.of} or {@code HashMap} may differ between replicas.
 *
 * <p>Each subpackage uses only those listed above it:
 *
 * <pre>
 * value       ids and basic value types
 * graph       the graph of a job
 * member      the coordinators
 * snapshot    the snapshots of tasks
 * setting     the settings of a job
 * failure     the failures of a job
 * state       jobs, attempts, checkpoints, agents
 * event       the events of the log
 * rules       the effect of each event, with one class for each subject
 * </pre>
 *
 * <p>Begin with docs/internals/state-machines.md. Then read {@link
 * io.cairn.coordinator.checkpoint.StateMachine}, {@link
 * io.cairn.coordinator.checkpoint.event.Event} and {@link
 * io.cairn.coordinator.checkpoint.state.ClusterState}.
 */
@NullMarked
package io.cairn.coordinator.checkpoint;

import org.jspecify.annotations.NullMarked;
