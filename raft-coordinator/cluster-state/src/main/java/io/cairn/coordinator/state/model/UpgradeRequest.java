package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.coordinator.state.value.Text;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A user's request to replace the code of a job. This class is immutable.
 *
 * @param spec the new version. Its policy has no effect, because a job keeps its settings
 * @param dropped the operators and states that are discarded, as in {@link RestoreWish}
 * @param settings the settings that change when the upgrade is done
 * @param timeoutMillis the time limit for each step of the upgrade that has none of its own
 * @param who the user's name, which is not empty
 * @param probationMillis how long the new version waits for input before its first checkpoint
 */
public record UpgradeRequest(
    @Field(1) JobSpec spec,
    @Field(2) List<String> dropped,
    @Field(3) SortedMap<Setting, Long> settings,
    @Field(4) long timeoutMillis,
    @Field(5) String who,
    @Field(value = 6, level = RuleLevel.PROBATION, feature = "a probation") long probationMillis,
    @Field(value = 7, level = RuleLevel.ROLLBACK, feature = "a rollback", sparse = true)
        VersionStep step) {

  /**
   * The time limit if the user names none. A new version that hangs pauses the output for this
   * long. A sound one needs seconds, because its jars and its state are on the agents already.
   */
  public static final long DEFAULT_TIMEOUT_MILLIS = 120_000;

  /**
   * The probation if the user names none. It delays no output, because it ends with the first
   * input. It outlasts the intervals at which sources look for files and partitions.
   */
  public static final long DEFAULT_PROBATION_MILLIS = 30_000;

  /** The time limit of a return to a cut if the user names none. Agents must download its state. */
  public static final long DEFAULT_RETURN_TIMEOUT_MILLIS = 3_600_000;

  /** Follows an operator's id in {@link #dropped} to say that its unfinished work may be lost. */
  public static final String UNFINISHED = "/cairn.unfinished";

  private static final long MAX_TIMEOUT_MILLIS = 24 * 3_600_000L;

  /** Checks the bounds, and copies the collections. */
  public UpgradeRequest {
    dropped = RestoreWish.continuing(dropped).dropped();
    settings = Collections.unmodifiableSortedMap(new TreeMap<>(settings));
    checkTimes(timeoutMillis, probationMillis);
    if (Text.name("who", who).isEmpty()) {
      throw new IllegalArgumentException("the name of the user who upgrades the job is empty");
    }
  }

  /** Creates a request without a probation, as format levels before 13 have it. */
  public UpgradeRequest(
      JobSpec spec,
      List<String> dropped,
      SortedMap<Setting, Long> settings,
      long timeoutMillis,
      String who) {
    this(spec, dropped, settings, timeoutMillis, who, 0, VersionStep.FORWARD);
  }

  /** Throws an {@link IllegalArgumentException} if one of the times is out of its range. */
  public static void checkTimes(long timeoutMillis, long probationMillis) {
    if (timeoutMillis < 1 || timeoutMillis > MAX_TIMEOUT_MILLIS) {
      throw new IllegalArgumentException(
          "timeoutMillis must be 1 to " + MAX_TIMEOUT_MILLIS + ", is " + timeoutMillis);
    }
    if (probationMillis < 0 || probationMillis > MAX_TIMEOUT_MILLIS) {
      throw new IllegalArgumentException(
          "probationMillis must be 0 to " + MAX_TIMEOUT_MILLIS + ", is " + probationMillis);
    }
  }

  /** Returns the same request with another probation and step. */
  public UpgradeRequest with(long otherProbationMillis, VersionStep otherStep) {
    return new UpgradeRequest(
        spec, dropped, settings, timeoutMillis, who, otherProbationMillis, otherStep);
  }

  /** Returns the same request for another specification. */
  public UpgradeRequest withSpec(JobSpec other) {
    return new UpgradeRequest(other, dropped, settings, timeoutMillis, who, probationMillis, step);
  }

  /** Returns the same request with other operators and states to discard. */
  public UpgradeRequest withDropped(List<String> other) {
    return new UpgradeRequest(spec, other, settings, timeoutMillis, who, probationMillis, step);
  }

  /** Returns whether the new version loses all or some of an operator's state. */
  public boolean dropsStateOf(String operator) {
    return dropped.stream().anyMatch(each -> RestoreWish.operatorOf(each).equals(operator));
  }

  /**
   * Returns whether the user accepts the loss of an operator's unfinished work. A rollback drops
   * state without being told to, so there a dropped state is no consent.
   */
  public boolean acceptsLossOf(String operator) {
    return dropped.contains(operator + UNFINISHED)
        || (step.returnsTo() == 0 && dropsStateOf(operator));
  }

  void addTo(Hash64 hash) {
    hash.add(spec.computeHash()).add(timeoutMillis).add(who);
    dropped.forEach(hash::add);
    hash.add(dropped.size());
    settings.forEach((setting, value) -> hash.add(setting.code()).add(value));
    hash.add(settings.size());
    if (probationMillis > 0) {
      hash.add("probation").add(probationMillis);
    }
    step.addTo(hash);
  }
}
