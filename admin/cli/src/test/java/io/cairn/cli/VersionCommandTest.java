package io.cairn.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class VersionCommandTest {
  @Test
  void theCommandPrintsTheReleasesOfCairnAndJava() throws Exception {
    StringWriter out = new StringWriter();
    assertEquals(0, CairnMain.commandLine().setOut(new PrintWriter(out)).execute("version"));
    assertEquals(List.of(new Version().getVersion()), out.toString().lines().toList());
  }
}
