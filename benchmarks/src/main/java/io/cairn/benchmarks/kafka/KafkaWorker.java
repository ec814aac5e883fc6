package io.cairn.benchmarks.kafka;

import io.cairn.benchmarks.report.Worker;
import java.util.List;
import java.util.UUID;

/**
 * The main class of a {@link Worker} that runs the jobs of the Kafka benchmark. It answers each
 * request with a rate in messages per second.
 *
 * <ul>
 *   <li>{@code ADDRESS fill MESSAGES} creates and fills the input topic.
 *   <li>{@code ADDRESS read} reads the input topic.
 *   <li>{@code ADDRESS write MESSAGES} writes to a temporary topic.
 * </ul>
 */
public final class KafkaWorker {
  private static final String INPUT = "input";
  private static final int PARTITIONS = 4;

  private KafkaWorker() {}

  public static void main(String[] args) throws Exception {
    Worker.serve(request -> measure(request.split(" ", -1)));
  }

  private static double measure(String[] request) throws Exception {
    PlainClients plain = new PlainClients(request[0]);
    CairnJobs jobs = new CairnJobs(request[0]);
    if (request[1].equals("read")) {
      return jobs.read(INPUT);
    }
    int messages = Integer.parseInt(request[2]);
    if (request[1].equals("fill")) {
      plain.make(INPUT, PARTITIONS);
      return plain.produce(INPUT, messages);
    }
    String topic = "output-" + UUID.randomUUID();
    plain.make(topic, PARTITIONS);
    double rate = jobs.write(topic, messages);
    plain.remove(List.of(topic));
    return rate;
  }
}
