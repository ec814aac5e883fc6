package io.cairn.coordinator.admin.commands;

import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.OrphanPlan;
import io.cairn.coordinator.leader.OrphanPlan.Kept;
import io.cairn.coordinator.leader.OrphanPlan.Orphan;
import io.cairn.coordinator.leader.OrphanSweep;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The HTTP routes that list and delete orphaned files in the blob store. The leader does the work,
 * on the thread of {@link OrphanSweep}.
 */
public final class Orphans {
  private final OrphanSweep sweep;
  private final LeaderRoute route;

  public Orphans(OrphanSweep sweep, LeaderRoute route) {
    this.sweep = sweep;
    this.route = route;
  }

  public CompletableFuture<Reply> plan(Call call) {
    return route.workOnLeader(call, term -> sweep.plan().thenApply(plan -> Reply.ok(view(plan))));
  }

  public CompletableFuture<Reply> run(Call call) {
    // The request id is required only for the audit log. Repeating a run does no harm.
    var unused = Body.of(call).empty().requestId();
    return route.workOnLeader(call, term -> sweep.run().thenApply(swept -> Reply.ok(view(swept))));
  }

  private record PlanJson(
      int count, long bytes, List<Orphan> delete, List<Kept> keep, List<SpaceJson> space) {}

  private record SpaceJson(long jobId, long liveBytes, long stateBytes, double amplification) {}

  private record RunJson(int count, long bytes, int left, List<Orphan> deleted, List<Kept> keep) {}

  private static PlanJson view(OrphanPlan plan) {
    List<SpaceJson> space =
        plan.space().stream()
            .map(of -> new SpaceJson(of.job(), of.liveBytes(), of.stateBytes(), of.amplification()))
            .toList();
    return new PlanJson(
        plan.delete().size(), plan.bytes(), first(plan.delete()), first(plan.keep()), space);
  }

  private static RunJson view(OrphanSweep.Swept run) {
    long bytes = run.deleted().stream().mapToLong(Orphan::bytes).sum();
    return new RunJson(
        run.deleted().size(), bytes, run.left(), first(run.deleted()), first(run.kept()));
  }

  private static <T> List<T> first(List<T> rows) {
    return rows.stream().limit(Limits.MAX_ROWS).toList();
  }
}
