package io.cairn.benchmarks.flink;

import java.util.HashMap;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.runtime.entrypoint.StandaloneSessionClusterEntrypoint;
import org.apache.flink.runtime.taskexecutor.TaskExecutorResourceUtils;
import org.apache.flink.runtime.taskexecutor.TaskManagerRunner;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** The main class of a JobManager or a TaskManager in the benchmark {@code takeover}. */
public final class FlinkNode {
  private FlinkNode() {}

  /**
   * Runs the process until it is killed. A JobManager also submits {@link FlinkTakeoverJob} to
   * itself, and then prints the line {@code ready}.
   *
   * @param args the role, which is {@code jobmanager} or {@code taskmanager}. Flink's settings
   *     follow, each as {@code KEY=VALUE}.
   */
  public static void main(String[] args) throws Exception {
    Map<String, String> values = new HashMap<>();
    for (int i = 1; i < args.length; i++) {
      String[] setting = args[i].split("=", 2);
      values.put(setting[0], setting[1]);
    }
    Configuration settings = Configuration.fromMap(values);
    if (args[0].equals("taskmanager")) {
      // Flink's start scripts would compute the sizes of the memory pools that this call sets.
      TaskManagerRunner.runTaskManagerProcessSecurely(
          TaskExecutorResourceUtils.adjustForLocalExecution(settings));
      return;
    }
    var cluster = new StandaloneSessionClusterEntrypoint(new Configuration(settings));
    cluster.startCluster();
    StreamExecutionEnvironment flink =
        StreamExecutionEnvironment.createRemoteEnvironment(
            settings.get(RestOptions.ADDRESS), settings.get(RestOptions.PORT), settings);
    FlinkTakeoverJob.define(flink, settings);
    flink.executeAsync("takeover");
    System.out.println("ready");
    System.exit(cluster.getTerminationFuture().get().processExitCode());
  }
}
