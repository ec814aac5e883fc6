package io.cairn.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.admin.answer.JobInfo;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.JobHandle;
import io.cairn.protocol.v1.TaskPhase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A NameNode that takes connections and never answers: it delays commits until their timeout, and
 * nothing else. More jobs wait for it than there are threads for the store.
 */
@Tag("slow")
class HangingStoreIT {
  private static final int JOBS = 6;

  @TempDir Path root;

  @Test
  void timeoutsFireAndReadsAndCommandsAreAnsweredWhileTheNameNodeHangs() throws Exception {
    List<Socket> asked = new CopyOnWriteArrayList<>();
    CompletableFuture<Void> silence;
    try (ServerSocket nameNode = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      silence = CompletableFuture.runAsync(() -> hang(nameNode, asked));
      String store = "hdfs://127.0.0.1:" + nameNode.getLocalPort() + "/cairn";
      try (CoordinatorProcesses cluster = CoordinatorProcesses.start(root, 1, store);
          SteppedAgent agent = new SteppedAgent("a1", cluster.sessions())) {
        long term = cluster.term();
        List<JobHandle> jobs = new ArrayList<>();
        for (int i = 0; i < JOBS; i++) {
          JobHandle job = cluster.submit("job-" + i, 1, Map.of("timeoutMillis", 10_000L));
          jobs.add(job);
          job.awaitRunning();
        }
        for (JobHandle job : jobs) {
          commit(agent, job, 1);
        }
        Await.until(CoordinatorProcesses.BOUND, () -> !asked.isEmpty(), () -> "HDFS is asked");
        for (JobHandle job : jobs) {
          assertAborted(job, 1);
        }
        jobs.get(0).set("timeoutMillis", 11_000);
        assertEquals(11_000, jobs.get(0).client().settings().numbers().get("timeoutMillis"));
        commit(agent, jobs.get(0), 2);
        assertAborted(jobs.get(0), 2);
        for (JobHandle job : jobs) {
          JobInfo view = job.info();
          assertEquals("RUNNING", view.state(), view::toString);
          assertEquals(1, view.attempt(), "no task was restarted");
        }
        assertEquals(term, cluster.term());
        assertEquals(List.of(), agent.repeated);
        assertTrue(asked.stream().allMatch(Socket::isBound));
      }
    }
    silence.join();
    for (Socket socket : asked) {
      socket.close();
    }
  }

  private static void hang(ServerSocket nameNode, List<Socket> asked) {
    try {
      while (true) {
        asked.add(nameNode.accept());
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  /** Triggers a checkpoint and acknowledges it, so that it then needs the store. */
  private static void commit(SteppedAgent agent, JobHandle job, long checkpoint) {
    assertEquals(checkpoint, job.triggerCheckpoint());
    job.await("its agent gets a trigger", () -> agent.isTriggered(job.id(), checkpoint));
    agent.status(job.id(), 0, TaskPhase.TASK_PHASE_STARTED, checkpoint);
    agent.ack(job.id(), 0, checkpoint);
  }

  private static void assertAborted(JobHandle job, long checkpoint) {
    job.awaitCheckpoint(
        checkpoint,
        "is aborted by its timeout",
        view -> view.state().equals("ABORTED") && view.reason().startsWith("METADATA_FAILED"));
  }
}
