package io.cairn.coordinator.app;

import io.cairn.coordinator.replication.ReplicaStartException;
import io.cairn.process.FaultHandler;
import io.cairn.process.Release;
import io.cairn.process.config.ConfigException;
import io.cairn.process.threads.Daemons;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a coordinator, and keeps its process alive while its disk is full. A pod whose process ends
 * again and again cannot be entered, so nobody could make room. A replica that cannot write is
 * closed, as for any failure of its disk. The process then only says why it is not ready. When
 * there is room, a new replica opens the files, exactly as a new process would.
 *
 * <p>One thread calls {@link #run}, and another may call {@link #stop}.
 */
final class CoordinatorRuns {
  private static final Logger LOG = LoggerFactory.getLogger(CoordinatorRuns.class);

  /** The pause between two looks at a full disk. */
  private static final Duration LOOK = Duration.ofSeconds(2);

  /** If a replica does not close within this time, the process halts instead. */
  private static final Duration CLOSE = Duration.ofSeconds(30);

  private final CoordinatorConfig config;
  private final FaultHandler halting;
  private final Consumer<String> removed;
  private final DiskRoom room;
  private volatile @Nullable Coordinator current;

  /**
   * Creates an instance that has started nothing.
   *
   * @param removed receives a message when this coordinator has been removed from the cluster
   */
  CoordinatorRuns(CoordinatorConfig config, FaultHandler halting, Consumer<String> removed) {
    this.config = config;
    this.halting = halting;
    this.removed = removed;
    this.room = new DiskRoom(config.replication().directory());
  }

  /**
   * Runs until the process ends, and throws if the coordinator cannot start.
   *
   * @param ready is called after each start
   */
  void run(Runnable ready) throws ReplicaStartException, IOException, InterruptedException {
    if (room.isExhausted()) {
      awaitRoom("the disk of " + config.dataDir() + " is full");
    }
    while (true) {
      awaitRoom(runUntilFull(ready));
    }
  }

  /** Returns what has failed for lack of space. */
  private String runUntilFull(Runnable ready)
      throws ReplicaStartException, IOException, InterruptedException {
    FullDisk full = new FullDisk();
    Coordinator started;
    try {
      started = Coordinator.start(config, full, removed);
    } catch (ReplicaStartException | IOException | ConfigException e) {
      if (!DiskRoom.isLackOfSpace(e) && !room.isExhausted()) {
        throw e;
      }
      return String.valueOf(e.getMessage());
    }
    current = started;
    LOG.info("this coordinator runs Cairn {} on Java {}", Release.name(), Runtime.version());
    ready.run();
    String what = full.failures.take();
    current = null;
    Thread closing = Daemons.of("close", started::close);
    closing.start();
    closing.join(CLOSE.toMillis());
    if (closing.isAlive()) {
      halting.diskFailed(what, null);
    }
    return what;
  }

  private void awaitRoom(String what) throws IOException, InterruptedException {
    LOG.error(
        "{} waits for room in {}, and starts by itself when {} MiB are free: {}",
        config.self().id(),
        config.dataDir(),
        DiskRoom.ROOM_BYTES >> 20,
        what.replaceFirst("; (fix the disk|no damage was found), .*", ""));
    Coordinator waiting = Coordinator.withFullDisk(config);
    try {
      do {
        Thread.sleep(LOOK.toMillis());
      } while (!room.hasRoom());
    } finally {
      waiting.close();
    }
    LOG.info("the disk has room, so the coordinator starts");
  }

  /** Stops the coordinator in good order, if it runs. */
  void stop() {
    Coordinator running = current;
    if (running != null) {
      running.stop();
    }
  }

  /** Halts the process for every fault but a full disk. */
  private final class FullDisk implements FaultHandler {
    private final BlockingQueue<String> failures = new ArrayBlockingQueue<>(1);
    private volatile boolean wasFull;

    @Override
    public void halt(String what, @Nullable Throwable cause) {
      halting.halt(what, cause);
    }

    @Override
    public void diskFailed(String what, @Nullable Throwable cause) {
      if (wasFull || DiskRoom.isLackOfSpace(cause) || room.isNearlyFull()) {
        wasFull = true;
        boolean unused = failures.offer(what);
      } else {
        halting.diskFailed(what, cause);
      }
    }
  }
}
