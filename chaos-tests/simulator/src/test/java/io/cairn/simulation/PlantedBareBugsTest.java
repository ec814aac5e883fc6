package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.named;

import java.util.Map;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Proves {@link BareWalk}: bugs planted in the byte code of shipped classes, as elsewhere. */
@Tag("simulator")
class PlantedBareBugsTest {

  @RegisterExtension final PlantedBugs planted = new PlantedBugs();

  @Test
  void aBareTaskThatReadsPastABarrier() throws Exception {
    planted.mustBeFound(
        Walk.BARE,
        "twice",
        Map.of(
            "io.cairn.agent.task.bare.BareInputs",
            MemberSubstitution.relaxed().method(named("isHeld")).stub().on(named("isReadable"))));
  }

  @Test
  void aSinkThatEndsTheJobBeforeItsSendersHaveFinished() throws Exception {
    planted.mustBeFound(
        Walk.BARE,
        "the job has ended with",
        Map.of(
            "io.cairn.agent.task.bare.BareMachine",
            MemberSubstitution.relaxed()
                .method(named("areFinished"))
                .replaceWith(BareWalk.class.getMethod("yes", Object.class, long.class))
                .on(named("finishIfDone"))));
  }

  @Test
  void aReceiverThatKeepsTheCreditOfFeedback() throws Exception {
    planted.mustBeFound(
        Walk.BARE,
        "the job is stuck",
        Map.of(
            "io.cairn.agent.task.bare.BareMachine",
            MemberSubstitution.relaxed()
                .method(named("release"))
                .stub()
                .on(named("deliverFeedback"))));
  }
}
