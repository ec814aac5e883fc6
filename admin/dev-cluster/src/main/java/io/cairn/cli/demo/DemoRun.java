package io.cairn.cli.demo;

import io.cairn.examples.flights.DemoSignals;
import io.cairn.localcluster.ChildFailedException;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.StepTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * One run of the demo on a cluster that is already started. It submits the job, follows the events
 * that the cluster's processes log, and injects the faults one after another. Only then does it let
 * the job's input end. The run is over when the job has ended. One thread does all of this.
 */
final class DemoRun {
  /** The job has a source, two keyed operators and a sink, each with parallelism 2. */
  static final int TASKS = 8;

  private static final long POLL_MILLIS = 5;
  private static final long STATUS_NANOS = 150_000_000L;

  /** The limit for a step that takes a few seconds. {@link StepTimeout} stretches it under load. */
  private static final Duration STEP_BOUND = Duration.ofSeconds(90);

  /** The last step gets one more second for this many flights. The job reads far more in one. */
  private static final long FLIGHTS_PER_SECOND = 5_000;

  private final DemoSignals signals;
  private final DemoSettings settings;
  private final LocalCluster cluster;
  private final Narrator narrator;
  private final StatusBlock block;
  private final ClusterHistory history;
  private final RunFacts facts = new RunFacts();
  private final List<Fault> faults = new ArrayList<>();
  private final Set<Long> printed = new HashSet<>();
  private long ratePerSecond;
  private long nextStatus = System.nanoTime();

  DemoRun(DemoSettings settings, LocalCluster cluster, Narrator narrator, StatusBlock block)
      throws IOException {
    this.settings = settings;
    this.cluster = cluster;
    this.narrator = narrator;
    this.block = block;
    this.history = new ClusterHistory(cluster);
    this.signals = new DemoSignals(Files.createDirectory(cluster.directory().resolve("signals")));
    Random random = new Random(settings.seed());
    if (settings.kill().leader()) {
      faults.add(new LeaderKill(cluster, signals, random, TASKS, narrator::say));
    }
    if (settings.kill().agent()) {
      faults.add(new AgentKill(cluster, signals, random, TASKS, narrator::say));
    }
  }

  /**
   * Runs until the job has ended.
   *
   * @param startNanos when the cluster began to start
   * @throws DemoFailedException if the job fails, or a step does not happen
   * @throws ChildFailedException if a process ends unexpectedly
   */
  void run(long startNanos) throws IOException, InterruptedException {
    ratePerSecond = settings.ratePerSecond(secondsSince(startNanos));
    Map<String, String> arguments = new LinkedHashMap<>();
    arguments.put("repeat", String.valueOf(settings.repeat()));
    arguments.put("ratePerSecond", String.valueOf(ratePerSecond));
    arguments.put("onBrokenLine", settings.skipBroken() ? "skip" : "fail");
    arguments.put("signals", signals.directory().toString());
    FlightDelaysJob.submit(cluster, arguments, settings.input());
    narrator.say(
        "submitted flight-delays: "
            + TASKS
            + " tasks, "
            + ratePerSecond
            + " flights/s, a checkpoint every 2 s");
    for (Fault fault : faults) {
      while (!fault.done()) {
        String next = fault.awaited(facts);
        await(
            next,
            STEP_BOUND,
            () -> {
              fault.tick(facts);
              return fault.done() || !fault.awaited(facts).equals(next);
            });
      }
    }
    await(
        settings.seconds() + " s have passed",
        STEP_BOUND.plusSeconds(settings.seconds()),
        () -> secondsSince(startNanos) >= settings.seconds());
    signals.letInputEnd();
    narrator.say("the job now reads the rest of its input at full speed");
    await(
        "the job has finished",
        STEP_BOUND.plusSeconds(settings.flights() * settings.repeat() / FLIGHTS_PER_SECOND),
        () -> facts.jobState().equals("FINISHED"));
    narrator.status(block.lines(facts, down()));
    narrator.say("the job is FINISHED");
  }

  private static long secondsSince(long nanos) {
    return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos);
  }

  /** A step of the demo. */
  private interface Step {
    boolean hasHappened() throws IOException;
  }

  /** Follows the cluster until a step has happened. */
  private void await(String what, Duration bound, Step step)
      throws IOException, InterruptedException {
    StepTimeout timeout = new StepTimeout(bound);
    for (follow(); !step.hasHappened(); follow()) {
      if (facts.jobEnded() || timeout.hasExpired()) {
        throw new DemoFailedException(
            "waited %d s in vain until %s; %s"
                .formatted(timeout.elapsedSeconds(), what, facts.described() + describedDown()));
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private String describedDown() {
    return cluster.described(List.copyOf(down()));
  }

  private void follow() throws IOException {
    facts.take(history.poll());
    for (CheckpointFacts checkpoint : facts.checkpoints().values()) {
      if (checkpoint.decided() && printed.add(checkpoint.id())) {
        narrator.say(CheckpointLine.of(checkpoint));
      }
    }
    Set<String> down = down();
    List<String> dead = new ArrayList<>(cluster.dead());
    dead.removeAll(down);
    if (!dead.isEmpty()) {
      String name = dead.get(0);
      throw new ChildFailedException(
          name + " ended unexpectedly; the end of its log:", cluster.lastWords(name));
    }
    if (System.nanoTime() - nextStatus >= 0) {
      narrator.status(block.lines(facts, down));
      nextStatus = System.nanoTime() + STATUS_NANOS;
    }
  }

  private Set<String> down() {
    Set<String> down = new HashSet<>();
    faults.forEach(fault -> down.add(fault.down()));
    down.remove("");
    return down;
  }

  /** Returns the rate that the sources were configured with, in flights per second. */
  long ratePerSecond() {
    return ratePerSecond;
  }

  RunFacts facts() {
    return facts;
  }

  List<Fault> faults() {
    return List.copyOf(faults);
  }
}
