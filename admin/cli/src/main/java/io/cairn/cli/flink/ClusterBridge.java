package io.cairn.cli.flink;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.SavepointInfo;
import io.cairn.cli.CliException;
import io.cairn.cli.changes.JobLaunch;
import io.cairn.cli.terminal.Screen;
import io.cairn.cli.wanted.FlinkSource;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The operations that the module {@code cairn-flink} can request from a cluster. That module has
 * another class loader, so it calls the public methods of this class by reflection. The methods
 * match the module's interface {@code Cluster}, and their signatures use only types of the JDK.
 *
 * <p>Each method throws a {@link CliException} if it fails. Any thread may call them.
 */
public final class ClusterBridge extends JobOperations {
  /** How long an ending process tries to cancel its jobs. That is enough for an election. */
  private static final Duration LONGEST_EXIT = Duration.ofSeconds(20);

  /**
   * The most characters of a job's name that are kept before a numeric suffix. The whole name may
   * have 64 characters.
   */
  private static final int MAX_STEM_LENGTH = 58;

  private final JobOptions options;
  private final CommandSpec spec;
  private final FlinkJars jars;
  private final AdminClient client;
  private final List<Long> submitted = new CopyOnWriteArrayList<>();
  private final Map<String, Integer> jobsByName = new HashMap<>();
  private final Set<String> reportedSettings = new HashSet<>();
  private final Set<Long> reportedEnds = new HashSet<>();
  private final Set<String> warnings = new HashSet<>();
  private final Set<Long> ended = ConcurrentHashMap.newKeySet();
  private final List<Long> collecting = new CopyOnWriteArrayList<>();
  private final Map<Long, CliException> unreportedFailures = new ConcurrentHashMap<>();
  private volatile boolean commandChecksFailures;

  ClusterBridge(JobOptions options, CommandSpec spec, FlinkJars jars) {
    super(options.admin());
    this.options = options;
    this.spec = spec;
    this.jars = jars;
    this.client = options.admin().client();
  }

  /**
   * Returns a bridge for Flink's own client. The bridge lives as long as the process.
   *
   * @param cairnHome Cairn's installation, or an empty string if Cairn is on the class path
   * @param words options of {@code cairn flink run}
   */
  public static ClusterBridge connect(String cairnHome, List<String> words) {
    JobOptions options = new JobOptions();
    CommandLine line = new CommandLine(options).setCaseInsensitiveEnumValuesAllowed(true);
    try {
      line.parseArgs(words.toArray(String[]::new));
    } catch (CommandLine.ParameterException e) {
      throw new CliException(
          ExitCode.USAGE,
          "each setting cairn.X must be an option --X of 'cairn flink run': " + e.getMessage(),
          e);
    }
    line.setOut(new Screen(line.getOut(), false));
    line.setErr(new Screen(line.getErr(), false));
    options.check();
    FlinkJars jars = options.flink().jars(cairnHome).closedOnExit();
    return new ClusterBridge(options, line.getCommandSpec(), jars);
  }

  /**
   * Submits a job, and returns its id when it runs, waits for slots, or has finished.
   *
   * @param name the job's name, unless the user has given one
   * @param resources the entries of the job's own jar
   * @param added the jars that the program has named itself
   * @param policy the job's settings, under the names of the HTTP API
   * @param savepoint the savepoint of Cairn to start from, or an empty string
   * @param collects whether the job returns its records to this process. Such a job is cancelled
   *     when the process ends, because nobody else can read them.
   */
  public synchronized long submit(
      String name,
      Map<String, byte[]> resources,
      List<Path> added,
      Map<String, Long> policy,
      String savepoint,
      boolean collects)
      throws IOException, InterruptedException {
    JobSubmission.Policy all = options.policy();
    for (Map.Entry<String, Long> setting : policy.entrySet()) {
      all = all.with(setting.getKey(), setting.getValue());
    }
    JobSubmission submission =
        new JobSubmission(
            jars.packJob(resources, jars.scratch().resolve("job-" + submitted.size() + ".jar")),
            FlinkJars.ENTRY_CLASS,
            unique(
                options
                    .name()
                    .orElse(collects ? stem(name, RANDOM_LENGTH) + "-" + randomWord() : name)),
            Map.of(),
            all,
            options.restore(savepoint),
            jars.forAgents(added));
    Thread thread = Thread.currentThread();
    ClassLoader ofTheProgram = thread.getContextClassLoader();
    thread.setContextClassLoader(ClusterBridge.class.getClassLoader());
    try {
      JobLaunch launch = new JobLaunch(options.admin(), spec);
      JobInfo job = launch.submit(submission);
      submitted.add(job.id());
      if (collects) {
        cancelOnExit(job.id());
      }
      follow(launch, submission, job);
      return job.id();
    } finally {
      thread.setContextClassLoader(ofTheProgram);
      Files.deleteIfExists(submission.jar()); // A SQL gateway submits jobs for months.
    }
  }

