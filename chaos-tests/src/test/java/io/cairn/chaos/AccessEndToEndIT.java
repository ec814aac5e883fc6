package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.admin.AdminClient;
import io.cairn.admin.Answers;
import io.cairn.admin.answer.AgentInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.Problem;
import io.cairn.admin.answer.SettingsInfo;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterAccess;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.process.ExitCode;
import io.cairn.process.HostPort;
import io.cairn.process.security.Role;
import io.cairn.process.security.SharedSecret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** A job runs on a cluster that asks agents for a secret, and people for a token. */
@Tag("slow")
class AccessEndToEndIT {
  private static final JobSubmission.Policy POLICY =
      new JobSubmission.Policy(1_000, 120_000, 3, 200);
  private static final Set<String> METHODS = Set.of("get", "post", "patch", "put", "delete");
  private static final String BODY = "{\"requestId\":\"%s\",\"who\":\"somebody else\"}";

  @TempDir static Path directory;
  private static FlightDelaysRun run;
  private static ClusterAccess access;
  private static HttpClient client;

  @BeforeAll
  static void start() throws Exception {
    ClusterPlan plan = ClusterPlan.small("access", ClusterPlan.Store.FILE, false).withAccess();
    run = FlightDelaysRun.start(plan, FlightDelaysRun.ENDLESS, POLICY);
    access = run.cluster().access().orElseThrow();
    client = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(10)).build();
    run.job().awaitCompleted(1);
  }

  @AfterAll
  static void stop() throws IOException {
    if (run != null) {
      run.close();
    }
  }

  private record Answer(int status, Problem problem) {}

  private static Answer ask(int coordinator, String method, String path, String token)
      throws Exception {
    HostPort address = run.cluster().adminAddresses().get(coordinator);
    URI uri = URI.create("http://" + address + "/api/v1/" + path);
    String form = path.equals("gc/run") ? "{\"requestId\":\"%s\"}" : BODY;
    String body = method.equals("GET") ? "" : form.formatted(UUID.randomUUID());
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri)
            .timeout(Duration.ofSeconds(60))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body));
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    HttpResponse<String> answer =
        client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    String text = answer.body();
    return new Answer(
        answer.statusCode(), Answers.read(text.startsWith("{") ? text : "{}", Problem.class));
  }

  /** Returns each operation of the API as {@code METHOD path}, applied to the running job. */
  private static List<String> operations() throws IOException {
    Path file = Path.of(System.getProperty("user.dir")).resolveSibling("docs/openapi.yaml");
    JsonNode paths = new ObjectMapper().valueToTree(read(file)).path("paths");
    List<String> operations = new ArrayList<>();
    paths
        .properties()
        .forEach(
            path -> {
              String filled = filled(path.getKey().substring(1));
              for (Iterator<String> each = path.getValue().fieldNames(); each.hasNext(); ) {
                String method = each.next();
                if (METHODS.contains(method)) {
                  operations.add(method.toUpperCase(Locale.ROOT) + " " + filled);
                }
              }
            });
    return operations;
  }

  private static String filled(String path) {
    String id = path.startsWith("agents/") ? "a1" : path.startsWith("members/") ? "c2" : "1";
    return path.replace("{job}", String.valueOf(run.job().id())).replaceAll("\\{[a-z]+}", id);
  }

  private static Map<String, Object> read(Path yaml) throws IOException {
    try (var text = Files.newBufferedReader(yaml)) {
      return new Yaml().load(text);
    }
  }

  @Test
  void withoutATokenOrWithAWrongOneNothingIsAnswered() throws Exception {
    for (String operation : operations()) {
      String[] words = operation.split(" ", -1);
      for (String token :
          List.of("", "cairn_wrong", Files.readString(access.agentSecret()).strip())) {
        Answer answer = ask(1, words[0], words[1], token);
        assertEquals(401, answer.status(), operation);
        assertEquals("unauthenticated", answer.problem().code(), operation);
      }
    }
  }

  @Test
  void aViewerLooksAndChangesNothingOnLeaderAndFollowers() throws Exception {
    String viewer = access.token(Role.VIEWER);
    List<Object> before = changeable();
    int refused = 0;
    for (String operation : operations()) {
      String[] words = operation.split(" ", -1);
      for (int coordinator = 0; coordinator < 3 && !words[0].equals("GET"); coordinator++) {
        Answer answer = ask(coordinator, words[0], words[1], viewer);
        assertEquals(403, answer.status(), () -> operation + ": " + answer);
        assertEquals("forbidden", answer.problem().code(), operation);
        refused++;
      }
    }
    assertTrue(refused >= 3 * 22, refused + " refusals");
    assertEquals(200, ask(0, "GET", "jobs/" + run.job().id(), viewer).status());
    assertEquals(before, changeable());
  }

  /** Returns the parts of the cluster's state that only requests can change. */
  private static List<Object> changeable() throws Exception {
    AdminClient admin = run.cluster().admin();
    JobInfo job = run.job().info();
    return List.of(
        run.job().client().settings(),
        run.job().client().savepoints(),
        job.state(),
        job.checkpointing(),
        job.attempt(),
        admin.agents().get(0).state(),
        admin.jobs().stream().map(JobInfo::id).toList(),
        admin.cluster().members().stream().map(member -> member.id() + member.raft()).toList());
  }

  @Test
  void anOperatorSteersJobsAndAnAdminTheClusterToo() throws Exception {
    String operator = access.token(Role.OPERATOR);
    String job = "jobs/" + run.job().id();
    for (int coordinator = 0; coordinator < 3; coordinator++) {
      for (String path :
          List.of("members", "members/c1/remove", "members/c1/replace", "gc/run", "restores")) {
        Answer answer = ask(coordinator, "POST", path, operator);
        assertEquals(403, answer.status(), path);
        assertEquals(
            "operator is an operator, and this needs the role admin", answer.problem().detail());
      }
      assertEquals(200, ask(coordinator, "POST", job + "/checkpointing/pause", operator).status());
      assertEquals(200, ask(coordinator, "POST", job + "/checkpointing/resume", operator).status());
      assertEquals(200, ask(coordinator, "POST", "gc/run", access.token(Role.ADMIN)).status());
    }
    assertEquals(400, ask(0, "POST", "members", access.token(Role.ADMIN)).status());
    List<SettingsInfo.Change> history = run.job().client().settings().history();
    assertEquals("operator", history.get(0).who(), history.toString());
    assertFalse(history.toString().contains("somebody else"), history.toString());
  }

  @Test
  void commandsEndWith77WhereTheTokenIsMissingUnknownOrNotEnough() throws Exception {
    String viewer = access.token(Role.VIEWER);
    String job = String.valueOf(run.job().id());
    assertEquals(ExitCode.OK, cairn(viewer, "", "job", "list"));
    for (String asks : List.of("job list", "status", "health", "checkpoint watch " + job)) {
      assertEquals(
          ExitCode.NOT_PERMITTED,
          cairn("", "authentication is required", asks.split(" ", -1)),
          () -> asks);
    }
    assertEquals(ExitCode.NOT_PERMITTED, cairn("cairn_no", "is not known here", "job", "list"));
    String why = "viewer is a viewer, and this needs the role operator";
    assertEquals(ExitCode.NOT_PERMITTED, cairn(viewer, why, "checkpoint", "pause", job));
    assertEquals(
        ExitCode.NOT_PERMITTED,
        cairn(access.token(Role.OPERATOR), "needs the role admin", "gc", "run", "--yes"));
  }

  /** Runs a command; what it says on standard error is one line that holds the words, or none. */
  private static int cairn(String token, String says, String... words) throws IOException {
    List<String> all = new ArrayList<>(List.of(words));
    if (!token.isEmpty()) {
      Path file = Files.writeString(directory.resolve("token"), token + "\n");
      all.addAll(List.of("--token-file", file.toString()));
    }
    CliResult result = CliResult.at(run.cluster(), all);
    assertEquals(says.isEmpty() ? 0 : 1, result.err().lines().count(), result.err());
    assertTrue(result.err().contains(says), result.err());
    return result.exit();
  }

  /** Returns the configuration of agent a1, adapted for another agent. */
  private static String agent(String id, String secret) throws IOException {
    Path a1 = run.cluster().directory().resolve("config").resolve("a1.yaml");
    String line = secret.isEmpty() ? "" : "  agentSecret: \"" + secret + "\"\n";
    return LoneProcess.like(a1, id, directory.resolve(id))
            .replaceFirst("(?m)^  agentSecret: .*\n", line)
        + "metrics: {bind: \"127.0.0.1:0\"}\n";
  }

  private static List<String> registered() throws InterruptedException {
    return run.cluster().admin().agents().stream().map(AgentInfo::id).toList();
  }

  private static Stream<String> coordinatorLines() {
    return run.cluster().coordinators().stream()
        .map(id -> run.cluster().directory().resolve("logs").resolve(id + ".log"))
        .flatMap(
            log -> {
              try {
                return Files.readAllLines(log).stream();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
  }

  @Test
  void anAgentWithAnotherSecretOrNoneGetsNothingAndSaysSo() throws Exception {
    Path other = directory.resolve("other.secret");
    SharedSecret.create(other);
    try (LoneProcess wrong =
            LoneProcess.start("agent", "a8", agent("a8", other.toString()), directory);
        LoneProcess none = LoneProcess.start("agent", "a9", agent("a9", ""), directory)) {
      awaitLine(wrong, "security.agentSecret: it may have a different secret");
      awaitLine(none, "it may require security.agentSecret, which this process does not have");
      for (String why :
          List.of(
              "security.agentSecret differs from the local one", "does not prove that it knows")) {
        Await.until(
            FlightDelaysRun.BOUND,
            () -> coordinatorLines().anyMatch(line -> line.contains(why)),
            () -> "a coordinator's line: " + why);
      }
      List<String> registered = registered();
      assertTrue(registered.containsAll(List.of("a1", "a2")), registered.toString());
      assertFalse(registered.contains("a8") || registered.contains("a9"), registered.toString());
      assertTrue(wrong.isAlive() && none.isAlive(), "they go on trying");
    }
  }

  /** In the steps that docs/security.md tells; all processes of this cluster read one file. */
  @Test
  void theAgentsSecretIsExchangedWhileTheJobRuns() throws Exception {
    String old = Files.readString(access.agentSecret());
    Path made = directory.resolve("made.secret");
    SharedSecret.create(made);
    String next = Files.readString(made);
    Path kept = Files.writeString(directory.resolve("old.secret"), old);
    long attempt = run.job().attempt();
    try (LoneProcess early =
        LoneProcess.start("agent", "a6", agent("a6", made.toString()), directory)) {
      awaitLine(early, "security.agentSecret: it may have a different secret");
      Files.writeString(access.agentSecret(), old + next);
      Await.until(FlightDelaysRun.BOUND, () -> registered().contains("a6"), () -> "a6 is taken");
    }
    Files.writeString(access.agentSecret(), next + old);
    run.job().awaitCompleted(run.job().lastCompleted() + 1);
    Files.writeString(access.agentSecret(), next);
    try (LoneProcess late =
        LoneProcess.start("agent", "a5", agent("a5", kept.toString()), directory)) {
      awaitLine(late, "security.agentSecret: it may have a different secret");
    }
    // All agents come to the next leader with new connections.
    Await.until(
        FlightDelaysRun.BOUND,
        () -> cairn(access.token(Role.ADMIN), "", "leader", "transfer", "--yes") == ExitCode.OK,
        () -> "a transfer"); // one that takes longer than an election timeout is given up
    run.job().awaitCompleted(run.job().lastCompleted() + 2);
    assertEquals(attempt, run.job().attempt(), "no task restarted");
  }

  private static void awaitLine(LoneProcess process, String words) {
    Await.until(
        FlightDelaysRun.BOUND,
        () -> process.log().stream().anyMatch(line -> line.contains(words)),
        () -> "a line with: " + words);
  }

  @Test
  void anAgentsMetricsNeedAToken() throws Exception {
    try (LoneProcess agent =
        LoneProcess.start("agent", "a7", agent("a7", access.agentSecret().toString()), directory)) {
      URI page = URI.create("http://" + agent.awaitMetricsAddress() + "/metrics");
      assertEquals(401, metricsStatus(page, ""));
      assertEquals(401, metricsStatus(page, "cairn_wrong"));
      assertEquals(200, metricsStatus(page, access.token(Role.VIEWER)));
      HostPort coordinator = run.cluster().adminAddresses().get(0);
      assertEquals(401, metricsStatus(URI.create("http://" + coordinator + "/metrics"), ""));
    }
  }

  private static int metricsStatus(URI page, String token) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(page).timeout(Duration.ofSeconds(60));
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  @Test
  void strangersHearNothingOnSessionAndDataPorts() throws Exception {
    AgentInfo agent = run.cluster().admin().agents().get(0);
    long completed = run.job().lastCompleted();
    for (int port : new int[] {run.cluster().sessionAddresses().get(0).port(), agent.port()}) {
      for (String sent : List.of("CAIRNS\0\1", "CAIRNDAT\0\1", "GET / HTTP/1.1\r\n\r\n")) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
          socket.setSoTimeout((int) FlightDelaysRun.BOUND.toMillis());
          socket.getOutputStream().write(sent.getBytes(StandardCharsets.ISO_8859_1));
          assertEquals(-1, socket.getInputStream().read(), sent);
        } catch (SocketException reset) {
          assertTrue(String.valueOf(reset.getMessage()).contains("reset"), reset.toString());
        }
      }
    }
    run.job().awaitCompleted(completed + 2);
    assertEquals(1, run.job().attempt(), "the job has not noticed");
  }
}
