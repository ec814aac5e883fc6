package io.cairn.flink;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.PlainPasswords;
import io.cairn.flink.adapter.client.ClientEnvironment;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.ProgramRunner;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.DeploymentOptions;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.util.TemporaryClassLoaderContext;

/**
 * Gives an unchanged Flink program to Cairn's test kit, which runs it in this process:
 *
 * <pre>{@code
 * Job job = FlinkProgram.main(WordCount.class, "--output", "${output}").job();
 * LocalJob.run(job, Map.of("output", "file:///tmp/counts"));
 * JobTrial.of(job).check();
 * }</pre>
 *
 * <p>The program runs once for each set of job arguments, when the job is first defined with them.
 * As in a cluster, a restart of the job does not rerun the program. The program must execute
 * exactly one job. Its call of {@code execute} returns at once, because that job runs only
 * afterwards. A program that needs its job's results, or executes several jobs, runs with {@link
 * #runOnCairn}. This class is immutable.
 */
public final class FlinkProgram {
  private static final Pattern ARGUMENT = Pattern.compile("\\$\\{([\\w.-]+)}");

  /** A program that builds a job in the given environment, and executes it. */
  public interface Body {
    void run(StreamExecutionEnvironment environment) throws Exception;
  }

  /**
   * A program that also depends on the arguments of the Cairn job, such as its output directory.
   */
  public interface BodyWithArguments {
    void run(StreamExecutionEnvironment environment, JobArguments arguments) throws Exception;
  }

  private interface Entry {
    void run(JobArguments arguments) throws Exception;
  }

  private final Entry entry;
  private final ClassLoader loader;
  private final Map<String, String> settings;

  private FlinkProgram(Entry entry, ClassLoader loader, Map<String, String> settings) {
    this.entry = entry;
    this.loader = loader;
    this.settings = settings;
  }

  /**
   * Returns the program of a class with a {@code main} method.
   *
   * @param arguments the arguments of that method. In them, {@code ${name}} stands for the argument
   *     of the Cairn job with that name.
   */
  public static FlinkProgram main(Class<?> mainClass, String... arguments) {
    List<String> templates = List.of(arguments);
    return new FlinkProgram(
        given -> call(mainClass, templates.stream().map(one -> fill(one, given)).toList()),
        mainClass.getClassLoader(),
        Map.of());
  }

  /**
   * Returns a program that runs the given body. The program's classes are loaded with the current
   * thread's context class loader.
   */
  public static FlinkProgram of(Body body) {
    return of((environment, arguments) -> body.run(environment));
  }

  /** Does the same as {@link #of(Body)} for a program that needs the job's arguments. */
  public static FlinkProgram of(BodyWithArguments body) {
    return new FlinkProgram(
        given -> body.run(StreamExecutionEnvironment.getExecutionEnvironment(), given),
        Thread.currentThread().getContextClassLoader(),
        Map.of());
  }

  /**
   * Returns this program with one of Flink's settings, as {@code -D} gives it to {@code flink run}.
   */
  public FlinkProgram with(String key, String value) {
    Map<String, String> more = new TreeMap<>(settings);
    more.put(key, value);
    return new FlinkProgram(entry, loader, more);
  }

  /**
   * Returns the program as a job of Cairn. Defining that job throws a {@link
   * JobDefinitionException} if the program fails or is refused.
   */
  public Job job() {
    Map<Map<String, String>, Plan> plans = new ConcurrentHashMap<>();
    return (job, arguments) ->
        FlinkJob.define(
            job, plans.computeIfAbsent(arguments.asMap(), unused -> plan(arguments)), loader);
  }

  Plan plan(JobArguments arguments) {
    return ProgramRunner.plan(() -> entry.run(arguments), Configuration.fromMap(settings), loader);
  }

  /** Does the same as {@link #runOnCairn(Map)} without arguments. */
  public void runOnCairn() throws Exception {
    runOnCairn(Map.of());
  }

  /**
   * Runs the program as {@code cairn flink run} does, but with its jobs in this process. The
   * program gets their collected rows, accumulators and exceptions. Returns when all its jobs have
   * ended.
   */
  public void runOnCairn(Map<String, String> arguments) throws Exception {
    Configuration all = Configuration.fromMap(settings).set(DeploymentOptions.ATTACHED, true);
    all.setString(PlainPasswords.ALLOW, "true"); // No cluster stores the plan.
    TemporaryClassLoaderContext context = TemporaryClassLoaderContext.of(loader);
    try (context;
        InProcessCluster cluster = new InProcessCluster()) {
      var unused = ClientEnvironment.run(() -> entry.run(JobArguments.of(arguments)), all, cluster);
      cluster.awaitAll();
    }
  }

  /** Does the same as {@link #runOnFlink(Map)} without arguments. */
  public void runOnFlink() throws Exception {
    runOnFlink(Map.of());
  }

  /**
   * Runs the program on Flink's own cluster in this process, so that a test can compare the output.
   * Returns when all jobs of the program have ended.
   */
  public void runOnFlink(Map<String, String> arguments) throws Exception {
    JobArguments given = JobArguments.of(arguments);
    ProgramRunner.runOnFlink(() -> entry.run(given), Configuration.fromMap(settings), loader);
  }

  private static String fill(String template, JobArguments arguments) {
    return ARGUMENT
        .matcher(template)
        .replaceAll(found -> Matcher.quoteReplacement(arguments.text(found.group(1))));
  }

  private static void call(Class<?> mainClass, List<String> arguments) throws Exception {
    try {
      Method main = mainClass.getMethod("main", String[].class);
      main.setAccessible(true);
      main.invoke(null, (Object) arguments.toArray(String[]::new));
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof Exception cause ? cause : e;
    }
  }
}
