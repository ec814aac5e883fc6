package io.cairn.chaos.workload;

import io.cairn.chaos.check.Flow;
import io.cairn.chaos.check.SinkHistory;
import io.cairn.chaos.check.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * The workload {@code sequence}: every record has a number, every key counts its records, and both
 * are read back from the sink: no gap, no duplicate, no disorder. As {@code sink} the committed
 * files are also read all the time: what was committed once stays as it is. As {@code parts} all of
 * it is there twice in one job, and a failure may concern only one of the two. As {@code slow} its
 * sources are faster than what reads them.
 */
final class SequenceLoad implements Workload {
  private final String name;
  private final boolean watched;
  private final int copies;
  private final LongFunction<Pace> paces;
  private final SinkHistory history = new SinkHistory();

  @SuppressWarnings("NullAway.Init") // set by start, before all else
  private ChaosJob job;

  @SuppressWarnings("NullAway.Init") // set by start, before all else
  private Path files;

  @SuppressWarnings("NullAway.Init") // set by start, before all else
  private Pace pace;

  /**
   * Does nothing yet.
   *
   * @param paces how fast it is, by the seed of the run
   */
  SequenceLoad(String name, boolean watched, int copies, LongFunction<Pace> paces) {
    this.name = name;
    this.watched = watched;
    this.copies = copies;
    this.paces = paces;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public void start(Site site) throws IOException {
    files = site.directory().resolve(name);
    pace = paces.apply(site.seed());
    Map<String, String> arguments = new TreeMap<>(pace.arguments());
    arguments.put(RecordLedger.OUTPUT, output().toUri().toString());
    arguments.put(RecordLedger.WITNESS, witness(1).toString());
    arguments.put(RecordLedger.COPIES, Integer.toString(copies));
    site.chronicle().add("workload", Map.of("name", name, "pace", pace.toString()));
    job = ChaosJob.submit(site, RecordLedger.class, name, arguments, site.intervalMillis());
    if (pace.overtaking()) {
      job.overtakeAtOnce();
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
  public List<ChaosJob> jobs() {
    return List.of(job);
  }

  @Override
  public long progress() {
    if (watched) {
      look();
    }
    return SinkFiles.bytes(output());
  }

  /** As it is processed: coordinators may be gone, and it comes all the same. */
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
