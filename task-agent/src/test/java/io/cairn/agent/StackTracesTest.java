package io.cairn.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.text.PrivateText;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the coordinators get of an exception, and what a viewer sees of that. */
class StackTracesTest {
  private static final String CANARY =
      "canary" + new Random().nextLong(Long.MAX_VALUE / 2, Long.MAX_VALUE);

  private static <T extends Throwable> T thrownBy(T thrown, String... classes) {
    thrown.setStackTrace(
        Arrays.stream(classes)
            .map(name -> new StackTraceElement(name, "run", "File.java", 7))
            .toArray(StackTraceElement[]::new));
    return thrown;
  }

  private static String lineForViewer(Throwable thrown) {
    Thrown.ByJob copy = Thrown.copyOf(thrown);
    return PrivateText.forViewer(copy.safePhrases().mark(copy.line()));
  }

  @Test
  void ofAJobsExceptionAViewerSeesTheClassesAndTheFrames() {
    Throwable cause = thrownBy(new IOException(CANARY), "org.example.Rates", "org.example.Job");
    Throwable thrown =
        thrownBy(new IllegalStateException("no rate for " + CANARY, cause), "org.example.Job");
    String trace = StackTraces.marked(Thrown.copyOf(thrown));

    assertEquals(
        """
        java.lang.IllegalStateException: …
        \tat org.example.Job.run(File.java:7)
        Caused by: java.io.IOException: …
        \tat org.example.Rates.run(File.java:7)
        \t... 1 more""",
        PrivateText.forViewer(trace));
    assertTrue(PrivateText.plain(trace).contains("no rate for " + CANARY + "\n"), trace);
    assertEquals("IllegalStateException: …", lineForViewer(thrown));
  }

  @Test
  void theFurtherLinesOfAMessageAreShownButNotToAViewer() {
    String message = "duplicate key\r\n  Detail: " + CANARY + "\n\tat a.Server.run(Server.java:1)";
    String trace =
        StackTraces.marked(Thrown.copyOf(thrownBy(new IOException(message), "org.example.Job")));
    String frame = "\n\tat org.example.Job.run(File.java:7)";
    assertEquals(
        "java.io.IOException: duplicate key\\nDetail: " + CANARY + frame, PrivateText.plain(trace));
    assertEquals("java.io.IOException: …" + frame, PrivateText.forViewer(trace));
  }

  @Test
  void aMessageCannotPoseAsAFrame() {
    Throwable thrown = thrownBy(new IOException("x\n\tat " + CANARY), "org.example.Job");

    assertFalse(PrivateText.forViewer(StackTraces.marked(Thrown.copyOf(thrown))).contains(CANARY));
  }

  @Test
  void cairnsOwnMessageStaysWithoutWhatItQuotes() {
    Throwable thrown =
        assertThrows(
            IllegalArgumentException.class,
            () -> {
              throw new IllegalArgumentException("the key " + CANARY + " is not known here");
            });

    assertEquals("IllegalArgumentException: the key … is not known here", lineForViewer(thrown));
  }

  @Test
  void codeThatSeesOnlyBytesKeepsItsWholeMessageUnlessAJobCalledIt() {
    String store = "io.cairn.storage.blob.HadoopBlobStore";
    String client = "org.apache.hadoop.Client";

    assertEquals(
        "IOException: " + CANARY,
        lineForViewer(thrownBy(new IOException(CANARY), client, store, "io.cairn.agent.X")));
    assertEquals(
        "IOException: …",
        lineForViewer(thrownBy(new IOException(CANARY), client, store, "org.example.Job")));
  }

  @Test
  void theReasonWithWhichAJobRejectsARecordIsPrivate() {
    String rules = "io.cairn.api.BadRecords";
    String message = "bad record at " + CANARY;

    assertTrue(
        lineForViewer(thrownBy(new IllegalStateException(message), rules, "io.cairn.kafka.Reader"))
            .endsWith(message));
    assertEquals(
        "IllegalStateException: bad record at …",
        lineForViewer(
            thrownBy(
                new IllegalStateException(message), rules, "io.cairn.agent.task.SideOutputs")));
  }

  @Test
  void aMessageWithoutValuesEndsWhereItQuotesAJobsException() {
    for (String quoted : List.of(CANARY, "x".repeat(400) + ": " + CANARY)) {
      Throwable thrown = new IncompatibleStateException(String.join(" ", "s7", "fails:", quoted));
      thrown.initCause(thrownBy(new IOException(quoted), "org.example.Job"));

      assertEquals("IncompatibleStateException: s7 fails: …", lineForViewer(thrown));
    }
  }

  @Test
  void aDeepTraceKeepsItsRootCauseWithinTheLimit() {
    Throwable thrown = null;
    for (int i = 0; i < 8; i++) {
      String name = "org.example." + "Long".repeat(15) + i;
      String[] classes = IntStream.range(0, 200).mapToObj(n -> name + n).toArray(String[]::new);
      thrown = thrownBy(new IOException("cause " + i + "!".repeat(900), thrown), classes);
    }
    String trace = StackTraces.marked(Thrown.copyOf(thrown));

    assertTrue(trace.getBytes(UTF_8).length <= 6 << 10, trace.length() + " characters");
    assertTrue(PrivateText.plain(trace).contains("Caused by: java.io.IOException: cause 0"));
    assertTrue(PrivateText.forViewer(trace).contains("Long00.run"));
  }
}