  /** A job that fails at once is left to the program, which may expect its exception. */
  private void follow(JobLaunch launch, JobSubmission submission, JobInfo job)
      throws InterruptedException {
    try {
      launch.follow(submission, job);
    } catch (CliException e) {
      boolean failed = info(job.id()).state().equals("FAILED");
      if (failed) {
        unreportedFailures.put(job.id(), e);
      }
      if (!failed || !commandChecksFailures) {
        throw e;
      }
    }
    if (info(job.id()).hasEnded()) {
      reportedEnds.add(job.id());
    }
  }

  /** Returns the job whose failure {@link #submit} has reported with this exception, if any. */
  public OptionalLong failedJob(RuntimeException reported) {
    return unreportedFailures.entrySet().stream()
        .filter(failure -> failure.getValue().equals(reported))
        .mapToLong(Map.Entry::getKey)
        .findFirst();
  }

  /**
   * Runs a program, and then throws if a job has failed at its start without the program asking.
   */
  void whileChecking(Program program) throws IOException {
    commandChecksFailures = true;
    program.run();
    for (CliException failure : unreportedFailures.values()) {
      throw failure;
    }
  }

  /** A program that submits its jobs to this bridge. */
  interface Program {
    void run() throws IOException;
  }

  private void cancelOnExit(long job) {
    if (collecting.isEmpty()) {
      Runtime.getRuntime().addShutdownHook(new Thread(() -> cancel(collecting), "cancel-queries"));
    }
    collecting.add(job);
  }

  /** Shortens a name to leave room for a suffix. */
  private static String stem(String name, int more) {
    return name.substring(0, Math.min(name.length(), MAX_STEM_LENGTH - more));
  }

  /**
   * Returns the name, with a numeric suffix if an earlier job of this program had the same name.
   * Unlike Flink, Cairn needs a different name for each job.
   */
  private String unique(String name) {
    int number = jobsByName.merge(name, 1, Integer::sum);
    return number == 1 ? name : stem(name, 0) + "-" + number;
  }

  /**
   * Returns a name for a job that Flink's name does not tell from others. It gets a numeric suffix
   * if a running job has that name, unless it is to continue a job of that name.
   */
  public String freeName(String name) throws InterruptedException {
    if (options.name().isPresent() || options.continues()) {
      return name;
    }
    options.admin().awaitLeader(spec);
    Set<String> taken = new HashSet<>();
    options.admin().ask(AdminClient::jobs).stream()
        .filter(job -> !job.hasEnded() && !submitted.contains(job.id()))
        .forEach(job -> taken.add(job.name()));
    String free = name;
    for (int number = 2; taken.contains(free); number++) {
      free = stem(name, 0) + "-" + number;
    }
    return free;
  }

  /** Returns the {@link FlinkSource#chainsOf chains} of the job whose state a job takes over. */
  public Map<String, Integer> formerChains(String name, String savepoint)
      throws InterruptedException {
    if (savepoint.isEmpty() && !options.continues()) {
      return Map.of();
    }
    String job =
        savepoint.isEmpty()
            ? "name:" + options.name().orElse(name)
            : savepoint.replaceFirst("^jobs/([0-9]+)/", "job-$1/").replaceFirst("/.*", "");
    options.admin().awaitLeader(spec);
    try {
      JobInfo old = client.job(job).info();
      return FlinkSource.chainsOf(old, client.job(old.id()).definition().keyGroups());
    } catch (AdminException e) {
      return Map.of(); // The submission reports what is wrong.
    }
  }

  /** Returns the plugin that has a factory of metric reporters, as a library. */
  public Optional<Path> reporterPlugin(String factory) throws IOException {
    return jars.pluginWith(factory);
  }

  /** Returns a job's state, as the HTTP API names it. */
  public String state(long job) throws InterruptedException {
    return info(job).state();
  }

