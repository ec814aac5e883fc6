package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The board in deploy/grafana queries metrics that exist, in valid PromQL. */
class GrafanaBoardTest {
  private static final Path DEPLOY = Path.of("../../deploy");
  private static final Pattern RECORDED = Pattern.compile("\\bcairn:\\w+:\\w+");
  private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");

  @TempDir private Path scratch;

  @Test
  void eachPanelQueriesMetricsThatExist() throws IOException {
    String expressions = String.join("\n", expressions());
    KnownMetrics.assertKnown(expressions);
    String rules = Files.readString(DEPLOY.resolve("prometheus/cairn-rules.yaml"), UTF_8);
    for (Matcher name = RECORDED.matcher(expressions); name.find(); ) {
      assertTrue(rules.contains("record: " + name.group() + "\n"), name.group());
    }
  }

  @Test
  void itsVariablesExist() throws IOException {
    Set<String> known = new TreeSet<>(Set.of("__rate_interval"));
    board().at("/templating/list").forEach(variable -> known.add(variable.path("name").asText()));
    Set<String> used = new TreeSet<>();
    for (Matcher name = VARIABLE.matcher(String.join("\n", expressions())); name.find(); ) {
      used.add(name.group(1));
    }
    assertEquals(Set.of("__rate_interval", "cluster", "job"), used);
    assertTrue(known.containsAll(used), known::toString);
  }

  @Test
  void prometheusUnderstandsEachPanel() throws Exception {
    StringBuilder rules = new StringBuilder("groups:\n  - name: board\n    rules:\n");
    int number = 0;
    for (String expression : expressions()) {
      String asked = expression.replace("$__rate_interval", "1m").replaceAll("\\$(\\w+)", "$1");
      rules.append("      - record: panel_").append(number++).append("\n        expr: |\n");
      rules.append("          ").append(asked).append('\n');
    }
    Files.writeString(scratch.resolve("board.yaml"), rules, UTF_8);
    Tool.named("promtool").run(scratch, "check", "rules", "board.yaml");
  }

  private static JsonNode board() throws IOException {
    return new ObjectMapper().readTree(DEPLOY.resolve("grafana/cairn.json").toFile());
  }

  private static List<String> expressions() throws IOException {
    List<String> expressions = new ArrayList<>();
    for (JsonNode panel : board().path("panels")) {
      for (JsonNode target : panel.path("targets")) {
        expressions.add(target.path("expr").asText());
      }
    }
    assertTrue(expressions.size() > 10, expressions::toString);
    return expressions;
  }
}
