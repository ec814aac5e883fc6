package io.cairn.benchmarks.ageing;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.Generator;
import java.net.URI;

/**
 * The smallest useful job. It writes the numbers below the argument {@code count} to files in the
 * directory {@code output}. With a count of 0, it never ends and writes nothing, so it only takes
 * checkpoints.
 */
public final class NumbersJob implements Job {
  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    long count = arguments.integer("count", 0, Integer.MAX_VALUE, 0);
    URI output = arguments.location("output");
    job.source("numbers", Generator.numbers().count(count).ratePerSecond(count == 0 ? 1 : 0))
        .filter(number -> number < count)
        .sink("files", () -> new TransactionalFileSink<Long>(output, number -> number.toString()));
  }
}
