package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskPlace;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Serializers;
import io.cairn.api.TaskMetrics;
import io.cairn.api.bare.BareMeasurements;
import io.cairn.api.generator.GeneratorSource;
import io.cairn.process.metrics.Metrics;
import io.cairn.protocol.FormatLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TaskMetersTest {
  private static TaskIdentity task() {
    return task(7);
  }

  static TaskIdentity task(long jobId) {
    JobDefinition job =
        JobDefinition.of(
            (graph, arguments) ->
                graph
                    .source(
                        "numbers",
                        1,
                        () -> new GeneratorSource<Long>(n -> n, 1, 0),
                        Serializers.longs())
                    .process("seen", 1, () -> (number, out) -> {}, Serializers.longs()),
            JobArguments.none());
    TaskPlace place = new TaskPlace("a1", new DataAddress("localhost", 1), 0);
    return TaskIdentity.of(
        new AttemptSpec(
            "test",
            jobId,
            1,
            job,
            JobArguments.none(),
            0,
            false,
            List.of(place, place),
            0,
            InheritedStates.KEPT,
            FormatLevel.NEWEST,
            Map.of(),
            "",
            /* beginsName= */ false),
        0);
  }

  private static List<String> shown(Metrics metrics) {
    return metrics.page().lines().filter(line -> line.startsWith("cairn_user_")).toList();
  }

  private static UserMetrics on(Metrics metrics) {
    UserMetrics userMetrics = new UserMetrics();
    metrics.append(userMetrics::page);
    return userMetrics;
  }

  @Test
  void aCounterOfFlinkThatGoesDownKeepsItsName() {
    UserMetrics all = new UserMetrics();
    try (TaskMeters meters = new TaskMeters(all, task())) {
      meters.counter("open").add(50);
      ((BareMeasurements.FallingCounter) meters.counter("open")).subtract(48);
      assertEquals(
          List.of(
              "# TYPE cairn_user_open_total gauge",
              "cairn_user_open_total{job_id=\"7\",task=\"numbers/0\"} 2.0"),
          all.page().lines().toList());
    }
  }

  @Test
  void metricsAreOnTheAgentsPageUntilTheTaskEnds() {
    try (Metrics metrics = Metrics.ofThisProcess()) {
      try (TaskMeters meters = new TaskMeters(on(metrics), task())) {
        TaskMetrics.Counter late = meters.counter("late_records");
        late.increment();
        late.add(2);
        assertSame(late, meters.counter("late_records"));
        meters.gauge("open_windows").set(2.5);
        meters.timer("lookup").record(Duration.ofMillis(1_500));
        String labels = "{job_id=\"7\",task=\"numbers/0\"}";
        assertEquals(
            List.of(
                "cairn_user_late_records_total" + labels + " 3.0",
                "cairn_user_lookup_seconds_count" + labels + " 1",
                "cairn_user_lookup_seconds_max" + labels + " 1.5",
                "cairn_user_lookup_seconds_sum" + labels + " 1.5",
                "cairn_user_open_windows" + labels + " 2.5"),
            shown(metrics).stream().sorted().toList());
      }
      assertEquals(List.of(), shown(metrics));
    }
  }

  @Test
  void anInvalidMetricIsRefusedWithItsReason() {
    try (Metrics metrics = Metrics.ofThisProcess();
        TaskMeters meters = new TaskMeters(on(metrics), task())) {
      TaskMetrics.Counter seen = meters.counter("seen");
      seen.increment();
      assertEquals(
          "metric 'seen' is a counter already, and cannot be a gauge",
          assertThrows(IllegalArgumentException.class, () -> meters.gauge("seen")).getMessage());
      assertThrows(IllegalArgumentException.class, () -> meters.counter("Späte"));
      for (int i = 1; i < TaskMetrics.MOST; i++) {
        meters.gauge("user_" + i).set(i);
      }
      assertTrue(
          assertThrows(IllegalArgumentException.class, () -> meters.counter("one_more"))
              .getMessage()
              .startsWith("metric 'one_more' is one too many"));
      assertSame(seen, meters.counter("seen"));
    }
  }

  @Test
  void jobsThatMeanDifferentThingsByOneNameAreShownAll() {
    try (Metrics metrics = Metrics.ofThisProcess()) {
      String own = metrics.page();
      UserMetrics userMetrics = on(metrics);
      try (TaskMeters one = new TaskMeters(userMetrics, task(1));
          TaskMeters other = new TaskMeters(userMetrics, task(2));
          TaskMeters third = new TaskMeters(userMetrics, task(3))) {
        one.counter("seen").add(4);
        other.gauge("seen").set(-0.5);
        third.timer("seen").recordNanos(2_000_000_000L);
        one.timer("wait").recordNanos(250_000_000);
        other.gauge("wait_seconds_max").set(9);
        third.gauge("wait_seconds_count").set(11);
        one.gauge("plain").set(Double.POSITIVE_INFINITY);
        String page = metrics.page();
        assertEquals(
            """
            # TYPE cairn_user_plain gauge
            cairn_user_plain{job_id="1",task="numbers/0"} +Inf
            # TYPE cairn_user_seen gauge
            cairn_user_seen{job_id="2",task="numbers/0"} -0.5
            # TYPE cairn_user_seen_seconds summary
            cairn_user_seen_seconds_count{job_id="3",task="numbers/0"} 1
            cairn_user_seen_seconds_sum{job_id="3",task="numbers/0"} 2.0
            # TYPE cairn_user_seen_seconds_max gauge
            cairn_user_seen_seconds_max{job_id="3",task="numbers/0"} 2.0
            # TYPE cairn_user_seen_total counter
            cairn_user_seen_total{job_id="1",task="numbers/0"} 4.0
            # TYPE cairn_user_wait_seconds_count untyped
            cairn_user_wait_seconds_count{job_id="1",task="numbers/0"} 1
            cairn_user_wait_seconds_count{job_id="3",task="numbers/0"} 11.0
            # TYPE cairn_user_wait_seconds_max gauge
            cairn_user_wait_seconds_max{job_id="1",task="numbers/0"} 0.25
            cairn_user_wait_seconds_max{job_id="2",task="numbers/0"} 9.0
            # TYPE cairn_user_wait_seconds_sum untyped
            cairn_user_wait_seconds_sum{job_id="1",task="numbers/0"} 0.25
            """,
            page.substring(page.indexOf("# TYPE cairn_user_")));
        assertEquals(names(own), names(page.substring(0, page.indexOf("# TYPE cairn_user_"))));
      }
    }
  }

  private static List<String> names(String page) {
    return page.lines().filter(line -> line.startsWith("# TYPE")).toList();
  }
}
