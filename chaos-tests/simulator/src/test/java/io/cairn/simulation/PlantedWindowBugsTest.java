package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.named;

import io.cairn.agent.task.time.AheadAfterRestore;
import java.util.Map;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Proves {@link WindowWalk} and {@link OutageWalk} by bugs planted in shipped byte code. */
@Tag("simulator")
class PlantedWindowBugsTest {
  private static final String OPERATOR = "io.cairn.api.WindowOperator";

  @RegisterExtension final PlantedBugs planted = new PlantedBugs();

  @Test
  void aWatermarkThatRunsAheadAfterARestore() throws Exception {
    planted.mustBeFound(
        Walk.WINDOWS,
        "is called late",
        Map.of(
            "io.cairn.agent.task.SourceTime",
            MemberSubstitution.relaxed()
                .method(named("watermark"))
                .replaceWith(AheadAfterRestore.class.getMethod("watermark", Object.class))
                .on(named("keep"))));
  }

  @Test
  void aWatermarkThatIsLostInARestore() throws Exception {
    planted.mustBeFound(
        Walk.WINDOWS,
        "was said before",
        Map.of(
            "io.cairn.agent.task.KeyedTaskCode",
            MemberSubstitution.relaxed().method(named("keep")).stub().on(named("prepare"))));
  }

  @Test
  void aWindowThatFiresTwice() throws Exception {
    planted.mustBeFound(
        Walk.WINDOWS,
        "was said before",
        Map.of(
            OPERATOR,
            MemberSubstitution.relaxed()
                .method(named("overAt"))
                .replaceWith(
                    WindowWalk.class.getMethod("never", Object.class, long.class, long.class))
                .on(named("process"))));
  }

  @Test
  void aWindowThatNeverFires() throws Exception {
    planted.mustBeFound(
        Walk.WINDOWS,
        "are left",
        Map.of(
            OPERATOR,
            MemberSubstitution.relaxed().method(named("set")).stub().on(named("onTimer"))));
  }

  @Test
  void aLateRecordThatVanishes() throws Exception {
    planted.mustBeFound(
        Walk.WINDOWS,
        "has vanished",
        Map.of(
            "io.cairn.api.LateRecords",
            MemberSubstitution.relaxed().method(named("emit")).stub().on(named("add"))));
  }

  @Test
  void anIdleInputThatIsIgnoredWithoutFreshProof() throws Exception {
    planted.mustBeFound(
        Walk.OUTAGES,
        "punctual records are late",
        Map.of(
            "io.cairn.agent.task.time.WatermarkCombiner",
            MemberSubstitution.relaxed()
                .method(named("isProven"))
                .replaceWith(OutageWalk.class.getMethod("always", Object.class, long.class))
                .on(named("releaseSamples"))));
  }

  @Test
  void anEmptyPollThatCountsAsProof() throws Exception {
    planted.mustBeFound(
        Walk.OUTAGES,
        "punctual records are late",
        Map.of(
            "io.cairn.agent.task.SourceTime$Split",
            MemberSubstitution.relaxed().method(named("pause")).stub().on(named("pause"))));
  }

  @Test
  void anOldSplitThatHoldsTheOthersBack() throws Exception {
    planted.mustBeFound(
        Walk.OUTAGES,
        "held back",
        Map.of(
            "io.cairn.agent.task.time.SplitWatermark",
            MemberSubstitution.relaxed().method(named("proved")).stub().on(named("polled"))));
  }

  @Test
  void aRecordOf2099ThatMovesTheWatermark() throws Exception {
    planted.mustBeFound(
        Walk.OUTAGES,
        "punctual records are late",
        Map.of(
            "io.cairn.agent.task.SourceTime",
            MemberSubstitution.relaxed().method(named("isAhead")).stub().on(named("record"))));
  }
}
