package io.cairn.coordinator.alarm;

import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.TimelineEvent.AlarmChanged;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.Timeline;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.value.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the alarms that have begun or ended, by comparing the present ones with the timeline. A new
 * leader thus neither repeats an alarm nor misses its end. Only one thread may use an instance.
 */
final class AlarmChanges {
  /** An alarm that only one look sees, as during an election, is not worth an entry. */
  static final long BEGIN_MILLIS = 4_000;

  /** A new leader needs this long to hear from the agents and to raise their alarms again. */
  static final long END_MILLIS = 19_000;

  /** The rest of a flood follows at the next looks. */
  private static final int MOST = 200;

  private long sequence;
  private final Map<String, TimelineEntry> open = new TreeMap<>();
  private Map<String, Long> differsSince = Map.of();
  private Set<String> lastKeys = Set.of();

  /** For an alarm that is gone, the kind of the one that its subject got at the same look. */
  private final Map<String, String> successors = new HashMap<>();

  /** Returns the events to propose. The clock must be monotonic. */
  List<Event> of(ClusterState state, List<Alarm> alarms, long nowMillis) {
    catchUp(state.timeline());
    Map<String, AlarmChanged> differences = new TreeMap<>();
    Map<String, String> newKinds = new HashMap<>();
    for (Alarm alarm : alarms) {
      for (String subject : alarm.subjects()) {
        AlarmChanged begun = begun(state, alarm, subject);
        differences.putIfAbsent(begun.key(), begun);
        if (!lastKeys.contains(begun.key())) {
          newKinds.putIfAbsent(subject, alarm.kind().word());
        }
      }
    }
    Set<String> keys = Set.copyOf(differences.keySet());
    successors.keySet().removeIf(key -> keys.contains(key) || !open.containsKey(key));
    open.forEach(
        (key, begun) -> {
          if (differences.remove(key) == null) {
            String kind = newKinds.getOrDefault(key.substring(key.indexOf(' ') + 1), "");
            differences.put(key, ended(begun, successors.computeIfAbsent(key, gone -> kind)));
          }
        });
    lastKeys = keys;
    Map<String, Long> since = new HashMap<>();
    List<Event> events = new ArrayList<>();
    for (AlarmChanged one : differences.values()) {
      long ago =
          nowMillis
              - since.computeIfAbsent(
                  one.ended() + one.key(), key -> differsSince.getOrDefault(key, nowMillis));
      if (ago >= (one.ended() ? END_MILLIS : BEGIN_MILLIS) && events.size() < MOST) {
        events.add(
            new AlarmChanged(one.key(), one.ended(), one.job(), one.member(), one.text(), ago));
      }
    }
    differsSince = since;
    return events;
  }

  /** Forgets what has been seen, because this coordinator does not lead. */
  void forget() {
    differsSince = Map.of();
    lastKeys = Set.of();
    successors.clear();
    open.clear();
    sequence = 0;
  }

  private void catchUp(Timeline timeline) {
    for (TimelineEntry entry : timeline.entries().tailMap(sequence, false).values()) {
      if (entry.ended()) {
        open.remove(entry.alarm());
      } else if (!entry.alarm().isEmpty()) {
        open.put(entry.alarm(), entry);
      }
    }
    sequence = timeline.sequence();
  }

  private static AlarmChanged ended(TimelineEntry begun, String successor) {
    String how = successor.isEmpty() ? " has ended" : " has given way to " + successor;
    String text = "the alarm " + nameOf(begun.alarm(), begun) + how;
    return new AlarmChanged(begun.alarm(), true, begun.job(), begun.member(), text, 0);
  }

  private static String nameOf(String key, TimelineEntry begun) {
    return begun.job().isEmpty() && begun.member().isEmpty()
        ? key.replaceFirst(" ", " about ")
        : key.replaceFirst(" .*", "");
  }

  private static AlarmChanged begun(ClusterState state, Alarm alarm, String subject) {
    boolean ofJob = alarm.plural().equals("jobs") && state.jobNamed(subject) != null;
    boolean ofMember =
        Set.of("agents", "coordinators").contains(alarm.plural())
            && !subject.equals("cluster")
            && subject.length() <= Text.MAX_NAME_LENGTH;
    String text =
        "%s %s: %s%s%s"
            .formatted(
                alarm.severity().word(),
                alarm.kind().word(),
                ofJob || ofMember ? "" : subject + " ",
                alarm.what(),
                alarm.why().isEmpty() ? "" : "; " + alarm.why());
    return new AlarmChanged(
        alarm.kind().word() + " " + subject,
        false,
        ofJob ? subject : "",
        ofMember ? subject : "",
        text,
        0);
  }
}
