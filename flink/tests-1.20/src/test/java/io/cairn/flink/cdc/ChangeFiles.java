package io.cairn.flink.cdc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the committed files of a sink that writes changes in Debezium's format. */
record ChangeFiles(Path directory) {
  private static final ObjectMapper JSON = new ObjectMapper();

  long count() throws IOException {
    return changes().count();
  }

  boolean hasRetraction() throws IOException {
    return changes().anyMatch(this::retracts);
  }

  /** Returns how much more often each row was added than retracted, unless that is 0. */
  Map<String, Integer> copy() throws IOException {
    Map<String, Integer> counts = new TreeMap<>();
    for (JsonNode change : changes().toList()) {
      JsonNode row = change.path(retracts(change) ? "before" : "after");
      counts.merge(
          row.path("id") + "/" + row.path("version"), retracts(change) ? -1 : 1, Integer::sum);
    }
    counts.values().removeIf(count -> count == 0);
    return counts;
  }

  private boolean retracts(JsonNode change) {
    return change.path("op").asText().equals("d");
  }

  private Stream<JsonNode> changes() throws IOException {
    Stream.Builder<JsonNode> changes = Stream.builder();
    try (Stream<Path> files = Files.list(Files.createDirectories(directory))) {
      for (Path file : files.filter(one -> !one.toFile().isHidden()).toList()) {
        for (String line : Files.readAllLines(file)) {
          changes.add(JSON.readTree(line));
        }
      }
    }
    return changes.build();
  }
}
