package io.cairn.agent.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.agent.app.JobJarFixture;
import io.cairn.agent.app.TallyDeployment;
import io.cairn.agent.app.testjob.TallyJob;
import io.cairn.agent.code.JobJars;
import io.cairn.protocol.v1.PlanAnswer;
import io.cairn.protocol.v1.PlanQuestion;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.state.database.StateResources;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an agent says of a jar that somebody is about to submit. */
@Timeout(60)
@Tag("slow")
class JobQuestionsTest {
  private static final long BOUND_NANOS = TimeUnit.SECONDS.toNanos(30);

  @TempDir private Path directory;
  private final StateResources resources = new StateResources(8 << 20, 8 << 20);
  private BlobStore blobs;
  private JobQuestions questions;
  private String jar;

  @BeforeEach
  void publish() throws Exception {
    Path store = Files.createDirectory(directory.resolve("store"));
    jar = JobJarFixture.publish(TallyJob.class, store);
    blobs = BlobStores.open(store.toUri(), Map.of());
    var host = new VersionCheck.Surroundings(blobs, resources, Map.of(), directory);
    questions =
        new JobQuestions(
            new JobJars(blobs, Files.createDirectory(directory.resolve("j"))),
            new VersionCheck(host, Duration.ofSeconds(30)));
  }

  @AfterEach
  void close() throws Exception {
    blobs.close();
    resources.close();
  }

  private PlanAnswer ask(String jarSha256, String entryClass, Map<String, String> arguments) {
    questions.ask(
        PlanQuestion.newBuilder()
            .setNumber(7)
            .setJarSha256(jarSha256)
            .setEntryClass(entryClass)
            .putAllArguments(arguments)
            .build());
    long until = System.nanoTime() + BOUND_NANOS;
    List<PlanAnswer> answers = questions.answers();
    while (answers.isEmpty() && System.nanoTime() < until) {
      Thread.onSpinWait();
      answers = questions.answers();
    }
    assertEquals(1, answers.size());
    assertEquals(7, answers.get(0).getNumber());
    return answers.get(0);
  }

  @Test
  void theJobsOfAJarAreFound() {
    assertEquals(List.of(TallyJob.class.getName()), ask(jar, "", Map.of()).getEntryClassesList());
  }

  @Test
  void theGraphIsThatOfTheDeployment() throws Exception {
    Map<String, String> arguments =
        Map.of("input", directory.toUri().toString(), "output", directory.toUri().toString());
    PlanAnswer answer = ask(jar, TallyJob.class.getName(), arguments);
    assertEquals("", answer.getRefusal());
    JsonNode graph = new ObjectMapper().readTree(answer.getGraph());
    assertEquals(
        TallyDeployment.TASKS,
        graph.findValues("parallelism").stream().mapToInt(JsonNode::asInt).sum());
    assertFalse(graph.path("edges").isEmpty());
  }

  @Test
  void whatIsWrongIsSaid() {
    assertTrue(ask(jar, "com.example.Nobody", Map.of()).getRefusal().contains("Nobody"));
    assertTrue(ask("0".repeat(64), "", Map.of()).getRefusal().contains("blob store"));
    String missing = ask(jar, TallyJob.class.getName(), Map.of()).getRefusal();
    assertTrue(missing.contains("input"), missing);
  }
}
