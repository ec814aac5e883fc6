package io.cairn.coordinator.alarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.process.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FoundingTest {
  private static Optional<ReplicaInfo> says(String json) throws Exception {
    return Optional.of(Answers.read(json, ReplicaInfo.class));
  }

  private static String obstacle(Map<String, Optional<ReplicaInfo>> others) {
    return Founding.obstacle(Set.of("h:1"), others).orElse("");
  }

  @Test
  void allMembersMustSayThatTheyHoldNothing() throws Exception {
    Optional<ReplicaInfo> empty = says("{\"id\":\"c2\",\"empty\":true,\"members\":[\"h:1\"]}");
    assertEquals("", obstacle(Map.of()));
    assertEquals("", obstacle(Map.of("c2", empty)));
    String silent = obstacle(Map.of("c2", empty, "c3", Optional.empty()));
    assertTrue(silent.contains("no answer from [c3]"), silent);
  }

  private static ReplicaComparison.Answer answer(String id, int port, String json)
      throws Exception {
    HostPort at = new HostPort("h", port);
    return new ReplicaComparison.Answer(
        new ClusterMember(id, at, at, at), json.isEmpty() ? null : says(json).orElseThrow(), "");
  }

  @Test
  void aPersonIsToldWhoIsMissingAndNotThatAMajorityIsLost() throws Exception {
    String empty = "{\"id\":\"%s\",\"empty\":true,\"members\":[\"h:1\",\"h:2\",\"h:3\"]}";
    ReplicaComparison.Answer c1 = answer("c1", 1, empty.formatted("c1"));
    ReplicaComparison.Answer c2 = answer("c2", 2, empty.formatted("c2"));
    Alarm alarm = Founding.alarm("c1", List.of(c1, c2, answer("c3", 3, ""))).orElseThrow();
    assertEquals("is not founded yet", alarm.what());
    assertEquals("it waits for c3", alarm.why());
    ReplicaComparison.Answer old = answer("c3", 3, "{\"id\":\"c3\",\"empty\":false}");
    assertEquals(Optional.empty(), Founding.alarm("c1", List.of(c1, c2, old)));
  }

  @Test
  void aMemberWithALogMeansThatThisOneHasLostItsOwn() throws Exception {
    String why =
        obstacle(Map.of("c2", says("{\"id\":\"c2\",\"empty\":false,\"clusterId\":\"k1\"}")));
    assertTrue(why.contains("c2 belongs to the cluster k1"), why);
    String odd = obstacle(Map.of("c2", says("{\"id\":\"c2\"}")));
    assertTrue(
        odd.contains("no new cluster is bootstrapped"),
        "what does not say that it is empty is not: " + odd);
  }

  @Test
  void anotherMemberAtTheAddressIsAMistakeInTheLists() throws Exception {
    String why = obstacle(Map.of("c2", says("{\"id\":\"c3\",\"empty\":true}")));
    assertTrue(why.contains("at the address of c2 calls itself c3"), why);
  }

  @Test
  void theListsOfMembersMustAgree() throws Exception {
    String why =
        obstacle(Map.of("c2", says("{\"id\":\"c2\",\"empty\":true,\"members\":[\"h:2\"]}")));
    assertTrue(why.contains("here [h:1], at c2 [h:2]"), why);
  }
}
