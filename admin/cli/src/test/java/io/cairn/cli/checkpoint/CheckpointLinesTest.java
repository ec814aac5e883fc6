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

  private static ObjectNode step(ObjectNode step, String phase, String what, long millis) {
    return step.put("phase", phase).put("what", what).put("millis", millis);
  }

  @Test
  void aCompletedCheckpointShowsItsPathWithSharesOfTheTimeUntilTheCommit() {
    checkpoint.put("durationMillis", 900);
    ArrayNode path = checkpoint.putArray("path");
    step(path.addObject(), "LOG", "the log", 100);
    checkpoint.set(
        "blamed",
        step(path.addObject(), "LOCAL", "the snapshot of daily/0", 800).put("agent", "a1"));
    step(path.addObject(), "COMMIT", "the commit", 100);
    task("daily", 3);
    task("dead-letters", 800);

    List<String> lines = CheckpointLines.detail("shop", read(), 1, PIPE);

    assertEquals("slowest    the snapshot of daily/0, on a1: 800 ms of 1000 ms", lines.get(1));
    assertTrue(
        lines.stream().anyMatch(line -> line.matches("the snapshot of daily/0 +800 ms +80 %")),
        lines.toString());
    assertEquals("daily/0", lines.get(lines.size() - 2).split(" ", -1)[0]);
  }

  @Test
  void anUnfinishedOrAbortedCheckpointSaysWhatItLacks() {
    step(checkpoint.putObject("blamed"), "LOCAL", "the snapshot of rates/0", 0);
    checkpoint.put("state", "EXECUTING");
    assertEquals(Optional.of("waits for  the snapshot of rates/0"), PathLines.blame(read()));
    checkpoint.put("state", "ABORTED").put("reason", "TIMEOUT");
    assertEquals(Optional.of("lacked     the snapshot of rates/0"), PathLines.blame(read()));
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
