package io.cairn.chaos.workload;

import io.cairn.chaos.check.Flow;
import io.cairn.chaos.check.Verdict;
import io.cairn.examples.flights.FlightDelays;
import io.cairn.examples.flights.verdict.CommittedOutput;
import io.cairn.examples.flights.verdict.ExpectedResults;
import io.cairn.examples.flights.verdict.OutputFiles;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The workload {@code flight-delays}, which runs the demo job on a file of real flight data.
 * Whenever the job finishes, the workload submits it again, until the chaos run is over. The
 * committed output of each job is compared with results that are computed directly from the input,
 * without Cairn.
 */
final class FlightDelaysWorkload implements Workload {
  private static final long FLIGHTS_PER_SECOND = 600;
  private static final long LAST_ONE_MINUTES = 8;

  /** The time allowed between the end of one job and the first output of the next. */
  private static final Duration NEXT_JOB = Duration.ofSeconds(30);

  private final Path input;
  private final List<String> wrong = new ArrayList<>();
  private final List<Path> outputs = new ArrayList<>();
  private CompletableFuture<Void> turns = new CompletableFuture<>();
  private volatile boolean over;
  private long records;

  @SuppressWarnings("NullAway.Init") // start sets this field before any use.
  private volatile JobHandle job;

  FlightDelaysWorkload(Path input) {
    this.input = input;
  }

  @Override
  public String name() {
    return "flight-delays";
  }

  @Override
  public void start(WorkloadContext context) throws IOException {
    submit(context);
    Thread thread =
        new Thread(
            () -> {
              try {
                takeTurns(context);
                turns.complete(null);
              } catch (IOException | RuntimeException | AssertionError e) {
                turns.completeExceptionally(e);
              }
            },
            "flight-delays");
    thread.setDaemon(true);
    thread.start();
  }

  private void takeTurns(WorkloadContext context) throws IOException {
    while (true) {
      awaitTurn();
      judge(outputs().get(outputs().size() - 1));
      if (over) {
        return;
      }
      submit(context);
    }
  }

  /**
   * Waits until the current job has finished. Faults may delay a job for a long time, so the wait
   * is repeated after a timeout. A timeout is an error only if that wait began after the run's last
   * fault.
   */
  private void awaitTurn() {
    while (true) {
      boolean last = over;
      try {
        job.awaitFinished();
        return;
      } catch (AssertionError late) {
        if (last) {
          throw late;
        }
      }
    }
  }

  private void submit(WorkloadContext context) throws IOException {
    String name = FlightDelays.NAME + "-" + (outputs().size() + 1);
    Path output = context.directory().resolve(name);
    synchronized (this) {
      outputs.add(output);
    }
    job =
        ChaosJobs.submit(
            context,
            FlightDelays.class,
            name,
            Map.of(
                "input", input.toUri().toString(),
                "output", output.toUri().toString(),
                "repeat", "1",
                "parallelism", "2",
                "ratePerSecond", Long.toString(FLIGHTS_PER_SECOND)),
            context.intervalMillis());
  }

  private synchronized List<Path> outputs() {
    return List.copyOf(outputs);
  }

  private synchronized void judge(Path output) throws IOException {
    var verdict =
        io.cairn.examples.flights.verdict.OutputVerdict.of(
            ExpectedResults.of(input, 1, false),
            CommittedOutput.read(OutputFiles.local(SinkFiles.committedDirectory(output))));
    records += verdict.updates();
    if (!verdict.exact()) {
      wrong.add(job.name() + ": " + verdict.summary() + " " + verdict.first());
    }
  }

  @Override
  public List<JobHandle> jobs() {
    return List.of(job);
  }

  @Override
  public long progress() {
    return outputs().stream().mapToLong(SinkFiles::bytes).sum();
  }

  @Override
  public List<Flow> flows() {
    return List.of(new Flow(job.name(), name(), progress(), true, NEXT_JOB));
  }

  @Override
  public List<Verdict> finish() throws Exception {
    over = true;
    turns.get(LAST_ONE_MINUTES, TimeUnit.MINUTES);
    synchronized (this) {
      return List.of(
          Verdict.of("flight-delays: output as computed directly", records, wrong)
              .with(outputs.size() + " jobs run to their end"));
    }
  }
}
