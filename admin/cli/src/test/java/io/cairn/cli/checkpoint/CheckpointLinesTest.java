package io.cairn.cli.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.admin.Answers;
import io.cairn.admin.answer.CheckpointHistory;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.cli.terminal.Look;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CheckpointLinesTest {
  private static final Look TERMINAL = new Look(false, false, true, 80, 24, Instant.EPOCH);
  private static final Look PIPE = new Look(false, false, false, 80, 24, Instant.EPOCH);

  private final ObjectNode checkpoint =
      JsonNodeFactory.instance.objectNode().put("id", 86).put("state", "COMPLETED");

  private CheckpointInfo read() {
    return Answers.read(checkpoint, CheckpointInfo.class);
  }

  private ObjectNode task(String operator, long alignMillis) {
    ArrayNode tasks = checkpoint.withArrayProperty("tasks");
    return tasks
        .addObject()
        .put("task", tasks.size())
        .put("operator", operator)
        .put("phase", "ACKED")
        .put("alignMillis", alignMillis);
  }

  @Test
  void theTaskThatDelayedTheBarrierIsNamedAndListedBeforeTheOneThatWaited() {
    task("dead-letters", 3_913);
    task("daily", 3).put("barrierDelayMillis", 3_900);

    List<String> lines = CheckpointLines.detail("shop", read(), 1, PIPE);

    assertEquals(
        "late       daily/0 delayed the barrier by 3900 ms; dead-letters/0 waited for it",
        lines.get(1));
    assertEquals("daily/0", lines.get(lines.size() - 2).split(" ", -1)[0]);
  }

  @Test
  void duringAlignmentTheEndOfTheChainOfWaitingTasksIsNamed() {
    task("dead-letters", 0).putObject("aligning").put("awaited", "priced/0");
    task("priced", 0).putObject("aligning").put("awaited", "rates/0");
    assertEquals(
        Optional.of("the barrier from rates/0; priced/0 waits for it"),
        LateBarrier.describe(read()));
  }

  @Test
  void aShortAlignmentNeedsNoExplanation() {
    task("priced", 99);
    assertEquals(Optional.empty(), LateBarrier.describe(read()));
  }

  @Test
  void aDiscardedCheckpointReadsAsCompletedOnATerminalAndKeepsItsStateInAPipe() {
    checkpoint.put("state", "DISCARDED");
    String shown = CheckpointLines.detail("shop", read(), 20, TERMINAL).get(0);
    assertTrue(shown.startsWith("checkpoint 86 of shop: COMPLETED (no longer retained),"), shown);
    String piped = CheckpointLines.detail("shop", read(), 20, PIPE).get(0);
    assertTrue(piped.startsWith("checkpoint 86 of shop: DISCARDED,"), piped);

    CheckpointHistory list =
        Answers.read("{\"checkpoints\":[" + checkpoint + "]}", CheckpointHistory.class);
    List<String> lines = CheckpointLines.list(list, TERMINAL);
    assertTrue(lines.get(2).contains("COMPLETED*"), lines.toString());
    assertTrue(lines.get(3).startsWith("* completed, but no longer retained"), lines.toString());
    assertTrue(CheckpointLines.list(list, PIPE).get(2).contains("DISCARDED"));
  }
}
