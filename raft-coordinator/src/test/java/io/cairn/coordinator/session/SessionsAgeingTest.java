package io.cairn.coordinator.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.leader.agents.AgentLiveness;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.InMemoryReplicatedState;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.MemberEvent;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.model.StopMode;
import io.cairn.coordinator.state.setting.SalvageWait;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.Incarnation;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.HostPort;
import io.cairn.protocol.channel.ConnectionHandler;
import io.cairn.protocol.v1.AgentHeartbeat;
import io.cairn.protocol.v1.AgentMessage;
import io.cairn.protocol.v1.CoordinatorMessage;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A term can last for years, so a leader must keep nothing about the jobs and agents that have come
 * and gone. The tests count the entries of every collection that the sessions can reach.
 */
final class SessionsAgeingTest {
  private static final HostPort ANY = new HostPort("127.0.0.1", 1);
  private static final Pattern OWN_CLASS =
      Pattern.compile("io\\.cairn\\.coordinator\\.(session|leader|progress)\\.(?!Recorded).*");

  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private final InMemoryReplicatedState replicated = new InMemoryReplicatedState();
  private final SessionService service =
      new SessionService(
          replicated,
          new Membership("c1", List.of(new ClusterMember("c1", ANY, ANY, ANY))),
          new AgentLiveness(() -> 0),
          new LiveProgress(),
          new SessionSettings(LeaderFixture.SHORT_LEASE_MILLIS),
          new SessionService.Owner(waiting::add, () -> 0));

  @BeforeEach
  void lead() {
    replicated.applyAsOther(List.of(new MemberEvent.Bootstrap("cluster-1")));
    service.listen();
    replicated.takeLeadership();
  }

  @Test
  void endedJobsLeaveNothingBehind() throws Exception {
    Agent agent = new Agent("a1");
    SortedMap<String, Integer> before = entries();
    for (long job = 1; job <= 3; job++) {
      apply(new JobEvent.SubmitJob("submit-" + job, Samples.sourceOnly("job-" + job)));
      apply(Samples.start(job, 0, 0, 1, new Placement(agent.id, agent.incarnation())));
      apply(new JobEvent.StopJob("stop-" + job, new JobId(job), StopMode.CANCEL));
    }
    assertEquals(3, agent.connection.sent.stream().filter(CoordinatorMessage::hasDeploy).count());
    agent.heartbeat();
    assertEquals(before, entries());
  }

  @Test
  void removedAgentsLeaveNothingBehind() throws Exception {
    var unused = new Agent("stays");
    SortedMap<String, Integer> before = entries();
    for (int number = 1; number <= 3; number++) {
      Agent agent = new Agent("a" + number);
      assertEquals(2, entries().get("AgentLiveness.heartbeats"));
      apply(new AgentEvent.AgentLost(agent.id, agent.incarnation(), SalvageWait.NONE, false));
      apply(new AgentEvent.AgentRemoved("remove-" + number, agent.id, "ada"));
    }
    assertEquals(before, entries());
  }

  /** An agent with a session. */
  private final class Agent {
    private final AgentId id;
    private final ConnectionHandler<AgentMessage, CoordinatorMessage> handler =
        service.connection();
    private final RecordedConnection connection = new RecordedConnection();

    Agent(String name) {
      id = new AgentId(name);
      handler.onOpen(connection);
      send(
          AgentMessage.newBuilder().setHello(SessionFuzzTest.hello().toBuilder().setAgentId(name)));
      heartbeat();
    }

    Incarnation incarnation() {
      return replicated.state().agent(id).incarnation();
    }

    void heartbeat() {
      send(AgentMessage.newBuilder().setHeartbeat(AgentHeartbeat.getDefaultInstance()));
    }

    private void send(AgentMessage.Builder message) {
      handler.onMessage(connection, message.build());
      work();
    }
  }

  private void apply(Event event) {
    replicated.applyAsOther(List.of(event));
    work();
  }

  private void work() {
    while (!waiting.isEmpty()) {
      waiting.remove().run();
    }
  }

  /** Returns the size of each collection that is not empty after a sweep, by its field. */
  private SortedMap<String, Integer> entries() throws IllegalAccessException {
    service.sweep();
    work();
    SortedMap<String, Integer> sizes = new TreeMap<>();
    count(service, "", sizes, Collections.newSetFromMap(new IdentityHashMap<>()));
    return sizes;
  }

  private static void count(Object value, String name, Map<String, Integer> sizes, Set<Object> seen)
      throws IllegalAccessException {
    if (value == null || !seen.add(value)) {
      return;
    }
    if ((value instanceof Map<?, ?> map ? map.values() : value) instanceof Collection<?> all) {
      for (Object element : all) {
        sizes.merge(name, 1, Integer::sum);
        count(element, name, sizes, seen);
      }
    } else if (OWN_CLASS.matcher(value.getClass().getName()).matches()
        && !value.getClass().isHidden()) {
      for (Field field : value.getClass().getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          field.setAccessible(true);
          String place = value.getClass().getSimpleName() + "." + field.getName();
          count(field.get(value), place, sizes, seen);
        }
      }
    }
  }
}
