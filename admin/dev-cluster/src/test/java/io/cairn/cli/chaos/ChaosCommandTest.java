package io.cairn.cli.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.cli.CairnMain;
import io.cairn.cli.terminal.Screen;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChaosCommandTest {
  @Test
  void aFindingKeepsItsLines() {
    StringWriter out = new StringWriter();
    String finding = "seed 1: the output is not the same\n  missing: 13 records";
    ChaosCommand.say(new Screen(out, false), finding);
    assertEquals(finding + "\n", out.toString());
  }

  @Test
  void aRunInWhichNoFaultStruckIsNotCalledExact() {
    Round.Injected kill = new Round.Injected(new ProcessFault("a1", true, 100), 200);
    String without = new Round(900, 0, List.of(), false, Optional.empty()).summary();
    String with = new Round(900, 0, List.of(kill), true, Optional.empty()).summary();
    assertTrue(without.endsWith("no fault struck: proves nothing about faults"), without);
    assertTrue(with.endsWith("1 fault, rescaled: exact"), with);
  }

  @Test
  void anOptionForFlinkJobsIsRefusedForOtherJobs() {
    StringWriter errors = new StringWriter();
    int code =
        CairnMain.commandLine()
            .setErr(new PrintWriter(errors))
            .execute("chaos", "job.jar", "--class=Words", "--library=more.jar");
    assertEquals(2, code);
    assertTrue(errors.toString().contains("--library is only for Flink jobs"), errors::toString);
  }
}
