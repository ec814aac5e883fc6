package io.cairn.flink.adapter.plan;

import io.cairn.api.JobDefinitionException;
import io.cairn.flink.adapter.plan.DefaultCheckpoints.Kind;
import io.cairn.flink.adapter.state.KeyedBackends;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.flink.configuration.CheckpointingOptions;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.ConfigOptions;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.CoreOptions;
import org.apache.flink.configuration.JobManagerOptions;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.configuration.SecurityOptions;
import org.apache.flink.configuration.StateBackendOptions;
import org.apache.flink.configuration.StateRecoveryOptions;
import org.apache.flink.configuration.TaskManagerOptions;
import org.apache.flink.core.execution.CheckpointingMode;

/**
 * Divides Flink's settings into three groups: those that become settings of Cairn, those that
 * Flink's operators still read, and those that are ignored because they configure a part of Flink
 * that does not run.
 */
public final class FlinkSettings {
  /**
   * The setting that switches off Cairn's own defaults: the checkpoints of a job that has not
   * enabled any, and the tolerance of failed checkpoints.
   */
  public static final String FLINK_DEFAULTS = "cairn.flink-defaults";

  /**
   * The setting for Cairn's {@code commitGoalMillis}. It enables checkpoints, as an interval does.
   */
  public static final ConfigOption<Duration> COMMIT_GOAL =
      ConfigOptions.key("cairn.commit-goal").durationType().noDefaultValue();

