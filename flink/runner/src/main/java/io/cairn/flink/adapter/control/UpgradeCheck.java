package io.cairn.flink.adapter.control;

import io.cairn.api.CheckFinding;
import io.cairn.api.JobDefinitionException;
import io.cairn.api.bare.BareCheck;
import io.cairn.api.bare.BareOperator;
import io.cairn.api.bare.StoredJob;
import io.cairn.flink.adapter.control.ControlState.Chain;
import io.cairn.flink.adapter.control.StateClaims.Claim;
import io.cairn.flink.adapter.operatorstate.ContinuedFiles;
import io.cairn.flink.adapter.operatorstate.SnapshotSlot;
import io.cairn.flink.adapter.operatorstate.StoredSubtask;
import io.cairn.flink.adapter.plan.ChainedOperator;
import io.cairn.flink.adapter.plan.Plan;
import io.cairn.flink.adapter.plan.Vertex;
import io.cairn.flink.adapter.state.StoredKeyedState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.flink.runtime.jobgraph.OperatorID;

/**
 * Tells a user, before an upgrade, what the new version would do with the stored state. It sees
 * only the first subtask of each chain, so the restore checks all subtasks again.
 */
final class UpgradeCheck {
  private final Plan plan;
  private final BareCheck check;
  private final StoredLayout layout;
  private final StateClaims claims;
  private final List<OperatorID> unclaimed = new ArrayList<>();

  /** The unfinished work whose loss the user has not accepted. */
  private final List<String> endangered = new ArrayList<>();

  /** The other states that a rollback would drop without the user's consent. */
  private final List<String> held = new ArrayList<>();

  private final ClassLoader loader;
  private int kept;

  private UpgradeCheck(Plan plan, BareCheck check, StoredLayout layout, ClassLoader loader) {
    this.loader = loader;
    this.plan = plan;
    this.check = check;
    this.layout = layout;
    claims = new StateClaims(plan, layout.control().chains(), check.droppedStates());
  }

  /** Implements {@link BareOperator#preflight}. */
  static Optional<String> run(Plan plan, BareCheck check, ClassLoader loader) throws IOException {
    for (Vertex vertex : plan.vertices()) {
      for (ChainedOperator operator : vertex.operators()) {
        if (plan.writesAtOnce(operator)) {
          check.report(
              CheckFinding.writesAtOnce(
                  "'%s' writes at once, so its output stays if the version is rolled back"
                      .formatted(operator.name())));
        }
      }
    }
    StoredJob outline = check.outline();
    if (outline.parallelism(Plan.CONTROL_ID) == 0) {
      return Optional.of("there is no stored state to check");
    }
    Optional<StoredLayout> layout;
    try (StoredJob.Task control = outline.open(Plan.CONTROL_ID, 0)) {
      if (SnapshotSlot.readSmall(control).filter(bytes -> bytes.length == 0).isPresent()) {
        return Optional.of("the job begins again, because the old version has stored no state");
      }
      RestoreCheck.refuseOverwrite(plan);
      layout = StoredLayout.read(control);
    }
    return layout.isEmpty()
        ? Optional.empty()
        : Optional.of(new UpgradeCheck(plan, check, layout.get(), loader).run(outline));
  }

  private String run(StoredJob outline) throws IOException {
    RestoreCheck.checkOrigin(layout.control(), plan);
    for (Chain chain : layout.control().chains()) {
      if (outline.parallelism(chain.id()) > 0) {
        try (StoredJob.Task task = outline.open(chain.id(), 0)) {
          checkChain(
              chain, new StoredKeyedState(task.rows(), loader), StoredSubtask.readOutline(task));
        }
      }
    }
    if (!unclaimed.isEmpty()) {
      String work = endangered.isEmpty() ? "" : "; that loses " + String.join(", and ", endangered);
      throw new JobDefinitionException(claims.refusal(unclaimed) + work);
    }
    if (!endangered.isEmpty()) {
      String work = String.join(", and ", endangered);
      check.report(new CheckFinding(CheckFinding.Kind.UNFINISHED, work, ""));
      throw UnfinishedWork.refusal(work);
    }
    if (!held.isEmpty()) {
      String states = UnfinishedWork.OTHER_STATE + String.join(", ", held);
      check.report(new CheckFinding(CheckFinding.Kind.HOLDS_STATE, states, ""));
      throw UnfinishedWork.refusal(states);
    }
    return "the job keeps the state of " + kept + (kept == 1 ? " operator" : " operators");
  }

