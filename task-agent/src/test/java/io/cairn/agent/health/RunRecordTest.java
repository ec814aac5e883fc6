package io.cairn.agent.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.protocol.v1.HostedAttempt;
import io.cairn.protocol.v1.ProcessEnd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunRecordTest {
  private static final long LIMIT_MIB = 1_000;

  @TempDir private Path directory;
  private RunRecord run;

  @BeforeEach
  void start() throws IOException {
    Files.createDirectories(directory.resolve("self"));
    Files.writeString(
        Files.createDirectories(directory.resolve("sys/kernel/random")).resolve("boot_id"),
        "boot\n");
    kernelHasKilled(3);
    available(8_000);
    run = next();
    run.registeredAs(7);
    run.hosts(List.of(hosted(1, 4), hosted(2, 9)));
  }

  private static HostedAttempt hosted(long job, long attempt) {
    return HostedAttempt.newBuilder().setJobId(job).setAttempt(attempt).build();
  }

  private RunRecord next() {
    return new RunRecord(
        directory.resolve("last-run"), new MemoryWatch(directory, LIMIT_MIB << 20), () -> false);
  }

  private void kernelHasKilled(int processes) throws IOException {
    Files.writeString(directory.resolve("vmstat"), "pgfault 9\noom_kill " + processes + "\n");
  }

  private void available(long mib) throws IOException {
    Files.writeString(
        directory.resolve("meminfo"), "MemAvailable:  " + mib * 1_024 + " kB\nSwapFree: 0 kB\n");
  }

  private void uses(long... mibs) throws IOException {
    for (long mib : mibs) {
      Files.writeString(
          directory.resolve("self/status"), "Name: java\nRssAnon:\t " + mib * 1_024 + " kB\n");
      run.update();
    }
  }

  private Optional<ProcessEnd> found() {
    return next().previousEnd(List.of(directory));
  }

  @Test
  void aJobThatWasHereWhileMemoryWasShortIsASuspect() throws IOException {
    uses(950);
    run.hosts(List.of(hosted(2, 9)));
    uses(960);
    kernelHasKilled(4);
    ProcessEnd end = found().orElseThrow();
    assertEquals("it used 960 of 1000 MiB, and the kernel killed it", end.getWhy());
    assertEquals(List.of(1L, 2L), end.getJobIdsList());
    assertEquals(7, end.getIncarnation());
    assertFalse(end.getCrashed());
    assertTrue(end.getProven());
  }

  @Test
  void aFastGrowthOrAFullMachineIsAShortageEarly() throws IOException {
    uses(300, 400);
    assertEquals("", run.memoryShortage());
    uses(650);
    assertEquals("it used 650 of 1000 MiB", run.memoryShortage());
    uses(650, 650, 650, 650, 650, 650, 650, 650, 650, 650);
    assertEquals("", run.memoryShortage());
    available(50);
    uses(650);
    assertEquals("it used 650 of 700 MiB", run.memoryShortage());
  }

  @Test
  void neitherAPlainKillNorAnOrderlyStopIsBlamedOnAJob() throws IOException {
    uses(300);
    kernelHasKilled(4);
    assertEquals(Optional.empty(), found(), "the kernel may have killed another process");
    uses(990);
    run.close();
    assertEquals(Optional.empty(), found());
  }

  @Test
  void theReportOfACrashNamesTheJobByItsThread() throws IOException {
    uses(300);
    Path report = directory.resolve("hs_err_pid" + ProcessHandle.current().pid() + ".log");
    Files.writeString(
        report,
        "# SIGSEGV\nCurrent thread (0x7f):  JavaThread \"job-2/count/0\" [_thread_in_vm]\n");
    Files.setLastModifiedTime(report, FileTime.fromMillis(1_000));
    assertEquals(Optional.empty(), found(), "an earlier process with the same id wrote it");
    Files.setLastModifiedTime(report, FileTime.from(Instant.parse("2100-01-01T00:00:00Z")));
    ProcessEnd end = found().orElseThrow();
    assertTrue(end.getCrashed());
    assertEquals(List.of(2L), end.getJobIdsList());
  }

  @Test
  void theFileOfRelease050IsReadAndADamagedOneIsIgnored() throws IOException {
    Files.writeString(
        directory.resolve("last-run"),
        """
        pid=1
        startedMillis=1798641000000
        incarnation=12
        jobs=3,5
        kernelKills=another-boot 0
        shortage=it used 1990 of 2048 MiB\
        """);
    assertEquals("it used 1990 of 2048 MiB when it ended", found().orElseThrow().getWhy());
    assertFalse(found().orElseThrow().getProven());
    Files.writeString(directory.resolve("last-run"), "incarnation=\\u12");
    assertEquals(Optional.empty(), found());
  }

  @Test
  void anExitForTheHeapNamesAllJobs() throws IOException {
    uses(300);
    run.exitsForHeap();
    run.hosts(List.of());
    uses(300);
    ProcessEnd end = found().orElseThrow();
    assertEquals(ProcessEnd.Exit.EXIT_HEAP, end.getExit());
    assertEquals(List.of(1L, 2L), end.getJobIdsList());
    assertEquals(List.of(4L, 9L), end.getAttemptsList());
  }

  @Test
  void anExitForATaskNamesItsJobEvenAfterAnOrderlyStop() throws IOException {
    uses(300);
    run.exitsForTask(3, 5, "stuck in Loop.run");
    uses(300);
    run.close();
    ProcessEnd expected =
        ProcessEnd.newBuilder()
            .setIncarnation(7)
            .setExit(ProcessEnd.Exit.EXIT_TASK)
            .setProven(true)
            .setWhy("stuck in Loop.run")
            .addJobIds(3)
            .addAttempts(5)
            .build();
    assertEquals(Optional.of(expected), found());
    Files.writeString(
        directory.resolve("last-run"),
        "incarnation=7\njobs=3\nattempts=5\nexit=EXIT_TASK\nwhy=stuck in Loop.run");
    assertEquals(Optional.of(expected), found(), "the file of release 0.6.0");
  }
}
