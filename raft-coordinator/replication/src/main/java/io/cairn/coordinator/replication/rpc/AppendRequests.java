package io.cairn.coordinator.replication.rpc;

import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import com.google.protobuf.Message;
import java.util.concurrent.Executor;

/**
 * Handles the leader's AppendEntries requests, including heartbeats, and reports each one to a
 * listener. This class is thread-safe.
 */
final class AppendRequests extends AppendEntriesRequestProcessor {
  private final Heard heard;

  /** Is notified of each message from a leader. It must not block. */
  interface Heard {
    void from(long term, String peer);
  }

  AppendRequests(Executor executor, Heard heard) {
    super(executor);
    this.heard = heard;
  }

  @Override
  public Message processRequest0(
      RaftServerService service, AppendEntriesRequest request, RpcRequestClosure done) {
    heard.from(request.getTerm(), request.getServerId());
    return super.processRequest0(service, request, done);
  }
}
