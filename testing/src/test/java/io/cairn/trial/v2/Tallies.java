package io.cairn.trial.v2;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.util.Optional;

/** The version of a job that adds a component to its state. */
public final class Tallies implements Job {
  record Tally(long count, Optional<Long> last) {}

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    job.source("numbers", 1, () -> new GeneratorSource<Long>(number -> number, 100, 0), Long.class)
        .keyBy(number -> number % 4, Long.class)
        .mapWithState(
            "tallies",
            Tally.class,
            (number, tally) -> {
              long count = tally.get() == null ? 0 : tally.get().count();
              tally.put(new Tally(count + 1, Optional.of(number)));
              boolean own =
                  Thread.currentThread()
                      .getContextClassLoader()
                      .equals(getClass().getClassLoader());
              return "version 2, own loader " + own + ": " + number + " is " + count;
            },
            String.class)
        .sink(
            "lines", () -> new TransactionalFileSink<>(arguments.location("output"), line -> line));
  }
}
