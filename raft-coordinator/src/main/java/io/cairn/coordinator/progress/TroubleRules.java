package io.cairn.coordinator.progress;

import io.cairn.admin.answer.JobHealth;
import io.cairn.admin.answer.JobHealth.Count;
import io.cairn.admin.answer.JobHealth.Sink;
import io.cairn.admin.answer.JobHealth.UnreachableInput;
import io.cairn.coordinator.progress.Trouble.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Detects the {@link Trouble troubles} of a job from its health metrics and watermarks. A trouble
 * is a problem that delays the job's output or makes it incomplete, and each trouble raises an
 * alarm. In this class, a <em>store</em> is the external system to which a sink writes. This class
 * has no side effects.
 *
 * <p>The threshold that ends a trouble is lower than the threshold that starts it. A value near the
 * threshold therefore does not raise and clear an alarm repeatedly.
 */
public final class TroubleRules {
  /**
   * Output that has waited this long for its store raises an alarm. The goal is to raise the alarm
   * within 30 s of the last successful delivery. The sink has new output at most one checkpoint
   * interval after that delivery, commonly 10 s. That output then waits for these 12 s, and
   * reporting the wait takes another 3 s, which makes 25 s in total. A normal database restart is
   * shorter than this threshold, and so raises no alarm.
   */
  static final long OUTPUT_WAITS_MILLIS = 12_000;

  /** A store has recovered when its oldest waiting output is younger than this. */
  static final long OUTPUT_RECOVERED_MILLIS = 5_000;

  /**
   * A source that has been unable to read for this long raises an alarm. The time starts when the
   * source notices that its server is gone, which may be a few seconds after the actual failure.
   */
  static final long INPUT_UNREACHABLE_MILLIS = 10_000;

  /**
   * A watermark that has not advanced for this long raises an alarm. The threshold is several times
   * the usual timeout after which a silent split counts as idle. It is also long enough for
   * timestamps that are rounded to whole minutes to advance the watermark.
   */
  static final long WATERMARK_STALLED_MILLIS = 60_000;

  /** A watermark this far ahead of the clock raises an alarm. Normal clock skew is smaller. */
  static final long WATERMARK_AHEAD_MILLIS = 60_000;

  /**
   * How long an alarm stays raised after a record was late, had a timestamp in the future, or could
   * not be processed. Monitoring systems poll at least once in this time, so they do not miss the
   * alarm.
   */
  static final long RECENT_MILLIS = 5 * 60_000;

  /**
   * Matches the exception name and the store's address at the start of a sink's error. The groups
   * capture the marks of {@link io.cairn.process.text.PrivateText}, which must stay.
   */
  private static final Pattern PREAMBLE =
      Pattern.compile(
          "^(\\x{FDD0}\\x{FDD1})?IOException: "
              + "(?:(\\x{FDD0})?[^\\s\\x{FDD1}]+://[^\\s\\x{FDD1}]+(\\x{FDD1})?: )?");

  private final JobProgress job;
  private final JobHealth health;
  private final List<Trouble> known;
  private final List<Trouble> found = new ArrayList<>();

  private TroubleRules(JobProgress job, List<Trouble> known) {
    this.job = job;
    this.health = HealthFigures.of(job);
    this.known = known;
  }

  /**
   * Returns the current troubles of a job, ordered by kind.
   *
   * @param known the troubles that the previous check found
   * @param checkpointMillis the checkpoint interval
   * @param nowMillis the current time in milliseconds since the epoch
   */
  public static List<Trouble> of(
      JobProgress job, List<Trouble> known, long checkpointMillis, long nowMillis) {
    TroubleRules rules = new TroubleRules(job, known);
    rules.health.sinks().forEach(sink -> rules.sink(sink, checkpointMillis));
    rules.health.unreachableInputs().forEach(rules::input);
    Watermarks.stall(job).ifPresent(rules::stall);
    rules.ahead(nowMillis);
    rules.counts();
    return rules.found;
  }

  private boolean had(Kind kind, String operator) {
    return known.stream().anyMatch(trouble -> trouble.is(kind, operator));
  }

  /**
   * Checks whether a sink's output is waiting too long. Each checkpoint releases one batch of
   * output, and even a healthy store needs time for a large batch. As long as a store keeps
   * accepting output, it therefore counts as too slow only if it falls a whole checkpoint interval
   * behind.
   */
  private void sink(Sink sink, long checkpointMillis) {
    boolean had = had(Kind.OUTPUT_WAITS, sink.operator());
    long limit = had ? OUTPUT_RECOVERED_MILLIS : OUTPUT_WAITS_MILLIS;
    boolean paused = sink.pausedMillis() >= limit;
    boolean slow = sink.waitingMillis() >= Math.max(limit, checkpointMillis / (had ? 2 : 1));
    boolean stillFails = had && !sink.lastError().isEmpty();
    if (!paused && !slow && !stillFails) {
      return;
    }
    String store = sink.store().isEmpty() ? "the store of " + sink.operator() : sink.store();
    String why = cause(sink);
    String cure = "look at that store; the output is kept";
    if (why.isEmpty() && sink.pausedMillis() >= OUTPUT_WAITS_MILLIS) {
      why = "a call has not returned, and there is no error";
      cure = "check that store for locks, and check the network";
    } else if (why.isEmpty()) {
      why = "the store accepts output more slowly than the job produces it";
      cure = "look at the load and quotas of that store";
    }
    found.add(
        new Trouble(
            Kind.OUTPUT_WAITS,
            sink.operator(),
            true,
            "output waits for " + store,
            why,
            sink.waitingMillis(),
            cure));
  }

