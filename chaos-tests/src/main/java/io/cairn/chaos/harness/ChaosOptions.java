package io.cairn.chaos.harness;

import io.cairn.chaos.cluster.ChaosClusterPlan;
import io.cairn.chaos.cluster.Prerequisites;
import io.cairn.chaos.cluster.StoreKind;
import io.cairn.chaos.gray.GrayOptions;
import io.cairn.chaos.nemesis.Need;
import io.cairn.chaos.nemesis.Nemeses;
import io.cairn.chaos.nemesis.OpenFileDeletion;
import io.cairn.chaos.operations.OperationsRun;
import io.cairn.chaos.workload.Workloads;
import io.cairn.coordinator.state.rules.checkpoints.FrequentCheckpoints;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * The options of a chaos run, as parsed from the command line. A run consists of rounds, each of
 * which injects a fault and waits for the cluster to recover. A suite is a predefined selection of
 * faults and workloads. This record is immutable.
 *
 * @param nemeses the names of the faults. A name may be followed by {@code @MOMENT}, which says
 *     when to inject the fault.
 * @param minutes the time after which no further round starts, or 0 for no limit
 * @param rounds the number of rounds, or 0 for no limit
 * @param inContainers whether the cluster's processes run in containers
 * @param intervalMillis the checkpoint interval of each job
 * @param standbyCopies the number of standby copies that each job gets
 * @param store the kind of blob store
 * @param lossEvery every so many rounds, everything but the store is lost; 0 for never
 * @param json the file for the JSON summary, or empty for none
 * @param report the file for the HTML report, or empty for none
 * @param keep the directory for the processes' logs and event histories
 * @param leftOut the faults that the suite {@code full} skips in this run, with the reasons
 */
