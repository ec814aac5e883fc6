package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.cli.CairnMain;
import io.cairn.process.launch.Jvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The demo as a person runs it, on its own HDFS, with kills at other moments for each seed. */
@Tag("full")
class DemoIT {

  private static final Duration BOUND = Duration.ofMinutes(15);

  @TempDir Path directory;

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3})
  void theDemoIsExactAndTheLeaderCostsNothing(long seed) throws Exception {
    Path json = directory.resolve("demo.json");
    Jvm.ofCairn()
        .launch(CairnMain.class, "demo", "--seed", String.valueOf(seed), "--json", json.toString())
        .in(Path.of(".."))
        .startUnread("demo", directory.resolve("demo.log"))
        .awaitSuccess(BOUND);
    JsonNode results = new ObjectMapper().readTree(Files.readString(json));
    JsonNode leaderKill = results.path("leaderKill");
    assertTrue(results.path("exact").asBoolean(), results.toPrettyString());
    assertTrue(results.path("records").asLong() > 0, results.toPrettyString());
    assertTrue(leaderKill.path("acksBefore").asInt() > 0, results.toPrettyString());
    assertTrue(leaderKill.path("completedSameId").asBoolean(), results.toPrettyString());
    assertEquals(0, leaderKill.path("acksRepeated").asInt(-1), results.toPrettyString());
    assertEquals(0, leaderKill.path("tasksRestarted").asInt(-1), results.toPrettyString());
    assertTrue(
        results.path("agentKill").path("runningAgainMillis").asLong() > 0,
        results.toPrettyString());
  }
}
