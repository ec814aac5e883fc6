package io.cairn.formats;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.formats.SchemaRegistry.Login;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A client for the REST API of Confluent's schema registry. After a transient error, a request is
 * retried until the retry timeout has passed. This class is thread-safe.
 */
final class RegistryClient {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
  private static final long FIRST_PAUSE_MILLIS = 100;
  private static final long LONGEST_PAUSE_MILLIS = 2_000;

  /**
   * The maximum number of references that are followed for one schema. This limits the number of
   * requests and the depth of the recursion.
   */
  private static final int MAX_REFERENCES = 1_000;

  private static final int MAX_CHARACTERS = 300;
  private static final int OK = 200;
  private static final int FIRST_SERVER_ERROR = 500;
  private static final int SCHEMA_NOT_FOUND = 40403;
  private static final String BY_ID = "schemas/ids/";
  private static final JsonMapper JSON = new JsonMapper();

  private final URI address;
  private final String name;
  private final Optional<Login> login;
  private final Duration retryTimeout;
  private volatile @Nullable HttpClient client;

  /**
   * Creates a client.
   *
   * @param name the name of the registry in error messages, which must contain no password
   */
  RegistryClient(URI address, String name, Optional<Login> login, Duration retryTimeout) {
    this.address = address;
    this.name = name;
    this.login = login;
    this.retryTimeout = retryTimeout;
  }

  /** Signals that the registry works, but has no usable Avro schema with the requested id. */
  static final class UnusableSchemaException extends IOException {
    private static final long serialVersionUID = 1L;

    UnusableSchemaException(String reason) {
      super(reason);
    }
  }

  /**
   * Fetches the schema with this id, including the schemas that it refers to.
   *
   * @param waiting receives each error after which the request is retried
   * @throws UnusableSchemaException if there is no such schema, or it is not a valid Avro schema
   */
  Schema schema(int id, Consumer<RegistryException> waiting) throws IOException {
    return parse(ask(BY_ID + id, null, waiting), new Schema.Parser(), new HashSet<>(), waiting);
  }

  /**
   * Fetches and parses the schemas that a schema refers to, and then parses the schema itself. Avro
   * refuses a second definition of a name, so each referenced schema must be parsed only once. For
   * that purpose, {@code seen} holds the request paths and the texts of the schemas that have been
   * fetched so far.
   */
  private Schema parse(
      JsonNode answer, Schema.Parser parser, Set<String> seen, Consumer<RegistryException> waiting)
      throws IOException {
    String type = answer.path("schemaType").asText("AVRO");
    if (!type.equals("AVRO")) {
      throw new UnusableSchemaException("its type is " + type + ", not Avro");
    }
    for (JsonNode reference : answer.path("references")) {
      String path =
          subject(reference.path("subject").asText())
              + "/versions/"
              + reference.path("version").asInt();
      if (seen.size() > 2 * MAX_REFERENCES) { // The set holds a path and a text for each reference.
        throw new UnusableSchemaException("it has more than " + MAX_REFERENCES + " references");
      }
      if (seen.add(path)) {
        JsonNode other = ask(path, null, waiting);
        if (seen.add(other.path("schema").asText())) { // Two subjects may have the same schema.
          Schema unused = parse(other, parser, seen, waiting);
        }
      }
    }
    try {
      return parser.parse(answer.path("schema").asText());
    } catch (AvroRuntimeException e) {
      throw new UnusableSchemaException("it is not a valid schema: " + line(e.getMessage()));
    }
  }

  /**
   * Registers a schema under a subject and returns its id. A known schema keeps the id that it has.
   */
  int register(String subject, Schema schema) throws IOException {
    ObjectNode body = JSON.createObjectNode().put("schema", schema.toString());
    return ask(subject(subject) + "/versions", body, error -> {}).path("id").asInt();
  }

