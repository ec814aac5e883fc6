package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.generator.GeneratorSource;
import java.util.Queue;
import java.util.TimeZone;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/** A job with a habit that is harmless only in a process of its own. */
public final class CarelessJob implements Job {
  private static final Queue<byte[]> CACHE = new ConcurrentLinkedQueue<>();

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    String habit = arguments.text("habit");
    job.source(
            "input",
            1,
            () -> new GeneratorSource<Long>(number -> number, 0, 100),
            Serializers.longs())
        .process("careless", 1, () -> new Careless(habit), Serializers.longs());
  }

  private static final class Careless implements Operator<Long, Long> {
    private final String habit;

    Careless(String habit) {
      this.habit = habit;
    }

    @Override
    public void process(Long record, Output<Long> out) {
      for (int i = 0; habit.equals("leak") && i < 500; i++) {
        CACHE.add(new byte[1_000]);
      }
    }

    @Override
    public void close() {
      if (habit.equals("untidy")) {
        TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Chatham"));
        new Thread(Careless::waitForEver, "refresher").start();
      } else if (habit.equals("stuck")) {
        waitForEver();
      }
    }

    private static void waitForEver() {
      new Semaphore(0).acquireUninterruptibly();
    }
  }
}
