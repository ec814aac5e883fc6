package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Renders the result of {@link FindCommand} for people. */
final class FindLines {
  private static final String FULL_CHECKPOINT =
      "After 'cairn checkpoint trigger --full', its new checkpoints need no old segment.";

  private static final String ERASE =
      "Stop it with a savepoint, remove the key with 'cairn state import --erase', and restore it.";

  private FindLines() {}

  static List<String> of(JsonNode answer, Look look) {
    List<String> lines = new ArrayList<>();
    JsonNode holders = answer.path("holders");
    String searched = Words.count(answer.path("searched").asLong(), "checkpoint");
    lines.add(
        "searched %s and their files: %s the key %s"
            .formatted(
                searched,
                holders.isEmpty() ? "none holds" : "these hold",
                answer.path("key").asText()));
    Table table = new Table("JOB", "KIND", "NAME", "HOLDS", "+DIRECTORY");
    Set<String> commands = new LinkedHashSet<>();
    Map<String, Boolean> running = new LinkedHashMap<>();
    for (JsonNode one : holders) {
      String savepoint = one.path("savepoint").asText();
      String job = "job-" + one.path("jobId").asLong();
      table.row(
          job,
          one.path("kind").asText() + (one.path("otherStore").asBoolean() ? " elsewhere" : ""),
          savepoint.isEmpty() ? one.path("checkpoint").asText() : savepoint,
          one.path("holds").asText(),
          one.path("directory").asText());
      String command = one.path("deleteWith").asText();
      if (command.isEmpty()) {
        String holds = one.path("holds").asText();
        running.merge(job, holds.equals(KeySearch.Holds.SHARED_SEGMENT.words()), (a, b) -> a && b);
      } else {
        commands.add("  " + command);
      }
    }
    if (!holders.isEmpty()) {
      lines.add("");
      lines.addAll(table.lines(look));
    }
    running.forEach(
        (job, onlyShared) -> {
          lines.add("");
          lines.add(job + " has not ended. " + (onlyShared ? FULL_CHECKPOINT : ERASE));
        });
    if (!commands.isEmpty()) {
      lines.addAll(List.of("", "Once no job needs them, these commands delete them:"));
      lines.addAll(commands);
    }
    if (!answer.path("notSearched").isEmpty()) {
      lines.addAll(List.of("", "Not searched:"));
      answer.path("notSearched").forEach(place -> lines.add("  " + place.asText()));
    }
    return lines;
  }
}
