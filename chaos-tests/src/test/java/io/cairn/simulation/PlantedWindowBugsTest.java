package io.cairn.simulation;

import static net.bytebuddy.matcher.ElementMatchers.named;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.task.AheadAfterRestore;
import java.util.Map;
import net.bytebuddy.asm.AsmVisitorWrapper;
import net.bytebuddy.asm.MemberSubstitution;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Proves {@link WindowWalk} and {@link OutageWalk} by bugs planted in shipped byte code. */
@Tag("full")
class PlantedWindowBugsTest {
  private static final long SEEDS = 100;
  private static final String OPERATOR = "io.cairn.api.WindowOperator";

  @BeforeAll
  static void silence() {
    Simulate.silence();
  }

  @Test
  void a_time_that_runs_ahead_after_a_restore() throws Exception {
    mustBeFound(
        "io.cairn.agent.task.SourceTime",
        MemberSubstitution.relaxed()
            .method(named("watermark"))
            .replaceWith(AheadAfterRestore.class.getMethod("promised", Object.class))
            .on(named("keep")));
  }

  @Test
  void a_time_that_begins_anew_after_a_restore() throws Exception {
    mustBeFound(
        "io.cairn.agent.task.KeyedTaskCode",
        MemberSubstitution.relaxed().method(named("keep")).stub().on(named("prepare")));
  }

  @Test
  void a_window_that_fires_twice() throws Exception {
    mustBeFound(
        OPERATOR,
        MemberSubstitution.relaxed()
            .method(named("overAt"))
            .replaceWith(WindowWalk.class.getMethod("never", Object.class, long.class, long.class))
            .on(named("process")));
  }

  @Test
  void a_window_that_never_fires() throws Exception {
    mustBeFound(
        OPERATOR, MemberSubstitution.relaxed().method(named("set")).stub().on(named("onTimer")));
  }

  @Test
  void a_late_record_that_vanishes() throws Exception {
    mustBeFound(
        OPERATOR, MemberSubstitution.relaxed().method(named("emit")).stub().on(named("late")));
  }

  @Test
  void an_idle_input_that_is_ignored_without_fresh_proof() throws Exception {
    String found =
        mustBeFound(
            OutageWalk.class,
            "io.cairn.agent.task.WatermarkCombiner",
            MemberSubstitution.relaxed()
                .method(named("isProven"))
                .replaceWith(OutageWalk.class.getMethod("always", Object.class, long.class))
                .on(named("releaseSamples")));
    assertTrue(found.contains("punctual records are late"), found);
  }

  @Test
  void an_empty_poll_that_counts_as_proof() throws Exception {
    String found =
        mustBeFound(
            OutageWalk.class,
            "io.cairn.agent.task.SourceTime$Split",
            MemberSubstitution.relaxed().method(named("pause")).stub().on(named("pause")));
    assertTrue(found.contains("punctual records are late"), found);
  }

  @Test
  void an_old_split_that_holds_the_others_back() throws Exception {
    String found =
        mustBeFound(
            OutageWalk.class,
            "io.cairn.agent.task.PartTime",
            MemberSubstitution.relaxed().method(named("proved")).stub().on(named("polled")));
    assertTrue(found.contains("held back"), found);
  }

  @Test
  void a_record_of_2099_that_moves_the_watermark() throws Exception {
    mustBeFound(
        OutageWalk.class,
        "io.cairn.agent.task.SourceTime",
        MemberSubstitution.relaxed().method(named("isAhead")).stub().on(named("record")));
  }

  private static void mustBeFound(String place, AsmVisitorWrapper bug) throws Exception {
    mustBeFound(WindowWalk.class, place, bug);
  }

  private static String mustBeFound(Class<?> walk, String place, AsmVisitorWrapper bug)
      throws Exception {
    Object found =
        new PlantedClassLoader(Map.of(place, bug), true)
            .loadClass(walk.getName())
            .getMethod("firstFailure", long.class)
            .invoke(null, SEEDS);
    assertTrue(found != null, "not found within " + SEEDS + " seeds");
    assertFalse(found.toString().contains("LinkageError"), "no bug, but no class either: " + found);
    System.out.println("planted bug found: seed " + found);
    return found.toString();
  }
}
