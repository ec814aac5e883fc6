package io.cairn.agent.task;

import java.util.ArrayDeque;
import java.util.List;

/**
 * Makes one watermark from several: from the splits of a source, or from the channels of a chain.
 * Of the chain's thread.
 *
 * <p>The <em>candidate</em> is the least watermark of the active inputs. Idle inputs are left out,
 * however old their watermarks are. If no input is active, it is the greatest of all.
 *
 * <p>An input that was idle a moment ago may have records by now, which are held up by a stalled
 * task, a slow network or a server that cannot be reached. So an input never just says "idle", but
 * "idle as of time T", and says so again and again. The watermark advances only to what the
 * candidate was at a time as of which all idle inputs are known to have been empty. Whatever they
 * send later was written after the records that made this candidate, so it is late only if it
 * really is out of order. While proofs arrive, that costs one round of them; when they stop, for
 * whatever reason, the watermark stops too. Event time is never compared with T, so this also holds
 * for replays.
 */
final class WatermarkCombiner {
  /** Proofs are sent every 200 ms, so closer samples would gain little. */
  private static final long SAMPLE_EVERY_MILLIS = 100;

  /** Enough for proofs that are 6 s old. With older ones the watermark advances in bursts. */
  private static final int MOST_SAMPLES = 64;

  /** An idle input whose proof is older than this is named as the one that holds the watermark. */
  private static final long STALE_PROOF_MILLIS = 2_000;

  /** A split or a channel. */
  interface Input {
    /** The last watermark before the end, or {@link WatermarkValues#UNKNOWN}. */
    long watermark();

    /**
     * As of when it had nothing to read, by the combiner's clock, or {@link
     * WatermarkValues#ACTIVE}.
     */
    long idleAsOf();

    default boolean hasEnded() {
      return false;
    }
  }

  private record Sample(long atMillis, long candidate) {}

  private final List<? extends Input> inputs;

  /** Candidates that wait for proof, the oldest first. */
  private final ArrayDeque<Sample> samples = new ArrayDeque<>();

  private long watermark = WatermarkValues.UNKNOWN;
  private long candidate = WatermarkValues.UNKNOWN;
  private long leastActive = WatermarkValues.UNKNOWN;
  private long futureLimit = Long.MAX_VALUE;
  private long nowMillis = Long.MIN_VALUE + STALE_PROOF_MILLIS;

  /** The places of the slowest active input and of the idle one with the oldest proof, or -1. */
  private int slowestActive = -1;

  private int oldestIdle = -1;
  private long oldestProof = WatermarkValues.UNTIL_FURTHER_NOTICE;

  /** Looks at the list, which may change, on each {@link #combine}. */
  WatermarkCombiner(List<? extends Input> inputs) {
    this.inputs = inputs;
  }

  /**
   * A step of the chain begins. Samples are taken here, because only now is it certain that the
   * candidate is not younger than the clock's reading.
   *
   * @param limit a watermark beyond it is far ahead of the clock
   */
  void step(long atMillis, long limit) {
    if (atMillis < nowMillis) {
      samples.clear(); // the clock was set back, and no proof would reach them for that long
    }
    nowMillis = atMillis;
    futureLimit = limit;
    if (oldestIdle < 0 || candidate <= watermark) {
      return;
    }
    Sample last = samples.peekLast();
    if (last == null
        || (atMillis - last.atMillis() >= SAMPLE_EVERY_MILLIS && samples.size() < MOST_SAMPLES)) {
      samples.add(new Sample(atMillis, candidate));
    }
    releaseSamples();
  }

  /** An input has changed. */
  void combine() {
    long least = WatermarkValues.END;
    long greatest = WatermarkValues.UNKNOWN;
    long greatestSaneIdle = WatermarkValues.UNKNOWN;
    long proof = WatermarkValues.UNTIL_FURTHER_NOTICE;
    int active = -1;
    int idle = -1;
    for (int i = 0; i < inputs.size(); i++) {
      Input input = inputs.get(i);
      long own = input.watermark();
      greatest = Math.max(greatest, own);
      if (input.hasEnded()) {
        continue;
      }
      if (input.idleAsOf() == WatermarkValues.ACTIVE) {
        active = active < 0 || own < least ? i : active;
        least = Math.min(least, own);
        continue;
      }
      if (own <= futureLimit) {
        greatestSaneIdle = Math.max(greatestSaneIdle, own);
      }
      if (idle < 0 || input.idleAsOf() < proof) {
        idle = i;
        proof = input.idleAsOf();
      }
    }
    slowestActive = active;
    oldestIdle = idle;
    oldestProof = proof;
    leastActive = least;
    // Only when all inputs have ended does time end: an idle one may wake (FLINK-38477).
    candidate = active >= 0 || idle < 0 ? least : greatest;
    if (candidate > futureLimit && WatermarkValues.isKnown(greatestSaneIdle)) {
      // The inputs disagree on what time it is. A pause of the sane ones must not settle that.
      candidate = greatestSaneIdle;
    }
    if (proof == WatermarkValues.UNTIL_FURTHER_NOTICE) { // there is no proof to wait for
      samples.clear();
      advanceTo(candidate);
    } else {
      // The watermark of the input with the oldest proof is no younger than any of the proofs.
      advanceTo(inputs.get(idle).watermark());
      releaseSamples();
    }
  }

  private void releaseSamples() {
    while (!samples.isEmpty() && isProven(samples.getFirst().atMillis())) {
      advanceTo(samples.removeFirst().candidate());
    }
  }

  private boolean isProven(long atMillis) {
    return atMillis <= oldestProof;
  }

  /** An input may have woken since the sample was taken, so the present candidate bounds it. */
  private void advanceTo(long sampled) {
    watermark = Math.max(watermark, Math.min(sampled, candidate));
  }

  /** It never goes back. */
  long watermark() {
    return watermark;
  }

  /** As of when all inputs that have not ended were idle, or {@link WatermarkValues#ACTIVE}. */
  long idleAsOf() {
    return slowestActive < 0 && oldestIdle >= 0 ? oldestProof : WatermarkValues.ACTIVE;
  }

  /** The least watermark of the active inputs; {@link WatermarkValues#END} if there is none. */
  long leastActive() {
    return leastActive;
  }

  /** The place of the input that holds the watermark back; -1: none. Any thread, a moment old. */
  int slowest() {
    int idle = oldestIdle;
    boolean stale = candidate > watermark && oldestProof < nowMillis - STALE_PROOF_MILLIS;
    return idle >= 0 && (stale || slowestActive < 0) ? idle : slowestActive;
  }
}
