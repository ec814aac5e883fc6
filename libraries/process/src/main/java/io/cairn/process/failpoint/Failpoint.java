package io.cairn.process.failpoint;

import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The places in the code at which a test can make a process halt, pause or throw. A {@link
 * FailpointPlan} says what happens at each place. A plan is <i>armed</i>, or made active, either by
 * {@code -Dcairn.failpoints=PLAN} or by {@link #arm}. While no plan is armed, {@link #reached}
 * costs only one volatile read.
 *
 * <p>An <i>agent</i> is a process that runs tasks. It sends <i>reports</i> about their progress to
 * the coordinators, which replicate their decisions through a Raft log.
 */
public enum Failpoint {
  /** On an agent, when a task has reached the barrier but has not taken its snapshot yet. */
  AFTER_BARRIER,
  /**
   * On an agent, when a task's snapshot is complete on the local disk but has not been reported
   * yet.
   */
  AFTER_LOCAL,
  /** On an agent, before the first byte of a snapshot is written to the blob store. */
  BEFORE_UPLOAD,
  /** On an agent, when at least half of a snapshot has been written to the blob store. */
  DURING_UPLOAD,
  /**
   * On an agent, when a snapshot is durable in the blob store but the checkpoint acknowledgement
   * has not been queued yet.
   */
  AFTER_UPLOAD,
  /** On an agent, just before the checkpoint acknowledgement is sent. */
  BEFORE_ACK,
  /** On an agent, just before a sink's prepared transaction is committed. */
  BEFORE_SINK_COMMIT,
  /**
   * On an agent, when a sink's transaction is committed but the commit has not been reported yet.
   */
  AFTER_SINK_COMMIT,
  /** On an agent, when a task's state is restored but the task is not running yet. */
  AFTER_RESTORE,
  /** On a coordinator, when a report has been received but not yet proposed to Raft. */
  BEFORE_PROPOSE,
  /**
   * On a coordinator, just before an entry that records a checkpoint's progress is appended to the
   * Raft log.
   */
  BEFORE_APPEND,
  /**
   * On the Raft leader, when an entry that records a checkpoint's progress is committed but not yet
   * applied.
   */
  AFTER_COMMIT,
  /**
   * On a coordinator, when a report has been applied to the replicated state but not yet confirmed
   * to the agent.
   */
  BEFORE_CONFIRM,
  /**
   * On a coordinator, when a checkpoint is in the state COMMITTING but its metadata file has not
   * been written yet.
   */
  BEFORE_PENDING,
  /**
   * On a coordinator, when a checkpoint's metadata file is durable under a temporary name, but the
   * Raft log does not record that yet.
   */
  BETWEEN_PENDING_AND_COMMIT,
  /**
   * On a coordinator, when a checkpoint is in the state COMPLETED but its metadata file has not
   * been given its final name yet.
   */
  AFTER_COMPLETED_BEFORE_RENAME,
  /** On a coordinator, right after a checkpoint's metadata file has been given its final name. */
  AFTER_RENAME,
  /** On a coordinator, in the middle of deleting a batch of files that are no longer needed. */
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

  /** Returns whether a test has armed any failpoint in this process. */
  public static boolean isAnyArmed() {
    return plan.isPresent();
  }

  /**
   * Returns the name by which plans, the documentation and event logs refer to this failpoint, such
   * as {@code after-local}.
   */
  public String kebab() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
