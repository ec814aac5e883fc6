package io.cairn.agent.health;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.File;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the limited resources of this process, for the {@link ResourceWatch}. */
final class ProcessLimits {
  /** A count is used up when less than a twentieth is left, and also fewer than this. */
  private static final long MOST_RESERVE = 256;

  private static final int RESERVE_FRACTION = 20;

  /** Netty takes direct memory in chunks of 4 MiB. */
  private static final int DIRECT_RESERVE_BYTES = 4 << 20;

  /** The JVM's own threads, such as those of the collector, count towards the limit too. */
  private static final int HIDDEN_THREADS = 16 + 2 * Runtime.getRuntime().availableProcessors();

  private ProcessLimits() {}

  static List<ResourceWatch.Resource> of(FilledDisk disk) {
    List<ResourceWatch.Resource> all = new ArrayList<>();
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
      long most = unix.getMaxFileDescriptorCount();
      all.add(counted("file descriptors", () -> descriptors(unix, most), most));
    }
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    all.add(
        counted("threads", () -> (long) threads.getThreadCount() + HIDDEN_THREADS, mostThreads()));
    ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
        .filter(pool -> pool.getName().equals("direct"))
        .forEach(pool -> all.add(direct(pool)));
    all.add(disk);
    return all;
  }

  static FilledDisk disk(Path dataDir) throws IOException {
    File disk = dataDir.toFile();
    boolean inMemory = Files.getFileStore(dataDir).type().equals("tmpfs");
    return new FilledDisk(
        disk::getUsableSpace, disk.getTotalSpace(), Path.of("/proc/self/task"), inMemory);
  }

  static ResourceWatch.Resource counted(String what, LongSupplier used, long most) {
    long reserve = Math.min(MOST_RESERVE, most / RESERVE_FRACTION);
    String text = "its jobs have used up its " + most + " " + what;
    return wasShort ->
        most > 0 && most - used.getAsLong() < (wasShort ? 3 : 1) * reserve ? text : "";
  }

  private static long descriptors(UnixOperatingSystemMXBean unix, long most) {
    try {
      return unix.getOpenFileDescriptorCount();
    } catch (InternalError noneLeftToCountThem) {
      return most;
    }
  }

  /** Returns the lowest limit of the user, the container and the service. */
  private static long mostThreads() {
    long most = number(text(Path.of("/proc/self/limits")), "(?m)^Max processes +(\\d{1,18}) ");
    Matcher group =
        Pattern.compile("(?m)^\\d+:(pids|):/(.*)$").matcher(text(Path.of("/proc/self/cgroup")));
    while (group.find()) {
      Path root = Path.of("/sys/fs/cgroup", group.group(1));
      for (Path at = root.resolve(group.group(2));
          at != null && at.startsWith(root);
          at = at.getParent()) {
        most = Math.min(most, number(text(at.resolve("pids.max")), "^(\\d{1,18})"));
      }
    }
    return most;
  }

  /**
   * The counter includes garbage, which only an allocation that does not fit makes the JVM free.
   */
  private static ResourceWatch.Resource direct(BufferPoolMXBean pool) {
    long most = mostDirectBytes();
    String text = "its jobs have used up its " + (most >> 20) + " MiB of direct memory";
    return wasShort -> {
      int wanted =
          (int) Math.min(most / RESERVE_FRACTION, (wasShort ? 3L : 1L) * DIRECT_RESERVE_BYTES);
      try {
        if (most - pool.getTotalCapacity() < wanted) {
          ByteBuffer unused = ByteBuffer.allocateDirect(wanted);
        }
        return "";
      } catch (OutOfMemoryError e) {
        return text;
      }
    };
  }

  private static long mostDirectBytes() {
    try {
      HotSpotDiagnosticMXBean jvm =
          ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
      long set =
          jvm == null ? 0 : Long.parseLong(jvm.getVMOption("MaxDirectMemorySize").getValue());
      return set > 0 ? set : Runtime.getRuntime().maxMemory();
    } catch (IllegalArgumentException otherJvm) {
      return Long.MAX_VALUE;
    }
  }

  private static long number(String text, String pattern) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    return found.find() ? Long.parseLong(found.group(1)) : Long.MAX_VALUE;
  }

  /** Returns the content of a file of the kernel, or an empty string if there is none. */
  static String text(Path file) {
    try {
      return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    } catch (IOException notLinuxOrGone) {
      return "";
    }
  }
}
