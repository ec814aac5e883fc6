package io.cairn.demo.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("full")
class KafkaDemoIT {

  @Test
  void endsWithAnExactVerdict() {
    assertEquals(0, new CommandLine(new KafkaDemo()).execute("--kills", "3"));
  }
}
