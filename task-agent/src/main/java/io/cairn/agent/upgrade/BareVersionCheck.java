package io.cairn.agent.upgrade;

import io.cairn.agent.runtime.CopiedSnapshots;
import io.cairn.agent.task.Task;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.api.CheckFinding;
import io.cairn.api.bare.BareCheck;
import io.cairn.api.bare.StoredJob;
import io.cairn.storage.state.StateOutline;
import io.cairn.storage.state.database.StateSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/** Lets the first operator of a job of bare operators check a new version against the state. */
final class BareVersionCheck implements BareCheck, StoredJob {
  private final Map<String, StateOutline> outlines;
  private final TaskIdentity first;
  private final StateSettings settings;
  private final Path work;
  private final List<CheckFinding> findings = new ArrayList<>();

  BareVersionCheck(
      Map<String, StateOutline> outlines, TaskIdentity first, StateSettings settings, Path work) {
    this.outlines = outlines;
    this.first = first;
    this.settings = settings;
    this.work = work;
  }

  List<CheckFinding> findings() {
    return findings;
  }

  @Override
  public StoredJob outline() {
    return this;
  }

  @Override
  public Set<String> droppedStates() {
    return first.spec().inherited().dropped();
  }

  @Override
  public boolean isCutContinued() {
    return first.spec().inherited().continued();
  }

  @Override
  public boolean mayLoseWork() {
    return first.spec().inherited().mayLoseUnclaimed(first.node().id());
  }

  @Override
  public void report(CheckFinding finding) {
    findings.add(finding);
  }

  @Override
  public int parallelism(String operatorId) {
    return outlines.containsKey(operatorId) ? 1 : 0;
  }

  @Override
  public Task open(String operatorId, int instance) throws IOException {
    Objects.checkIndex(instance, parallelism(operatorId));
    Path directory = work.resolve("check-" + UUID.randomUUID());
    StateOutline outline = Objects.requireNonNull(outlines.get(operatorId));
    return CopiedSnapshots.taskOf(outline.open(directory, settings), directory);
  }
}
