package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.JobHandle;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.launch.Finished;
import io.cairn.process.launch.Jvm;
import io.cairn.process.launch.Launch;
import io.cairn.process.security.SharedSecret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedThread;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Keeps blocking calls off the essential threads. The JVM's flight recorder notes each read, write
 * and sync of a file or a pipe, and each sleep, while real processes run a job, take commands and
 * Raft snapshots, reload a secret, and change their leader. If this test names a call, move it to a
 * queue or to a worker thread.
 */
@Tag("slow")
class EssentialThreadsIT {
  /** The names of the essential threads, as regular expressions. */
  private static final List<String> ESSENTIAL =
      List.of(
          "JRaft-FSMCaller-.*",
          "c.-answers",
          "c.-appender",
          "leader-loop",
          "sessions",
          "framed-server-.*",
          "admin-route",
          "admin-[0-9].*",
          "agent",
          "heartbeat",
          "framed-client-.*");

  /** These threads must be seen at their files, or the recording proves nothing. */
  private static final List<String> WRITERS =
      List.of("log", "audit", "c.-history", "a.-history", "c.-snapshot", "security-file");

  /** A process has nothing to serve before these methods have returned. */
  private static final List<String> EXEMPT =
      List.of("KnownCluster.joined", "LogStateMachine.onSnapshotLoad");

  private static final String EVENT =
      """
      <event name="jdk.NAME"><setting name="enabled">true</setting>
      <setting name="stackTrace">true</setting><setting name="threshold">0 ms</setting></event>
      """;

  @TempDir Path directory;
  private final Set<String> started = new TreeSet<>();
  private final Set<String> blocking = new TreeSet<>();
  private final Set<String> violations = new TreeSet<>();

  private final class Recorded extends Unhurried {
    @Override
    public String patience() {
      return super.patience().replace("raft: {", "raft: {snapshotIntervalSeconds: 2, ");
    }

    @Override
    public String settings() {
      return "security: {agentSecret: \"" + directory.resolve("secret") + "\"}\n";
    }

    @Override
    public Map<String, String> environment(String id) {
      String option = "-XX:StartFlightRecording=settings=" + directory.resolve("calls.jfc");
      return Map.of("JDK_JAVA_OPTIONS", option);
    }
  }

  @Test
  void noEssentialThreadWaitsForAFileAndALeaderWithAHangingDiskHandsOver() throws Exception {
    StringBuilder settings = new StringBuilder("<configuration version=\"2.0\">");
    for (String name :
        List.of("FileRead", "FileWrite", "FileForce", "ThreadSleep", "ThreadStart")) {
      settings.append(EVENT.replace("NAME", name));
    }
    Files.writeString(directory.resolve("calls.jfc"), settings + "</configuration>");
    Path secret = directory.resolve("secret");
    SharedSecret.create(secret);
    ClusterPlan plan = NumbersCluster.plan("threads");
    try (NumbersCluster numbers = new NumbersCluster(plan, new Recorded(), directory)) {
      numbers.startJob();
      LocalCluster cluster = numbers.processes();
      Files.setLastModifiedTime(secret, FileTime.fromMillis(1));
      long unused = numbers.job().takeCheckpoint();
      transferFromAHangingDisk(cluster);
      numbers.assertExact();
      for (long pid : cluster.pids().values()) {
        readRecording(pid, cluster.directory());
      }
    }
    assertEquals("", String.join("\n", violations));
    assertAllAmong(ESSENTIAL, started);
    assertAllAmong(WRITERS, blocking);
  }

  /**
   * The leader hangs for good when it stores the next term, because that file is an unread pipe.
   */
  private static void transferFromAHangingDisk(LocalCluster cluster) throws Exception {
    String leader =
        Await.value(
            JobHandle.BOUND,
            () -> cluster.admin().replica().leader(),
            id -> !id.isEmpty(),
            "a leader");
    AdminClient sick =
        AdminClient.of(List.of(cluster.adminAddress(leader).toString())).within(JobHandle.BOUND);
    long term = sick.replica().term();
    run("mkfifo", cluster.dataDir(leader).resolve("raft/vote.tmp").toString());
    assertNotEquals(leader, sick.transferLeadershipFrom(leader).leader());
    assertThrows(AdminException.class, sick::jobs, "it cannot confirm a read");
    assertEquals(term, sick.replica().term(), "it answers, and has not learnt the new term");
    assertTrue(sick.metrics().contains("cairn_raft_leading 0"));
  }

  private void readRecording(long pid, Path cluster) throws Exception {
    Path file = directory.resolve(pid + ".jfr");
    run(Jvm.tool("jcmd"), "" + pid, "JFR.dump", "filename=" + file);
    for (RecordedEvent event : RecordingFile.readAllEvents(file)) {
      String kind = event.getEventType().getName();
      String path = event.hasField("path") ? String.valueOf(event.getString("path")) : "";
      if (kind.equals("jdk.ThreadStart")) {
        started.add(nameOf(event.getThread("thread")));
      } else if (!kind.equals("jdk.FileRead")
          || Path.of(path).startsWith(cluster)
          || Path.of(path).startsWith(directory)) {
        judge(
            event, kind + " " + path); // The other reads are those of the JVM, such as of classes.
      }
    }
  }

  private void judge(RecordedEvent event, String call) {
    String thread = nameOf(event.getThread());
    blocking.add(thread);
    if (ESSENTIAL.stream().anyMatch(thread::matches)) {
      List<String> callers =
          event.getStackTrace().getFrames().stream()
              .map(
                  frame ->
                      frame.getMethod().getType().getName() + "." + frame.getMethod().getName())
              .filter(method -> method.startsWith("io.cairn."))
              .toList();
      if (callers.stream().noneMatch(method -> EXEMPT.stream().anyMatch(method::endsWith))) {
        violations.add(thread + ": " + call + " in " + callers.stream().limit(4).toList());
      }
    }
  }

  private static String nameOf(RecordedThread thread) {
    return thread == null ? "" : String.valueOf(thread.getJavaName());
  }

  private static void assertAllAmong(List<String> patterns, Set<String> threads) {
    for (String pattern : patterns) {
      assertTrue(threads.stream().anyMatch(name -> name.matches(pattern)), pattern + " " + threads);
    }
  }

  private static void run(String... command) throws Exception {
    Finished finished = Launch.of(command).run(JobHandle.BOUND);
    assertEquals(0, finished.exitCode().orElse(-1), finished::toString);
  }
}
