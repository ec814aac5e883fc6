package io.cairn.chaos.faults.clock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A wall clock that can be changed while processes use it. It is implemented with libfaketime.
 *
 * <p>The processes' monotonic clock stays correct, as it does on a machine whose time an
 * administrator sets. Each process reads the offset once a second. This class is not thread-safe.
 */
public final class FakeClock {
  private static final List<Path> LIBRARIES =
      List.of(
          Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1"),
          Path.of("/usr/lib/aarch64-linux-gnu/faketime/libfaketimeMT.so.1"));

  private final Path file;

  /** Creates a clock that shows the correct time. The clock's offset is stored in {@code file}. */
  public FakeClock(Path file) throws IOException {
    this.file = file;
    set(Duration.ZERO);
  }

  /** Returns why this machine cannot provide a fake clock, or empty if it can. */
  public static Optional<String> missing() {
    return library().isPresent()
        ? Optional.empty()
        : Optional.of("Debian's package libfaketime is missing");
  }

  private static Optional<Path> library() {
    return LIBRARIES.stream().filter(Files::exists).findFirst();
  }

  /** Returns the environment variables that make a process use this clock. */
  public Map<String, String> environment() {
    return Map.of(
        "LD_PRELOAD",
        library().orElseThrow(() -> new IllegalStateException("no libfaketime")).toString(),
        "FAKETIME_TIMESTAMP_FILE",
        file.toString(),
        "FAKETIME_CACHE_DURATION",
        "1",
        // Without the next two variables, a JVM becomes very slow or hangs.
        "FAKETIME_DONT_FAKE_MONOTONIC",
        "1",
        "FAKETIME_FORCE_MONOTONIC_FIX",
        "0");
  }

  /**
   * Sets the clock ahead of the correct time by this offset, or behind if the offset is negative.
   */
  public void set(Duration fast) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    String sign = fast.isNegative() ? "-" : "+";
    Files.writeString(next, sign + fast.abs().toSeconds() + "\n");
    // The move is atomic, so no process reads a half-written file.
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }
}
