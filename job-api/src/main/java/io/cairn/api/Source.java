package io.cairn.api;

import java.util.Optional;

/**
 * Reads records from outside, from a position that it can go back to.
 *
 * <p>All methods are called by one thread. A checkpoint is taken between two polls: what was
 * emitted before belongs to it, and a source opened with the {@link #snapshot} of that moment must
 * emit exactly what came after.
 *
 * @param <T> the record type
 */
public interface Source<T> {

  /** Called once, before all else. {@link TaskContext#restored()} holds the position, if any. */
  void open(TaskContext context) throws Exception;

  /**
   * Emits some records, few enough to return within some milliseconds, and never waits: a barrier
   * waits for it. To be slower, return {@link Poll#idle}.
   */
  Poll poll(Output<T> out) throws Exception;

  /** The position now, in a form of the source's own. Kept in each checkpoint: keep it small. */
  byte[] snapshot() throws Exception;

  /**
   * How much of its input is left, for the people who watch the job: they are told when it will
   * have caught up, and that it stands still although there is something to read. Asked for once a
   * second or so, between two polls: it must not take long.
   *
   * @return empty where that is not known, as of an input without end
   */
  default Optional<InputProgress> inputProgress() throws Exception {
    return Optional.empty();
  }

  /**
   * Why the source cannot read at the moment, although it keeps trying: its server is down, for
   * example. A trouble that lasts is an alarm. Asked for once a second or so, between two polls: it
   * must not wait.
   *
   * @return one line that names the server and the last error, without any password or values of
   *     records; empty while the source can read, also if there is nothing to read
   */
  default Optional<String> inputTrouble() {
    return Optional.empty();
  }

  /**
   * What is to be done once the checkpoint is complete whose {@link #snapshot} was just taken, or a
   * later one: for telling the outside how far it has been read. The task's thread does it.
   */
  default Optional<Runnable> afterCheckpoint() {
    return Optional.empty();
  }

  /** Releases what is open; called once, even after a failure. */
  default void close() throws Exception {}
}
