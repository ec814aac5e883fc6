package io.cairn.agent.task.time;

import java.util.ArrayDeque;
import java.util.List;

/**
 * Combines the watermarks of several inputs into one. The inputs are the splits of a source, or the
 * input channels of a chain. Only the chain's thread may use this class.
 *
 * <p>The <em>candidate</em> for the combined watermark is the lowest watermark of the active
 * inputs. Idle inputs are left out, however old their watermarks are. If no input is active, the
 * candidate is the highest watermark of all inputs.
 *
 * <p>The candidate cannot be used at once. An input that was idle a moment ago may have new records
 * that are still on their way. They may be delayed by a stalled task, a slow network or an
 * unreachable server. So an idle input repeatedly reports "idle as of time T". Such a report is
 * called a <em>proof</em>. The combiner regularly takes a <em>sample</em>, which is the candidate
 * together with the current time. The watermark advances to a sample's candidate only when every
 * idle input has a proof for the sample's time or later.
 *
 * <p>Suppose that an idle input sends a record after such a proof. That record was written after
 * the sample was taken, and so after the records that produced the sample's candidate. It is
 * therefore late only if it really is out of order.
 *
 * <p>While proofs arrive, this rule delays the watermark by the interval between two proofs. If the
 * proofs stop for any reason, the watermark stops too. Event time is never compared with T, so the
 * rule also works when a job replays old data.
 */
public final class WatermarkCombiner {
  /**
   * The minimum time between samples. Proofs are sent only every 200 ms, so sampling more often
   * would gain little.
   */
  private static final long SAMPLE_EVERY_MILLIS = 100;

  /**
   * The maximum number of samples, which is enough if proofs arrive up to 6 s late. If they arrive
   * later, the watermark advances in bursts.
   */
  private static final int MOST_SAMPLES = 64;

  /** An idle input whose proof is older than this is reported as holding the watermark back. */
  private static final long STALE_PROOF_MILLIS = 2_000;

  /** One input of the combiner: a split or a channel. */
  public interface Input {
    /**
     * Returns the input's latest watermark, not counting the final watermark that marks the end of
     * the input. Returns {@link WatermarkValues#UNKNOWN} if there is none.
     */
    long watermark();

    /**
     * Returns the time of the input's latest proof, on the clock that is passed to {@link
     * WatermarkCombiner#step}. Returns {@link WatermarkValues#ACTIVE} if the input is not idle.
     */
    long idleAsOf();

    default boolean hasEnded() {
      return false;
    }
  }

  private record Sample(long atMillis, long candidate) {}

  private final List<? extends Input> inputs;

  /** The sampled candidates that wait for proofs, oldest first. */
  private final ArrayDeque<Sample> samples = new ArrayDeque<>();

  private long watermark = WatermarkValues.UNKNOWN;
  private long candidate = WatermarkValues.UNKNOWN;
  private long leastActive = WatermarkValues.UNKNOWN;
  private long futureLimit = Long.MAX_VALUE;
  private long nowMillis = Long.MIN_VALUE + STALE_PROOF_MILLIS;

  /**
   * The index of the active input with the lowest watermark, or -1 if no input is active. Likewise,
   * {@link #oldestIdle} is the index of the idle input with the oldest proof.
   */
  private int slowestActive = -1;

  private int oldestIdle = -1;
  private long oldestProof = WatermarkValues.UNTIL_FURTHER_NOTICE;

  /**
   * Creates a combiner. The caller may change the list of inputs later, because each call of {@link
   * #combine} reads the list again.
   */
  public WatermarkCombiner(List<? extends Input> inputs) {
    this.inputs = inputs;
  }

  /**
   * Samples the candidate at the start of an iteration of the chain's main loop. Only at this point
   * is it certain that the candidate was computed before the clock was read.
   *
   * @param limit the highest watermark that does not count as far ahead of the wall clock
   */
  public void step(long atMillis, long limit) {
    if (atMillis < nowMillis) {
      // The clock was set back. Drop the samples, because their times are now in the future, and no
      // new proof would cover them for a while.
      samples.clear();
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

  /** Recomputes the candidate and the watermark after an input has changed. */
  public void combine() {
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
    // The final watermark requires that all inputs have ended, because an idle input may become
    // active again (FLINK-38477).
    candidate = active >= 0 || idle < 0 ? least : greatest;
    if (candidate > futureLimit && WatermarkValues.isKnown(greatestSaneIdle)) {
      // Some inputs are far ahead of the wall clock and others are not. The watermark must not jump
      // into the future just because the inputs with plausible watermarks are idle.
      candidate = greatestSaneIdle;
    }
    // No idle input sends proofs, so there is nothing to wait for.
    if (proof == WatermarkValues.UNTIL_FURTHER_NOTICE) {
      samples.clear();
      advanceTo(candidate);
    } else {
      // Take the idle input with the oldest proof. It reached its own watermark before any of the
      // current proofs was made, so all those proofs cover that watermark.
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

  /**
   * Advances the watermark, but not beyond the current candidate. An input may have become active
   * since the sample was taken.
   */
  private void advanceTo(long sampled) {
    watermark = Math.max(watermark, Math.min(sampled, candidate));
  }

  /** Returns the combined watermark, which never decreases. */
  public long watermark() {
    return watermark;
  }

  /**
   * Returns the time of the oldest proof if every input that has not ended is idle. Returns {@link
   * WatermarkValues#ACTIVE} if an input is active, or if all inputs have ended.
   */
  public long idleAsOf() {
    return slowestActive < 0 && oldestIdle >= 0 ? oldestProof : WatermarkValues.ACTIVE;
  }

  /**
   * Returns the lowest watermark of the active inputs, or {@link WatermarkValues#END} if no input
   * is active.
   */
  public long leastActive() {
    return leastActive;
  }

  /**
   * Returns the index of the input that holds the watermark back, or -1 if there is none. Any
   * thread may call this method, and the result may be slightly stale.
   */
  public int slowest() {
    int idle = oldestIdle;
    boolean stale = candidate > watermark && oldestProof < nowMillis - STALE_PROOF_MILLIS;
    return idle >= 0 && (stale || slowestActive < 0) ? idle : slowestActive;
  }
}
