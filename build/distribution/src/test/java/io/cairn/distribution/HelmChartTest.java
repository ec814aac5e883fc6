package io.cairn.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** What the Helm chart renders without a cluster, with the values of the manual for Argo CD. */
class HelmChartTest {
  private static final Path CHART = Path.of("../../deploy/helm").toAbsolutePath();
  private static final Path MANUAL = Path.of("../../docs/kubernetes.md");
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String EVERYTHING =
      """
      store: s3a://bucket/cairn
      monitoring: {enabled: true}
      backup: {target: "s3a://backups/cairn"}
      jobs: {revenue: {image: "revenue:1", jar: /app/revenue.jar, class: acme.Revenue}}
      """;

  @TempDir private Path scratch;
  private Tool helm;

  @BeforeEach
  void writeValues() throws IOException {
    helm = Tool.named("helm");
    Files.writeString(scratch.resolve("base.yaml"), EVERYTHING + forArgo("yaml"));
  }

  private static String forArgo(String language) throws IOException {
    String page = Files.readString(MANUAL);
    String fence = "```" + language + "\n";
    int begin = page.indexOf(fence, page.indexOf("# Argo CD\n")) + fence.length();
    return page.substring(begin, page.indexOf("```", begin));
  }

  /** Returns the objects by their kind and name. */
  private Map<String, JsonNode> render(Path chart, String release, String values) throws Exception {
    Files.writeString(scratch.resolve("values.yaml"), values);
    String text =
        helm.run(
            scratch,
            "template",
            release,
            chart.toString(),
            "-nstreams",
            "-fbase.yaml",
            "-fvalues.yaml");
    Map<String, JsonNode> objects = new TreeMap<>();
    for (Object document : new Yaml().loadAll(text)) {
      JsonNode object = JSON.valueToTree(document);
      objects.put(
          object.path("kind").asText() + " " + object.at("/metadata/name").asText(), object);
    }
    return objects;
  }

  private Map<String, JsonNode> render(String values) throws Exception {
    return render(CHART, "cairn", values);
  }

  private static List<JsonNode> pods(Map<String, JsonNode> objects) {
    List<JsonNode> pods = new ArrayList<>();
    objects.values().forEach(object -> pods.addAll(object.findValues("template")));
    assertEquals(4, pods.size());
    return pods;
  }

  private static JsonNode yaml(String text) {
    return JSON.valueToTree(new Yaml().load(text));
  }

  private Path copyOfChart(String place) throws Exception {
    Path copy = scratch.resolve(place);
    Files.createDirectories(copy.getParent());
    Tool.named("cp").run(scratch, "-r", CHART.toString(), copy.toString());
    return copy;
  }

  /** With {@code --reuse-values}, Helm replaces the chart's defaults in this way. */
  @Test
  void theDefaultsOfAnEarlierReleaseGiveTheSameObjects() throws Exception {
    Path reused = copyOfChart("reused");
    Files.writeString(
        reused.resolve("values.yaml"),
        Files.readString(Path.of("src/test/resources/chart-values-0.4.0.yaml")));
    assertEquals(render(""), render(reused, "cairn", ""));
  }

  @Test
  void everyPodGetsItsPlacementLabelsAndSecurityContext() throws Exception {
    Map<String, JsonNode> objects =
        render(
            """
            commonLabels: {team: data, tier: all}
            podSecurityContext: {runAsUser: null, runAsGroup: null, fsGroup: null}
            containerSecurityContext: {readOnlyRootFilesystem: false}
            coordinator: &pod
              nodeSelector: {pool: streams}
              tolerations: [{key: dedicated, operator: Exists}]
              priorityClassName: high
              podLabels: {tier: pod}
              initContainers: [{name: first, image: first}]
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack}]
            agent: *pod
            commands: *pod
            """);
    objects.forEach(
        (name, o) -> assertEquals("data", o.at("/metadata/labels/team").asText(), name));
    for (JsonNode pod : pods(objects)) {
      assertEquals("data", pod.at("/metadata/labels/team").asText());
      assertEquals("pod", pod.at("/metadata/labels/tier").asText());
      JsonNode spec = pod.path("spec");
      assertEquals(yaml("{pool: streams}"), spec.path("nodeSelector"));
      assertEquals("dedicated", spec.at("/tolerations/0/key").asText());
      assertEquals("high", spec.path("priorityClassName").asText());
      assertEquals("first", spec.at("/initContainers/0/name").asText());
      assertEquals(
          pod.at("/metadata/labels/app").asText().equals("cairn-coordinator")
              ? List.of("rack", "kubernetes.io/hostname")
              : List.of("rack"),
          spec.path("affinity").findValuesAsText("topologyKey"));
      assertEquals(
          yaml(
              "{runAsNonRoot: true, fsGroupChangePolicy: OnRootMismatch,"
                  + " seccompProfile: {type: RuntimeDefault}}"),
          spec.path("securityContext"));
      assertEquals(
          yaml(
              "{allowPrivilegeEscalation: false, readOnlyRootFilesystem: false,"
                  + " capabilities: {drop: [ALL]}}"),
          spec.at("/containers/0/securityContext"));
    }
  }