  /** Cairn's checkpoint interval for a job that sets none. */
  private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);

  /** Cairn's checkpoint timeout for a job that sets none. */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

  // This constant and the next two are Cairn's upper limits. A larger setting is lowered to the
  // limit, because doing so cannot change the job's result.
  private static final int MAX_RETAINED = 100;
  private static final int MAX_CONCURRENT = 4;
  private static final int MAX_DOUBLINGS = 20;

  private final Configuration given;
  private final boolean enablesCheckpoints;
  private final boolean takesCheckpoints;
  private final DefaultCheckpoints defaults;
  private final Map<String, Long> policy = new TreeMap<>();

  /** The keys that have an effect although they begin like ignored ones. */
  private final Set<String> used = new HashSet<>();

  /**
   * Reads the settings.
   *
   * @param harmless returns the checkpoints that the job may get if it enables none
   */
  FlinkSettings(Configuration given, Supplier<DefaultCheckpoints> harmless) {
    this.given = given;
    boolean hasFlinksDefaults =
        given.get(ConfigOptions.key(FLINK_DEFAULTS).booleanType().defaultValue(false));
    if (hasFlinksDefaults) {
      set("tolerableFailures", 0);
    }
    enablesCheckpoints = translateCheckpoints();
    defaults = enablesCheckpoints ? DefaultCheckpoints.ALL : harmless.get();
    boolean allowed = defaults.kind() == Kind.ALL || defaults.kind() == Kind.LAST;
    takesCheckpoints = enablesCheckpoints || (!hasFlinksDefaults && allowed);
    if (!takesCheckpoints || defaults.kind() == Kind.LAST) {
      set("intervalMillis", 0);
    }
    translateRestarts(enablesCheckpoints);
    use(TaskManagerOptions.TASK_CANCELLATION_TIMEOUT)
        .ifPresent(time -> set("cancellationTimeoutMillis", time.toMillis()));
    use(CheckpointingOptions.ENABLE_UNALIGNED_INTERRUPTIBLE_TIMERS);
    use(JobManagerOptions.EXECUTION_FAILOVER_STRATEGY);
    use(StateBackendOptions.STATE_BACKEND);
    use(CoreOptions.CLASSLOADER_RESOLVE_ORDER);
    use(CoreOptions.ALWAYS_PARENT_FIRST_LOADER_PATTERNS);
    use(CoreOptions.ALWAYS_PARENT_FIRST_LOADER_PATTERNS_ADDITIONAL);
    use(SecurityOptions.KERBEROS_LOGIN_KEYTAB);
    use(SecurityOptions.KERBEROS_LOGIN_PRINCIPAL);
    use(SecurityOptions.KERBEROS_RELOGIN_PERIOD);
    given.keySet().stream()
        .filter(key -> key.matches("metrics\\.(reporters|(reporter|scope|latency)\\..+)"))
        .forEach(used::add);
    use(StateRecoveryOptions.SAVEPOINT_PATH);
    use(StateRecoveryOptions.SAVEPOINT_IGNORE_UNCLAIMED_STATE);
    // Flink's client writes this option even if the user has not set it.
    useIfDefault(StateRecoveryOptions.RESTORE_MODE);
    useIfDefault(CheckpointingOptions.CHECKPOINTING_CONSISTENCY_MODE);
    useIfDefault(CheckpointingOptions.ENABLE_UNALIGNED);
    if (isUnaligned()) {
      use(CheckpointingOptions.ENABLE_UNALIGNED);
      set(
          "alignmentTimeoutMillis",
          use(CheckpointingOptions.ALIGNED_CHECKPOINT_TIMEOUT).orElse(Duration.ZERO).toMillis());
    }
    useIfDefault(CheckpointingOptions.ENABLE_CHECKPOINTS_AFTER_TASKS_FINISH);
  }

  /** Returns whether the job has enabled checkpoints. */
  private boolean translateCheckpoints() {
    Optional<Duration> interval =
        use(CheckpointingOptions.CHECKPOINTING_INTERVAL).filter(time -> time.toMillis() > 0);
    // Flink's users write the largest interval to get checkpoints only on request.
    interval.ifPresent(
        time -> set("intervalMillis", time.toMillis() == Long.MAX_VALUE ? 0 : time.toMillis()));
    use(CheckpointingOptions.CHECKPOINTING_TIMEOUT)
        .ifPresent(time -> set("timeoutMillis", time.toMillis()));
    use(CheckpointingOptions.MIN_PAUSE_BETWEEN_CHECKPOINTS)
        .ifPresent(time -> set("minPauseMillis", time.toMillis()));
    use(CheckpointingOptions.MAX_RETAINED_CHECKPOINTS)
        .ifPresent(count -> set("retained", Math.max(1, Math.min(count, MAX_RETAINED))));
    use(CheckpointingOptions.MAX_CONCURRENT_CHECKPOINTS)
        .ifPresent(count -> set("maxConcurrent", Math.min(count, MAX_CONCURRENT)));
    use(CheckpointingOptions.TOLERABLE_FAILURE_NUMBER)
        .ifPresent(count -> set("tolerableFailures", count));
    Optional<Duration> goal = use(COMMIT_GOAL).filter(time -> !time.isZero());
    goal.ifPresent(time -> set("commitGoalMillis", time.toMillis()));
    return interval.isPresent() || goal.isPresent();
  }

  /**
   * Makes the job restart before a transaction expires. A sink prepares one at each barrier, and
   * commits it only with a later checkpoint if that one fails. After the expiry it would drop the
   * output, whereas a restart writes it again. A fifth of the time is left for the commit.
   */
  void restartWithin(long transactionMillis) {
    long interval =
        policy.getOrDefault(
            "commitGoalMillis", policy.getOrDefault("intervalMillis", DEFAULT_INTERVAL.toMillis()));
    long pause = Math.max(interval, policy.getOrDefault("minPauseMillis", 0L));
    long usable = transactionMillis * 4 / 5;
    long timeout = policy.getOrDefault("timeoutMillis", DEFAULT_TIMEOUT.toMillis());
    if (interval == 0 || pause >= usable) {
      policy.putIfAbsent("tolerableFailures", 0L);
      return;
    }
    if (timeout > usable - pause) {
      // Even with a long interval, a checkpoint must have some time.
      timeout = Math.min(timeout, Math.max(usable - pause, transactionMillis / 5));
      set("timeoutMillis", timeout);
    }
    policy.putIfAbsent("tolerableFailures", Math.max(0, usable / (pause + timeout) - 1));
  }

  private boolean isUnaligned() {
    return enablesCheckpoints
        && given.get(CheckpointingOptions.CHECKPOINTING_CONSISTENCY_MODE)
            == CheckpointingMode.EXACTLY_ONCE
        && given.get(CheckpointingOptions.ENABLE_UNALIGNED);
  }

  private void translateRestarts(boolean checkpointing) {
    Optional<String> strategy = use(RestartStrategyOptions.RESTART_STRATEGY);
    // A job that enables no checkpoints may keep data outside of state, so a restart could lose it.
    switch (strategy
        .orElse(checkpointing ? "exponential-delay" : "none")
        .toLowerCase(Locale.ROOT)) {
      case "disable", "none", "off" -> set("maxRestarts", 0);
      case "fixed-delay", "fixeddelay" ->
          restarts(
              RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_ATTEMPTS,
              RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_DELAY,
              RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_DELAY);
      case "failure-rate", "failurerate" ->
          restarts(
              RestartStrategyOptions.RESTART_STRATEGY_FAILURE_RATE_MAX_FAILURES_PER_INTERVAL,
              RestartStrategyOptions.RESTART_STRATEGY_FAILURE_RATE_DELAY,
              RestartStrategyOptions.RESTART_STRATEGY_FAILURE_RATE_DELAY);
      case "exponential-delay", "exponentialdelay" ->
          restarts(
              RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_ATTEMPTS,
              RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_INITIAL_BACKOFF,
              RestartStrategyOptions.RESTART_STRATEGY_EXPONENTIAL_DELAY_MAX_BACKOFF);
      default ->
          throw new JobDefinitionException(
              ("restart-strategy.type '%s' is unknown; use none, fixed-delay,"
                      + " failure-rate or exponential-delay")
                  .formatted(strategy.orElseThrow()));
    }
  }

  /**
   * Sets Cairn's restart policy. The delay doubles as often as it can without exceeding {@code
   * longest}.
   */
  private void restarts(
      ConfigOption<Integer> attempts,
      ConfigOption<Duration> first,
      ConfigOption<Duration> longest) {
    long firstMillis = use(first).orElseGet(first::defaultValue).toMillis();
    long longestMillis = use(longest).orElseGet(longest::defaultValue).toMillis();
    int doublings = 0;
    while (firstMillis > 0
        && doublings < MAX_DOUBLINGS
        && longestMillis >> (doublings + 1) >= firstMillis) {
      doublings++;
    }
    set("maxRestarts", use(attempts).orElseGet(attempts::defaultValue));
    set("restartDelayMillis", firstMillis);
    set("restartDoublings", doublings);
  }

  private void set(String setting, long value) {
    policy.put(setting, value);
  }

  private <T> Optional<T> use(ConfigOption<T> option) {
    used.add(option.key());
    option.fallbackKeys().forEach(fallback -> used.add(fallback.getKey()));
    return given.getOptional(option);
  }

  private <T> void useIfDefault(ConfigOption<T> option) {
    if (given.get(option).equals(option.defaultValue())) {
      use(option);
    }
  }

  /** Returns Cairn's settings, under the names of the HTTP API. */
  Map<String, Long> policy() {
    return policy;
  }

  boolean takesCheckpoints() {
    return takesCheckpoints;
  }

  boolean allowsNonRestoredState() {
    return given.get(StateRecoveryOptions.SAVEPOINT_IGNORE_UNCLAIMED_STATE);
  }

  /** Returns the sorted keys of the settings that are set but have no effect. */
  List<String> ignored() {
    return given.keySet().stream()
        .filter(key -> !used.contains(key))
        .filter(IgnoredKeys::contains)
        .sorted()
        .toList();
  }

  /** Returns the settings that Flink's operators see. They describe what Cairn really does. */
  Configuration forOperators() {
    Configuration seen = new Configuration(given);
    ignored().stream().filter(IgnoredKeys::isRemoved).forEach(seen::removeKey);
    if (!takesCheckpoints) {
      seen.removeConfig(CheckpointingOptions.CHECKPOINTING_INTERVAL);
      if (defaults.kind() == Kind.ALL) {
        seen.setString(Plan.RESTORES_EXACTLY, "true");
      }
    } else if (!enablesCheckpoints) {
      seen.set(CheckpointingOptions.CHECKPOINTING_INTERVAL, DEFAULT_INTERVAL);
      seen.set(KeyedBackends.ADDED_CHECKPOINTS, true);
      if (defaults.kind() == Kind.LAST) {
        seen.setString(Plan.ONLY_LAST_CHECKPOINT, "true");
      }
    }
    if (policy.containsKey("commitGoalMillis")) {
      seen.set(CheckpointingOptions.CHECKPOINTING_INTERVAL, given.get(COMMIT_GOAL));
    }
    if (defaults.kind() == Kind.NONE_FOR_OVERWRITE) {
      seen.setString(Plan.OVERWRITES, "true");
    }
    if (given.get(StateBackendOptions.STATE_BACKEND).matches("(?i).*(rocksdb|forst).*")
        && !given.contains(KeyedBackends.OBJECTS)) {
      seen.set(KeyedBackends.OBJECTS, false);
    }
    defaults.objection().ifPresent(why -> seen.setString(Plan.NO_CHECKPOINTS, why));
    if (isUnaligned()) {
      seen.setString(Plan.UNALIGNED, "true");
    }
    if (isUnaligned() && given.get(CheckpointingOptions.ENABLE_UNALIGNED_INTERRUPTIBLE_TIMERS)) {
      seen.setString(Plan.INTERRUPTS_TIMERS, "true");
    }
    seen.set(CheckpointingOptions.CHECKPOINTING_CONSISTENCY_MODE, CheckpointingMode.EXACTLY_ONCE);
    seen.set(CheckpointingOptions.ENABLE_UNALIGNED, false);
    seen.set(CheckpointingOptions.ENABLE_CHECKPOINTS_AFTER_TASKS_FINISH, true);
    return seen;
  }
}
