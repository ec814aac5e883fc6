package io.cairn.chaos.workload;

import io.cairn.chaos.check.Flow;
import io.cairn.chaos.check.SinkHistory;
import io.cairn.chaos.check.Verdict;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Runs the {@link RecordLedger} job, and checks that its output has no gap, no duplicate and no
 * record out of order. This class implements four workloads:
 *
 * <ul>
 *   <li>{@code sequence} is the basic workload.
 *   <li>{@code sink} also checks throughout the run that committed files never change.
 *   <li>{@code parts} runs two copies of the pipeline in one job, so a failure may restart only one
 *       failover region.
 *   <li>{@code slow} makes the sources faster than the operator, which causes backpressure.
 * </ul>
 */
public final class SequenceWorkload implements Workload {
  private final String name;
  private final boolean watched;
  private final int copies;
  private final LongFunction<LedgerRates> paces;
  private final SinkHistory history = new SinkHistory();

  @SuppressWarnings("NullAway.Init") // start sets this field before any use.
  private volatile JobHandle job;

  @SuppressWarnings("NullAway.Init") // start sets this field before any use.
  private Path files;

  @SuppressWarnings("NullAway.Init") // start sets this field before any use.
  private LedgerRates pace;

  /**
   * Creates the workload without starting it.
   *
   * @param watched whether to check throughout the run that committed files never change
   * @param paces derives the job's speed settings from the seed of the run
   */
  SequenceWorkload(String name, boolean watched, int copies, LongFunction<LedgerRates> paces) {
    this.name = name;
    this.watched = watched;
    this.copies = copies;
    this.paces = paces;
  }

  /** Returns the workload {@code slow} under the given name. */
  public static SequenceWorkload slow(String name) {
    return new SequenceWorkload(name, false, 1, LedgerRates::slow);
  }

  /** Returns a light variant of {@code sequence} whose records need large packets. */
  public static SequenceWorkload wide(String name) {
    return new SequenceWorkload(name, false, 1, seed -> LedgerRates.WIDE);
  }

  /** Returns the workload's only job. */
  public JobHandle job() {
    return job;
  }

  /** Returns the directory of the committed files. */
  public Path committed() {
    return SinkFiles.committedDirectory(output());
  }

  /** Returns the {@linkplain RecordLedger#failuresIn file} that makes the job fail in a process. */
  public Path failuresIn(long pid) {
    return RecordLedger.failuresIn(witness(1), pid);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void start(WorkloadContext context) throws IOException {
    files = context.directory().resolve(name);
    pace = paces.apply(context.seed());
    Map<String, String> arguments = new TreeMap<>(pace.arguments());
    arguments.put(RecordLedger.OUTPUT, output().toUri().toString());
    arguments.put(RecordLedger.WITNESS, witness(1).toString());
    arguments.put(RecordLedger.COPIES, Integer.toString(copies));
    context.runHistory().add("workload", Map.of("name", name, "pace", pace.toString()));
    job = ChaosJobs.submit(context, RecordLedger.class, name, arguments, context.intervalMillis());
    if (pace.unaligned()) {
      ChaosJobs.useUnalignedCheckpoints(job);
    }
  }

  private Path output() {
    return output(1);
  }

  private Path output(int copy) {
    return files.resolve("output" + RecordLedger.suffix(copy));
  }

  private Path witness(int copy) {
    return files.resolve("witness" + RecordLedger.suffix(copy));
  }

  @Override
  public List<JobHandle> jobs() {
    return List.of(job);
  }

  @Override
  public void continueAs(JobHandle restored) {
    job = restored;
  }

  @Override
  public long progress() {
    if (watched) {
      look();
    }
    return SinkFiles.bytes(output());
  }

  /**
   * Measures the size of the job's witness files. The job appends every processed record to these
   * files without waiting for a checkpoint, so they must keep growing even while all coordinators
   * are down.
   */
  @Override
  public List<Flow> flows() {
    List<Flow> flows = new ArrayList<>();
    for (int copy = 1; copy <= copies; copy++) {
      long bytes = SinkFiles.bytesIn(witness(copy));
      String part = name + RecordLedger.suffix(copy);
      flows.add(new Flow(name, part, bytes, false, pace.pause()));
    }
    return flows;
  }

  private synchronized void look() {
    try {
      history.look(SinkFiles.committedDirectory(output()));
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  @Override
  public List<Verdict> finish() throws IOException {
    job.drain();
    List<Verdict> verdicts = new ArrayList<>();
    for (int copy = 1; copy <= copies; copy++) {
      verdicts.add(verdict(copy));
    }
    if (watched) {
      look();
      verdicts.add(history.verdict());
    }
    return verdicts;
  }

  private Verdict verdict(int copy) throws IOException {
    String shown = name + RecordLedger.suffix(copy);
    LedgerAudit audit =
        LedgerAudit.read(SinkFiles.committedDirectory(output(copy)), witness(copy), pace.skewed());
    List<String> wrong = new ArrayList<>();
    try {
      audit.assertExact();
      audit.assertInOrder();
    } catch (AssertionError e) {
      wrong.add(shown + ": " + e.getMessage());
    }
    return Verdict.of(shown + ": no gap, no duplicate, no disorder", audit.lines().size(), wrong)
        .with(audit.replayed() + " records were processed again after restarts");
  }
}
