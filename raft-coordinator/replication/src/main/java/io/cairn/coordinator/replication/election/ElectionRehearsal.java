package io.cairn.coordinator.replication.election;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftClientService;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;

/**
 * Warms up the election code by asking another coordinator for its vote in term 0. Once the cluster
 * has had a leader, term 0 is outdated, so such a request has no effect. In a new process, the
 * first vote request and the first response take ten times as long as later ones. Without the
 * warm-up, the first real election would therefore be slow. This class is thread-safe.
 */
public final class ElectionRehearsal {
  private final String group;
  private final PeerId self;
  private final RaftClientService client;

  public ElectionRehearsal(String group, PeerId self, RaftClientService client) {
    this.group = group;
    this.self = self;
    this.client = client;
  }

  public void with(PeerId peer) {
    var unused =
        client.preVote(
            peer.getEndpoint(),
            question(peer, true),
            new RpcResponseClosureAdapter<RequestVoteResponse>() {
              @Override
              public void run(Status status) {
                if (status.isOk() && getResponse().getTerm() > 0) {
                  ask(peer);
                }
              }
            });
  }

  private void ask(PeerId peer) {
    var unused =
        client.requestVote(
            peer.getEndpoint(),
            question(peer, false),
            new RpcResponseClosureAdapter<RequestVoteResponse>() {
              @Override
              public void run(Status status) {
                // The response is ignored, because this is not a real election.
              }
            });
  }

  private RequestVoteRequest question(PeerId peer, boolean first) {
    return RequestVoteRequest.newBuilder()
        .setPreVote(first)
        .setGroupId(group)
        .setServerId(self.toString())
        .setPeerId(peer.toString())
        .setTerm(0)
        .setLastLogIndex(0)
        .setLastLogTerm(0)
        .build();
  }
}
