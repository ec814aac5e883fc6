package io.cairn.agent.task.bare;

import io.cairn.agent.channel.ChannelException;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.MessageSender;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.task.Chain;
import io.cairn.agent.task.exchange.ChainOutputs;
import io.cairn.agent.task.exchange.OutputPort;
import io.cairn.api.bare.BareOutput;
import io.cairn.storage.state.value.KeyGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * All output channels of a bare operator's task. Forward messages are copied once, into the buffers
 * of the chain's {@link ChainOutputs}. Feedback and replies have channels and credit of their own.
 *
 * <p>A bare operator is a low-level operator that exchanges raw bytes and handles keys, timers and
 * watermarks itself. Cairn runs Flink's operators inside bare operators. Forward channels carry the
 * ordinary messages and the barriers downstream. Feedback flows upstream, and replies are the
 * answers to feedback.
 *
 * <p>A lock guards the forward channels, because the operator may have threads that send, or that
 * flush while the task's thread is blocked in user code. Such threads cannot count on the task's
 * thread, so they use arriving credit themselves.
 */
final class BareOutputs {
  private final int task;
  private final int keyGroups;
  private final Chain chain;
  private final ChainOutputs forward;
  private final SendingThreads threads;
  private final Runnable wake;
  private final MessageSender.Backlog backlog;
  private final List<Edge> edges = new ArrayList<>();

  /** The senders of feedback, by input edge and then by receiver. */
  private final List<List<MessageSender>> feedback = new ArrayList<>();

  private volatile Phase phase = Phase.OPENING;
  private long emitted;

  private enum Phase {
    OPENING,
    RUNNING,
    /** The task has ended. Messages are dropped, because no checkpoint can cover them. */
    CLOSED
  }

  BareOutputs(BareEdges numbers, int keyGroups, Chain chain, BareMachine.Wiring wiring) {
    this.task = numbers.task();
    this.keyGroups = keyGroups;
    this.chain = chain;
    this.forward = wiring.buffers();
    this.threads = wiring.threads();
    this.wake = wiring.wake();
    this.backlog = new MessageSender.Backlog(wiring.wake());
    for (int edge = 0; edge < numbers.outputEdges(); edge++) {
      edges.add(new Edge());
    }
    for (int edge = 0; edge < numbers.inputEdges(); edge++) {
      feedback.add(new ArrayList<>());
    }
    for (OutputChannel channel : wiring.outputs()) {
      ChannelKey key = channel.key();
      switch (key.lane()) {
        case FORWARD -> edges.get(numbers.outputEdge(key)).ports.add(forward.open(channel));
        case REPLY ->
            edges.get(numbers.outputEdge(key)).replies.add(MessageSender.on(channel, backlog));
        case FEEDBACK ->
            feedback.get(numbers.inputEdge(key)).add(MessageSender.on(channel, backlog));
      }
    }
  }

  void running() {
    phase = Phase.RUNNING;
  }

  void close() {
    threads.lock();
    try {
      phase = Phase.CLOSED;
    } finally {
      threads.unlock();
    }
    threads.wakeAll();
  }

  /** Sets the time by which the rate of the channels is measured. */
  void now(long nanos) {
    threads.lock();
    try {
      forward.now(nanos);
    } finally {
      threads.unlock();
    }
  }

  void credited(int port, long now) throws ChannelException {
    threads.lock();
    try {
      forward.credited(port, now);
    } finally {
      threads.unlock();
    }
  }

  /** Flushes if that is due, and returns the nanoseconds until the next flush. */
  long flushIfDue(long now) throws ChannelException {
    threads.lock();
    try {
      forward.flushIfDue(now);
      return forward.flushInNanos(now);
    } finally {
      threads.unlock();
    }
  }

  /** Lets another thread than the task's wait until no forward channel lacks credit. */
  void awaitCredit() throws InterruptedException {
    while (forward.isBlocked()) {
      long seen = threads.arrivals();
      threads.lockInterruptibly();
      try {
        if (phase == Phase.CLOSED) {
          return;
        }
        forward.useCredit(threads.nanos());
        if (!forward.isBlocked()) {
          return;
        }
      } catch (ChannelException e) {
        throw failed(e);
      } finally {
        threads.unlock();
      }
      wake.run(); // The task then counts as backpressured.
      threads.awaitMoreThan(seen);
    }
  }

  /** Sends on other channels to one receiver. Its old channels must drop what they are given. */
  void replace(int edge, int receiver, List<OutputChannel> channels) throws ChannelException {
    Edge to = edges.get(edge);
    threads.lock();
    try {
      for (OutputChannel channel : channels) {
        if (channel.key().lane() == ChannelKey.Lane.FORWARD) {
          to.ports.set(receiver, forward.replace(to.ports.get(receiver), channel));
        } else {
          to.replies.set(receiver, MessageSender.on(channel, backlog));
        }
      }
    } finally {
      threads.unlock();
    }
  }

