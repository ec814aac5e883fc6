package io.cairn.agent.task;

import io.cairn.api.Output;
import io.cairn.api.SideOutput;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Output} that an operator's code receives. This class checks that records are emitted
 * from a thread that may do so.
 *
 * <p>Normally records are emitted by the thread that runs the operator chain. Another thread may
 * emit only while the operator's code is waiting for that thread. At any other time, the record
 * could be lost or end up in the wrong checkpoint without any error. Such a call therefore throws.
 * It also fails the task, because callbacks often swallow exceptions.
 *
 * <p>The check needs no lock on the chain's thread. That thread only updates a counter in a plain
 * field when it enters and leaves the operator's code. The counter's value is visible to any other
 * thread that emits, because the operator has handed work over to that other thread, which creates
 * a happens-before relation. After emitting, the other thread checks that the counter has not
 * changed.
 */
public abstract class OperatorOutput<R> implements Output<R> {
  private final Caller caller;

  /**
   * A counter that changes whenever the operator's code is entered or left. It is odd while that
   * code is running.
   */
  private int transitions;

  /** Whether a thread other than the chain's is emitting right now. */
  private volatile boolean otherThreadEmits;

  private volatile @Nullable IllegalStateException misuse;

  /**
   * Identifies the calling thread. The runtime implements this interface, because code in this
   * package must not use the thread API.
   */
  public interface Caller {
    /** The implementation for code that runs with only one thread. */
    Caller ONLY =
        new Caller() {
          @Override
          public boolean isOwn() {
            return true;
          }

          @Override
          public void misused(IllegalStateException why) {}
        };

    /** Returns whether the current thread is the chain's thread. */
    boolean isOwn();

    /** Fails the task because of a forbidden call. Any thread may call this method. */
    void misused(IllegalStateException why);
  }

  private interface Emission {
    void run() throws Exception;
  }

  /** Creates the output of one operator. */
  protected OperatorOutput(Caller caller) {
    this.caller = caller;
  }

  /** Passes a record downstream, without checking the calling thread. */
  protected abstract void pass(R record) throws Exception;

  /** Passes a record to a side output, without checking the calling thread. */
  protected abstract <S> void pass(SideOutput<S> side, S record) throws Exception;

  /**
   * Marks this object as the output of a source. A source's records are validated before they enter
   * the job.
   */
  void checksRecords() {}

  /** Notes that the chain's thread is about to call the operator's code. */
  void begin() {
    transitions = (transitions + 2) | 1;
  }

  /** Notes that the operator's code has returned. */
  void end() {
    transitions = (transitions + 2) & ~1;
  }

  /**
   * Throws if an earlier {@code emit} was refused, even if the operator's code caught that error.
   */
  void check() {
    if (misuse != null) {
      throw misuse;
    }
  }

  @Override
  public final void emit(R record) throws Exception {
    if (caller.isOwn() && !otherThreadEmits) {
      pass(record);
    } else {
      emitChecked(() -> pass(record));
    }
  }

  @Override
  public final <S> void emit(SideOutput<S> side, S record) throws Exception {
    if (caller.isOwn() && !otherThreadEmits) {
      pass(side, record);
    } else {
      emitChecked(() -> pass(side, record));
    }
  }

  private void emitChecked(Emission emission) throws Exception {
    if (caller.isOwn()) {
      throw refused(); // Another thread is emitting at the same time.
    }
    synchronized (this) {
      otherThreadEmits = true;
      try {
        int before = transitions;
        if ((before & 1) == 0) {
          throw refused();
        }
        emission.run();
        if (transitions != before) {
          throw refused();
        }
      } finally {
        otherThreadEmits = false;
      }
    }
  }

  private IllegalStateException refused() {
    IllegalStateException why =
        new IllegalStateException(
            "emit was called from a thread that the operator is not waiting for: to call a service"
                + " without waiting, use Stream.processAsync");
    misuse = why;
    caller.misused(why);
    return why;
  }
}
