package io.cairn.agent.runtime;

import io.cairn.agent.channel.ChannelBuffer;
import io.cairn.agent.channel.ChannelKey;
import io.cairn.agent.channel.InputChannel;
import io.cairn.agent.channel.OutputChannel;
import io.cairn.agent.task.AttemptSpec;
import io.cairn.agent.task.TaskException;
import io.cairn.agent.task.TaskPlace;
import io.cairn.agent.task.bare.BareMachine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The channels of a task that keeps running while its receivers restart in failover regions of
 * their own. The loss of such a peer does not fail the task. When the coordinators deploy the peer
 * again, its channels are replaced by channels of the new attempt. This class is thread-safe.
 */
public final class OutlivedPeers {
  private final TaskChain chain;
  private final RuntimeServices services;
  private final Map<Integer, Peer> peers = new HashMap<>();
  private boolean closed;

  /** A peer whose channels have failed, with the attempt in which it was started. */
  public record Lost(int region, long attempt, String reason) {}

  /** The channels to one attempt of one peer. */
  private final class Peer implements InputChannel.Listener {
    final TaskPlace place;
    final long attempt;

    /** The outputs, by their positions among those of the task. */
    final Map<Integer, ExpendableOutput> outputs = new TreeMap<>();

    @Nullable InputChannel feedback;
    private boolean retired;
    volatile long lostNanos;
    volatile @Nullable String loss;

    Peer(TaskPlace place, long attempt) {
      this.place = place;
      this.attempt = attempt;
    }

    @Override
    public void connected(InputChannel channel) {
      chain.inbox().connected(channel);
    }

    @Override
    public synchronized void available(InputChannel channel, ChannelBuffer buffer) {
      if (!retired) {
        chain.inbox().available(channel, buffer);
      }
    }

    @Override
    public void failed(InputChannel channel, String reason) {
      lost(reason);
    }

    void lost(String reason) {
      if (loss == null) {
        lostNanos = System.nanoTime();
        loss = reason;
      }
    }

    ExpendableOutput open(ChannelKey key, int position) {
      ExpendableOutput output = new ExpendableOutput(key, this::lost);
      outputs.put(position, output);
      output.connect(
          services
              .dataPlane()
              .connections()
              .open(place.address(), key, services.connectWithin(), output::fail));
      return output;
    }

    void retire() {
      synchronized (this) {
        retired = true;
      }
      outputs.values().forEach(ExpendableOutput::close);
      if (feedback != null) {
        services.dataPlane().registry().unregister(List.of(feedback));
        feedback.close();
      }
    }
  }

  OutlivedPeers(TaskChain chain, RuntimeServices services) {
    this.chain = chain;
    this.services = services;
  }

  private Peer first(int task) {
    AttemptSpec spec = chain.first().spec();
    return peers.computeIfAbsent(task, any -> new Peer(spec.places().get(task), spec.attempt()));
  }

  /** Creates a feedback channel of the first attempt. The caller registers it. */
  synchronized InputChannel input(ChannelKey key, int port) {
    Peer peer = first(key.fromTask());
    InputChannel channel = new InputChannel(key, port, peer);
    peer.feedback = channel;
    return channel;
  }

  /** Opens an output of the first attempt. */
  synchronized OutputChannel output(ChannelKey key, int position) {
    return first(key.toTask()).open(key, position);
  }

  /** Connects to a peer's new attempt, unless that or a later one is known. This does not block. */
  public void deployed(int task, TaskPlace place, long attempt) {
    synchronized (this) {
      Peer known = peers.get(task);
      if (closed || known == null || known.attempt >= attempt) {
        return;
      }
    }
    chain.inbox().post(machine -> retire(task, place, attempt));
  }

  /** The old channels are replaced in a second step, which follows the last of their buffers. */
  private synchronized void retire(int task, TaskPlace place, long attempt) {
    Peer old = Objects.requireNonNull(peers.get(task));
    if (old.attempt < attempt) {
      old.retire();
      chain.inbox().post(machine -> replace((BareMachine) machine, task, new Peer(place, attempt)));
    }
  }

  private void replace(BareMachine machine, int task, Peer next) throws TaskException {
    Peer old;
    synchronized (this) {
      old = Objects.requireNonNull(peers.get(task));
    }
    if (old.attempt < next.attempt) {
      old.retire();
      machine.replace(
          Objects.requireNonNull(old.feedback), next.attempt, () -> connect(task, old, next));
    }
  }

  private synchronized List<OutputChannel> connect(int task, Peer old, Peer next)
      throws InterruptedException {
    if (closed) {
      throw new InterruptedException();
    }
    peers.put(task, next);
    InputChannel before = Objects.requireNonNull(old.feedback);
    InputChannel input = new InputChannel(in(next.attempt, before.key()), before.port(), next);
    next.feedback = input;
    chain.inputs().set(input.port(), input);
    services.dataPlane().registry().register(input.key().jobId(), next.attempt, List.of(input));
    List<OutputChannel> outputs = new ArrayList<>();
    old.outputs.forEach(
        (position, output) -> {
          OutputChannel channel = next.open(in(next.attempt, output.key()), position);
          if (channel.key().lane() == ChannelKey.Lane.FORWARD) {
            channel.onCredit(() -> chain.inbox().credited(position));
          }
          chain.outputs().set(position, CompletableFuture.completedFuture(channel));
          outputs.add(channel);
        });
    return outputs;
  }

  private static ChannelKey in(long attempt, ChannelKey key) {
    return new ChannelKey(key.jobId(), attempt, key.edge(), key.fromTask(), key.toTask());
  }

  /** Returns the peers that have been lost for at least this long. */
  public synchronized List<Lost> lostFor(long millis) {
    List<Lost> found = new ArrayList<>();
    for (Peer peer : peers.values()) {
      String loss = peer.loss;
      if (loss != null
          && System.nanoTime() - peer.lostNanos >= TimeUnit.MILLISECONDS.toNanos(millis)) {
        found.add(new Lost(peer.place.region(), peer.attempt, loss));
      }
    }
    return found;
  }

  synchronized void close() {
    closed = true;
    peers.values().forEach(Peer::retire);
  }
}