  @Test
  void sidecarsProbesAnIngressAndNoClusterWideObject() throws Exception {
    Map<String, JsonNode> objects =
        render(
            """
            rbac: {create: false}
            ingress: {enabled: true, host: cairn.example, tlsSecret: public}
            agent:
              sidecars: [{name: proxy, image: proxy}]
              probes: {startup: {enabled: false}, liveness: {failureThreshold: 7}}
              topologySpreadConstraints: [{topologyKey: rack, maxSkew: 2}]
            """);
    JsonNode agent = objects.get("StatefulSet cairn-agent").at("/spec/template/spec");
    assertEquals("proxy", agent.at("/containers/1/name").asText());
    assertFalse(agent.at("/containers/0").has("startupProbe"));
    assertEquals(7, agent.at("/containers/0/livenessProbe/failureThreshold").asInt());
    assertEquals(30, agent.at("/containers/0/livenessProbe/periodSeconds").asInt());
    assertEquals(
        yaml("[{topologyKey: rack, maxSkew: 2, labelSelector: {matchLabels: {app: cairn-agent}}}]"),
        agent.path("topologySpreadConstraints"));
    JsonNode ingress = objects.get("Ingress cairn-admin").path("spec");
    assertEquals(yaml("[{hosts: [cairn.example], secretName: public}]"), ingress.path("tls"));
    assertTrue(
        objects.containsKey("Service " + ingress.findValue("service").path("name").asText()));
    assertTrue(objects.get("ConfigMap cairn-coordinator").toString().contains("- cairn.example"));
    assertFalse(objects.keySet().toString().contains("ClusterRole"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cairn.prod | {} | choose another release name",
        "1cairn | {} | choose another release name",
        "cairn | agent: {podLabels: {app: mine}} | sets the label app itself",
        "cairn | ingress: {enabled: true} | set ingress.host",
        "cairn | recoverFrom: s3a://bucket/cairn/ | a directory of its own",
        "cairn | pools: {default: {}} | describe the default pool",
        "cairn | pools: {payments-and-billing: {}} | a shorter name",
        "cairn | pools: {pay: {javaOpts: -Xmx1g}} | javaOpts",
        "cairn | jobs: {revenue: {pool: pay}} | add it under pools",
        "cairn | agent: {replicas: 0} | raise agent.replicas",
        "cairn | {pools: {a: {replicas: 0}}, jobs: {revenue: {pool: a}}} | raise pools.a.replicas",
        "cairn | agent: {config: {pool: other}} | because of agent.config.pool",
        "cairn | networkPolicy: {reporterPorts: 7000-9999} | without the agents' internal port",
        "cairn | networkPolicy: {reporterPorts: 9300-9249} | a rising range",
        "cairn | enabled: false | condition of a dependency"
      })
  void whatCannotWorkIsRefused(String release, String values, String advice) {
    String said =
        assertThrows(AssertionError.class, () -> render(CHART, release, values)).getMessage();
    assertTrue(said.contains(advice), said);
  }

  @Test
  void theChartIsAConditionalDependency() throws Exception {
    Path parent = copyOfChart("parent/charts/cairn").getParent().getParent();
    Files.writeString(
        parent.resolve("Chart.yaml"),
        """
        {apiVersion: v2, name: parent, version: 1.0.0,
         dependencies: [{name: cairn, version: ">0.0.0-0", condition: cairn.enabled}]}
        """);
    String values = Files.readString(scratch.resolve("base.yaml")).indent(2);
    assertEquals(render(""), render(parent, "cairn", "cairn:\n  enabled: true\n" + values));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"jobs: {revenue: {image: 'revenue:2'}}", "hook: {extraArgs: [--no-check]}"})
  void aChangeOfTheHookChangesAnObjectThatIsNoHook(String values) throws Exception {
    assertNotEquals(
        render("").get("ConfigMap cairn-jobs"), render(values).get("ConfigMap cairn-jobs"));
  }

  @Test
  void theRunbookGivesTheHookTheOldStoreAndTheRoleThatMayRestore() throws Exception {
    String values =
        Files.readString(MANUAL)
            .replaceFirst("(?s).*helm install cairn2 [^\n]* --set (\\S+)\n.*", "$1")
            .replace("=", ": ")
            .replace(",", "\n");
    JsonNode hook = render(values).get("Job cairn-apply");
    assertTrue(hook.findValue("args").toString().contains("\"--recover-from=s3a://bucket/cairn\""));
    assertEquals("admin", hook.findValue("projected").findValue("key").asText());
    JsonNode usual = render("").get("Job cairn-apply");
    assertEquals("operator", usual.findValue("projected").findValue("key").asText());
  }

