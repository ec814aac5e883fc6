package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.JobInfo;
import io.cairn.cli.demo.JobJar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two pools of the Helm chart on a real Kubernetes, of which one runs out of heap. */
@Tag("kubernetes")
class KubernetesPoolsIT {
  private static final String RELEASE =
      " teams deploy/helm -f deploy/helm/one-node.yaml -f values.yaml --timeout 7m";
  private static final String VALUES =
      """
      agent: {replicas: 0}
      pools:
        steady: {}
        leaky:
          replicas: 1
          image: cairn-teams:1
          javaOptions: -Xmx160m -XX:TieredStopAtLevel=1
          secrets: [leak]
          serviceAccount: careless
      jobs:
        flights: null
        numbers:
          pool: steady
          image: cairn-teams:1
          jar: /app/jobs.jar
          class: io.cairn.chaos.PacedNumbers
          arguments: {output: "file:///shared/numbers", schedule: "file:///shared/schedule"}
          settings: {intervalMillis: 1000}
        hoard:
          pool: leaky
          image: cairn-teams:1
          jar: /app/jobs.jar
          class: io.cairn.chaos.HeapHoard
          arguments: {output: "file:///shared/hoard"}
      """;

  @TempDir Path directory;
  private KubernetesNode node;

  @BeforeEach
  void buildImages() throws Exception {
    node = new KubernetesNode(directory, "teams");
    Path deploy = Path.of("../deploy").toRealPath();
    Files.createSymbolicLink(directory.resolve("deploy"), deploy);
    Files.writeString(directory.resolve("values.yaml"), VALUES);
    Path image = Files.createDirectories(directory.resolve("image"));
    var unused = JobJar.withLibraries(image.resolve("jobs.jar"), PacedNumbers.class);
    Files.writeString(image.resolve("Dockerfile"), "FROM cairn\nCOPY *.jar /app/\n");
    node.type(deploy + "/docker/build");
    node.type("docker build -q -t cairn-teams:1 image");
    node.type("docker save cairn cairn-teams:1 | ctr -n k8s.io images import -");
  }

  @AfterEach
  void uninstall() throws Exception {
    node.collectLogs();
    node.type("helm uninstall teams --ignore-not-found");
  }

  @Test
  void aJobThatLeaksItsHeapCausesNoRestartInAnotherPool() throws Exception {
    node.type("kubectl create secret generic leak --from-literal=LEAK_WHEN=/shared/leak");
    node.type("kubectl create serviceaccount careless");
    node.type("helm install --no-hooks" + RELEASE);
    node.type("kubectl rollout status --timeout=7m statefulset/teams-pool-{steady,leaky}");
    node.type(
        KubernetesIT.commandsUnder("Open the dashboard")
            .replaceFirst("(?m)^kubectl port-forward.*", "")
            .replace("cairn-", "teams-"));
    NumbersOutput output = new NumbersOutput(node.volume("teams-shared"));
    output.arrive(100);
    node.type("helm upgrade" + RELEASE);
    output.awaitMore(KubernetesNode.BOUND);
    assertEquals(Set.of("teams-pool-steady-0", "teams-pool-steady-1"), agentsOf("numbers"));
    assertEquals(Set.of("teams-pool-leaky-0"), agentsOf("hoard"));
    JobInfo before = job("numbers");
    Instant begun = Instant.now();

    Files.createFile(output.directory().resolve("leak"));
    node.await(
        "kubectl logs --previous teams-pool-leaky-0 | grep -iE 'OutOfMemoryError|heap.*exhausted'");
    node.await(restartCounts("leaky") + " | grep -vx '[01]'");
    output.awaitMore(KubernetesNode.BOUND);

    JobInfo after = job("numbers");
    assertEquals(before.restarts(), after.restarts(), after::reason);
    assertEquals(before.attempt(), after.attempt(), after::reason);
    assertEquals("0 0", node.type(restartCounts("steady")).strip());
    JobInfo hoard = job("hoard");
    assertTrue(hoard.restarts() > 0, hoard::toString);
    System.out.printf(
        "hoard: %d restarts; numbers: %d restarts, longest pause %d ms%n",
        hoard.restarts(), after.restarts(), output.longestPauseSince(begun).toMillis());

    node.type("kubectl exec teams-coordinator-0 -- cairn job cancel hoard --yes");
    node.type("helm upgrade" + RELEASE + " --set jobs.numbers=null,jobs.hoard=null");
    assertEquals("FINISHED", job("numbers").state());
    System.out.println(output.assertExact() + " lines of output, all exact");
  }

  private static String restartCounts(String pool) {
    return "kubectl get pods -l cairn/pool="
        + pool
        + " -o 'jsonpath={.items[*].status.containerStatuses[0].restartCount}'";
  }

  private JobInfo job(String name) throws Exception {
    return node.get("jobs/" + name, JobInfo.class);
  }

  private Set<String> agentsOf(String job) throws Exception {
    return job(job).placement().stream().map(task -> task.agent()).collect(Collectors.toSet());
  }
}
