package io.cairn.coordinator.replication.rpc;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.GetFileRequest;
import com.alipay.sofa.jraft.rpc.impl.core.GetFileRequestProcessor;
import com.google.protobuf.Message;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Serves the leader's snapshot to a follower. If the leader cannot read its snapshot, jraft
 * responds with the error EIO. The follower would mistake that error for a failure of its own disk
 * and would halt, again after every restart. This class therefore changes the error code and lets
 * the leader handle the problem. This class is thread-safe.
 */
final class SnapshotRequests extends GetFileRequestProcessor {
  private final Consumer<String> unreadable;

  /**
   * Creates a handler that reports read errors of this replica's snapshot to {@code unreadable}.
   */
  SnapshotRequests(Executor executor, Consumer<String> unreadable) {
    super(executor);
    this.unreadable = unreadable;
  }

  @Override
  public Message processRequest(GetFileRequest request, RpcRequestClosure done) {
    Message answer = super.processRequest(request, done);
    if (answer instanceof ErrorResponse error && isRemoteDiskError(error)) {
      unreadable.accept(error.getErrorMsg());
      return withNeutralCode(error);
    }
    return answer;
  }

  /** Returns whether a response says that the sender cannot read its snapshot. */
  static boolean isRemoteDiskError(ErrorResponse answer) {
    return answer.getErrorCode() == RaftError.EIO.getNumber();
  }

  /** Returns the response with an error code that the follower does not blame on its own disk. */
  static ErrorResponse withNeutralCode(ErrorResponse answer) {
    return answer.toBuilder().setErrorCode(RaftError.EINVAL.getNumber()).build();
  }
}
