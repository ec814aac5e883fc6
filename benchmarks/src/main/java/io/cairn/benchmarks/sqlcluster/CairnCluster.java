package io.cairn.benchmarks.sqlcluster;

import io.cairn.admin.answer.JobInfo;
import io.cairn.api.Job;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.process.HostPort;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three coordinators and some agents, which run one job that the commands of a user submit. */
public final class CairnCluster implements SqlEngine {
  /** The checkout that the benchmark runs in. */
  public static final Path HOME = Path.of(System.getProperty("cairn.home", "."));

  /** The heap of each agent of {@link #startOn}. */
  public static final int HEAP_MIB = 2_048;

  /** The memory for the state of each such agent. */
  public static final int STATE_MIB = 512;

  static final String JOB = "measured";

  /** Matches the jars of the module {@code flink-sql} that a Flink job needs on Cairn. */
  private static final Pattern FOR_JOBS =
      Pattern.compile(
          "(flink-(?!statebackend|dstl|rpc-akka|shaded-zoo)|kafka-clients|zstd-jni|jackson-"
              + "|scala-(?!compiler)|kryo"
              + "|minlog|reflectasm|objenesis|javassist|snappy|lz4|icu4j"
              + "|postgresql|openlineage"
              + "|snakeyaml-engine|commons-|cairn-flink-nexmark|cairn-examples).*");

  private static final Pattern PAUSES =
      Pattern.compile("cairn_checkpoint_pause_seconds_bucket.le=.([^\"]+).. (\\d+)");

  private final LocalCluster processes;
  private final Path launcher;
  private final Path flinkHome;
  private SortedMap<Double, Long> pausesOfWarmUp = new TreeMap<>();

  private CairnCluster(LocalCluster processes, Path launcher) throws IOException {
    this.launcher = launcher;
    this.processes = processes;
    this.flinkHome = Files.createDirectory(processes.directory().resolve("flink"));
    Path module = HOME.resolve("benchmarks/flink-sql/target");
    var unused =
        JobJar.pack(flinkHome.resolve("functions.jar"), List.of(module.resolve("classes")));
    try (Stream<Path> jars = Files.list(module.resolve("lib"))) {
      for (Path jar : jars.toList()) {
        String name = String.valueOf(jar.getFileName());
        if (FOR_JOBS.matcher(name).matches()) {
          Files.createSymbolicLink(flinkHome.resolve(name), jar);
        }
      }
    }
  }

  static CairnCluster start(int agents, int slots, Memory memory)
      throws IOException, InterruptedException {
    return start(HOME, agents, slots, memory);
  }

  /** Starts the processes of a checkout, or of an unpacked release archive. */
  static CairnCluster start(Path home, int agents, int slots, Memory memory)
      throws IOException, InterruptedException {
    return start(home, plan(agents, slots, memory), memory, Map.of(), LocalCluster::start);
  }

  /**
   * Starts a cluster on an existing store.
   *
   * @param home a checkout, or an unpacked release archive
   * @param hadoop the properties of Hadoop's client
   * @param environment further variables for all processes
   */
  public static CairnCluster startOn(
      Path home,
      String store,
      Map<String, String> hadoop,
      Map<String, String> environment,
      int agents)
      throws IOException, InterruptedException {
    Memory memory = new Memory(HEAP_MIB, STATE_MIB);
    return start(
        home,
        plan(agents, agents == 1 ? 4 : 2, memory),
        memory,
        environment,
        processes -> {
          processes.useHadoopSettings(hadoop);
          processes.startOn(store);
        });
  }

  /** Returns the options of an agent's JVM, so that a peer can get the same. */
  public static List<String> jvm(int heapMebibytes) {
    return new Memory(heapMebibytes, 0).jvm();
  }

  private static ClusterPlan plan(int agents, int slots, Memory memory) {
    List<String> ids = IntStream.rangeClosed(1, agents).mapToObj(number -> "a" + number).toList();
    return ClusterPlan.small("cairn-bench", ClusterPlan.Store.FILE, false)
        .withAgents(ids, slots, memory.jvm());
  }

  private interface Start {
    void of(LocalCluster processes) throws IOException, InterruptedException;
  }

  private static CairnCluster start(
      Path home, ClusterPlan plan, Memory memory, Map<String, String> environment, Start start)
      throws IOException, InterruptedException {
    Path launcher = home.resolve("bin/cairn");
    LocalCluster processes =
        LocalCluster.create(plan, new Zones(memory, launcher, environment), step -> {});
    try {
      start.of(processes);
      return new CairnCluster(processes, launcher);
    } catch (IOException | InterruptedException | RuntimeException e) {
      processes.close();
      throw e;
    }
  }

  /** Gives each agent an address, and so a zone, of its own. */
  private static final class Zones extends Loopback {
    private final Memory memory;
    private final Path launcher;
    private final Map<String, String> environment;

    Zones(Memory memory, Path launcher, Map<String, String> environment) {
      this.launcher = launcher;
      this.memory = memory;
      this.environment = environment;
    }

    @Override
    public Map<String, String> environment(String id) {
      return environment;
    }

    @Override
    public Address ofAgent(String id) {
      HostPort address = new HostPort("127.0.0." + id.substring(1), 0);
      return new Address(address, address);
    }

