package io.cairn.benchmarks.kafka;

import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Worker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Uses Apache Flink to read and write Kafka topics, for comparison with {@link CairnJobs}. All
 * measurements run in the same Flink process, so that Flink benefits from JIT compilation as Cairn
 * does.
 */
final class FlinkJobs implements AutoCloseable {
  private final Worker worker;

  FlinkJobs(String address, Path work) throws IOException {
    List<String> command = new ArrayList<>(Contender.flink("flink-kafka", "FlinkKafka", work));
    command.add(address);
    worker = new Worker(command, work.resolve("flink.log"));
  }

  /** Reads the messages of a topic and returns the rate in messages per second. */
  double read(String topic, int messages) throws IOException {
    return worker.run("read " + topic + " " + messages);
  }

  /**
   * Writes messages to a topic and returns the achieved rate in messages per second. A {@code rate}
   * of 0 means no limit.
   */
  double write(String topic, int messages, int rate) throws IOException {
    return worker.run("write " + topic + " " + messages + " " + rate);
  }

  @Override
  public void close() {
    worker.close();
  }
}
