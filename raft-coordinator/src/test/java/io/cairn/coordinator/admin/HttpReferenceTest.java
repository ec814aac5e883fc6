package io.cairn.coordinator.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import com.fasterxml.jackson.databind.jsonFormatVisitors.JsonObjectFormatVisitor;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.MemberHealth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * docs/http-api.md says what docs/openapi.yaml does: its end is written out of it, its words are
 * checked against it. To regenerate the end: {@code mvn -pl raft-coordinator test
 * -Dtest=HttpReferenceTest -Dcairn.reference=write}.
 */
class HttpReferenceTest {
  private static final Path PAGE = Path.of("..", "docs", "http-api.md");
  private static final String BEGIN =
      "<!-- From here on written by HttpReferenceTest, out of openapi.yaml. -->\n";
  private static final String HOW =
      "run: mvn -pl raft-coordinator test -Dtest=HttpReferenceTest -Dcairn.reference=write";

  private final OpenApiFile api = OpenApiFile.read();

  @Test
  void theReferenceIsWhatTheOpenApiFileSays() throws IOException {
    String page = Files.readString(PAGE);
    int begin = page.indexOf(BEGIN);
    assertTrue(begin > 0, PAGE + " lacks the line " + BEGIN);
    String wanted = page.substring(0, begin + BEGIN.length()) + reference();
    if ("write".equals(System.getProperty("cairn.reference"))) {
      Files.writeString(PAGE, wanted);
      return;
    }
    assertEquals(wanted, page, HOW);
  }

  private String reference() {
    StringBuilder text = new StringBuilder("\n| request | role | |\n|---|---|---|\n");
    api.operations()
        .forEach(
            (name, operation) ->
                text.append("| `")
                    .append(name)
                    .append("` | ")
                    .append(operation.path("x-role").asText())
                    .append(" | ")
                    .append(operation.path("summary").asText())
                    .append(" |\n"));
    return text.toString();
  }

  @Test
  void thePageNamesNoOtherPathThanTheFile() throws IOException {
    Set<String> named = found("`((?:GET|POST|PATCH|DELETE) /[^`? ]*)");
    assertTrue(named.size() > 5, named.toString());
    named.removeAll(api.operations().keySet());
    assertEquals(Set.of(), named, "docs/openapi.yaml does not describe these");
  }

  @Test
  void thePageTellsEachCodeOfAProblemAndNoOther() throws IOException {
    Set<String> described = new TreeSet<>();
    api.schema("ProblemCode").path("enum").forEach(code -> described.add(code.asText()));
    Set<String> untold = new TreeSet<>(described);
    untold.removeAll(found("`([a-z-]+)`"));
    assertEquals(Set.of(), untold, "codes that " + PAGE + " does not tell");
    Set<String> told = new TreeSet<>();
    for (String row : found("(?m)^\\| [45]\\d\\d(?:, [45]\\d\\d)* \\|([^|]*)\\|")) {
      matches("`([a-z-]+)`", row).forEach(told::add);
    }
    assertTrue(told.size() > 20, told.toString());
    told.removeAll(described);
    assertEquals(Set.of(), told, "codes that docs/openapi.yaml does not have");
  }

  @Test
  void thePageNamesNoOtherFieldThanTheFile() throws IOException {
    Set<String> fields = new TreeSet<>();
    collectFields(api.document().path("components"), fields);
    collectFields(api.document().path("paths"), fields);
    Set<String> named = found("[`.]([a-z]+[A-Z][a-zA-Z]*)`");
    assertTrue(named.containsAll(Set.of("requestId", "restartLoop")), named.toString());
    named.removeAll(fields);
    assertEquals(Set.of(), named, "docs/openapi.yaml has no such fields");
  }

  private static void collectFields(JsonNode node, Set<String> fields) {
    node.path("properties").fieldNames().forEachRemaining(fields::add);
    node.forEach(child -> collectFields(child, fields));
  }

  /** Those too that a real answer has only now and then. */
  @Test
  void theFileHasEachFieldOfAnAnswer() throws IOException {
    Map<String, Class<?>> views =
        Map.of(
            "Job", JobInfo.class,
            "Checkpoint", CheckpointInfo.class,
            "CheckpointTask", CheckpointInfo.Task.class,
            "Agent", AgentInfo.class,
            "Cluster", ClusterInfo.class,
            "MemberHealth", MemberHealth.class);
    for (Map.Entry<String, Class<?>> view : views.entrySet()) {
      Set<String> described = new TreeSet<>();
      api.schema(view.getKey()).path("properties").fieldNames().forEachRemaining(described::add);
      assertEquals(fieldsOf(view.getValue()), described, view.getKey());
    }
  }

  private static Set<String> fieldsOf(Class<?> view) throws IOException {
    Set<String> names = new TreeSet<>();
    new ObjectMapper()
        .acceptJsonFormatVisitor(
            view,
            new JsonFormatVisitorWrapper.Base() {
              @Override
              public JsonObjectFormatVisitor expectObjectFormat(JavaType type) {
                return new JsonObjectFormatVisitor.Base() {
                  @Override
                  public void property(BeanProperty property) {
                    names.add(property.getName());
                  }

                  @Override
                  public void optionalProperty(BeanProperty property) {
                    names.add(property.getName());
                  }
                };
              }
            });
    return names;
  }

  private static Set<String> found(String pattern) throws IOException {
    String page = Files.readString(PAGE);
    return matches(pattern, page.substring(0, page.indexOf(BEGIN)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The groups of each match, joined. */
  private static Stream<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(HttpReferenceTest::groups);
  }

  private static String groups(MatchResult match) {
    StringBuilder joined = new StringBuilder();
    for (int group = 1; group <= match.groupCount(); group++) {
      joined.append(Objects.requireNonNullElse(match.group(group), ""));
    }
    return joined.toString();
  }
}
