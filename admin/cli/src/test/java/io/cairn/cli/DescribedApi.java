package io.cairn.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.cairn.process.text.VisibleText;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.yaml.snakeyaml.Yaml;

/**
 * Answers each request of docs/openapi.yaml with all that it describes there: every text that may
 * hold anything is the given one, every list has one element.
 */
public final class DescribedApi implements AutoCloseable {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** Of an enumeration the first of these, as they tell most; else its last. */
  private static final List<String> TELLING = List.of("DONE", "ABORTED", "FAILED");

  private static final int POLLS_OF_A_RESCALE = 3;

  private final AtomicInteger polls = new AtomicInteger();
  private final JsonNode document;
  private final String text;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newCachedThreadPool();

  /** Listens on the loopback address. */
  public DescribedApi(String text) throws IOException {
    Map<String, Object> yaml =
        new Yaml().load(Files.readString(Path.of("..", "..", "docs", "openapi.yaml")));
    this.document = new ObjectMapper().valueToTree(yaml);
    this.text = text;
    this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
  }

  /** {@code HOST:PORT}. */
  public String address() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Lets the job's rescale begin again. It ends when a command has polled the job a few times. */
  public void beginRescale() {
    polls.set(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    exchange.getRequestBody().readAllBytes();
    String path = exchange.getRequestURI().getPath().replaceFirst("^/api/v1", "");
    String method = exchange.getRequestMethod().toLowerCase(Locale.ROOT);
    JsonNode schema =
        resolved(operation(path, method).path("responses").path("200"))
            .at("/content/application~1json/schema");
    JsonNode answer = value(schema);
    if (answer.has("rescale") && polls.incrementAndGet() > POLLS_OF_A_RESCALE) {
      ((ObjectNode) answer).remove("rescale");
    }
    byte[] body = VisibleText.json(answer.toString()).getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(schema.isMissingNode() ? 404 : 200, body.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(body);
    }
  }

  private JsonNode operation(String path, String method) {
    for (Map.Entry<String, JsonNode> described : document.path("paths").properties()) {
      if (path.matches(described.getKey().replaceAll("\\{[a-z]+}", "[^/]+"))
          && described.getValue().has(method)) {
        return described.getValue().path(method);
      }
    }
    return JSON.missingNode();
  }

  private JsonNode resolved(JsonNode node) {
    return node.has("$ref") ? document.at(node.path("$ref").asText().substring(1)) : node;
  }

  private JsonNode value(JsonNode described) {
    JsonNode schema = resolved(described);
    JsonNode type = schema.path("type");
    if (schema.has("oneOf")) {
      return value(schema.path("oneOf").path(1));
    }
    return switch ((type.isArray() ? type.path(0) : type).asText()) {
      case "string" -> JSON.textNode(textOf(schema));
      case "integer", "number" -> JSON.numberNode(Math.max(1, schema.path("minimum").asInt()));
      case "boolean" -> JSON.booleanNode(true);
      case "array" -> JSON.arrayNode().add(value(schema.path("items")));
      default -> {
        ObjectNode object = JSON.objectNode();
        schema
            .path("properties")
            .properties()
            .forEach(field -> object.set(field.getKey(), value(field.getValue())));
        if (schema.path("additionalProperties").isObject()) {
          // Jackson refuses half a character in a field's name, so no coordinator can hold one.
          object.set(text.replace("\ud800", ""), value(schema.path("additionalProperties")));
        }
        yield object;
      }
    };
  }

  private String textOf(JsonNode schema) {
    if (schema.path("description").asText().equals("host:port")) {
      return address();
    }
    if (schema.has("pattern")) {
      return "a";
    }
    String last = "";
    for (JsonNode one : schema.path("enum")) {
      last = one.asText();
      if (TELLING.contains(last)) {
        return last;
      }
    }
    return last.isEmpty() ? text : last;
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
