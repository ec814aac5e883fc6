package io.cairn.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A minimal S3 server for fault injection. It runs in this process on a loopback port and keeps one
 * bucket in memory. A test can make it reject requests, delay them or lose their responses. For
 * more faithful S3 behavior, use {@link S3Server}.
 *
 * <p>This class is thread-safe.
 */
public final class MemoryS3 implements Closeable {
  /** The name of the bucket. */
  public static final String BUCKET = "cairn";

  private static final Pattern KEY = Pattern.compile("<Key>(.*?)</Key>");
  private static final Pattern RANGE = Pattern.compile("bytes=(\\d+)-(\\d*)");

  static {
    // Without this property, each response with a body waits 40 ms for a delayed TCP ACK. It must
    // be set before the first server starts, because the JDK reads it only once.
    System.setProperty("sun.net.httpserver.nodelay", "true");
  }

  private final MemoryBucket bucket = new MemoryBucket();
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool(MemoryS3::thread);
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Set<InetSocketAddress> clients = ConcurrentHashMap.newKeySet();
  private volatile Function<String, Fault> faults = request -> Fault.NONE;
  private volatile String authorization = "";

  /**
   * The fault to inject into one request.
   *
   * @param status the HTTP error to return instead of executing the request, or 0 to execute it
   * @param code S3's code for that error
   * @param answerLost whether the connection is closed instead of sending the response
   * @param delay how long to wait before handling the request
   */
  public record Fault(int status, String code, boolean answerLost, Duration delay) {
    /** Handles the request normally. */
    public static final Fault NONE = new Fault(0, "", false, Duration.ZERO);

    /** Executes the request, but loses its response. */
    public static final Fault ANSWER_LOST = new Fault(0, "", true, Duration.ZERO);

    /** Returns a fault that rejects the request with an HTTP error. */
    public static Fault refusal(int status) {
      return refusal(status, status == 503 ? "SlowDown" : "Refused");
    }

    /** Returns a fault that rejects the request with an HTTP error and an error code of S3. */
    public static Fault refusal(int status, String code) {
      return new Fault(status, code, false, Duration.ZERO);
    }

    /** Returns a fault that only delays the request. */
    public static Fault slow(Duration delay) {
      return new Fault(0, "", false, delay);
    }
  }

  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  private record Reply(int status, byte[] body) {
    static Reply empty(int status) {
      return new Reply(status, new byte[0]);
    }

    static Reply xml(String text) {
      return new Reply(200, text.getBytes(UTF_8));
    }

    static Reply error(int status, String code) {
      String text = "<Error><Code>" + code + "</Code><Message>" + code + "</Message></Error>";
      return new Reply(status, text.getBytes(UTF_8));
    }
  }

  private MemoryS3(HttpServer server) {
    this.server = server;
  }

