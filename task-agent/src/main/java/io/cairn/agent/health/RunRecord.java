package io.cairn.agent.health;

import io.cairn.protocol.v1.HostedAttempt;
import io.cairn.protocol.v1.ProcessEnd;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a file from which the agent's next process can tell how this one has ended. The file says
 * which jobs run here, whether memory is short, and why the process ends itself. It is rewritten
 * when that changes, and deleted when the agent stops in good order. It need not be durable,
 * because a machine that has been restarted has not killed the agent for a job's sake. This class
 * is thread-safe.
 */
public final class RunRecord implements AutoCloseable {
  /** How often {@link #update} should be called. A leak can take a gigabyte in a second. */
  static final long UPDATE_MILLIS = 100;

  private static final Logger log = LoggerFactory.getLogger(RunRecord.class);

  /** The kernel's counter of kills is read at each of so many updates. */
  private static final int UPDATES_PER_COUNT = 10;

  /** The JVM's crash report names the cause and the thread within its first lines. */
  private static final int REPORT_HEAD_BYTES = 16 << 10;

  private static final Pattern THREAD_OF_JOB =
      Pattern.compile("(?m)^Current thread .*JavaThread \"job-([0-9]{1,18})/");

  /** These bytes are appended to the open file, because nothing else works without a heap. */
  private static final byte[] HEAP_EXIT = "\nexit=EXIT_HEAP".getBytes(StandardCharsets.UTF_8);

  private static final long HEAP_MIB = Runtime.getRuntime().maxMemory() >> 20;
  private static final String HEAP_SHORTAGE = "its heap of " + HEAP_MIB + " MiB was exhausted";

  private final Path file;
  private final BooleanSupplier heapIsExhausted;
  private final MemoryWatch memory;
  private final long startedMillis = System.currentTimeMillis();

  private volatile long incarnation;
  private volatile List<HostedAttempt> hosted = List.of();

  /** The attempt of each job that is here, or has been here since memory became short. */
  private final Map<Long, Long> suspects = new TreeMap<>();

  private long updates;
  private String kernelKills = "";
  private String written = "";
  private volatile @Nullable FileOutputStream open;
  private volatile boolean heapExit;

  /** Whether the file has its last content, or has been deleted. */
  private boolean closed;

  RunRecord(Path file, MemoryWatch memory, BooleanSupplier heapIsExhausted) {
    this.file = file;
    this.memory = memory;
    this.heapIsExhausted = heapIsExhausted;
  }

  /** Notes the number that the leader has given this process. It never blocks. */
  public void registeredAs(long number) {
    incarnation = number;
  }

  /** Notes the jobs that have tasks here. It never blocks. */
  void hosts(List<HostedAttempt> attempts) {
    hosted = attempts;
  }

  /** Returns which memory is short, or else an empty string. It never blocks. */
  public String memoryShortage() {
    return heapIsExhausted.getAsBoolean() ? HEAP_SHORTAGE : memory.shortage();
  }

  /**
   * Measures the memory, and rewrites the file if needed. The old file stays until registration.
   */
  synchronized void update() {
    memory.look();
    if (updates++ % UPDATES_PER_COUNT == 0) {
      kernelKills = memory.kernelKills();
      if (Files.notExists(file)) {
        written = ""; // Someone has deleted the file.
      }
    }
    if (memoryShortage().isEmpty()) {
      suspects.clear();
    }
    hosted.forEach(one -> suspects.merge(one.getJobId(), one.getAttempt(), Math::max));
    write("shortage=" + memoryShortage());
  }

  /**
   * Records that the process ends because its heap stays exhausted. It allocates nothing, and does
   * not wait for an update, which may be waiting for memory.
   */
  void exitsForHeap() throws IOException {
    heapExit = true;
    FileOutputStream out = open;
    if (out != null) {
      out.write(HEAP_EXIT);
    }
  }

  /** Records that the process ends because a cancelled task of this attempt does not. */
  public synchronized void exitsForTask(long jobId, long attempt, String why) {
    suspects.clear();
    suspects.put(jobId, attempt);
    write("exit=EXIT_TASK\nwhy=" + why.replaceAll("[^ -~]|\\\\", "?"));
    closed = true;
  }

