package io.cairn.coordinator.replication.election;

import com.alipay.sofa.jraft.core.NodeFacts;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.impl.core.RequestVoteRequestProcessor;
import com.google.protobuf.Message;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers vote and pre-vote requests, including those from candidates that this replica does not
 * know as members.
 *
 * <p>By itself, jraft denies pre-votes to unknown candidates. Suppose that one of three replicas is
 * offline while another is replaced. After its return, that replica would reject the new member. If
 * the leader died at that point, the two live replicas could not elect a new leader. Raft therefore
 * requires servers to vote for candidates outside their configuration (D. Ongaro, Consensus:
 * Bridging Theory and Practice, 2014, section 4.1). A removed member still cannot disrupt the
 * cluster, because its requests must pass the usual checks: no leader may be alive, and the
 * candidate's log must be up to date.
 *
 * <p>This class also avoids split votes between two simultaneous candidates, by making one of them
 * wait (see {@link LeaderWatch}). This class is thread-safe.
 */
public final class VoteRequests extends RequestVoteRequestProcessor {
  private static final Logger LOG = LoggerFactory.getLogger(VoteRequests.class);

  private final Candidates candidates;

  /** Decides which candidates have to wait for their pre-vote. The methods must not block. */
  public interface Candidates {
    /** The policy that never makes a candidate wait. */
    Candidates WELCOME = (candidate, newer) -> false;

    /**
     * Returns whether to deny this candidate a pre-vote for now. {@code newer} is true if the
     * candidate's log is longer than this replica's.
     */
    boolean mustWait(PeerId candidate, boolean newer);

    /** Called when this replica has granted a pre-vote. */
    default void granted() {}

    /** Called when this replica has granted its vote in the given term. */
    default void voted(PeerId candidate, long term) {}
  }

  public VoteRequests(Executor executor, Candidates candidates) {
    super(executor);
    this.candidates = candidates;
  }

  @Override
  public Message processRequest0(
      RaftServerService service, RequestVoteRequest request, RpcRequestClosure done) {
    PeerId candidate = new PeerId();
    if (!candidate.parse(request.getServerId()) || !(service instanceof NodeImpl node)) {
      return super.processRequest0(service, request, done);
    }
    if (!request.getPreVote()) {
      Message answer = super.processRequest0(service, request, done);
      if (isGranted(answer)) {
        candidates.voted(candidate, request.getTerm());
      }
      return answer;
    }
    if (candidates.mustWait(candidate, request.getLastLogIndex() > node.getLastLogIndex())) {
      return RequestVoteResponse.newBuilder()
          .setTerm(NodeFacts.term(node))
          .setGranted(false)
          .build();
    }
    RequestVoteRequest asked = request;
    if (!node.getCurrentConf().contains(candidate)) {
      // Pass jraft's membership check by putting this replica's own id into the request. All other
      // checks still apply.
      LOG.info("{} is a candidate, but this replica does not know it as a member", candidate);
      asked = request.toBuilder().setServerId(request.getPeerId()).build();
    }
    Message answer = super.processRequest0(service, asked, done);
    if (isGranted(answer)) {
      candidates.granted();
    }
    return answer;
  }

  private static boolean isGranted(Message answer) {
    return answer instanceof RequestVoteResponse response && response.getGranted();
  }
}
