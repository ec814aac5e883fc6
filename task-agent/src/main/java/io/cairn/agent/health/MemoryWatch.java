package io.cairn.agent.health;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.OptionalLong;

/**
 * Notices that the kernel is about to kill this process for lack of memory. The kill leaves no time
 * to say so. It reads Linux's {@code /proc}, and notices nothing on other systems. One thread may
 * call {@link #look}, and any thread may read the result.
 */
final class MemoryWatch {
  /** The growth over this many looks, which is about a second, is expected to continue. */
  private static final int LOOKS = 10;

  /** The process is short of memory when less than this fraction of its limit is left. */
  private static final int LEAST_FRACTION = 10;

  private static final int KIB_SHIFT = 10;
  private static final int MIB_SHIFT = 20;

  private final Path proc;
  private final long limitBytes;
  private final ArrayDeque<Long> recent = new ArrayDeque<>();
  private volatile String shortage = "";

  /**
   * Creates a watch that has not looked yet.
   *
   * @param proc the directory {@code /proc}
   * @param limitBytes the memory of the container, or else of the machine
   */
  MemoryWatch(Path proc, long limitBytes) {
    this.proc = proc;
    this.limitBytes = limitBytes;
  }

  static MemoryWatch ofThisProcess() {
    long limit =
        ManagementFactory.getOperatingSystemMXBean()
                instanceof com.sun.management.OperatingSystemMXBean machine
            ? machine.getTotalMemorySize()
            : Long.MAX_VALUE;
    return new MemoryWatch(Path.of("/proc"), limit);
  }

  /** Measures the memory that the kernel cannot take back, and how much more there is. */
  void look() {
    long used = number(text("self/status"), "RssAnon:").orElse(0) << KIB_SHIFT;
    String machine = text("meminfo");
    OptionalLong available = number(machine, "MemAvailable:");
    if (used == 0 || available.isEmpty()) {
      return;
    }
    long free = (available.getAsLong() + number(machine, "SwapFree:").orElse(0)) << KIB_SHIFT;
    long limit = Math.min(limitBytes, used + free);
    recent.add(used);
    long growth = used - (recent.size() > LOOKS ? recent.remove() : recent.element());
    shortage =
        limit - used < limit / LEAST_FRACTION + Math.max(0, growth)
            ? "it used %d of %d MiB".formatted(used >> MIB_SHIFT, limit >> MIB_SHIFT)
            : "";
  }

  /** Returns how much memory the process uses if that is nearly all, or else an empty string. */
  String shortage() {
    return shortage;
  }

  /**
   * Returns a text that changes when the kernel kills any process of the machine for lack of
   * memory. Its first word identifies the run of the machine.
   */
  String kernelKills() {
    return text("sys/kernel/random/boot_id").strip()
        + " "
        + number(text("vmstat"), "oom_kill ").orElse(0);
  }

  private String text(String file) {
    try {
      return new String(Files.readAllBytes(proc.resolve(file)), StandardCharsets.ISO_8859_1);
    } catch (IOException notLinux) {
      return "";
    }
  }

  /** Returns the number that follows the label at the beginning of a line. */
  private static OptionalLong number(String text, String label) {
    int at = ("\n" + text).indexOf("\n" + label);
    int begin = at + label.length();
    while (at >= 0 && begin < text.length() && Character.isWhitespace(text.charAt(begin))) {
      begin++;
    }
    int end = begin;
    while (at >= 0 && end < text.length() && Character.isDigit(text.charAt(end))) {
      end++;
    }
    return end == begin
        ? OptionalLong.empty()
        : OptionalLong.of(Long.parseLong(text, begin, end, 10));
  }
}