  BareOutput output(int edge) {
    return edges.get(edge);
  }

  /** Returns whether the operator has no output edges. */
  boolean isEmpty() {
    return edges.isEmpty();
  }

  /** Returns how many forward messages the operator has sent. A broadcast counts once. */
  long emitted() {
    return emitted;
  }

  /** Counts records that the operator has emitted in another way than as messages. */
  void count(long records) {
    emitted += records;
  }

  boolean isBlocked() {
    return forward.isBlocked() || backlog.isHigh();
  }

  /** Throws if a channel for feedback or replies has failed. */
  void check() throws ChannelException {
    backlog.check();
  }

  /** Sends feedback. Any thread may call this method. */
  void sendFeedback(int inputEdge, int receiver, byte[] message) {
    send(feedback.get(inputEdge), receiver, message);
  }

  private static void send(List<MessageSender> senders, int receiver, byte[] message) {
    if (senders.isEmpty()) {
      throw new IllegalArgumentException("the edge was defined without feedback");
    }
    senders.get(receiver).send(message);
  }

  /**
   * Sends a barrier or a finish marker on all forward channels, after all earlier messages. A
   * finish marker says that this task has done all that the job's last checkpoint requires.
   */
  void mark(long checkpointId, byte type) throws ChannelException {
    threads.lock();
    try {
      for (Edge edge : edges) {
        for (OutputPort port : edge.ports) {
          port.marker(checkpointId, type);
        }
      }
      forward.flush();
    } finally {
      threads.unlock();
    }
  }

  /** The channels of one output edge. */
  private final class Edge implements BareOutput {
    private final List<OutputPort> ports = new ArrayList<>();
    private final List<MessageSender> replies = new ArrayList<>();

    @Override
    public int receivers() {
      return ports.size();
    }

    @Override
    public void sendTo(int receiver, byte[] bytes, int offset, int length) {
      send(receiver, receiver + 1, bytes, offset, length);
    }

    @Override
    public void sendToKeyGroup(int keyGroup, byte[] bytes, int offset, int length) {
      Objects.checkIndex(keyGroup, keyGroups);
      sendTo(KeyGroups.ownerOf(keyGroup, keyGroups, ports.size()), bytes, offset, length);
    }

    @Override
    public void sendToAll(byte[] bytes, int offset, int length) {
      send(0, ports.size(), bytes, offset, length);
    }

    private void send(int first, int end, byte[] bytes, int offset, int length) {
      Objects.checkFromToIndex(first, end, ports.size());
      Objects.checkFromIndexSize(offset, length, bytes.length);
      boolean own = threads.isOwnThread();
      if (!own) {
        awaitTurn();
      }
      threads.lock();
      try {
        if (maySend()) {
          if (!own && !forward.hasUnsent()) {
            wake.run(); // The task schedules the flush.
          }
          for (int receiver = first; receiver < end; receiver++) {
            write(ports.get(receiver), bytes, offset, length);
          }
          emitted++;
        }
      } finally {
        threads.unlock();
      }
    }

    @Override
    public void reply(int receiver, byte[] message) {
      BareOutputs.send(replies, receiver, message);
    }

    @Override
    public void flush() {
      boolean own = threads.isOwnThread();
      if (own) {
        threads.lock();
      } else if (!threads.tryLock()) {
        return;
      }
      try {
        for (int receiver = 0; maySend() && receiver < ports.size(); receiver++) {
          if (!own) {
            ports.get(receiver).credited();
          }
          ports.get(receiver).flush();
        }
      } catch (ChannelException e) {
        throw failed(e);
      } finally {
        threads.unlock();
      }
    }
  }

  private void awaitTurn() {
    try {
      awaitCredit();
    } catch (InterruptedException e) {
      threads.keepInterrupt();
      throw failed(e);
    }
  }

  private boolean maySend() {
    if (phase == Phase.OPENING) {
      throw new IllegalStateException("a message cannot be sent before the operator is running");
    }
    return phase == Phase.RUNNING;
  }

  private void write(OutputPort port, byte[] bytes, int offset, int length) {
    try {
      port.record(bytes, offset, length);
    } catch (ChannelException | InterruptedException | RuntimeException e) {
      throw failed(e);
    }
  }

  /** Fails the task even if the operator catches the exception, because a message is lost. */
  private RuntimeException failed(Exception why) {
    var unused = chain.blame().of(task, why);
    return new IllegalStateException("a message cannot be sent: " + why, why);
  }
}
