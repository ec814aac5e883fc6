package io.cairn.coordinator.progress;

import io.cairn.coordinator.progress.JobHealth.Count;
import io.cairn.coordinator.progress.JobHealth.Sink;
import io.cairn.coordinator.progress.JobHealth.UnreachableInput;
import io.cairn.coordinator.progress.Trouble.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Judges a job by what arrives. Pure.
 *
 * <p>A trouble begins at one limit and ends at a lower one, so that a measure near the limit does
 * not raise and clear an alarm again and again.
 */
public final class TroubleRules {
  /**
   * A pause in delivery is to be an alarm before it has lasted 30 s. Output begins to wait up to a
   * checkpoint interval after the last delivery, commonly 10 s, and heartbeats and the leader take
   * another 3 s. A database that restarts is back sooner.
   */
  static final long OUTPUT_WAITS_MILLIS = 12_000;

  /** A store that was in trouble is well again when its output is younger than this. */
  static final long OUTPUT_RECOVERED_MILLIS = 5_000;

  /** A source itself takes some seconds to notice that its server is gone. */
  static final long INPUT_UNREACHABLE_MILLIS = 10_000;

  /** Several idle timeouts; and timestamps in whole minutes move a watermark sooner. */
  static final long WATERMARK_STALLED_MILLIS = 60_000;

  /** The clocks of those who write the records differ by less. */
  static final long WATERMARK_AHEAD_MILLIS = 60_000;

  /** For so long a late, future or bad record is worth an alarm: every monitor looks once. */
  static final long RECENT_MILLIS = 5 * 60_000;

  /** The class of every outage, and the address that a sink puts before its error. */
  private static final Pattern PREAMBLE = Pattern.compile("^IOException: (?:\\S+://\\S+: )?");

  private final JobProgress job;
  private final JobHealth health;
  private final List<Trouble> known;
  private final List<Trouble> found = new ArrayList<>();

  private TroubleRules(JobProgress job, List<Trouble> known) {
    this.job = job;
    this.health = JobHealth.of(job);
    this.known = known;
  }

  /**
   * The troubles that a job has now, in the order of their kinds.
   *
   * @param known those that it had when it was last judged
   * @param checkpointMillis the time from one checkpoint to the next
   * @param nowMillis since 1970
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
   * Output comes in one piece for each checkpoint, and a large piece takes long in a store that is
   * well. So a store that takes output is too slow only if it needs longer than the next piece.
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
      cure = "look for locks there, and at the network";
    } else if (why.isEmpty()) {
      why = "it takes output more slowly than the job makes it";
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
   * The last error without what says nothing beside the store's name: a narrow line has no room.
   */
  private static String cause(Sink sink) {
    String error = sink.lastError();
    return sink.store().isEmpty() ? error : PREAMBLE.matcher(error).replaceFirst("");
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
   * It is only a warning if the source that holds the watermark reads records itself: their
   * timestamps may just be coarse.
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
    boolean reads = holder != null && holder.lately().emittedPerSecond() > 0;
    found.add(
        new Trouble(
            Kind.WATERMARK_STALLED,
            "",
            !reads,
            "its watermark stands still while records come",
            "held by " + Watermarks.name(job, stall.source()),
            stall.millis(),
            "check that split, and Watermarks.idleTimeout"));
  }

  /** Alone it is a warning, as a job may generate future dates on purpose without saying so. */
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
                    Spans.inWords(ahead),
                    WatermarkText.moment(nowMillis + ahead),
                    Watermarks.name(job, source)),
            0,
            "correct the timestamps, cancel the job, and submit it with"
                + " --set cairn.watermarks.rewind=true; if the dates are meant, with"
                + " --set cairn.watermarks.future=allow"));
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