  /**
   * Returns the sink's last error. If the alarm already names the store, the exception name and the
   * address are removed so that the error fits a narrow terminal.
   */
  private static String cause(Sink sink) {
    String error = sink.lastError();
    return sink.store().isEmpty() ? error : PREAMBLE.matcher(error).replaceFirst("$1$2$3");
  }

  private void input(UnreachableInput input) {
    if (input.forMillis() >= INPUT_UNREACHABLE_MILLIS
        || had(Kind.INPUT_UNREACHABLE, input.operator())) {
      found.add(
          new Trouble(
              Kind.INPUT_UNREACHABLE,
              input.operator(),
              true,
              input.operator() + " cannot read its input",
              input.why(),
              input.forMillis(),
              "look at that server; the job keeps trying"));
    }
  }

  /**
   * Checks a watermark that does not advance. If the source that holds it back is reading records,
   * the trouble is a warning instead of a critical alarm. The timestamps of those records may
   * simply be coarse.
   */
  private void stall(Watermarks.Stall stall) {
    String source = job.graph().operatorOf(stall.source()).id();
    boolean explained =
        found.stream().anyMatch(trouble -> trouble.is(Kind.INPUT_UNREACHABLE, source))
            || (stall.replaying() && !had(Kind.WATERMARK_STALLED, ""));
    if (stall.millis() < WATERMARK_STALLED_MILLIS || explained) {
      return;
    }
    TaskPace holder = job.tasks().get(stall.source());
    boolean reads = holder != null && job.inputPerSecond(holder) > 0;
    found.add(
        new Trouble(
            Kind.WATERMARK_STALLED,
            "",
            !reads,
            "its watermark stands still while records come",
            "held by " + Watermarks.name(job, stall.source()),
            stall.millis(),
            ControlOperator.isIn(job.graph())
                ? "check that source, and withIdleness or table.exec.source.idle-timeout"
                : "check that split, and Watermarks.idleTimeout"));
  }

  /**
   * Checks whether a watermark is ahead of the clock. That is critical if late records are being
   * dropped. Otherwise it is only a warning, because a job may generate future dates on purpose.
   */
  private void ahead(long nowMillis) {
    int task = Watermarks.foremostUnexpected(job);
    long ahead = Watermarks.aheadMillis(job, task, nowMillis);
    if (ahead < WATERMARK_AHEAD_MILLIS / (had(Kind.WATERMARK_AHEAD, "") ? 2 : 1)) {
      return;
    }
    int source = Watermarks.origin(job, task);
    found.add(
        new Trouble(
            Kind.WATERMARK_AHEAD,
            "",
            health.lateRecords().stream().anyMatch(TroubleRules::isRecent),
            "its watermark is ahead of the clock",
            "by %s, at %s, from %s"
                .formatted(
                    Spans.format(ahead),
                    WatermarkText.moment(nowMillis + ahead),
                    Watermarks.name(job, source)),
            0,
            ControlOperator.isIn(job.graph())
                ? "correct the timestamps, and restart the job, which resets Flink's watermarks"
                : "correct the timestamps, cancel the job, and submit it with"
                    + " --set cairn.watermarks.rewind=true; if the dates are intended, submit it"
                    + " with --set cairn.watermarks.future=allow"));
  }

  private void counts() {
    count(
        Kind.FUTURE_TIMESTAMPS,
        health.futureRecords(),
        "reads timestamps far ahead of the clock",
        "correct their producer's clock, or divert them with futureRecordsTo");
    count(
        Kind.LATE_RECORDS,
        health.lateRecords(),
        "drops late records",
        "allow more lateness, or send them to a side output");
    count(
        Kind.BAD_RECORDS,
        health.badRecords(),
        "skips bad records or writes dead letters",
        "read its dead letters, or 'cairn job logs'");
  }

  private void count(Kind kind, List<Count> counts, String what, String cure) {
    for (Count count : counts) {
      if (isRecent(count)) {
        String operator = count.operator();
        found.add(
            new Trouble(
                kind, operator, false, operator + " " + what, ProgressText.count(count), 0, cure));
      }
    }
  }

  private static boolean isRecent(Count count) {
    return count.agoMillis() < RECENT_MILLIS;
  }
}
