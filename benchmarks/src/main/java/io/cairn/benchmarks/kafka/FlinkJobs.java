package io.cairn.benchmarks.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cairn.benchmarks.report.Contender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The same by Apache Flink, in one process for all turns, so that its code is compiled too. */
final class FlinkJobs implements AutoCloseable {
  private final Process process;
  private final Path log;

  FlinkJobs(String address, Path work) throws IOException {
    List<String> command = new ArrayList<>(Contender.flink("flink-kafka", "FlinkKafka", work));
    command.add(address);
    log = work.resolve("flink.log");
    process = new ProcessBuilder(command).redirectError(log.toFile()).start();
  }

  /** Messages a second. */
  double read(String topic, int messages) throws IOException {
    return run("read " + topic + " " + messages);
  }

  /** Messages a second; with a rate of 0 as many as it can. */
  double write(String topic, int messages, int rate) throws IOException {
    return run("write " + topic + " " + messages + " " + rate);
  }

  private double run(String job) throws IOException {
    process.outputWriter(UTF_8).append(job).append('\n').flush();
    Optional<String> answer =
        process.inputReader(UTF_8).lines().filter(line -> line.startsWith("ran ")).findFirst();
    if (answer.isEmpty()) {
      throw new IOException("Flink has failed: " + Files.readString(log));
    }
    return Double.parseDouble(answer.get().substring("ran ".length()));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