    @Override
    public String agentSettings() {
      return "state: {memoryBytes: %d}\n".formatted((long) memory.stateMebibytes() << 20);
    }

    /** Starts a process through the launcher, whose options for Java are a part of the product. */
    @Override
    public List<String> command(String id, Path cluster, List<String> direct) {
      int classPath = direct.indexOf("-cp");
      String options = "CAIRN_JAVA_OPTS=" + String.join(" ", direct.subList(1, classPath));
      List<String> command = new ArrayList<>(List.of("env", options, launcher.toString()));
      command.addAll(direct.subList(classPath + 3, direct.size()));
      return command;
    }
  }

  LocalCluster processes() {
    return processes;
  }

  @Override
  public void submit(String script) throws IOException, InterruptedException {
    Path sql = Files.writeString(processes.directory().resolve("job.sql"), script);
    cairn("flink", "sql", sql.toString(), "--name=" + JOB, "-p=2", "--flink-home=" + flinkHome);
  }

  /** Submits a program of the module {@code flink-sql}. */
  public void run(String main, List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("flink", "run", "-d", "--name=" + JOB));
    command.addAll(List.of("--flink-home=" + flinkHome, "-c", main));
    command.add(flinkHome.resolve("functions.jar").toString());
    command.addAll(arguments);
    cairn(command.toArray(String[]::new));
  }

  /** Submits a script through a job file, or upgrades the job to it. */
  void apply(String script) throws IOException, InterruptedException {
    Path sql = Files.writeString(processes.directory().resolve("job.sql"), script);
    String yaml =
        "name: %s\nsql: %s\nparallelism: 2\nflink: {home: %s}\n".formatted(JOB, sql, flinkHome);
    Path file = Files.writeString(processes.directory().resolve("job.yaml"), yaml);
    cairn("job", "apply", "-f", file.toString());
  }

  private void cairn(String... arguments) throws IOException, InterruptedException {
    String coordinators =
        processes.adminAddresses().stream().map(String::valueOf).collect(Collectors.joining(","));
    var unused =
        Launch.of(arguments)
            .through(List.of(launcher.toString()))
            .with(Map.of("CAIRN_COORDINATORS", coordinators))
            // Hashing Flink's jars takes much longer without the optimizing compiler.
            .with(Map.of("CAIRN_JAVA_OPTS", "-XX:TieredStopAtLevel=4"))
            .without("FLINK_HOME")
            .run(BOUND)
            .requireSuccess();
  }

  /** Submits a job of Cairn's own API, in a jar with all that lies beside the packed classes. */
  public void run(Class<? extends Job> code, Map<String, String> arguments, Class<?>... packed)
      throws IOException, InterruptedException {
    Path jar = JobJar.withLibraries(processes.directory().resolve("own.jar"), packed);
    var unused =
        JobHandle.submit(
            processes,
            new JobSubmission(
                jar, code.getName(), JOB, arguments, JobSubmission.Policy.every(1_000)));
  }

  /** Returns the job that was submitted. */
  public JobHandle job() {
    return JobHandle.of(() -> processes.admin().retryingFor(BOUND), JOB).within(BOUND);
  }

  @Override
  public List<Long> pids() {
    List<String> ids = new ArrayList<>(processes.agents());
    ids.addAll(processes.coordinators());
    return ids.stream().map(id -> processes.child(id).pid()).toList();
  }

  @Override
  public List<Checkpoint> checkpoints() throws IOException, InterruptedException {
    JobHandle job = job();
    JobInfo info = job.info();
    if (info.attempt() > 1 || (info.hasEnded() && !hasFinished())) {
      throw new IOException("the job has failed on Cairn: " + info.reason());
    }
    return job.checkpoints().stream()
        .filter(one -> one.flink() != null && one.flink().status().equals("COMPLETED"))
        .map(
            one ->
                new Checkpoint(
                    one.id(),
                    one.requestedAt(),
                    one.durationMillis(),
                    one.uploadedBytes(),
                    one.stateBytes(),
                    one.overtakenBytes()))
        .toList();
  }

  @Override
  public boolean hasFinished() throws IOException, InterruptedException {
    return job().info().state().equals("FINISHED");
  }

  @Override
  public void endWarmUp() throws IOException {
    pausesOfWarmUp = allPauses();
  }

  @Override
  public SortedMap<Double, Long> pauses() throws IOException {
    SortedMap<Double, Long> pauses = allPauses();
    pausesOfWarmUp.forEach((millis, count) -> pauses.merge(millis, -count, Long::sum));
    return pauses;
  }

  private SortedMap<Double, Long> allPauses() throws IOException {
    String ready = processes.child(processes.agents().get(0)).readyLine().orElseThrow();
    URI page = URI.create(ready.replaceFirst(".* metrics=(\\S+).*", "http://$1/metrics"));
    try (InputStream in = page.toURL().openStream()) {
      SortedMap<Double, Long> counts = new TreeMap<>();
      for (Matcher bucket = PAUSES.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8));
          bucket.find(); ) {
        counts.put(
            1e3 * Double.parseDouble(bucket.group(1).replace("Inf", "Infinity")),
            Long.valueOf(bucket.group(2)));
      }
      return counts;
    }
  }

  @Override
  public void close() throws IOException {
    processes.pids().keySet().forEach(processes::kill);
    processes.close();
  }
}