  /**
   * Returns when a job has finished.
   *
   * @throws CancellationException if it is cancelled instead
   */
  public void awaitFinished(long job) throws InterruptedException {
    JobInfo ended = awaitEnd(job);
    unreportedFailures.remove(job);
    String state = ended.state();
    String who = "job-" + job + " " + ended.name();
    if (state.equals("CANCELLED")) {
      throw new CancellationException(who + " was cancelled");
    } else if (state.equals("FAILED")) {
      throw new CliException(ExitCode.FAILED, who + " FAILED: " + ended.reason());
    }
    synchronized (this) {
      if (reportedEnds.add(job)
          && !collecting.contains(job)
          && !options.admin().output().format().isForPrograms()) {
        print(spec.commandLine().getOut(), who + " is FINISHED");
      }
    }
  }

  /** Cancels a job, unless it has ended. */
  public void cancel(long job) throws InterruptedException {
    if (!info(job).hasEnded()) {
      options.admin().ask(same -> same.job(job).cancel());
    }
  }

  /** Cancels the submitted jobs while the process ends. */
  void cancelAll() {
    cancel(submitted);
  }

  /** A cluster that does not answer must not keep the process from ending. */
  private void cancel(List<Long> jobs) {
    Set<Long> open = new ConcurrentSkipListSet<>(jobs);
    open.removeAll(ended);
    Thread asking = new Thread(() -> open.forEach(job -> tryCancel(job, open)), "cancel-jobs");
    asking.setDaemon(true);
    asking.start();
    try {
      asking.join(LONGEST_EXIT.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    open.forEach(job -> note("job-" + job + " may still run: the cluster has not answered"));
  }

  private void tryCancel(long job, Set<Long> open) {
    try {
      cancel(job);
    } catch (CliException | InterruptedException e) {
      note("job-" + job + " may still run: " + e.getMessage());
    }
    open.remove(job);
  }

  /**
   * Takes a savepoint, and returns its name as {@code JOB/NAME} when it is complete.
   *
   * @param stop whether the job ends with the savepoint. The method then also waits for the job's
   *     end.
   */
  public String savepoint(long job, boolean stop) throws InterruptedException {
    String path = beginSavepoint(job, stop);
    String name = path.substring(path.indexOf('/') + 1);
    if (stop) {
      awaitFinished(job);
    }
    String outcome =
        await(
            same -> same.job(job).savepoint(name).map(SavepointInfo::state).orElse(""),
            JobOperations::isDecided);
    if (!outcome.equals("COMPLETED")) {
      throw new CliException(
          ExitCode.FAILED,
          "the savepoint was not completed; 'cairn checkpoint list job-" + job + "' says why");
    }
    return path;
  }

  /** Returns the answer of a job's control task, or nothing if that task does not run now. */
  public Optional<byte[]> request(long job, byte[] request) throws InterruptedException {
    return await(same -> same.job(job).request(request), any -> true);
  }

  /** Returns what an ended job has left for its client, if an agent still has it. */
  public Optional<byte[]> result(long job) throws InterruptedException {
    return await(same -> same.job(job).result(), any -> true);
  }

  /** Tells the user of something that can change a job's result, but only once. */
  public synchronized void warn(String line) {
    if (warnings.add(line)) {
      print(spec.commandLine().getErr(), "warning: " + line);
    }
  }

  /** Tells the user which of Flink's settings have no effect, but names each only once. */
  public synchronized void ignored(List<String> settings) {
    List<String> untold = settings.stream().filter(key -> !reportedSettings.contains(key)).toList();
    reportedSettings.addAll(untold);
    if (!untold.isEmpty()) {
      note("these settings of Flink have no effect on Cairn: " + String.join(", ", untold));
    }
  }

  /** Prints a note for the user. */
  public void note(String line) {
    print(spec.commandLine().getErr(), "note: " + line);
  }

  private static void print(PrintWriter out, String line) {
    out.println(line);
    out.flush();
  }

  private JobInfo info(long job) throws InterruptedException {
    JobInfo info = await(same -> same.job(job).info(), any -> true);
    if (info.hasEnded()) {
      ended.add(job);
    }
    return info;
  }

  private JobInfo awaitEnd(long job) throws InterruptedException {
    return await(same -> same.job(job).info(), JobInfo::hasEnded);
  }
}
