package io.cairn.coordinator.alarm;

import io.cairn.coordinator.replication.ReplicatedState;
import io.cairn.coordinator.replication.Term;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.process.metrics.Metrics;
import io.cairn.process.text.PrivateText;
import io.cairn.process.threads.Repeated;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the health check every few seconds on its own thread, even if no client asks for it. The
 * result feeds the metric {@code cairn_verdict}. The leader also logs when a critical alarm begins
 * and when it ends.
 */
public final class AlarmWatch {
  private static final Logger log = LoggerFactory.getLogger(AlarmWatch.class);
  private static final long PAUSE_MILLIS = 5_000;

  private static final RankedAlarms NO_MAJORITY =
      RankedAlarms.of(
          List.of(
              Alarm.critical(AlarmKind.NO_LEADER, "cluster", "no coordinator leads")
                  .because("there is no majority")
                  .next("start the other coordinators")));

  private final HealthCheck health;
  private final ReplicatedState replica;
  private final AlarmChanges changes = new AlarmChanges();
  private volatile RankedAlarms last = RankedAlarms.of(List.of());
  private Map<String, Alarm> logged = Map.of();

  public AlarmWatch(HealthCheck health, ReplicatedState replica) {
    this.health = health;
    this.replica = replica;
  }

  public Repeated.Running start() {
    return new Repeated("judge the cluster", this::look)
        .start("alarms", PAUSE_MILLIS, PAUSE_MILLIS);
  }

  public void register(Metrics metrics) {
    metrics.gauge(
        "verdict",
        "0 without alarms, 1 with a warning (redundancy is lost), 2 with a critical "
            + "alarm (users are affected)",
        this::severity);
  }

  private int severity() {
    RankedAlarms now = last;
    return now.alarms().isEmpty() ? 0 : now.isCritical() ? 2 : 1;
  }

  /** Runs one health check. The time limits of {@link HealthCheck} bound the wait. */
  private void look() {
    last =
        health
            .judged(false)
            .handle((found, none) -> found == null ? NO_MAJORITY : found.verdict())
            .join();
    logChanges(last);
    record(last);
  }

  /** Puts changes into the timeline. If the proposal fails, the next look finds them again. */
  private void record(RankedAlarms verdict) {
    Optional<Term> term = replica.leadership().readyTerm();
    ClusterState state = replica.state();
    if (term.isEmpty() || verdict.equals(NO_MAJORITY) || !state.hasLevel(RuleLevel.TIMELINE)) {
      changes.forget();
      return;
    }
    List<Event> events =
        changes.of(state, verdict.alarms(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    if (!events.isEmpty()) {
      var unused = replica.propose(term.get(), events);
    }
  }

  /**
   * Returns the suffix for the key by which a logged alarm is remembered. A job may write to
   * several external stores, and each store that delays its output should get its own log line. The
   * suffix therefore names the store. It is empty for all other kinds of alarm.
   */
  private static String store(Alarm alarm) {
    return alarm.kind() == AlarmKind.OUTPUT_WAITS ? " " + alarm.what() : "";
  }

  private void logChanges(RankedAlarms verdict) {
    Map<String, Alarm> now = new LinkedHashMap<>();
    if (replica.leadership().isReady()) {
      for (Alarm alarm : verdict.alarms()) {
        if (alarm.severity() == Severity.CRITICAL) {
          now.put(alarm.kind() + " " + alarm.subjects().get(0) + store(alarm), alarm);
        }
      }
      now.forEach(
          (key, alarm) -> {
            if (!logged.containsKey(key)) {
              log.warn(
                  "alarm: {}: {}; {}; {}",
                  alarm.subject(),
                  alarm.what(),
                  PrivateText.plain(alarm.why()),
                  PrivateText.plain(alarm.next()));
            }
          });
      logged.forEach(
          (key, alarm) -> {
            if (!now.containsKey(key)) {
              log.info("over: {}: {}", alarm.subject(), alarm.what());
            }
          });
    }
    logged = now;
  }
}
