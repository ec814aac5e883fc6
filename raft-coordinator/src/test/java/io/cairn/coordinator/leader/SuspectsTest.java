package io.cairn.coordinator.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.coordinator.leader.agents.AgentKills;
import io.cairn.coordinator.leader.agents.AgentTroubles;
import io.cairn.coordinator.leader.plan.Suspects;
import io.cairn.coordinator.protocol.value.CheckpointId;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobSpec;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.JobStatus;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.rules.slots.Slots;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.setting.Setting;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.coordinator.state.value.RuleLevel;
import io.cairn.protocol.FormatLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the leader's plans against the rules, while one job kills each agent on which it runs. */
@Tag("slow")
final class SuspectsTest {
  private static final int SECONDS_TO_RESTART = 10;

  private long seconds;
  private final AgentKills kills = new AgentKills(() -> Duration.ofSeconds(seconds).toNanos());
  private final Scenario scenario = Scenario.atLevel(RuleLevel.AGENT_KILLS, 0);
  private final TreeMap<String, Long> downSince = new TreeMap<>();
  private int slots;
  private int lost;
  private int level = FormatLevel.NEWEST;
  private int maxRestarts = 1_000;
  private boolean elections;

  private void cluster(int agents, int slotsEach, int jobs) {
    slots = slotsEach;
    scenario.apply(new MemberEvent.FormatRaised(level));
    scenario.troubles =
        new AgentTroubles() {
          @Override
          public String trouble(JobId job, CheckpointId checkpoint, int task) {
            return "";
          }

          @Override
          public List<AgentKills.Recent> killsIn(ClusterState state) {
            return kills.in(state);
          }

          @Override
          public Optional<AgentKill> unloggedKill(ClusterState state) {
            return kills.unlogged(state);
          }
        };
    for (int agent = 1; agent <= agents; agent++) {
      startAgent("a" + agent);
    }
    JobSpec one =
        Scenario.spec(
            Scenario.policy(0, 5_000)
                .with(Setting.MAX_RESTARTS, maxRestarts)
                .with(Setting.RESTART_DOUBLINGS, 0));
    for (int job = 1; job <= jobs; job++) {
      scenario.apply(
          new JobEvent.SubmitJob(
              "r" + job,
              new JobSpec(
                  "job" + job,
                  one.graph(),
                  one.jarSha256(),
                  one.entryClass(),
                  new TreeMap<>(),
                  one.policy())));
    }
  }

  private void startAgent(String id) {
    scenario.apply(
        new AgentEvent.RegisterAgent(
            new AgentId(id), "nonce-" + seconds, id, 1, slots, SalvageWait.NONE, "", ""));
    scenario.copies(id, Map.of());
  }

  private void second() {
    seconds++;
    scenario.elapse(1_000);
    for (String agent : List.copyOf(downSince.keySet())) {
      if (seconds - downSince.get(agent) >= SECONDS_TO_RESTART) {
        downSince.remove(agent);
        startAgent(agent);
      }
    }
    for (int turn = 0; turn < 10; turn++) {
      scenario.proposals().stream()
          .filter(
              event ->
                  event instanceof JobEvent.StartAttempt
                      || event instanceof JobEvent.JobHeld
                      || event instanceof AgentEvent.AgentKilled
                      || event instanceof HealthEvent.TasksEvicted)
          .forEach(scenario::apply);
    }
    if (elections) {
      kills.clear();
      kills.restore(scenario.state);
    }
  }

  private void seconds(int count) {
    for (int i = 0; i < count; i++) {
      second();
    }
  }

  /** Lets a second pass. If the killer runs, the agent of its first task runs out of memory. */
  private void second(JobId killer) {
    second();
    List<Placement> places = Slots.of(scenario.state.existing(killer));
    if (!places.isEmpty() && seconds % 3 == 0) {
      kills.isShortOfMemory(places.get(0), "it used 990 of 1000 MiB", scenario.state);

      lose(places.get(0));
    }
  }

