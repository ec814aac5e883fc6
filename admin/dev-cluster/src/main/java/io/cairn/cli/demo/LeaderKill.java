package io.cairn.cli.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.cli.terminal.Words;
import io.cairn.examples.flights.DemoSignals;
import io.cairn.localcluster.LocalCluster;
import java.io.IOException;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;

/**
 * A fault that the demo injects. It kills the leader of the coordinators in the middle of a
 * checkpoint, and checks that the same checkpoint completes under the new leader.
 */
final class LeaderKill implements Fault {
  private enum Phase {
    WAITING,
    KILLED,
    RESTARTING,
    DONE
  }

  /**
   * The maximum number of kills in one run. A kill is repeated if it hit a follower, because an
   * overloaded cluster had just elected another leader.
   */
  private static final int MAX_KILLS = 5;

  private final DemoSignals signals;
  private final LocalCluster cluster;
  private final Random random;
  private final int tasks;
  private final Consumer<String> say;
  private Moment moment;
  private Phase phase = Phase.WAITING;
  private int kills;
  private boolean again;
  private String victim = "";
  private long killedTerm;
  private long killedAt;
  private long checkpointId;
  private int acksBefore;
  private long newLeaderMillis = -1;
  private long completedMillis = -1;
  private int acksRepeated;
  private int tasksRestarted;
  private boolean completedSameId;
  private String newLeader = "";

  LeaderKill(
      LocalCluster cluster, DemoSignals signals, Random random, int tasks, Consumer<String> say) {
    this.cluster = cluster;
    this.signals = signals;
    this.random = random;
    this.tasks = tasks;
    this.say = say;
    this.moment = Moment.choose(signals, random, 1, tasks);
  }

  @Override
  public void tick(RunFacts facts) throws IOException {
    switch (phase) {
      case WAITING -> {
        Optional<CheckpointFacts> checkpoint = moment.in(facts);
        if (checkpoint.isPresent()) {
          kill(facts, checkpoint.get());
          moment.release();
        }
      }
      case KILLED -> watch(facts);
      case RESTARTING -> {
        if (cluster.ready(victim)) {
          say.accept(victim + " is back");
          phase = again ? Phase.WAITING : Phase.DONE;
        }
      }
      case DONE -> {}
    }
  }

  @Override
  public String awaited(RunFacts facts) {
    return switch (phase) {
      case WAITING -> moment.awaited(facts);
      case KILLED ->
          newLeaderMillis < 0
              ? "a new leader follows " + victim
              : "checkpoint " + checkpointId + " completes under the new leader";
      case RESTARTING, DONE -> victim + " is back";
    };
  }

  private void kill(RunFacts facts, CheckpointFacts checkpoint) {
    victim = facts.leader();
    killedTerm = facts.term();
    checkpointId = checkpoint.id();
    killedAt = System.currentTimeMillis();
    cluster.kill(victim);
    kills++;
    newLeaderMillis = -1;
    phase = Phase.KILLED;
    say.accept(
        "SIGKILL leader "
            + victim
            + " (term "
            + killedTerm
            + ") in mid-checkpoint "
            + checkpointId
            + ": "
            + checkpoint.acks()
            + " of "
            + checkpoint.tasks()
            + " acks are in");
  }

  private void watch(RunFacts facts) {
    if (newLeaderMillis < 0 && facts.term() > killedTerm) {
      if (facts.leaderSince() < killedAt) {
        repeat(facts);
        return;
      }
      newLeader = facts.leader();
      newLeaderMillis = facts.leaderSince() - killedAt;
      say.accept(
          newLeader
              + " leads (term "
              + facts.term()
              + "), "
              + Words.millis(newLeaderMillis)
              + " after the kill");
    }
    CheckpointFacts checkpoint = facts.checkpoints().get(checkpointId);
    if (checkpoint == null || !checkpoint.decided() || newLeaderMillis < 0) {
      return;
    }
    cluster.restart(victim);
    phase = Phase.RESTARTING;
    again = false;
    measure(facts, checkpoint);
  }

  private void repeat(RunFacts facts) {
    if (kills == MAX_KILLS) {
      throw new DemoFailedException(
          "the leader changed by itself just before each of " + MAX_KILLS + " kills");
    }
    say.accept(facts.leader() + " had just been elected before the kill; killing again");
    cluster.restart(victim);
    phase = Phase.RESTARTING;
    moment = Moment.choose(signals, random, facts.completed(), tasks);
    again = true;
  }

  private void measure(RunFacts facts, CheckpointFacts checkpoint) {
    completedSameId = checkpoint.completed() && checkpoint.decidedTerm() > killedTerm;
    completedMillis = checkpoint.decidedAt() - killedAt;
    acksBefore = Audit.confirmedBy(checkpoint, killedAt).size();
    acksRepeated = Audit.acksRepeated(facts.events(), checkpoint, killedAt);
    tasksRestarted = Audit.tasksStarted(facts.events(), killedAt, checkpoint.decidedAt());
    say.accept(
        "checkpoint "
            + checkpointId
            + " is "
            + (checkpoint.completed() ? "COMPLETED" : "ABORTED: " + checkpoint.reason())
            + " under the same id, "
            + Words.millis(completedMillis)
            + " after the kill");
    say.accept(
        Words.count(acksBefore, "ack")
            + " confirmed before the kill were kept, "
            + acksRepeated
            + " asked for again");
    say.accept(Words.count(tasksRestarted, "task") + " restarted");
  }

  @Override
  public boolean done() {
    return phase == Phase.DONE;
  }

  @Override
  public String down() {
    return phase == Phase.KILLED || phase == Phase.RESTARTING ? victim : "";
  }

  @Override
  public Optional<String> failure() {
    if (!completedSameId) {
      return Optional.of("checkpoint " + checkpointId + " did not complete under a new leader");
    }
    if (acksBefore == 0) {
      return Optional.of("no ack was confirmed before the leader was killed");
    }
    if (acksRepeated > 0 || tasksRestarted > 0) {
      return Optional.of(
          "the kill of the leader made "
              + Words.count(acksRepeated, "ack")
              + " repeat and "
              + Words.count(tasksRestarted, "task")
              + " restart");
    }
    return Optional.empty();
  }

  @Override
  public String name() {
    return "leaderKill";
  }

  @Override
  public void report(ObjectNode metrics) {
    metrics.put("killed", victim);
    metrics.put("term", killedTerm);
    metrics.put("checkpointId", checkpointId);
    metrics.put("acksBefore", acksBefore);
    metrics.put("acksRepeated", acksRepeated);
    metrics.put("completedSameId", completedSameId);
    metrics.put("newLeader", newLeader);
    metrics.put("newLeaderMillis", newLeaderMillis);
    metrics.put("completedMillis", completedMillis);
    metrics.put("tasksRestarted", tasksRestarted);
    metrics.put("kills", kills);
  }
}
