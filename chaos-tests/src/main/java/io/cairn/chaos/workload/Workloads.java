package io.cairn.chaos.workload;

import io.cairn.chaos.check.CheckpointReader;
import java.nio.file.Path;
import java.util.List;

/** Creates workloads by name. */
public final class Workloads {
  /** The name of the workload that needs Kafka and PostgreSQL. */
  public static final String KAFKA_WINDOWS = "kafka-windows";

  public static final List<String> NAMES =
      List.of(
          "flight-delays", "bank", "sequence", "sink", "parts", "slow", "registers", KAFKA_WINDOWS);

  private Workloads() {}

  /**
   * Creates the workload with this name.
   *
   * @param reader the reader for workloads that check the contents of checkpoints
   * @param root the root of the source checkout, which contains the examples' input
   * @throws IllegalArgumentException if the name is unknown; the message lists the known names
   */
  public static Workload named(String name, CheckpointReader reader, Path root) {
    return switch (name) {
      case "flight-delays" ->
          new FlightDelaysWorkload(root.resolve("examples/data/flights-2001-20k.csv"));
      case "bank" -> new BankWorkload(reader);
      case "sequence" -> new SequenceWorkload(name, false, 1, seed -> LedgerRates.STEADY);
      case "sink" -> new SequenceWorkload(name, true, 1, seed -> LedgerRates.STEADY);
      case "parts" -> new SequenceWorkload(name, false, 2, seed -> LedgerRates.STEADY);
      case "slow" -> SequenceWorkload.slow(name);
      case "registers" -> new RegistersWorkload();
      case KAFKA_WINDOWS -> new KafkaWindowsWorkload();
      default ->
          throw new IllegalArgumentException("no workload '" + name + "'; there are " + NAMES);
    };
  }
}
