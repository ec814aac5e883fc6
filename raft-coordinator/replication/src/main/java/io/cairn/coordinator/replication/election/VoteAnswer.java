package io.cairn.coordinator.replication.election;

import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Receives the response to one vote or pre-vote request, and passes it on to jraft.
 *
 * <p>A vote request that is denied or fails shortens the {@link OpenElection}. A granted pre-vote
 * that is outdated is passed on as a denial. jraft would otherwise begin a new term, even if the
 * leader has been heard again while the response was on its way. This class is thread-safe.
 */
public final class VoteAnswer implements InvokeCallback {
  private final boolean preVote;
  private final InvokeCallback callback;
  private final LeaderWatch watch;
  private final ElectionTimes times;
  private final LongSupplier nanoClock;
  private final long askedNanos;

  /** Creates the callback for a request that is sent now. */
  public VoteAnswer(
      boolean preVote,
      InvokeCallback callback,
      LeaderWatch watch,
      ElectionTimes times,
      LongSupplier nanoClock) {
    this.preVote = preVote;
    this.callback = callback;
    this.watch = watch;
    this.times = times;
    this.nanoClock = nanoClock;
    this.askedNanos = nanoClock.getAsLong();
  }

  @Override
  public void complete(@Nullable Object result, @Nullable Throwable failure) {
    Object passedOn = result;
    if (result instanceof RequestVoteResponse response && response.getGranted()) {
      if (!preVote) {
        watch.electionAdvanced(nanoClock.getAsLong());
      } else if (watch.isPreVoteOutdated(askedNanos, nanoClock.getAsLong())) {
        passedOn = response.toBuilder().setGranted(false).build();
      }
    } else if (!preVote) {
      times.voteDenied(askedNanos);
    }
    callback.complete(passedOn, failure);
  }

  @Override
  public Executor executor() {
    return callback.executor();
  }
}
