package io.cairn.cli.state;

import com.fasterxml.jackson.databind.JsonNode;
import io.cairn.cli.terminal.Look;
import io.cairn.cli.terminal.Table;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.List;

/** Renders the answers of {@code cairn state get} for people. */
final class GetLines {
  private GetLines() {}

  static List<String> ofKey(JsonNode answer, Look look) {
    List<String> lines = new ArrayList<>(List.of(OpenState.heading(answer, look)));
    for (JsonNode one : answer.path("operators")) {
      lines.add("");
      lines.add(
          "%s has %s for the key %s (key group %d, task %s)"
              .formatted(
                  one.path("operator").asText(),
                  one.path("found").asBoolean() ? "this state" : "no state",
                  one.path("key"),
                  one.path("keyGroup").asInt(),
                  one.path("task").asText()));
      Table states = new Table("STATE", "KIND", "VALUE", "+SCHEMA");
      one.path("states").forEach(state -> addState(states, state));
      add(lines, one.path("states"), states, look);
      Table windows = new Table("WINDOW FROM", "UNTIL", "VALUE");
      for (JsonNode window : one.path("windows")) {
        windows.row(text(window, "start"), text(window, "end"), window.path("value"));
      }
      add(lines, one.path("windows"), windows, look);
      Table timers = new Table("TIMER AT", "IN", "NAME");
      for (JsonNode timer : one.path("timers")) {
        timers.row(text(timer, "at"), text(timer, "time") + " time", text(timer, "name"));
      }
      add(lines, one.path("timers"), timers, look);
      one.path("notes").forEach(note -> lines.add(note.asText()));
    }
    return lines;
  }

  private static void addState(Table table, JsonNode state) {
    JsonNode value = state.path("value");
    if (text(state, "kind").equals("value") || value.isEmpty()) {
      table.row(text(state, "name"), text(state, "kind"), value, text(state, "schema"));
      return;
    }
    table.row(text(state, "name"), text(state, "kind"), value.get(0), text(state, "schema"));
    for (int i = 1; i < value.size(); i++) {
      table.row("", "", value.get(i), "");
    }
  }

  static List<String> ofOverview(JsonNode answer, Look look) {
    List<String> lines = new ArrayList<>(List.of(OpenState.heading(answer, look)));
    for (JsonNode one : answer.path("operators")) {
      String keys = text(one, "keySchema");
      lines.add("");
      lines.add(
          "%s: %s, %s%s"
              .formatted(
                  text(one, "operator"),
                  Words.count(one.path("tasks").asLong(), "task"),
                  Words.bytes(one.path("stateBytes").asLong()),
                  keys.isEmpty() ? "" : ", keys of type " + keys));
      Table states = new Table("KEYED STATE", "SCHEMA");
      one.path("states").forEach(state -> states.row(text(state, "name"), text(state, "schema")));
      add(lines, one.path("states"), states, look);
      add(lines, one.path("operatorState"), operatorState(one.path("operatorState")), look);
      for (JsonNode outbox : one.path("outboxes")) {
        Table records = new Table("OUTPUT THAT WAITS IN THE OUTBOX");
        outbox.path("records").forEach(records::row);
        if (outbox.path("truncated").asBoolean()) {
          records.row("and more; --limit shows more");
        }
        add(lines, outbox.path("records"), records, look);
      }
    }
    return lines;
  }

  private static Table operatorState(JsonNode entries) {
    Table table = new Table("TASK", "OPERATOR STATE", "VALUE");
    for (JsonNode entry : entries) {
      JsonNode values = entry.path("values");
      for (int i = 0; i < values.size(); i++) {
        table.row(
            i == 0 ? text(entry, "task") : "", i == 0 ? text(entry, "name") : "", values.get(i));
      }
      int more = entry.path("elements").asInt() - values.size();
      if (more > 0) {
        table.row("", "", "and " + more + " more");
      }
    }
    return table;
  }

  /** Adds a table unless it has no rows. */
  private static void add(List<String> lines, JsonNode rows, Table table, Look look) {
    if (!rows.isEmpty()) {
      lines.add("");
      lines.addAll(table.lines(look));
    }
  }

  private static String text(JsonNode object, String field) {
    return object.path(field).asText();
  }
}
