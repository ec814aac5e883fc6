package io.cairn.cli.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.cli.terminal.Screen;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class ChaosCommandTest {
  @Test
  void aFindingKeepsItsLines() {
    StringWriter out = new StringWriter();
    String finding = "seed 1: the output is not the same\n  missing: 13 records";
    ChaosCommand.say(new Screen(out, false), finding);
    assertEquals(finding + "\n", out.toString());
  }
}
