package io.cairn.api;

import java.util.Optional;

/**
 * Reads records from an external system, from a position to which it can return after a failure.
 * Add a source with {@link JobBuilder#source}.
 *
 * <pre>{@code
 * class Numbers implements Source<Long> {
 *   private long next;
 *
 *   public void open(TaskContext context) {
 *     next = context.restored().map(bytes -> ByteBuffer.wrap(bytes).getLong()).orElse(0L);
 *   }
 *
 *   public Poll poll(Output<Long> out) throws Exception {
 *     out.emit(next++);
 *     return next < 1_000 ? Poll.more() : Poll.end();
 *   }
 *
 *   public byte[] snapshot() {
 *     return ByteBuffer.allocate(Long.BYTES).putLong(next).array();
 *   }
 * }
 * }</pre>
 *
 * <p>One thread calls all methods. A checkpoint is taken between two polls, and includes all
 * records emitted before it. A source that is restored from the {@link #snapshot} of that moment
 * must emit exactly the records that came after it.
 *
 * @param <T> the record type
 */
public interface Source<T> {

  /**
   * Prepares the source. It is called once, before all other methods. After a restore, {@link
   * TaskContext#restored()} holds the position.
   */
  void open(TaskContext context) throws Exception;

  /**
   * Emits some records. This method must not block and should return within a few milliseconds,
   * because checkpoints wait for it. If there is nothing to read, or to limit the rate, return
   * {@link Poll#idle}.
   */
  Poll poll(Output<T> out) throws Exception;

  /**
   * Returns the current position, in a format that the source chooses. Every checkpoint stores it,
   * so keep it small.
   */
  byte[] snapshot() throws Exception;

  /**
   * Returns the source's progress and lag. Cairn uses them to show when the job will have caught
   * up, and to notice a source that makes no progress although it has input. This method is called
   * about once a second, between two polls, and must return quickly.
   *
   * @return the progress, or nothing if it is not known
   */
  default Optional<InputProgress> inputProgress() throws Exception {
    return Optional.empty();
  }

  /**
   * Returns why the source cannot read at the moment although it keeps trying, for example because
   * its server is down. If the problem lasts, Cairn raises an alarm. This method is called about
   * once a second, between two polls, and must not block.
   *
   * @return one line that names the server and the last error, without passwords or values of
   *     records. It is empty while the source is able to read, even if there is no input.
   */
  default Optional<String> inputTrouble() {
    return Optional.empty();
  }

  /**
   * Returns an action for the {@link #snapshot} that was just taken. The task's thread runs it when
   * that checkpoint or a later one is complete. Use it to tell the external system how far it has
   * been read, for example to commit offsets.
   */
  default Optional<Runnable> afterCheckpoint() {
    return Optional.empty();
  }

  /** Releases the source's resources. It is called once, even after a failure. */
  default void close() throws Exception {}
}
