package io.cairn.chaos.workload;

import io.cairn.chaos.check.Flow;
import io.cairn.chaos.check.Verdict;
import io.cairn.chaos.linearizability.Operation;
import io.cairn.chaos.linearizability.RegisterModel.Write;
import io.cairn.localcluster.JobHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The workload {@code registers}, which checks that a job's settings behave as linearizable
 * registers. {@link RegisterClients} write and read the settings of a nearly idle job, and spread
 * their requests over all coordinators.
 */
final class RegistersWorkload implements Workload {
  /**
   * The pause between two requests of a client. It keeps the number of operations small enough for
   * the linearizability check, even after many minutes.
   */
  private static final long PAUSE_MILLIS = 60;

  private static final long NO_CHECKPOINTS = 0;

  @SuppressWarnings("NullAway.Init") // start sets this field before any use.
  private JobHandle job;

  @SuppressWarnings("NullAway.Init") // start sets this field before any use.
  private RegisterClients clients;

  @SuppressWarnings("NullAway.Init") // start sets this field before any use.
  private WorkloadContext context;

  @Override
  public String name() {
    return "registers";
  }

  @Override
  public void start(WorkloadContext here) throws IOException {
    context = here;
    job =
        ChaosJobs.submit(
            context,
            RecordLedger.class,
            name(),
            Map.of(
                RecordLedger.OUTPUT, context.directory().resolve("registers").toUri().toString(),
                RecordLedger.WITNESS, witness().toString(),
                RecordLedger.RATE, "1"),
            NO_CHECKPOINTS);
    job.set(RegisterClients.REGISTERS);
    // Allow many restarts. Normally each completed checkpoint resets a job's count of restarts, but
    // this job takes no checkpoints.
    job.set(Map.of("maxRestarts", 1_000L));
    clients = new RegisterClients(context.cluster()::adminAddresses, job.id(), PAUSE_MILLIS);
    clients.start(context.seed());
  }

  /**
   * Returns an empty list. The harness expects each returned job to complete a checkpoint after
   * every fault, and this workload's job takes no periodic checkpoints.
   */
  @Override
  public List<JobHandle> jobs() {
    return List.of();
  }

  @Override
  public long progress() {
    return clients.reads() + clients.writes();
  }

  @Override
  public List<Flow> flows() {
    return List.of(
        new Flow(job.name(), name(), SinkFiles.bytesIn(witness()), false, Duration.ZERO));
  }

  private Path witness() {
    return context.directory().resolve("registers-witness");
  }

  @Override
  public List<Verdict> finish() throws Exception {
    try (RegisterClients ending = clients) {
      Verdict verdict = ending.finish();
      ending
          .history()
          .objects()
          .forEach((name, operations) -> operations.forEach(each -> note(name, each)));
      job.drain();
      return List.of(verdict);
    }
  }

  /**
   * Adds an operation to the history of the chaos run. The operation's times come from {@link
   * System#nanoTime}, so only their differences have a meaning.
   */
  private void note(String name, Operation<?, Long> operation) {
    boolean answered = operation.returned() != Operation.NEVER;
    context
        .runHistory()
        .add(
            answered ? "ok" : "unknown",
            Map.of(
                "register",
                name,
                "call",
                operation.input() instanceof Write ? "write" : "read",
                "value",
                String.valueOf(answered ? operation.output() : operation.input()),
                "invoked",
                operation.invoked(),
                "returned",
                answered ? operation.returned() : -1));
  }
}
