package io.cairn.examples.incidents;

import io.cairn.api.Operator;
import io.cairn.api.Output;
import io.cairn.api.TaskContext;
import io.cairn.formats.Csv;
import io.cairn.formats.Records;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** Prefixes each line with the team of its service. The table of teams is held in memory. */
final class WithTeam implements Operator<String, String> {
  record Service(String name, String team) {}

  private final Path table;
  private final Map<String, String> teams = new HashMap<>();

  WithTeam(Path table) {
    this.table = table;
  }

  @Override
  public void open(TaskContext context) throws IOException {
    Records.forEach(table, Csv.of(Service.class), row -> teams.put(row.name(), row.team()));
  }

  @Override
  public void process(String line, Output<String> out) throws Exception {
    String service = line.split(" ", 2)[0];
    out.emit(teams.getOrDefault(service, "nobody") + ": " + line);
  }
}
