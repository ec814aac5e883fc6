package io.cairn.agent.runtime;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cairn.agent.task.exchange.Barrier;
import io.cairn.api.InputProgress;
import io.cairn.api.JobBuilder;
import io.cairn.api.JobDefinition;
import io.cairn.api.bare.BareContext;
import io.cairn.api.bare.BareGraph;
import io.cairn.api.bare.BareInFlight;
import io.cairn.api.bare.BareOperator;
import io.cairn.api.bare.BareStatus;
import io.cairn.api.bare.BarrierKind;
import io.cairn.api.bare.ByteRange;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs two bare operators, with an edge with feedback between them, on one or two agents. */
@Tag("slow")
class BareTasksTest {
  private final Probe up = new Probe();
  private final Probe down = new Probe();
  @TempDir private Path directory;
  private LoopbackAgents agents;
  private LoopbackAgents.Running running;

  private interface Work {
    void run() throws Exception;
  }

  /** An operator that records what it is told, and does on its thread what the test asks. */
  private static final class Probe implements BareOperator {
    final BlockingQueue<byte[]> messages = new LinkedBlockingQueue<>();
    final BlockingQueue<byte[]> feedback = new LinkedBlockingQueue<>();
    final BlockingQueue<byte[]> replies = new LinkedBlockingQueue<>();
    final List<String> events = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Work> work = new LinkedBlockingQueue<>();
    volatile BareContext context;
    volatile Optional<BareInFlight> inFlight = Optional.empty();
    volatile int room = Integer.MAX_VALUE;
    volatile boolean accepts = true;
    volatile boolean finished = true;
    volatile long watermark = Long.MIN_VALUE;
    volatile BareStatus status = BareStatus.NONE;

    void soon(Work what) {
      work.add(what);
      context.wake();
    }

    void send(byte[] message) {
      byte[] padded = new byte[message.length + 5];
      System.arraycopy(message, 0, padded, 3, message.length);
      context.output(0).sendTo(0, padded, 3, message.length);
    }

    @Override
    public void open(BareContext given) {
      context = given;
    }

    @Override
    public void receive(int inputEdge, int sender, byte[] bytes, int offset, int length) {
      messages.add(Arrays.copyOfRange(bytes, offset, offset + length));
    }

    @Override
    public void receiveFeedback(int outputEdge, int sender, byte[] message) {
      feedback.add(message);
    }

    @Override
    public void receiveReply(int inputEdge, int sender, byte[] message) {
      if (Arrays.equals(message, new byte[] {-1})) {
        throw new IllegalStateException("a bad reply");
      }
      replies.add(message);
    }

    @Override
    public boolean work(int budget) throws Exception {
      for (Work next = work.poll(); next != null; next = work.poll()) {
        next.run();
      }
      return false;
    }

    @Override
    public Optional<BareInFlight> inFlight() {
      return inFlight;
    }

    @Override
    public int room() {
      return room;
    }

    @Override
    public boolean acceptsBarrier(long checkpointId, BarrierKind kind) {
      if (!accepts && !events.contains("refused " + checkpointId)) {
        events.add("refused " + checkpointId);
      }
      return accepts;
    }

    @Override
    public void beforeBarrier(long checkpointId, BarrierKind kind) {
      events.add(kind + " " + checkpointId);
    }

    @Override
    public void completed(long checkpointId) {
      events.add("completed " + checkpointId);
    }

    @Override
    public void aborted(long checkpointId) {
      events.add("aborted " + checkpointId);
    }

    @Override
    public void draining() {
      events.add("draining");
    }

    @Override
    public boolean isFinished() {
      return finished;
    }

    @Override
    public long watermarkMillis() {
      return watermark;
    }

    @Override
    public BareStatus status() {
      return status;
    }
  }

  private JobDefinition job() {
    JobBuilder job = new JobBuilder();
    BareGraph graph = job.bareGraph();
    graph.connectWithFeedback(
        graph.add("up", 1, () -> up), graph.add("down", 1, () -> down).maxParallelism(1));
    return job.build();
  }

