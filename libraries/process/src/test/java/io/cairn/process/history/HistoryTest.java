package io.cairn.process.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HistoryTest {
  @TempDir Path dir;

  @Test
  void whatIsWrittenIsReadBackInOrder() throws Exception {
    Path file = dir.resolve("history.jsonl");
    try (HistoryWriter writer = HistoryWriter.open(file, "c1")) {
      writer.write("leader", Map.of("term", 3));
      writer.write("checkpoint", Map.of("job", 1L, "state", "COMPLETED"));
    }
    List<HistoryEvent> events = HistoryReader.read(file);

    assertEquals(List.of("leader", "checkpoint"), events.stream().map(HistoryEvent::kind).toList());
    assertEquals(List.of(1L, 2L), events.stream().map(HistoryEvent::seq).toList());
    assertEquals(3, events.get(0).number("term"));
    assertEquals("COMPLETED", events.get(1).text("state"));
    assertEquals("c1", events.get(1).node());
    assertTrue(events.get(0).at() > 0);
    assertEquals(0, events.get(0).number("absent"));
    assertEquals("", events.get(0).text("absent"));
  }

  @Test
  void aFileThatWasDeletedIsMadeAgain() throws Exception {
    Path file = dir.resolve("h");
    try (HistoryWriter writer = HistoryWriter.open(file, "a1")) {
      Files.delete(file);
      writer.write("later", Map.of());
    }
    assertEquals("later", HistoryReader.read(file).get(0).kind());
  }

  @Test
  void aLineTornByAKillIsLeftOutAndTheNextRunStartsOnItsOwnLine() throws Exception {
    Path file = dir.resolve("h");
    try (HistoryWriter writer = HistoryWriter.open(file, "a1")) {
      writer.write("one", Map.of());
    }
    Files.writeString(file, "{\"at\":1,\"kin", StandardOpenOption.APPEND);
    try (HistoryWriter writer = HistoryWriter.open(file, "a1")) {
      writer.write("two", Map.of());
    }
    List<String> kinds = HistoryReader.read(file).stream().map(HistoryEvent::kind).toList();
    assertEquals(List.of("one", "two"), kinds);
  }

  @Test
  void eventsThatComeTogetherAreWrittenAsIfAlone() throws Exception {
    Path file = dir.resolve("h");
    int[] tasks = IntStream.range(0, 2_048).toArray();
    try (HistoryWriter writer = HistoryWriter.open(file, "n\"1")) {
      List<HistoryLine> lines = new ArrayList<>();
      for (long i = 0; i < 30; i++) { // several writes of 64 KiB
        lines.add(new HistoryLine("acks", Map.of("tasks", tasks, "checkpoint", i)));
      }
      lines.add(new HistoryLine("text", Map.of("state", "a \"b\"", "n", 7)));
      writer.writeAll(lines);
    }
    List<HistoryEvent> events = HistoryReader.read(file);
    assertEquals(31, events.size());
    for (int i = 0; i < 30; i++) {
      HistoryEvent event = events.get(i);
      assertEquals(i + 1, event.seq());
      assertEquals(i, event.number("checkpoint"));
      assertArrayEquals(tasks, event.numbers("tasks").toArray());
      assertEquals("acks", event.kind());
      assertEquals("n\"1", event.node());
    }
    assertEquals("a \"b\"", events.get(30).text("state"));
    assertEquals(7, events.get(30).number("n"));
    assertEquals(0, events.get(30).numbers("tasks").count());
  }

  @Test
  void eventsBeyondTheQueueAreDroppedAndALineSaysSo() throws Exception {
    Path file = dir.resolve("h");
    CompletableFuture<List<HistoryLine>> hanging = new CompletableFuture<>();
    try (HistoryWriter writer = HistoryWriter.open(file, "a1")) {
      writer.describe(hanging::join);
      for (int i = 1; i < HistoryWriter.MAX_QUEUED - 1; i++) {
        writer.writeAll(List.of());
      }
      CompletableFuture<Void> drained = new CompletableFuture<>();
      writer.describe(
          () -> {
            drained.complete(null);
            return List.of();
          });
      writer.write("dropped", Map.of());
      assertEquals(1, writer.dropped());
      hanging.complete(List.of(new HistoryLine("kept", Map.of())));
      drained.join();
    }
    List<HistoryEvent> events = HistoryReader.read(file);
    assertEquals(List.of("kept", "history-lost"), events.stream().map(HistoryEvent::kind).toList());
    assertEquals(1, events.get(1).number("batches"));
  }

  @Test
  void isBoundedToTwoFiles() throws Exception {
    Path file = dir.resolve("h");
    try (HistoryWriter writer = HistoryWriter.open(file, "a1", 1000)) {
      for (int i = 0; i < 200; i++) {
        writer.write("n", Map.of("i", i));
      }
    }
    assertTrue(Files.size(file) <= 1000);
    assertTrue(Files.size(HistoryWriter.old(file)) <= 1000);
    List<HistoryEvent> events = HistoryReader.read(file);
    assertEquals(199, events.get(events.size() - 1).number("i"));
    for (int i = 1; i < events.size(); i++) {
      assertEquals(events.get(i - 1).seq() + 1, events.get(i).seq());
    }
  }

  @Test
  void aTailGivesEachEventOnceAndWaitsForTheWholeLine() throws Exception {
    Path file = dir.resolve("h");
    HistoryTail tail = new HistoryTail(file);
    assertEquals(List.of(), tail.poll());
    String first = "{\"at\":1,\"seq\":1,\"node\":\"é\",\"kind\":\"x\"}\n";
    String second = "{\"at\":2,\"seq\":2,\"node\":\"é\",\"kind\":\"y\"}\n";
    byte[] bytes = (first + second).getBytes(StandardCharsets.UTF_8);
    List<String> kinds = new ArrayList<>();
    for (byte b : bytes) {
      Files.write(file, new byte[] {b}, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      tail.poll().forEach(e -> kinds.add(e.kind()));
    }
    assertEquals(List.of("x", "y"), kinds);
  }

  @Test
  void noLineIsTornByWritersOnSeveralThreads() throws Exception {
    Path file = dir.resolve("h");
    try (HistoryWriter writer = HistoryWriter.open(file, "a1")) {
      List<Thread> threads = new ArrayList<>();
      for (int t = 0; t < 4; t++) {
        Thread thread =
            new Thread(
                () -> {
                  for (int i = 0; i < 250; i++) {
                    writer.write("n", Map.of("i", i));
                  }
                });
        thread.start();
        threads.add(thread);
      }
      for (Thread thread : threads) {
        thread.join();
      }
    }
    assertEquals(1000, HistoryReader.read(file).size());
    assertEquals(1000, Files.readAllLines(file).size());
  }
}
