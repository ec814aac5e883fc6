package io.cairn.cli.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.terminal.Words;
import io.cairn.examples.flights.DemoSignals;
import io.cairn.localcluster.LocalCluster;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * A fault that the demo injects. It kills an agent in the middle of a checkpoint, and measures how
 * the job recovers.
 */
final class AgentKill implements Fault {
  private enum Phase {
    WAITING,
    KILLED,
    RESTARTED,
    DONE
  }

  /**
   * The delay before the agent is restarted. It imitates the time that an administrator or an init
   * system needs to react.
   */
  private static final long DOWN_MILLIS = 1_500;

  private final LocalCluster cluster;
  private final Random random;
  private final int tasks;
  private final Consumer<String> say;
  private final DemoSignals signals;
  private String victim = "";
  private Optional<Moment> moment = Optional.empty();
  private Phase phase = Phase.WAITING;
  private long killedAt;
  private long killedAttempt;
  private long checkpointId;
  private int acksBefore;
  private long runningAgainMillis = -1;
  private long restoredFrom;
  private int tasksRestarted;

  AgentKill(
      LocalCluster cluster, DemoSignals signals, Random random, int tasks, Consumer<String> say) {
    this.cluster = cluster;
    this.random = random;
    this.tasks = tasks;
    this.say = say;
    this.signals = signals;
  }

  @Override
  public void tick(RunFacts facts) throws IOException {
    switch (phase) {
      case WAITING -> {
        Optional<CheckpointFacts> checkpoint = moment(facts).in(facts);
        if (checkpoint.isPresent()) {
          kill(facts, checkpoint.get());
          moment(facts).release();
        }
      }
      case KILLED -> {
        if (System.currentTimeMillis() - killedAt >= DOWN_MILLIS) {
          say.accept("starting " + victim + " again");
          cluster.restart(victim);
          phase = Phase.RESTARTED;
        }
      }
      case RESTARTED -> watch(facts);
      case DONE -> {}
    }
  }

  /** Returns the moment of the kill, which is chosen when this fault's turn has come. */
  private Moment moment(RunFacts facts) {
    if (moment.isEmpty()) {
      moment = Optional.of(Moment.choose(signals, random, facts.completed(), tasks));
    }
    return moment.get();
  }

  @Override
  public String awaited(RunFacts facts) {
    if (phase == Phase.WAITING) {
      return moment(facts).awaited(facts);
    }
    return runningAgainMillis < 0
        ? "the job runs again after the kill of " + victim
        : victim + " is back";
  }

  private void kill(RunFacts facts, CheckpointFacts checkpoint) {
    // The kill of an agent without tasks would restart nothing.
    List<String> working = Audit.agentsOf(facts.events(), facts.attempt());
    victim = working.get(random.nextInt(working.size()));
    killedAttempt = facts.attempt();
    checkpointId = checkpoint.id();
    acksBefore = checkpoint.confirmed().size();
    killedAt = System.currentTimeMillis();
    cluster.kill(victim);
    phase = Phase.KILLED;
    say.accept(
        "SIGKILL agent "
            + victim
            + " in mid-checkpoint "
            + checkpointId
            + ": "
            + checkpoint.acks()
            + " of "
            + checkpoint.tasks()
            + " acks are in");
  }

  private void watch(RunFacts facts) {
    boolean again = facts.attempt() > killedAttempt && facts.jobState().equals("RUNNING");
    if (again && runningAgainMillis < 0) {
      measure(facts);
    }
    if (runningAgainMillis >= 0 && cluster.ready(victim)) {
      phase = Phase.DONE;
      say.accept(victim + " is back");
    }
  }

  private void measure(RunFacts facts) {
    runningAgainMillis = facts.jobStateSince() - killedAt;
    restoredFrom = Audit.restoredFrom(facts.events(), facts.attempt());
    tasksRestarted = Audit.tasksStarted(facts.events(), killedAt, facts.jobStateSince());
    say.accept(
        "the job runs again, attempt "
            + facts.attempt()
            + " from checkpoint "
            + restoredFrom
            + ", "
            + Words.millis(runningAgainMillis)
            + " after the kill");
  }

  @Override
  public boolean done() {
    return phase == Phase.DONE;
  }

  @Override
  public String down() {
    return phase == Phase.KILLED || phase == Phase.RESTARTED ? victim : "";
  }

  @Override
  public Optional<String> failure() {
    return Optional.empty(); // The job runs again, and the verdict judges its output.
  }

  @Override
  public String name() {
    return "agentKill";
  }

  @Override
  public void report(ObjectNode metrics) {
    metrics.put("killed", victim);
    metrics.put("checkpointId", checkpointId);
    metrics.put("acksBefore", acksBefore);
    metrics.put("runningAgainMillis", runningAgainMillis);
    metrics.put("restoredFrom", restoredFrom);
    metrics.put("tasksRestarted", tasksRestarted);
  }
}
