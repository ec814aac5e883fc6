package io.cairn.agent.health;

import io.cairn.agent.OwnedResources;
import io.cairn.agent.code.JvmDefaults;
import io.cairn.agent.code.LeftThreads;
import io.cairn.agent.threads.StuckTasks;
import io.cairn.process.LastLine;
import io.cairn.process.Supervisor;
import io.cairn.process.threads.Repeated;
import io.cairn.protocol.v1.CodeWarning;
import io.cairn.protocol.v1.HostedAttempt;
import io.cairn.protocol.v1.OwnProbes;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Watches what all jobs of an agent share: the memory, the other limited resources and the defaults
 * of its process. It supplies the warnings for heartbeats, and says when only a new process helps.
 * This class is thread-safe.
 */
public final class ProcessWatch {
  private static final long LOOK_MILLIS = 1_000;

  /** The most warnings in a heartbeat. Each has up to 3 KB. */
  private static final int MOST_WARNINGS = 16;

  private final HeapWatch heap;
  private final RunRecord run;
  private final boolean supervised = Supervisor.ofThisProcess() != Supervisor.NONE;
  private final StuckTasks stuck = new StuckTasks(ProcessWatch::millis, supervised);
  private final ResourceWatch limits;
  private final FilledDisk disk;
  private final JvmDefaults defaults = new JvmDefaults(ProcessWatch::millis);
  private final LeftThreads threads = new LeftThreads(ProcessWatch::millis);
  private final OwnExit exit = new OwnExit(ProcessWatch::millis);
  private final FileOutputStream error = new FileOutputStream(FileDescriptor.err);
  private volatile byte[] lastLine = {};
  private volatile Set<Long> jobs = Set.of();
  private volatile List<HostedAttempt> hosted = List.of();
  private volatile List<CodeWarning> warnings = List.of();

  public ProcessWatch(Path dataDir, Path lastRun, HeapWatch heap) throws IOException {
    this.disk = ProcessLimits.disk(dataDir);
    this.limits = new ResourceWatch(ProcessLimits.of(disk), ProcessWatch::millis);
    this.heap = heap;
    this.run = new RunRecord(lastRun, MemoryWatch.ofThisProcess(), heap::isExhausted);
  }

  private static long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** Starts the threads, which end when the resources are closed. */
  public void start(String agentId, OwnHealth health, OwnedResources resources) {
    resources.own(run);
    prepareLastLine(agentId);
    resources.own(heap).start(this::lastWords);
    var unusedMemory =
        resources.own(
            new Repeated("watch the memory", run::update)
                .start("memory-watch", 0, RunRecord.UPDATE_MILLIS));
    // The free space of a hanging disk may not be known for a long time.
    var unusedLimits =
        resources.own(
            new Repeated("watch the limits", () -> limits.look(hosted))
                .start("limit-watch", LOOK_MILLIS, LOOK_MILLIS));
    var unusedCode =
        resources.own(
            new Repeated("watch the code of jobs", () -> look(agentId, health.hasOutage()))
                .start("code-watch", LOOK_MILLIS, LOOK_MILLIS));
  }

  /** No heap will be left to format this line. It is renewed because a JSON log gives it a time. */
  private void prepareLastLine(String agentId) {
    String why = "its Java heap stays exhausted; look for a leak in its jobs, or raise -Xmx";
    lastLine =
        LastLine.text("agent " + agentId + " ends: " + why, null).getBytes(StandardCharsets.UTF_8);
  }

  private void lastWords() {
    try {
      try {
        run.exitsForHeap();
      } finally {
        error.write(lastLine);
      }
    } catch (IOException ignored) {
      // The exit code still tells the cause.
    }
  }

  private void look(String agentId, boolean outage) {
    prepareLastLine(agentId);
    warnings =
        Stream.of(stuck.look(outage), defaults.look(jobs), threads.look())
            .flatMap(List::stream)
            .limit(MOST_WARNINGS)
            .toList();
    exit.wishes(supervised ? OwnExit.reason(limits.shortage(), stuck.reasonToExit()) : null);
  }

  /** Adds what is exhausted, and the wish to exit. It never blocks. */
  public OwnProbes report(OwnProbes.Builder probes) {
    limits.shortage().ifPresent(one -> probes.setExhaustion(one.evidence()));
    exit.addTo(probes);
    return probes.build();
  }

  /** Notes the attempts that have tasks here. It never blocks. */
  public void hosts(List<HostedAttempt> attempts) {
    run.hosts(attempts);
    hosted = attempts;
    jobs = attempts.stream().map(HostedAttempt::getJobId).collect(Collectors.toSet());
  }

  /** Notes what a task has used. Its own thread calls this method when it fails. */
  public void taskFails() {
    disk.count();
  }

  public List<CodeWarning> warnings() {
    return warnings;
  }

  public OwnExit exit() {
    return exit;
  }

  public HeapWatch heap() {
    return heap;
  }

  public RunRecord run() {
    return run;
  }

  public StuckTasks stuck() {
    return stuck;
  }
}
