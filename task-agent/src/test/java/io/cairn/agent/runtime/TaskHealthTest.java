package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.api.DeliveryProgress;
import io.cairn.api.JobArguments;
import io.cairn.api.JobDefinition;
import io.cairn.api.Output;
import io.cairn.api.Poll;
import io.cairn.api.Serializers;
import io.cairn.api.Source;
import io.cairn.api.SpoolingSink;
import io.cairn.api.TaskContext;
import io.cairn.process.text.PrivateText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a running job {@code in -> out} reports of its input and its store. */
@Timeout(120)
@Tag("slow")
class TaskHealthTest {
  private static final int IN = 0;
  private static final int OUT = 1;
  private static final long A_WHILE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  @TempDir Path directory;
  private LoopbackAgents agents;
  private LoopbackAgents.Running running;

  private final CountDownLatch never = new CountDownLatch(1);
  private final CountDownLatch answers = new CountDownLatch(1);
  private volatile boolean refuses = true;
  private volatile boolean accountHangs;
  private volatile String inputTrouble = "";

  /** Waits for messages within its poll, as clients of brokers like to. */
  private final class Waiting implements Source<Long> {
    @Override
    public void open(TaskContext context) {
      context.metrics().counter("bad_records").add(3);
    }

    @Override
    public Poll poll(Output<Long> out) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
      return Poll.idle(Duration.ZERO);
    }

    @Override
    public Optional<String> inputTrouble() {
      return Optional.of(inputTrouble).filter(why -> !why.isEmpty());
    }

    @Override
    public byte[] snapshot() {
      return new byte[0];
    }
  }

  /** Its store first hangs in {@code restore}, then refuses, and then is well. */
  private final class Store implements SpoolingSink<Long> {
    @Override
    public void restore(List<byte[]> prepared) throws Exception {
      answers.await();
      if (refuses) {
        throw new IOException("read-only");
      }
    }

    @Override
    public Optional<DeliveryProgress> deliveryProgress() {
      try {
        if (accountHangs) {
          never.await();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      return Optional.of(new DeliveryProgress("db:5432", 0, Duration.ZERO, 7, 0));
    }

    @Override
    public void open(TaskContext context) {}

    @Override
    public void spoolTo(Path spool, Consumer<byte[]> whole) {}

    @Override
    public void write(Long record) {}

    @Override
    public Optional<byte[]> prepare(long checkpointId) {
      return Optional.empty();
    }

    @Override
    public void persist(byte[] transaction) {}

    @Override
    public void commit(byte[] transaction) {}
  }

  @BeforeEach
  void start() throws Exception {
    JobDefinition job =
        JobDefinition.of(
            (graph, arguments) ->
                graph.source("in", 1, Waiting::new, Serializers.longs()).sink("out", 1, Store::new),
            JobArguments.none());
    agents = new LoopbackAgents(directory, 1);
    running = agents.deploy(job, 1, 0, Map.of()).start();
  }

  @AfterEach
  void stop() throws Exception {
    running.close();
    agents.close();
  }

  private TaskActivity await(int task, Predicate<TaskActivity> condition) throws Exception {
    while (!Thread.interrupted()) {
      for (TaskActivity seen : running.runtimes().get(0).activity()) {
        if (seen.load().number() == task && condition.test(seen)) {
          return seen;
        }
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
    throw new InterruptedException();
  }

  private TaskHealth.Delivery awaitDelivery(Predicate<TaskHealth.Delivery> condition)
      throws Exception {
    return await(OUT, seen -> condition.test(seen.health().delivery())).health().delivery();
  }

  @Test
  void aStoreThatHangsOrRefusesInRestoreIsReportedUntilItIsWell() throws Exception {
    TaskHealth.Delivery hanging =
        awaitDelivery(seen -> seen.pausedNanos() > A_WHILE_NANOS && !seen.store().isEmpty());
    assertEquals("db:5432", hanging.store());
    assertEquals(7, hanging.deliveredRecords());
    assertEquals("", hanging.lastError());
    answers.countDown();
    TaskHealth.Delivery refused = awaitDelivery(seen -> !seen.lastError().isEmpty());
    assertEquals("IOException: read-only", PrivateText.plain(refused.lastError()));
    assertTrue(refused.waitingNanos() > hanging.waitingNanos(), "a new try does not make it young");
    refuses = false;
    awaitDelivery(seen -> seen.waitingNanos() == 0 && seen.lastError().isEmpty());
  }

  @Test
  void aSinkThatHangsWhenItIsAskedDoesNotHoldUpTheAgent() throws Exception {
    accountHangs = true;
    awaitDelivery(seen -> seen.pausedNanos() > A_WHILE_NANOS);
  }

  @Test
  void aSourceThatWaitsWithinItsPollIsIdle() throws Exception {
    // Were its polls work, it would be idle for no time at all, and this would never be true.
    await(IN, seen -> seen.load().idleNanos() > A_WHILE_NANOS + 10 * busyOfAll());
  }

  private long busyOfAll() {
    return running.runtimes().get(0).loads().stream().mapToLong(TaskLoad::busyNanos).sum();
  }

  @Test
  void aSourcesTroubleAndItsBadRecordsAreReportedAtThatTaskAlone() throws Exception {
    inputTrouble = "Kafka at k:9092 does not answer\n\tat a.Stack.frame";
    TaskHealth health = await(IN, seen -> seen.health().inputTrouble() != null).health();
    String why = health.inputTrouble().why();
    assertEquals("Kafka at k:9092 does not answer", PrivateText.plain(why));
    assertEquals("…", PrivateText.forViewer(why));
    assertEquals(3, health.bad().total());
    TaskHealth ofSink = await(OUT, seen -> true).health();
    assertEquals(null, ofSink.inputTrouble());
    assertEquals(0, ofSink.bad().total());
    inputTrouble = "";
    await(IN, seen -> seen.health().inputTrouble() == null);
  }
}
