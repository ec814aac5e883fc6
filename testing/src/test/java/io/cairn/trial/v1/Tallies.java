package io.cairn.trial.v1;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;

/** The released version of a job. A test packs it into a jar under the names of the next one. */
public final class Tallies implements Job {
  record Tally(long count) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    job.source("numbers", 1, () -> new GeneratorSource<Long>(number -> number, 100, 0), Long.class)
        .keyBy(number -> number % 4, Long.class)
        .mapWithState(
            "tallies",
            Tally.class,
            (number, tally) -> {
              long count = tally.get() == null ? 0 : tally.get().count();
              tally.put(new Tally(count + 1));
              boolean own =
                  Thread.currentThread()
                      .getContextClassLoader()
                      .equals(getClass().getClassLoader());
              return "version 1, own loader " + own + ": " + number + " is " + count;
            },
            String.class)
        .sink(
            "lines", () -> new TransactionalFileSink<>(arguments.location("output"), line -> line));
  }
}