  @Test
  void theManualCreatesEachKeyOfTheTokensThatIsUsed() throws Exception {
    List<String> keys = new ArrayList<>();
    for (JsonNode object : render("").values()) {
      for (String field : List.of("secret", "credentials")) {
        object.findValues(field).stream()
            .filter(use -> use.toString().matches(".*[nN]ame\":\"tokens\".*"))
            .forEach(use -> keys.addAll(use.findValuesAsText("key")));
      }
    }
    assertTrue(keys.containsAll(List.of("tokens", "operator", "prometheus")), keys::toString);
    for (String key : keys) {
      assertTrue(forArgo("sh").contains("--from-file=" + key), key);
    }
  }

  @Test
  void alertsAreOfTheirOwnReleaseAndGiveAdviceForPods() throws Exception {
    JsonNode rules = render("").get("PrometheusRule cairn-rules").path("spec");
    for (JsonNode alert : rules.findParents("alert")) {
      assertEquals("streams", alert.at("/labels/namespace").asText(), alert::toString);
      String next = alert.at("/annotations/next").asText();
      assertFalse(next.matches("cairn .*|.*(systemctl|agentSecret|cairn tls|CAIRN_).*"), next);
    }
    JSON.writeValue(scratch.resolve("rules.json").toFile(), rules);
    Files.writeString(
        scratch.resolve("test.yaml"),
        """
        rule_files: [rules.json]
        tests:
          - interval: 1m
            input_series:
              - {series: 'up{job="cairn-coordinators",cluster="streams/cairn"}', values: 1x5 stale}
              - {series: 'cairn_raft_led{cluster="streams/cairn"}', values: 0x5 stale}
              - {series: 'up{job="cairn-coordinators",cluster="other/cairn"}', values: 0x20}
              - {series: 'cairn_raft_led{cluster="other/cairn"}', values: 0x20}
            promql_expr_test:
              - expr: &firing count by (alertname, namespace) (ALERTS{alertstate="firing"})
                eval_time: 4m
                exp_samples:
                  - labels: '{alertname="CairnNoLeader",namespace="streams"}'
                    value: 1
              - expr: *firing
                eval_time: 15m
                exp_samples:
                  - labels: '{alertname="CairnNotWatched",namespace="streams"}'
                    value: 1
        """);
    Tool.named("promtool").run(scratch, "test", "rules", "test.yaml");
  }

