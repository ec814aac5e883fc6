package io.cairn.chaos.workload;

import io.cairn.chaos.check.CheckpointReader;
import io.cairn.chaos.check.Flow;
import io.cairn.chaos.check.Verdict;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The workload {@code bank}, which runs the {@link Bank} job. That job transfers money between
 * accounts, and writes one line of output, a receipt, for each transfer. The workload checks that
 * the total of all accounts is the same in every checkpoint, and that each transfer has exactly one
 * receipt.
 */
final class BankWorkload implements Workload {
  private static final long RATE = 400;
  private static final int SHOWN = 5;

  private final CheckpointReader reader;
  private final BankAudit audit = new BankAudit();

  @SuppressWarnings("NullAway.Init") // start sets this field before any use.
  private volatile JobHandle job;

  @SuppressWarnings("NullAway.Init") // start sets this field before any use.
  private Path output;

  BankWorkload(CheckpointReader reader) {
    this.reader = reader;
  }

  @Override
  public String name() {
    return "bank";
  }

  @Override
  public void start(WorkloadContext context) throws IOException {
    output = context.directory().resolve("bank");
    job =
        ChaosJobs.submit(
            context,
            Bank.class,
            "bank",
            Map.of(Bank.OUTPUT, output.toUri().toString(), Bank.RATE, Long.toString(RATE)),
            context.intervalMillis());
    ChaosJobs.useUnalignedCheckpoints(job);
    reader.watch(job, audit);
  }

  @Override
  public List<JobHandle> jobs() {
    return List.of(job);
  }

  @Override
  public void continueAs(JobHandle restored) {
    job = restored;
    reader.watch(job, audit);
  }

  @Override
  public long progress() {
    return SinkFiles.bytes(output);
  }

  @Override
  public List<Flow> flows() {
    return List.of(new Flow(job.name(), name(), progress(), true, Duration.ZERO));
  }

  @Override
  public List<Verdict> finish() throws IOException {
    job.drain();
    Map<Long, String> receipts = new TreeMap<>();
    List<String> wrong = new ArrayList<>();
    for (Path file : SinkFiles.committed(output)) {
      for (String line : Files.readAllLines(file)) {
        long number = Long.parseLong(line.substring(0, Math.max(1, line.indexOf(' '))));
        String before = receipts.put(number, line);
        if (before != null) {
          wrong.add("transfer " + number + " has two receipts, one in " + file.getFileName());
        }
      }
    }
    wrong.addAll(wrongReceipts(receipts));
    List<String> shown = wrong.subList(0, Math.min(SHOWN, wrong.size()));
    return List.of(
        Verdict.of("bank: each transfer has one receipt", receipts.size(), shown)
            .with("the total was read in " + audit.audited() + " restored checkpoints"));
  }

  /**
   * Returns the problems in the receipts. Transfers are numbered, and each receipt must match the
   * transfer that has its number. No number may be missing from the sequence that a source instance
   * has emitted.
   */
  static List<String> wrongReceipts(Map<Long, String> receipts) {
    List<String> wrong = new ArrayList<>();
    long[] next = new long[Bank.PARALLELISM];
    for (int source = 0; source < next.length; source++) {
      next[source] = source;
    }
    new TreeMap<>(receipts)
        .forEach(
            (number, line) -> {
              if (!line.equals(Bank.Transfer.of(number).receipt())) {
                wrong.add("the receipt '" + line + "' is not of transfer " + number);
              }
              int source = (int) (number % Bank.PARALLELISM);
              if (number != next[source]) {
                wrong.add("transfer " + next[source] + " has no receipt, " + number + " has");
              }
              next[source] = number + Bank.PARALLELISM;
            });
    return wrong;
  }
}
