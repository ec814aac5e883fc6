package io.cairn.coordinator.state;

import static io.cairn.coordinator.state.RandomWalkTest.assertNone;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.codec.LogCodec;
import io.cairn.coordinator.state.GoldenWalk.Mark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Logs that release 0.6.0 has applied lead to the same decisions, hashes and stored bytes today.
 * Together, the logs reach every format level and event of that release, and every transition of a
 * checkpoint. {@code -Dcairn.walks=DIRECTORY} replays other {@linkplain GoldenWalk recorded walks}.
 */
class GoldenWalkTest {
  private static final Path WALKS =
      Path.of(System.getProperty("cairn.walks", "src/test/resources/golden/walks-0.6.0"));

  /** The newest format level of that release. */
  private static final int LEVELS = 14;

  /** The kinds of events that the release has. */
  private static final int EVENTS = 53;

  @Test
  void theWalksOfAReleaseGiveItsHashesAndItsStoredBytes() throws IOException {
    TransitionLog log = new TransitionLog();
    for (Path file : logs()) {
      GoldenWalk walk = GoldenWalk.read(file);
      for (byte[] entry : walk.entries()) {
        assertArrayEquals(entry, LogCodec.encode(LogCodec.decode(entry)), file::toString);
      }
      compare(file, GoldenWalk.readMarks(file), walk.replay(log));
    }
    assertEquals(LEVELS, log.levels().size(), "events by level: " + log.levels());
    assertEquals(EVENTS, log.accepted().size(), "accepted events: " + log.accepted());
    Set<String> ofCheckpoints = new TreeSet<>(EnteredTransitions.ALL);
    ofCheckpoints.removeIf(transition -> !transition.startsWith("checkpoint "));
    // Only format level 16 aborts a savepoint that has all its acks when a task is lost.
    ofCheckpoints.remove("checkpoint COMMITTING->ABORTED TASK_LOST");
    assertNone(ofCheckpoints, log.counts().keySet(), "transitions that no log reaches");
  }

  @Test
  void twoEntriesInAnotherOrderAreNoticed() throws IOException {
    Path file = logs().get(0);
    List<byte[]> entries = new ArrayList<>(GoldenWalk.read(file).entries());
    entries.add(101, entries.remove(100));
    Mark recorded = GoldenWalk.readMarks(file).get(0);
    Mark now = new GoldenWalk(entries).replay(new TransitionLog()).get(0);
    assertNotEquals(recorded.decisions(), now.decisions());
  }

  private static List<Path> logs() throws IOException {
    try (Stream<Path> files = Files.list(WALKS)) {
      List<Path> logs = files.filter(file -> file.toString().endsWith(".bin")).sorted().toList();
      assertTrue(logs.size() >= LEVELS, "too few logs in " + WALKS);
      return logs;
    }
  }

  /** A release may word its messages differently. It may never decide differently. */
  private static void compare(Path file, List<Mark> recorded, List<Mark> now) throws IOException {
    assertEquals(recorded.size(), now.size(), file::toString);
    for (int i = 0; i < now.size(); i++) {
      assertEquals(
          recorded.get(i).decisions(),
          now.get(i).decisions(),
          "%s leads to another state or outcome within its first %s entries; a changed rule needs"
                  .formatted(file, now.get(i).entries())
              + " a new format level");
    }
    if ("write".equals(System.getProperty("cairn.reference")) && !recorded.equals(now)) {
      GoldenWalk.writeMarks(file, now);
      return;
    }
    assertEquals(
        recorded,
        now,
        file
            + " leads to the same decisions, but to other texts or stored bytes; if you have only"
            + " reworded a message, run this test with -Dcairn.reference=write");
  }
}
