package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.nameContains;
import static net.bytebuddy.matcher.ElementMatchers.named;

import java.util.Map;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Proves {@link JoinWalk}: bugs planted in the byte code of shipped classes, as elsewhere. */
@Tag("simulator")
class PlantedJoinBugsTest {

  @RegisterExtension final PlantedBugs planted = new PlantedBugs();

  @Test
  void aSelfJoinThatMixesItsSides() throws Exception {
    planted.mustBeFound(
        Walk.JOINS,
        "met 0 times, not 1",
        Map.of(
            "io.cairn.agent.task.RestoredRecords",
            MemberSubstitution.relaxed()
                .method(named("input"))
                .replaceWith(JoinWalk.class.getMethod("always", Object.class))
                .on(nameContains("edgeOf"))));
  }

  @Test
  void recordsThatAreForgottenTooEarly() throws Exception {
    planted.mustBeFound(
        Walk.JOINS,
        "met 0 times, not 1",
        Map.of(
            "io.cairn.api.IntervalJoin",
            MemberSubstitution.relaxed()
                .method(named("passed"))
                .replaceWith(JoinWalk.class.getMethod("later", Object.class))
                .on(named("forget"))));
  }

  @Test
  void aWindowWhoseNextOneNeverEnds() throws Exception {
    planted.mustBeFound(
        Walk.JOINS,
        "met 1 times, not",
        Map.of(
            "io.cairn.api.WindowJoin",
            MemberSubstitution.relaxed().method(named("set")).stub().on(named("onTimer"))));
  }

  @Test
  void aTableThatAnswersBeforeItKnows() throws Exception {
    planted.mustBeFound(
        Walk.JOINS,
        "met 1 times, not 0",
        Map.of(
            "io.cairn.api.AsOfJoin",
            MemberSubstitution.relaxed()
                .method(named("passedInOther"))
                .replaceWith(JoinWalk.class.getMethod("later", Object.class))
                .on(named("process"))));
  }
}
