package io.cairn.agent.task;

import io.cairn.api.Output;
import io.cairn.api.SideOutput;
import org.jspecify.annotations.Nullable;

/**
 * The output as an operator's code has it. What it leads to is of the chain's thread alone. Another
 * thread may emit while the operator's code waits for it; at any other time what it emits would be
 * lost, or in the wrong checkpoint, without a word. So that is refused, and the task fails, as
 * callbacks tend to swallow what is thrown.
 *
 * <p>The chain's thread only counts its moves, in a plain field: it waits for nobody. Whoever emits
 * on another thread sees the count, because the operator's code has handed something over to that
 * thread, and sees afterwards whether it has moved meanwhile.
 */
public abstract class OperatorOutput<R> implements Output<R> {
  private final Caller caller;

  /** Odd while the operator's code is running. */
  private int moves;

  /** Whether another thread emits. */
  private volatile boolean lent;

  private volatile @Nullable IllegalStateException misuse;

  /** What this package must not know: threads. */
  public interface Caller {
    /** Where there is only one. */
    Caller ONLY =
        new Caller() {
          @Override
          public boolean isOwn() {
            return true;
          }

          @Override
          public void misused(IllegalStateException why) {}
        };

    /** Whether it is the chain's thread that asks. */
    boolean isOwn();

    /** The task is to fail. Any thread. */
    void misused(IllegalStateException why);
  }

  private interface Emission {
    void run() throws Exception;
  }

  /** The output of one operator, whose code {@code caller} calls. */
  protected OperatorOutput(Caller caller) {
    this.caller = caller;
  }

  /** Emits a record, on whichever thread. */
  protected abstract void pass(R record) throws Exception;

  /** The same to a side output. */
  protected abstract <S> void pass(SideOutput<S> side, S record) throws Exception;

  /** The operator is a source, so its records are checked before they enter the job. */
  void checksRecords() {}

  /** The operator's code is called. */
  void begin() {
    moves = (moves + 2) | 1;
  }

  /** It has returned. */
  void end() {
    moves = (moves + 2) & ~1;
  }

  /** Fails if something was refused, whatever the operator's code has made of it. */
  void check() {
    if (misuse != null) {
      throw misuse;
    }
  }

  @Override
  public final void emit(R record) throws Exception {
    if (caller.isOwn() && !lent) {
      pass(record);
    } else {
      lend(() -> pass(record));
    }
  }

  @Override
  public final <S> void emit(SideOutput<S> side, S record) throws Exception {
    if (caller.isOwn() && !lent) {
      pass(side, record);
    } else {
      lend(() -> pass(side, record));
    }
  }

  private void lend(Emission emission) throws Exception {
    if (caller.isOwn()) {
      throw refused(); // while another thread does
    }
    synchronized (this) {
      lent = true;
      try {
        int before = moves;
        if ((before & 1) == 0) {
          throw refused();
        }
        emission.run();
        if (moves != before) {
          throw refused();
        }
      } finally {
        lent = false;
      }
    }
  }

  private IllegalStateException refused() {
    IllegalStateException why =
        new IllegalStateException(
            "emit is called by a thread for which the operator does not wait: to call a service"
                + " without waiting, use Stream.processAsync");
    misuse = why;
    caller.misused(why);
    return why;
  }
}
