package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.files.TransactionalFileSink;
import io.cairn.api.generator.GeneratorSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The job {@code numbers -> check -> results}. While the file {@code snapshot} is in a directory,
 * each snapshot of {@code check} fails. While {@code record} is there, each record throws an
 * exception with the words of a store's outage.
 */
public final class ThrowingJob implements Job {
  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    String directory = arguments.text("faults");
    job.source("numbers", 1, () -> new GeneratorSource<>(n -> n, 0, 50), Serializers.longs())
        .process("check", 1, () -> new Check(directory), Serializers.longs())
        .sink(
            "results",
            1,
            () ->
                new TransactionalFileSink<Long>(
                    Path.of(directory, "out").toUri(), String::valueOf));
  }

  private static final class Check implements Operator<Long, Long> {
    private final String directory;

    Check(String directory) {
      this.directory = directory;
    }

    @Override
    public void process(Long number, Output<Long> out) throws Exception {
      if (Files.exists(Path.of(directory, "record"))) {
        throw new IOException("the store is unavailable: so the job says");
      }
      out.emit(number);
    }

    @Override
    public byte[] snapshot() throws Exception {
      if (Files.exists(Path.of(directory, "snapshot"))) {
        throw new IOException("no snapshot today");
      }
      return new byte[1];
    }
  }
}
