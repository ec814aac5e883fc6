package io.cairn.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.cli.CairnMain;
import io.cairn.cli.RecordedApi;
import io.cairn.process.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** BugReportIT tests the command with a real cluster. */
@Tag("slow")
class BugReportCommandTest {
  @TempDir Path directory;
  private final StringWriter out = new StringWriter();

  private int run(RecordedApi api, Path file) {
    return CairnMain.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(out))
        .execute(
            "bug-report",
            file.toString(),
            "--coordinators=" + api.address(),
            "--request-timeout=60");
  }

  @Test
  void anExistingFileIsKept() throws Exception {
    Path file = Files.writeString(directory.resolve("report.zip"), "mine");
    try (RecordedApi api = new RecordedApi()) {
      api.record("GET /api/v1/cluster?consistency=stale", 200, "{}");
      assertEquals(ExitCode.USAGE, run(api, file), out::toString);
    }
    assertEquals("mine", Files.readString(file));
  }

  @Test
  void behindATunnelOneCoordinatorGivesTheLogsOfAll() throws Exception {
    Path file = directory.resolve("report.zip");
    try (RecordedApi api = new RecordedApi();
        RecordedApi refusing = new RecordedApi()) {
      String members =
          "[{\"id\":\"c1\",\"admin\":\"%1$s\"},{\"id\":\"c2\",\"admin\":\"%1$s\"}]"
              .formatted(refusing.address());
      api.record(
              "GET /api/v1/cluster?consistency=stale",
              200,
              "{\"id\":\"c1\",\"members\":" + members + "}")
          .record("GET /api/v1/replica", 200, "{\"id\":\"c1\"}")
          .record("GET /api/v1/redacted/replica", 200, "{}")
          .record("GET /api/v1/redacted/replica/log", 200, "{\"text\":\"c1\"}")
          .record("GET /api/v1/redacted/members/c2/log", 200, "{\"text\":\"c2\"}");
      assertEquals(ExitCode.OK, run(api, file), out::toString);
    }
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (String id : List.of("c1", "c2")) {
        ZipEntry log = zip.getEntry("cairn-report/coordinators/" + id + "/log.txt");
        assertEquals(id + "\n", new String(zip.getInputStream(log).readAllBytes(), UTF_8));
      }
    }
  }
}