  private void lose(Placement place) {
    scenario.apply(
        new AgentEvent.AgentLost(place.agent(), place.incarnation(), SalvageWait.NONE, false));
    downSince.put(place.agent().value(), seconds);
    lost++;
  }

  private void assertOnlyHeld(JobId killer, String when) {
    for (int second = 0; second < 900; second++) {
      second(killer);
    }
    for (JobState job : scenario.state.jobs().values()) {
      assertEquals(
          job.id().equals(killer) ? JobStatus.HELD : JobStatus.DEPLOYING,
          job.status(),
          job.id() + " " + when);
    }
  }

  @Test
  void ofTwoJobsTheKillerIsHeldAfterThreeLostAgents() {
    for (int agents = 2; agents <= 5; agents++) {
      for (long killer = 1; killer <= 2; killer++) {
        SuspectsTest run = new SuspectsTest();
        run.cluster(agents, 8, 2);
        run.assertOnlyHeld(new JobId(killer), "on " + agents + " agents");
        assertEquals(Suspects.KILLS, run.lost);
      }
    }
  }

  @Test
  void amongManyJobsOnScarceSlotsOnlyTheKillerIsHeld() {
    long first = Long.getLong("cairn.firstSeed", 1);
    for (long seed = first; seed < first + (Boolean.getBoolean("cairn.full") ? 100 : 20); seed++) {
      Random random = new Random(seed);
      int agents = 1 + random.nextInt(4);
      int jobs = 2 + random.nextInt(5);
      SuspectsTest run = new SuspectsTest();
      run.cluster(agents, (4 * jobs + agents - 1) / agents + random.nextInt(6), jobs);
      run.assertOnlyHeld(new JobId(1 + random.nextInt(jobs)), "with seed " + seed);
    }
  }

  @Test
  void agentsThatAreLostWithoutEvidenceHoldNoJob() {
    cluster(2, 8, 1);
    for (int round = 0; round < 6; round++) {
      seconds += SECONDS_TO_RESTART;
      scenario.elapse(60_000);
      scenario.start();
      Placement place = Slots.of(scenario.job()).get(0);
      kills.isShortOfMemory(place, "for a moment", scenario.state);
      kills.isSafe(place);
      lose(place);
      startAgent(place.agent().value());
    }
    assertEquals(JobStatus.RESTARTING, scenario.job().status());
    assertEquals(List.of(), kills.in(scenario.state));
  }

  @Test
  void aHeldJobWaitsForAUserAndThenGetsThreeMoreChances() {
    cluster(2, 8, 1);
    assertOnlyHeld(Scenario.JOB, "at first");
    assertTrue(
        scenario.job().reason().startsWith("3 agents ran out of memory"), scenario.job().reason());
    scenario.apply(new JobEvent.RestartJob("again", Scenario.JOB, "ada"));
    assertOnlyHeld(Scenario.JOB, "after its restart");
    assertEquals(2 * Suspects.KILLS, lost);
  }

  @Test
  void killsThatAreFarApartAreNoSeries() {
    cluster(2, 8, 1);
    while (lost < 6) {
      int before = lost;
      second(Scenario.JOB);
      assertNotEquals(JobStatus.HELD, scenario.job().status());
      seconds += lost > before ? AgentKill.REMEMBERED_MILLIS / 1_000 : 0;
    }
  }

  @Test
  void theEvidenceSurvivesAnElectionInEverySecond() {
    elections = true;
    aHeldJobWaitsForAUserAndThenGetsThreeMoreChances();
  }

  @Test
  void belowLevel14TheLeadersMemorySufficesAndNothingIsLogged() {
    level = RuleLevel.AGENT_KILLS;
    cluster(2, 8, 2);
    assertOnlyHeld(Scenario.JOB, "at level 13");
    assertEquals(List.of(), scenario.state.kills());
  }

