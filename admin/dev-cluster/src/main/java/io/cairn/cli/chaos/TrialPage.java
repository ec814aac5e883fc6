package io.cairn.cli.chaos;

import io.cairn.trial.Proof;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Builds the report of {@code cairn chaos} as a self-contained HTML page. */
final class TrialPage {
  private static final String STYLE =
      """
      body{font:15px/1.5 system-ui,sans-serif;margin:0;background:#f6f7f9;color:#1c2430}
      main{max-width:960px;margin:0 auto;padding:24px}h1{font-size:22px;margin:0}
      h2{font-size:16px;margin:28px 0 8px}pre{white-space:pre-wrap;background:#fff;padding:12px}
      .badge{display:inline-block;padding:3px 14px;border-radius:14px;color:#fff;font-weight:600}
      .good{background:#1d7f4e}.bad{background:#b3261e}
      table{border-collapse:collapse;width:100%;background:#fff}
      td,th{border-bottom:1px solid #e1e5ea;padding:6px 10px;text-align:left;vertical-align:top}
      .bar{position:relative;height:14px;background:#dcebe2;border-radius:3px;margin:4px 0}
      .bar i{position:absolute;top:0;bottom:0;background:#c2185b;border-radius:2px;min-width:3px}
      .figures{display:flex;flex-wrap:wrap;gap:12px}.figures b{display:block;font-size:26px}
      .figures div{flex:1 1 140px;background:#fff;border-radius:8px;padding:12px 16px}
      td:last-child{width:55%}td:not(:last-child){white-space:nowrap}
      @media(prefers-color-scheme:dark){body{background:#14181e;color:#dde3ea}
      pre,table,.figures div{background:#1d232b}
      td,th{border-color:#333c47}.bar{background:#26443a}}
      """;

  private final String job;
  private final List<Round> rounds = new ArrayList<>();
  private String inProcess = "";
  private List<String> notes = List.of();
  private String wrong = "";

  TrialPage(String job) {
    this.job = job;
  }

  void proof(Proof proof) {
    inProcess = proof.toString();
    notes = proof.notes();
  }

  void wrong(String message) {
    wrong = message;
  }

  void round(Round round) {
    rounds.add(round);
    round.wrong().ifPresent(this::wrong);
  }

  /** Describes a fault and its time in one line. */
  static String describe(Round.Injected one) {
    return "at " + seconds(one.atMillis()) + ": " + one.fault();
  }

  private static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1e3);
  }

  String html(boolean exact) {
    StringBuilder page =
        new StringBuilder("<!doctype html><html lang=\"en\"><meta charset=\"utf-8\">");
    page.append("<meta name=\"viewport\" content=\"width=device-width\"><title>")
        .append(text(job))
        .append("</title><style>")
        .append(STYLE)
        .append("</style><main><h1>")
        .append(text(job))
        .append("</h1><p><span class=\"badge ")
        .append(exact ? "good\">exact" : "bad\">not exact")
        .append("</span></p><p>")
        .append(text(proves(exact)))
        .append("</p>");
    if (!wrong.isEmpty()) {
      page.append("<pre>").append(text(wrong.strip())).append("</pre>");
    }
    if (!inProcess.isEmpty()) {
      page.append("<h2>Tasks that fail</h2><p>There were ").append(text(inProcess)).append(".</p>");
      notes.forEach(note -> page.append("<p>Note: ").append(text(note)).append(".</p>"));
    }
    if (!rounds.isEmpty()) {
      page.append("<h2>Processes that are killed or paused</h2>");
      appendMetrics(page);
      page.append("<table><tr><th>run<th>took<th>longest without output<th>what was done");
      for (int i = 0; i < rounds.size(); i++) {
        row(page, i + 1, rounds.get(i));
      }
      page.append("</table>");
    }
    return page.append("</main></html>\n").toString();
  }

  private void appendMetrics(StringBuilder page) {
    List<ProcessFault> faults =
        rounds.stream()
            .flatMap(round -> round.faults().stream())
            .map(Round.Injected::fault)
            .toList();
    long kills = faults.stream().filter(ProcessFault::kill).count();
    long still = rounds.stream().mapToLong(Round::stalledMillis).max().orElse(0);
    page.append("<div class=\"figures\">")
        .append(metric(rounds.size(), "runs on a cluster"))
        .append(metric(kills, "processes killed"))
        .append(metric(faults.size() - kills, "processes stopped"))
        .append(metric(seconds(still), "longest without output"))
        .append("</div><p>Each bar is one run. Red marks the times when a process was down.</p>");
  }

  private static String metric(Object value, String what) {
    return "<div><b>" + value + "</b>" + what + "</div>";
  }

  private static String proves(boolean exact) {
    return exact
        ? "In every run with faults, the job committed the same records as without faults: none is"
            + " missing, none is there twice."
        : "The job did not pass the test.";
  }

  private static void row(StringBuilder page, int number, Round round) {
    page.append("<tr><td>")
        .append(number)
        .append("<td>")
        .append(seconds(round.millis()))
        .append("<td>")
        .append(seconds(round.stalledMillis()))
        .append("<td><div class=\"bar\">");
    for (Round.Injected one : round.faults()) {
      double all = Math.max(1, round.millis());
      page.append(
          String.format(
              Locale.ROOT,
              "<i style=\"left:%.1f%%;width:%.1f%%\"></i>",
              Math.min(99, 100 * one.atMillis() / all),
              Math.min(
                  100 - Math.min(99, 100 * one.atMillis() / all),
                  100 * one.fault().millis() / all)));
    }
    page.append("</div>")
        .append(round.rescaled() ? "the job is rescaled<br>" : "")
        .append(
            round.faults().isEmpty()
                ? "no fault struck, so this run proves nothing about faults"
                : "");
    round.faults().forEach(one -> page.append(text(describe(one))).append("<br>"));
  }

  /** Escapes text for HTML. */
  private static String text(String any) {
    return any.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