  private void start(int agentCount) throws Exception {
    agents = new LoopbackAgents(directory, agentCount);
    running = agents.deploy(job(), 1, 0, Map.of()).start();
  }

  @AfterEach
  void stop() throws Exception {
    running.close();
    agents.close();
  }

  private void tell(Orders orders) {
    running.runtimes().forEach(runtime -> runtime.tell(orders));
  }

  private void begin(long id) {
    tell(Orders.NONE.settle(id - 1, List.of(id)).trigger(new Barrier(id, false)));
  }

  private void awaitEvent(Probe probe, String event) throws InterruptedException {
    running.recorder().await(event, () -> probe.events.contains(event));
  }

  private static byte[] take(BlockingQueue<byte[]> queue) throws InterruptedException {
    byte[] next = queue.poll(Recorder.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertNotNull(next, "a message has not arrived");
    return next;
  }

  private TaskLoad load(int task) {
    return running.runtimes().get(0).loads().get(task);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void messagesOfAnySizeArriveInTheirOrderOnAllLanes(int agentCount) throws Exception {
    start(agentCount);
    Random random = new Random(agentCount);
    List<byte[]> sent = new ArrayList<>();
    // The third size leaves less room in its buffer than the next message's length needs.
    for (int size : new int[] {0, 17 << 20, (256 << 10) - 10, 0, 1 << 20, 40_000}) {
      sent.add(new byte[size]);
    }
    random.ints(2_000, 2, 600).forEach(size -> sent.add(new byte[size]));
    sent.forEach(random::nextBytes);
    up.soon(() -> sent.forEach(up::send));
    for (byte[] message : sent) {
      down.context.sendFeedback(0, 0, message);
      up.context.output(0).reply(0, message);
    }
    for (byte[] message : sent) {
      assertArrayEquals(message, take(down.messages));
      assertArrayEquals(message, take(up.feedback));
      assertArrayEquals(message, take(down.replies));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aTaskCanWaitForAReplyWhileItsSenderIsOutOfCreditAndMemory(int agentCount) throws Exception {
    start(agentCount);
    agents.plane(0).waiting().add(Integer.MAX_VALUE);
    CountDownLatch blocked = new CountDownLatch(1);
    CountDownLatch waiting = new CountDownLatch(1);
    down.soon(
        () -> {
          waiting.countDown();
          blocked.await();
          down.context.sendFeedback(0, 0, new byte[3 << 20]);
          down.messages.add(take(down.replies));
        });
    waiting.await();
    up.soon(
        () -> {
          up.send(new byte[4 << 20]);
          assertTrue(up.context.isBlocked());
          blocked.countDown();
        });
    assertEquals(3 << 20, take(up.feedback).length);
    up.context.output(0).reply(0, new byte[] {7});
    assertArrayEquals(new byte[] {7}, take(down.messages));
    assertEquals(4 << 20, take(down.messages).length);
  }

  @Test
  void feedbackThatIsNotReadBlocksItsSenderUntilItIs() throws Exception {
    start(2);
    CountDownLatch reads = new CountDownLatch(1);
    CountDownLatch waiting = new CountDownLatch(1);
    up.soon(
        () -> {
          waiting.countDown();
          reads.await();
        });
    waiting.await();
    down.context.sendFeedback(0, 0, new byte[3 << 20]);
    assertTrue(down.context.isBlocked());
    down.soon(() -> down.events.add("works when blocked is " + down.context.isBlocked()));
    reads.countDown();
    awaitEvent(down, "works when blocked is false");
  }

  @Test
  void operatorsLearnTheKindAndTheOutcomeOfEachCheckpoint() throws Exception {
    start(2);
    running.checkpoint(1, false);
    running.recorder().await("the commit", () -> running.recorder().committed(1) == 1);
    begin(2);
    awaitEvent(down, "CONTINUE 2");
    running.halt(3);
    running.recorder().await("the commit", () -> running.recorder().committed(1) == 3);
    running.checkpoint(4, true);
    running.recorder().await("the commit", () -> running.recorder().committed(1) == 4);
    assertEquals(
        "[CONTINUE 1, completed 1, CONTINUE 2, aborted 2, SUSPEND 3, completed 3,"
            + " END_OF_INPUT 4, completed 4]",
        up.events.toString());
    assertEquals(up.events, down.events);
  }

  @Test
  void aCheckpointThatMayHaveCompletedUnnoticedIsNotCalledAborted() throws Exception {
    start(1);
    begin(1);
    tell(Orders.NONE.settle(0, List.of(1L, 2L)).trigger(new Barrier(2, false)));
    awaitEvent(down, "CONTINUE 2");
    tell(Orders.NONE.settle(2, List.of()).complete(2));
    running.recorder().await("the commit", () -> running.recorder().committed(1) == 2);
    assertEquals(List.of("CONTINUE 1", "CONTINUE 2", "completed 2"), down.events);
  }

  @Test
  void aBarrierWaitsUntilTheSourceAcceptsIt() throws Exception {
    up.accepts = false;
    start(1);
    begin(1);
    awaitEvent(up, "refused 1");
    begin(2);
    awaitEvent(up, "refused 2");
    up.soon(() -> up.accepts = true);
    awaitEvent(down, "CONTINUE 2");
    assertEquals(List.of("refused 1", "aborted 1", "refused 2", "CONTINUE 2"), up.events);
    assertEquals(List.of("CONTINUE 2"), down.events);
  }

  @Test
  void aSinkConfirmsTheEndOnlyAfterTheLastMessageOfItsSender() throws Exception {
    up.finished = false;
    start(2);
    tell(Orders.NONE.drain());
    running.recorder().await("the end of input", () -> running.recorder().ended().contains(0));
    assertEquals(List.of("draining"), up.events);
    running.checkpoint(1, true);
    awaitEvent(down, "completed 1");
    up.soon(() -> up.send(new byte[1]));
    take(down.messages);
    assertEquals(0, running.recorder().committed(1));
    up.soon(() -> up.finished = true);
    running.recorder().await("the commit", () -> running.recorder().committed(1) == 1);
  }

  @Test
  void aTaskReportsItsCountsItsWatermarkAndBackpressure() throws Exception {
    down.room = 0;
    down.watermark = 1_234;
    start(1);
    up.soon(() -> List.of(1, 2 << 20, 1).forEach(size -> up.send(new byte[size])));
    running.recorder().await("backpressure", () -> load(0).backPressuredNanos() > 0);
    assertEquals(0, load(1).read());
    down.soon(() -> down.room = 1);
    running.recorder().await("the counts", () -> load(0).emitted() == 3 && load(1).read() == 3);
    down.soon(() -> down.context.countRecords(10, 20));
    running.recorder().await("its own", () -> load(1).read() == 13 && load(1).emitted() == 20);
    assertNull(load(0).time());
    assertEquals(1_234, load(1).time().reached().millis());
  }

  @Test
  void aTaskReportsItsLagAndTheSenderThatHoldsItsWatermarkBack() throws Exception {
    up.watermark = Long.MAX_VALUE;
    InputProgress lag = new InputProgress(5, 7);
    down.status = new BareStatus(Optional.of(lag), Optional.of(new BareStatus.Sender(0, 0)), false);
    start(1);
    up.soon(() -> up.send(new byte[1]));
    take(down.messages);
    assertEquals(lag, load(1).input());
    assertEquals(Long.MIN_VALUE, load(1).time().reached().millis());
    assertEquals(0, load(1).time().heldBy());
    assertNull(load(0).time(), "the end of the input is the only watermark that it has had");
  }

  @Test
  void theScratchDirectoryIsDeletedWithTheTask() throws Exception {
    start(1);
    Path file = Files.createFile(up.context.scratchDirectory().resolve("file"));
    running.close();
    assertFalse(Files.exists(file.getParent()));
  }

  @Test
  void anExceptionOnTheNetworkThreadFailsTheTask() throws Exception {
    start(2);
    up.context.output(0).reply(0, new byte[] {-1});
    assertFails(1, "a bad reply");
  }

  @Test
  void aMessageThatIsTooLargeFailsTheTaskEvenIfTheOperatorCatchesThat() throws Exception {
    start(1);
    up.soon(
        () -> {
          try {
            up.context.output(0).sendToAll(new byte[(64 << 20) + 1], 0, (64 << 20) + 1);
          } catch (IllegalStateException e) {
            up.events.add("caught");
          }
        });
    assertFails(0, "more than 67,108,864");
    assertEquals(List.of("caught"), up.events);
  }

  @Test
  void anotherThreadSendsAndWaitsForCreditWhileTheTaskIsStuck() throws Exception {
    start(1);
    Recorder recorder = running.recorder();
    Semaphore stuck = new Semaphore(0);
    up.soon(stuck::acquire);
    recorder.await("the task is stuck", stuck::hasQueuedThreads);
    down.room = 0;
    List<byte[]> messages = Collections.nCopies(2_000, new byte[10_000]);
    Thread sender = new Thread(() -> messages.forEach(up::send));
    sender.start();
    recorder.await(
        "the sender waits",
        () -> sender.getState() == Thread.State.WAITING && up.context.isBlocked());
    down.room = Integer.MAX_VALUE;
    down.context.wake();
    sender.join(Recorder.PATIENCE.toMillis());
    assertFalse(sender.isAlive(), "the sender has not used the credit");
    stuck.release();
    for (byte[] sent : messages) {
      assertEquals(sent.length, take(down.messages).length);
    }
  }

  @Test
  void aTaskRefusesAParallelismAboveItsLimit() throws Exception {
    agents = new LoopbackAgents(directory, 1);
    running = agents.deploy(job().withParallelism(List.of(1, 2)), 1, 0, Map.of());
    running.runtimes().forEach(AttemptRuntime::start);
    String reason = running.recorder().awaitFailure().reasonWithValues();
    assertTrue(reason.contains("'down': parallelism 2 exceeds its maximum parallelism 1"), reason);
  }

  private void assertFails(int task, String why) throws InterruptedException {
    TaskFailure failure = running.recorder().awaitFailure();
    assertEquals(task, failure.task());
    assertTrue(failure.reasonWithValues().contains(why), failure::reasonWithValues);
  }

  /** Keeps its task from reading until a checkpoint has stored the in-flight messages. */
  private static final class UnreadMessages implements BareInFlight {
    volatile int messages;

    @Override
    public boolean isEnabled() {
      return true;
    }

    @Override
    public boolean isUrgent(int inputEdge) {
      return false;
    }

    @Override
    public boolean allowsUnaligned(int inputEdge) {
      return true;
    }

    @Override
    public Map<Integer, List<ByteRange>> snapshot(List<BareInFlight.Message> unread) {
      messages = unread.size();
      return Map.of(0, unread.stream().map(BareInFlight.Message::bytes).toList());
    }

    @Override
    public void restore(List<List<byte[]>> batches) {}

    @Override
    public BareInFlight.Backlog backlog() {
      return messages == 0 ? BareInFlight.Backlog.WAITING : BareInFlight.Backlog.NONE;
    }

    @Override
    public void replay() {}
  }

  @Test
  void theInFlightMessagesOfAHaltAreReadOnlyIfItIsGivenUp() throws Exception {
    UnreadMessages unread = new UnreadMessages();
    down.inFlight = Optional.of(unread);
    start(2);
    up.soon(
        () -> {
          Collections.nCopies(20, new byte[40_000]).forEach(up::send);
          up.events.add("sent");
        });
    awaitEvent(up, "sent");
    tell(
        Orders.NONE
            .settle(0, List.of(1L))
            .trigger(new Barrier(1, false, true))
            .unalignAfter(1, Duration.ofMillis(50)));
    awaitEvent(down, "SUSPEND 1");
    assertEquals(20, unread.messages);
    down.soon(() -> down.events.add("stepped"));
    awaitEvent(down, "stepped");
    assertEquals(0, down.messages.size());

    tell(Orders.NONE.settle(1, List.of()));
    for (int i = 0; i < 20; i++) {
      assertEquals(40_000, take(down.messages).length);
    }
  }
}
