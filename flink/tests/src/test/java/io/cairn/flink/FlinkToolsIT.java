package io.cairn.flink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cairn.localcluster.JobHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.client.deployment.ClusterClientFactory;
import org.apache.flink.client.deployment.DefaultClusterClientServiceLoader;
import org.apache.flink.client.program.ClusterClient;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.execution.CheckpointType;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.runtime.client.JobStatusMessage;
import org.apache.flink.runtime.messages.FlinkJobNotFoundException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches and manages a job through the interfaces behind Flink's reporters and tools. */
@Tag("slow")
class FlinkToolsIT {
  @TempDir private Path directory;

  private FlinkProgram program() {
    return SlowSinkProgram.program()
        .with("parallelism.default", "1")
        .with("metrics.scope.operator", "<job_id>.<operator_name>")
        .with("metrics.reporter.file.factory.class", FileReporter.class.getName())
        .with("metrics.reporter.file.file", directory + "/metrics")
        .with("metrics.reporter.file.interval", "200 ms")
        .with("metrics.reporter.absent.factory.class", "com.example.Absent")
        .with("metrics.reporter.locked.factory.class", FileReporter.class.getName())
        .with("metrics.reporter.locked.password", "${secret:env:NOT_SET}");
  }

  @Test
  void aJobReportsUnderTheIdByWhichFlinksClientStopsIt() throws Exception {
    try (FlinkCluster cluster = FlinkCluster.named("tools").agents(1, 8).start();
        ClusterClient<String> client = clientOf(cluster)) {
      JobHandle job = cluster.submit("named-otherwise", program());
      job.awaitRunning();
      JobStatusMessage listed = client.listJobs().get().iterator().next();
      JobID id = listed.getJobId();
      assertThat(listed.getJobName() + " " + listed.getJobState()).isEqualTo("slow RUNNING");
      assertThat(cluster.admin().job(id.toString()).info().id()).isEqualTo(job.id());
      assertThatThrownBy(client.cancel(new JobID())::get)
          .hasCauseInstanceOf(FlinkJobNotFoundException.class);

      long checkpoint = client.triggerCheckpoint(id, CheckpointType.DEFAULT).get();
      awaitMetric(id + ".slow.slowPages=[1-9]");
      awaitMetric(id + ".windows.currentInputWatermark=17");
      awaitMetric("a1-job-1.slow.Source: numbers.*\\.backPressuredTimeMsPerSecond=[5-9]\\d\\d");
      awaitMetric("a1-job-1.slow.slow .*\\.busyTimeMsPerSecond=([5-9]|10)\\d\\d");
      awaitMetric("a1-job-1.slow.windows .*\\.idleTimeMsPerSecond=[5-9]\\d\\d");
      awaitMetric("jobmanager.slow.lastCompletedCheckpointId=" + checkpoint);
      awaitMetric("jobmanager.slow.lastCheckpointProcessedData=[1-9]");
      awaitMetric("jobmanager.slow.uptime=[1-9]");
      assertThat(cluster.cairn("job", "logs", job.name()))
          .contains("'absent' does not run", "'locked' cannot start");

      String savepoint =
          client.stopWithSavepoint(id, false, "file:///unused", SavepointFormatType.DEFAULT).get();
      assertThat(savepoint).isEqualTo("job-1/" + job.client().savepoints().get(0).name());
      assertThat(client.getJobStatus(id).get()).isEqualTo(JobStatus.FINISHED);
      assertThat(job.attempt()).isEqualTo(1);
      awaitMetric("closed with 0 metrics");
    }
  }

  private ClusterClient<String> clientOf(FlinkCluster cluster) throws Exception {
    Configuration settings = new Configuration();
    settings.setString("execution.target", "cairn");
    settings.setString("cairn.coordinators", cluster.coordinatorAddresses());
    settings.setString(
        "cairn.flink-home", ClassPaths.flinkHome(directory.resolve("flink")).toString());
    ClusterClientFactory<String> factory =
        new DefaultClusterClientServiceLoader().getClusterClientFactory(settings);
    return factory
        .createClusterDescriptor(settings)
        .retrieve(factory.getClusterId(settings))
        .getClusterClient();
  }

  private void awaitMetric(String pattern) throws Exception {
    Path file = directory.resolve("metrics");
    AtomicReference<String> last = new AtomicReference<>("");
    FlinkCluster.await(
        () -> pattern + " is among " + last,
        () -> {
          last.set(Files.exists(file) ? Files.readString(file) : "");
          return Pattern.compile(pattern).matcher(last.get()).find();
        });
  }
}
