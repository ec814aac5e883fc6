package io.cairn.benchmarks.kafka;

import io.cairn.benchmarks.report.Contender;
import io.cairn.benchmarks.report.Worker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The same by Apache Flink, in one process for all turns, so that its code is compiled too. */
final class FlinkJobs implements AutoCloseable {
  private final Worker worker;

  FlinkJobs(String address, Path work) throws IOException {
    List<String> command = new ArrayList<>(Contender.flink("flink-kafka", "FlinkKafka", work));
    command.add(address);
    worker = new Worker(command, work.resolve("flink.log"));
  }

  /** Messages a second. */
  double read(String topic, int messages) throws IOException {
    return worker.run("read " + topic + " " + messages);
  }

  /** Messages a second; with a rate of 0 as many as it can. */
  double write(String topic, int messages, int rate) throws IOException {
    return worker.run("write " + topic + " " + messages + " " + rate);
  }

  @Override
  public void close() {
    worker.close();
  }
}