  @Test
  void aPoolHasItsOwnPodsAndTakesTheOtherValuesFromTheAgents() throws Exception {
    Map<String, JsonNode> objects =
        render(
            """
            storeSecret: store
            agent: {replicas: 5, slots: 3, env: [{name: SHARED, value: all}], config: {zone: z}}
            pools:
              plain: {}
              gone: null
              pay:
                image: pay:1
                replicas: 1
                resources: {limits: {memory: 9Gi}}
                javaOptions: -Xmx5g
                env: [{name: TZ, value: UTC}]
                secrets: [database]
                serviceAccount: ledger
                config: {state: {memoryBytes: 4000000000}}
            jobs: {revenue: {pool: pay}}
            """);

    JsonNode pay = objects.get("StatefulSet cairn-pool-pay").at("/spec/template/spec");
    JsonNode container = pay.at("/containers/0");
    assertEquals("pay:1", container.path("image").asText());
    assertEquals(yaml("{limits: {memory: 9Gi}}"), container.path("resources"));
    assertEquals(List.of("-Xmx5g", "UTC"), container.path("env").findValuesAsText("value"));
    assertEquals(List.of("store", "database"), container.path("envFrom").findValuesAsText("name"));
    assertEquals("ledger", pay.path("serviceAccountName").asText());
    assertFalse(objects.containsKey("ServiceAccount cairn-pool-pay"));
    JsonNode config = file(objects, "cairn-pool-pay");
    assertEquals("pay", config.path("pool").asText());
    assertEquals(3, config.path("slots").asInt());
    assertEquals(yaml("{memoryBytes: 4000000000}"), config.path("state"));
    assertEquals("pay", file(objects, "cairn-jobs").path("pool").asText());

    JsonNode plain = objects.get("StatefulSet cairn-pool-plain");
    assertEquals(
        objects.get("StatefulSet cairn-agent").findValue("containers"),
        plain.findValue("containers"));
    assertEquals("cairn-pool-plain", plain.findValue("serviceAccountName").asText());
    assertTrue(objects.containsKey("ServiceAccount cairn-pool-plain"));
    assertEquals(
        yaml("[cairn-pool-*, ledger]"),
        file(objects, "cairn-coordinator").findValue("otherServiceAccounts"));
    assertEquals(
        yaml("{name: CAIRN_EXPECT_AGENTS, value: '8'}"),
        objects.get("Job cairn-apply").findValue("env").get(1));
    assertEquals(
        List.of(
            "NetworkPolicy cairn-agent",
            "PodDisruptionBudget cairn-pool-plain",
            "PodMonitor cairn-agent",
            "Service cairn-agent",
            "StatefulSet cairn-pool-plain"),
        objects.keySet().stream().filter(name -> selects(objects.get(name), plain)).toList());
    assertEquals(
        objects.get("NetworkPolicy cairn-agent").at("/spec/podSelector"),
        objects.get("NetworkPolicy cairn-coordinator").at("/spec/ingress/1/from/0/podSelector"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {} | [{port: 7501}, {port: 9249, endPort: 9348}]
          {reporterPorts: 9999} | [{port: 7501}, {port: 9999, endPort: 9999}]
          {reporterPorts: ""} | [{port: 7501}]
          """)
  void clientsReachThePortsOfReporters(String values, String ports) throws Exception {
    JsonNode policy = render("networkPolicy: " + values).get("NetworkPolicy cairn-agent");
    assertEquals(
        yaml("{ports: %s, from: [{namespaceSelector: {}}]}".formatted(ports)),
        policy.at("/spec/ingress/1"));
  }

  @Test
  void aFurtherPoolChangesNoObjectButTheHook() throws Exception {
    Map<String, JsonNode> before = render("pools: {pay: {}}");
    before.entrySet().removeAll(render("pools: {pay: {}, ads: {slots: 1}}").entrySet());

    assertEquals(Set.of("ConfigMap cairn-jobs", "Job cairn-apply"), before.keySet());
  }

  @Test
  void aPoolAcceptsEveryKeyOfTheAgents() throws IOException {
    JsonNode schema = JSON.readTree(CHART.resolve("values.schema.json").toFile());
    JsonNode pool = schema.at("/definitions/pool/properties");
    schema
        .at("/properties/agent/properties")
        .fieldNames()
        .forEachRemaining(key -> assertTrue(pool.has(key), key));
  }

  @Test
  void aPoolWithoutReplicasIsFineIfItIsAutoscaledOrHasNoJob() throws Exception {
    String values =
        """
        agent: {replicas: 0}
        pools: {pay: {replicas: 0, autoscaled: true}}
        jobs: {revenue: {pool: pay}}
        """;
    assertEquals("pay", file(render(values), "cairn-jobs").path("pool").asText());
  }

  @Test
  void theIngressFollowsTheRecipeForNginx() throws Exception {
    String nginx = "nginx.ingress.kubernetes.io/";
    Map<String, JsonNode> objects =
        render(
            """
            ingress:
              enabled: true
              host: ops.example
              path: /cairn/
              annotations: {nginx.ingress.kubernetes.io/proxy-connect-timeout: "9"}
            """);

    JsonNode ingress = objects.get("Ingress cairn-admin");
    JsonNode annotations = ingress.at("/metadata/annotations");
    String recipe = Files.readString(MANUAL.resolveSibling("security.md"));
    String size = annotations.path(nginx + "proxy-body-size").asText();
    String seconds = annotations.path(nginx + "proxy-read-timeout").asText();
    assertTrue(recipe.contains("client_max_body_size " + size + ";"), size);
    assertTrue(recipe.contains("proxy_read_timeout " + seconds + "s;"), seconds);
    assertEquals("HTTPS", annotations.path(nginx + "backend-protocol").asText());
    assertEquals("9", annotations.path(nginx + "proxy-connect-timeout").asText());
    assertEquals("/cairn", ingress.findValue("path").asText());
    String config =
        objects.get("ConfigMap cairn-coordinator").at("/data/coordinator.yaml").asText();
    assertEquals("/cairn", yaml(config).path("pathPrefix").asText());
  }

  /** Returns the only file in a ConfigMap. */
  private static JsonNode file(Map<String, JsonNode> objects, String name) {
    return yaml(objects.get("ConfigMap " + name).path("data").elements().next().asText());
  }

  private static boolean selects(JsonNode object, JsonNode statefulSet) {
    JsonNode spec = object.path("spec");
    JsonNode selector = spec.path(spec.has("podSelector") ? "podSelector" : "selector");
    JsonNode wanted = selector.has("matchLabels") ? selector.get("matchLabels") : selector;
    return !wanted.isEmpty()
        && statefulSet
            .at("/spec/template/metadata/labels")
            .properties()
            .containsAll(wanted.properties());
  }
}
