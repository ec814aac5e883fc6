package io.cairn.admin;

import io.cairn.changes.SimulatedCluster;
import io.cairn.coordinator.http.Reply;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Flow;

/**
 * Takes the place of the client's network, and hands each request to the {@link SimulatedCluster}.
 */
public final class DirectRequests {
  private DirectRequests() {}

  static StaggeredCall.Answer call(Transport transport, String path, HttpRequest.Builder request)
      throws Exception {
    HttpRequest built = request.uri(URI.create("http://127.0.0.1/")).build();
    return slow(
        transport,
        path,
        request,
        built.bodyPublisher().orElse(HttpRequest.BodyPublishers.noBody()));
  }

  static StaggeredCall.Answer slow(
      Transport transport, String path, HttpRequest.Builder request, HttpRequest.BodyPublisher body)
      throws Exception {
    Reply reply = SimulatedCluster.current().answer(path, read(body));
    return new StaggeredCall.Answer("c1", reply.status(), reply.body(), null);
  }

  private static byte[] read(HttpRequest.BodyPublisher body) {
    HttpResponse.BodySubscriber<byte[]> bytes = HttpResponse.BodySubscribers.ofByteArray();
    body.subscribe(
        new Flow.Subscriber<ByteBuffer>() {
          @Override
          public void onSubscribe(Flow.Subscription subscription) {
            bytes.onSubscribe(subscription);
          }

          @Override
          public void onNext(ByteBuffer part) {
            bytes.onNext(List.of(part));
          }

          @Override
          public void onError(Throwable failure) {
            bytes.onError(failure);
          }

          @Override
          public void onComplete() {
            bytes.onComplete();
          }
        });
    return bytes.getBody().toCompletableFuture().join();
  }
}
