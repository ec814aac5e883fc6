package io.cairn.coordinator.replication.rpc;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.rpc.impl.core.ReadIndexRequestProcessor;
import com.google.protobuf.Message;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Answers the ReadIndex requests of followers. The answer is the log index that the follower must
 * have applied before it serves a read. Requests are rejected while the set of voters is changing,
 * because jraft could then confirm an outdated leader (see {@link SteadyVoters}). This class is
 * thread-safe.
 */
final class ReadRequests extends ReadIndexRequestProcessor {
  private final Executor executor;

  ReadRequests(Executor executor) {
    super(executor);
    this.executor = executor;
  }

  @Override
  public @Nullable Message processRequest0(
      RaftServerService service, ReadIndexRequest request, RpcRequestClosure done) {
    if (!(service instanceof NodeImpl node)) {
      return super.processRequest0(service, request, done);
    }
    SteadyVoters voters = SteadyVoters.of(node);
    // jraft answers only members, but a new replica must complete a read before it becomes one.
    service.handleReadIndexRequest(
        request.toBuilder().setServerId(request.getPeerId()).build(),
        new RpcResponseClosureAdapter<ReadIndexResponse>() {
          @Override
          public void run(Status status) {
            if (getResponse() == null) {
              done.run(status);
            } else {
              voters.ifStill(executor, () -> done.sendResponse(getResponse()), done::run);
            }
          }
        });
    return null;
  }
}
