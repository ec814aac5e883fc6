package io.cairn.flink;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cairn.admin.AdminClient;
import io.cairn.admin.Restore;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.api.JobArguments;
import io.cairn.cli.CairnMain;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.PlanFile;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.process.HostPort;
import io.cairn.process.launch.Jvm;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Coordinators and agents in processes of their own, none of which has Flink on its class path.
 * Flink reaches the agents as the libraries of a job, as it does for users.
 *
 * <pre>{@code
 * try (FlinkCluster cluster = FlinkCluster.named("kills").coordinators(3).start()) {
 *   JobHandle job = cluster.submit("counts", program);
 *   job.awaitNextCheckpoint();
 *   cluster.killAgent(job, "a1");
 *   cluster.killLeader();
 *   job.awaitFinished();
 * }
 * }</pre>
 *
 * <p>The job's jar has the classes of the tests, but not JUnit or Cairn's clients. So keep the
 * functions of a program in a class that does not use those. Only one thread may use an instance.
 */
public final class FlinkCluster implements Closeable {
  /** The longest wait for any condition. It allows for a machine that runs other tests too. */
  private static final Duration BOUND = Duration.ofMinutes(4);

  /** A kill causes one or two restarts. More than this many in one wait mean a crash loop. */
  private static final int MOST_RESTARTS_IN_A_WAIT = 5;

  private static final Duration POLL = Duration.ofMillis(200);

  private final LocalCluster processes;
  private final List<Path> libraries;

  /** The libraries that are neither Flink nor Cairn's runner. */
  private final List<Path> further;

  private FlinkCluster(LocalCluster processes, List<Path> further) throws IOException {
    this.processes = processes;
    this.further = further;
    this.libraries =
        Stream.concat(ClassPaths.framework(processes.directory()).stream(), further.stream())
            .distinct()
            .toList();
  }

  /** Begins to describe a cluster, which by default has one coordinator and two agents. */
  public static Builder named(String name) {
    return new Builder(name);
  }

  /** Lets a test step between the agents and a coordinator. */
  public interface Detour {
    /** Returns the address at which agents reach the coordinator that listens at this one. */
    HostPort to(HostPort listening) throws IOException;
  }

  /** Describes a cluster. */
  public static final class Builder {
    private final String name;
    private final List<String> prefixes = new ArrayList<>();
    private final List<Class<?>> classes = new ArrayList<>();
    private final List<String> agentJvm = new ArrayList<>(Jvm.quickStart(512));
    private final Map<String, String> environment = new HashMap<>();
    private String agentSettings = "";
    private String classPath = ClassPaths.withoutFlink();
    private Detour detour = listening -> listening;
    private int coordinators = 1;
    private int agents = 2;
    private int slots = 32;
    private Duration lease = Duration.ofMinutes(1);

    private Builder(String name) {
      this.name = name;
    }

    /** Sets the number of coordinators. {@link FlinkCluster#killLeader} also works with one. */
    @CanIgnoreReturnValue
    public Builder coordinators(int count) {
      coordinators = count;
      return this;
    }

    /** Sets the number of agents, and the slots of each. */
    @CanIgnoreReturnValue
    public Builder agents(int count, int slotsEach) {
      agents = count;
      slots = slotsEach;
      return this;
    }

    /**
     * Gives each job the jars of the tests' class path whose names begin like this. A job always
     * has those that begin with {@code flink-}, except for the planner, examples and test tools.
     */
    @CanIgnoreReturnValue
    public Builder libraries(String... namePrefixes) {
      prefixes.addAll(List.of(namePrefixes));
      return this;
    }

    /** Gives each job the jars that these classes are in. */
    @CanIgnoreReturnValue
    public Builder librariesOf(Class<?>... members) {
      classes.addAll(List.of(members));
      return this;
    }

    /**
     * Sets the agents' lease. Each plan and each check waits for heartbeats, of which it has six.
     */
    @CanIgnoreReturnValue
    public Builder lease(Duration time) {
      lease = time;
      return this;
    }

    /** Leads the agents' sessions over other addresses. */
    @CanIgnoreReturnValue
    public Builder sessionsOver(Detour addresses) {
      detour = addresses;
      return this;
    }

    /** Adds options for the agents' JVMs. */
    @CanIgnoreReturnValue
    public Builder agentJvm(String... options) {
      agentJvm.addAll(List.of(options));
      return this;
    }

    /** Adds lines to the configuration of each agent. */
    @CanIgnoreReturnValue
    public Builder agentSettings(String yaml) {
      agentSettings += yaml;
      return this;
    }

