package io.cairn.chaos;

import io.cairn.admin.AdminClient;
import io.cairn.admin.answer.CheckpointInfo;
import io.cairn.chaos.workload.LedgerAudit;
import io.cairn.chaos.workload.RecordLedger;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.Leaders;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.history.HistoryReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One {@link RecordLedger} from its submission to its end. It takes checkpoints only on request.
 */
final class LedgerRun {

  private final GatedCluster cluster;

  private final Path files;
  private final JobHandle job;

  private LedgerRun(GatedCluster cluster, Path files, JobHandle job) {
    this.cluster = cluster;

    this.files = files;
    this.job = job;
  }

  /** Submits one job with this many copies of the ledger, and waits until it runs. */
  static LedgerRun submit(GatedCluster cluster, String name, Path files, int copies)
      throws Exception {
    Map<String, String> arguments = new TreeMap<>();
    arguments.put(RecordLedger.OUTPUT, files.resolve("output").toUri().toString());
    arguments.put(RecordLedger.WITNESS, files.resolve("witness").toString());
    arguments.put(RecordLedger.COPIES, Integer.toString(copies));
    JobSubmission submission =
        new JobSubmission(
            JobJar.of(RecordLedger.class, files),
            RecordLedger.class.getName(),
            name,
            arguments,
            new JobSubmission.Policy(0, 120_000, 3, 200));
    JobHandle job = JobHandle.submit(cluster.processes(), submission);
    job.awaitRunning();
    return new LedgerRun(cluster, files, job);
  }

  JobHandle job() {
    return job;
  }

  /** Waits until this many more records are processed, including replayed ones. */
  void awaitRecords(long more) throws IOException {
    Path witness = files.resolve("witness");
    long wanted = LedgerAudit.processedUntilNow(witness) + more;
    Await.until(
        FlightDelaysRun.BOUND,
        () -> LedgerAudit.processedUntilNow(witness) >= wanted,
        () -> more + " more records");
  }

  /**
   * Returns the task whose barrier a task awaits, as far as the leader knows, or an empty string.
   */
  String awaited(long id, String operator, int instance) throws InterruptedException {
    AdminClient any = cluster.processes().admin();
    return any
        .preferring(Leaders.current(any).admin())
        .job(job.id())
        .checkpoint(id)
        .tasks()
        .stream()
        .filter(task -> task.operator().equals(operator) && task.instance() == instance)
        .map(CheckpointInfo.Task::aligning)
        .filter(Objects::nonNull)
        .map(CheckpointInfo.Aligning::awaited)
        .findFirst()
        .orElse("");
  }

  /** Returns the phases of a checkpoint's tasks on an agent. */
  List<String> phases(long id, String agent) throws InterruptedException {
    return job.checkpoint(id).tasks().stream()
        .filter(task -> task.agent().equals(agent))
        .map(CheckpointInfo.Task::phase)
        .toList();
  }

  boolean allAcked(long id, String agent) throws InterruptedException {
    List<String> phases = phases(id, agent);
    return !phases.isEmpty() && phases.stream().allMatch("ACKED"::equals);
  }

  String shown(long id) {
    try {
      return job.checkpoint(id).toString();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "?";
    }
  }

  /** Returns this job's events of one kind in the history of a process. */
  List<HistoryEvent> events(String agent, String kind) throws IOException {
    return HistoryReader.read(cluster.processes().history(agent)).stream()
        .filter(event -> event.kind().equals(kind) && event.number("job") == job.id())
        .toList();
  }

  /** Returns the checkpoints from which the agents have restored an attempt's tasks. */
  Set<Long> restoredFrom(long attempt) throws IOException {
    Set<Long> checkpoints = new TreeSet<>();
    for (String agent : cluster.processes().agents()) {
      for (HistoryEvent event : events(agent, "task")) {
        if (event.text("state").equals("restored") && event.number("attempt") == attempt) {
          checkpoints.add(event.number("checkpoint"));
        }
      }
    }
    return checkpoints;
  }

  /** Makes a task of a copy fail. */
  void fail(int copy) throws IOException {
    Files.createFile(RecordLedger.failure(files.resolve("witness" + RecordLedger.suffix(copy))));
  }

  LedgerAudit audit(int copy) throws IOException {
    String suffix = RecordLedger.suffix(copy);
    return LedgerAudit.read(
        files.resolve("output" + suffix + "/committed"), files.resolve("witness" + suffix));
  }

  /** Drains the job, and returns the audit of its committed output. */
  LedgerAudit drain() throws IOException {
    job.drain();
    return audit(1);
  }
}
