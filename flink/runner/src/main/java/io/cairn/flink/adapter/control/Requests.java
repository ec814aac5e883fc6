package io.cairn.flink.adapter.control;

import io.cairn.flink.adapter.control.Message.Kind;
import java.io.IOException;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.flink.api.common.functions.AggregateFunction;
import org.apache.flink.util.ExceptionUtils;
import org.apache.flink.util.InstantiationUtil;
import org.apache.flink.util.SerializedThrowable;
import org.jspecify.annotations.Nullable;

/**
 * Answers the subtasks' requests: coordination requests, updates of global aggregates, and requests
 * for input splits. As on Flink, a request that fails is an error of the subtask that has made it.
 * Only the control task's thread may use this class. The control task stands in for Flink's
 * JobManager.
 */
final class Requests {
  private final Coordinators coordinators;
  private final ClassLoader loader;

  /** The global aggregates. As on Flink, they are in no checkpoint. */
  private final Map<String, Object> accumulators = new HashMap<>();

  Requests(Coordinators coordinators, ClassLoader loader) {
    this.coordinators = coordinators;
    this.loader = loader;
  }

  /** Gives exactly one answer to {@code reply}, now or later on a coordinator's thread. */
  void answer(Message request, int subtask, Formats formats, Consumer<Message> reply) {
    CompletableFuture<?> result;
    try {
      result =
          switch (request.kind()) {
            case COORDINATION_REQUEST ->
                coordinators.handleRequest(
                    request.operator(),
                    InstantiationUtil.deserializeObject(request.payload(), loader));
            case AGGREGATE_REQUEST ->
                CompletableFuture.completedFuture(aggregate(request.payload()));
            case SPLIT_REQUEST -> CompletableFuture.completedFuture(formats.nextSplit(subtask));
            default -> throw new IllegalArgumentException(request.kind() + " is not a request");
          };
    } catch (Exception e) {
      result = CompletableFuture.failedFuture(e);
    }
    var unused =
        result
            .thenApply(value -> replyOf(Kind.RESULT, request, value))
            .exceptionally(failure -> failureOf(request, failure))
            .thenAccept(reply);
  }

  private @Nullable Object aggregate(byte[] serialized) throws IOException, ClassNotFoundException {
    AggregateUpdate update = InstantiationUtil.deserializeObject(serialized, loader);
    @SuppressWarnings("unchecked") // all updates of one aggregate use the same types
    var function = (AggregateFunction<Object, Object, Object>) update.function();
    Object before = accumulators.get(update.name());
    Object after =
        function.add(update.aggregand(), before == null ? function.createAccumulator() : before);
    accumulators.put(update.name(), after);
    return function.getResult(after);
  }

  private static Message failureOf(Message request, Throwable failure) {
    // This form can be serialized even if the exception cannot.
    Throwable cause = new SerializedThrowable(ExceptionUtils.stripCompletionException(failure));
    return replyOf(Kind.FAILURE, request, cause);
  }

  static Message replyOf(Kind kind, Message request, @Nullable Object value) {
    try {
      return Message.of(kind, request.number(), InstantiationUtil.serializeObject(value));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The payload of an {@link Kind#AGGREGATE_REQUEST}. */
  record AggregateUpdate(String name, Object aggregand, AggregateFunction<?, ?, ?> function)
      implements Serializable {}
}
