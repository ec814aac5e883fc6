package io.cairn.coordinator.admin.commands;

import io.cairn.admin.answer.OrphanInfo;
import io.cairn.coordinator.cluster.LeaderRoute;
import io.cairn.coordinator.http.Body;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.store.OrphanPlan;
import io.cairn.coordinator.leader.store.OrphanPlan.Kept;
import io.cairn.coordinator.leader.store.OrphanPlan.Orphan;
import io.cairn.coordinator.leader.store.OrphanSweep;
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

  private static OrphanInfo view(OrphanPlan plan) {
    List<OrphanInfo.Space> space =
        plan.space().stream()
            .map(
                of ->
                    new OrphanInfo.Space(
                        of.job(), of.liveBytes(), of.stateBytes(), of.amplification()))
            .toList();
    return new OrphanInfo(
        plan.delete().size(), plan.bytes(), orphans(plan.delete()), kept(plan.keep()), space);
  }

  private static OrphanInfo.Deletion view(OrphanSweep.Swept run) {
    long bytes = run.deleted().stream().mapToLong(Orphan::bytes).sum();
    return new OrphanInfo.Deletion(
        run.deleted().size(), bytes, run.left(), orphans(run.deleted()), kept(run.kept()));
  }

  private static List<OrphanInfo.Orphan> orphans(List<Orphan> rows) {
    return rows.stream()
        .limit(Limits.MAX_ROWS)
        .map(row -> new OrphanInfo.Orphan(row.path(), row.why().name(), row.bytes(), row.detail()))
        .toList();
  }

  private static List<OrphanInfo.Kept> kept(List<Kept> rows) {
    return rows.stream()
        .limit(Limits.MAX_ROWS)
        .map(row -> new OrphanInfo.Kept(row.path(), row.bytes(), row.reason()))
        .toList();
  }
}
