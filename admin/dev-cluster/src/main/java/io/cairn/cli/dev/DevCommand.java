package io.cairn.cli.dev;

import io.cairn.admin.AdminException;
import io.cairn.cli.CliException;
import io.cairn.cli.demo.FlightDelaysJob;
import io.cairn.cli.demo.InputFile;
import io.cairn.coordinator.state.value.Pools;
import io.cairn.examples.flights.BadLinePolicy;
import io.cairn.examples.flights.FlightsCsv;
import io.cairn.examples.flights.FlightsCsvException;
import io.cairn.localcluster.ChildFailedException;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.StoreChoice;
import io.cairn.process.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code cairn dev}, which runs a local cluster with an example job until it is
 * interrupted.
 */
@Command(
    name = "dev",
    description = {
      "Run a local cluster with a job until Ctrl-C.",
      "",
      "Starts HDFS, three coordinators, two agents and the job flight-delays. Kill any of"
          + " the processes to see how the cluster recovers.",
      ""
    },
    footer = {"", "Examples:", "  cairn dev", "  cairn dev --store file --file cluster.json"},
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class DevCommand implements Callable<Integer> {
  /**
   * The number of times that the job reads its input. This keeps the job running for several weeks.
   */
  private static final int ENDLESS = 1_000_000;

  /** The maximum number of slots that an agent's configuration allows. */
  private static final int MAX_SLOTS = 1_024;

  /** The most agents of a pool. Each may take half a GiB of this machine's memory. */
  private static final int MAX_POOL_AGENTS = 16;

  private static final long LOOK_MILLIS = 200;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--store",
      paramLabel = "STORE",
      converter = StoreChoice.Converter.class,
      description = StoreChoice.OPTION)
  private StoreChoice store = StoreChoice.usual();

  @Option(names = "--input", paramLabel = "CSV", description = InputFile.OPTION)
  private @Nullable Path input;

  @Option(
      names = "--rate",
      paramLabel = "N",
      defaultValue = "2000",
      description = "Flights per second (default ${DEFAULT-VALUE}).")
  private int rate;

  @Option(
      names = "--slots",
      paramLabel = "N",
      defaultValue = "8",
      description =
          "The slots of each agent (default ${DEFAULT-VALUE}). A job survives"
              + " the loss of an agent only if it fits on the others of its pool.")
  private int slots;

  @Option(
      names = "--pool",
      paramLabel = "NAME[=AGENTS]",
      description = "Also start a pool, by default with one agent. May be repeated.")
  private List<String> pools = new ArrayList<>();

  @Option(names = "--no-job", description = "Start the cluster only.")
  private boolean noJob;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "Write the addresses and process ids to this file as JSON.")
  private @Nullable Path file;

  @Option(names = "--keep", description = "Keep the directory with logs, configurations and data.")
  private boolean keep;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (file != null && !InputFile.writable(file)) {
      throw new CliException(ExitCode.USAGE, "--file: " + file + " cannot be written");
    }
    if (rate < 1) {
      throw new CliException(ExitCode.USAGE, "--rate should be at least 1, but is " + rate);
    }
    ClusterPlan plan = plan();
    Path csv = InputFile.find(input);
    try {
      var unused = FlightsCsv.check(csv, BadLinePolicy.FAIL);
    } catch (FlightsCsvException e) {
      throw new CliException(ExitCode.USAGE, "--input: " + e.getMessage(), e);
    }
    PrintWriter out = spec.commandLine().getOut();

    try (LocalCluster cluster = LocalCluster.create(plan, out::println)) {
      return serve(cluster, plan, csv, out);
    }
  }

  /** Returns the plan of the cluster that the options describe. */
  ClusterPlan plan() {
    if (slots < 1 || slots > MAX_SLOTS) {
      throw new CliException(
          ExitCode.USAGE, "--slots should be 1 to " + MAX_SLOTS + ", but is " + slots);
    }
    ClusterPlan small = ClusterPlan.small("cairn-dev", store.made(), keep);
    ClusterPlan plan = small.withAgents(small.agents(), slots, small.agentJvm());
    for (String pool : pools) {
      plan = withPool(plan, pool);
    }
    return store.of(plan);
  }

  private static ClusterPlan withPool(ClusterPlan plan, String option) {
    String[] parts = option.split("=", 2);
    String count = parts.length == 1 ? "1" : parts[1];
    int agents = count.matches("[0-9]{1,9}") ? Integer.parseInt(count) : 0;
    if (agents < 1 || agents > MAX_POOL_AGENTS) {
      throw new CliException(
          ExitCode.USAGE,
          "--pool %s: a pool should have 1 to %d agents".formatted(option, MAX_POOL_AGENTS));
    }
    if (parts[0].isEmpty()) {
      throw new CliException(ExitCode.USAGE, "--pool needs a name, as in --pool payments=2");
    }
    int first = plan.agents().size() + 1;
    List<String> ids = IntStream.range(first, first + agents).mapToObj(i -> "a" + i).toList();
    try {
      return plan.withPool(Pools.checked(parts[0]), ids);
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCode.USAGE, "--pool: " + e.getMessage(), e);
    }
  }

  private int serve(LocalCluster cluster, ClusterPlan plan, Path csv, PrintWriter out)
      throws IOException, InterruptedException {
    try {
      cluster.start();
      if (!noJob) {
        Map<String, String> arguments =
            Map.of("repeat", String.valueOf(ENDLESS), "ratePerSecond", String.valueOf(rate));
        FlightDelaysJob.submit(cluster, arguments, csv);
      }
      ClusterSummary card = new ClusterSummary(cluster, plan.pools(), !noJob);
      if (file != null) {
        write(file, card.json());
      }
      card.lines().forEach(out::println);
      out.flush();
      watch(cluster, card, out);
      return ExitCode.OK;
    } catch (ChildFailedException | AdminException e) {
      if (cluster.interrupted()) {
        return ExitCode.FAILED; // The JVM is already exiting with the signal's exit code.
      }
      throw CliException.inLines(ExitCode.FAILED, String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Prints a message whenever a process of the cluster ends, so that a user who killed the process
   * sees the effect. This method never returns normally.
   */
  private static void watch(LocalCluster cluster, ClusterSummary card, PrintWriter out)
      throws InterruptedException {
    Set<String> printed = new HashSet<>();
    while (true) {
      for (String name : cluster.dead()) {
        // After a signal, this command ends the processes itself, and deletes their files.
        if (!cluster.interrupted() && printed.add(name)) {
          card.ended(name).lines().forEach(out::println);
          out.flush();
        }
      }
      Thread.sleep(LOOK_MILLIS);
    }
  }

  /** Writes the file atomically, so that a script that waits for it never reads half of it. */
  private static void write(Path file, String json) throws IOException {
    Path part = file.resolveSibling(file.getFileName() + ".part");
    Files.writeString(part, json);
    Files.move(part, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