  /** Starts a server, which is ready when this method returns. */
  public static MemoryS3 start() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    MemoryS3 s3 = new MemoryS3(server);
    server.setExecutor(s3.threads);
    server.createContext("/", s3::serve);
    server.start();
    return s3;
  }

  private static Thread thread(Runnable work) {
    Thread thread = new Thread(work, "memory-s3");
    thread.setDaemon(true);
    return thread;
  }

  /**
   * Sets the function that chooses the fault for each request. It receives the request in the form
   * {@code PUT path/of/object?query}.
   */
  public void faults(Function<String, Fault> decision) {
    faults = decision;
  }

  /** Returns the keys of all objects. */
  public List<String> keys() {
    return bucket.keys();
  }

  /** Returns the signature of the last request, which names the id of its access key. */
  public String lastAuthorization() {
    return authorization;
  }

  /** Returns how many connections clients have opened so far. */
  public int connections() {
    return clients.size();
  }

  /** Returns the Hadoop properties that a client needs to connect to this server. */
  public Map<String, String> client() {
    return Map.of(
        "fs.s3a.endpoint", "http://localhost:" + server.getAddress().getPort(),
        "fs.s3a.endpoint.region", "us-east-1",
        "fs.s3a.access.key", "test",
        "fs.s3a.secret.key", "test");
  }

  private void serve(HttpExchange exchange) throws IOException {
    clients.add(exchange.getRemoteAddress());
    authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
    String path = exchange.getRequestURI().getPath();
    String key = path.substring(Math.min(path.length(), BUCKET.length() + 2));
    String query = exchange.getRequestURI().getRawQuery();
    String request = exchange.getRequestMethod() + " " + key + (query == null ? "" : "?" + query);
    byte[] body = body(exchange);
    Fault fault = faults.apply(request);
    pause(fault.delay());
    Reply reply =
        fault.status() == 0
            ? answer(exchange, key, parameters(query), body)
            : Reply.error(fault.status(), fault.code());
    if (fault.answerLost()) {
      exchange.close();
      throw new IOException("the connection is closed on purpose, to lose the response");
    }
    boolean head = exchange.getRequestMethod().equals("HEAD");
    boolean empty = head || reply.body().length == 0;
    if (head) {
      exchange.getResponseHeaders().set("Content-Length", "" + reply.body().length);
    }
    exchange.sendResponseHeaders(reply.status(), empty ? -1 : reply.body().length);
    if (!empty) {
      exchange.getResponseBody().write(reply.body());
    }
    exchange.close();
  }

  private void pause(Duration delay) throws IOException {
    try {
      if (!delay.isZero() && closed.await(delay.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new IOException("the server is closed");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Reply answer(HttpExchange exchange, String key, Map<String, String> asked, byte[] body) {
    boolean onlyIfFree = exchange.getRequestHeaders().containsKey("If-None-Match");
    String upload = asked.getOrDefault("uploadId", "");
    return switch (exchange.getRequestMethod()) {
      case "HEAD", "GET" ->
          key.isEmpty()
              ? Reply.xml(
                  bucket.list(
                      asked.getOrDefault("prefix", ""), asked.getOrDefault("delimiter", "")))
              : read(exchange, key);
      case "PUT" -> {
        if (!upload.isEmpty()) {
          int part = Integer.parseInt(asked.getOrDefault("partNumber", ""));
          yield bucket.part(upload, part, body)
              ? tagged(exchange, body)
              : Reply.error(404, "NoSuchUpload");
        }
        yield bucket.put(key, body, onlyIfFree)
            ? tagged(exchange, body)
            : Reply.error(412, "PreconditionFailed");
      }
      case "POST" -> post(key, asked, onlyIfFree, body);
      case "DELETE" -> {
        if (upload.isEmpty()) {
          bucket.delete(key);
        } else {
          bucket.end(upload);
        }
        yield Reply.empty(204);
      }
      default -> Reply.error(501, "NotImplemented");
    };
  }

  private Reply post(String key, Map<String, String> asked, boolean onlyIfFree, byte[] body) {
    if (asked.containsKey("uploads")) {
      return Reply.xml(
          "<InitiateMultipartUploadResult><UploadId>"
              + bucket.begin()
              + "</UploadId></InitiateMultipartUploadResult>");
    }
    if (asked.containsKey("delete")) {
      Matcher keys = KEY.matcher(new String(body, UTF_8));
      while (keys.find()) {
        bucket.delete(keys.group(1));
      }
      return Reply.xml("<DeleteResult></DeleteResult>");
    }
    String upload = asked.getOrDefault("uploadId", "");
    byte[] whole = bucket.whole(upload);
    if (whole == null) { // Many stores answer this way for an upload that is already completed.
      return Reply.error(404, "NoSuchUpload");
    }
    if (!bucket.put(key, whole, onlyIfFree)) {
      return Reply.error(412, "PreconditionFailed");
    }
    bucket.end(upload);
    return Reply.xml(
        "<CompleteMultipartUploadResult><ETag>"
            + MemoryBucket.tag(whole)
            + "</ETag></CompleteMultipartUploadResult>");
  }

  private Reply read(HttpExchange exchange, String key) {
    byte[] content = bucket.get(key);
    if (content == null) {
      return Reply.error(404, "NoSuchKey");
    }
    exchange.getResponseHeaders().set("Last-Modified", "Thu, 01 Jan 2026 00:00:00 GMT");
    Reply whole = tagged(exchange, content);
    String range = exchange.getRequestHeaders().getFirst("Range");
    Matcher asked = RANGE.matcher(range == null ? "" : range);
    if (!asked.matches()) {
      return new Reply(whole.status(), content);
    }
    int from = Integer.parseInt(asked.group(1));
    int last = asked.group(2).isEmpty() ? content.length : Integer.parseInt(asked.group(2));
    int end = Math.min(content.length, last + 1);
    exchange
        .getResponseHeaders()
        .set("Content-Range", "bytes " + from + "-" + (end - 1) + "/" + content.length);
    return new Reply(206, Arrays.copyOfRange(content, from, end));
  }

  private static Reply tagged(HttpExchange exchange, byte[] content) {
    exchange.getResponseHeaders().set("ETag", "\"" + MemoryBucket.tag(content) + "\"");
    return Reply.empty(200);
  }

  private static Map<String, String> parameters(String query) {
    Map<String, String> parameters = new HashMap<>();
    for (String each : query == null ? new String[0] : query.split("&")) {
      String[] pair = each.split("=", 2);
      parameters.put(pair[0], pair.length < 2 ? "" : URLDecoder.decode(pair[1], UTF_8));
    }
    return parameters;
  }

  /**
   * Returns the request body. Without HTTPS, S3 clients send the body in signed chunks, and each
   * chunk is preceded by its length in hexadecimal. This method joins the contents of those chunks.
   */
  private static byte[] body(HttpExchange exchange) throws IOException {
    byte[] raw = exchange.getRequestBody().readAllBytes();
    if (!exchange.getRequestHeaders().containsKey("x-amz-decoded-content-length")) {
      return raw;
    }
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    int at = 0;
    while (true) {
      int end = at;
      while (raw[end] != '\r') {
        end++;
      }
      String line = new String(raw, at, end - at, UTF_8);
      int length = Integer.parseInt(line.split(";", 2)[0], 16);
      if (length == 0) {
        return content.toByteArray();
      }
      content.write(raw, end + 2, length);
      at = end + 2 + length + 2;
    }
  }

  @Override
  public void close() {
    closed.countDown();
    server.stop(0);
    threads.shutdownNow();
  }
}
