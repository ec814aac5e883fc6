package io.cairn.chaos;

import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.process.Supervisor;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Plain processes that take themselves for pods, and the alarms that they raise. */
class Pods extends Loopback {
  @Override
  public Map<String, String> environment(String id) {
    return Map.of(Supervisor.VARIABLE, "kubernetes");
  }

  /** Returns each alarm as {@code KIND SUBJECT: WHAT; WHY; NEXT}. */
  static List<String> alarms(LocalCluster cluster) throws InterruptedException {
    return cluster.admin().health().alarms().stream()
        .map(
            alarm ->
                "%s %s: %s; %s; %s"
                    .formatted(
                        alarm.kind(), alarm.subject(), alarm.what(), alarm.why(), alarm.next()))
        .toList();
  }

  /**
   * Waits for an alarm that matches a regular expression, and returns all alarms of that moment.
   */
  static List<String> awaitAlarm(LocalCluster cluster, String pattern) {
    List<String> alarms =
        Await.value(
            JobHandle.BOUND,
            () -> alarms(cluster),
            all -> all.stream().anyMatch(alarm -> alarm.matches(pattern)),
            pattern);
    alarms.forEach(System.out::println);
    return alarms;
  }

  /** Waits until there are no alarms, except those of the given kinds. */
  static void awaitNoAlarm(LocalCluster cluster, String... kinds) {
    var unused =
        Await.value(
            JobHandle.BOUND,
            () -> alarms(cluster),
            all -> all.stream().allMatch(alarm -> Stream.of(kinds).anyMatch(alarm::startsWith)),
            "no alarm");
  }
}
