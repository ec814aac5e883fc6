package io.cairn.agent.questions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.diagnostics.Diagnostic;
import io.cairn.protocol.v1.DiagnosticQuestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiagnosticsTest {
  @TempDir Path root;

  private Path write(String name, int bytes) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    return Files.write(root.resolve(name), new byte[bytes]);
  }

  @Test
  void aFileCountsOnceForItsJobHoweverManyLinksItHas() throws IOException {
    Path state = write("work/job-7-a1-p0/task-0/1.sst", 100);
    Files.createLink(
        write("snapshots/job-7/task-0/c1-a1/index", 10).resolveSibling("1.sst"), state);
    write("copies/job-71.count.3-of-4/2.sst", 5);
    write("jars/job-7.jar", 3);
    Diagnostic.Disk disk = DiskUsage.of(root);
    assertEquals(Map.of("7", 110L, "71", 5L), disk.jobs());
    assertEquals(3, disk.otherBytes());
  }

  private static CompletableFuture<byte[]> ask(Diagnostics diagnostics, String kind) {
    return diagnostics.answer(DiagnosticQuestion.newBuilder().setKind(kind).build(), List.of());
  }

  @Test
  void questionsThatHangAreLimitedAndDoNotPreventAThreadDump() throws Exception {
    CompletableFuture<String> page = new CompletableFuture<>();
    Diagnostics diagnostics = new Diagnostics(root, page::join);
    List<CompletableFuture<byte[]>> hanging =
        Stream.generate(() -> ask(diagnostics, "METRICS")).limit(Diagnostics.MOST).toList();
    assertTrue(ask(diagnostics, "METRICS").isCompletedExceptionally());
    assertTrue(ask(diagnostics, "OF_A_LATER_RELEASE").isCompletedExceptionally());
    assertTrue(new String(ask(diagnostics, "THREADS").get(), UTF_8).contains("questionsThatHang"));
    page.complete("up 1");
    hanging.forEach(CompletableFuture::join);
    assertTrue(new String(ask(diagnostics, "METRICS").get(), UTF_8).contains("up 1"));
  }
}
