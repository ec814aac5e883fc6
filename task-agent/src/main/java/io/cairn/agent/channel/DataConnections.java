package io.cairn.agent.channel;

import io.cairn.process.threads.Repeated;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Manages the outgoing data connections of this agent. The connection to another agent is created
 * when the first channel to that agent is opened, and all later channels share it.
 *
 * <p>Only one Netty event loop accesses the connections. Any thread may call {@link #open}.
 */
public final class DataConnections implements OutgoingConnection.Owner {
  private final EventLoop loop;
  private final Supplier<String> clusterId;
  private final String agentId;
  private final ChannelGuard guard;
  private final Map<DataAddress, OutgoingConnection> connections = new HashMap<>();
  private final FailedLinks failed = new FailedLinks(System::nanoTime);
  private final LinkProbes probes = new LinkProbes(failed, this::connect);
  private boolean closed;

  DataConnections(EventLoop loop, Supplier<String> clusterId, String agentId, ChannelGuard guard) {
    this.loop = loop;
    this.clusterId = clusterId;
    this.agentId = agentId;
    this.guard = guard;
  }

  /**
   * Opens a channel to a task on another agent, and retries until that task is deployed.
   *
   * @param within how long to keep retrying while the other agent does not answer. This timeout
   *     restarts whenever that agent answers that it is still deploying the task.
   * @param onFailure is called once, on the event loop, if the channel breaks after it was opened
   * @return a future of the channel, which fails with a {@link ChannelException} if the channel
   *     cannot be opened; cancelling the future stops the retries
   */
  public CompletableFuture<OutputChannel> open(
      DataAddress address, ChannelKey key, Duration within, Consumer<String> onFailure) {
    RemoteOutputChannel channel = new RemoteOutputChannel(key, address, within, onFailure);
    loop.execute(() -> openNow(channel));
    return channel.opened();
  }

  /** Begins to probe links. That ends with the event loop. */
  void startProbes() {
    long millis = ChannelLimits.TRY_LINK_AFTER.toMillis();
    ScheduledFuture<?> unused =
        loop.scheduleWithFixedDelay(
            new Repeated("probe the links", probes::round), millis, millis, TimeUnit.MILLISECONDS);
  }

  /** Names the agents whose links are probed even if no task uses them. Any thread may call it. */
  public void probe(List<DataAddress> peers) {
    probes.peers(peers);
  }

  /** Returns the agents to which this agent cannot connect. */
  public FailedLinks failed() {
    return failed;
  }

  @Override
  public void notYet(RemoteOutputChannel channel, String reason) {
    if (channel.opened().isDone()) {
      return;
    }
    if (closed || channel.isLate()) {
      channel.fail("not opened in time at " + channel.address() + ": " + reason);
      return;
    }
    long pauseMillis = ChannelLimits.RETRY_AFTER.toMillis();
    ScheduledFuture<?> unused =
        loop.schedule(() -> openNow(channel), pauseMillis, TimeUnit.MILLISECONDS);
  }

  @Override
  public void gone(DataAddress address, boolean unresponsive, String reason) {
    connections.remove(address);
    if (unresponsive) {
      failed.failed(address, reason);
    } else {
      // If only large packets are lost, it is the receiver that gives up the connection.
      failed.tested(address, reason);
    }
  }

  /** Refuses to open further channels. This method must run on the event loop. */
  void close() {
    closed = true;
  }

  private void openNow(RemoteOutputChannel channel) {
    if (channel.opened().isDone()) {
      return;
    }
    if (closed) {
      channel.fail("this agent is stopping");
      return;
    }
    failed.wanted(channel.address());
    connection(channel.address()).open(channel);
  }

  /** Returns the connection to an address, and creates it if there is none. */
  private OutgoingConnection connection(DataAddress address) {
    OutgoingConnection known = connections.get(address);
    if (known != null) {
      return known;
    }
    OutgoingConnection connection = new OutgoingConnection(this, address);
    connections.put(address, connection);
    Channel unused = connect(address, connection);
    return connection;
  }

  private Channel connect(DataAddress address, FrameHandler connection) {
    return new Bootstrap()
        .group(loop)
        .channel(NioSocketChannel.class)
        .option(ChannelOption.TCP_NODELAY, true)
        .option(
            ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) ChannelLimits.CONNECT_TIMEOUT.toMillis())
        .handler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                Preamble preamble = new Preamble(clusterId, agentId, false);
                FrameHandler.fill(channel.pipeline(), guard.connecting(), preamble, connection);
              }
            })
        .connect(address.host(), address.port())
        .addListener(
            done -> {
              if (!done.isSuccess()) {
                connection.gone("cannot connect: " + done.cause().getMessage());
              }
            })
        .channel();
  }
}
