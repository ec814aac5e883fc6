package io.cairn.demo.flink;

import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.DemoSurroundings;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code bin/cairn demo flink}. The engines run in turn, so that each has the machine to
 * itself.
 */
@Command(
    name = "cairn demo flink",
    description = {
      "Compare what the loss of the leader costs a SQL job on Flink and on Cairn.",
      "",
      "Runs the job on a Flink cluster with ZooKeeper and a standby JobManager, and then on a Cairn"
          + " cluster. Each leader is killed in the middle of a checkpoint. The exit code is 0"
          + " only if both runs commit the same, complete output.",
      ""
    },
    mixinStandardHelpOptions = true)
public final class FlinkDemo implements Callable<Integer> {
  private static final String ROW = "%-36s%12s%12s%n";

  /**
   * Flink's timeouts in seconds. The first is about the shortest with which a living leader keeps
   * its session on an idle machine. If a busy machine disturbs the run, the next one is tried.
   */
  private static final List<Integer> TIMEOUTS = List.of(3, 12, 40);

  private final long startNanos = System.nanoTime();
  private int flinkTimeoutSeconds;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--flink-defaults",
      description = "Leave Flink's timeouts at their defaults instead of shortening them to 3 s.")
  private boolean flinkDefaults;

  @Option(names = "--keep", description = "Keep the directory with logs and all output.")
  private boolean keep;

  /** Runs the demo. The option {@code --help} lists the arguments. */
  public static void main(String[] args) {
    CommandLine line = new CommandLine(new FlinkDemo());
    line.setExecutionExceptionHandler(
        (failure, command, parsed) -> {
          command.getErr().println("cairn: " + failure.getMessage());
          return ExitCode.FAILED;
        });
    System.exit(line.execute(args));
  }

  @Override
  public Integer call() throws Exception {
    ClusterPlan plan = ClusterPlan.small("cairn-demo-flink", ClusterPlan.Store.FILE, keep);
    try (LocalCluster cluster = LocalCluster.create(plan, new DemoSurroundings(), step -> {})) {
      Path directory = cluster.directory();
      if (keep) {
        say("everything is kept in " + directory);
      }
      Jars jars = Jars.find(directory);
      Failover flink = onFlink(directory, jars);
      say("Cairn: starting 3 coordinators and 2 agents");
      Failover cairn =
          Failover.measure(
              new CairnEngine(cluster, jars),
              DemoJob.create(directory.resolve("cairn"), orders()),
              step -> say("Cairn: " + step));
      return report(flink, cairn);
    }
  }

  /** Returns the size of the input. Flink's tasks read on until they miss their leader. */
  private long orders() {
    return flinkDefaults ? 70_000 : 20_000;
  }

  private Failover onFlink(Path directory, Jars jars) throws Exception {
    Iterator<Integer> timeouts = (flinkDefaults ? List.of(0) : TIMEOUTS).iterator();
    for (int run = 1; ; run++) {
      flinkTimeoutSeconds = timeouts.next();
      DemoJob job =
          DemoJob.create(directory.resolve(run == 1 ? "flink" : "flink-" + run), orders());
      say("Flink: starting ZooKeeper, 2 JobManagers and 2 TaskManagers");
      try (FlinkEngine engine = new FlinkEngine(job.directory(), jars, flinkTimeoutSeconds)) {
        return Failover.measure(engine, job, step -> say("Flink: " + step));
      } catch (DisturbedException e) {
        if (!timeouts.hasNext()) {
          throw e;
        }
        say("Flink: " + e.getMessage());
        say("Flink: timeouts of " + flinkTimeoutSeconds + " s may be too short; starting over");
      }
    }
  }

  private int report(Failover flink, Failover cairn) {
    PrintWriter out = spec.commandLine().getOut();
    BiConsumer<String, Function<Failover, String>> row =
        (label, cell) -> out.printf(ROW, label, cell.apply(flink), cell.apply(cairn));
    out.println();
    out.printf(ROW, "After the leader was killed", "Flink", "Cairn");
    row.accept(
        "  the checkpoint in progress", run -> run.checkpointCompleted() ? "completed" : "lost");
    row.accept("  restarts of source tasks", run -> count(run.restartedTasks()));
    row.accept("  orders processed again", run -> count(run.repeatedOrders()));
    row.accept(
        "  time until new output",
        run -> String.format(Locale.ROOT, "%.1f s", run.untilNewOutput().toMillis() / 1e3));
    row.accept(
        "  orders in the output, of " + count(orders()), run -> count(run.committedOrders()));
    out.println();
    if (!flinkDefaults) {
      out.println(
          "Flink's timeouts were shortened to "
              + flinkTimeoutSeconds
              + " s. --flink-defaults leaves them alone.");
    }
    boolean exact = cairn.committedOrders() == orders() && cairn.output().equals(flink.output());
    out.println(
        exact
            ? "VERDICT: exact. Both runs committed the same "
                + count(cairn.output().size())
                + " rows"
            : "VERDICT: the outputs differ or are incomplete; --keep keeps them");
    out.flush();
    return exact ? ExitCode.OK : ExitCode.FAILED;
  }

  private static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  private void say(String line) {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    spec.commandLine().getOut().printf(Locale.ROOT, "%5.1fs  %s%n", seconds, line).flush();
  }
}
