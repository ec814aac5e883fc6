package io.cairn.flink.adapter.control;

import io.cairn.flink.adapter.control.Message.Kind;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.apache.flink.runtime.operators.coordination.CoordinationRequest;
import org.apache.flink.streaming.api.operators.collect.CollectSinkAddressEvent;
import org.apache.flink.streaming.api.operators.collect.CollectSinkOperatorCoordinator;
import org.apache.flink.util.FlinkRuntimeException;
import org.apache.flink.util.IOUtils;
import org.apache.flink.util.InstantiationUtil;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the rows of {@code collect()} from the sink of this subtask. Flink's sink serves them on
 * a socket, which Flink's coordinator would read across the network. On Cairn, that socket is bound
 * to the loopback interface, and the rows cross the network in the job's own channels. This class
 * is thread-safe.
 */
final class CollectedRows {
  private @Nullable CollectSinkOperatorCoordinator reader;
  private boolean closed;

  /** The payload of a {@link Kind#COLLECT_REQUEST}. */
  record Request(int port, CoordinationRequest request) implements Serializable {}

  /** Starts to fetch rows, and later gives the result to {@code reply}. */
  synchronized void fetch(Message message, Consumer<Message> reply) {
    if (closed) {
      return;
    }
    try {
      Request asked =
          InstantiationUtil.deserializeObject(message.payload(), getClass().getClassLoader());
      var unused =
          reader(asked.port())
              .handleCoordinationRequest(asked.request())
              .thenApply(rows -> Requests.replyOf(Kind.RESULT, message, rows))
              .thenAccept(reply);
    } catch (Exception e) {
      throw new FlinkRuntimeException("the collected rows cannot be fetched", e);
    }
  }

  private CollectSinkOperatorCoordinator reader(int port) throws Exception {
    if (reader == null) {
      reader = new CollectSinkOperatorCoordinator(0); // 0 means no timeout.
      reader.start();
      reader.handleEventFromOperator(0, 0, addressOf(port));
    }
    return reader;
  }

  static CollectSinkAddressEvent addressOf(int port) {
    return new CollectSinkAddressEvent(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  synchronized void close() {
    closed = true;
    IOUtils.closeQuietly(reader);
  }
}
