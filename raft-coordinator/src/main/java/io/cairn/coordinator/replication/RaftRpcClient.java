package io.cairn.coordinator.replication;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import io.cairn.process.Patience;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bolt's client, which measures how late the others answer, and remembers for a moment who could
 * not be reached. Connections are made beside its callers; see {@link Pings}.
 *
 * <p>In an election jraft connects to each coordinator three times, one after the other: for the
 * pre-vote, for the vote, and to begin to lead. Each time it waits for the dead one, up to the
 * connect timeout if that one's machine is gone too. Here only the first time does. Thread-safe.
 */
final class RaftRpcClient extends BoltRpcClient {
  private static final Logger LOG = LoggerFactory.getLogger(RaftRpcClient.class);

  /** An election is over by then; one that starts meanwhile is found soon enough. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * For an answer to what a leader sends. jraft would give a heartbeat up after half an election
   * timeout, and then know nothing of somebody who is merely slow.
   */
  private static final long ANSWER_MILLIS = Patience.LONGEST.toMillis() / 2;

  /** For a connection and the answer to its ping; then the next attempt may begin. */
  private static final long PING_MILLIS = 1_000;

  private final Pings pings = new Pings(this::ping);
  private final LongSupplier nanoClock;
  private @Nullable ReplicaOptions options;
  private final Map<Endpoint, Long> unreachableSince = new ConcurrentHashMap<>();

  RaftRpcClient(com.alipay.remoting.rpc.RpcClient bolt, LongSupplier nanoClock) {
    super(bolt);
    this.nanoClock = nanoClock;
  }

  /** jraft connects by a ping. */
  @Override
  public Object invokeSync(
      Endpoint endpoint, Object request, InvokeContext context, long timeoutMillis)
      throws InterruptedException, RemotingException {
    if (!(request instanceof PingRequest)) {
      return super.invokeSync(endpoint, request, context, timeoutMillis);
    }
    if (options != null && options.isKnownDead(endpoint)) {
      throw new RemotingException(endpoint + " is dead");
    }
    Long since = unreachableSince.get(endpoint);
    if (since != null && nanoClock.getAsLong() - since < PAUSE_NANOS) {
      throw new RemotingException(endpoint + " could not be reached a moment ago");
    }
    try {
      Object answer = pings.await(endpoint, timeoutMillis);
      unreachableSince.remove(endpoint);
      return answer;
    } catch (RemotingException e) {
      unreachableSince.put(endpoint, nanoClock.getAsLong());
      throw e;
    }
  }

  private Object ping(Endpoint endpoint) throws InterruptedException, RemotingException {
    PingRequest ping =
        PingRequest.newBuilder().setSendTimestamp(System.currentTimeMillis()).build();
    return super.invokeSync(endpoint, ping, null, PING_MILLIS);
  }

  @Override
  public boolean checkConnection(Endpoint endpoint, boolean createIfAbsent) {
    boolean connected = checkConnection(endpoint);
    if (!connected && createIfAbsent) {
      pings.begin(endpoint);
    }
    return connected;
  }

  @Override
  public void shutdown() {
    pings.close();
    super.shutdown();
  }

  @Override
  public boolean init(RpcOptions options) {
    this.options = options instanceof ReplicaOptions known ? known : null;
    return super.init(options);
  }

  @Override
  public void invokeAsync(
      Endpoint endpoint,
      Object request,
      InvokeContext context,
      InvokeCallback callback,
      long timeoutMillis)
      throws InterruptedException, RemotingException {
    if (!checkConnection(endpoint, true)) {
      throw new RemotingException("there is no connection to " + endpoint + " yet");
    }
    ReplicaOptions replica = options;
    Patience timed =
        request instanceof AppendEntriesRequest && replica != null ? replica.patience() : null;
    super.invokeAsync(
        endpoint,
        request,
        context,
        new Answer(
            request instanceof GetFileRequest ? new Copying(endpoint, callback) : callback, timed),
        timed != null ? Math.max(timeoutMillis, ANSWER_MILLIS) : timeoutMillis);
  }

  /** Measures how late an answer comes. */
  private final class Answer implements InvokeCallback {
    private final InvokeCallback callback;
    private final @Nullable Patience patience;
    private final long sentNanos = nanoClock.getAsLong();

    private Answer(InvokeCallback callback, @Nullable Patience patience) {
      this.callback = callback;
      this.patience = patience;
    }

    @Override
    public void complete(@Nullable Object result, @Nullable Throwable failure) {
      if (patience != null && failure == null) {
        long now = nanoClock.getAsLong();
        patience.waited(now - sentNanos, now);
      }
      callback.complete(result, failure);
    }

    @Override
    public Executor executor() {
      return callback.executor();
    }
  }

  /** Copies a leader's snapshot, and does not take an error of that one's disk for its own. */
  private record Copying(Endpoint from, InvokeCallback callback) implements InvokeCallback {
    @Override
    public void complete(@Nullable Object result, @Nullable Throwable failure) {
      if (result instanceof ErrorResponse error && SnapshotRequests.isOfTheirDisk(error)) {
        LOG.warn("{} cannot read its snapshot: {}", from, error.getErrorMsg());
        callback.complete(SnapshotRequests.notOfOurDisk(error), null);
      } else {
        callback.complete(result, failure);
      }
    }

    @Override
    public Executor executor() {
      return callback.executor();
    }
  }
}
