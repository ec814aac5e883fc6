package io.cairn.flink.adapter.plan;

import io.cairn.api.JobDefinitionException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.apache.flink.api.common.JobExecutionResult;
import org.apache.flink.api.common.JobID;
import org.apache.flink.api.common.JobStatus;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.DeploymentOptions;
import org.apache.flink.configuration.JobManagerOptions;
import org.apache.flink.configuration.RestOptions;
import org.apache.flink.configuration.TaskManagerOptions;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.SavepointFormatType;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.util.TemporaryClassLoaderContext;
import org.apache.flink.util.function.RunnableWithException;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Flink program on the calling thread, and decides what happens to the jobs that it
 * executes. Tests use it; {@code cairn flink} runs a program in a process of its own.
 */
@SuppressWarnings("try") // the environments inherit their method close from Flink
public final class ProgramRunner {
  private static final String LOOPBACK = "localhost";

  private ProgramRunner() {}

  /**
   * Runs a program, and returns the plan of the one job that it executes.
   *
   * @throws JobDefinitionException if the program fails, or its job is refused
   */
  public static Plan plan(
      RunnableWithException program, Configuration settings, ClassLoader loader) {
    List<Plan> plans = new CopyOnWriteArrayList<>();
    List<JobDefinitionException> refusals = new CopyOnWriteArrayList<>();
    try {
      Environment.run(program, settings, loader, all -> new Planning(all, loader, plans, refusals));
    } catch (Exception e) {
      if (refusals.isEmpty()) {
        var failed = new JobDefinitionException("the Flink program has failed: " + e);
        failed.initCause(e);
        throw failed;
      }
    }
    // A refusal counts even if the program has caught it.
    if (!refusals.isEmpty()) {
      throw refusals.get(0);
    }
    if (plans.isEmpty()) {
      throw new JobDefinitionException("the Flink program has executed no job; call execute()");
    }
    return plans.get(0);
  }

  /** Runs a program on Flink's cluster in this process, and waits until its jobs have ended. */
  public static void runOnFlink(
      RunnableWithException program, Configuration settings, ClassLoader loader) throws Exception {
    Configuration local = new Configuration(settings);
    local.set(RestOptions.BIND_ADDRESS, LOOPBACK);
    local.set(JobManagerOptions.BIND_HOST, LOOPBACK);
    local.set(TaskManagerOptions.BIND_HOST, LOOPBACK);
    List<JobClient> jobs = new CopyOnWriteArrayList<>();
    Environment.run(program, local, loader, all -> new OnFlink(all, loader, jobs));
    for (JobClient job : jobs) {
      job.getJobExecutionResult().get();
    }
  }

  /**
   * The environment that the program gets. It is a subclass of Flink's environment, because only a
   * subclass can choose what {@code getExecutionEnvironment} returns.
   */
  private static class Environment extends StreamExecutionEnvironment {
    Environment(Configuration settings, ClassLoader loader) {
      super(
          settings.set(DeploymentOptions.TARGET, "local").set(DeploymentOptions.ATTACHED, true),
          loader);
    }

    static void run(
        RunnableWithException program,
        Configuration settings,
        ClassLoader loader,
        Function<Configuration, Environment> environments)
        throws Exception {
      initializeContextEnvironment(
          own -> {
            Configuration all = new Configuration(settings);
            all.addAll(own);
            return environments.apply(all);
          });
      TemporaryClassLoaderContext context = TemporaryClassLoaderContext.of(loader);
      try (context) {
        DataStreamV2.redirecting(program, settings);
      } finally {
        resetContextEnvironment();
      }
    }
  }

  private static final class OnFlink extends Environment {
    private final List<JobClient> jobs;

    OnFlink(Configuration settings, ClassLoader loader, List<JobClient> jobs) {
      super(settings, loader);
      this.jobs = jobs;
    }

    @Override
    public JobClient executeAsync(StreamGraph graph) throws Exception {
      JobClient job = super.executeAsync(graph);
      jobs.add(job);
      return job;
    }
  }

  private static final class Planning extends Environment {
    private final ClassLoader loader;
    private final List<Plan> plans;
    private final List<JobDefinitionException> refusals;

    Planning(
        Configuration settings,
        ClassLoader loader,
        List<Plan> plans,
        List<JobDefinitionException> refusals) {
      super(settings, loader);
      this.loader = loader;
      this.plans = plans;
      this.refusals = refusals;
    }

    @Override
    public JobClient executeAsync(StreamGraph graph) {
      try {
        if (ExactRestore.collects(graph)) {
          throw new JobDefinitionException(
              "the Flink program waits for the records of its job, as collect() and a plain SELECT"
                  + " do; run it with runOnCairn(), or write the records to a sink");
        }
        Plan plan = Planner.plan(graph, configuration, loader);
        if (!plans.isEmpty()) {
          throw new JobDefinitionException(
              "the Flink program executes a second job; test one job at a time, or"
                  + " use a statement set");
        }
        plans.add(plan);
        return new NotStarted(new JobID());
      } catch (JobDefinitionException e) {
        refusals.add(e);
        throw e;
      }
    }
  }

  /**
   * The client of a job that has only been planned. It lets the program go on as if the job had
   * ended. It returns no results, and cannot control the job.
   */
  private record NotStarted(JobID id) implements JobClient {
    @Override
    public JobID getJobID() {
      return id;
    }

    @Override
    public CompletableFuture<JobStatus> getJobStatus() {
      return CompletableFuture.completedFuture(JobStatus.FINISHED);
    }

    @Override
    public CompletableFuture<JobExecutionResult> getJobExecutionResult() {
      return CompletableFuture.completedFuture(new JobExecutionResult(id, 0, Map.of()));
    }

    @Override
    public CompletableFuture<Void> cancel() {
      throw unsupported();
    }

    @Override
    public CompletableFuture<String> stopWithSavepoint(
        boolean drain, @Nullable String directory, SavepointFormatType format) {
      throw unsupported();
    }

    @Override
    public CompletableFuture<String> triggerSavepoint(
        @Nullable String directory, SavepointFormatType format) {
      throw unsupported();
    }

    @Override
    public CompletableFuture<Map<String, Object>> getAccumulators() {
      throw unsupported();
    }

    private static UnsupportedOperationException unsupported() {
      return new UnsupportedOperationException("the job starts only when the program has returned");
    }
  }
}
