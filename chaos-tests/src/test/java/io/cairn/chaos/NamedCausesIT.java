package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.chaos.faults.Shell;
import io.cairn.chaos.faults.disk.SmallDisk;
import io.cairn.cli.CairnMain;
import io.cairn.cli.demo.JobJar;
import io.cairn.cli.wanted.JobSubmission;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.localcluster.Surroundings.Address;
import io.cairn.process.HostPort;
import io.cairn.process.Supervisor;
import io.cairn.servers.MemoryS3.Fault;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Faults of the platform around a cluster. Each alarm must name the cause and give advice that
 * works with pods, and the output must be exact when that advice has been followed.
 */
@Tag("full")
class NamedCausesIT {
  private static final String HOSTS = "127.0.0.1 coordinator.test\n";

  @TempDir Path directory;

  @Test
  void aFullDiskOfAnAgentIsNotBlamedOnTheStoreButARevokedKeyIs() throws Exception {
    Optional<String> missing = SmallDisk.missing();
    assumeTrue(missing.isEmpty(), "skipped: " + missing.orElse(""));
    try (SmallDisk disk = SmallDisk.create(directory.resolve("disk"), 256);
        ClusterOnS3 cluster =
            ClusterOnS3.start(
                "agent-disk",
                new Pods() {
                  @Override
                  public Path dataDir(String id, Path usual) {
                    return id.equals("a1") ? disk.path().resolve("data") : usual;
                  }
                })) {
      LocalCluster processes = cluster.processes();
      JobHandle job =
          cluster.run(
              JobJar.of(PaddedNumbers.class, directory),
              JobSubmission.Policy.every(500).with("maxRestarts", 100).with("restartDoublings", 1));
      job.awaitCompletedCount(2);

      long unused = disk.fill();
      List<String> alarms =
          Pods.awaitAlarm(
              processes,
              ".* numbers: .*; the disk of agent a1 is full; make room in its dataDir.*");
      assertFalse(alarms.toString().contains("store"), alarms::toString);
      disk.free();
      job.awaitNextCheckpoint();

      cluster.s3().faults(request -> Fault.refusal(403, "InvalidAccessKeyId"));
      Pods.awaitAlarm(
          processes,
          "store c1: .*credentials are revoked.*; issue a new key.* 'kubectl rollout restart'.*");
      cluster.s3().faults(request -> Fault.NONE);
      job.awaitNextCheckpoint();
      cluster.assertExact(job);
    }
  }

  /** The coordinators know each other by a name, which Java looks up in a file. */
  private static final class Named extends Pods {
    private final Path hosts;

    Named(Path hosts) {
      this.hosts = hosts;
    }

    @Override
    public List<Address> ofCoordinator(String id) throws IOException {
      return super.ofCoordinator(id).stream()
          .map(at -> new Address(at.bind(), new HostPort("coordinator.test", at.bind().port())))
          .toList();
    }

    @Override
    public Map<String, String> environment(String id) {
      Map<String, String> variables = new HashMap<>(super.environment(id));
      variables.put("JDK_JAVA_OPTIONS", "-Djdk.net.hosts.file=" + hosts);
      return variables;
    }
  }

  @Test
  void coordinatorsWhoseNamesDoNotResolveAreNotTakenForHangingOnes() throws Exception {
    Path hosts = Files.writeString(directory.resolve("hosts"), HOSTS);
    try (NumbersCluster run =
        new NumbersCluster(NumbersCluster.plan("dns"), new Named(hosts), directory)) {
      run.startJob();
      Files.writeString(hosts, "");
      assertNamesFail(run, "is not known here");
      Files.writeString(hosts, HOSTS);
      Pods.awaitNoAlarm(run.processes());

      // Opening a pipe that has no writer blocks, as a look-up does if the DNS server is silent.
      Path pipe = directory.resolve("pipe");
      Shell.run("mkfifo", pipe.toString());
      Files.move(
          Files.createLink(directory.resolve("next"), pipe), hosts, StandardCopyOption.ATOMIC_MOVE);
      assertNamesFail(run, "the DNS is silent");
      Files.move(
          Files.writeString(directory.resolve("next"), HOSTS),
          hosts,
          StandardCopyOption.ATOMIC_MOVE);
      new RandomAccessFile(pipe.toFile(), "rw").close();
      Pods.awaitNoAlarm(run.processes());
      assertEquals(0, run.job().info().restarts());
      run.assertExact();
    }
  }

  private static void assertNamesFail(NumbersCluster run, String evidence) {
    String advice = "check the cluster's DNS, and that the pod exists; it may be healthy";
    List<String> alarms =
        Pods.awaitAlarm(
            run.processes(),
            "coordinator c.: its name does not resolve; a majority still decides; .*"
                + evidence
                + ".*; "
                + advice);
    assertTrue(alarms.stream().allMatch(alarm -> alarm.endsWith(advice)), alarms::toString);
    run.output().awaitMore(JobHandle.BOUND);
  }

  @Test
  void anAuthorityWithANewKeyIsNamedInALogThatIsAllJson() throws Exception {
    try (NumbersCluster run =
        new NumbersCluster(NumbersCluster.plan("authority").withTls(), new Pods(), directory)) {
      LocalCluster cluster = run.processes();
      run.startJob();
      Path renewed = directory.resolve("renewed");
      assertEquals(0, CairnMain.commandLine().execute("tls", "init", renewed.toString()));
      cluster.kill("c3");
      String yaml =
          Files.readString(cluster.config("c3"))
                  .replaceFirst(
                      "(?m)^  certificate: .*$", "  certificate: " + directory.resolve("tls.crt"))
                  .replaceFirst("(?m)^  key: .*$", "  key: " + directory.resolve("tls.key"))
              + """
              log: {format: json}
              certificates:
                authorityCertificate: %1$s/authorities.pem
                authorityKey: %1$s/authority.key
              """
                  .formatted(renewed);
      try (LoneProcess pod =
          LoneProcess.start(
              "coordinator", "c3", yaml, directory, Map.of(Supervisor.VARIABLE, "kubernetes"))) {
        Pods.awaitAlarm(
            cluster,
            "coordinator c3: does not answer.*; 'kubectl describe pod c3' and 'kubectl logs"
                + " c3' say why; docs.*");
        awaitLine(
            pod,
            "is not signed by any of the authorities .*if the authority has got a new key,"
                + " add its certificate to that file");
        Files.write(
            cluster.tls().orElseThrow().authorities(),
            Files.readAllBytes(renewed.resolve("authorities.pem")),
            StandardOpenOption.APPEND);
        awaitLine(pod, "ready id=c3");
        Pods.awaitNoAlarm(cluster);
        for (String line : pod.log()) {
          assertEquals("c3", new ObjectMapper().readTree(line).path("node").asText(), line);
        }
        run.assertExact();
      }
    }
  }

  private static void awaitLine(LoneProcess process, String pattern) {
    var unused =
        Await.value(
            JobHandle.BOUND,
            process::log,
            lines -> lines.stream().anyMatch(line -> line.matches(".*" + pattern + ".*")),
            pattern);
  }
}