  private void checkChain(Chain chain, StoredKeyedState keyed, Optional<StoredSubtask> subtask)
      throws IOException {
    for (ChainedOperator old : chain.operators()) {
      boolean hasKeys = keyed.hasStates(old.id());
      boolean hasState =
          hasKeys
              || layout.control().coordinators().containsKey(old.id())
              || subtask.filter(one -> one.hasStateOf(old.id())).isPresent();
      Optional<Claim> claim = claims.on(old.id());
      String name = claims.describe(old.id());
      if (!hasState) {
        if (subtask.isEmpty() && claims.isUnclaimed(old.id())) {
          check.report(
              CheckFinding.notChecked("the job lacks " + name + ", which may have operator state"));
        }
      } else if (claim.isPresent()) {
        kept++;
        if (subtask.isPresent() && !subtask.get().isClosed()) {
          ContinuedFiles.refuse(check.isCutContinued(), subtask.get().stateOf(old.id()), loader);
        }
        checkClaim(claim.get(), hasKeys);
      } else if (claims.isUnclaimed(old.id())) {
        unclaimed.add(old.id());
        check.report(new CheckFinding(CheckFinding.Kind.UNDECLARED, old.id().toHexString(), ""));
      } else {
        check.report(CheckFinding.irreversible("the state of " + name + " is dropped"));
      }
      if (hasState && claim.isEmpty()) {
        List<String> states = new ArrayList<>(keyed.states(old.id()));
        subtask.ifPresent(one -> states.addAll(one.filledStates(old.id())));
        checkDropped(old.id(), UnfinishedWork.in(states));
        if (UnfinishedWork.hasMoreThanTimers(states) && !check.mayLoseWork()) {
          held.add(name); // A keyed state counts once it is declared.
        }
      }
    }
  }

  /**
   * An outline does not say which keyed states are empty. Windows and joins hardly ever are. But
   * each keyed process function has queues for timers, so only the restore can refuse those.
   */
  private void checkDropped(OperatorID old, Set<UnfinishedWork> work) {
    if (work.isEmpty()) {
      return;
    }
    boolean onlyTimers = work.equals(Set.of(UnfinishedWork.TIMERS));
    String text = (onlyTimers ? "any " : "") + UnfinishedWork.describe(work, claims.describe(old));
    if (claims.isUnclaimed(old)) {
      endangered.add(text);
    } else if (check.mayLoseWork()) {
      check.report(CheckFinding.dropsData("unfinished work is lost: " + text));
    } else if (onlyTimers) {
      check.report(CheckFinding.notChecked("the rollback fails if there are " + text));
    } else {
      endangered.add(text);
    }
  }

  private void checkClaim(Claim claim, boolean hasKeys) {
    if (!hasKeys) {
      return;
    }
    RestoreCheck.checkKeyGroups(claim.chain(), claim.vertex());
    String name = claims.describe(claim.old().id());
    if (!claim.stays()) {
      check.report(
          CheckFinding.note(
              "the keyed state of "
                  + name
                  + " is copied to another chain while the output pauses"));
    }
    String now = plan.description(claim.now());
    String before = layout.descriptions().getOrDefault(claim.old().id(), now);
    layout.requireSameMeaning(plan, claims, claim);
    if (!before.equals(now) && !now.equals(claim.now().name())) {
      check.report(
          CheckFinding.notChecked(
              ("the plan of %s has changed, so its old state may be unreadable"
                      + " or mean something else: %s -> %s")
                  .formatted(name, before, now)));
    }
  }
}
