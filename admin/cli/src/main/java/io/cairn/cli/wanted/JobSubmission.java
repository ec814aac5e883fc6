package io.cairn.cli.wanted;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.Answers;
import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.Accepted;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.agent.GraphJson;
import io.cairn.agent.code.JobClassPath;
import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.PlainPasswords;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.process.security.SecretArguments;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A request to submit a job. To find the job's graph, {@link #submit} runs the job's definition in
 * this process, as each agent will do later.
 *
 * @param jar the jar with the job's classes
 * @param entryClass the name of the class that implements {@link Job}
 * @param name the job's name, which must be unique among the jobs that have not ended
 * @param arguments the job's arguments
 * @param policy the job's checkpoint and restart settings
 * @param restore the state that the job starts from
 * @param libraries the jars that follow the job's own jar on its class path, in this order
 */
public record JobSubmission(
    Path jar,
    String entryClass,
    String name,
    Map<String, String> arguments,
    Policy policy,
    Restore restore,
    List<Path> libraries) {
  private static final String STANDBY_COPIES = "standbyCopies";

  /** Copies the list. */
  public JobSubmission {
    libraries = List.copyOf(libraries);
  }

  /** Creates a submission of a job without libraries. */
  public JobSubmission(
      Path jar,
      String entryClass,
      String name,
      Map<String, String> arguments,
      Policy policy,
      Restore restore) {
    this(jar, entryClass, name, arguments, policy, restore, List.of());
  }

  /** Creates a submission of a job that starts without state. */
  public JobSubmission(
      Path jar, String entryClass, String name, Map<String, String> arguments, Policy policy) {
    this(jar, entryClass, name, arguments, policy, Restore.FRESH);
  }

  /** Returns a copy with these libraries. {@link LibraryJars#expand} finds those of a directory. */
  public JobSubmission withLibraries(List<Path> jars) {
    return new JobSubmission(jar, entryClass, name, arguments, policy, restore, jars);
  }

  /**
   * The settings that a submission names. The cluster has a default for every other setting, and
   * checks the names and the values.
   *
   * @param pool the job's pool, or empty for the default pool
   */
  public record Policy(Map<String, Long> settings, String pool) {
    /** Names no setting. */
    public static final Policy DEFAULTS = new Policy(Map.of());

    /** Copies the map. */
    public Policy {
      settings = Map.copyOf(settings);
    }

    /** Names these settings, and no pool. */
    public Policy(Map<String, Long> settings) {
      this(settings, "");
    }

    /** Names the four settings that decide how soon a job checkpoints and restarts. */
    public Policy(long intervalMillis, long timeoutMillis, int retained, long restartDelayMillis) {
      this(
          Map.of(
              "intervalMillis",
              intervalMillis,
              "timeoutMillis",
              timeoutMillis,
              "retained",
              (long) retained,
              "restartDelayMillis",
              restartDelayMillis));
    }

    /** Names only the checkpoint interval. */
    public static Policy every(long intervalMillis) {
      return DEFAULTS.with("intervalMillis", intervalMillis);
    }

    /** Returns a copy with this number of standby copies. */
    public Policy withStandbyCopies(int copies) {
      return with(STANDBY_COPIES, copies);
    }

    /** Returns a copy with one more setting, or with another value for it. */
    public Policy with(String setting, long value) {
      Map<String, Long> more = new HashMap<>(settings);
      more.put(setting, value);
      return new Policy(more, pool);
    }

    /** Returns a copy for a pool. */
    public Policy inPool(String name) {
      return new Policy(settings, Pools.stored(name));
    }
  }

  /**
   * Uploads the jar and the libraries that the cluster lacks, and submits the job.
   *
   * @throws JobDefinitionException if the class is not a job, or the job rejects its arguments
   * @throws IOException if a jar cannot be read
   * @throws AdminException if the cluster refuses the job or does not respond
   */
  public Accepted.Job submit(AdminClient client) throws IOException, InterruptedException {
    return submit(client, () -> {});
  }

  /** A wait for the cluster. */
  public interface Wait {
    void run() throws InterruptedException;
  }

  /**
   * Works like {@link #submit(AdminClient)}, but waits before the first request. Mistakes in the
   * job are reported before that wait.
   */
  public Accepted.Job submit(AdminClient client, Wait forCluster)
      throws IOException, InterruptedException {
    if (!Files.isRegularFile(jar)) {
      throw new NoSuchFileException(jar + ": there is no such jar");
    }
    LibraryJars needed = LibraryJars.read(libraries);
    GraphInfo graph = graph();
    requireReferences(jar, arguments);
    refusePlainPasswords(arguments);
    forCluster.run();
    if (!libraries.isEmpty()) {
      needed.uploadMissing(client);
    }
    JobCode code =
        new JobCode(
            client.uploadJar(jar).sha256(), entryClass, arguments, needed.refs(), policy.pool());

    return post(
        client,
        new JobRequest(name, code, graph, new TreeMap<>(policy.settings()), restore),
        needed);
  }

  private static Accepted.Job post(AdminClient client, JobRequest request, LibraryJars needed)
      throws IOException, InterruptedException {
    try {
      return client.submit(request);
    } catch (AdminException refused) {
      if (refused.isMissingLibrary()) {
        // The cluster has given up an unused library since it was asked which ones it lacks.
        needed.uploadMissing(client);
        return client.submit(request);
      }
      throw refused;
    }
  }

  /** Runs the job's definition in this process, and returns its graph. */
  GraphInfo graph() throws IOException {
    return Answers.read(GraphJson.of(definition().plan()), GraphInfo.class);
  }

  /**
   * Checks that the user did not pass a secret, such as a password, directly as an argument. Such
   * an argument must be a reference that says where the secret is kept. The check runs before
   * anything is sent, because the cluster stores all arguments in its Raft log.
   */
  static void requireReferences(Path jar, Map<String, String> arguments) throws IOException {
    if (arguments.values().stream().allMatch(SecretArguments::isReference)) {
      return;
    }
    try (InputStream classes = Files.newInputStream(jar)) {
      for (String name : SecretArguments.in(classes)) {
        if (arguments.containsKey(name)) {
          // This throws an exception with an explanation if the value is not a reference.
          var unused = JobArguments.of(arguments).secret(name);
        }
      }
    }
  }

  /** Checks the arguments that the job does not declare as secrets, before anything is sent. */
  static void refusePlainPasswords(Map<String, String> arguments) {
    Optional<String> refusal = PlainPasswords.refusal(arguments);
    if (refusal.isPresent()) {
      throw new JobDefinitionException(refusal.get());
    }
  }

  /**
   * Derives a job's name from its class, for example {@code flight-delays} from {@code
   * io.acme.FlightDelays}.
   */
  public static String nameOf(String entryClass) {
    String simple = entryClass.substring(entryClass.lastIndexOf('.') + 1);
    return simple.replaceAll("([a-z0-9])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT);
  }

  /**
   * Opens a class loader for the job's code. Libraries are loaded as an agent loads them, so that
   * they do not meet this program's versions of the same classes.
   */
  private URLClassLoader openLoader() throws IOException {
    return libraries.isEmpty()
        ? new URLClassLoader(new URL[] {jar.toUri().toURL()}, Job.class.getClassLoader())
        : new JobClassPath(jar, libraries).open();
  }

  private JobDefinition definition() throws IOException {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    try (URLClassLoader loader = openLoader()) {
      // The job's libraries use the context class loader, so set it to the job's class loader, as
      // an agent does.
      thread.setContextClassLoader(loader);
      Object job = Class.forName(entryClass, true, loader).getConstructor().newInstance();
      if (!(job instanceof Job defined)) {
        throw new JobDefinitionException(entryClass + " does not implement " + Job.class.getName());
      }
      return definition(defined);
    } catch (ClassNotFoundException e) {
      throw new JobDefinitionException(jar + " holds no class " + entryClass);
    } catch (ReflectiveOperationException | LinkageError e) {
      throw new JobDefinitionException(entryClass + " cannot be instantiated: " + e);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /**
   * Returns the job's definition.
   *
   * <p>The user may set the argument {@code parallelism} although the job's code ignores it. In
   * that case, this method applies the value to every operator whose parallelism is not fixed. That
   * works because agents take the parallelism from the submitted graph, not from the job's code.
   */
  private JobDefinition definition(Job job) {
    JobDefinition defined = JobDefinition.of(job, JobArguments.of(arguments));
    String wanted = arguments.get("parallelism");
    if (wanted == null || !wanted.matches("[1-9][0-9]{0,4}") || asksForIt(job, defined, wanted)) {
      return defined;
    }
    return defined.withParallelism(
        defined.plan().nodes().stream()
            .map(
                node ->
                    node.traits().keepsParallelism() ? node.parallelism() : Integer.valueOf(wanted))
            .toList());
  }

  private boolean asksForIt(Job job, JobDefinition defined, String wanted) {
    Map<String, String> others = new HashMap<>(arguments);
    others.put("parallelism", String.valueOf(Integer.parseInt(wanted) + 1));
    try {
      return !JobDefinition.of(job, JobArguments.of(others)).graph().equals(defined.graph());
    } catch (JobDefinitionException e) {
      return true;
    }
  }
}