public record ChaosOptions(
    List<String> nemeses,
    List<String> workloads,
    double minutes,
    int rounds,
    long seed,
    int coordinators,
    int agents,
    boolean inContainers,
    long intervalMillis,
    int standbyCopies,
    StoreKind store,
    int lossEvery,
    String json,
    String report,
    Path keep,
    List<String> leftOut) {

  static final String USAGE =
      """
      Usage: bin/chaos [options]

        --suite short|full|servers|hdfs|operations|gray
                             short (the default) injects six faults and takes a minute or two.
                             full injects every fault of the cluster, with HDFS as the store.
                             servers injects kills and faults of Kafka and PostgreSQL, and runs
                             the workload kafka-windows.
                             hdfs injects faults of an HDFS with two NameNodes and three DataNodes.
                             operations sends random commands and signals to a cluster with too
                             few slots. It takes only --minutes, --rounds, --seed and --keep.
                             gray makes members sick, and heals them only after new output. It
                             takes those four options, --nemesis, and the next two.
        --hold-minutes M     how long a gray fault of all members lasts; default 1
        --exclusions lift|wait
                             lift (the default) ends most exclusions of healed agents by command
        --nemesis A,B+C,…    faults to inject, in random order; B+C injects both at once;
                             A@MOMENT injects A at that moment
        --workload W,…       workloads, which all run at the same time
        --minutes M          start no further round after M minutes
        --rounds N           the number of rounds
        --seed N             repeats the random choices of another run
        --coordinators N     3 (the default) or 5
        --agents N           default 3
        --backend processes|containers
                             processes (the default) runs the cluster on the loopback address.
                             containers runs it in its own Docker network, with the image that
                             deploy/docker/build makes.
        --interval MILLIS    each job's checkpoint interval; default 1000
        --standby-copies 0|1 whether other agents keep copies of each job's state; default 0
        --store hdfs|s3|file the blob store; the default is hdfs for --suite full without
                             containers and for the faults of --suite hdfs, and file otherwise
        --loss-every N       in every Nth round, all coordinators and agents lose their disks,
                             and a new cluster restores the jobs from the store
        --json FILE          writes a summary as JSON
        --report FILE.html   writes a report with a timeline
        --keep DIR           the directory for logs and histories;
                             default chaos-tests/target/chaos/SEED

      The exit code is 1 if an invariant was violated or a fault never took effect.
      """;

  private static final List<String> SHORT_NEMESES =
      List.of(
          "kill-leader@acks",
          "kill-follower@acks",
          "pause-leader@acks",
          "transfer-storm@acks",
          "kill-agent@acks",
          "kill-all-coordinators@acks");
  private static final List<String> SHORT_WORKLOADS = List.of("bank", "sequence", "registers");
  private static final List<String> RESTORABLE =
      List.of("bank", "sequence", "sink", "parts", "slow");
  private static final List<String> MIXES =
      List.of("kill-leader+kill-agent", "kill-all-coordinators+kill-all-agents");
  private static final List<String> KILLS_BESIDE_SERVERS =
      List.of(
          "kill-leader",
          "kill-agent",
          "kill-all-agents",
          "postgres-down+kill-agent",
          "kafka-unreachable+kill-leader");
  private static final List<String> KILLS_BESIDE_HDFS =
      List.of(
          "datanode-freezes+kill-all-agents",
          "datanode-slow+kill-leader",
          "local-state-truncation",
          "namenode-failover+kill-agent");

  private static final int SEEDS = 1_000_000;

  /** Makes immutable copies of the lists. */
  public ChaosOptions {
    nemeses = List.copyOf(nemeses);
    leftOut = List.copyOf(leftOut);
    workloads = List.copyOf(workloads);
  }

  /**
   * Parses a command line.
   *
   * @throws IllegalArgumentException if it is invalid; the message is one line for the user
   */
  public static ChaosOptions parse(List<String> arguments) {
    Arguments given = new Arguments(arguments);
    String suite = given.text("--suite", "short");
    if (!Set.of("short", "full", "servers", "hdfs").contains(suite)) {
      throw new IllegalArgumentException(
          "--suite is short, full, servers, hdfs, operations or gray, not '" + suite + "'");
    }
    boolean full = suite.equals("full");
    boolean inContainers = given.isSecond("--backend", "processes", "containers");
    long intervalMillis = given.number("--interval", 1_000);
    List<String> nemeses = given.list("--nemesis", nemesesOf(suite, intervalMillis));
    boolean wantsHdfs = (full && !inContainers) || needsOf(nemeses).contains(Need.HDFS_PAIR);
    StoreKind store = storeOf(given.text("--store", wantsHdfs ? "hdfs" : "file"), inContainers);
    List<String> leftOut = new ArrayList<>();
    if (nemeses.isEmpty()) {
      nemeses = everything(new Prerequisites(inContainers, store == StoreKind.HDFS), leftOut);
    }
    nemeses.forEach(each -> check(each));
    boolean ofServers = needsOf(nemeses).contains(Need.SERVERS);
    List<String> workloads = given.list("--workload", workloadsOf(suite, ofServers));
    checkWorkloads(workloads, ofServers);
    long seed = seed(given);
    double minutes = given.decimal("--minutes", 0);
    int rounds = (int) given.number("--rounds", minutes > 0 ? 0 : nemeses.size());
    int coordinators = (int) given.number("--coordinators", 3);
    if (coordinators != 3 && coordinators != 5) {
      throw new IllegalArgumentException("--coordinators must be 3 or 5, not " + coordinators);
    }
    ChaosOptions options =
        new ChaosOptions(
            nemeses,
            workloads,
            minutes,
            rounds,
            seed,
            coordinators,
            (int) given.number("--agents", 3),
            inContainers,
            intervalMillis,
            given.isSecond("--standby-copies", "0", "1") ? 1 : 0,
            store,
            lossEvery(given, workloads),
            given.text("--json", ""),
            given.text("--report", ""),
            keep(given, seed),
            leftOut);
    given.requireAllRead();
    return options;
  }

  /** Returns whether a command line asks for the suite {@code operations}. */
  static boolean namesOperations(List<String> arguments) {
    return new Arguments(arguments).text("--suite", "").equals("operations");
  }

  /**
   * Parses a command line of the suite {@code operations}, which has its own cluster and jobs.
   *
   * @throws IllegalArgumentException if it is invalid; the message is one line for the user
   */
  static OperationsRun.Options parseOperations(List<String> arguments) {
    Arguments given = new Arguments(arguments);
    var unused = given.text("--suite", "");
    long seed = seed(given);
    double minutes = given.decimal("--minutes", 0);
    int rounds = (int) given.number("--rounds", minutes > 0 ? 0 : 1);
    if (!(minutes >= 0) || rounds < 0 || (minutes == 0 && rounds == 0)) {
      throw new IllegalArgumentException("--minutes or --rounds must be above 0");
    }
    var options = new OperationsRun.Options(seed, minutes, rounds, keep(given, seed));
    given.requireAllRead();
    return options;
  }

  /** Returns whether a command line asks for the suite {@code gray}. */
  static boolean namesGray(List<String> arguments) {
    return new Arguments(arguments).text("--suite", "").equals("gray");
  }

  /**
   * Parses a command line of the suite {@code gray}, which has its own faults and jobs.
   *
   * @throws IllegalArgumentException if it is invalid; the message is one line for the user
   */
  static GrayOptions parseGray(List<String> arguments) {
    Arguments given = new Arguments(arguments);
    var unused = given.text("--suite", "");
    long seed = seed(given);
    var options =
        new GrayOptions(
            given.list("--nemesis", List.of()),
            given.decimal("--minutes", 0),
            (int) given.number("--rounds", 0),
            given.decimal("--hold-minutes", 1),
            !given.isSecond("--exclusions", "lift", "wait"),
            seed,
            keep(given, seed));
    given.requireAllRead();
    return options;
  }

  private static StoreKind storeOf(String name, boolean inContainers) {
    if (!Set.of("file", "hdfs", "s3").contains(name)) {
      throw new IllegalArgumentException("--store is file, hdfs or s3, not '" + name + "'");
    }
    if (inContainers && name.equals("s3")) {
      throw new IllegalArgumentException("containers have no S3; use --backend processes");
    }
    return StoreKind.valueOf(name.toUpperCase(Locale.ROOT));
  }

  private static int lossEvery(Arguments given, List<String> workloads) {
    int every = (int) given.number("--loss-every", 0);
    if (every < 0 || (every > 0 && !RESTORABLE.containsAll(workloads))) {
      throw new IllegalArgumentException(
          "--loss-every needs a number above 0, and only the workloads " + RESTORABLE);
    }
    return every;
  }

  private static long seed(Arguments given) {
    return given.number("--seed", 1 + ThreadLocalRandom.current().nextInt(SEEDS));
  }

  private static Path keep(Arguments given, long seed) {
    return Path.of(given.text("--keep", "chaos-tests/target/chaos/" + seed));
  }

  /**
   * Returns a suite's faults. For the suite {@code full} it returns an empty list, because the
   * faults of that suite depend on what the machine supports.
   */
  private static List<String> nemesesOf(String suite, long intervalMillis) {
    if (suite.equals("hdfs")) {
      Stream<String> failovers = Moments.names().stream().map(at -> "namenode-failover@" + at);
      return Stream.of(
              failovers,
              Prerequisites.faultsOf(Need.HDFS_PAIR).stream(),
              KILLS_BESIDE_HDFS.stream())
          .flatMap(each -> each)
          .filter(
              each ->
                  intervalMillis <= FrequentCheckpoints.MAX_INTERVAL_MILLIS
                      || !each.equals(OpenFileDeletion.NAME))
          .toList();
    }
    if (!suite.equals("servers")) {
      return suite.equals("full") ? List.of() : SHORT_NEMESES;
    }
    List<String> all = new ArrayList<>(Prerequisites.faultsOf(Need.SERVERS));
    all.addAll(KILLS_BESIDE_SERVERS);
    return all;
  }

  private static List<String> workloadsOf(String suite, boolean ofServers) {
    if (ofServers || suite.equals("servers")) {
      return List.of(Workloads.KAFKA_WINDOWS);
    }
    if (suite.equals("hdfs")) {
      return List.of("bank", "sequence"); // The registers do not use the store.
    }
    return suite.equals("full")
        ? Workloads.NAMES.stream().filter(name -> !name.equals(Workloads.KAFKA_WINDOWS)).toList()
        : SHORT_WORKLOADS;
  }

  private static void checkWorkloads(List<String> workloads, boolean ofServers) {
    for (String each : workloads) {
      if (!Workloads.NAMES.contains(each)) {
        throw new IllegalArgumentException(
            "no workload '" + each + "'; there are " + Workloads.NAMES);
      }
    }
    if (ofServers && !workloads.contains(Workloads.KAFKA_WINDOWS)) {
      throw new IllegalArgumentException(
          "faults of Kafka and PostgreSQL need the workload " + Workloads.KAFKA_WINDOWS);
    }
  }

  private static Set<Need> needsOf(List<String> nemeses) {
    Set<Need> needs = EnumSet.noneOf(Need.class);
    nemeses.forEach(each -> needs.addAll(Nemeses.all().named(each.split("@", 2)[0]).needs()));
    return needs;
  }

  /**
   * Returns every fault that this machine supports, except those that have a suite of their own.
   * The result also has some combinations of two faults. Adds the skipped faults to {@code
   * leftOut}.
   */
  private static List<String> everything(Prerequisites prerequisites, List<String> leftOut) {
    List<String> all = new ArrayList<>(Nemeses.all().names());
    for (Need need : Need.values()) {
      (need == Need.SERVERS || need == Need.HDFS_PAIR
              ? Optional.of("they are in --suite " + (need == Need.SERVERS ? "servers" : "hdfs"))
              : prerequisites.reason(need))
          .ifPresent(
              why -> {
                all.removeAll(Prerequisites.faultsOf(need));
                leftOut.add(String.join(", ", Prerequisites.faultsOf(need)) + ": " + why);
              });
    }
    all.addAll(MIXES);
    return all;
  }

  private static void check(String nemesis) {
    String[] parts = nemesis.split("@", 2);
    var unused = Nemeses.all().named(parts[0]);
    if (parts.length == 2 && !Moments.names().contains(parts[1])) {
      throw new IllegalArgumentException(
          "no moment '" + parts[1] + "'; there are " + Moments.names());
    }
  }

  /** Returns the plan of the cluster with which the run starts. */
  ChaosClusterPlan clusterPlan() {
    Set<Need> needs = needsOf(nemeses);
    if (workloads.contains(Workloads.KAFKA_WINDOWS)) {
      needs.add(Need.SERVERS);
    }
    return new ChaosClusterPlan(coordinators, agents, inContainers, store, needs, seed);
  }

  /** Returns the command line that repeats this run. */
  public String command() {
    StringBuilder line = new StringBuilder("bin/chaos");
    line.append(" --nemesis ").append(String.join(",", nemeses));
    line.append(" --workload ").append(String.join(",", workloads));
    if (minutes > 0) {
      line.append(" --minutes ").append(minutes);
    }
    if (rounds > 0) {
      line.append(" --rounds ").append(rounds);
    }
    line.append(" --coordinators ").append(coordinators);
    line.append(" --agents ").append(agents).append(" --interval ").append(intervalMillis);
    line.append(standbyCopies > 0 ? " --standby-copies " + standbyCopies : "");
    line.append(inContainers ? " --backend containers" : "");
    line.append(" --store ").append(store.name().toLowerCase(Locale.ROOT));
    line.append(lossEvery > 0 ? " --loss-every " + lossEvery : "");
    return line.append(" --seed ").append(seed).toString();
  }
}
