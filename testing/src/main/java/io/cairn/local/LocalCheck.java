package io.cairn.local;

import io.cairn.agent.Directories;
import io.cairn.agent.channel.DataAddress;
import io.cairn.agent.runtime.TaskFailure;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.OperatorPreflight;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.TaskPlace;
import io.cairn.api.CheckFinding;
import io.cairn.api.GraphDescription;
import io.cairn.api.Internal;
import io.cairn.api.OperatorDescription;
import io.cairn.api.TaskMetrics;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.database.StateResources;
import io.cairn.storage.state.database.StateSettings;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The result of the check before an upgrade, for a job that runs in this process. As on an agent,
 * {@link OperatorPreflight} tries each operator on the state of its first task.
 *
 * @param refusals why the new version cannot start, one line each
 * @param findings what the check says besides, one line each
 * @param undeclared the stored states that the version does not declare, as {@code operator/state}
 */
@Internal
public record LocalCheck(List<String> refusals, List<String> findings, Set<String> undeclared) {

  /** No running job has this id, so the check cannot disturb one. */
  private static final long JOB_ID = Long.MAX_VALUE;

  /** Checks a new version against a checkpoint of the old one. */
  public static LocalCheck of(LocalAttempt.Run next, LocalSavepoint cut, InheritedStates inherited)
      throws IOException {
    GraphDescription graph = next.job().graph();
    Optional<String> misfit = misfit(cut.graph(), graph, inherited.dropped());
    if (misfit.isPresent()) {
      return new LocalCheck(List.of(misfit.get()), List.of(), Set.of());
    }
    LocalCheck all = new LocalCheck(new ArrayList<>(), new ArrayList<>(), new TreeSet<>());
    Path work = Files.createTempDirectory(next.directory(), "check-");
    LocalDirectories directories = new LocalDirectories(work, 1);
    try (StateResources resources = StateResources.ofDefaultSizes()) {
      StateRestore.from(cut).restore(graph, resources, directories::state, inherited.dropped());
      AttemptSpec spec = spec(next, inherited);
      for (int operator = 0; operator < graph.operators().size(); operator++) {
        TaskIdentity task = TaskIdentity.of(spec, graph.firstTask(operator));
        all.add(task, directories.state(task.task()), resources);
      }
    } catch (IncompatibleStateException e) {
      all.refusals.add(String.valueOf(e.getMessage())); // The state cannot be rescaled.
    } finally {
      Directories.delete(work);
    }
    return all;
  }

  /**
   * Returns what a return to an earlier version drops without being told, as {@code cairn job
   * rollback} does: the operators and the states that only the later version has.
   */
  public static Set<String> onlyInLater(LocalAttempt.Run earlier, LocalSavepoint cut)
      throws IOException {
    Set<String> dropped = new TreeSet<>();
    for (OperatorDescription operator : cut.graph().operators()) {
      if (find(earlier.job().graph(), operator.id()).isEmpty()) {
        dropped.add(operator.id());
      }
    }
    dropped.addAll(
        of(earlier, cut, new InheritedStates(true, dropped).inRollback(true)).undeclared());
    return dropped;
  }

  private void add(TaskIdentity task, Path state, StateResources resources) throws IOException {
    String id = task.node().id();
    StateSettings settings =
        new StateSettings(resources, task.plan().keyGroups(), task.keyGroups());
    Files.createDirectories(state);
    try (KeyedStateStore store = KeyedStateStore.open(state, settings)) {
      StoreContext context = new StoreContext(task, store, Map.of(), TaskMetrics.unseen());
      try {
        OperatorPreflight.run(task, context)
            .warnings()
            .forEach(line -> findings.add(id + ": " + line));
        context.findings().all().forEach(found -> findings.add(id + ": " + found.text()));
      } catch (IncompatibleStateException e) {
        refusals.add("FAILED " + id + ": " + e.getMessage());
        context.findings().all().stream()
            .filter(found -> found.kind() == CheckFinding.Kind.UNDECLARED)
            .forEach(found -> undeclared.add(id + "/" + found.text()));
      } catch (Exception | LinkageError e) {
        refusals.add("FAILED " + id + ": " + TaskFailure.reasonOf(e));
      }
    }
  }

  private static AttemptSpec spec(LocalAttempt.Run next, InheritedStates inherited) {
    TaskPlace nowhere = new TaskPlace("", new DataAddress("localhost", 1), 0);
    return new AttemptSpec(
        next.run(),
        JOB_ID,
        1,
        next.job(),
        next.arguments(),
        0,
        true,
        Collections.nCopies(next.job().plan().tasks(), nowhere),
        0,
        inherited,
        FormatLevel.NEWEST,
        Map.of(),
        "",
        /* beginsName= */ false);
  }

  /**
   * Returns why a job with one graph cannot take over the state of a job with another. In a cluster
   * the coordinators' state machine decides that, which the test kit must not depend on. The rules
   * and the words here must stay those of {@code RestoreRules.misfit}.
   *
   * @param dropped operators and states, as {@code --drop-state} names them
   */
  public static Optional<String> misfit(
      GraphDescription old, GraphDescription now, Set<String> dropped) {
    if (old.keyGroups() != now.keyGroups()) {
      return Optional.of(
          "the old version has %d key groups, the job has %d; they must be equal"
              .formatted(old.keyGroups(), now.keyGroups()));
    }
    for (String name : new TreeSet<>(dropped)) {
      String operator = name.split("/", 2)[0];
      if (find(old, operator).isEmpty()) {
        return Optional.of(
            "state of operator %s cannot be dropped: the old version has none".formatted(operator));
      }
    }
    List<OperatorDescription> kept =
        old.operators().stream().filter(one -> !dropped.contains(one.id())).toList();
    List<String> lacking =
        kept.stream().map(OperatorDescription::id).filter(id -> find(now, id).isEmpty()).toList();
    if (!lacking.isEmpty()) {
      return Optional.of(
          ("the old version has state of operator %s, which the job lacks; to go on without it,"
                  + " add --drop-state %s")
              .formatted(String.join(" and of ", lacking), String.join(" --drop-state ", lacking)));
    }
    for (OperatorDescription before : kept) {
      OperatorDescription after = find(now, before.id()).orElseThrow();
      if (after.kind() != before.kind()) {
        return Optional.of(
            ("operator %1$s is a %2$s of parallelism %3$d in the old version and a %4$s of %5$d in"
                    + " the job; they must be equal, or its state dropped")
                .formatted(
                    before.id(),
                    before.kind(),
                    before.parallelism(),
                    after.kind(),
                    after.parallelism()));
      }
    }
    return Optional.empty();
  }

  private static Optional<OperatorDescription> find(GraphDescription graph, String id) {
    return graph.operators().stream().filter(one -> one.id().equals(id)).findFirst();
  }
}
