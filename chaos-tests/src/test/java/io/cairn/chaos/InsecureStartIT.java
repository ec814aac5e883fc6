package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.ExitCode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A process that is told to listen beyond loopback, and to ask nobody who they are, ends at once.
 */
@Tag("slow")
class InsecureStartIT {
  private static final String COORDINATOR =
      """
      id: c1
      dataDir: "@data"
      bootstrap: true
      members:
        - {id: c1, raft: "127.0.0.1:11", session: "127.0.0.1:12", admin: "127.0.0.1:13"}
      blobStore: "file://@store"
      """;
  private static final String AGENT =
      """
      id: a1
      dataDir: "@data"
      coordinators: ["127.0.0.1:12"]
      slots: 1
      blobStore: "file://@store"
      """;

  @TempDir Path directory;

  @Test
  void aCoordinatorEndsWith2AndOneLineThatNamesTheWayOut() throws Exception {
    for (String port : List.of("raft", "session", "admin")) {
      assertRefused(
          "coordinator", COORDINATOR + "bind: {%s: \"0.0.0.0:14\"}\n".formatted(port), "bind");
    }
  }

  @Test
  void anAgentEndsWith2AndOneLineThatNamesTheWayOut() throws Exception {
    String data = "data: {bind: \"0.0.0.0:14\", advertisedHost: \"127.0.0.1\"}\n";
    assertRefused("agent", AGENT + data, "data");
    String metrics = "data: {bind: \"127.0.0.1:0\"}\nmetrics: {bind: \"0.0.0.0:14\"}\n";
    assertRefused("agent", AGENT + metrics, "metrics");
  }

  private void assertRefused(String role, String yaml, String key) throws Exception {
    String text = yaml.replace("@", directory + "/");
    try (LoneProcess process = LoneProcess.start(role, "x", text, directory)) {
      assertEquals(ExitCode.USAGE, process.awaitEnd(), () -> key);
      List<String> output = process.log();
      assertEquals(1, output.size(), output::toString);
      String line = output.get(0);
      assertTrue(line.startsWith(directory + "/x.yaml:"), line);
      assertTrue(line.contains(key), line);
      assertTrue(line.contains("0.0.0.0:14 can be reached from other machines"), line);
      assertTrue(line.contains("set tls, security."), line);
      assertTrue(line.contains("'security: {allowInsecure: true}'"), line);
    }
  }
}
