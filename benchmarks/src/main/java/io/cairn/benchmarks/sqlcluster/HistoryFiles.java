package io.cairn.benchmarks.sqlcluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads from the coordinators' histories what the HTTP API does not tell. */
final class HistoryFiles {
  private HistoryFiles() {}

  /** Returns, by checkpoint, the first time at which a coordinator has applied the last ack. */
  static Map<Long, Long> lastAckMillis(List<Path> dataDirectories) throws IOException {
    ObjectMapper json = new ObjectMapper();
    Map<Long, Long> times = new TreeMap<>();
    for (Path directory : dataDirectories) {
      for (String line : Files.readAllLines(directory.resolve("history.jsonl"))) {
        // The last line may still be incomplete.
        if (line.contains("\"state\":\"COMMITTING\"") && line.endsWith("}")) {
          JsonNode event = json.readTree(line);
          times.merge(event.path("checkpoint").asLong(), event.path("at").asLong(), Math::min);
        }
      }
    }
    return times;
  }
}
