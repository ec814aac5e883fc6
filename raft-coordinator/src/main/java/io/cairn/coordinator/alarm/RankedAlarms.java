package io.cairn.coordinator.alarm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * All alarms of the cluster, with the most severe first. Alarms with the same cause are merged into
 * one. This class is immutable.
 *
 * @param alarms at most {@link #MAX_ALARMS} alarms
 * @param hidden the number of further alarms that are not listed
 */
public record RankedAlarms(List<Alarm> alarms, int hidden) {
  /**
   * The maximum number of alarms that are listed. A limit is needed because 1,000 jobs can fail for
   * 1,000 reasons.
   */
  public static final int MAX_ALARMS = 100;

  /** If one kind has more alarms than this, they are merged even if their causes differ. */
  private static final int MANY = 8;

  /** Alarms with the same cause are merged if there are at least this many. */
  private static final int FOLDED_FROM = 3;

  private static final Comparator<Alarm> ORDER =
      Comparator.comparing(Alarm::severity)
          .reversed()
          .thenComparing(Alarm::kind)
          .thenComparing(alarm -> alarm.subjects().get(0));

  /**
   * Ranks and merges the given alarms. They may be in any order. Each of them must have exactly one
   * subject, that is, one affected job, agent or coordinator.
   */
  public static RankedAlarms of(List<Alarm> all) {
    List<Alarm> folded =
        fold(all, a -> List.of(a.severity(), a.kind(), a.what(), a.why()), FOLDED_FROM);
    folded = fold(folded, a -> List.of(a.severity(), a.kind()), MANY + 1);
    folded.sort(ORDER);
    int shown = Math.min(folded.size(), MAX_ALARMS);
    return new RankedAlarms(List.copyOf(folded.subList(0, shown)), folded.size() - shown);
  }

  /**
   * Returns the severity of the worst alarm as the HTTP API names it, or {@code ok} if there is no
   * alarm.
   */
  public String word() {
    return alarms.isEmpty() ? "ok" : alarms.get(0).severity().word();
  }

  /** Returns whether any alarm is critical. */
  public boolean isCritical() {
    return !alarms.isEmpty() && alarms.get(0).severity() == Severity.CRITICAL;
  }

  private interface Key {
    List<Object> of(Alarm alarm);
  }

  private static List<Alarm> fold(List<Alarm> alarms, Key key, int from) {
    Map<List<Object>, List<Alarm>> groups = new LinkedHashMap<>();
    for (Alarm alarm : alarms) {
      groups.computeIfAbsent(key.of(alarm), k -> new ArrayList<>()).add(alarm);
    }
    List<Alarm> folded = new ArrayList<>();
    for (List<Alarm> group : groups.values()) {
      if (group.size() < from) {
        folded.addAll(group);
      } else {
        folded.add(together(group));
      }
    }
    return folded;
  }

  /** Merges a group of alarms. The one with the most subjects supplies the text. */
  private static Alarm together(List<Alarm> group) {
    Alarm speaks = group.get(0);
    int count = 0;
    long since = 0;
    boolean same = true;
    List<String> subjects = new ArrayList<>();
    for (Alarm alarm : group) {
      speaks = alarm.count() > speaks.count() ? alarm : speaks;
      same &= alarm.what().equals(speaks.what()) && alarm.why().equals(speaks.why());
      count += alarm.count();
      if (alarm.since() > 0) {
        since = since == 0 ? alarm.since() : Math.min(since, alarm.since());
      }
      subjects.addAll(alarm.subjects());
    }
    // Count each subject only once. One job may have this alarm for several of its operators.
    count -= subjects.size();
    subjects = subjects.stream().distinct().sorted().toList();
    count += subjects.size();
    return new Alarm(
        speaks.severity(),
        speaks.kind(),
        subjects.subList(0, Math.min(subjects.size(), Alarm.MAX_SUBJECTS)),
        count,
        speaks.what(),
        same || speaks.why().isEmpty() ? speaks.why() : "for example: " + speaks.why(),
        speaks.detail(),
        since,
        remedy(speaks));
  }

  /**
   * Returns the remedy for a merged alarm. The original remedy may be a command for a single job or
   * agent, so it is replaced with a command that lists all of them.
   */
  private static String remedy(Alarm speaks) {
    return switch (speaks.kind()) {
      case JOB_FAILED, JOB_HELD, JOB_NOT_RUNNING, JOB_KEEPS_FAILING, JOB_STANDS_STILL ->
          "cairn job list";
      case FILES_MISSING, NO_CHECKPOINT, CHECKPOINT_ABORTED, CHECKPOINT_LATE, PAUSED ->
          "cairn job list -o wide";
      case AGENT_LOST, AGENT_DRAINS -> "cairn agent list";
      default -> speaks.next();
    };
  }
}
