package io.cairn.chaos.cluster;

import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.failpoint.Failpoint;
import io.cairn.process.failpoint.FailpointPlan;
import io.cairn.process.history.LineTail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes coordinators and agents wait at failpoints, which are named places in Cairn's code. A gate
 * is a file that belongs to one failpoint. While the file is missing, the gate is closed, and a
 * thread that reaches the failpoint is held there. Each agent has its own gates. All coordinators
 * share one set of gates, because only the leader reaches the coordinators' failpoints. This class
 * is not thread-safe.
 *
 * <p>Gates let a test kill a process at an exact moment, such as when a checkpoint has only some of
 * its acks. A kill at a random time would rarely hit that moment, and the test could not tell
 * whether it did. If the intended moment never comes, the chaos run fails.
 */
public final class Gates {
  /** The failpoints at which an agent can be held. */
  public static final List<Failpoint> OF_AGENTS =
      List.of(
          Failpoint.AFTER_BARRIER,
          Failpoint.AFTER_LOCAL,
          Failpoint.DURING_UPLOAD,
          Failpoint.BEFORE_ACK,
          Failpoint.BEFORE_SINK_COMMIT,
          Failpoint.AFTER_SINK_COMMIT);

  /**
   * The failpoints at which the leader can be held. All of them are on threads that access the blob
   * store, not on Raft's threads, so a held leader keeps its leadership.
   */
  public static final List<Failpoint> OF_LEADERS =
      List.of(
          Failpoint.BEFORE_PENDING,
          Failpoint.BETWEEN_PENDING_AND_COMMIT,
          Failpoint.AFTER_COMPLETED_BEFORE_RENAME,
          Failpoint.AFTER_RENAME,
          Failpoint.DURING_DELETION);

  private static final String COORDINATORS = "coordinators";

  private final Path directory;
  private final List<Failpoint> ofAgents;
  private final Map<String, Arrivals> arrivals = new HashMap<>();
  private List<String> agents = List.of();

  private @Nullable LocalCluster cluster;
  private Optional<String> held = Optional.empty();

  /**
   * Prepares gates at these failpoints of each agent.
   *
   * @param directory the directory for the gates' files
   */
  public Gates(Path directory, List<Failpoint> ofAgents) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.ofAgents = ofAgents;
  }

  /** Opens the gates of a plan's agents, and returns a plan in which the agents use them. */
  public ClusterPlan addTo(ClusterPlan plan) throws IOException {
    agents = plan.agents();
    openAll();
    return plan.withAgentOption("-D" + FailpointPlan.PROPERTY + "=" + plan(ofAgents, "{agent}"));
  }

  /** Says in which cluster's logs the {@link #arrivals} are counted. */
  public void watch(LocalCluster processes) {
    cluster = processes;
  }

  /**
   * Adds open gates at {@link #OF_LEADERS}. Until {@link #remove} is called, every coordinator that
   * this JVM starts uses them.
   */
  void addToCoordinators() throws IOException {

    openAll();
    System.setProperty(FailpointPlan.PROPERTY, plan(OF_LEADERS, COORDINATORS));
  }

  void remove() throws IOException {
    System.clearProperty(FailpointPlan.PROPERTY);
    openAll();
  }

  private String plan(List<Failpoint> places, String who) {
    return places.stream()
        .map(gate -> gate.kebab() + ":hold=" + directory.resolve(who + "-" + gate.kebab()))
        .collect(Collectors.joining(","));
  }

  /** Holds every thread of an agent that reaches the failpoint from now on. */
  public void close(String agent, Failpoint gate) throws IOException {
    held = Optional.of(agent);
    Files.deleteIfExists(file(agent, gate));
  }

  public void closeForLeader(Failpoint gate) throws IOException {
    Files.deleteIfExists(file(COORDINATORS, gate));
  }

  public void openAll() throws IOException {
    held = Optional.empty();
    for (Failpoint gate : OF_LEADERS) {
      open(COORDINATORS, gate);
    }
    for (String agent : agents) {
      for (Failpoint gate : ofAgents) {
        open(agent, gate);
      }
    }
  }

  /**
   * Returns the agent whose gate was closed most recently, or empty if the agents' gates are all
   * open.
   */
  Optional<String> held() {
    return held;
  }

  /** Releases the threads that wait at a gate, and lets later ones pass. */
  public void open(String who, Failpoint gate) throws IOException {
    if (!Files.exists(file(who, gate))) {
      Files.createFile(file(who, gate));
    }
  }

  /**
   * Returns how often a process has reached a failpoint, whether the gate was open or closed. The
   * count includes arrivals before a restart.
   */
  public long arrivals(String process, Failpoint gate) throws IOException {
    Arrivals of = arrivals.computeIfAbsent(process, p -> new Arrivals(log(p)));
    of.read();
    return of.counts.getOrDefault(gate.kebab(), 0L);
  }

  private Path log(String process) {
    return Objects.requireNonNull(cluster, "call watch first").log(process);
  }

  /**
   * Counts the arrivals in one process's log. Each read continues where the previous one stopped.
   */
  private static final class Arrivals {
    private static final Pattern LINE = Pattern.compile("failpoint ([a-z-]+) hit");

    private final Map<String, Long> counts = new HashMap<>();
    private final LineTail log;

    Arrivals(Path log) {
      this.log = new LineTail(log);
    }

    void read() throws IOException {
      for (String text : log.poll()) {
        Matcher line = LINE.matcher(text);
        if (line.lookingAt()) {
          counts.merge(String.valueOf(line.group(1)), 1L, Long::sum);
        }
      }
    }
  }

  private Path file(String who, Failpoint gate) {
    return directory.resolve(who + "-" + gate.kebab());
  }
}
