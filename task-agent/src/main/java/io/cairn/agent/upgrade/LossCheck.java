package io.cairn.agent.upgrade;

import io.cairn.agent.snapshot.JobPaths;
import io.cairn.agent.snapshot.SnapshotHandles;
import io.cairn.agent.task.DeclaredTimers;
import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.LostWork;
import io.cairn.agent.task.RestoredRecords;
import io.cairn.agent.task.StoreContext;
import io.cairn.agent.task.TaskIdentity;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.agent.task.time.KeyTimers;
import io.cairn.agent.upgrade.UnfinishedWork.Kind;
import io.cairn.api.CheckFinding;
import io.cairn.protocol.v1.CodeChange;
import io.cairn.protocol.v1.Deploy;
import io.cairn.protocol.v1.OperatorCheck;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.StoredOperator;
import io.cairn.storage.blob.BlobStore;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.snapshot.BlockCopies;
import io.cairn.storage.state.StateOutline;
import io.cairn.storage.state.TaskStateFile;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides what a change of a job's code means for the {@link UnfinishedWork} in a checkpoint. Such
 * work is carried over, or is finished by the old version's cut, or needs the user's consent to its
 * loss.
 *
 * <p>The check before a change can only predict that, because the job goes on. So each task decides
 * again about what it restores, and a rollback searches the states that it drops again at its
 * start. This class is thread-safe.
 */
public final class LossCheck {
  /** The in-flight records that a check keeps in memory are limited to those of four full tasks. */
  private static final long MAX_RECORD_BYTES = 4L * InFlightRecords.MAX_BYTES;

  private final CodeChange change;
  private final InheritedStates consent;
  private final SortedMap<String, UnfinishedWork> work = new TreeMap<>();

  /**
   * Work that the new version does not take over, and whether the old one is expected to finish it.
   */
  private record Loss(LostWork work, boolean isFinishedByCut) {}

  /** Reads the snapshots that the change names. Their paths are relative to {@code root}. */
  LossCheck(BlobStore store, String root, CodeChange change) throws IOException {
    this.change = change;
    this.consent =
        new InheritedStates(true, Set.copyOf(change.getDroppedList()))
            .inRollback(change.getRollback());
    long bytes = 0;
    for (CodeChange.FormerTask task : change.getTasksList()) {
      String id = task.getOperator();
      var stored =
          new StoredOperator(id, 1, root, List.of(SnapshotHandles.fromWire(task.getHandle())));
      try (OperatorReader reader =
          new OperatorReader(store, stored, BlockCopies.none(), Map.of())) {
        bytes +=
            work.computeIfAbsent(id, first -> new UnfinishedWork(task.getParallelism()))
                .add(task, reader.task(0), bytes < MAX_RECORD_BYTES && !isDropped(id));
      }
    }
  }

  /** Refuses the start of a rollback that would drop unfinished work without the user's consent. */
  public static void beforeStart(BlobStore store, Deploy deploy) throws IOException {
    String root =
        deploy.getRestoreRoot().isEmpty()
            ? JobPaths.root(deploy.getJobId())
            : deploy.getRestoreRoot();
    for (OperatorCheck result :
        new LossCheck(store, root, deploy.getChange()).ofOthers(List.of())) {
      if (result.getResult() == OperatorCheck.Result.RESULT_FAILED) {
        throw new IncompatibleStateException(
            "in " + result.getOperator() + ", " + result.getDetail());
      }
    }
  }

  /** Returns the state on which an operator's new code is tried. */
  StateOutline outline(String operator, StateOutline ofFirstTask) {
    UnfinishedWork found = work.get(operator);
    return found == null ? ofFirstTask : found.withCalls(ofFirstTask);
  }

  /** Returns a result for each operator that loses work, and is not among the given ones. */
  List<OperatorCheck> ofOthers(List<String> checked) {
    List<OperatorCheck> results = new ArrayList<>();
    work.forEach(
        (id, found) -> {
          List<Loss> losses = dropped(id, found, false);
          if (!checked.contains(id) && !losses.isEmpty()) {
            var result =
                OperatorCheck.newBuilder()
                    .setOperator(id)
                    .setResult(OperatorCheck.Result.RESULT_PASSED)
                    .setDetail("is removed");
            report(losses, result);
            results.add(result.build());
          }
        });
    return results;
  }