  private static String subject(String name) {
    return "subjects/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private JsonNode ask(String path, @Nullable JsonNode body, Consumer<RegistryException> waiting)
      throws IOException {
    HttpRequest request = request(path, body);
    long deadline = System.nanoTime() + retryTimeout.toNanos();
    try {
      for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
        long millis = pause;
        try {
          HttpResponse<String> answer = send(request);
          millis = Math.max(pause, retryAfterMillis(answer));
          return content(path, answer, body == null ? "schema" : "id");
        } catch (RegistryException e) {
          long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
          if (!e.isTransient() || left <= 0) {
            throw e;
          }
          waiting.accept(e);
          Thread.sleep(Math.min(millis, left));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while asking " + name);
    }
  }

  private HttpRequest request(String path, @Nullable JsonNode body) throws RegistryException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(address.resolve(path))
            .header("Accept", "application/vnd.schemaregistry.v1+json, application/json");
    if (login.isPresent()) {
      request.header("Authorization", "Basic " + credentials(login.get()));
    }
    if (body != null) {
      request.header("Content-Type", "application/vnd.schemaregistry.v1+json");
      request.POST(BodyPublishers.ofString(body.toString()));
    }
    return request.build();
  }

  private String credentials(Login known) throws RegistryException {
    byte[] both = (known.user() + ":" + password(known)).getBytes(StandardCharsets.UTF_8);
    return Base64.getEncoder().encodeToString(both);
  }

  private String password(Login known) throws RegistryException {
    try {
      return known.password().value();
    } catch (IOException e) {
      throw RegistryException.permanentError(
          "cannot read the password for " + name + ": " + e.getMessage(), e);
    }
  }

  /**
   * Sends a request and waits for the whole response. The timeout of {@code HttpRequest} is not
   * used, because it covers only the headers and would not limit a body that stalls.
   */
  private HttpResponse<String> send(HttpRequest request)
      throws RegistryException, InterruptedException {
    CompletableFuture<HttpResponse<String>> answer =
        client().sendAsync(request, HttpResponse.BodyHandlers.ofString());
    try {
      return answer.get(REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw RegistryException.transientError(
          name + " does not answer within " + REQUEST_TIMEOUT.toSeconds() + " s", null);
    } catch (ExecutionException e) {
      for (Throwable cause = e.getCause(); cause != null; cause = cause.getCause()) {
        if (cause instanceof CertificateException) {
          throw RegistryException.permanentError(
              "the certificate of %s is refused (%s): check the address and the agents' truststore"
                  .formatted(name, line(cause.getMessage())),
              cause);
        }
      }
      throw RegistryException.transientError(
          name + " does not answer: " + e.getCause(), e.getCause());
    } finally {
      answer.cancel(true);
    }
  }

  private static long retryAfterMillis(HttpResponse<?> answer) {
    return answer
        .headers()
        .firstValue("Retry-After")
        .filter(seconds -> seconds.matches("[0-9]{1,6}"))
        .map(seconds -> TimeUnit.SECONDS.toMillis(Long.parseLong(seconds)))
        .orElse(0L);
  }

  /**
   * Returns the body of a response. Throws an exception if the request has failed or the body lacks
   * the expected field.
   */
  private JsonNode content(String path, HttpResponse<String> answer, String expected)
      throws IOException {
    int status = answer.statusCode();
    JsonNode json = json(answer.body());
    if (status == OK && json.has(expected)) {
      return json;
    }
    // Only the registry's own error code proves that a schema is missing. Status 404 does not,
    // because a wrong address returns it too. If that status were trusted, a wrong address would
    // make every message look like a bad record.
    if (json.path("error_code").asInt() == SCHEMA_NOT_FOUND && path.startsWith(BY_ID)) {
      throw new UnusableSchemaException(name + " has no schema with this id");
    }
    String message =
        "%s answers %s with status %d: %s"
            .formatted(name, path, status, reason(json.path("message").asText(answer.body())));
    if (status >= FIRST_SERVER_ERROR || status == 408 || status == 429) {
      throw RegistryException.transientError(message, null);
    }
    throw RegistryException.permanentError(
        message + "; " + advice(status, json.has("error_code")), null);
  }

  private static String advice(int status, boolean isFromRegistry) {
    return switch (status) {
      case 401 -> "check the user and the password that the job gives to login(…)";
      case 403 -> "grant the job's user this permission in the registry";
      case 409 -> "make the record compatible with the subject's schemas, or name another subject";
      case 422 -> "check the record's schema, and the mode of the subject";
      default ->
          isFromRegistry
              ? "restore the subject and its version in the registry"
              : "check that the address is that of a schema registry";
    };
  }

  private static JsonNode json(String body) {
    try {
      return JSON.readTree(body);
    } catch (IOException plainText) {
      return MissingNode.getInstance();
    }
  }

  /**
   * Returns an error text as one line, with the credentials removed. A proxy's error page may
   * repeat the credentials of the request.
   */
  private String reason(String text) throws RegistryException {
    if (login.isEmpty() || password(login.get()).isEmpty()) {
      return line(text);
    }
    return line(text.replace(credentials(login.get()), "…").replace(password(login.get()), "…"));
  }

  private static String line(@Nullable String text) {
    String line = String.valueOf(text).replaceAll("\\s+", " ").strip();
    return line.length() > MAX_CHARACTERS ? line.substring(0, MAX_CHARACTERS) + "…" : line;
  }

  private HttpClient client() {
    HttpClient open = client;
    if (open == null) {
      open = HttpClient.newBuilder().connectTimeout(REQUEST_TIMEOUT).build();
      client = open;
    }
    return open;
  }

  @Override
  public String toString() {
    return name;
  }
}
