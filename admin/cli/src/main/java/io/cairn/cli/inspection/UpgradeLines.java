package io.cairn.cli.inspection;

import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.terminal.Words;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Describes an upgrade for people. */
public final class UpgradeLines {
  private static final String UNFINISHED =
      "the old version has unfinished work, which 'cairn job show' names";

  private UpgradeLines() {}

  /** Returns the lines of {@code job show}, such as {@code upgrade 2 by ada: DONE}. */
  static List<String> of(JobInfo.@Nullable Upgrade upgrade) {
    if (upgrade == null) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "upgrade %d by %s%s: %s%s"
            .formatted(
                upgrade.id(),
                upgrade.who(),
                upgrade.returnsTo() == 0
                    ? ""
                    : (upgrade.toCut() ? ", back to the cut of version " : ", back to version ")
                        + upgrade.returnsTo(),
                upgrade.status(),
                upgrade.cut() == 0 ? "" : ", cut at checkpoint " + upgrade.cut()));
    JobInfo.Probation probation = upgrade.probation();
    if (!upgrade.reason().isEmpty()) {
      lines.add("not upgraded: " + upgrade.reason());
    } else if (upgrade.waitsFor() != null) {
      lines.add("waits: " + upgrade.waitsFor());
    } else if (probation != null && !probation.hadInput()) {
      lines.add(
          upgrade.inProgress()
              ? "probation: " + starting(upgrade)
              : "probation: accepted without any input");
    }
    return lines;
  }

  /** Says what an upgrade that is PREPARING waits for. */
  public static String preparing(JobInfo.Upgrade upgrade) {
    if (upgrade.toCut()) {
      return "the sinks commit the newest checkpoint";
    }
    return upgrade.waitsFor() == null
        ? "agents fetch the new version; the old one keeps running"
        : UNFINISHED;
  }

  /** Says what an upgrade that is CUTTING waits for. */
  public static String cutting(JobInfo.Upgrade upgrade) {
    // Once the cut is complete, even a healthy job waits for its sinks, so that is not reported.
    return upgrade.waitsFor() == null || upgrade.cut() != 0
        ? "the old version takes its last checkpoint"
        : UNFINISHED;
  }

  /** Says what the new version of an upgrade that is STARTING has to do. */
  public static String starting(JobInfo.Upgrade upgrade) {
    JobInfo.Probation probation = upgrade.probation();
    if (probation != null && probation.hadInput()) {
      return "input has reached the new version, which must complete a checkpoint";
    }
    if (probation == null || probation.limitMillis() == 0) {
      return "the new version starts, and must complete a checkpoint";
    }
    return "the new version runs, and waits up to "
        + Words.span(probation.limitMillis())
        + " for input";
  }

  /** Returns the outcome of an upgrade that is DONE, with what the probation has not shown. */
  public static List<String> done(String job, JobInfo.Upgrade upgrade) {
    List<String> lines = new ArrayList<>();
    if (upgrade.cutGivenUp()) {
      lines.add(
          "the old version took no checkpoint, so the new one began "
              + (upgrade.cut() == 0
                  ? "where the old one had begun"
                  : "from checkpoint " + upgrade.cut()));
    }
    lines.add(
        upgrade.returnsTo() == 0
            ? "upgrade " + upgrade.id() + " is done: the new version has completed a checkpoint"
            : "the rollback is done: version "
                + upgrade.returnsTo()
                + " has completed a checkpoint");
    JobInfo.Probation probation = upgrade.probation();
    if (probation != null && !probation.hadInput()) {
      lines.add("it was accepted without any input, so it has not processed a record yet");
    } else if (probation != null && !probation.untried().isEmpty()) {
      lines.add("no record has reached " + String.join(", ", probation.untried()) + " yet");
    }
    if (probation != null && !probation.untried().isEmpty() && upgrade.returnsTo() == 0) {
      lines.add("if it fails, run 'cairn job rollback " + job + "'");
    }
    return lines;
  }
}
