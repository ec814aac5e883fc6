package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.VersionsInfo;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.PreviousVersion;
import io.cairn.coordinator.state.model.Upgrade;
import io.cairn.coordinator.state.model.VersionHistory;
import io.cairn.coordinator.state.rules.changes.RollbackRules;
import io.cairn.coordinator.state.rules.changes.UpgradeCut;
import io.cairn.coordinator.state.rules.restores.KeptCuts;
import io.cairn.coordinator.state.rules.restores.NameHistory;
import io.cairn.coordinator.state.value.RuleLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Describes the previous versions of a job for the HTTP API. */
final class VersionsJson {
  private VersionsJson() {}

  static VersionsInfo of(ClusterState state, JobState job) {
    VersionHistory history = job.versions().history();
    List<VersionsInfo.Previous> previous = new ArrayList<>();
    history.previous().forEach(version -> previous.add(0, of(state, version)));
    Upgrade starting = job.versions().starting();
    JobSpec proven = starting == null ? job.spec() : starting.before();
    SortedMap<String, Long> committed = new TreeMap<>();
    UpgradeCut.committed(job)
        .forEach((sink, checkpoint) -> committed.put(sink, checkpoint.value()));
    return new VersionsInfo(
        history.present(),
        proven.jarSha256(),
        history.returnedTo(),
        previous,
        committed,
        state.hasLevel(RuleLevel.SAFE_CHANGES));
  }

  private static VersionsInfo.Previous of(ClusterState state, PreviousVersion version) {
    JobSpec spec = version.spec();
    NameHistory.Stored cut = RollbackRules.cutOf(state, version);
    return new VersionsInfo.Previous(
        version.number(),
        spec.jarSha256(),
        spec.entryClass(),
        version.replacedWallMillis(),
        version.irreversible(),
        spec.graph().operators().stream()
            .filter(node -> node.kind() == OperatorNode.Kind.SINK)
            .map(OperatorNode::id)
            .toList(),
        cut == null ? null : of(state, cut));
  }

  private static VersionsInfo.Cut of(ClusterState state, NameHistory.Stored cut) {
    long left =
        KeptCuts.untilElapsedMillis(cut.job(), cut.checkpoint().id()) - state.elapsedMillis();
    return new VersionsInfo.Cut(
        cut.job().id().value(),
        cut.checkpoint().id().value(),
        cut.checkpoint().requestedWallMillis(),
        left > 0 ? state.wallMillis() + left : 0);
  }
}
