package io.cairn.flink.adapter.version;

import org.apache.flink.api.java.ExecutionEnvironment;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.DeploymentOptions;
import org.apache.flink.core.execution.PipelineExecutorServiceLoader;
import org.apache.flink.util.function.RunnableWithException;

/**
 * The environment of the DataSet API. Flink's own one would start a cluster inside this process.
 */
@SuppressWarnings("deprecation") // Flink 1.20 has deprecated that API.
public final class DataSets extends ExecutionEnvironment {
  private DataSets(PipelineExecutorServiceLoader executors, Configuration settings) {
    super(
        executors,
        new Configuration(settings)
            .set(DeploymentOptions.TARGET, executors.getExecutorNames().findFirst().orElseThrow()),
        Thread.currentThread().getContextClassLoader());
  }

  /** Runs a program on the calling thread, and sends its jobs of the DataSet API to an executor. */
  public static void redirecting(
      RunnableWithException program,
      PipelineExecutorServiceLoader executors,
      Configuration settings)
      throws Exception {
    initializeContextEnvironment(() -> new DataSets(executors, settings));
    try {
      program.run();
    } finally {
      resetContextEnvironment();
    }
  }
}
