package io.cairn.build;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs stages that succeed, but skip a check and two tests, with the scripts of CI. */
class SkipsTest {
  private static final String RUN =
      """
      set -euo pipefail
      source .ci/stages.bash
      begin
      stage lint echo 'manifests: SKIPPED, helm is missing'
      mkdir -p module/target/surefire-reports
      cat >module/target/surefire-reports/TEST-io.cairn.ChartTest-slow.xml <<END
        <testcase name="passes" classname="io.cairn.ChartTest(slow)" time="0.1"/>
        <testcase name="aborted(int)[1]" classname="io.cairn.ChartTest(slow)" time="0.0">
          <skipped type="Aborted"><![CDATA[Aborted: Assumption failed: no helm
      ]]></skipped>
        </testcase>
        <testcase name="disabled" classname="io.cairn.ChartTest(slow)" time="0.0">
          <skipped message="for now"/>
        </testcase>
      END
      """;

  @TempDir Path checkout;

  @BeforeEach
  void copyScripts() throws IOException {
    Files.createDirectory(checkout.resolve(".ci"));
    for (String script : List.of(".ci/skips", ".ci/stages.bash")) {
      Files.copy(Path.of("../..", script), checkout.resolve(script), COPY_ATTRIBUTES);
    }
  }

  @Test
  void ciFailsAndNamesEverySkipThatIsNotListed() throws Exception {
    assertRun(
        true,
        "# A reason.\nmanifests: another cause\n",
        1,
        "not listed: manifests: helm is missing\n",
        "not listed: ChartTest#aborted: no helm\n",
        "not listed: ChartTest#disabled: for now\n");
  }

  @Test
  void listedSkipsPass() throws Exception {
    assertRun(true, "# A reason.\nChartTest#*\nmanifests: helm *", 0, "3 listed, 0 not listed");
  }

  @Test
  void anEntryNeedsAReason() throws Exception {
    assertRun(true, "# A heading.\n\n*\n", 1, "write the reason for '*'");
  }

  @Test
  void outsideOfCiSkipsAreOnlyPrinted() throws Exception {
    assertRun(false, "", 0, "0 listed, 3 not listed");
  }

  private void assertRun(boolean ci, String list, int code, String... texts) throws Exception {
    Files.writeString(checkout.resolve(".ci/skips.txt"), list);
    Process run =
        new ProcessBuilder("env", "CI=" + ci, "bash", "-c", RUN)
            .directory(checkout.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(run.getInputStream().readAllBytes(), UTF_8);
    assertEquals(code, run.waitFor(), output);
    for (String text : texts) {
      assertTrue(output.contains(text), output);
    }
  }
}
