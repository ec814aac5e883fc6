package io.cairn.flink.adapter.lifecycle;

import io.cairn.api.bare.BarrierKind;

/** Something that has happened to a subtask. */
public sealed interface LifecycleEvent {
  /** Calls the method for this kind of event. */
  void match(Cases cases);

  /** Returns the checkpoint that the event names, or 0 if it names none. */
  default long checkpointId() {
    return 0;
  }

  /** Has a method for each kind of event. */
  interface Cases {
    void restored(Restored event);

    void started();

    void inputEnded(InputEnded event);

    void partitionEnded();

    void barrierArrived(BarrierArrived event);

    void inputPrepared(InputPrepared event);

    void cut(Cut event);

    void completed(Completed event);

    void aborted(Aborted event);
  }

  /** The subtask has got its part of the operator state. */
  record Restored(LifecycleState.Origin origin) implements LifecycleEvent {
    @Override
    public void match(Cases cases) {
      cases.restored(this);
    }
  }

  /** All subtasks of the job are open. */
  record Started() implements LifecycleEvent {
    @Override
    public void match(Cases cases) {
      cases.started();
    }
  }

  /**
   * All input has been passed to the operators.
   *
   * @param unchanged whether the operators have been given nothing since their restore
   */
  record InputEnded(boolean unchanged) implements LifecycleEvent {
    @Override
    public void match(Cases cases) {
      cases.inputEnded(this);
    }
  }

  /** One sender has said that nothing follows. */
  record PartitionEnded() implements LifecycleEvent {
    @Override
    public void match(Cases cases) {
      cases.partitionEnded();
    }
  }

  /**
   * A barrier has arrived on all channels. {@link InputPrepared} and {@link Cut} follow at once.
   */
  record BarrierArrived(long checkpointId, BarrierKind kind) implements LifecycleEvent {
    @Override
    public void match(Cases cases) {
      cases.barrierArrived(this);
    }
  }

  /**
   * Everything that precedes the barrier has been passed to the operators.
   *
   * @param savepoint whether the barrier is that of a savepoint which has not been aborted
   */
  record InputPrepared(boolean savepoint) implements LifecycleEvent {
    @Override
    public void match(Cases cases) {
      cases.inputPrepared(this);
    }
  }

  /**
   * No other thread can use the operators, so the snapshot can be taken.
   *
   * @param holdsState false if the checkpoint has been aborted, or is not meant to hold state
   */
  record Cut(boolean holdsState) implements LifecycleEvent {
    @Override
    public void match(Cases cases) {
      cases.cut(this);
    }
  }

  /** A checkpoint has completed. */
  record Completed(long checkpointId) implements LifecycleEvent {
    @Override
    public void match(Cases cases) {
      cases.completed(this);
    }
  }

  /** A checkpoint has ended, and commits nothing. */
  record Aborted(long checkpointId) implements LifecycleEvent {
    @Override
    public void match(Cases cases) {
      cases.aborted(this);
    }
  }
}
