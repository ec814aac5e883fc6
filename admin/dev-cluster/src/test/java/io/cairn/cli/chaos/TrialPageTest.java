package io.cairn.cli.chaos;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrialPageTest {
  @Test
  void saysWhatWasDoneWhenAndHowLongOutputStoodStill() {
    TrialPage page = new TrialPage("Orders");
    page.round(new Round(900, 400, List.of(), false, Optional.empty()));
    Round.Injected kill = new Round.Injected(new ProcessFault("a2", true, 2_000), 2_100);
    page.round(new Round(9_221, 7_578, List.of(kill), true, Optional.empty()));

    String html = page.html(true);

    for (String part :
        List.of(
            "<b>2</b>runs",
            "<b>1</b>processes killed",
            "<b>0</b>processes stopped",
            "<b>7.6 s</b>longest",
            "no fault struck, so this run proves nothing",
            "the job is rescaled",
            "at 2.1 s: a2 is killed")) {
      assertTrue(html.contains(part), part + " is not in " + html);
    }
  }

  @Test
  void recordsStayText() {
    TrialPage page = new TrialPage("<i>");
    page.wrong("missing: <script>");

    String html = page.html(false);

    assertTrue(html.contains("missing: &lt;script&gt;"), html);
    assertFalse(html.contains("<i>"), html);
  }
}
