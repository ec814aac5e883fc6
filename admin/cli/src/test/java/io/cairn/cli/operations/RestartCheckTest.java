package io.cairn.cli.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.JobInfo;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RestartCheckTest {
  private static <R extends Record> R read(String json, Class<R> type) {
    return Answers.read(json.replace('\'', '"'), type);
  }

  private static RestartCheck coordinators(String third, String... ids) {
    String health =
        "{'leader':'c1','members':[{'id':'c1','verdict':'OK'},{'id':'c2','verdict':'OK'},"
            + "{'id':'c3','verdict':'%s'},{'id':'c4','verdict':'OK','role':'NOT_VOTING'}]}"
                .formatted(third);
    return new RestartCheck(Set.of(ids), read(health, HealthInfo.class), List.of(), List.of(), 0);
  }

  /** Asks about a1, whose two slots just fit on a2. Each argument adds or replaces fields. */
  private static RestartCheck agent(String ofOther, String ofJob, String ofHealth) {
    String job =
        "{'name':'ledger','tasks':3,'slots':3,'lastCompletedAt':1000,"
            + "'placement':[{'agent':'a1'},{'agent':'a1'},{'agent':'a2'}]";
    return new RestartCheck(
        Set.of("a1"),
        read("{" + ofHealth + "}", HealthInfo.class),
        List.of(
            read("{'id':'a1','state':'REGISTERED','slots':8,'usedSlots':2}", AgentInfo.class),
            read(
                "{'id':'a2','state':'REGISTERED','slots':3,'usedSlots':1" + ofOther + "}",
                AgentInfo.class)),
        List.of(new RestartCheck.Job(read(job + ofJob + "}", JobInfo.class), 2_048)),
        8_000);
  }

  private static void assertSays(List<String> lines, String part) {
    assertTrue(lines.toString().contains(part), lines::toString);
  }

  @Test
  void aHealthyMajorityOfTheVotersMustRemain() {
    assertEquals(List.of(), coordinators("OK", "c1").obstacles());
    assertSays(coordinators("OK", "c1").costs(), "c1 hands over");
    assertEquals(List.of(), coordinators("NOT_COMPARED", "c2").obstacles());
    assertEquals(List.of(), coordinators("UNREACHABLE", "c3").obstacles());
    assertSays(coordinators("LAGS", "c2").obstacles(), "First mend c3 (LAGS)");
    assertSays(coordinators("OK", "c1", "c2").obstacles(), "Restart fewer");
  }

  @Test
  void theCostOfAnAgentIsThatOfMovingItsTasks() {
    RestartCheck check = agent("", ",'standby':{'tasks':[{},{'agent':'a1'}]}", "");
    assertEquals(List.of(), check.obstacles());
    assertSays(check.costs(), "ledger pauses to move 2 of 3 tasks. Up to 2.0 KiB");
    assertSays(check.costs(), "repeat 7 s of work");
    assertSays(check.costs(), "ledger lacks a standby");
  }

  @Test
  void onlyUnclaimedSlotsOfHealthyAgentsCount() {
    assertSays(agent(",'slots':2", "", "").obstacles(), "can spare 1");
    assertSays(agent(",'state':'DRAINING'", "", "").obstacles(), "can spare 0");
    assertSays(agent(",'exclusions':[{'job':0}]", "", "").obstacles(), "can spare 0");
    assertSays(agent("", ",'state':'RESTARTING'", "").obstacles(), "can spare 0");
  }

  @Test
  void tasksCannotMoveDuringAnUpgradeOrWithoutTheStore() {
    assertSays(agent("", ",'upgrade':{'status':'STARTING'}", "").obstacles(), "being upgraded");
    assertEquals(List.of(), agent("", ",'upgrade':{'status':'DONE'}", "").obstacles());
    String alarm = "'alarms':[{'severity':'critical','kind':'%s'}]";
    assertSays(agent("", "", alarm.formatted("store")).obstacles(), "blob store");
    assertEquals(List.of(), agent("", "", alarm.formatted("job-failed")).obstacles());
  }
}
