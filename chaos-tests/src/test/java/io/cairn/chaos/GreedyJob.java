package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Takes a mebibyte of the agent's heap for each record, or a thread, and gives nothing back. */
public final class GreedyJob implements Job {
  static final String WANTS_THREADS = "threads";

  /**
   * Starting a thread waits until that thread runs. On a busy machine, a single thread would need a
   * minute to start thousands, so each record's thread starts further ones.
   */
  private static final int THREADS_PER_RECORD = 20;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    boolean threads = arguments.bool(WANTS_THREADS, false);
    job.source(
            "input",
            1,
            () ->
                new GeneratorSource<Long>(
                    number -> number, 0, threads ? 2_000 / THREADS_PER_RECORD : 200),
            Serializers.longs())
        .process("greedy", 1, () -> new Greedy(threads), Serializers.longs());
  }

  private static final class Greedy implements Operator<Long, Long> {
    private final boolean threads;
    private final List<byte[]> taken = new ArrayList<>();

    Greedy(boolean threads) {
      this.threads = threads;
    }

    @Override
    public void process(Long record, Output<Long> out) {
      if (threads) {
        new Thread(Greedy::startMore).start();
      } else {
        taken.add(new byte[1 << 20]);
      }
    }

    private static void startMore() {
      for (int started = 1; started < THREADS_PER_RECORD; started++) {
        new Thread(Greedy::sleep).start();
      }
      sleep();
    }

    private static void sleep() {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
