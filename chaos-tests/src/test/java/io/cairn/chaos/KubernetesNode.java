package io.cairn.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.Answers;
import io.cairn.localcluster.Await;
import io.cairn.process.launch.Finished;
import io.cairn.process.launch.Launch;
import io.cairn.process.launch.LogLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A user's shell in front of the Kubernetes that {@code .ci/kubernetes} has started. Commands run
 * in a directory that holds the release archive, and later in the unpacked archive.
 */
final class KubernetesNode {
  static final Duration BOUND = Duration.ofMinutes(8);

  private final Path node;
  private final String release;
  private Path directory;

  KubernetesNode(Path directory) {
    this(directory, "cairn");
  }

  /** Creates a shell for a Helm release of this name, in the default namespace. */
  KubernetesNode(Path directory, String release) {
    this.release = release;
    String named = System.getenv("CAIRN_KUBERNETES_NODE");
    assertNotNull(named, "run this test by .ci/kubernetes, which starts the node");
    this.node = Path.of(named);
    this.directory = directory;
  }

  void changeTo(Path other) {
    directory = other;
  }

  /** Runs a script, whether it succeeds or not. */
  Finished attempt(String script) throws IOException, InterruptedException {
    return Launch.of("bash", "-e", "-o", "pipefail", "-c", script)
        .in(directory)
        .runWithErrorsApart(BOUND);
  }

  /** Runs a script, which must succeed, and returns its standard output. */
  String type(String script) throws IOException, InterruptedException {
    long begun = System.nanoTime();
    Finished done = attempt(script);
    System.out.printf(
        "$ %s  # %d s%n", script.strip(), Duration.ofNanos(System.nanoTime() - begun).toSeconds());
    assertTrue(done.succeeded(), () -> done + "\n" + described());
    return done.output();
  }

  /** Repeats a script until it succeeds. */
  void await(String script) {
    Await.until(
        BOUND, () -> attempt("sleep 1; " + script).succeeded(), () -> script + "\n" + described());
  }

  /**
   * Waits until both StatefulSets have only pods of their newest revision, and all are available.
   */
  void awaitRolledOut() throws IOException, InterruptedException {
    type(
        "kubectl rollout status --timeout=7m statefulset/%1$s-coordinator statefulset/%1$s-agent"
            .formatted(release));
  }

  /** Waits until a pod of this name is ready that is not the given one. */
  void awaitReplaced(String pod, String oldUid) {
    await(
        "kubectl get pod %s -o 'jsonpath={.metadata.uid} {.status.containerStatuses[0].ready}'"
                .formatted(pod)
            + " | grep -v "
            + oldUid
            + " | grep true");
  }

  String uid(String pod) throws IOException, InterruptedException {
    return attempt("kubectl get pod " + pod + " -o 'jsonpath={.metadata.uid}'").requireSuccess();
  }

  /**
   * Returns a command line that sends an HTTPS request from the node, as the chart's notes allow.
   */
  String curl(String host, String arguments) {
    return "%s run %s curl -sS --max-time 20 --cacert ca.crt https://%s:7301%s"
        .formatted(Path.of("../.ci/kubernetes-node").toAbsolutePath(), node, host, arguments);
  }

  /** Reads from the API as an admin, through the Service's full name. It needs no JVM. */
  <R extends Record> R get(String path, Class<R> type) throws IOException, InterruptedException {
    String request = "/api/v1/" + path + " -f --retry 30 --retry-delay 1 --retry-all-errors";
    String token = " -H \"Authorization: Bearer $(cat admin.token)\"";
    return Answers.read(
        attempt(curl(release + "-admin.default.svc.cluster.local", request + token))
            .requireSuccess(),
        type);
  }

  /** Returns the directory in which a claim's volume is, seen from this machine. */
  Path volume(String claim) throws IOException, InterruptedException {
    String name = type("kubectl get pvc " + claim + " -o 'jsonpath={.spec.volumeName}'");
    return node.resolve("volumes").resolve(name);
  }

  /**
   * Collects the whole logs of all containers so far, so that they are kept if the running test
   * fails. These include containers that have restarted, and those of pods that were deleted.
   */
  void collectLogs() throws IOException, InterruptedException {
    // .ci/kubernetes links them there, as NAMESPACE_POD_UID/CONTAINER/RESTARTS.log.
    Path pods = node.resolve("all-pod-logs");
    String found = attempt("cd '" + pods + "'; find . -name '*.log' -printf '%P\\n'").output();
    for (String file : found.lines().sorted().toList()) {
      String name = file.replaceFirst("\\.log$", "").replace('/', '.');
      LogLinks.addText(name, new String(Files.readAllBytes(pods.resolve(file)), UTF_8));
    }
  }

  /** Describes the pods, for the message of a failure. */
  String described() {
    try {
      return attempt(
              "kubectl get pods -A -o wide; for pod in $(kubectl get pods -o name); do"
                  + " echo \"== $pod\"; kubectl logs --tail=25 \"$pod\" 2>&1 || true; done")
          .output();
    } catch (IOException e) {
      return e.toString();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return e.toString();
    }
  }
}