  private void write(String lastLines) {
    String text =
        String.join(
            "\n",
            "pid=" + ProcessHandle.current().pid(),
            "startedMillis=" + startedMillis,
            "incarnation=" + incarnation,
            "jobs=" + joined(suspects.keySet()),
            "attempts=" + joined(suspects.values()),
            "kernelKills=" + kernelKills,
            "heapMib=" + HEAP_MIB,
            lastLines);
    if (!closed && !heapExit && incarnation > 0 && !text.equals(written)) {
      try {
        Path next = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), text);
        // The file is opened first, because the heap may run out at any of these steps.
        FileOutputStream spare = new FileOutputStream(next.toFile(), true);
        try {
          Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
          FileOutputStream old = open;
          open = spare;
          spare = old;
          written = text;
          if (heapExit) {
            exitsForHeap(); // It may have written to the replaced file.
          }
        } finally {
          if (spare != null) {
            spare.close();
          }
        }
      } catch (IOException e) {
        log.debug("cannot write {}: {}", file, e.toString()); // The tasks report a full disk.
      }
    }
  }

  private static String joined(Collection<Long> numbers) {
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private static List<Long> numbers(String joined) {
    return Arrays.stream(joined.split(",", -1))
        .filter(one -> !one.isEmpty())
        .map(Long::valueOf)
        .toList();
  }

  /**
   * Finds out from the file how the previous process has ended, and logs that. The result is empty
   * unless there is evidence that a job may have caused the end.
   *
   * @param reportDirectories where the JVM may have written the report of a crash
   */
  public Optional<ProcessEnd> previousEnd(List<Path> reportDirectories) {
    Properties before = new Properties();
    try (InputStream in = Files.newInputStream(file)) {
      before.load(in);
      ProcessEnd.Builder end =
          ProcessEnd.newBuilder().setIncarnation(Long.parseLong(before.getProperty("incarnation")));
      end.addAllJobIds(numbers(before.getProperty("jobs", "")));
      end.addAllAttempts(numbers(before.getProperty("attempts", "")));
      if (!addExit(end, before)
          && !addCrash(end, before, reportDirectories)
          && !addShortage(end, before)) {
        return Optional.empty();
      }
      log.warn(
          "this agent's previous process {}: {}; it ran the jobs {}",
          end.getCrashed()
              ? "crashed"
              : end.getExit() == ProcessEnd.Exit.EXIT_TASK ? "exited" : "ran out of memory",
          end.getWhy(),
          end.getJobIdsList());
      return Optional.of(end.build());
    } catch (IOException | IllegalArgumentException missingOrDamaged) {
      return Optional.empty();
    }
  }

  private static boolean addExit(ProcessEnd.Builder end, Properties before) {
    String exit = before.getProperty("exit");
    if (exit != null) {
      String ofHeap = "its heap of " + before.getProperty("heapMib") + " MiB stayed exhausted";
      end.setExit(ProcessEnd.Exit.valueOf(exit))
          .setProven(true)
          .setWhy(before.getProperty("why", ofHeap));
    }
    return exit != null;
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
    end.setProven(killed)
        .setWhy(shortage + (killed ? ", and the kernel killed it" : " when it ended"));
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
              .setProven(true)
              .setWhy("the JVM's report is " + report);
          Matcher thread = THREAD_OF_JOB.matcher(head);
          if (end.getCrashed() && thread.find()) {
            long job = Long.parseLong(thread.group(1));
            int at = end.getJobIdsList().indexOf(job);
            long attempt = at >= 0 && at < end.getAttemptsCount() ? end.getAttempts(at) : 0;
            end.clearJobIds().addJobIds(job).clearAttempts().addAttempts(attempt);
          }
          return true;
        }
      }
    }
    return false;
  }

  @Override
  public synchronized void close() throws IOException {
    boolean orderly = !closed && !heapExit && incarnation > 0;
    closed = true;
    if (open != null) {
      open.close();
    }
    if (orderly) {
      Files.deleteIfExists(file);
    }
  }
}
