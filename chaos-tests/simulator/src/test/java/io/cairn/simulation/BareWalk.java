package io.cairn.simulation;

import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.bare.BarrierKind;
import io.cairn.testing.SteppedJob;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/**
 * Runs the bare operators of {@link SplitCounts} in shipped tasks with real state. The tasks take
 * their turns in a random order and stall. Checkpoints complete or are aborted, and the job fails,
 * is rescaled, stops with a savepoint and is drained. Whenever the sinks confirm the job's end,
 * exactly the input before the last barrier must be committed.
 */
public final class BareWalk {
  private static final int STEPS = 50;

  /** A healthy job reaches any goal in far fewer rounds. */
  private static final int MOST_ROUNDS = 20_000;

  private static final int[] PADDINGS = {0, 300, 2_000};

  private final Random random;
  private final CommittedCounts output = new CommittedCounts();
  private final int padding;
  private SteppedJob job;

  /** The running periodic checkpoint, or 0 if there is none. */
  private long running;

  private int stalled = -1;
  private boolean draining;

  private BareWalk(long seed) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.padding = PADDINGS[random.nextInt(PADDINGS.length)];
  }

  /** Returns what went wrong with the first failing seed, or null if none fails. */
  static String firstFailure(long from, long count) {
    return LongStream.range(from, from + count)
        .parallel()
        .mapToObj(BareWalk::failure)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static String failure(long seed) {
    try {
      new BareWalk(seed).run();
      return null;
    } catch (Exception | AssertionError e) {
      return seed + ": " + e;
    }
  }

  /** For a bug to plant: the senders always count as finished. */
  public static boolean yes(Object inputs, long checkpointId) {
    return true;
  }

  private JobDefinition definition() {
    return JobDefinition.of(
        new SplitCounts(1 + random.nextInt(3), padding, arguments -> output), JobArguments.none());
  }

  private void run() throws Exception {
    try (SteppedJob started = SteppedJob.start(definition())) {
      job = started;
      for (int step = 0; step < STEPS; step++) {
        switch (random.nextInt(32)) {
          case 0 -> fail();
          case 1 -> rescale();
          case 2 -> stopAndResume();
          case 3 -> abort();
          case 4, 5 -> stalled = random.nextInt(12);
          case 6, 7, 8, 9, 10, 11, 12 -> checkpoint();
          default -> job.work(random, chain -> chain == stalled);
        }
      }
      end();
    }
  }

  private void fail() throws Exception {
    running = 0;
    job.fail();
    if (draining) {
      job.drain();
    }
  }

  private void abort() {
    running = 0;
    job.abortCheckpoint();
  }

  private void checkpoint() throws Exception {
    if (running == 0) {
      running = job.beginCheckpoint(BarrierKind.CONTINUE);
      return;
    }
    if (random.nextBoolean()) {
      until("checkpoint " + running, job::hasAllSnapshots);
    }
    if (job.hasAllSnapshots()) {
      running = 0;
      job.completeCheckpoint();
    }
  }

  /** Takes and completes a checkpoint of a kind, after some attempts that are aborted. */
  private long cut(BarrierKind kind) throws Exception {
    abort();
    long id = job.beginCheckpoint(kind);
    while (random.nextInt(4) == 0) {
      workALittle();
      abort();
      workALittle();
      id = job.beginCheckpoint(kind);
    }
    until("checkpoint " + id, job::hasAllSnapshots);
    job.completeCheckpoint();
    return id;
  }

  private void rescale() throws Exception {
    var unused = cut(BarrierKind.SUSPEND);
    workALittle();
    job.restart(definition());
  }

  private void stopAndResume() throws Exception {
    long id = cut(BarrierKind.SUSPEND);
    while (random.nextInt(3) == 0) {
      workALittle();
      fail();
      job.drain(); // That is how the coordinators say that the job has stopped.
    }
    until("the end at savepoint " + id, () -> job.hasCommitted(id));
    output.checkUpTo(id);
    job.restart(definition());
  }

  private void end() throws Exception {
    draining = random.nextInt(4) == 0;
    if (draining) {
      job.drain();
    }
    until("the end of the input", job::isExhausted);
    long id = cut(BarrierKind.END_OF_INPUT);
    while (random.nextInt(3) == 0) {
      workALittle();
      fail();
      until("the end of the restored input", job::isExhausted);
      id = cut(BarrierKind.END_OF_INPUT);
    }
    long last = id;
    until("the end at checkpoint " + last, () -> job.hasCommitted(last));
    output.checkUpTo(last);
    output.checkTotals();
    if (!draining) {
      output.checkWhole();
    }
  }

  private void workALittle() throws Exception {
    for (int rounds = random.nextInt(4); rounds > 0; rounds--) {
      job.work(random);
    }
  }

  private void until(String goal, BooleanSupplier reached) throws Exception {
    for (int round = 0; !reached.getAsBoolean(); round++) {
      Violation.unless(round < MOST_ROUNDS, "the job is stuck before %s", goal);
      job.work(random);
    }
  }
}
