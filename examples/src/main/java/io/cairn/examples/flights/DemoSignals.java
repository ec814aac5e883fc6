package io.cairn.examples.flights;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.OptionalLong;

/**
 * The files through which {@code cairn demo} directs its job, so that no step of the demo depends
 * on the speed of the machine. The demo says when the input may end, and can keep a checkpoint in
 * progress. Any thread of any process on the machine may use the same directory.
 *
 * @param directory an existing local directory
 */
public record DemoSignals(Path directory) {
  private static final String END = "end";
  private static final String HOLD = "hold";
  private static final String HELD = "held-";
  private static final long POLL_MILLIS = 5;

  /** Lets the sources read the rest of their input at full speed. */
  public void letInputEnd() throws IOException {
    Files.write(directory.resolve(END), new byte[0]);
  }

  boolean mayInputEnd() {
    return Files.exists(directory.resolve(END));
  }

  /** Makes one task wait before its next snapshot, until {@link #release} is called. */
  public void holdNextCheckpoint() throws IOException {
    Files.write(directory.resolve(HOLD), new byte[0]);
  }

  /** Returns the checkpoint that cannot complete because a task waits, if there is one. */
  public OptionalLong heldCheckpoint() throws IOException {
    try (DirectoryStream<Path> held = Files.newDirectoryStream(directory, HELD + "*")) {
      for (Path file : held) {
        String name = String.valueOf(file.getFileName());
        return OptionalLong.of(Long.parseLong(name.substring(HELD.length())));
      }
      return OptionalLong.empty();
    }
  }

  /** Lets the task go on that holds this checkpoint up. */
  public void release(long checkpoint) throws IOException {
    Files.deleteIfExists(directory.resolve(HELD + checkpoint));
  }

  /** Waits for the release, if this task is the first to see that a checkpoint is to be held. */
  void waitIfHeld(long checkpoint) throws IOException, InterruptedException {
    Path held = directory.resolve(HELD + checkpoint);
    try {
      Files.move(directory.resolve(HOLD), held, StandardCopyOption.ATOMIC_MOVE);
    } catch (NoSuchFileException notAsked) {
      return;
    }
    while (Files.exists(held)) {
      Thread.sleep(POLL_MILLIS);
    }
  }
}
