package io.cairn.agent.task;

import io.cairn.agent.task.exchange.Alignment;
import io.cairn.agent.task.exchange.Barrier;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.time.WatermarkValues;
import io.cairn.api.Poll;
import java.util.List;

/**
 * Polls the source that is the first task of an operator chain. When the coordinator triggers a
 * checkpoint, this class makes the chain take its snapshots and emit the barrier. That always
 * happens between two polls.
 *
 * <p>A source that is drained stops at once, but sends the final watermark only with the final
 * barrier. Its input has not really ended, and only the coordinators' log records the drain. If an
 * earlier checkpoint held that watermark, a job that restores it without that log would read on,
 * and treat every record as late.
 */
final class SourceHead implements Head {
  private final SourceCode<?> source;
  private final Task stage;
  private final Chain chain;
  private final ChainOutputs outputs;
  private final ChainSnapshots snapshots;
  private final ChainTime time;
  private long lastTaken;
  private boolean pausing;
  private long pollAtNanos;

  SourceHead(SourceCode<?> source, Task stage, InputHead.Place place) {
    this.source = source;
    this.stage = stage;
    this.chain = place.chain();
    this.outputs = place.outputs();
    this.snapshots = place.snapshots();
    this.time = place.time();
  }

  @Override
  public void running() {
    if (stage.isEnded()) {
      end();
    }
  }

  @Override
  public void step(long now, long wallMillis) {
    source.step(now, wallMillis);
  }

  @Override
  public boolean work(long now, int budget) throws Exception {
    for (int left = budget; left > 0; left--) {
      if (source.isStopped() || outputs.isBlocked() || restNanos(now) > 0) {
        return false;
      }
      Poll poll = chain.times().poll(source);
      chain.blame().check(stage.task());
      source.checkInput(now, poll.state() == Poll.State.END);
      pausing = poll.state() == Poll.State.IDLE;
      pollAtNanos = now + Math.min(poll.pauseNanos(), ChainMachine.LONGEST_REST_NANOS);
      boolean wantsClock = source.passWatermark(pausing, time);
      if (poll.state() == Poll.State.END) {
        end();
      }
      if (wantsClock) {
        break;
      }
    }
    return true;
  }

  @Override
  public String slowestSplit() {
    return source.slowestSplit();
  }

  private void end() {
    source.endOfInput();
    if (source.hasTime() && source.hasEnded()) {
      time.reached(WatermarkValues.END, WatermarkValues.ACTIVE);
    }
  }

  @Override
  public long restNanos(long now) {
    return source.isStopped()
        ? ChainMachine.LONGEST_REST_NANOS
        : pausing ? Math.max(0, pollAtNanos - now) : 0;
  }

  @Override
  public void obey(Control control, long now) throws Exception {
    if (control.draining()) {
      source.endOfInput();
    }
    for (Barrier barrier : control.triggers()) {
      if (barrier.checkpointId() > lastTaken) {
        lastTaken = barrier.checkpointId();
        if (barrier.last() && control.draining()) {
          end();
          time.pass(now); // The final watermark must precede the final barrier.
        }
        source.report().barrierTaken(lastTaken);
        snapshots.cut(barrier, Alignment.NONE, List.of());
        if (barrier.halts()) {
          source.halt();
        }
      }
    }
  }
}
