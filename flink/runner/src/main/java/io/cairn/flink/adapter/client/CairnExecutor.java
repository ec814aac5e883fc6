package io.cairn.flink.adapter.client;

import io.cairn.api.JobDefinitionException;
import io.cairn.flink.adapter.metrics.ReporterSettings;
import io.cairn.flink.adapter.plan.CairnIds;
import io.cairn.flink.adapter.plan.ChildFirst;
import io.cairn.flink.adapter.plan.Consequences;
import io.cairn.flink.adapter.plan.ExactRestore;
import io.cairn.flink.adapter.plan.FormerChains;
import io.cairn.flink.adapter.plan.FrequentCommits;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.PlanFile;
import io.cairn.flink.adapter.plan.Planner;
import io.cairn.flink.adapter.savepoint.FlinkSavepoint;
import io.cairn.flink.adapter.secret.SecretCheck;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.flink.api.dag.Pipeline;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.PipelineOptions;
import org.apache.flink.configuration.StateRecoveryOptions;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.core.execution.PipelineExecutor;
import org.apache.flink.runtime.client.JobExecutionException;
import org.apache.flink.runtime.jobgraph.SavepointRestoreSettings;
import org.apache.flink.streaming.api.graph.StreamGraph;

/** Plans a job that a Flink program executes, and submits it. Any thread may use an instance. */
public final class CairnExecutor implements PipelineExecutor {

  /** Matches {@code JOB/NAME}, and the path that {@code cairn savepoint list} shows. */
  private static final Pattern SAVEPOINT_OF_CAIRN =
      Pattern.compile("(?:id:|name:)?[\\w-]+/[a-z0-9-]+|jobs/[0-9]+/savepoints/[a-z0-9-]+/?");

  private final Cluster cluster;

