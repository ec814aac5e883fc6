package io.cairn.agent.task;

/** Where the records of a chain come from. */
interface Head {

  /** The user code is open and all channels are connected. */
  default void running() {}

  /**
   * A step of the chain begins.
   *
   * @param now as for {@link #work}
   * @param wallMillis since 1970
   */
  default void step(long now, long wallMillis) {}

  /**
   * Works on up to so many records, or polls.
   *
   * @param now by the clock of whoever steps the machine, in nanoseconds
   * @return whether there is more to do at once
   */
  boolean work(long now, int budget) throws Exception;

  /** In how many nanoseconds there may be more to do though nothing comes. */
  long restNanos(long now);

  /**
   * What coordinators say of checkpoints, and of the end.
   *
   * @param now as for {@link #work}
   */
  void obey(Control control, long now) throws Exception;

  /** Takes a cut that waits no longer for the records before its barriers, if it can. */
  default void overtake(long now) throws Exception {}

  /** In how many nanoseconds {@link #overtake} may have something to do though nothing comes. */
  default long overtakeInNanos(long now) {
    return ChainMachine.LONGEST_REST_NANOS;
  }

  /** Whether a barrier that comes may overtake, so that each buffer is worth waking up for. */
  default boolean isOvertaking() {
    return false;
  }

  /** Whether the job goes on from this checkpoint elsewhere, and reads there what is here. */
  default boolean haltsAt(long checkpointId) {
    return false;
  }

  /** Of a source's input, the part that holds its time up. Any thread, a moment old. */
  default String slowestPart() {
    return "";
  }

  /** So many barriers are worth waking up for. */
  default int barriersWanted() {
    return 1;
  }
}
