package io.cairn.process.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.ExitCode;
import io.cairn.process.HaltingFaultHandler;
import io.cairn.process.history.HistoryReader;
import io.cairn.process.history.HistoryWriter;
import io.cairn.process.launch.ChildProcess;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Each test starts a process that logs and then halts, as a coordinator or an agent would. */
@Tag("slow")
class QueuedLogTest {
  private static final Duration BOUND = Duration.ofMinutes(2);

  @TempDir Path directory;

  /** Its arguments are the format, the number of lines, and the file of its history. */
  public static final class Halting {
    private Halting() {}

    public static void main(String[] arguments) throws IOException {
      LogFormat.valueOf(arguments[0]).use("a1");
      QueuedLog.start();
      HistoryWriter history = HistoryWriter.open(Path.of(arguments[2]), "a1");
      for (int i = 0; i < Integer.parseInt(arguments[1]); i++) {
        LoggerFactory.getLogger(Halting.class).warn("line {} {}", i, "x".repeat(1_000));
      }
      history.write("end", Map.of("dropped", QueuedLog.dropped()));
      new HaltingFaultHandler("a1").halt("broken", null);
    }
  }

  private Launch halting(LogFormat format, int lines, String... options) {
    String history = directory.resolve("history").toString();
    return Jvm.plain()
        .quick(64)
        .with(options)
        .launch(Halting.class, format.name(), "" + lines, history);
  }

  /** Has the process hold a pipe open on this descriptor without reading it. */
  private Launch withPipe(Launch launch, int descriptor) {
    String script = "mkfifo \"$0\" && exec \"$@\" " + descriptor + "<>\"$0\"";
    return launch.through(List.of("sh", "-c", script, directory.resolve("pipe").toString()));
  }

  private long droppedUntilHalt(Launch launch) throws IOException {
    try (ChildProcess process = launch.start("halting", directory.resolve("log"))) {
      assertEquals(ExitCode.INTERNAL_FAULT, process.awaitExitCode(BOUND));
    }
    return HistoryReader.read(directory.resolve("history")).get(0).number("dropped");
  }

  @Test
  void aHaltWritesAllQueuedLinesBeforeItsOwn() throws Exception {
    assertEquals(0, droppedUntilHalt(halting(LogFormat.PLAIN, 1_000)));
    List<String> lines = Files.readAllLines(directory.resolve("log"));
    assertEquals(1_000, lines.stream().filter(line -> line.endsWith("xxx")).count());
    assertTrue(lines.get(lines.size() - 1).startsWith("FAULT a1: broken"));
  }

  @Test
  void aFullPipeStopsNeitherTheLoggingThreadNorTheHistoryNorTheHalt() throws Exception {
    assertTrue(droppedUntilHalt(withPipe(halting(LogFormat.JSON, 6_000), 2)) > 0);
  }

  @Test
  void aLogFileOfAUsersConfigurationIsQueuedToo() throws Exception {
    String xml =
        """
        <configuration>
          <appender name="file" class="ch.qos.logback.core.FileAppender">
            <file>PIPE</file><encoder><pattern>%msg%n</pattern></encoder>
          </appender>
          <root level="INFO"><appender-ref ref="file"/></root>
        </configuration>
        """
            .replace("PIPE", directory.resolve("pipe").toString());
    Path file = Files.writeString(directory.resolve("own.xml"), xml);
    Launch launch = halting(LogFormat.PLAIN, 3_000, "-Dlogback.configurationFile=" + file);
    assertTrue(droppedUntilHalt(withPipe(launch, 3)) > 0);
    assertTrue(Files.readString(directory.resolve("log")).contains("FAULT a1: broken"));
  }
}
