package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.any;
import static net.bytebuddy.matcher.ElementMatchers.named;

import java.util.Map;
import net.bytebuddy.asm.AsmVisitorWrapper;
import net.bytebuddy.asm.MemberSubstitution;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.matcher.ElementMatcher;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Takes the rules for names and slots back one at a time, and expects the simulator to notice. */
@Tag("simulator")
class PlantedCommandBugsTest {
  private static final String RULES = "io.cairn.coordinator.state.rules.";

  @RegisterExtension final PlantedBugs planted = new PlantedBugs();

  /** What the planted bugs call instead of the product's methods. */
  public static final class Wrong {
    private Wrong() {}

    public static boolean yes(Object any) {
      return true;
    }

    public static boolean same(Object one, Object other) {
      return true;
    }
  }

  private static AsmVisitorWrapper without(
      String call, ElementMatcher<? super MethodDescription> in) {
    return MemberSubstitution.relaxed().method(named(call)).stub().on(in);
  }

  @Test
  void aSubmissionThatForgetsTheJobFromWhichItContinues() throws Exception {
    planted.mustBeFound(
        Walk.COMMANDS,
        "halts",
        Map.of(
            RULES + "restores.Forgetting",
            new AsmVisitorWrapper.Compound(
                without("equals", named("choose")), without("sort", named("choose")))));
  }

  @Test
  void aNameThatContinuesFromBeforeItsDeletedSavepoint() throws Exception {
    planted.mustBeFound(
        Walk.COMMANDS,
        "has made visible all up to",
        Map.of(
            RULES + "restores.Continuation",
            MemberSubstitution.relaxed()
                .method(named("older"))
                .replaceWith(Wrong.class.getMethod("yes", Object.class))
                .on(named("resolve"))));
  }

  @Test
  void aRestartThatRollsBackTheOutputOfASavepoint() throws Exception {
    planted.mustBeFound(
        Walk.COMMANDS,
        "is the newest",
        Map.of(
            RULES + "NewerSavepoints",
            MemberSubstitution.relaxed()
                .method(named("isAhead"))
                .stub()
                .on(named("beforeRestart"))));
  }

  @Test
  void twoRescalesThatArePromisedTheSameSlots() throws Exception {
    planted.mustBeFound(
        Walk.COMMANDS,
        "an accepted change has no slots",
        Map.of(RULES + "slots.SlotShares", without("reserveFor", any())));
  }

  @Test
  void aJobThatLosesItsSlotsWhenItRestarts() throws Exception {
    planted.mustBeFound(
        Walk.COMMANDS,
        "a job has lost its slots",
        Map.of(
            RULES + "slots.SlotShares",
            new AsmVisitorWrapper.Compound(without("keep", any()), without("least", any()))));
  }

  @Test
  void aJobWithARangeThatDoesNotShrink() throws Exception {
    planted.mustBeFound(
        Walk.COMMANDS,
        "RUNNING, since it fits",
        Map.of("io.cairn.coordinator.leader.duties.ShortageDuties", without("mayShrink", any())));
  }

  @Test
  void aForgottenJobThatLeavesNoRecordOfItsName() throws Exception {
    planted.mustBeFound(
        Walk.COMMANDS,
        "has made visible all up to",
        Map.of(RULES + "restores.Forgetting", without("last", named("rememberName"))));
  }
}
