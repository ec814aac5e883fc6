package io.cairn.examples.incidents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.local.LocalJob;
import io.cairn.testing.OperatorRun;
import io.cairn.testing.SinkContract;
import io.cairn.testing.SourceContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class IncidentsTest {
  @TempDir Path directory;

  private Path file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  private List<String> delivered() throws IOException {
    List<String> lines = new ArrayList<>();
    if (Files.isDirectory(directory.resolve("outbox"))) {
      try (var files = Files.newDirectoryStream(directory.resolve("outbox"), "*.txt")) {
        for (Path file : files) {
          lines.addAll(Files.readAllLines(file));
        }
      }
    }
    return lines;
  }

  @Test
  void theSourceGoesBackToItsPosition() throws Exception {
    String lines =
        IntStream.range(0, 20_000).mapToObj(i -> "line " + i + "\n").collect(Collectors.joining());
    Path log = file("log", lines);
    SourceContract.check(() -> new LogTail(log), 20_000);
  }

  @Test
  void theSinkDeliversEachLineOnce() throws Exception {
    SinkContract.check(
        () -> new PreparedFileSink(directory.resolve("outbox")), i -> "line " + i, this::delivered);
  }

  @Test
  void linesGoToTheTeamOfTheirService() throws Exception {
    Path teams = file("teams.csv", "name,team\npay,ada\n");
    try (OperatorRun<String, String> run = OperatorRun.of(() -> new WithTeam(teams))) {
      run.process("pay card refused", "mail full");
      assertEquals(List.of("ada: pay card refused", "nobody: mail full"), run.emitted());
    }
  }

  @Test
  @Timeout(60)
  void theJobFollowsItsLogUntilItIsDrained() throws Exception {
    Map<String, String> arguments =
        Map.of(
            "log", file("log", "pay refused\nmail fu").toString(),
            "teams", file("teams.csv", "name,team\npay,ada\n").toString(),
            "outbox", directory.resolve("outbox").toString());
    try (LocalJob job = LocalJob.start(new Incidents(), arguments)) {
      while (delivered().isEmpty()) {
        Thread.onSpinWait();
      }
      job.drain();
      job.awaitEnd();
    }
    assertEquals(List.of("ada: pay refused"), delivered());
  }
}
