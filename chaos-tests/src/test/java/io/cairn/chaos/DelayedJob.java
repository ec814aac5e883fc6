package io.cairn.chaos;

import io.cairn.api.Job;
import io.cairn.api.JobArguments;
import io.cairn.api.JobBuilder;
import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.Serializers;
import io.cairn.api.Sink;
import io.cairn.api.TaskContext;
import io.cairn.api.generator.GeneratorSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The job {@code numbers -> enrich -> results}, whose last two operators are chained. If the file
 * {@code record} or {@code snapshot} appears in a directory, {@code enrich/1} deletes it and delays
 * that step once. The file {@code commit} delays {@code results/1}.
 */
public final class DelayedJob implements Job {
  static final long DELAY_MILLIS = 1_500;

  @Override
  public void define(JobBuilder job, JobArguments arguments) {
    String directory = arguments.text("delays");
    job.source("numbers", 1, () -> new GeneratorSource<>(n -> n, 0, 200), Serializers.longs())
        .rebalance()
        .process("enrich", 2, () -> new Enrich(directory), Serializers.longs())
        .sink("results", 2, () -> new Results(directory));
  }

  private static void delayIfAsked(int instance, String directory, String step)
      throws IOException, InterruptedException {
    if (instance == 1 && Files.deleteIfExists(Path.of(directory, step))) {
      Thread.sleep(DELAY_MILLIS);
    }
  }

  private static final class Enrich implements Operator<Long, Long> {
    private final String directory;
    private int instance;

    Enrich(String directory) {
      this.directory = directory;
    }

    @Override
    public void open(TaskContext context) {
      instance = context.instance();
    }

    @Override
    public void process(Long number, Output<Long> out) throws Exception {
      delayIfAsked(instance, directory, "record");
      out.emit(number);
    }

    @Override
    public byte[] snapshot() throws Exception {
      delayIfAsked(instance, directory, "snapshot");
      return new byte[2_000];
    }
  }

  private static final class Results implements Sink<Long> {
    private final String directory;
    private int instance;

    Results(String directory) {
      this.directory = directory;
    }

    @Override
    public void open(TaskContext context) {
      instance = context.instance();
    }

    @Override
    public void restore(List<byte[]> prepared) {}

    @Override
    public void write(Long number) {}

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.of(new byte[1]);
    }

    @Override
    public void commit(byte[] transaction) throws Exception {
      delayIfAsked(instance, directory, "commit");
    }
  }
}
