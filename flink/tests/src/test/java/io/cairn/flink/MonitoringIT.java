package io.cairn.flink;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.AlarmInfo;
import io.cairn.admin.answer.ProgressInfo;
import io.cairn.localcluster.JobHandle;
import java.io.InputStream;
import java.net.URI;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an operator of a cluster sees of a Flink job. */
@Tag("full")
class MonitoringIT {
  private static final String SOURCE = "source-numbers-\\w+/0";
  private static final String SOURCE_NAME = "\"Source: numbers[^\"]*\"/0";

  @Test
  void aFlinkJobShowsItsBottleneckLagWatermarkAlarmsAndMetrics() throws Exception {
    try (FlinkCluster cluster = FlinkCluster.named("monitoring").agents(1, 8).start()) {
      JobHandle job = cluster.submit("slow", SlowSinkProgram.program());

      job.await(
          "it has lag, late records and a bottleneck",
          () -> {
            ProgressInfo now = job.client().progress();
            return now.input() != null
                && now.input().read() > 0
                && !now.troubles().isEmpty()
                && String.valueOf(now.slowest()).startsWith("slow-")
                && now.recordsPerSecond() != null
                && now.recordsPerSecond() > 0
                && String.valueOf(now.time()).startsWith("2023");
          });

      String shown = cluster.cairn("job", "show", job.name()).replaceAll("\\s+", " ");
      assertHas(
          "\"slow -> [^\"]+\"/\\d is busy \\d+ % at .* and backpressures " + SOURCE_NAME, shown);
      assertHas("which has read 0 % of its input", shown);
      assertHas("2023-11-14 22:\\S+ UTC, .* behind; held by " + SOURCE_NAME, shown);
      assertHas("\"windows -> [^\"]+\" drops late records", shown);
      job.await(
          "the cluster has the alarm, and no other",
          () ->
              cluster.admin().health().alarms().stream()
                  .map(AlarmInfo::kind)
                  .toList()
                  .equals(List.of("late-records")));

      String metrics = metricsOfAgent(cluster);
      assertHas("flink_slow_pages_total\\{job_id=\"1\",task=\"slow-\\w+/1\"} [1-9]", metrics);
      assertHas("flink_pending_records\\{job_id=\"1\",task=\"" + SOURCE + "\"} 9", metrics);
      assertFalse(cluster.cairn("job", "logs", job.name()).contains("HashMapStateBackend"));
      assertEquals(1, job.attempt());
    }
  }

  private static String metricsOfAgent(FlinkCluster cluster) throws Exception {
    String ready = cluster.processes().child("a1").readyLine().orElseThrow();
    String address = ready.replaceFirst(".* metrics=(\\S+).*", "$1");
    try (InputStream page = URI.create("http://" + address + "/metrics").toURL().openStream()) {
      return new String(page.readAllBytes(), UTF_8);
    }
  }

  private static void assertHas(String regex, String text) {
    assertTrue(Pattern.compile(regex).matcher(text).find(), () -> regex + " is not in: " + text);
  }
}
