package io.cairn.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Answers each path with what was recorded for it, and remembers what was asked. */
public final class RecordedApi implements AutoCloseable {
  record Answer(int status, String body) {}

  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();
  private final Map<String, Queue<String>> turns = new ConcurrentHashMap<>();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  private final List<String> authorizations = new CopyOnWriteArrayList<>();
  private final CountDownLatch first = new CountDownLatch(1);
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile boolean hangs;

  /** Listens on the loopback address. */
  public RecordedApi() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
  }

  /** Answers that one so from now on. */
  public RecordedApi record(String methodAndPath, int status, String body) {
    answers.put(methodAndPath, new Answer(status, body));
    return this;
  }

  /** Answers with each of these bodies in turn, and then keeps answering with the last. */
  public void recordInTurn(String methodAndPath, String... bodies) {
    record(methodAndPath, 200, bodies[bodies.length - 1]);
    turns.put(methodAndPath, new ConcurrentLinkedQueue<>(List.of(bodies)));
  }

  /** Answers nothing any more. */
  public RecordedApi hang() {
    hangs = true;
    return this;
  }

  /** {@code HOST:PORT}. */
  public String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Each as {@code METHOD PATH BODY}. */
  public List<String> asked() {
    return asked;
  }

  /** Waits until anything was asked; whether it was. */
  public boolean awaitAsked() throws InterruptedException {
    return first.await(60, TimeUnit.SECONDS);
  }

  /** Waits until it was asked something that begins so, as in {@link #asked}. */
  public void awaitAsked(String beginning) throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    synchronized (asked) {
      while (asked.stream().noneMatch(call -> call.startsWith(beginning))) {
        long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
        if (left <= 0) {
          throw new AssertionError("nobody asked " + beginning + ", only " + asked);
        }
        asked.wait(left);
      }
    }
  }

  /** The header of each that was asked; empty when it had none. */
  public List<String> authorizations() {
    return authorizations;
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String key = exchange.getRequestMethod() + " " + exchange.getRequestURI();
    synchronized (asked) {
      asked.add(key + " " + body);
      asked.notifyAll();
    }
    first.countDown();
    String authorization = exchange.getRequestHeaders().getFirst("Authorization");
    authorizations.add(authorization == null ? "" : authorization);
    if (hangs) {
      try {
        closing.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    Answer answer = answers.getOrDefault(key, new Answer(404, "{\"detail\":\"no " + key + "\"}"));
    String turn = turns.containsKey(key) ? turns.get(key).poll() : null;
    byte[] bytes = (turn == null ? answer.body() : turn).getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(answer.status(), bytes.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(bytes);
    }
  }

  @Override
  public void close() {
    closing.countDown();
    server.stop(0);
    threads.shutdownNow();
  }
}
