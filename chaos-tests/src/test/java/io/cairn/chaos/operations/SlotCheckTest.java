package io.cairn.chaos.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Proves with planted histories that the checks of slots find faults, and only faults. */
class SlotCheckTest {
  private static final List<SlotCheck.AgentSample> ALL =
      List.of(agent("a1"), agent("a2"), agent("a3"));

  private final List<String> violations = new ArrayList<>();
  private final SlotCheck check = new SlotCheck(new Findings(violations::add));

  private static SlotCheck.AgentSample agent(String id) {
    return new SlotCheck.AgentSample(id, 3, "first", false);
  }

  /** Returns a sample of job 1, whose tasks are on the agents a1 and a2. */
  private static SlotCheck.JobSample first(String state, int attempt, int slots, boolean changing) {
    return new SlotCheck.JobSample(1, state, attempt, slots, slots, changing, Set.of("a1", "a2"));
  }

  private static SlotCheck.JobSample second(String state, int slots, int fewest) {
    return new SlotCheck.JobSample(2, state, 1, slots, fewest, false, Set.of());
  }

  private void sample(List<SlotCheck.AgentSample> agents, SlotCheck.JobSample... jobs) {
    check.sample(agents, List.of(jobs), agents);
  }

  private void firstJobRunsInFiveSlots() {
    sample(ALL, first("RUNNING", 1, 5, false), second("SUBMITTED", 6, 6));
  }

  @Test
  void aWaitingJobThatTakesTheSlotsOfARestartingOneIsFound() {
    firstJobRunsInFiveSlots();
    sample(ALL, first("RESTARTING", 1, 5, false), second("SUBMITTED", 6, 6));
    assertEquals(List.of(), violations);

    sample(ALL, first("RESTARTING", 1, 5, false), second("DEPLOYING", 6, 6));

    assertEquals(1, violations.size());
    assertTrue(violations.get(0).contains("ran in 5 slots, and other jobs have left it 3"));
  }

  @Test
  void aRollbackFromASmallerVersionMustFindTheOldSlots() {
    firstJobRunsInFiveSlots();
    sample(ALL, first("RUNNING", 2, 2, true), second("RUNNING", 6, 6));

    sample(ALL, first("RESTARTING", 2, 5, false), second("RUNNING", 6, 6));

    assertEquals(1, violations.size());
  }

  @Test
  void theLossOfAnotherJobsAgentDoesNotEndAClaim() {
    firstJobRunsInFiveSlots();

    sample(ALL.subList(0, 2), first("RESTARTING", 1, 5, false), second("RUNNING", 3, 3));

    assertEquals(1, violations.size());
  }

  @Test
  void aClaimEndsWhenOneOfItsAgentsIsLostRestartedOrDrained() {
    SlotCheck.AgentSample restarted = new SlotCheck.AgentSample("a1", 3, "second", false);
    SlotCheck.AgentSample draining = new SlotCheck.AgentSample("a1", 3, "first", true);
    for (List<SlotCheck.AgentSample> agents :
        List.of(
            ALL.subList(1, 3),
            List.of(restarted, agent("a2"), agent("a3")),
            List.of(draining, agent("a2"), agent("a3")))) {
      firstJobRunsInFiveSlots();
      sample(agents, first("RESTARTING", 1, 5, false), second("RUNNING", 6, 6));
      sample(ALL, first("RESTARTING", 1, 5, false), second("RUNNING", 6, 6));
    }

    assertEquals(List.of(), violations);
  }

  @Test
  void aClaimEndsAfterAnAttemptThatNoSampleHasShown() {
    firstJobRunsInFiveSlots();

    sample(ALL, first("RESTARTING", 3, 5, false), second("RUNNING", 6, 6));

    assertEquals(List.of(), violations);
  }

  @Test
  void aJobThatHasBecomeSmallerGivesSlotsUp() {
    firstJobRunsInFiveSlots();
    sample(ALL, first("RUNNING", 2, 2, false), second("RUNNING", 6, 6));

    sample(ALL, first("RESTARTING", 2, 2, false), second("RUNNING", 6, 6));

    assertEquals(List.of(), violations);
  }

  @Test
  void aJobStarvesOnlyIfItOrItsSmallestSizeFits() {
    SlotCheck.JobSample running = first("RUNNING", 1, 5, false);
    SlotCheck.JobSample tooLarge = second("RESTARTING", 6, 6);
    SlotCheck.JobSample shrinkable = second("RESTARTING", 6, 2);
    SlotCheck.JobSample down = first("RESTARTING", 1, 5, false);

    assertEquals(List.of(), SlotCheck.starving(List.of(running, tooLarge), 9));
    assertEquals(List.of(shrinkable), SlotCheck.starving(List.of(running, shrinkable), 9));
    assertEquals(List.of(down, tooLarge), SlotCheck.starving(List.of(down, tooLarge), 6));
  }
}
