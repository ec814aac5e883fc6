package io.cairn.flink.adapter.client;

import io.cairn.flink.adapter.plan.DataStreamV2;
import io.cairn.flink.adapter.plan.SingleExecutor;
import io.cairn.flink.adapter.version.DataSets;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.flink.api.dag.Pipeline;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.DeploymentOptions;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.PipelineExecutor;
import org.apache.flink.runtime.client.JobExecutionException;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.util.function.RunnableWithException;

/**
 * The environment that a program gets under {@code cairn flink}. The program's jobs go to Cairn,
 * whatever {@code execution.target} the configuration file of Flink names.
 */
@SuppressWarnings("try") // the environment inherits its method close from Flink
public final class ClientEnvironment extends StreamExecutionEnvironment {

  private ClientEnvironment(PipelineExecutor executor, Configuration settings, ClassLoader loader) {
    super(
        new SingleExecutor(executor),
        settings.set(DeploymentOptions.TARGET, CairnExecutorFactory.NAME),
        loader);
  }

  /**
   * Runs a program on the calling thread. During the run, {@code getExecutionEnvironment} returns
   * instances of this class.
   *
   * @return the number of jobs that the program has submitted
   * @throws Exception the reason why a job was not submitted, even if the program has caught it.
   *     Otherwise what the program has thrown.
   */
  public static int run(RunnableWithException program, Configuration settings, Cluster cluster)
      throws Exception {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    RecordingExecutor executor = new RecordingExecutor(new CairnExecutor(cluster));
    initializeContextEnvironment(
        own -> {
          Configuration all = new Configuration(settings);
          all.addAll(own);
          return new ClientEnvironment(executor, all, loader);
        });
    try {
      DataSets.redirecting(
          () -> DataStreamV2.redirecting(program, settings),
          new SingleExecutor(executor),
          settings);
    } finally {
      resetContextEnvironment();
    }
    if (!executor.failures.isEmpty()) {
      throw executor.failures.get(0);
    }
    return executor.submitted.get();
  }

  /** Submits jobs, and remembers how each submission has ended. */
  private static final class RecordingExecutor implements PipelineExecutor {
    private final CairnExecutor executor;
    private final AtomicInteger submitted = new AtomicInteger();
    private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();

    RecordingExecutor(CairnExecutor executor) {
      this.executor = executor;
    }

    @Override
    public CompletableFuture<JobClient> execute(
        Pipeline pipeline, Configuration settings, ClassLoader loader)
        throws IOException, InterruptedException, JobExecutionException {
      try {
        var client = executor.execute(pipeline, settings, loader);
        submitted.incrementAndGet();
        return client;
      } catch (RuntimeException e) {
        failures.add(e);
        throw e;
      }
    }
  }
}
