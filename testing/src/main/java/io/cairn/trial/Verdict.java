package io.cairn.trial;

import java.util.List;
import java.util.Optional;

/** Looks for the reason why the output of a run with failures is wrong. */
final class Verdict {
  private final Runs runs;
  private final Samples samples;
  private final Runs.Outcome peace;

  Verdict(Runs runs, JobTrial.Peace peace) {
    this.runs = runs;
    this.samples = peace.samples();
    this.peace = peace.outcome();
  }

  /** The failures that lead to it, and what is likely to be wrong, a line each. */
  String why(Runs.Outcome wrong) throws Exception {
    boolean also = JobTrial.wrong(peace, runs.run(List.of(), Samples.none())).isPresent();
    String since = also ? "it differs without failures, too, now and then" : failures(wrong);
    String reason = reason().map("%n  likely reason: %s"::formatted).orElse("");
    return "%n  %s%s".formatted(since, reason);
  }

  /** Why even runs without failures differ, in a line. */
  String reasonOrHint() throws Exception {
    return reason()
        .map("%n  likely reason: %s"::formatted)
        .orElse(
            ("%n  records of several sources meet in any order: compare only what does not depend"
                    + " on it, with comparing(…)")
                .formatted());
  }

  private String failures(Runs.Outcome wrong) throws Exception {
    for (Strike strike : wrong.struck()) {
      if (JobTrial.wrong(peace, runs.run(List.of(strike), Samples.none())).isPresent()) {
        return "one failure is enough: " + strike;
      }
    }
    return "failures: "
        + String.join(", then ", wrong.struck().stream().map(Strike::toString).toList());
  }

  private Optional<String> reason() throws Exception {
    Optional<String> operator = new Suspects(runs.definition(), samples).reason();
    return operator.isPresent() ? operator : hastySink();
  }

  /** A sink shows nothing before a checkpoint is complete, and here none is. */
  private Optional<String> hastySink() throws Exception {
    for (Strike.Call call : peace.calls().keySet()) {
      if (call.method().equals("prepare")) {
        List<String> early = runs.withoutCheckpoint(new Strike(call, 1, false));
        if (!early.isEmpty()) {
          return Optional.of(
              "sink '%s' shows records before their checkpoint is complete, such as '%s'"
                  .formatted(call.operator(), early.get(0)));
        }
      }
    }
    return Optional.empty();
  }
}