    /** Runs the processes with the jars of this directory, and with none of the tests'. */
    @CanIgnoreReturnValue
    public Builder jarsIn(Path directory) {
      classPath = directory + "/*";
      return this;
    }

    /** Lets the classes in this directory take the place of the shipped ones, to plant a bug. */
    @CanIgnoreReturnValue
    public Builder classesFirst(Path directory) {
      classPath = directory + File.pathSeparator + classPath;
      return this;
    }

    /** Adds a variable to the environment of each process. */
    @CanIgnoreReturnValue
    public Builder environment(String variable, String value) {
      environment.put(variable, value);
      return this;
    }

    /** Starts the processes, and returns when all are ready. */
    public FlinkCluster start() throws IOException, InterruptedException {
      ClusterPlan plan =
          ClusterPlan.small(name, ClusterPlan.Store.FILE, Boolean.getBoolean("cairn.test.keep"))
              .withCoordinators(ids("c", coordinators))
              .withAgents(ids("a", agents), slots, agentJvm);
      LocalCluster processes =
          LocalCluster.create(
              plan,
              new WithoutFlink(classPath, agentSettings, environment, lease, detour),
              step -> {});
      try {
        processes.start();
        return new FlinkCluster(
            processes, ClassPaths.libraries(prefixes, classes, processes.directory()));
      } catch (Throwable e) {
        processes.close();
        throw e;
      }
    }

    private static List<String> ids(String letter, int count) {
      return IntStream.rangeClosed(1, count).mapToObj(number -> letter + number).toList();
    }
  }

  private static final class WithoutFlink extends Loopback {
    private final String classPath;
    private final String agentSettings;
    private final Map<String, String> environment;

    private final Duration lease;
    private final Detour detour;

    WithoutFlink(
        String classPath,
        String agentSettings,
        Map<String, String> environment,
        Duration lease,
        Detour detour) {
      this.detour = detour;
      this.classPath = classPath;
      this.lease = lease;
      this.agentSettings = agentSettings;
      this.environment = Map.copyOf(environment);
    }

    @Override
    public List<Address> ofCoordinator(String id) throws IOException {
      List<Address> addresses = new ArrayList<>(super.ofCoordinator(id));
      HostPort session = addresses.get(1).bind();
      addresses.set(1, new Address(session, detour.to(session)));
      return addresses;
    }

    @Override
    public List<String> command(String id, Path cluster, List<String> command) {
      List<String> changed = new ArrayList<>(command);
      changed.set(changed.indexOf("-cp") + 1, classPath);
      return changed;
    }

    /**
     * A busy agent keeps its tasks. A killed one loses them at once, because its port is closed.
     */
    @Override
    public String patience() {
      return "agentLeaseMillis: " + lease.toMillis() + "\nraft: {electionTimeoutMillis: 1500}\n";
    }

    @Override
    public String agentSettings() {
      return agentSettings;
    }

    @Override
    public Map<String, String> environment(String id) {
      return environment;
    }
  }

  /** Returns the processes, with their logs and directories. */
  public LocalCluster processes() {
    return processes;
  }

  /** Returns the libraries of each job. */
  public List<Path> libraries() {
    return libraries;
  }

  /** Does the same as {@link #submit(String, FlinkProgram, Map)} without arguments. */
  public JobHandle submit(String name, FlinkProgram program) throws Exception {
    return submit(name, program, Map.of());
  }

  /**
   * Plans a program in this process and submits it, without waiting for it to run. Flink's settings
   * in the program decide about checkpoints and restarts, so enable checkpoints there.
   */
  public JobHandle submit(String name, FlinkProgram program, Map<String, String> arguments)
      throws Exception {
    return submit(submission(name, program, arguments, Restore.FRESH));
  }

  /** Submits a job, without waiting for it to run. */
  public JobHandle submit(JobSubmission submission) throws Exception {
    awaitLeader();
    return patient(JobHandle.submit(this::admin, submission));
  }

  /** Plans a program in this process, without a cluster. */
  public static Plan plan(FlinkProgram program, Map<String, String> arguments) {
    return program.plan(JobArguments.of(arguments));
  }

  /** Plans a program in this process, and returns a submission that may be sent many times. */
  public JobSubmission submission(
      String name, FlinkProgram program, Map<String, String> arguments, Restore from)
      throws IOException {
    Plan plan = plan(program, arguments);
    Path files = Files.createTempDirectory(processes.directory(), name);
    Path planFile = files.resolve("plan").resolve(PlanFile.RESOURCE);
    Files.createDirectories(planFile.getParent());
    Files.write(planFile, PlanFile.write(plan));
    List<Path> content = new ArrayList<>(ClassPaths.testClasses());
    content.add(files.resolve("plan"));
    Path jar = JobJar.pack(files.resolve("job.jar"), content);
    JobSubmission.Policy policy = JobSubmission.Policy.every(10_000);
    for (Map.Entry<String, Long> setting : plan.submission().policy().entrySet()) {
      policy = policy.with(setting.getKey(), setting.getValue());
    }
    return new JobSubmission(
        jar, FlinkJob.class.getName(), name, Map.of(), policy, from, libraries);
  }

