package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.Signal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the command of the Helm chart's hook while an agent is missing, and while a jar is. */
@Tag("full")
class JobListIT {
  @TempDir Path directory;

  private static CliResult hook(NumbersCluster run, Path file) {
    return CliResult.at(
        run.processes(),
        List.of(
            "job",
            "apply",
            "--file=" + file.getParent(),
            "--prune",
            "--await-agents=1",
            "--expect-agents=2"));
  }

  private static long interval(NumbersCluster run) throws InterruptedException {
    return run.job().client().settings(1).numbers().get("intervalMillis");
  }

  @Test
  void neitherAMissingAgentNorAJarThatIsGoneBlocksTheChangeOfAJob() throws Exception {
    HttpServer empty =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    empty.start();
    try (NumbersCluster run =
        new NumbersCluster(NumbersCluster.plan("list"), new Pods(), directory)) {
      LocalCluster cluster = run.processes();
      run.startJob();
      cluster.signal("a2", Signal.STOP);
      Pods.awaitAlarm(
          cluster, "agent-lost a2: .*'kubectl describe pod a2'.*delete the pod if it hangs.*");
      CliResult changed = hook(run, run.jobFile("jar: ../job.jar", 0, "intervalMillis: 400"));
      assertEquals(0, changed.exit(), changed::toString);
      assertEquals(400, interval(run));
      cluster.signal("a2", Signal.CONT);

      Path file = run.jobFile("jar: ../job.jar", 1, "intervalMillis: 500");
      Files.writeString(
          file.resolveSibling("absent.yaml"),
          "{name: absent, class: a.Job, jar: 'http://127.0.0.1:%d/job.jar', sha256: '%s'}"
              .formatted(empty.getAddress().getPort(), "a".repeat(64)));
      CliResult partly = hook(run, file);
      assertEquals(1, partly.exit(), partly::toString);
      assertTrue(
          partly
              .err()
              .replaceAll("\\s+", " ")
              .matches(
                  ".*absent: .*HTTP status 404; put the jar there again, or correct its URL.*"),
          partly::toString);
      assertTrue(partly.out().contains("numbers: upgrade"), partly::toString);
      assertEquals(500, interval(run));
      run.assertExact();
    } finally {
      empty.stop(0);
    }
  }
}
