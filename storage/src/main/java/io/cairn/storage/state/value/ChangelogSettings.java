package io.cairn.storage.state.value;

import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * The limits of a task's {@link io.cairn.storage.state.changelog.Changelog}. All sizes follow from
 * one, so that a test can reach each limit with little data. The comments give them for the default
 * of 16 MiB.
 *
 * @param dueBytes the size of the changelog at which a materialization begins
 * @param nanoClock a monotonic clock
 * @param background runs each materialization. The task may wait for it, so it must begin at once.
 */
public record ChangelogSettings(long dueBytes, LongSupplier nanoClock, Executor background) {

  /** The settings of an agent. A restore replays 16 MiB in a few tenths of a second. */
  public static final ChangelogSettings DEFAULT =
      new ChangelogSettings(16L << 20, System::nanoTime, ChangelogSettings::onNewThread);

  private static final long MIN_DUE_BYTES = 1 << 10;

  /** Checks the size. */
  public ChangelogSettings {
    if (dueBytes < MIN_DUE_BYTES) {
      throw new IllegalArgumentException("invalid changelog size of " + dueBytes + " bytes");
    }
  }

  /** Returns the most that a restore ever replays, 64 MiB. */
  public long maxBytes() {
    return 4 * dueBytes;
  }

  /**
   * Returns the most changes between two barriers that are worth logging, 2 MiB. With more, a flush
   * takes hardly longer than their upload. This is also the size limit of a merged file.
   */
  public long maxBarrierBytes() {
    return dueBytes / 8;
  }

  /** Returns the size at which a changelog is due. A small state's is due from 1 MiB on. */
  public long dueBytesFor(long stateBytes) {
    return Math.min(dueBytes, Math.max(dueBytes / 16, stateBytes));
  }

  /** Returns the smallest slice of a materialization that a snapshot uploads, 256 KiB. */
  public long minSliceBytes() {
    return dueBytes / 64;
  }

  private static void onNewThread(Runnable work) {
    Thread thread = new Thread(work, "state-materialization");
    thread.setDaemon(true);
    thread.start();
  }
}
