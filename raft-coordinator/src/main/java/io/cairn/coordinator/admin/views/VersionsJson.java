package io.cairn.coordinator.admin.views;

import io.cairn.admin.answer.VersionsInfo;
import io.cairn.coordinator.checkpoint.graph.OperatorNode;
import io.cairn.coordinator.checkpoint.rules.KeptCuts;
import io.cairn.coordinator.checkpoint.rules.NameHistory;
import io.cairn.coordinator.checkpoint.rules.RollbackRules;
import io.cairn.coordinator.checkpoint.rules.UpgradeCut;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobSpec;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.checkpoint.state.PreviousVersion;
import io.cairn.coordinator.checkpoint.state.Upgrade;
import io.cairn.coordinator.checkpoint.state.VersionHistory;
import io.cairn.coordinator.checkpoint.value.RuleLevel;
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
