package io.cairn.coordinator.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Answers;
import io.cairn.admin.answer.AlarmInfo;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.MemberHealth;
import io.cairn.admin.answer.MembershipInfo;
import io.cairn.api.SinceLevel;
import io.cairn.coordinator.protocol.CheckpointKind;
import io.cairn.coordinator.replication.Await;
import io.cairn.coordinator.replication.DirectoryLock;
import io.cairn.coordinator.replication.node.JraftReplicatedState;
import io.cairn.coordinator.replication.node.TestCluster;
import io.cairn.coordinator.state.Samples;
import io.cairn.coordinator.state.Scenario;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.value.TaskPhase;
import io.cairn.process.config.ConfigException;
import io.cairn.process.history.HistoryEvent;
import io.cairn.process.history.HistoryReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CoordinatorTest {
  /** The metrics of jobs that are not replicated. */
  private static final Pattern OF_HEARTBEATS =
      Pattern.compile("^cairn_job_(alarm\\{|(input|watermark|late|future|bad|move|standby)_)");

  private static final String JOB =
      """
      {"requestId":"r1","name":"flights","entryClass":"x.Job",
       "jarSha256":"0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef",
       "graph":{"operators":[{"id":"in","kind":"SOURCE","parallelism":1}],"edges":[]}}
      """;

  /** So that nobody is elected because the machine is busy. */
  private static final String CALM = "raft: {electionTimeoutMillis: 1500}\n";

  @TempDir Path root;
  private final HttpClient client = HttpClient.newHttpClient();
  private final List<String> removed = new CopyOnWriteArrayList<>();
  private final List<Integer> ports = new ArrayList<>();

  private Path config(String id, int members, String more) throws Exception {
    while (ports.size() < members * 3) {
      ports.add(TestCluster.freePort());
    }
    StringBuilder text = new StringBuilder();
    text.append("id: ").append(id).append('\n');
    text.append("dataDir: ").append(root.resolve(id)).append('\n');
    text.append("bootstrap: true\nmembers:\n");
    for (int i = 0; i < members; i++) {
      text.append("  - id: c").append(i + 1).append('\n');
      String[] keys = {"raft", "session", "admin"};
      for (int key = 0; key < 3; key++) {
        text.append("    ").append(keys[key]).append(": \"127.0.0.1:");
        text.append(ports.get(i * 3 + key)).append("\"\n");
      }
    }
    text.append("blobStore: ").append(root.resolve("store").toUri()).append('\n').append(more);
    Path file = root.resolve(id + ".yaml");
    return Files.writeString(file, text);
  }

  private Coordinator start(Path config) throws Exception {
    return Coordinator.start(
        CoordinatorConfig.read(config),
        (what, cause) -> {
          throw new AssertionError(what, cause);
        },
        removed::add);
  }

  private HttpResponse<String> call(int member, String method, String path, String body)
      throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + ports.get(member * 3 + 2) + "/api/v1/" + path);
    HttpRequest request =
        HttpRequest.newBuilder(uri).method(method, BodyPublishers.ofString(body)).build();
    return client.send(request, BodyHandlers.ofString());
  }

  /** Status and body, or why there was none. */
  private String answer(int member, String method, String path, String body) {
    try {
      HttpResponse<String> got = call(member, method, path, body);
      return got.statusCode() + " " + got.body();
    } catch (Exception none) {
      return none.toString();
    }
  }

  private List<HistoryEvent> history(String id) throws Exception {
    return HistoryReader.read(root.resolve(id).resolve("history.jsonl"));
  }

  @Test
  void aRaftAddressOrDirectoryInUseIsAConfigurationErrorThatNamesItsKey() throws Exception {
    Path config = config("c1", 1, "");
    try (ServerSocket taken = new ServerSocket(ports.get(0), 1, InetAddress.getLoopbackAddress())) {
      assertFailsToStart(config, taken.getLocalPort() + " cannot be bound");
    }
    DirectoryLock lock = DirectoryLock.take(root.resolve("c1"));
    try (lock) {
      assertFailsToStart(config, "dataDir");
    }
  }

  private void assertFailsToStart(Path config, String cause) {
    ConfigException refused = assertThrows(ConfigException.class, () -> start(config));
    String line = String.valueOf(refused.getMessage());
    assertTrue(line.startsWith(config + ":") && line.contains(cause), line);
  }

  @Test
  void theShortestLeaseHasALowerLimitAndExcludesAFixedLease() throws Exception {
    String key = "shortestAgentLeaseMillis: ";
    CoordinatorConfig config = CoordinatorConfig.read(config("c1", 1, key + "1200\n"));
    assertEquals(Duration.ofMillis(1_200), config.shortestAgentLease());
    assertEquals(Duration.ofSeconds(3), config.agentLease());
    for (String wrong : List.of(key + "1199\n", key + "1200\nagentLeaseMillis: 2000\n")) {
      Path file = config("c1", 1, wrong);
      ConfigException e = assertThrows(ConfigException.class, () -> CoordinatorConfig.read(file));
      assertTrue(e.getMessage().contains("shortestAgentLeaseMillis"), e.getMessage());
    }
  }

  @Test
  void threeCoordinatorsTakeACommandOnAnyOfThemAndWriteHistoryOnce() throws Exception {
    List<Coordinator> running = new ArrayList<>();
    try {
      for (int i = 1; i <= 3; i++) {
        running.add(start(config("c" + i, 3, CALM)));
      }
      Await.until(
          "it serves",
          () -> {
            try {
              return call(0, "GET", "health", "").statusCode() == 200;
            } catch (Exception e) {
              throw new AssertionError(e);
            }
          });
      awaitAnswer(0, "cluster", "\"formatLevel\":" + SinceLevel.OUTCOMES);
      for (int member = 0; member < 3; member++) {
        HttpResponse<String> answer = call(member, "POST", "jobs", JOB);
        assertEquals("{\"jobId\":1,\"operationId\":1}", answer.body());
        assertTrue(call(member, "GET", "jobs/flights", "").body().contains("SUBMITTED"));
      }
      assertSameMetricsEverywhere();
      assertAudited();
      running.remove(0).close();
      TestCluster.awaitFree(ports.get(0));
      running.add(restart(config("c1", 3, CALM)));
      Await.until("c1 serves", () -> answer(0, "GET", "jobs/1", "").startsWith("200 "));
      assertSameMetricsEverywhere();
    } finally {
      for (Coordinator coordinator : running) {
        coordinator.close();
      }
    }
    for (int i = 1; i <= 3; i++) {
      List<HistoryEvent> events = history("c" + i);
      assertEquals(1, events.stream().filter(event -> event.kind().equals("job")).count());
    }
  }

  /** Those of leaders and jobs, which are read linearizably first. */
  private void assertSameMetricsEverywhere() throws Exception {
    Set<String> leaders = new HashSet<>();
    Set<String> figures = new HashSet<>();
    int withAlarms = 0;
    for (int member = 0; member < 3; member++) {
      leaders.add(call(member, "GET", "leaders", "").body());
      String page = call(member, "GET", "../../metrics", "").body();
      figures.add(
          page.lines()
              .filter(line -> line.startsWith("cairn_job") && !OF_HEARTBEATS.matcher(line).find())
              .collect(Collectors.joining()));
      withAlarms += page.contains("\ncairn_job_alarm{") ? 1 : 0;
    }
    assertEquals(1, withAlarms, "only the leader hears heartbeats");
    assertEquals(1, leaders.size(), leaders.toString());
    assertTrue(leaders.toString().contains("\"changes\":"), leaders.toString());
    assertEquals(1, figures.size(), figures.toString());
    assertTrue(figures.toString().contains("job=\"flights\""), figures.toString());
  }

  /** The fields of a line in the audit log that say which way a command took. */
  public record Audited(int status, String node, String from, @Nullable String via) {}

  /** Where it came, and where it was done, with the one who asked first. */
  private void assertAudited() throws Exception {
    List<Audited> passedOn = new ArrayList<>();
    List<Audited> direct = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      for (String line : Files.readAllLines(root.resolve("c" + i).resolve("audit.jsonl"))) {
        Audited noted = Answers.read(line, Audited.class);
        if (noted.status() == 200) {
          (noted.via() != null ? passedOn : direct).add(noted);
        }
      }
    }
    assertEquals(3, direct.size(), direct.toString());
    assertEquals(2, passedOn.size(), passedOn.toString());
    for (Audited noted : passedOn) {
      assertTrue(
          direct.stream()
              .anyMatch(
                  first -> first.node().equals(noted.via()) && first.from().equals(noted.from())),
          noted + " in " + direct);
    }
  }

  private HealthInfo health(int member) throws Exception {
    return Answers.read(call(member, "GET", "health", "").body(), HealthInfo.class);
  }

  private MembershipInfo members(int member) throws Exception {
    return Answers.read(call(member, "GET", "members", "").body(), MembershipInfo.class);
  }

  private String status(int member) {
    try {
      return health(member).status();
    } catch (Exception notYet) {
      return notYet.toString();
    }
  }

  @Test
  void aWipedMemberFoundsNothingAndARemovedOneLearnsThatItWas() throws Exception {
    Map<String, Coordinator> running = new LinkedHashMap<>();
    try {
      for (int i = 1; i <= 3; i++) {
        running.put("c" + i, start(config("c" + i, 3, CALM)));
      }
      Await.until("all is well", () -> status(0).equals("ok"));
      String cluster = members(0).clusterId();

      running.remove("c3").close();
      Await.until("c3 is missed", () -> status(0).equals("degraded"));
      MemberHealth silent = health(0).members().get(2);
      assertEquals("UNREACHABLE", silent.verdict(), silent.toString());
      Files.move(root.resolve("c3"), root.resolve("c3-lost"));
      running.put("c3", restart(config("c3", 3, CALM)));
      Await.until("c3 is rebuilt by the others", () -> status(0).equals("ok"));
      assertEquals(cluster, members(2).clusterId());

      running.remove("c3").close();
      String done = "200 {\"state\":\"DONE\"}";
      Await.until(
          "c3 is removed",
          () -> answer(0, "POST", "members/c3/remove", "{\"requestId\":\"r\"}").equals(done));
      Await.until("two are well", () -> status(0).equals("ok"));
      long term = health(0).term();
      running.put("c3", restart(config("c3", 3, ""))); // impatient: it would stand for election
      Await.until("c3 learns it", () -> !removed.isEmpty());
      assertTrue(removed.get(0).contains("c3 was removed from the cluster " + cluster));
      assertEquals(term, health(0).term(), "undisturbed");
    } finally {
      for (Coordinator coordinator : running.values()) {
        coordinator.close();
      }
    }
  }

  /** Writes logs in which job 1 has completed checkpoint 1, and that checkpoint's directory. */
  private void writeLogsWithACheckpoint() throws Exception {
    List<JraftReplicatedState> replicas = new ArrayList<>();
    try {
      for (int i = 1; i <= 3; i++) {
        var settings = CoordinatorConfig.read(config("c" + i, 3, CALM)).replication();
        replicas.add(
            TestCluster.started(() -> new JraftReplicatedState(settings, (what, e) -> {})));
      }
      Await.until("one leads", () -> replicas.stream().anyMatch(r -> r.leadership().isReady()));
      var leader = replicas.stream().filter(r -> r.leadership().isReady()).findAny().orElseThrow();
      var unused =
          leader
              .propose(
                  leader.leadership().readyTerm().orElseThrow(),
                  List.of(
                      Samples.register("a1", "n", 1),
                      new JobEvent.SubmitJob("one", Samples.sourceOnly("one")),
                      Samples.start(1, 0, 0, 1, Scenario.PLACE),
                      Samples.status(1, 1, 0, TaskPhase.RUNNING, 0),
                      Samples.request(1, CheckpointKind.MANUAL, "first"),
                      Samples.inlineAck(1, 1, 0, 1),
                      Samples.durable(1, 1)))
              .join();
      Files.createDirectories(root.resolve("store/jobs/1/checkpoints/1"));
      Files.writeString(root.resolve("store/_owner"), leader.state().clusterId());
    } finally {
      replicas.forEach(JraftReplicatedState::close);
    }
  }

  private Path withStore(String id, String store) throws Exception {
    Path file = config(id, 3, CALM);
    return Files.writeString(file, Files.readString(file).replace("/store", "/" + store));
  }

  private void awaitAnswer(int member, String path, String part) {
    Await.until(path + " has " + part, () -> answer(member, "GET", path, "").contains(part));
  }

  @Test
  @Tag("full")
  void aCoordinatorWithAMistypedStoreIsNotReadyAndDoesNotLead() throws Exception {
    writeLogsWithACheckpoint();
    List<Coordinator> running = new ArrayList<>();
    try {
      running.add(restart(withStore("c1", "stroe")));
      running.add(restart(withStore("c2", "stroe")));
      for (int member = 0; member < 2; member++) {
        awaitAnswer(member, "../../ready", "503 the coordinator's blobStore is not the cluster's");
        awaitAnswer(member, "../../metrics", "cairn_raft_leading 0");
      }
      AlarmInfo alarm = health(0).alarms().get(0);
      assertEquals("critical", alarm.severity(), alarm::toString);
      assertTrue(alarm.what().contains("/stroe"), alarm::toString);
      assertTrue(answer(0, "POST", "jars", "PK").startsWith("503 "));

      running.add(restart(config("c3", 3, CALM)));

      awaitAnswer(2, "../../metrics", "cairn_raft_leading 1");
      awaitAnswer(2, "../../ready", "200 ready");
      String pause = "jobs/one/checkpointing/pause";
      String body = "{\"requestId\":\"p\",\"who\":\"ada\"}";
      Await.until("c3 serves", () -> answer(0, "POST", pause, body).startsWith("200 "));
      assertFalse(Files.exists(root.resolve("stroe/_owner")));
    } finally {
      running.forEach(Coordinator::close);
    }
  }

  @Test
  void aMistypedKeyOfAnEntryNamesFileAndLine() throws Exception {
    Path good = config("c1", 1, "refuseEntries: [17-12345678, 18-1e000000]\n");
    assertEquals(2, CoordinatorConfig.read(good).refuseEntries().size());

    Path bad = config("c1", 1, "refuseEntries: [17]\n");
    assertRefused(() -> CoordinatorConfig.read(bad), "c1.yaml:10: refuseEntries: '17' names no");
  }

  /** Bolt gives an address up some time after it was shut down. */
  private Coordinator restart(Path config) {
    List<Coordinator> started = new ArrayList<>();
    Await.until(
        "the address is free again",
        () -> {
          try {
            return started.add(start(config));
          } catch (Exception inUse) {
            return false;
          }
        });
    return started.get(0);
  }

  @Test
  void itListensWhereBindSaysAndIsKnownByItsMembersAddress() throws Exception {
    Path file =
        config(
            "c1",
            1,
            """
            bind: {raft: "0.0.0.0:%d", session: "0.0.0.0:%d", admin: "0.0.0.0:%d"}
            security: {allowInsecure: true}
            """);
    Path bound =
        Files.writeString(
            file, Files.readString(file).formatted(ports.get(0), ports.get(1), ports.get(2)));
    CoordinatorConfig config = CoordinatorConfig.read(bound);
    assertEquals("0.0.0.0", config.bind().raft().host());
    assertEquals("127.0.0.1", config.self().raft().host());
    try (Coordinator coordinator = start(bound)) {
      Await.until("it serves", () -> status(0).equals("ok"));
      String raft = members(0).members().get(0).raft();
      assertEquals("127.0.0.1:" + ports.get(0), raft);
      assertTrue(coordinator != null);
    }
  }

  @Test
  void wrongAddressesNameFileLineAndKey() throws Exception {
    Path file = config("c1", 1, "bind: {raft: \"0.0.0.0:0\"}\n");
    assertRefused(
        () -> CoordinatorConfig.read(file),
        "c1.yaml:10: bind.raft: '0.0.0.0:0' needs a fixed port");
    String anywhere = Files.readString(file).replace("raft: \"127.0.0.1", "raft: \"0.0.0.0");
    Path unreachable = Files.writeString(file, anywhere);
    assertRefused(
        () -> CoordinatorConfig.read(unreachable),
        "c1.yaml:6: members[0].raft: nobody can connect to 0.0.0.0");
    int taken = TestCluster.freePort();
    Path busy = config("c1", 1, "bind: {admin: \"127.0.0.1:" + taken + "\"}\n");
    try (ServerSocket other = new ServerSocket(taken, 1, InetAddress.getLoopbackAddress())) {
      assertTrue(other.isBound());
      assertRefused(() -> start(busy), "c1.yaml:10: bind.admin: 127.0.0.1:" + taken);
    }
  }

  @Test
  void beyondLoopbackItRefusesToStartUnlessThatIsAllowed() throws Exception {
    int free = TestCluster.freePort();
    Path open = config("c1", 1, "bind: {admin: \"0.0.0.0:" + free + "\"}\n");
    String wanted = "can be reached from other machines";
    assertRefused(() -> start(open), "c1.yaml:10: bind: 0.0.0.0:" + free + " " + wanted);
    assertRefused(() -> start(open), "set tls, security.tokens, security.agentSecret");
    assertRefused(() -> start(open), "'security: {allowInsecure: true}'");
  }

  private static void assertRefused(Executable action, String beginning) {
    String line = String.valueOf(assertThrows(ConfigException.class, action).getMessage());
    assertTrue(line.contains(beginning) && !line.contains("\n"), line);
  }

  @Test
  void anAddressInUseNamesFileKeyAndLine() throws Exception {
    Path file = config("c1", 1, "");
    try (ServerSocket other = new ServerSocket(ports.get(1), 1, InetAddress.getLoopbackAddress())) {
      assertTrue(other.isBound());
      ConfigException refused = assertThrows(ConfigException.class, () -> start(file));
      String line = String.valueOf(refused.getMessage());
      assertTrue(line.contains("c1.yaml:7: members[0].session: 127.0.0.1:" + ports.get(1)), line);
      assertTrue(!line.contains("\n"), line);
    }
  }

  @Test
  void aWrongKeyNamesFileAndLine() throws Exception {
    Path file = config("c1", 1, "raft: {electionTimeOutMillis: 300}\n");
    ConfigException refused =
        assertThrows(ConfigException.class, () -> CoordinatorConfig.read(file));
    assertTrue(refused.getMessage().contains("electionTimeoutMillis"), refused.getMessage());
  }
}
