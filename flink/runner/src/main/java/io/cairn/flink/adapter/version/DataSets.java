package io.cairn.flink.adapter.version;

import org.apache.flink.configuration.Configuration;
import org.apache.flink.core.execution.PipelineExecutorServiceLoader;
import org.apache.flink.util.function.RunnableWithException;

/** Stands for the DataSet API, which Flink 2 has removed. */
public final class DataSets {
  private DataSets() {}

  /** Runs a program on the calling thread. */
  public static void redirecting(
      RunnableWithException program,
      PipelineExecutorServiceLoader executors,
      Configuration settings)
      throws Exception {
    program.run();
  }
}
