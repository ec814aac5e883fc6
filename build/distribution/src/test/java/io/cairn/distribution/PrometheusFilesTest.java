package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** What deploy/prometheus asks for exists, and each alert is tried by the test beside it. */
class PrometheusFilesTest {
  private static final Path FILES = Path.of("../../deploy/prometheus");
  private static final Pattern PAGE = Pattern.compile("docs/(\\w+\\.md)(?:#([\\w-]+))?");

  @Test
  @Tag("full")
  void promtoolAcceptsAllFilesAndTheirTests() throws Exception {
    Tool promtool = Tool.named("promtool");
    promtool.run(FILES, "check", "rules", "cairn-rules.yaml");
    promtool.run(FILES, "check", "config", "--syntax-only", "prometheus.yaml");
    promtool.run(FILES, "test", "rules", "cairn-rules-test.yaml");
  }

  @Test
  void eachAlertHasATestInWhichItComes() throws IOException {
    Set<String> alerts = new TreeSet<>();
    for (Map<?, ?> rule : rules()) {
      if (rule.containsKey("alert")) {
        alerts.add(rule.get("alert").toString());
      }
    }
    assertTrue(alerts.size() > 10, alerts::toString);
    Set<String> tried = new TreeSet<>();
    for (Map<?, ?> test : maps(read("cairn-rules-test.yaml").get("tests"))) {
      for (Map<?, ?> tryOut : maps(test.get("alert_rule_test"))) {
        if (tryOut.containsKey("exp_alerts")) {
          tried.add(tryOut.get("alertname").toString());
        }
      }
    }
    assertEquals(alerts, tried);
  }

  @Test
  void theRulesQueryMetricsThatExist() throws IOException {
    StringBuilder expressions = new StringBuilder();
    rules().forEach(rule -> expressions.append(rule.get("expr")).append('\n'));
    KnownMetrics.assertKnown(expressions.toString());
  }

  /** Otherwise Prometheus overwrites the label "job" of a job's metrics, and rules see one job. */
  @Test
  void theScrapeJobsKeepTheLabelsOfCairnAndAreThoseOfTheRules() throws IOException {
    Set<String> names = new TreeSet<>();
    for (Map<?, ?> job : maps(read("prometheus.yaml").get("scrape_configs"))) {
      names.add(job.get("job_name").toString());
      assertEquals(true, job.get("honor_labels"), job::toString);
      for (Map<?, ?> targets : maps(job.get("static_configs"))) {
        assertTrue(targets.get("labels").toString().contains("cluster="), job::toString);
      }
    }
    assertEquals(Set.of("cairn-agents", "cairn-coordinators"), names);
  }

  @Test
  void whatToReadWhenAnAlertComesExists() throws IOException {
    int pages = 0;
    for (Map<?, ?> rule : rules()) {
      Matcher page = PAGE.matcher(String.valueOf(rule.get("annotations")));
      while (page.find()) {
        pages++;
        String text = Files.readString(Path.of("../../docs", page.group(1)), UTF_8);
        Set<String> headings = new TreeSet<>();
        text.lines()
            .filter(line -> line.startsWith("#"))
            .map(line -> line.replaceFirst("^#+ ", "").toLowerCase(Locale.ROOT))
            .forEach(line -> headings.add(line.replaceAll("[^\\w -]", "").replace(' ', '-')));
        String heading = page.group(2);
        assertFalse(heading != null && !headings.contains(heading), page.group());
      }
    }
    assertTrue(pages > 3, "pages are named otherwise now");
  }

  private static List<Map<?, ?>> rules() throws IOException {
    List<Map<?, ?>> rules = new ArrayList<>();
    for (Map<?, ?> group : maps(read("cairn-rules.yaml").get("groups"))) {
      rules.addAll(maps(group.get("rules")));
    }
    return rules;
  }

  private static Map<?, ?> read(String name) throws IOException {
    return new Yaml().load(Files.readString(FILES.resolve(name), UTF_8));
  }

  private static List<Map<?, ?>> maps(Object list) {
    List<Map<?, ?>> maps = new ArrayList<>();
    ((List<?>) list).forEach(item -> maps.add((Map<?, ?>) item));
    return maps;
  }
}
