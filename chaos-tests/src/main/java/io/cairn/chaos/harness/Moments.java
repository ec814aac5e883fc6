package io.cairn.chaos.harness;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.chaos.cluster.ChaosCluster;
import io.cairn.chaos.cluster.Gates;
import io.cairn.chaos.nemesis.BlastRadius;
import io.cairn.chaos.nemesis.InjectionFailed;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.process.failpoint.Failpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Brings the cluster to the moment at which a fault is to be injected. There are three kinds of
 * moment:
 *
 * <ul>
 *   <li>The moment {@code time} comes after a random delay.
 *   <li>The moment {@code acks} comes when a checkpoint has only some of its acks, and an agent is
 *       about to send another one.
 *   <li>Every other moment is named after a failpoint, which is a marked place in Cairn's code. The
 *       moment comes when an agent or the leader reaches that place.
 * </ul>
 *
 * <p>For the last two kinds, the process stops at that place and waits until the caller opens the
 * {@link Gates}. This class is not thread-safe.
 */
final class Moments {
  static final String TIME = "time";
  static final String ACKS = "acks";

  private static final Duration BOUND = Duration.ofSeconds(60);
  private static final int LONGEST_WAIT_MILLIS = 2_000;

  private final ChaosCluster cluster;

  Moments(ChaosCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the names of all moments. */
  static List<String> names() {
    List<String> names = new ArrayList<>(List.of(TIME, ACKS));
    Gates.OF_AGENTS.forEach(gate -> names.add(gate.kebab()));
    Gates.OF_LEADERS.forEach(gate -> names.add(gate.kebab()));
    return names;
  }

  /**
   * Picks a random moment for a fault. Half of the picks are {@code acks}. The leader's failpoints
   * are picked only for a fault that affects nothing but coordinators. Frequent checkpoints have no
   * metadata file, so they pass only the last of these.
   */
  static String drawn(BlastRadius blastRadius, boolean frequent, Random random) {
    if (random.nextInt(2) == 0) {
      return ACKS;
    }
    List<String> fit = new ArrayList<>(List.of(TIME));
    Gates.OF_AGENTS.forEach(gate -> fit.add(gate.kebab()));
    if (blastRadius == BlastRadius.COORDINATORS) {
      (frequent ? List.of(Failpoint.DURING_DELETION) : Gates.OF_LEADERS)
          .forEach(gate -> fit.add(gate.kebab()));
    }
    return fit.get(random.nextInt(fit.size()));
  }

  /**
   * Waits for the moment and returns a description of it.
   *
   * @throws InjectionFailed if the moment does not come within a minute
   */
  String reach(String moment, List<JobHandle> jobs, Random random) throws Exception {
    try {
      if (moment.equals(TIME) || jobs.isEmpty()) {
        int millis = random.nextInt(LONGEST_WAIT_MILLIS);
        // There is no condition to wait for: the moment is simply the end of this random delay.
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
        return "after " + millis + " ms";
      }
      JobHandle job = jobs.get(random.nextInt(jobs.size()));
      if (moment.equals(ACKS)) {
        return someAcks(job, random);
      }
      Failpoint gate = Failpoint.valueOf(moment.toUpperCase(Locale.ROOT).replace('-', '_'));
      return Gates.OF_LEADERS.contains(gate) ? leaderAt(gate) : agentAt(job, gate, random);
    } catch (AssertionError e) {
      cluster.gates().openAll();
      throw new InjectionFailed("the moment did not come: " + e.getMessage());
    }
  }

  private String leaderAt(Failpoint gate) throws Exception {
    long before = leaderArrivals(gate);
    cluster.gates().closeForLeader(gate);
    Await.until(BOUND, () -> leaderArrivals(gate) > before, () -> "a leader at " + gate.kebab());
    return "the leader at " + gate.kebab();
  }

  private long leaderArrivals(Failpoint gate) throws java.io.IOException {
    long sum = 0;
    for (String coordinator : cluster.everCoordinators()) {
      sum += cluster.gates().arrivals(coordinator, gate);
    }
    return sum;
  }

  private String agentAt(JobHandle job, Failpoint gate, Random random) throws Exception {
    List<String> agents = agentsOf(job);
    String agent = agents.get(random.nextInt(agents.size()));
    long before = cluster.gates().arrivals(agent, gate);
    cluster.gates().close(agent, gate);
    Await.until(
        BOUND,
        () -> cluster.gates().arrivals(agent, gate) > before,
        () -> agent + " at " + gate.kebab());
    return agent + " at " + gate.kebab();
  }

  /**
   * Makes one of the job's agents wait just before it sends an ack. Then waits until the checkpoint
   * has a randomly chosen number of acks from the tasks on the other agents.
   */
  private String someAcks(JobHandle job, Random random) throws Exception {
    List<String> agents = agentsOf(job);
    String agent = agents.get(random.nextInt(agents.size()));
    int others = tasksElsewhere(job, agent);
    int wanted = others == 0 ? 0 : 1 + random.nextInt(others);
    long before = cluster.gates().arrivals(agent, Failpoint.BEFORE_ACK);
    cluster.gates().close(agent, Failpoint.BEFORE_ACK);
    Await.until(
        BOUND,
        () -> cluster.gates().arrivals(agent, Failpoint.BEFORE_ACK) > before,
        () -> agent + " at before-ack");
    CheckpointInfo newest =
        job.within(BOUND)
            .awaitNewestCheckpoint(
                "has " + wanted + " acks",
                one ->
                    one.state().equals("EXECUTING")
                        && one.acks() >= wanted
                        && one.acks() < one.taskCount());
    return "EXECUTING of checkpoint %d of %s with %d of %d acks, %s at before-ack"
        .formatted(newest.id(), job.name(), newest.acks(), newest.taskCount(), agent);
  }

  private static List<String> agentsOf(JobHandle job) {
    return List.copyOf(
        Await.value(
            BOUND, () -> job.agentsOf(""), agents -> !agents.isEmpty(), "tasks of " + job.name()));
  }

  private static int tasksElsewhere(JobHandle job, String agent) throws InterruptedException {
    return (int)
        job.info().placement().stream().filter(task -> !task.agent().equals(agent)).count();
  }
}
