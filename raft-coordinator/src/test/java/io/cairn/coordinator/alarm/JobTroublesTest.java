package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.AlarmInfo;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.JobHealth;
import io.cairn.admin.answer.Listing;
import io.cairn.admin.answer.ProgressInfo;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.admin.AdminFixture;
import io.cairn.coordinator.progress.TaskCounters;
import io.cairn.coordinator.progress.TaskHealth;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a heartbeat says of a sink reaches the alarms, the job's page and the metrics. */
@Timeout(120)
@Tag("slow")
final class JobTroublesTest {
  private static final HostPort ANY = new HostPort("127.0.0.1", 1);
  private static final String STORE = "jdbc:postgresql://db:5432/shop";

  private static TaskCounters waiting(Duration age) {
    long millis = age.toMillis();
    TaskHealth.Tally none = TaskHealth.Tally.NONE;
    TaskHealth.Delivery delivery =
        new TaskHealth.Delivery(STORE, millis, millis, 2_048, 77, "Connection refused");
    TaskHealth health = new TaskHealth(delivery, null, none, none, none, 0, List.of());
    return new TaskCounters(1, 0, 0, 0, 0, 1_000, TaskCounters.Still.NOT, null, null, 0, health);
  }

  @Test
  void outputThatWaitsIsACriticalAlarmAMetricAndPartOfTheJobsProgress() throws Exception {
    AdminFixture admin = new AdminFixture();
    try {
      JobId job = new JobId(admin.run(1));
      ProgressInfo progress;
      do { // the leader judges once a second
        admin.progress.tasks().put(job, 1, waiting(Duration.ofSeconds(40)));
        progress = Answers.read(admin.get("jobs/flights/movement").text(), ProgressInfo.class);
      } while (progress.troubles().isEmpty());
      assertTrue(progress.told().startsWith("output waits for " + STORE));
      JobHealth.Sink sink = progress.health().sinks().get(0);
      assertEquals(2_048, sink.waitingBytes());
      assertEquals(77, sink.deliveredRecords());
      assertTrue(
          Answers.read(admin.get("movement").text(), Listing.Paces.class).jobs().get(0).delayed());

      String page = admin.send("GET", "/metrics", "").text();
      String ofJob = "{job=\"flights\",job_id=\"1\",";
      String ofSink = ofJob + "operator=\"out\",store=\"" + STORE + "\"}";
      assertTrue(page.contains("cairn_sink_waiting_seconds" + ofSink + " 40.0"), page);
      assertTrue(page.contains("cairn_job_alarm" + ofJob + "kind=\"output-waits\"} 2.0"), page);

      HealthInfo health = Answers.read(admin.get("health").text(), HealthInfo.class);
      AlarmInfo alarm = health.alarms().get(0);
      assertEquals("critical", health.verdict());
      assertEquals("output-waits", alarm.kind(), health.toString());
      assertEquals("output waits for " + STORE, alarm.what());
      assertEquals("Connection refused", alarm.why());
    } finally {
      admin.close();
    }
  }

  private static List<Alarm> alarms(String status) throws Exception {
    ClusterMember member = new ClusterMember("c1", ANY, ANY, ANY);
    ReplicaInfo told = Answers.read(status, ReplicaInfo.class);
    return JobTroubles.alarms(List.of(new ReplicaComparison.Answer(member, told, "")), 100_000);
  }

  private static String row(String kind, String what) {
    return """
        {"job": "orders", "kind": "%s", "operator": "table", "severity": "critical", "what": "%s",
         "why": "down", "forMillis": 20000, "next": "look", "newer": 1}"""
        .formatted(kind, what);
  }

  @Test
  void coordinatorsOfOlderAndNewerReleasesAreUnderstood() throws Exception {
    assertEquals(List.of(), alarms("{}"));
    String rows = row("of-a-later-release", "x") + "," + row("output-waits", "output waits");
    List<Alarm> alarms = alarms("{\"jobTroubles\": [" + rows + "]}");
    assertEquals(List.of("output waits"), alarms.stream().map(Alarm::what).toList());
    assertEquals(80_000, alarms.get(0).since());
  }

  @Test
  void manyAlarmsOfOneJobAreFoldedIntoOneOfThatJob() throws Exception {
    String rows =
        Stream.of("abcdefghi".split("", -1))
            .filter(store -> !store.isEmpty())
            .map(store -> row("output-waits", "output waits for " + store))
            .collect(Collectors.joining(","));
    List<Alarm> folded = RankedAlarms.of(alarms("{\"jobTroubles\": [" + rows + "]}")).alarms();
    assertEquals(List.of("orders"), folded.stream().map(Alarm::subject).toList());
  }
}
