package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.process.security.Token;
import io.cairn.process.tls.CertificateAuthority;
import io.cairn.process.tls.CertificateAuthority.Issued;
import io.cairn.process.tls.CertificateAuthority.Validity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What Helm's upgrades, rollbacks and timeouts do to the chart's objects. The pods select a node
 * that does not exist, so these tests need no image.
 */
@Tag("kubernetes")
class HelmReleaseIT {
  private static final String UPGRADE = "helm upgrade cairn deploy/helm --reuse-values";

  @TempDir Path directory;
  private KubernetesNode node;
  private String namespace;

  @BeforeEach
  void prepare() throws Exception {
    node = new KubernetesNode(directory);
    namespace = "release-" + Long.toHexString(System.nanoTime());
    Files.createSymbolicLink(directory.resolve("deploy"), Path.of("../deploy").toAbsolutePath());
    Files.writeString(
        directory.resolve("values.yaml"),
        """
        store: file:///nowhere
        coordinator: &nowhere {nodeSelector: {node: none}, storageClass: none}
        agent: *nowhere
        commands: {nodeSelector: {node: none}}
        """);
    node.type("kubectl create namespace " + namespace);
  }

  @AfterEach
  void remove() throws Exception {
    type("helm uninstall cairn --ignore-not-found; kubectl delete --wait=false ns " + namespace);
  }

  private String inNamespace(String script) {
    return "kubectl() { command kubectl -n %s \"$@\"; }\n".formatted(namespace)
        + "helm() { command helm -n %s \"$@\"; }\n".formatted(namespace)
        + script;
  }

  private String type(String script) throws Exception {
    return node.type(inNamespace(script));
  }

  private void install(String values) throws Exception {
    type("helm install cairn deploy/helm -f values.yaml --set " + values);
  }

  private String agentsAfter(String options) throws Exception {
    type(UPGRADE + " --no-hooks " + options);
    return type("kubectl get statefulset cairn-agent -o 'jsonpath={.spec.replicas}'").strip();
  }

  private String secret(String name, String key) throws Exception {
    return type("kubectl get secret %s -o 'jsonpath={.data.%s}' | base64 -d".formatted(name, key));
  }

  @Test
  void onlyANewValueChangesTheNumberOfAgents() throws Exception {
    install("agent.replicas=4");
    assertEquals("5", agentsAfter("--set agent.replicas=5"));
    type("kubectl scale statefulset cairn-agent --replicas=6");
    assertEquals("6", agentsAfter("--set agent.slots=6"));
    assertEquals("6", agentsAfter("--set agent.autoscaled=true"));
    type("kubectl scale statefulset cairn-agent --replicas=3");
    assertEquals("3", agentsAfter("--set agent.slots=7"));
  }

  @Test
  void aReleaseThatWasAlwaysAutoscaledKeepsItsAgentsInARollback() throws Exception {
    install("agent.autoscaled=true");
    type("kubectl scale statefulset cairn-agent --replicas=3");
    assertEquals("3", agentsAfter("--set agent.slots=6"));
    type("helm rollback cairn 1 --no-hooks");
    assertEquals("3", agentsAfter(""));
  }

  @Test
  void noRollbackBringsBackATokenThatWasReplacedAsTheManualSays() throws Exception {
    install("agent.slots=6");
    String old = Token.hash(secret("cairn-tokens", "admin").strip());
    assertTrue(secret("cairn-tokens", "tokens").contains(old));
    assertFalse(type(UPGRADE + " --no-hooks").contains("has revoked a token"));

    String said = type(KubernetesIT.commandsUnder("Replace a token"));

    assertTrue(said.contains("has revoked a token"), said);
    assertFalse(node.attempt(inNamespace("helm rollback cairn 1 --no-hooks")).succeeded());
    assertFalse(node.attempt(inNamespace("helm rollback cairn --no-hooks")).succeeded());
    String tokens = secret("cairn-tokens", "tokens");
    assertEquals(
        List.of("# revoked sha256:" + old),
        tokens.lines().filter(line -> line.contains(old)).toList());
    assertFalse(type(UPGRADE + " --no-hooks").contains("has revoked a token"));
    assertEquals(tokens, secret("cairn-tokens", "tokens"));
    assertTrue(tokens.contains(Token.hash(secret("cairn-tokens", "admin").strip())));
  }

  /** Each wait for a rollout is replaced by a copy of what the new pods would mount. */
  @Test
  void bothAuthoritiesAreTrustedWhileTheKeyIsReplaced() throws Exception {
    install("agent.slots=6");
    String old = secret("cairn-authority", "tls\\.crt").strip();
    Instant now = Instant.now();
    Issued made =
        CertificateAuthority.create("new", new Validity(now, now.plusSeconds(3600))).self();
    Path files = Files.createDirectory(directory.resolve("new"));
    Files.writeString(files.resolve("authorities.pem"), made.certificatePem());
    Files.writeString(files.resolve("authority.key"), made.keyPem());
    String trust = "kubectl get configmap cairn-trust -o 'jsonpath={.data.ca\\.crt}'";

    type(
        "n=0; mounted() { n=$((n + 1)); %s >trust-$n; }\n".formatted(trust)
            + KubernetesIT.commandsUnder("Replace the authority")
                .replace("cairn tls init new\n", "")
                // No pod runs, and kubectl refuses a second restart within the same second.
                .replace("kubectl rollout restart", "true")
                .replace("kubectl rollout status", "mounted"));

    String fresh = made.certificatePem().strip();
    assertNotEquals(old, fresh);
    for (int rollout = 1; rollout <= 3; rollout++) {
      String trusted = Files.readString(directory.resolve("trust-" + rollout));
      assertTrue(trusted.contains(old) && trusted.contains(fresh), trusted);
    }
    assertEquals(fresh, type(trust).strip());
    assertEquals(made.keyPem().strip(), secret("cairn-authority", "tls\\.key").strip());
  }

  @Test
  void theHookEndsWhenHelmGivesUp() throws Exception {
    install("agent.slots=6");
    assertFalse(node.attempt(inNamespace(UPGRADE + " --timeout 3s")).succeeded());
    assertTrue(type("helm history cairn").contains("post-upgrade hooks failed"));
    assertEquals("", type("kubectl get jobs -o name").strip());
    node.await(inNamespace("test -z \"$(kubectl get pods -l app=cairn-command -o name)\""));
  }
}
