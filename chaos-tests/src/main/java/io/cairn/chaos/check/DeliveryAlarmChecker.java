package io.cairn.chaos.check;

import io.cairn.admin.answer.AlarmInfo;
import io.cairn.admin.answer.HealthInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks the alarms of a job that delivers its results to two servers, Kafka and PostgreSQL.
 * Whenever a server receives no result for more than 30 s, Cairn must raise an alarm. The checker
 * measures these pauses at the servers and compares them with the alarms in the answers of {@code
 * GET /health}. This class is thread-safe.
 *
 * <p>The alarm must name a server that had a fault during the pause. That need not be the server
 * whose results paused. For example, the job reads its input from Kafka, so PostgreSQL receives
 * nothing while Kafka is down. The alarm must stay while the fault lasts, and must clear when
 * delivery is steady again. A pause can also occur without a server fault, for example because
 * agents were killed. Any alarm about the job is accepted then.
 */
public final class DeliveryAlarmChecker {
  private static final long PAUSE_MILLIS = 30_000;

  /**
   * How long an alarm may be late. The servers and the alarms are polled separately, each about
   * once a second.
   */
  private static final long PATIENCE_MILLIS = 3_000;

  /** Delivery counts as steady while no pause is longer than this. */
  private static final long GAP_MILLIS = 5_000;

  /** Once delivery has been steady for this long, all alarms about a server must have cleared. */
  private static final long STEADY_MILLIS = 30_000;

  private static final Set<String> SERVER_ALARMS = Set.of("output-waits", "input-unreachable");

  /**
   * One observation of a server that stores results.
   *
   * @param address the address by which an alarm names the server
   * @param delivered how many records the server has; the number never decreases
   * @param faulty whether the server has a fault now
   */
  public record Store(String name, String address, long delivered, boolean faulty) {}

  /** The period since a server last received a record. */
  private static final class Pause {
    private final long sinceMillis;
    private final long delivered;
    private final Set<String> suspects = new HashSet<>();
    private long alarmMissingSinceMillis = -1;
    private boolean alarmed;
    private boolean counted;
    private boolean reported;

    private Pause(long sinceMillis, long delivered) {
      this.sinceMillis = sinceMillis;
      this.delivered = delivered;
    }
  }

  private final String job;
  private final Map<String, Pause> pauses = new LinkedHashMap<>();
  private final List<String> violations = new ArrayList<>();
  private boolean faultLasts;
  private long lookedMillis;
  private long steadySinceMillis = -1;
  private boolean staleReported;
  private long longPauses;
  private long pausesWithServerFault;
  private long longestMillis;

  /** Creates a checker for the alarms about the job with this name. */
  public DeliveryAlarmChecker(String job) {
    this.job = job;
  }

  /** Records one observation of all servers. */
  public synchronized void delivered(long nowMillis, List<Store> stores) {
    lookedMillis = nowMillis;
    faultLasts = stores.stream().anyMatch(Store::faulty);
    for (Store store : stores) {
      Pause pause = pauses.get(store.name());
      if (pause == null || pause.delivered < store.delivered()) {
        pause = new Pause(nowMillis, store.delivered());
        pauses.put(store.name(), pause);
      }
      stores.stream().filter(Store::faulty).map(Store::address).forEach(pause.suspects::add);
      long length = nowMillis - pause.sinceMillis;
      longestMillis = Math.max(longestMillis, length);
      if (length > PAUSE_MILLIS && !pause.counted) {
        pause.counted = true;
        longPauses++;
        pausesWithServerFault += pause.suspects.isEmpty() ? 0 : 1;
      }
      if (steadySinceMillis < 0 || faultLasts || length > GAP_MILLIS) {
        steadySinceMillis = nowMillis;
      }
    }
  }

  /** Checks an answer of {@code GET /health}. */
  public synchronized void health(long nowMillis, HealthInfo health) {
    List<AlarmInfo> alarms =
        health.alarms().stream().filter(alarm -> alarm.subjects().contains(job)).toList();
    pauses.forEach((store, pause) -> judge(nowMillis, store, pause, alarms));
    if (lookedMillis - steadySinceMillis > STEADY_MILLIS
        && !staleReported
        && alarms.stream().anyMatch(alarm -> SERVER_ALARMS.contains(alarm.kind()))) {
      staleReported = true;
      violations.add(
          "delivery is steady, and at %d ms health said: %s".formatted(nowMillis, alarms));
    }
  }

  private void judge(long nowMillis, String store, Pause pause, List<AlarmInfo> alarms) {
    boolean named = alarms.stream().anyMatch(alarm -> names(alarm, pause.suspects));
    pause.alarmed |= named;
    if (named || !pause.counted || (pause.alarmed && !faultLasts)) {
      pause.alarmMissingSinceMillis = -1;
    } else if (pause.alarmMissingSinceMillis < 0) {
      pause.alarmMissingSinceMillis = nowMillis;
    } else if (nowMillis - pause.alarmMissingSinceMillis >= PATIENCE_MILLIS && !pause.reported) {
      pause.reported = true;
      violations.add(
          "%s has received nothing since %d ms, and at %d ms no alarm named %s: %s"
              .formatted(
                  store,
                  pause.sinceMillis,
                  nowMillis,
                  pause.suspects.isEmpty() ? job : pause.suspects,
                  alarms));
    }
  }

  private static boolean names(AlarmInfo alarm, Set<String> addresses) {
    String text = alarm.toString();
    return addresses.isEmpty()
        || addresses.stream()
            .anyMatch(each -> Pattern.compile(Pattern.quote(each) + "\\b").matcher(text).find());
  }

  /**
   * Records that a request failed because no majority of the coordinators answered. The failed
   * request itself tells the user that something is wrong, so it counts as an alarm.
   */
  public synchronized void unanswered() {
    pauses.values().forEach(pause -> pause.alarmMissingSinceMillis = -1);
  }

  /** Returns the verdict on all observations so far. */
  public synchronized Verdict verdict() {
    return Verdict.of(
            "a pause in delivery over 30 s is an alarm that names the server",
            longPauses,
            violations)
        .with(
            "%d of them while a server had a fault; the longest took %d ms"
                .formatted(pausesWithServerFault, longestMillis));
  }
}
