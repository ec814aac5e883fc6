package io.cairn.agent.app;

import io.cairn.protocol.v1.ProcessEnd;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a file from which the agent's next process can tell how this one has ended. The file says
 * which jobs run here, and whether memory is short. It is rewritten when that changes, and deleted
 * when the agent stops in good order. It need not be durable, because a machine that has been
 * restarted has not killed the agent for a job's sake. This class is thread-safe.
 */
final class RunRecord implements AutoCloseable {
  /** How often {@link #update} should be called. A leak can take a gigabyte in a second. */
  static final long UPDATE_MILLIS = 100;

  private static final Logger log = LoggerFactory.getLogger(RunRecord.class);

  /** The kernel's counter of kills is read at each of so many updates. */
  private static final int UPDATES_PER_COUNT = 10;

  /** The JVM's crash report names the cause and the thread within its first lines. */
  private static final int REPORT_HEAD_BYTES = 16 << 10;

  private static final Pattern THREAD_OF_JOB =
      Pattern.compile("(?m)^Current thread .*JavaThread \"job-([0-9]{1,18})/");

  private final Path file;
  private final MemoryWatch memory;
  private final long startedMillis = System.currentTimeMillis();

  private volatile long incarnation;
  private volatile List<Long> hosted = List.of();

  /** The jobs that are here, or have been here since memory became short. */
  private final Set<Long> suspects = new TreeSet<>();

  private long updates;
  private String kernelKills = "";
  private String written = "";
  private boolean closed;

  RunRecord(Path file, MemoryWatch memory) {
    this.file = file;
    this.memory = memory;
  }

  /** Notes the number that the leader has given this process. It never blocks. */
  void registeredAs(long number) {
    incarnation = number;
  }

  /** Notes the jobs that have tasks here. It never blocks. */
  void hosts(List<Long> jobIds) {
    hosted = jobIds;
  }

  /** Returns the result of {@link MemoryWatch#shortage}. It never blocks. */
  String memoryShortage() {
    return memory.shortage();
  }

  /**
   * Measures the memory, and rewrites the file if needed. The old file stays until registration.
   */
  synchronized void update() {
    memory.look();
    if (updates++ % UPDATES_PER_COUNT == 0) {
      kernelKills = memory.kernelKills();
    }
    if (memory.shortage().isEmpty()) {
      suspects.clear();
    }
    suspects.addAll(hosted);
    String text =
        String.join(
            "\n",
            "pid=" + ProcessHandle.current().pid(),
            "startedMillis=" + startedMillis,
            "incarnation=" + incarnation,
            "jobs=" + suspects.stream().map(String::valueOf).collect(Collectors.joining(",")),
            "kernelKills=" + kernelKills,
            "shortage=" + memory.shortage());
    if (!closed && incarnation > 0 && !text.equals(written)) {
      try {
        Path next = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), text);
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        written = text;
      } catch (IOException e) {
        log.debug("cannot write {}: {}", file, e.toString()); // The tasks report a full disk.
      }
    }
  }

  /**
   * Finds out from the file how the previous process has ended, and logs that. The result is empty
   * unless there is evidence for a lack of memory or for a crash.
   *
   * @param reportDirectories where the JVM may have written the report of a crash
   */
  Optional<ProcessEnd> previousEnd(List<Path> reportDirectories) {
    Properties before = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      before.load(in);
      ProcessEnd.Builder end =
          ProcessEnd.newBuilder().setIncarnation(Long.parseLong(before.getProperty("incarnation")));
      Arrays.stream(before.getProperty("jobs", "").split(",", -1))
          .filter(id -> !id.isEmpty())
          .forEach(id -> end.addJobIds(Long.parseLong(id)));
      if (!addCrash(end, before, reportDirectories) && !addShortage(end, before)) {
        return Optional.empty();
      }
      log.warn(
          "this agent's previous process {}: {}; it ran the jobs {}",
          end.getCrashed() ? "crashed" : "ran out of memory",
          end.getWhy(),
          end.getJobIdsList());
      return Optional.of(end.build());
    } catch (IOException | IllegalArgumentException missingOrDamaged) {
      return Optional.empty();
    }
  }

  private boolean addShortage(ProcessEnd.Builder end, Properties before) {
    String then = before.getProperty("kernelKills", "");
    String now = memory.kernelKills();
    boolean sameBoot = then.startsWith(now.substring(0, now.indexOf(' ') + 1));
    boolean killed = sameBoot && !then.equals(now);
    String shortage = before.getProperty("shortage", "");
    if (shortage.isEmpty()) {
      if (killed) {
        log.warn(
            "this agent's previous process did not stop in good order, and the kernel has"
                + " since killed some process of this machine for lack of memory; 'dmesg'"
                + " says which");
      }
      return false;
    }
    end.setWhy(shortage + (killed ? ", and the kernel killed it" : " when it ended"));
    return true;
  }

  private static boolean addCrash(ProcessEnd.Builder end, Properties before, List<Path> directories)
      throws IOException {
    long pid = Long.parseLong(before.getProperty("pid"));
    for (Path directory : directories) {
      Path report = directory.resolve("hs_err_pid" + pid + ".log").toAbsolutePath();
      // In a container, each process has the same id.
      if (report.toFile().lastModified() > Long.parseLong(before.getProperty("startedMillis"))) {
        try (InputStream in = Files.newInputStream(report)) {
          String head = new String(in.readNBytes(REPORT_HEAD_BYTES), StandardCharsets.ISO_8859_1);
          end.setCrashed(!head.contains("There is insufficient memory"))
              .setWhy("the JVM's report is " + report);
          Matcher thread = THREAD_OF_JOB.matcher(head);
          if (end.getCrashed() && thread.find()) {
            end.clearJobIds().addJobIds(Long.parseLong(thread.group(1)));
          }
          return true;
        }
      }
    }
    return false;
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    if (incarnation > 0) {
      Files.deleteIfExists(file);
    }
  }
}
