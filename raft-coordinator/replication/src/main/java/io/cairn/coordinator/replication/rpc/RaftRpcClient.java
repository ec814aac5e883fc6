package io.cairn.coordinator.replication.rpc;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.PingRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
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
 * The client that sends Raft messages to the other coordinators. It extends jraft's client to
 * measure response times and to briefly remember unreachable peers. Connections are opened in the
 * background by {@link Pings}.
 *
 * <p>During an election, jraft connects to each coordinator three times in a row: for the pre-vote,
 * for the vote, and to start replicating. If a peer's machine is down, jraft's own client waits for
 * the full connect timeout all three times. This client waits only the first time. This class is
 * thread-safe.
 */
final class RaftRpcClient extends BoltRpcClient {
  private static final Logger LOG = LoggerFactory.getLogger(RaftRpcClient.class);

  /**
   * How long a peer is remembered as unreachable. The time is long enough to cover one election,
   * and short enough that a restarted peer is found quickly.
   */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /**
   * The minimum timeout for AppendEntries requests. With its own timeout, jraft would abandon a
   * heartbeat after half an election timeout. The response time of a slower peer could then never
   * be measured.
   */
  private static final long ANSWER_MILLIS = Patience.LONGEST.toMillis() / 2;

  /** The time limit for connecting and pinging. When it expires, the next attempt may start. */
  private static final long PING_MILLIS = 1_000;

  private final Pings pings = new Pings(this::ping);
  private final LongSupplier nanoClock;
  private @Nullable ReplicaOptions options;
  private final Map<Endpoint, Long> unreachableSince = new ConcurrentHashMap<>();

  RaftRpcClient(com.alipay.remoting.rpc.RpcClient bolt, LongSupplier nanoClock) {
    super(bolt);
    this.nanoClock = nanoClock;
  }

  /** Sends a request and waits. Pings get special handling, because jraft uses them to connect. */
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
    // A request for term 0 is an ElectionRehearsal.
    if (request instanceof RequestVoteRequest vote && vote.getTerm() > 0 && replica != null) {
      super.invokeAsync(
          endpoint,
          request,
          context,
          replica.voteAnswer(vote.getPreVote(), callback),
          timeoutMillis);
      return;
    }
    ReplicaOptions timed = request instanceof AppendEntriesRequest ? replica : null;
    super.invokeAsync(
        endpoint,
        request instanceof TimeoutNowRequest handover && replica != null
            ? replica.explained(handover)
            : request,
        context,
        new Answer(
            request instanceof GetFileRequest ? new Copying(endpoint, callback) : callback, timed),
        timed != null ? Math.max(timeoutMillis, ANSWER_MILLIS) : timeoutMillis);
  }

  /** Wraps a callback to measure the response time. */
  private final class Answer implements InvokeCallback {
    private final InvokeCallback callback;
    private final @Nullable ReplicaOptions timed;
    private final long sentNanos = nanoClock.getAsLong();

    private Answer(InvokeCallback callback, @Nullable ReplicaOptions timed) {
      this.callback = callback;
      this.timed = timed;
    }

    @Override
    public void complete(@Nullable Object result, @Nullable Throwable failure) {
      if (timed != null && failure == null) {
        long now = nanoClock.getAsLong();
        timed.answered(now - sentNanos, now);
      }
      callback.complete(result, failure);
    }

    @Override
    public Executor executor() {
      return callback.executor();
    }
  }

  /**
   * Wraps the callback of a snapshot download. If the leader reports a disk error, the wrapper
   * changes the error code, so that jraft does not conclude that this replica's own disk has
   * failed.
   */
  private record Copying(Endpoint from, InvokeCallback callback) implements InvokeCallback {
    @Override
    public void complete(@Nullable Object result, @Nullable Throwable failure) {
      if (result instanceof ErrorResponse error && SnapshotRequests.isRemoteDiskError(error)) {
        LOG.warn("{} cannot read its snapshot: {}", from, error.getErrorMsg());
        callback.complete(SnapshotRequests.withNeutralCode(error), null);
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