  @Test
  void theSearchUsesUpNoRestartsOfTheNeighbour() {
    maxRestarts = 1;
    cluster(1, 8, 2);
    assertOnlyHeld(new JobId(2), "with one restart");
  }

  private List<Placement> processesOfTheJob() {
    return Slots.of(scenario.job()).stream().distinct().toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void outagesOfSeveralAgentsCountAgainstNoJob(int shortOfMemory) {
    cluster(3, 8, 1);
    for (int outage = 0; outage < 4; outage++) {
      seconds(20);
      List<Placement> all = Stream.of("a1", "a2", "a3").map(scenario::place).toList();
      all.forEach(kills::isSafe);
      all.subList(0, shortOfMemory)
          .forEach(one -> kills.isShortOfMemory(one, "steadily", scenario.state));
      for (Placement one : all) {
        lose(one);
        second();
      }
      assertEquals(List.of(), kills.in(scenario.state));
      assertTrue(scenario.state.kills().stream().allMatch(one -> one.kill().suspects().isEmpty()));
    }
    seconds(20);
    assertEquals(JobStatus.DEPLOYING, scenario.job().status());
  }

  @Test
  void aProcessThatComesBackWasNotKilled() {
    cluster(2, 8, 1);
    second();
    Placement place = scenario.place("a1");
    kills.isShortOfMemory(place, "steadily", scenario.state);
    lose(place);
    second();
    assertEquals(1, scenario.state.kills().size());
    scenario.apply(
        new AgentEvent.RegisterAgent(
            place.agent(), "nonce-0", "a1", 1, slots, SalvageWait.NONE, "", ""));
    second();
    assertEquals(List.of(), scenario.state.kills());
    assertEquals(List.of(), kills.in(scenario.state));
  }

  /** Returns what the next process will report if this one exits now. */
  private AgentKill exitOf(Placement process, AgentKill.Cause cause) {
    return new AgentKill(
        process,
        cause,
        true,
        "the evidence",
        Slots.jobsOn(scenario.state, scenario.state.agent(process.agent())).stream()
            .map(job -> new AgentKill.Suspect(job.id(), job.attemptNumber().value()))
            .toList());
  }

  @ParameterizedTest
  @EnumSource
  void provenKillsOfOneAttemptCountOnceAndTheThirdStopsTheRunningJob(AgentKill.Cause cause) {
    cluster(3, 2, 1);
    seconds(20);
    for (int round = 0; round < Suspects.KILLS; round++) {
      List<AgentKill> exits = processesOfTheJob().stream().map(one -> exitOf(one, cause)).toList();
      assertTrue(exits.size() > 1, "the job runs on several agents in round " + round);
      exits.forEach(exit -> lose(exit.process()));
      seconds(20);
      scenario.apply(
          new JobEvent.SettingsChanged(
              "interval",
              Scenario.JOB,
              "ada",
              0,
              new TreeMap<>(Map.of(Setting.INTERVAL_MILLIS, 60_000L))));
      assertEquals(JobStatus.DEPLOYING, scenario.job().status());
      exits.forEach(exit -> kills.reported(exit, scenario.state));
      second();
    }
    assertEquals(JobStatus.HELD, scenario.job().status());
    assertTrue(
        scenario.job().reason().startsWith("3 agents " + cause.what()), scenario.job().reason());
  }

  @Test
  void aLeakThatTakesTwoMinutesIsFoundOnASingleAgent() {
    cluster(1, 8, 2);
    JobId leaking = new JobId(2);
    for (int leaked = 0; seconds < 1_200; second()) {
      if (!Slots.of(scenario.state.existing(leaking)).isEmpty() && ++leaked % 120 == 0) {
        lose(
            kills
                .reported(exitOf(scenario.place("a1"), AgentKill.Cause.HEAP), scenario.state)
                .process());
      }
    }
    assertEquals(JobStatus.HELD, scenario.state.existing(leaking).status());
    assertEquals(JobStatus.DEPLOYING, scenario.job().status());
  }
}
