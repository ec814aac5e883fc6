package io.cairn.demo.flink;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;

/**
 * The files through which the demo directs the job's source, so that no step depends on the speed
 * of the machine. They are in no checkpoint. Any thread of any process may use the same directory.
 */
record Signals(Path directory) {
  private static final String LIMIT = "limit";
  private static final String HOLD = "hold";
  private static final String HELD = "held";
  private static final long POLL_MILLIS = 5;

  /** Lets the source read up to this order. It is idle afterwards, and checkpoints go on. */
  void allowUpTo(long order) throws IOException {
    publish(LIMIT, order);
  }

  long limit() throws IOException {
    return Long.parseLong(Files.readString(directory.resolve(LIMIT)));
  }

  /** Makes one source task wait in its next snapshot, until {@link #release} is called. */
  void holdNextCheckpoint() throws IOException {
    Files.createFile(directory.resolve(HOLD));
  }

  /** Returns the id of the checkpoint that a task holds up, or 0 if there is none yet. */
  long heldCheckpoint() throws IOException {
    Path held = directory.resolve(HELD);
    return Files.exists(held) ? Long.parseLong(Files.readString(held)) : 0;
  }

  void release() throws IOException {
    Files.delete(directory.resolve(HELD));
  }

  /** Waits for the release, if this task is the first to see that a checkpoint is to be held. */
  void waitIfHeld(long checkpoint) throws IOException, InterruptedException {
    try {
      Files.delete(directory.resolve(HOLD));
    } catch (NoSuchFileException notAsked) {
      return;
    }
    publish(HELD, checkpoint);
    while (Files.exists(directory.resolve(HELD))) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /** Writes a file so that no reader sees a part of it. */
  private void publish(String name, long number) throws IOException {
    Path part = Files.writeString(directory.resolve(name + ".part"), Long.toString(number));
    Files.move(part, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }
}
