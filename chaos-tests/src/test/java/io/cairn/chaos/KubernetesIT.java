package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.ClusterInfo;
import io.cairn.admin.answer.HealthInfo;
import io.cairn.admin.answer.JobInfo;
import io.cairn.admin.answer.Listing;
import io.cairn.cli.demo.JobJar;
import io.cairn.localcluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The Helm chart on a real Kubernetes. One job runs through all steps, with a checkpoint each
 * second, and its output must be exact at the end. The steps build on each other.
 *
 * <p>Each step checks how often the job has restarted for a failure. It prints the longest pause in
 * the output, which is not asserted because it depends on the machine.
 */
@Tag("kubernetes")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesIT {
  private static final String UPGRADE =
      "helm upgrade cairn deploy/helm -f deploy/helm/one-node.yaml -f ../numbers.yaml";
  private static final String COORDINATOR = "cairn-coordinator-";
  private static final String AGENT = "cairn-agent-";

  @TempDir static Path directory;

  private final List<String> table = new ArrayList<>();
  private KubernetesNode node;
  private NumbersOutput output;

  private interface Action {
    void run() throws Exception;
  }

  /** Returns the first block of shell commands under a heading of the manual. */
  static String commandsUnder(String heading) throws IOException {
    String page = Files.readString(Path.of("../docs/kubernetes.md"));
    int begin = page.indexOf("```sh\n", page.indexOf("# " + heading + "\n")) + "```sh\n".length();
    return page.substring(begin, page.indexOf("```", begin));
  }

  @AfterEach
  void collectLogs() throws IOException, InterruptedException {
    if (node != null) {
      node.collectLogs();
    }
  }

  @Test
  @Order(1)
  void fourCommandsOfTheManualLeadFromTheArchiveToARunningJob() throws Exception {
    node = new KubernetesNode(directory);
    node.type(
        "cp " + Path.of("../build/distribution/target").toAbsolutePath() + "/cairn-*.tar.gz .");
    String commands = commandsUnder("Try it on one node");
    assertTrue(commands.lines().count() <= 4, commands);
    node.type("kubectl label namespace default pod-security.kubernetes.io/enforce=restricted");

    System.out.println(node.type(commands));

    node.changeTo(Path.of(node.type("cd cairn-*/ && pwd").strip()));
    node.type(commandsUnder("Open the dashboard").replaceFirst("(?m)^kubectl port-forward.*", ""));
    assertEquals("RUNNING", job("flights").state());
    System.out.println(node.type("kubectl exec cairn-coordinator-0 -- cairn status"));
  }

  @Test
  @Order(2)
  void aJobOnTheListIsStartedAndOneThatIsTakenOffStopsWithASavepoint() throws Exception {
    Path image = Files.createDirectories(directory.resolve("image"));
    var unused = JobJar.withLibraries(image.resolve("job.jar"), PacedNumbers.class);
    Files.writeString(image.resolve("Dockerfile"), "FROM cairn-base\nCOPY job.jar /app/\n");
    node.type(
        "docker build -q -t cairn-numbers:1 ../image; docker save"
            + " cairn-numbers:1 | ctr -n k8s.io images import -");
    Files.writeString(
        directory.resolve("numbers.yaml"),
        """
        backup: {target: "file:///shared/backups"}
        jobs:
          flights: null
          numbers:
            image: cairn-numbers:1
            jar: /app/job.jar
            class: io.cairn.chaos.PacedNumbers
            arguments: {output: "file:///shared/numbers", schedule: "file:///shared/schedule"}
            settings: {intervalMillis: 1000}
        """);
    output = new NumbersOutput(node.volume("cairn-shared"));
    output.arrive(100);

    node.type(UPGRADE);

    assertEquals("FINISHED", job("flights").state());
    assertEquals(
        1, node.get("jobs/flights/savepoints", Listing.Savepoints.class).savepoints().size());
    output.awaitMore(KubernetesNode.BOUND);
  }

  private void step(String name, int mostRestarts, Action action) throws Exception {
    long before = job("numbers").restarts();
    Instant begun = Instant.now();
    action.run();
    node.awaitRolledOut();
    output.awaitMore(KubernetesNode.BOUND);
    JobInfo job = job("numbers");
    long counted = job.restarts() - before;
    table.add(
        "%-46s %d restarts, longest pause %5.1f s"
            .formatted(name, counted, output.longestPauseSince(begun).toMillis() / 1e3));
    System.out.println(table.get(table.size() - 1));
    assertTrue(counted <= mostRestarts, () -> job.reason() + "\n" + node.described());
  }

  private JobInfo job(String name) throws Exception {
    return node.get("jobs/" + name, JobInfo.class);
  }

  private String leader() throws Exception {
    return node.get("cluster", ClusterInfo.class).leaderId();
  }

  private void replace(String pod, String script) throws Exception {
    String uid = node.uid(pod);
    node.type(script.replace("POD", pod));
    node.awaitReplaced(pod, uid);
  }

  @Test
  @Order(3)
  void theLeadersPodIsDeleted() throws Exception {
    step("leader's pod deleted", 0, () -> replace(leader(), "kubectl delete pod POD"));
    step(
        "leader's pod deleted by force",
        0,
        () -> replace(leader(), "kubectl delete pod POD --force --grace-period=0"));
  }

  @Test
  @Order(4)
  void anUpgradeReplacesEveryPodAndKeepsTheAuthorityAndTheTokens() throws Exception {
    String secrets =
        "kubectl get secret cairn-authority cairn-tokens -o"
            + " 'jsonpath={.items[*].data}' | sha256sum";
    String before = node.type(secrets);
    Set<String> pods = uids();
    Files.writeString(
        directory.resolve("numbers.yaml"),
        "coordinator: {config: {orphanSweepSeconds: 900}}\nagent: {slots: 6}\n",
        StandardOpenOption.APPEND);

    step("helm upgrade that replaces every pod", 0, () -> node.type(UPGRADE));

    assertTrue(Collections.disjoint(pods, uids()));
    assertEquals(before, node.type(secrets));
  }

  /** The later tests of this release then run on the slim image. */
  @Test
  @Order(5)
  void theClusterMovesToTheSlimImage() throws Exception {
    Path archives = Path.of("../build/distribution/target/slim").toAbsolutePath();
    node.type(
        "mkdir ../slim; cd ../slim; tar xzf %s/cairn-*.tar.gz; cd cairn-*/; deploy/docker/build"
            .formatted(archives));
    node.type("docker save cairn:slim | ctr -n k8s.io images import -");
    Files.writeString(
        directory.resolve("numbers.yaml"), "image: {tag: slim}\n", StandardOpenOption.APPEND);

    step("helm upgrade to the slim image", 0, () -> node.type(UPGRADE));

    for (String pod : List.of(COORDINATOR + 0, AGENT + 0)) {
      String size = node.type("kubectl exec " + pod + " -- du -sb /opt/cairn");
      System.out.print(size);
      assertTrue(Long.parseLong(size.split("\\s", 2)[0]) <= 150_000_000, size);
    }
  }

  private Set<String> uids() throws Exception {
    String selected = "kubectl get pods -l 'app in (cairn-coordinator,cairn-agent)'";
    return Set.of(node.type(selected + " -o 'jsonpath={.items[*].metadata.uid}'").split(" ", -1));
  }

  private String busyAgent() throws Exception {
    return job("numbers").placement().get(0).agent();
  }

  private void evict(String pod) throws Exception {
    replace(
        pod,
        "echo '{\"apiVersion\":\"policy/v1\","
            + "\"kind\":\"Eviction\",\"metadata\":{\"name\":\"POD\"}}'"
            + " | kubectl create --raw /api/v1/namespaces/default/pods/POD/eviction -f -");
  }

  @Test
  @Order(6)
  void anAgentIsEvictedAndTheAgentsAreScaled() throws Exception {
    step("an agent evicted", 0, () -> evict(busyAgent()));
    step(
        "agents scaled from 2 to 3 to 2",
        0,
        () -> {
          node.type("kubectl scale statefulset cairn-agent --replicas=3");
          node.awaitRolledOut();
          evict(busyAgent()); // This moves tasks to the new agent.
          node.awaitRolledOut();
          assertTrue(job("numbers").placement().toString().contains(AGENT + 2));
          node.type("kubectl scale statefulset cairn-agent --replicas=2");
          node.type("kubectl wait --for=delete --timeout=2m pod/" + AGENT + 2);
        });
    String alarms = node.get("health", HealthInfo.class).alarms().toString();
    assertFalse(alarms.contains(AGENT), alarms);
  }

  @Test
  @Order(7)
  void anAgentsTokenIsGoodForItsOwnPodAndOnlyWhileThatExists() throws Exception {
    String pod = AGENT + 0;
    assertEquals(
        "/identity/tls.key",
        node.type(
                "kubectl exec "
                    + pod
                    + " -- grep -rls 'PRIVATE KEY' /identity /join /trust /etc/cairn"
                    + " /var/run/ /var/lib/cairn --exclude-dir=data")
            .strip());
    node.type("kubectl exec " + pod + " -- cat /join/token >../pod.token");

    assertTrue(join(pod).contains("BEGIN CERTIFICATE"));
    assertTrue(join(AGENT + 1).contains("its token is bound to the pod " + pod));
    step("an agent's pod deleted", 0, () -> replace(pod, "kubectl delete pod POD"));
    Await.until(
        KubernetesNode.BOUND,
        () -> join(pod).contains("does not accept its token"),
        () -> "a refusal");
  }

  private String join(String agent) throws Exception {
    String key =
        "$(openssl ecparam -genkey -name prime256v1 | openssl pkey -pubout"
            + " -outform der | base64 -w0)";
    String body =
        ("{\\\"agent\\\":\\\"%s\\\","
                + "\\\"publicKey\\\":\\\"%s\\\",\\\"token\\\":\\\"$(cat ../pod.token)\\\"}")
            .formatted(agent, key);
    return node.attempt(
            node.curl("cairn-admin.default.svc.cluster.local", "/join -d \"" + body + "\""))
        .requireSuccess();
  }

  @Test
  @Order(8)
  void aCoordinatorsVolumeIsLostAndAllCertificatesAreRenewed() throws Exception {
    step(
        "the leader's volume lost",
        0,
        () -> {
          String pod = leader();
          replace(
              pod, commandsUnder("A coordinator's volume is lost").replace(COORDINATOR + 1, pod));
        });
    step(
        "certificates renewed",
        0,
        () -> {
          List<String> pods =
              List.of(COORDINATOR + 0, COORDINATOR + 1, COORDINATOR + 2, AGENT + 0, AGENT + 1);
          for (String pod : pods) {
            node.type("kubectl exec " + pod + " -- rm /identity/tls.crt");
          }
          pods.forEach(
              pod -> node.await("kubectl logs " + pod + " | grep 'certificates were reloaded'"));
        });
  }

  @Test
  @Order(9)
  void aRolloutWithAWrongImageOrSecretStopsAtTheFirstPod() throws Exception {
    node.type(
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=other -keyout"
            + " ../o.key -out ../o.crt 2>&1;"
            + " kubectl create secret tls other --cert ../o.crt --key ../o.key;"
            + " kubectl create configmap other --from-file=ca.crt=../o.crt");
    step(
        "rollout with a wrong image",
        0,
        () -> rollOut("image.tag=wrong", "kubectl get pod POD | grep -E 'ErrImage|ImagePull'"));
    step(
        "rollout with a wrong secret",
        0,
        () ->
            rollOut(
                "authority.existingSecret=other,authority.existingConfigMap=other",
                "kubectl logs POD | grep -E 'unable to find valid certification path'"));
  }

  /** Rolls out a wrong value, sees the first pods fail while the others stay, and corrects it. */
  private void rollOut(String wrong, String failing) throws Exception {
    Set<String> spared =
        Set.of(node.uid(COORDINATOR + 0), node.uid(COORDINATOR + 1), node.uid(AGENT + 0));
    node.type(UPGRADE + " --no-hooks --set " + wrong);
    node.await(failing.replace("POD", COORDINATOR + 2));
    node.await(failing.replace("POD", AGENT + 1));
    assertFalse(
        node.attempt("kubectl rollout status --timeout=20s statefulset/cairn-agent").succeeded());
    assertTrue(uids().containsAll(spared), node::described);
    node.type(UPGRADE + " --no-hooks");
  }

  @Test
  @Order(10)
  void allPodsAreDeletedAndComeBackByThemselves() throws Exception {
    step(
        "all pods deleted",
        1,
        () -> {
          node.type("kubectl delete pods -l 'app in (cairn-coordinator,cairn-agent)'");
          node.await("kubectl wait --for=condition=Ready pod/cairn-agent-0 pod/cairn-agent-1");
        });
  }

  @Test
  @Order(11)
  void aFlinkJarAndSqlAreInstalledChangedAndRolledBackByHelmAlone() throws Exception {
    ChartFlinkJobs jobs = new ChartFlinkJobs(node.volume("cairn-shared"));
    ChartFlinkJobs.writeImage(directory.resolve("flink"));
    node.type(
        "docker build -q -t flink:1 ../flink; docker save flink:1 | ctr -n k8s.io images import -");
    List<Integer> versions = List.of(1, 2, 1);
    for (int step = 0; step < versions.size(); step++) {
      // Version 2 of the jar has added an operator with state, which the way back drops.
      Files.writeString(
          directory.resolve("flink.yaml"), ChartFlinkJobs.values(versions.get(step), step == 2));
      node.type(UPGRADE + " --timeout 7m -f ../flink.yaml");
      jobs.awaitMoreOf(versions.get(step));
    }
    node.type(UPGRADE);
    assertEquals("FINISHED", job("tally").state());
    assertEquals("FINISHED", job("counts").state());
    table.add(jobs.assertExact() + " lines of Flink's jobs, all exact");
  }

  @Test
  @Order(12)
  void aBackupIsMadeAndTheOutputIsExact() throws Exception {
    node.type(
        "kubectl create job backup --from=cronjob/cairn-backup; kubectl wait"
            + " --for=condition=Complete --timeout=3m job/backup");
    assertTrue(node.type("kubectl logs job/backup").contains("numbers: file:"));

    Files.writeString(directory.resolve("none.yaml"), "jobs: {numbers: null}\n");
    node.type(UPGRADE + " -f ../none.yaml");

    assertEquals("FINISHED", job("numbers").state());
    table.add(output.assertExact() + " lines of output, all exact");
    System.out.println(String.join("\n", table));
    node.type("helm uninstall cairn");
  }

  @Test
  @Order(13)
  void aWrongFirstInstallIsCorrectedByAnUpgrade() throws Exception {
    String values = " deploy/helm -n second -f deploy/helm/one-node.yaml --set jobs.flights=null";
    node.type("helm install --create-namespace cairn" + values + " --set image.tag=wrong");
    node.await("kubectl -n second get pod cairn-coordinator-0 | grep -E 'ErrImage|ImagePull'");

    node.type("helm upgrade --timeout 7m cairn" + values);

    assertTrue(
        node.type("kubectl -n second exec cairn-coordinator-0 -- cairn agent list")
            .contains(AGENT + 0));
  }
}
