package io.cairn.coordinator.admin.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.leader.store.StoreFit;
import io.cairn.storage.blob.InMemoryBlobStore;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.io.content.AsyncContent;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class JarReceiverTest {
  private final InMemoryBlobStore blobs = new InMemoryBlobStore();
  private final ExecutorService oneThread = Executors.newSingleThreadExecutor();
  private final JarReceiver receiver =
      new JarReceiver(blobs, () -> StoreFit.RIGHT, oneThread, () -> 0);

  @AfterEach
  void stop() {
    oneThread.shutdownNow();
  }

  /** Returns when the receiver has taken it. */
  private static void send(AsyncContent to, String part, boolean last) throws Exception {
    Callback.Completable taken = new Callback.Completable();
    to.write(last, ByteBuffer.wrap(part.getBytes(StandardCharsets.UTF_8)), taken);
    taken.get(60, TimeUnit.SECONDS);
  }

  private static int refusal(CompletableFuture<Reply> answer) {
    ExecutionException failure =
        assertThrows(ExecutionException.class, () -> answer.get(60, TimeUnit.SECONDS));
    return assertInstanceOf(ProblemException.class, failure.getCause()).problem().status();
  }

  @Test
  void peopleOnSlowLinesKeepNobodyWaiting() throws Exception {
    List<AsyncContent> slow = new ArrayList<>();
    List<CompletableFuture<Reply>> late = new ArrayList<>();
    for (int i = 1; i < Limits.JARS_COMING; i++) {
      AsyncContent body = new AsyncContent();
      slow.add(body);
      late.add(receiver.receive(body, 2));
      send(body, "a", false);
    }
    AsyncContent quick = new AsyncContent();
    CompletableFuture<Reply> stored = receiver.receive(quick, 3);
    assertEquals(429, refusal(receiver.receive(new AsyncContent(), 1)), "there is no place left");
    send(quick, "jar", true);
    assertEquals(200, stored.get(60, TimeUnit.SECONDS).status());
    for (AsyncContent body : slow) {
      send(body, "b", true);
    }
    for (CompletableFuture<Reply> answer : late) {
      assertEquals(200, answer.get(60, TimeUnit.SECONDS).status());
    }
    assertEquals(2, blobs.list("jars").size(), "the same content is stored once");
    assertEquals(List.of(), blobs.list("jars/uploading"));
  }

  @Test
  void aLineOnWhichHardlyAnythingMovesEnds() {
    JarReceiver.LeastSpeed speed = new JarReceiver.LeastSpeed();
    long minute = Limits.JAR_SPEED_OVER.toNanos();
    for (int i = 0; i < 10; i++) {
      speed.waited(minute);
      speed.took(Limits.LEAST_JAR_BYTES); // slow, but it moves
    }
    speed.waited(minute - 1);
    speed.took(1);
    speed.waited(1);
    ProblemException ended = assertThrows(ProblemException.class, () -> speed.took(1));
    assertEquals(408, ended.problem().status());
  }
}
