package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.ValueState;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.Generator;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A job that counts the numbers of two shops, and writes each count to files. */
public final class TalliedShops implements Job {
  /** The shop of the even numbers. Its name would be markup if a page did not show it as text. */
  static final String MARKUP = "<b>berlin</b>";

  /** The shop of the odd numbers. Its task is busy most of the time. */
  static final String SLOW = "slow";

  /** The count of a shop after a number. */
  public record Tally(long number, String shop, long total) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    URI output = arguments.location("output");
    job.source("numbers", 1, Generator.numbers().ratePerSecond(200))
        .keyBy(number -> number % 2 == 0 ? MARKUP : SLOW, String.class)
        .mapWithState("count", 2, Long.class, TalliedShops::count, Tally.class)
        .map(tally -> tally.number() + " " + tally.total(), String.class)
        .sink("files", 1, () -> new TransactionalFileSink<>(output, line -> line));
  }

  private static Tally count(Long number, ValueState<Long> total) {
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(number % 200 == 1 ? 700 : 0);
    while (until - System.nanoTime() > 0) {
      LockSupport.parkNanos(until - System.nanoTime());
    }
    total.put(total.getOr(0L) + 1);
    return new Tally(number, number % 2 == 0 ? MARKUP : SLOW, total.getOr(0L));
  }
}
