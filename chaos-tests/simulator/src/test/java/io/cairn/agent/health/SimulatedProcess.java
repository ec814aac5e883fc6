package io.cairn.agent.health;

import io.cairn.agent.threads.StuckTasks;
import io.cairn.protocol.v1.ExitAnswer;
import io.cairn.protocol.v1.HostedAttempt;
import io.cairn.protocol.v1.OwnProbes;
import io.cairn.protocol.v1.ProcessEnd;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The shipped {@link ResourceWatch} and {@link OwnExit}, around a modelled count of descriptors.
 */
public final class SimulatedProcess {
  private static final long DESCRIPTORS = 1_000;

  private final ResourceWatch watch;
  private final OwnExit exit;
  private long used;
  private StuckTasks.Overdue stuck;

  public SimulatedProcess(LongSupplier millis, Consumer<ProcessEnd.Builder> exits) {
    watch =
        new ResourceWatch(
            List.of(ProcessLimits.counted("file descriptors", () -> used, DESCRIPTORS)), millis);
    exit = new OwnExit(millis);
    var unused = exit.due().thenAccept(reason -> exits.accept(endOf(reason.task())));
  }

  private static ProcessEnd.Builder endOf(StuckTasks.Overdue task) {
    return task == null
        ? null
        : ProcessEnd.newBuilder()
            .setExit(ProcessEnd.Exit.EXIT_TASK)
            .setProven(true)
            .addJobIds(task.jobId())
            .addAttempts(task.attempt());
  }

  public void leak(long descriptors) {
    used = Math.min(DESCRIPTORS, used + descriptors);
  }

  public boolean isExhausted() {
    return used == DESCRIPTORS;
  }

  /** A cancelled task of this attempt has not ended in time. */
  public void keepsTask(long jobId, long attempt) {
    stuck = new StuckTasks.Overdue(jobId, attempt, "it waits for a service");
  }

  /** Is called once a second. */
  public void look(List<HostedAttempt> hosted, boolean supervised) {
    watch.look(hosted);
    exit.wishes(supervised ? OwnExit.reason(watch.shortage(), Optional.ofNullable(stuck)) : null);
  }

  public void answered(ExitAnswer answer) {
    exit.answered(answer);
  }

  public void addTo(OwnProbes.Builder probes) {
    watch.shortage().ifPresent(one -> probes.setExhaustion(one.evidence()));
    exit.addTo(probes);
  }
}