  /** Runs {@code cairn flink sql} on a script that starts one job, and returns that job. */
  public JobHandle sql(String script, String... options) throws Exception {
    Path files = Files.createTempDirectory(processes.directory(), "sql");
    List<String> words = new ArrayList<>(List.of("flink", "sql"));
    words.add(Files.writeString(files.resolve("job.sql"), script).toString());
    words.add("--flink-home=" + ClassPaths.flinkHome(files.resolve("flink")));
    further.forEach(jar -> words.add("--library=" + jar));
    words.addAll(List.of(options));
    awaitLeader();
    String printed = cairn(words.toArray(String[]::new));
    Matcher submitted = Pattern.compile("job-(\\d+) \\S+ submitted").matcher(printed);
    if (!submitted.find()) {
      throw new AssertionError("the command has submitted no job: " + printed);
    }
    return job(Long.parseLong(submitted.group(1)));
  }

  /** Returns a job that has been submitted, by its number. */
  public JobHandle job(long id) {
    return patient(JobHandle.of(this::admin, id));
  }

  /** Returns the newest job with this name. */
  public JobHandle job(String name) {
    return patient(JobHandle.of(this::admin, name));
  }

  private static JobHandle patient(JobHandle job) {
    return job.within(BOUND).givingUpAfter(MOST_RESTARTS_IN_A_WAIT);
  }

  /** Runs a {@code cairn} command in this process. It must succeed. Returns what it has printed. */
  @CanIgnoreReturnValue
  public String cairn(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    if (all.stream().noneMatch(word -> word.startsWith("--coordinators"))) {
      all.add("--coordinators=" + coordinatorAddresses());
    }
    StringWriter printed = new StringWriter();
    CommandLine line = CairnMain.commandLine();
    line.setOut(new PrintWriter(printed, true));
    line.setErr(new PrintWriter(printed, true));
    int exit = line.execute(all.toArray(String[]::new));
    if (exit != 0) {
      throw new AssertionError("cairn " + all + " has ended with " + exit + ": " + printed);
    }
    return printed.toString();
  }

  /** Returns the value of the option {@code --coordinators}. */
  public String coordinatorAddresses() {
    return processes.adminAddresses().stream()
        .map(String::valueOf)
        .collect(Collectors.joining(","));
  }

  /** Returns a client that repeats a request while there is no leader. */
  public AdminClient admin() {
    return processes.admin().retryingFor(BOUND);
  }

  /** Waits until there is a leader, and returns its id. */
  @CanIgnoreReturnValue
  public String awaitLeader() throws Exception {
    return Leaders.await(BOUND, processes.admin(), processes.coordinators());
  }

  /** Kills the leader and starts it again. Returns when it is ready and a later term has begun. */
  public void killLeader() throws Exception {
    String leader = awaitLeader();
    long term = term();
    processes.kill(leader);
    restart(leader);
    await(() -> "a term after " + term + " has a leader", () -> term() > term);
  }

  private long term() throws InterruptedException {
    ClusterInfo.Leader leader = admin().cluster().leader();
    return leader == null ? 0 : leader.term();
  }

  /** Kills an agent of a running job, starts it again, and waits until a later attempt runs. */
  public void killAgent(JobHandle job, String agent) throws Exception {
    long before = job.awaitRunning().attempt();
    if (!job.agentsOf("").contains(agent)) {
      throw new AssertionError(
          agent + " has no task of " + job.name() + ", so a kill proves nothing");
    }
    processes.kill(agent);
    restart(agent);
    job.awaitAttemptAfter(before);
  }

  /** Starts a killed process again, and waits until it is ready. */
  public void restart(String id) throws Exception {
    processes.restart(id);
    await(() -> id + " is ready again", () -> processes.ready(id));
  }

  /** Polls a condition until it holds. An exception of the condition ends the wait. */
  public static void await(Supplier<String> what, Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + BOUND.toNanos();
    while (!condition.call()) {
      if (Thread.interrupted()) {
        throw new InterruptedException("while waiting until " + what.get());
      }
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("not within " + BOUND.toSeconds() + " s: " + what.get());
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  @Override
  public void close() throws IOException {
    processes.close();
  }
}
