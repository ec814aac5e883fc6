package io.cairn.coordinator.state.failure;

import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.value.Attempt;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A group of equal failures of one job. Two failures are equal if the same operator has thrown the
 * same classes of exceptions at the same places. The messages are not compared, because they often
 * differ in the record that they quote. Failures without an exception are compared by their reason.
 *
 * @param operator the operator whose task failed; empty if no task did, as when an agent is lost
 * @param reason the newest failure in one line, without the task's name
 * @param trace the stack trace of the newest failure; empty if there was no exception
 * @param count how often the failure has happened
 * @param firstWallMillis when it first happened
 * @param recent the last few times, newest first
 * @param cause the cause of the newest failure, or null if it was not recorded
 */
public record Failure(
    @Field(1) String operator,
    @Field(2) String reason,
    @Field(3) String trace,
    @Field(4) long count,
    @Field(5) long firstWallMillis,
    @Field(6) List<Occurrence> recent,
    @Field(value = 7, level = SinceLevel.OUTCOMES) @Nullable JobCause cause) {
  /** Enough to show whether a failure keeps to one task or to one agent. */
  public static final int MAX_OCCURRENCES = 5;

  /** Matches the message of an exception in a stack trace. The lines of frames begin with a tab. */
  private static final Pattern MESSAGE = Pattern.compile("(?md)^((?:Caused by: )?[^\\t:\\n]+):.*$");

  /**
   * One time at which the failure happened.
   *
   * @param task the task's name; empty if no task failed
   * @param agent the agent of that task; empty if no task failed
   * @param ranMillis for how long the job had been running; 0 if it was not running yet
   * @param elapsedMillis the cluster's elapsed time, or 0 if that was not recorded
   */
  public record Occurrence(
      @Field(1) long wallMillis,
      @Field(2) Attempt attempt,
      @Field(3) String task,
      @Field(4) String agent,
      @Field(5) long ranMillis,
      @Field(value = 6, level = RuleLevel.CORRECTED_CLOCKS) long elapsedMillis) {
    private Occurrence at(long date) {
      return new Occurrence(date, attempt, task, agent, ranMillis, elapsedMillis);
    }
  }

  /** Applies the limits. */
  public Failure {
    if (recent.isEmpty()) {
      throw new IllegalArgumentException("a failure has no occurrence");
    }
    reason = Text.reason(reason);
    trace = Text.cut(trace, Text.MAX_TRACE_BYTES);
    recent = List.copyOf(recent.subList(0, Math.min(recent.size(), MAX_OCCURRENCES)));
  }

  /** Returns a failure that has happened once. */
  public static Failure once(String operator, String reason, String trace, Occurrence when) {
    return new Failure(operator, reason, trace, 1, when.wallMillis(), List.of(when), null);
  }

  /** Returns a copy with a cause. */
  public Failure withCause(JobCause why) {
    return new Failure(operator, reason, trace, count, firstWallMillis, recent, why);
  }

  /** Returns the last time at which the failure happened. */
  public Occurrence last() {
    return recent.get(0);
  }

  /** Returns a copy with other dates. */
  public Failure redated(LongUnaryOperator date) {
    List<Occurrence> all =
        recent.stream().map(one -> one.at(date.applyAsLong(one.wallMillis()))).toList();
    return new Failure(
        operator, reason, trace, count, date.applyAsLong(firstWallMillis), all, cause);
  }

  boolean isLike(Failure other) {
    return operator.equals(other.operator) && shape().equals(other.shape());
  }

  private String shape() {
    return trace.isEmpty() ? reason : MESSAGE.matcher(trace).replaceAll("$1");
  }

  /** Returns this failure as a repetition of an earlier one. */
  Failure after(Failure earlier) {
    List<Occurrence> all = new ArrayList<>(recent);
    all.addAll(earlier.recent);
    return new Failure(
        operator, reason, trace, count + earlier.count, earlier.firstWallMillis, all, cause);
  }
}
