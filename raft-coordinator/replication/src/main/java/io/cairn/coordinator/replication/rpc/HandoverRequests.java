package io.cairn.coordinator.replication.rpc;

import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.impl.core.TimeoutNowRequestProcessor;
import com.google.protobuf.Message;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Handles a leader's request to take over, and reports it to a listener that must not block. */
final class HandoverRequests extends TimeoutNowRequestProcessor {
  private final Consumer<TimeoutNowRequest> listener;

  HandoverRequests(Executor executor, Consumer<TimeoutNowRequest> listener) {
    super(executor);
    this.listener = listener;
  }

  @Override
  public Message processRequest0(
      RaftServerService service, TimeoutNowRequest request, RpcRequestClosure done) {
    listener.accept(request);
    return super.processRequest0(service, request, done);
  }
}