  /** Adds the losses of an operator whose new code has been opened on an outline of its state. */
  void addTo(
      OperatorCheck.Builder result, TaskIdentity first, StoreContext opened, StateOutline outline)
      throws IOException {
    String id = first.node().id();
    UnfinishedWork found = work.get(id);
    if (found == null) {
      return;
    }
    List<Loss> losses = dropped(id, found, ignoresTransactions(opened));
    inFlight(first, found)
        .ifPresent(records -> losses.add(new Loss(records, change.getTakesCut())));
    TaskStateFile.Entry declared = outline.operatorState().get(OperatorStateNames.TIMERS);
    for (KeyTimers timers : opened.clocks().allTimers()) {
      List<String> lost =
          found.timersIn(timers.state()).stream()
              .filter(DeclaredTimers.lacking(declared == null ? null : declared.elements(), timers))
              .toList();
      if (!lost.isEmpty() && !isDropped(id)) {
        losses.add(new Loss(DeclaredTimers.loss(lost), false));
      }
    }
    report(losses, result);
  }

  /** Returns whether a sink is known not to commit the transactions of the one that it replaces. */
  private static boolean ignoresTransactions(StoreContext opened) {
    boolean wroteFiles =
        OperatorStateNames.listsIn(opened.store().operatorState())
            .contains(UnfinishedWork.FILE_SINK);
    return opened.states().serializers().containsKey(InheritedStates.OUTBOX)
        || (wroteFiles
            && opened.findings().all().stream()
                .anyMatch(one -> one.kind() == CheckFinding.Kind.WRITES_AT_ONCE));
  }

  private static Optional<LostWork> inFlight(TaskIdentity first, UnfinishedWork found)
      throws IOException {
    boolean shared = found.parallelism() != first.node().parallelism();
    for (Map.Entry<Integer, List<InFlightRecords>> held : found.inFlight().entrySet()) {
      TaskIdentity task =
          shared ? first : TaskIdentity.of(first.spec(), first.task() + held.getKey());
      Optional<LostWork> loss = new RestoredRecords(task, shared).loss(held.getValue());
      if (loss.isPresent()) {
        return loss;
      }
    }
    return Optional.empty();
  }

  /** Returns the work in the dropped states. */
  private List<Loss> dropped(String id, UnfinishedWork found, boolean ignoresTransactions) {
    Set<Kind> kinds = EnumSet.noneOf(Kind.class);
    for (UnfinishedWork.Item item : found.items()) {
      if (isDropped(id)
          || isDropped(id + "/" + item.state())
          || (ignoresTransactions && item.kind() == Kind.TRANSACTIONS)) {
        kinds.add(item.kind());
      }
    }
    if (kinds.contains(Kind.WINDOWS) || kinds.contains(Kind.JOINS)) {
      kinds.remove(Kind.TIMERS); // Users do not know that these operators have timers.
    }
    if (!change.getRollback()
        || !Collections.disjoint(kinds, Set.of(Kind.WINDOWS, Kind.JOINS, Kind.TIMERS))) {
      kinds.remove(Kind.STATE); // The user has named that state, or is asked about it anyway.
    }
    return kinds.stream().map(this::lossOf).collect(Collectors.toCollection(ArrayList::new));
  }

  private Loss lossOf(Kind kind) {
    return switch (kind) {
      case IN_FLIGHT, CALLS ->
          new Loss(
              new LostWork(kind.words(), "let the present version finish them first"),
              change.getTakesCut());
      case OUTBOX, TRANSACTIONS ->
          new Loss(
              new LostWork(kind.words(), "let the present version deliver them first"),
              change.getRuns());
      case WINDOWS, JOINS, TIMERS, STATE ->
          new Loss(
              new LostWork(kind.words(), change.getRollback() ? "use --to-cut" : "keep that state"),
              false);
    };
  }

  private void report(List<Loss> losses, OperatorCheck.Builder result) {
    String id = result.getOperator();
    boolean agreed = consent.mayLose(id);
    List<LostWork> refused = new ArrayList<>();
    for (Loss loss : losses) {
      CheckFinding finding;
      if (loss.isFinishedByCut()) {
        finding =
            new CheckFinding(
                CheckFinding.Kind.NEEDS_CUT,
                "the old version must finish its %s; otherwise %s"
                    .formatted(loss.work().what(), agreed ? "they are lost" : "it goes on"),
                "");
      } else if (agreed) {
        finding = loss.work().accepted();
      } else {
        finding =
            loss.work().what().equals(Kind.STATE.words())
                ? new CheckFinding(CheckFinding.Kind.HOLDS_STATE, loss.work().what(), "")
                : loss.work().refused();
        refused.add(loss.work());
      }
      result.addFindings(VersionCheck.finding(finding.kind(), finding.text()));
    }
    if (!refused.isEmpty()) {
      String all = refused.stream().map(LostWork::what).collect(Collectors.joining(" and "));
      // The work that a cut cannot finish comes last, and its remedy is the one that counts.
      result
          .setResult(OperatorCheck.Result.RESULT_FAILED)
          .setDetail(
              new LostWork(all, refused.get(refused.size() - 1).remedy())
                  .refusal(isDropped(id) ? id : id + InheritedStates.UNFINISHED));
    }
  }

  private boolean isDropped(String name) {
    return consent.dropped().contains(name);
  }
}
