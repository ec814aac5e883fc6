package io.cairn.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import io.cairn.agent.app.AgentConfig;
import io.cairn.coordinator.app.CoordinatorConfig;
import io.cairn.process.tls.CertificateAuthority;
import io.cairn.process.tls.CertificateAuthority.Issued;
import io.cairn.process.tls.CertificateAuthority.Validity;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** The manifests in deploy/kubernetes are what the API and the processes themselves understand. */
@Tag("slow")
class KubernetesFilesTest {
  private static final Path FILES = Path.of("../../deploy/kubernetes");

  private static final Map<String, Class<? extends KubernetesResource>> KINDS =
      Map.of(
          "v1 ConfigMap", ConfigMap.class,
          "v1 Service", Service.class,
          "v1 ServiceAccount", ServiceAccount.class,
          "rbac.authorization.k8s.io/v1 ClusterRoleBinding", ClusterRoleBinding.class,
          "networking.k8s.io/v1 NetworkPolicy", NetworkPolicy.class,
          "policy/v1 PodDisruptionBudget", PodDisruptionBudget.class,
          "apps/v1 StatefulSet", StatefulSet.class);

  /** The models keep what they do not know; here that is an error, as it is to the API server. */
  private static final ObjectMapper STRICT =
      new ObjectMapper()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .setAnnotationIntrospector(
              new JacksonAnnotationIntrospector() {
                private static final long serialVersionUID = 1L;

                @Override
                public Boolean hasAnySetter(Annotated any) {
                  return false;
                }
              });

  @TempDir private Path scratch;

  private static List<Object> read(String text) {
    List<Object> objects = new ArrayList<>();
    for (Object document : new Yaml().loadAll(text)) {
      Map<?, ?> map = (Map<?, ?>) document;
      String kind = map.get("apiVersion") + " " + map.get("kind");
      assertTrue(KINDS.containsKey(kind), kind);
      objects.add(STRICT.convertValue(map, KINDS.get(kind)));
    }
    return objects;
  }

  private static StatefulSet set(String file) throws IOException {
    return read(Files.readString(FILES.resolve(file), UTF_8)).stream()
        .filter(StatefulSet.class::isInstance)
        .map(StatefulSet.class::cast)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void kubectlBuildsWhatTheApiKnows() throws Exception {
    String built = Tool.named("kubectl").run(FILES, "kustomize", ".");
    List<Object> objects = read(built);
    assertEquals(15, objects.size(), built);
    assertTrue(built.contains("image: registry.example/cairn:"), built);
  }

  @Test
  void aCoordinatorUnderstandsItsFileInEachPod() throws IOException {
    StatefulSet set = set("coordinators.yaml");
    assertEquals("coordinator", set.getSpec().getServiceName());
    for (int i = 0; i < set.getSpec().getReplicas(); i++) {
      Path file = fileIn("coordinator", set.getMetadata().getName() + "-" + i);
      CoordinatorConfig config = CoordinatorConfig.read(file);
      assertEquals(set.getSpec().getReplicas(), config.replication().membership().members().size());
      assertTrue(config.tls().isPresent());
    }
    assertArguments(set, "coordinator");
  }

  @Test
  void anAgentUnderstandsItsFileInEachPod() throws IOException {
    StatefulSet set = set("agents.yaml");
    String pod = set.getMetadata().getName() + "-1";
    AgentConfig config = AgentConfig.read(fileIn("agent", pod));
    assertEquals(pod + "." + set.getSpec().getServiceName(), config.advertisedHost());
    assertArguments(set, "agent");
  }

  private static void assertArguments(StatefulSet set, String kind) {
    Container container = set.getSpec().getTemplate().getSpec().getContainers().get(0);
    assertEquals(List.of(kind, "--config", "/etc/cairn/" + kind + ".yaml"), container.getArgs());
    assertEquals("POD", container.getEnv().get(0).getName());
  }

  @Test
  void noAgentMountsASecret() throws IOException {
    for (var volume : set("agents.yaml").getSpec().getTemplate().getSpec().getVolumes()) {
      assertNull(volume.getSecret(), volume::getName);
      if (volume.getProjected() != null) {
        volume.getProjected().getSources().forEach(source -> assertNull(source.getSecret()));
      }
    }
  }

  /** Returns the configuration file as the pod has it, with the files that it names. */
  private Path fileIn(String kind, String pod) throws IOException {
    Instant now = Instant.now();
    Validity validity = new Validity(now.minusSeconds(60), now.plusSeconds(3600));
    Issued authority = CertificateAuthority.create("test", validity).self();
    Files.writeString(scratch.resolve("ca.crt"), authority.certificatePem());
    Files.writeString(scratch.resolve("tls.crt"), authority.certificatePem());
    Files.writeString(scratch.resolve("tls.key"), authority.keyPem());
    Files.writeString(scratch.resolve("tokens"), "");
    String text =
        read(Files.readString(FILES.resolve(kind + "s.yaml"), UTF_8)).stream()
            .filter(ConfigMap.class::isInstance)
            .map(map -> ((ConfigMap) map).getData().get(kind + ".yaml"))
            .filter(Objects::nonNull)
            .findFirst()
            .orElseThrow();
    assertTrue(text.contains("id: ${POD}\n"), text);
    return Files.writeString(
        scratch.resolve(kind + ".yaml"),
        text.replace("${POD}", pod)
            .replace("${ZONE}", "node-1")
            .replaceAll(" /(authority|trust|tokens)/", " " + scratch + "/"),
        UTF_8);
  }
}
