package io.cairn.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.ReplicaInfo;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Reads answers that were recorded from a running cluster of a release. Each file is named after
 * its record.
 */
@Tag("slow")
class RecordedAnswersTest {
  private static final Path RECORDED = Path.of("src/test/resources/answers");

  static List<Path> recordings() throws IOException {
    try (Stream<Path> files = Files.walk(RECORDED)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  private static ObjectNode json(Path file) throws IOException {
    return (ObjectNode) Answers.parse(Files.readString(file));
  }

  private static Record read(Path file, JsonNode json) throws ClassNotFoundException {
    String name = file.getFileName().toString().replace(".json", "").replace('.', '$');
    return Answers.read(
        json, Class.forName("io.cairn.admin.answer." + name).asSubclass(Record.class));
  }

  /** Returns the objects in a tree, including the tree itself. */
  private static List<ObjectNode> objects(JsonNode tree) {
    List<ObjectNode> all = new ArrayList<>();
    if (tree instanceof ObjectNode object) {
      all.add(object);
    }
    tree.forEach(child -> all.addAll(objects(child)));
    return all;
  }

  /**
   * The coordinators write the same records, so this also proves that their answers stay the same.
   */
  @ParameterizedTest
  @MethodSource("recordings")
  void aRecordWritesEveryFieldOfTheReleaseWithTheSameValueAndInTheSameOrder(Path file)
      throws Exception {
    ObjectNode recorded = json(file);
    // The coordinators replace the list of tasks by its length in a list of checkpoints.
    recorded.path("checkpoints").forEach(row -> ((ObjectNode) row).putArray("tasks"));

    JsonNode written = Answers.parse(new ObjectMapper().writeValueAsString(read(file, json(file))));

    dropLaterFields(written, recorded);
    assertEquals(recorded.toString(), written.toString());
  }

  private static void dropLaterFields(JsonNode written, JsonNode recorded) {
    if (written instanceof ObjectNode object) {
      object.retain(recorded.propertyStream().map(Map.Entry::getKey).toList());
      object.forEachEntry((name, value) -> dropLaterFields(value, recorded.path(name)));
    }
    for (int i = 0; written.isArray() && i < written.size(); i++) {
      dropLaterFields(written.get(i), recorded.path(i));
    }
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void theFieldsOfALaterReleaseAreIgnored(Path file) throws Exception {
    ObjectNode later = json(file);
    objects(later).forEach(object -> object.putObject("later").put("state", "NEW"));

    JsonNode written = Answers.parse(new ObjectMapper().writeValueAsString(read(file, later)));

    // A map and a job's own values keep every entry. The records around them must not be disturbed.
    assertFalse(written.has("later"));
    objects(written).forEach(object -> object.remove("later"));
    assertEquals(read(file, json(file)), read(file, written));
  }

  @ParameterizedTest
  @MethodSource("recordings")
  void aFieldThatIsMissingOrHasAnotherTypeLeavesNoUnexpectedNull(Path file) throws Exception {
    ObjectNode answer = json(file);
    for (ObjectNode object : objects(answer)) {
      for (String name : object.propertyStream().map(Map.Entry::getKey).toList()) {
        JsonNode value = object.remove(name);
        assertComplete(read(file, answer));
        for (String other : List.of("null", "7", "\"NEW\"", "[null]", "{}")) {
          object.set(name, Answers.parse(other));
          assertComplete(read(file, answer));
        }
        object.set(name, value);
      }
    }
  }

  private static void assertComplete(Object value) throws ReflectiveOperationException {
    if (value instanceof List<?> list) {
      for (Object element : list) {
        assertComplete(element);
      }
    } else if (value instanceof Record) {
      for (RecordComponent component : value.getClass().getRecordComponents()) {
        Object part = component.getAccessor().invoke(value);
        assertTrue(
            part != null || component.getAnnotatedType().isAnnotationPresent(Nullable.class),
            () -> component + " is null");
        assertComplete(part);
      }
    }
  }

  @Test
  void whatAnOlderReleaseDoesNotSendIsEmpty() {
    JobInfo job = Answers.read("{\"id\": 7, \"state\": \"RUNNING\"}", JobInfo.class);

    assertEquals(7, job.id());
    assertEquals("", job.reason());
    assertEquals(0, job.counts().completed());
    assertEquals(List.of(), job.edges());
    assertNull(job.since());
    assertNull(job.upgrade());
    assertNull(Answers.read("{}", ReplicaInfo.class).asked());
  }

  @Test
  void aStateOfALaterReleaseIsKeptAsItIs() {
    JobInfo job =
        Answers.read(
            "{\"state\": \"HIBERNATING\", \"upgrade\": {\"status\": \"CANARY\"}}", JobInfo.class);

    assertEquals("HIBERNATING", job.state());
    assertEquals("CANARY", job.upgrade().status());
    assertFalse(job.hasEnded());
  }
}
