package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.agent.Directories;
import io.cairn.chaos.workload.LedgerAudit;
import io.cairn.chaos.workload.RecordLedger;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Agents;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Loopback;
import io.cairn.process.launch.Launch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Real processes: a standby takes over from an agent that has died with its disk, and the job is
 * then drained off an agent and rescaled. None of the restarts downloads the state.
 */
@Tag("slow")
class TakeoverIT {
  private static final Logger log = LoggerFactory.getLogger(TakeoverIT.class);
  private static final Duration BOUND = FlightDelaysRun.BOUND;
  private static final int PAGE_BYTES = 12_000;
  private static final long STATE_BYTES = RecordLedger.KEYS * PAGE_BYTES;
  private static final Pattern RESTORED =
      Pattern.compile(
          "restored ledger/\\d+ of job-1 from checkpoint (\\d+): (\\d+) bytes here, (\\d+) from");

  @TempDir Path files;
  private LocalCluster cluster;
  private JobHandle job;

  /**
   * The lease is so long that only the proof of death can explain a takeover. The C library speaks
   * German, so that proof must not depend on the text of an error.
   */
  private static final class LongLease extends Loopback {
    private final Map<String, String> german;

    LongLease(Path locales) throws Exception {
      german = Map.of("LOCPATH", locales.toString(), "LC_ALL", "de_DE", "LANGUAGE", "de");
      Launch.of("localedef", "-i", "de_DE", "-f", "ISO-8859-1", locales + "/de_DE")
          .run(BOUND)
          .requireSuccess();
      String said = Launch.of("cat", "/missing").with(german).run(BOUND).output();
      assertTrue(said.contains("Datei"), "install Debian's libc-l10n: " + said);
    }

    @Override
    public Map<String, String> environment(String id) {
      return german;
    }

    @Override
    public String patience() {
      return "agentLeaseMillis: 60000\nraft: {electionTimeoutMillis: 3000}\n";
    }
  }

  @Test
  void noRestartDownloadsTheStateAndTheOutputIsExact() throws Exception {
    ClusterPlan plan =
        ClusterPlan.small("takeover", ClusterPlan.Store.FILE, false)
            .withCoordinators(List.of("c1"))
            .withAgents(List.of("a1", "a2", "a3"), 8, List.of());
    try (LocalCluster started = LocalCluster.create(plan, new LongLease(files), log::info)) {
      cluster = started;
      cluster.start();
      submit();
      killTheOwner();
      drainTheNewOwner();
      rescale();

      job.drain();
      audit().assertExact();
      assertEquals(4, job.attempt());
    }
  }

  private void submit() throws Exception {
    Map<String, String> arguments =
        Map.of(
            RecordLedger.OUTPUT, files.resolve("output").toUri().toString(),
            RecordLedger.WITNESS, files.resolve("witness").toString(),
            RecordLedger.RATE, "2000",
            RecordLedger.FIXED_PAGE_BYTES, Integer.toString(PAGE_BYTES));
    job =
        JobHandle.submit(
            cluster,
            new JobSubmission(
                JobJar.of(RecordLedger.class, files),
                RecordLedger.class.getName(),
                "ledger",
                arguments,
                new JobSubmission.Policy(0, 120_000, 3, 200)));
    job.set("standbyCopies", 1);
    // Checkpoints begin only now, so each task has all its pages in one file. With more files, a
    // compaction could fall due after the rescale, and its upload would be blamed on the rescale.
    await("all keys have their state", () -> keysWithState() == RecordLedger.KEYS);
    job.set("intervalMillis", 1_000);
    job.awaitCompleted(1);
  }

  private long keysWithState() throws IOException {
    return audit().processed().keySet().stream().map(RecordLedger::key).distinct().count();
  }

  private LedgerAudit audit() throws IOException {
    return LedgerAudit.read(files.resolve("output/committed"), files.resolve("witness"));
  }

  private void killTheOwner() throws Exception {
    await(
        "the standbys have the state",
        () -> job.info().standby().inStep() && copied() > 0.95 * STATE_BYTES);
    String owner = job.agentOf("ledger", 0);
    cluster.kill(owner);
    awaitAttempt(2);
    assertTrue(Files.readString(cluster.log("c1")).contains("agent " + owner + " is dead"));
    assertRestoredLocally();
    Directories.delete(cluster.dataDir(owner));
    cluster.restart(owner);
    Agents.awaitRegistered(BOUND, cluster.admin(), 3);
  }

  /** The job has no standbys for this move, so its state must be copied first. */
  private void drainTheNewOwner() throws Exception {
    job.set("standbyCopies", 0);
    String owner = job.agentOf("ledger", 0);
    var unused = cluster.admin().drainAgent(owner);
    awaitAttempt(3);
    assertNotEquals(owner, job.agentOf("ledger", 0));
    assertRestoredLocally();
    unused = cluster.admin().undrainAgent(owner);
  }

  /** The sources keep their parallelism, because the audit of the output relies on it. */
  private void rescale() throws Exception {
    job.command(client -> client.rescale(Map.of("ledger", 3, "lines", 3)));
    awaitAttempt(4);
    job.awaitCompleted(job.lastCompleted() + 2);
    long uploaded = 0;
    for (CheckpointInfo checkpoint : job.checkpoints()) {
      if (checkpoint.attempt() == 4) {
        uploaded += checkpoint.uploadedBytes();
      }
    }
    assertTrue(uploaded > 0 && uploaded < STATE_BYTES / 4, uploaded + " bytes were uploaded");
  }

  /** Checks that the newest restore of both ledgers took nearly all bytes from local disks. */
  private void assertRestoredLocally() throws IOException {
    TreeMap<Long, List<long[]>> restores = new TreeMap<>();
    for (String agent : cluster.agents()) {
      Matcher line = RESTORED.matcher(Files.readString(cluster.log(agent)));
      while (line.find()) {
        restores
            .computeIfAbsent(Long.parseLong(line.group(1)), checkpoint -> new ArrayList<>())
            .add(new long[] {Long.parseLong(line.group(2)), Long.parseLong(line.group(3))});
      }
    }
    List<long[]> newest = restores.lastEntry().getValue();
    assertEquals(RecordLedger.PARALLELISM, newest.size());
    for (long[] bytes : newest) {
      assertTrue(bytes[0] > 10 * bytes[1], bytes[0] + " local bytes, " + bytes[1] + " downloaded");
    }
  }

  private long copied() throws IOException {
    long bytes = 0;
    for (String agent : cluster.agents()) {
      for (File copy : cluster.dataDir(agent).resolve("copies").toFile().listFiles()) {
        for (File file : Objects.requireNonNullElse(copy.listFiles(), new File[0])) {
          bytes += file.getName().endsWith(".sst") ? file.length() : 0;
        }
      }
    }
    return bytes;
  }

  /** Waits until this attempt or a later one runs and has completed a checkpoint. */
  private void awaitAttempt(long attempt) {
    job.awaitCompleted(job.awaitAttemptAfter(attempt - 1).lastCompleted() + 1);
  }

  private void await(String what, Await.Condition condition) {
    Await.until(BOUND, condition, () -> what + cluster.described(cluster.agents()));
  }
}
