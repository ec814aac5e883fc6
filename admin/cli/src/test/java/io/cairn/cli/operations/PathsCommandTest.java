package io.cairn.cli.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.cli.CairnMain;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PathsCommandTest {
  @TempDir private Path directory;

  /** Returns the exit code and everything that the command prints. */
  private String paths(String yaml) throws IOException {
    Path file = Files.writeString(directory.resolve("coordinator.yaml"), yaml);
    StringWriter output = new StringWriter();
    int exit =
        CairnMain.commandLine()
            .setOut(new PrintWriter(output, true))
            .setErr(new PrintWriter(output, true))
            .execute("cluster", "paths", file.toString());
    return exit + "\n" + output;
  }

  @Test
  void everyLocalPathIsListedHoweverTheYamlIsWritten() throws IOException {
    assertEquals(
        """
        0
        dataDir /data/my cairn/c1
        blobStore /mnt/a store
        tls.key /etc/cairn/c1.key
        security.tokens /etc/cairn/tokens
        security.agentSecret /etc/cairn/agent.secret
        """,
        paths(
            """
            dataDir: "/data/my cairn/c1/"  # on its own disk
            blobStore: file:///mnt/a%20store
            #kerberosKeytab: /etc/cairn/cairn.keytab
            tls:
              key: '/etc/cairn/tls/../c1.key'
            security: {tokens: /etc/cairn/tokens, agentSecret: /etc/cairn/agent.secret}
            """));
  }

  @Test
  void aRemoteStoreIsNoLocalPath() throws IOException {
    assertEquals("0\ndataDir /d\n", paths("dataDir: /d\nblobStore: hdfs://nn:8020/cairn\n"));
  }

  @Test
  void aPathThatWouldBeReadAsTwoLinesIsRefused() throws IOException {
    assertEquals(
        "2\ncairn: dataDir: the path has a control character; choose another path\n",
        paths("dataDir: \"/d\\ntls.key /k\"\nblobStore: file:///s\n"));
  }
}
