package io.cairn.process.failpoint;

import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The places in the code at which a test can make a process halt, pause or throw. {@link #reached}
 * costs only one volatile read unless a {@link FailpointPlan} is armed, either by {@code
 * -Dcairn.failpoints=PLAN} or by {@link #arm}.
 */
public enum Failpoint {
  /** On an agent, when a task has reached the barrier but has not taken its snapshot yet. */
  AFTER_BARRIER,
  /** On an agent, when the local snapshot is durable but has not been reported yet. */
  AFTER_LOCAL,
  /** On an agent, before the first byte of a segment is written to the blob store. */
  BEFORE_UPLOAD,
  /** On an agent, when at least half of a snapshot has been written to the blob store. */
  DURING_UPLOAD,
  /** On an agent, when the segment is durable but the ack has not been queued yet. */
  AFTER_UPLOAD,
  /** On an agent, just before the ack is sent. */
  BEFORE_ACK,
  /** On an agent, just before a prepared transaction is committed. */
  BEFORE_SINK_COMMIT,
  /** On an agent, when a transaction is committed but the commit has not been reported yet. */
  AFTER_SINK_COMMIT,
  /** On an agent, when a task's state is restored but the task is not running yet. */
  AFTER_RESTORE,
  /** On a coordinator, when a report has been received but nothing has been proposed yet. */
  BEFORE_PROPOSE,
  /** On a coordinator, just before an entry that advances a checkpoint is appended to the log. */
  BEFORE_APPEND,
  /** On the leader, when an entry that advances a checkpoint is committed but not yet applied. */
  AFTER_COMMIT,
  /** On a coordinator, when a report is applied but not yet confirmed to the agent. */
  BEFORE_CONFIRM,
  /** On a coordinator, when a checkpoint is COMMITTING but its metadata is not written yet. */
  BEFORE_PENDING,
  /** On a coordinator, when the pending metadata is durable but not yet recorded in the log. */
  BETWEEN_PENDING_AND_COMMIT,
  /** On a coordinator, when a checkpoint is COMPLETED but its metadata is not renamed yet. */
  AFTER_COMPLETED_BEFORE_RENAME,
  /** On a coordinator, right after the metadata has been renamed. */
  AFTER_RENAME,
  /** On a coordinator, when only some files of a batch have been deleted. */
  DURING_DELETION,
  /** On a coordinator, while a Raft snapshot is being written. */
  DURING_REPLICA_SNAPSHOT;

  private static volatile Optional<FailpointPlan> plan =
      Optional.ofNullable(System.getProperty(FailpointPlan.PROPERTY)).map(FailpointPlan::parse);

  /** Runs the armed plan's actions for this failpoint, if any. This method is thread-safe. */
  public void reached() {
    Optional<FailpointPlan> now = plan;
    if (now.isPresent()) {
      now.get().reached(this);
    }
  }

  /**
   * Calls {@link #reached} if the condition holds. The condition is evaluated only while a plan is
   * armed.
   */
  public void reachedIf(BooleanSupplier counts) {
    if (plan.isPresent() && counts.getAsBoolean()) {
      reached();
    }
  }

  /** Returns how often this failpoint was reached under the current plan, or 0 without a plan. */
  public long hits() {
    return plan.map(p -> p.hits(this)).orElse(0L);
  }

  /**
   * Arms a plan in this process and replaces any previous one. Tests and the simulator use this.
   */
  public static void arm(FailpointPlan next) {
    plan = Optional.of(next);
  }

  /** Removes the armed plan, and releases all threads that are waiting at a failpoint. */
  public static void disarm() {
    plan.ifPresent(FailpointPlan::release);
    plan = Optional.empty();
  }

  /** Returns the name used in plans, documents and histories, such as {@code after-local}. */
  public String kebab() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