  /** Creates an executor that submits to this cluster. */
  public CairnExecutor(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Returns when the job runs, waits for slots, or has finished.
   *
   * @throws JobDefinitionException if the job is refused
   * @throws JobExecutionException if the job has failed already
   */
  @Override
  public CompletableFuture<JobClient> execute(
      Pipeline pipeline, Configuration settings, ClassLoader loader)
      throws IOException, InterruptedException, JobExecutionException {
    if (!(pipeline instanceof StreamGraph graph)) {
      throw new JobDefinitionException(
          "the job cannot run on Cairn: it uses the DataSet API, which runs in batch mode; use the"
              + " DataStream API in streaming mode, which also reads bounded input");
    }
    List<Path> jars = new ArrayList<>(localFiles(settings, PipelineOptions.JARS));
    jars.addAll(localFiles(settings, PipelineOptions.CLASSPATHS));
    String savepoint = savepointOfCairn(settings);
    boolean collects = ExactRestore.collects(graph);
    Plan plan;
    // The loader that Flink passes lacks the jars of ADD JAR and of CREATE FUNCTION USING JAR.
    try (URLClassLoader withJars = new URLClassLoader(urls(jars), loader)) {
      SecretCheck secrets = SecretCheck.begin(graph, settings, withJars);
      Configuration planned = new Configuration(settings);
      if (!savepoint.isEmpty()) {
        planned.removeConfig(StateRecoveryOptions.SAVEPOINT_PATH);
        graph.getJobConfiguration().removeConfig(StateRecoveryOptions.SAVEPOINT_PATH);
        graph.setSavepointRestoreSettings(SavepointRestoreSettings.none());
      }
      FormerChains former =
          new FormerChains(cluster.formerChains(CairnIds.jobName(graph.getJobName()), savepoint));
      plan = Planner.plan(graph, planned, withJars, former);
      secrets.finish(plan.submission().ignoredSettings(), cluster::warn);
      jars.addAll(reporterPlugins(plan, withJars));
      explainImport(plan, withJars);
    }
    Plan.Submission submission = plan.submission();
    cluster.ignored(submission.ignoredSettings());
    submission.droppedState().forEach(cluster::note);
    Configuration all = new Configuration(settings);
    all.addAll(graph.getJobConfiguration());
    Consequences.of(submission.ignoredSettings(), all).forEach(cluster::warn);
    FrequentCommits.warnings(graph, submission.policy()).forEach(cluster::warn);
    if (!collects) {
      plan.reasonAgainstCheckpoints()
          .map(why -> withoutCheckpoints(plan, why))
          .ifPresent(cluster::warn);
    }
    try {
      long job =
          cluster.submit(
              CairnIds.isAnonymous(plan.jobName())
                  ? cluster.freeName(submission.jobName())
                  : submission.jobName(),
              resources(plan),
              jars,
              submission.policy(),
              savepoint,
              collects);
      return CompletableFuture.completedFuture(new CairnJobClient(cluster, job, loader));
    } catch (RuntimeException e) {
      // However soon a job fails, the program gets the same exception as on Flink.
      long failed = cluster.failedJob(e).orElseThrow(() -> e);
      throw new CairnJobClient(cluster, failed, loader).failure(e);
    }
  }

  /** Tells the user what a job that starts from Flink's files needs of them. */
  private void explainImport(Plan plan, ClassLoader classes) throws IOException {
    if (plan.savepoint().isPresent()) {
      FlinkSavepoint origin = FlinkSavepoint.read(plan.savepoint().get().path(), classes);
      origin.warningOfNewer().ifPresent(cluster::warn);
      cluster.note(origin.neededUntil(plan.takesAllCheckpoints()));
    }
  }

  private static Map<String, byte[]> resources(Plan plan) throws IOException {
    Map<String, byte[]> all = new HashMap<>(ChildFirst.resources(plan.jobConfiguration()));
    all.put(PlanFile.RESOURCE, PlanFile.write(plan));
    return all;
  }

  /**
   * Returns the plugins of the job's metric reporters. Flink's other reporters are not uploaded.
   */
  private List<Path> reporterPlugins(Plan plan, ClassLoader classes) {
    List<Path> plugins = new ArrayList<>();
    for (ReporterSettings reporter : ReporterSettings.of(plan.jobConfiguration())) {
      if (classes.getResource(reporter.factory().replace('.', '/') + ".class") == null) {
        try {
          cluster
              .reporterPlugin(reporter.factory())
              .ifPresentOrElse(plugins::add, () -> cluster.warn(reporter.missing()));
        } catch (IOException e) {
          cluster.warn("the metric reporter '" + reporter + "' does not run: " + e.getMessage());
        }
      }
    }
    return plugins;
  }

  private static String withoutCheckpoints(Plan plan, String why) {
    // With an interval, an overwrite would keep only the rows of its last checkpoint.
    String wayOut =
        plan.overwrites() ? "" : "; to avoid that, set execution.checkpointing.interval";
    return ("the job takes no checkpoints, as on Flink, because %s. A restart, a rescale, an"
            + " upgrade or the drain of an agent makes it begin again%s")
        .formatted(why, wayOut);
  }

  /**
   * Returns the Cairn savepoint to start from. Returns an empty string if the settings name no
   * savepoint, or name one that Flink has written.
   */
  private static String savepointOfCairn(Configuration settings) {
    return settings
        .getOptional(StateRecoveryOptions.SAVEPOINT_PATH)
        .filter(SAVEPOINT_OF_CAIRN.asMatchPredicate())
        .filter(path -> !Files.exists(Path.of(path)))
        .orElse("");
  }

  private static List<Path> localFiles(Configuration settings, ConfigOption<List<String>> option) {
    List<Path> files = new ArrayList<>();
    for (String place : settings.getOptional(option).orElse(List.of())) {
      if (place.startsWith("file:")) {
        files.add(Path.of(URI.create(place.replace(" ", "%20"))));
      } else if (place.contains("://")) {
        throw new JobDefinitionException(
            "%s names %s, which is not on this machine; download it, and give it with --library"
                .formatted(option.key(), place));
      } else {
        files.add(Path.of(place));
      }
    }
    return files;
  }

  private static URL[] urls(List<Path> jars) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path jar : jars) {
      urls.add(jar.toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }
}
