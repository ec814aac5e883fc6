package io.cairn.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Set;

/** The rules that keep the checkpoint protocol the only code that changes a checkpoint. */
final class StateMachineRules {
  private static final String PROTOCOL = "io.cairn.coordinator.protocol";

  private StateMachineRules() {}

  /** The protocol's state is made only by the protocol, and by the reader of Raft snapshots. */
  static ArchRule onlyTheProtocolMakesItsState() {
    return noClasses()
        .that()
        .resideOutsideOfPackages(PROTOCOL, "io.cairn.coordinator.codec")
        .should()
        .accessTargetWhere(describe("makes a JobCheckpoints", StateMachineRules::makesState));
  }

  private static boolean makesState(JavaAccess<?> access) {
    return access.getTargetOwner().getName().equals(PROTOCOL + ".JobCheckpoints")
        && Set.of("<init>", "restored").contains(access.getName());
  }

  /** A job gets its checkpoints in one place, where the cluster also reacts to each step. */
  static ArchRule oneClassGivesAJobItsCheckpoints() {
    return noClasses()
        .that()
        .haveNameNotMatching(".*\\.(ProtocolSteps|JobAssembly|JobStateEdit.*)")
        .should()
        .accessTargetWhere(describe("sets a job's checkpoints", StateMachineRules::setsState));
  }

  private static boolean setsState(JavaAccess<?> access) {
    String owner = access.getTargetOwner().getSimpleName();
    return (owner.equals("JobState") && access.getName().equals("withCheckpoints"))
        || (owner.equals("JobStateEdit") && access.getName().equals("checkpoints"));
  }
}
