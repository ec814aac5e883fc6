package io.cairn.agent.task;

/**
 * The input end of an operator chain. A head supplies the chain with records and decides when the
 * chain takes a snapshot. {@link SourceHead} polls a source, and {@link InputHead} reads input
 * channels.
 */
interface Head {

  /** Notifies the head that the user code is open and all channels are connected. */
  default void running() {}

  /**
   * Notifies the head that the chain begins a step, which is one iteration of its main loop.
   *
   * @param now the current time, as for {@link #work}
   * @param wallMillis the wall-clock time, in milliseconds since 1970
   */
  default void step(long now, long wallMillis) {}

  /**
   * Processes at most {@code budget} records, or polls the source at most that many times.
   *
   * @param now the time of the chain's monotonic clock, in nanoseconds
   * @return whether there is more work to do at once
   */
  boolean work(long now, int budget) throws Exception;

  /** Returns the number of nanoseconds after which there may be work even if no input arrives. */
  long restNanos(long now);

  /**
   * Applies the coordinator's latest instructions about checkpoints and draining.
   *
   * @param now the current time, as for {@link #work}
   */
  void obey(Control control, long now) throws Exception;

  /** Takes an unaligned snapshot if the alignment has timed out and all barriers have arrived. */
  default void tryUnalignedSnapshot(long now) throws Exception {}

  /**
   * Returns the number of nanoseconds until the next alignment timeout. At that time, {@link
   * #tryUnalignedSnapshot} may have work even if no input arrives.
   */
  default long alignmentTimeoutInNanos(long now) {
    return ChainMachine.LONGEST_REST_NANOS;
  }

  /**
   * Returns whether the next checkpoint has become unaligned. Every buffer should then wake the
   * chain, because the buffer may hold a barrier.
   */
  default boolean isUnaligned() {
    return false;
  }

  /**
   * Returns whether processing stops at this checkpoint. The restarted job then restores the
   * checkpoint and processes its in-flight records.
   */
  default boolean haltsAt(long checkpointId) {
    return false;
  }

  /**
   * Returns the source's split that holds the watermark back, or an empty string if there is none.
   * Any thread may call this method, and the result may be slightly stale.
   */
  default String slowestSplit() {
    return "";
  }

  /** Returns how many barriers must arrive before the chain's thread should be woken. */
  default int barriersWanted() {
    return 1;
  }
}
