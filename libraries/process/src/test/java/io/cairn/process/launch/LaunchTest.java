package io.cairn.process.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.ParentWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LaunchTest {
  private static final Duration BOUND = Duration.ofSeconds(60);
  private static final Duration BRIEF = Duration.ofMillis(200);

  @TempDir Path directory;

  /** Serves until it is killed, or its parent is gone. */
  static final class Server {
    public static void main(String[] args) throws InterruptedException {
      ParentWatch.startIfEnabled();
      System.out.println("ready " + args[0]);
      new CountDownLatch(1).await();
    }
  }

  private static Launch shell(String script) {
    return Launch.of("sh", "-c", script);
  }

  private ChildProcess start(Launch launch) throws IOException {
    return launch.start("child", directory.resolve("child.log"));
  }

  @Test
  void aProgramIsRunWithItsInputDirectoryAndEnvironment() throws Exception {
    Finished finished =
        shell("read -r answer; echo \"$answer $A ${B:-none} $(pwd -P)\"; echo late >&2; exit 3")
            .in(directory)
            .with(Map.of("A", "a", "B", "b"))
            .without("B")
            .answering("yes\n")
            .run(BOUND);
    assertEquals("yes a none " + directory.toRealPath() + "\nlate\n", finished.output());
    assertEquals(OptionalInt.of(3), finished.exitCode());
    String message = assertThrows(IOException.class, finished::requireSuccess).getMessage();
    assertTrue(message.contains("ended with 3: yes a"), message);
  }

  @Test
  void errorsCanBeKeptApart() throws Exception {
    Finished finished = shell("echo out; echo err >&2").runWithErrorsApart(BOUND);
    assertEquals(List.of("out\n", "err\n"), List.of(finished.requireSuccess(), finished.errors()));
  }

  @Test
  void aProgramThatHangsIsKilledAtItsTimeLimit() throws Exception {
    Finished finished = Launch.of("sleep", "600").run(BRIEF);
    assertEquals(OptionalInt.empty(), finished.exitCode());
    assertFalse(finished.succeeded());
    assertTrue(
        ProcessHandle.current()
            .children()
            .noneMatch(child -> child.info().commandLine().orElse("").endsWith("sleep 600")));
  }

  @Test
  void aJvmIsReadyWhenItSaysSoAndEndsWithItsParent() throws Exception {
    try (ChildProcess child =
        start(Jvm.ofCairn().quick(32).launch(Server.class, "here").inOwnSession())) {
      assertEquals("ready here", child.awaitReady(BOUND));
      assertTrue(child.ready());
      child.closeInput();
      assertTrue(child.awaitEnd(BOUND));
      assertFalse(child.ready());
    }
  }

  @Test
  void theOptionsOfTestsComeBeforeThoseOfTheCaller() {
    String before = System.getProperty(Jvm.TEST_OPTIONS, "");
    try {
      System.setProperty(Jvm.TEST_OPTIONS, " -Da=1  -Db=1");
      Jvm jvm = Jvm.plain().with("-Da=2").classPath("x.jar");
      assertEquals(
          List.of(Jvm.tool("java"), "-Da=1", "-Db=1", "-Da=2", "-cp", "x.jar", "Main", "go"),
          jvm.command("Main", List.of("go")));
      System.clearProperty(Jvm.TEST_OPTIONS);
      assertEquals("-cp", Jvm.plain().command("Main", List.of()).get(1));
    } finally {
      System.setProperty(Jvm.TEST_OPTIONS, before);
    }
  }

  @Test
  void anyOtherProgramCanEndWithItsParentToo() throws Exception {
    try (ChildProcess child =
        start(shell("echo ready; exec sleep 600").endingWithParent(Signal.KILL))) {
      child.awaitReady(BOUND);
      assertFalse(child.awaitEnd(BRIEF));
      child.closeInput();
      assertEquals(128 + 9, child.awaitExitCode(BOUND));
    }
  }

  @Test
  void aChildThatEndsTooEarlyIsReportedWithTheEndOfItsLog() throws Exception {
    Launch failing = shell("echo 'the disk is full' >&2; exit 3").endingWithParent(Signal.KILL);
    try (ChildProcess child = start(failing)) {
      assertEquals(
          "child ended with code 3 before it was ready; the end of its log:\n    the disk is full",
          assertThrows(IOException.class, () -> child.awaitReady(BOUND)).getMessage());
    }
  }

  @Test
  void aChildThatIsNotReadyInTimeIsKilled() throws Exception {
    try (ChildProcess child = start(Launch.of("cat"))) {
      String message = assertThrows(IOException.class, () -> child.awaitReady(BRIEF)).getMessage();
      assertTrue(message.startsWith("child is not ready after"), message);
      assertFalse(child.alive());
    }
  }

  @Test
  void aStoppedChildAnswersOnlyWhenItGoesOn() throws Exception {
    try (ChildProcess child = start(Launch.of("cat"))) {
      child.signal(Signal.STOP);
      child.tell("other");
      child.tell("answer 42");
      assertThrows(IOException.class, () -> child.nextLine(BRIEF));
      child.signal(Signal.CONT);
      assertEquals("42", child.awaitLine("answer ", BOUND));
      child.kill();
      assertEquals(Optional.empty(), child.nextLine(BOUND));
      assertThrows(IOException.class, () -> child.signal(Signal.CONT));
    }
  }

  @Test
  void theLogHasBothStreamsOfEveryStart() throws Exception {
    start(shell("echo first")).awaitSuccess(BOUND);
    ChildProcess second = start(shell("echo second >&2; seq 20000"));
    second.awaitSuccess(BOUND);
    assertEquals(List.of("first", "second", "1"), second.log().subList(0, 3));
    assertEquals(20_002, second.log().size());
  }
}
