package io.cairn.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.cairn.api.files.BrokenRecordException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Against a server that answers as the documentation of Confluent's interface says. */
class SchemaRegistryTest {
  private static final JsonMapper JSON = new JsonMapper();
  private final Map<String, String> answers = new ConcurrentHashMap<>();
  private final AtomicInteger asked = new AtomicInteger();
  private HttpServer server;

  record Order(long id, String item, Optional<String> note) {}

  @BeforeEach
  void serve() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void end() {
    server.stop(0);
  }

  private void answer(HttpExchange exchange) throws IOException {
    asked.incrementAndGet();
    String path = exchange.getRequestURI().getRawPath();
    if (exchange.getRequestMethod().equals("POST")) {
      JsonNode body = JSON.readTree(exchange.getRequestBody());
      answers.put(
          "/schemas/ids/7", JSON.createObjectNode().set("schema", body.path("schema")) + "");
      answers.putIfAbsent(path, "{\"id\": 7}");
    }
    String found = answers.get(path);
    byte[] octets =
        (found == null ? "{\"error_code\": 40403, \"message\": \"Schema not found\"}" : found)
            .getBytes(UTF_8);
    exchange.sendResponseHeaders(found == null ? 404 : 200, octets.length);
    exchange.getResponseBody().write(octets);
    exchange.close();
  }

  private SchemaRegistry registry() {
    return SchemaRegistry.at("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @Test
  void whatIsWrittenNamesItsSchemaAndIsReadByIt() throws Exception {
    MessageForm<Order> form = registry().avro(Order.class, "orders-value").get();
    Order order = new Order(3, "ä pear", Optional.of("ripe"));
    byte[] first = form.write(order);
    assertArrayEquals(new byte[] {0, 0, 0, 0, 7}, Arrays.copyOf(first, 5));
    assertArrayEquals(first, form.write(order));
    assertEquals(1, asked.get());
    assertTrue(answers.containsKey("/subjects/orders-value/versions"));

    MessageForm<Order> other = registry().avro(Order.class).get();
    assertEquals(order, other.read(first));
    assertEquals(order, other.read(first));
    assertEquals(2, asked.get());
  }

  @Test
  void schemasOfOthersMayHaveOtherFieldsAndReferToEachOther() throws Exception {
    answers.put(
        "/schemas/ids/300",
        """
        {"schema": "{\\"type\\":\\"record\\",\\"name\\":\\"O\\",\\"fields\\":[\
        {\\"name\\":\\"thing\\",\\"type\\":\\"shop.Thing\\"},\
        {\\"name\\":\\"item\\",\\"type\\":\\"string\\"},\
        {\\"name\\":\\"ID\\",\\"type\\":\\"int\\"}]}",
        "references": [{"name": "shop.Thing", "subject": "a thing", "version": 2}]}""");
    answers.put(
        "/subjects/a%20thing/versions/2",
        """
        {"schema": "{\\"type\\":\\"record\\",\\"name\\":\\"Thing\\",\\"namespace\\":\\"shop\\",\
        \\"fields\\":[{\\"name\\":\\"size\\",\\"type\\":\\"long\\"}]}"}""");
    byte[] message = {0, 0, 0, 1, 44, 10, 4, 'a', 'b', 12}; // size 5, item "ab", id 6
    assertEquals(
        new Order(6, "ab", Optional.empty()), registry().avro(Order.class).get().read(message));
  }

  @Test
  void aBrokenMessageIsToldFromARegistryThatDoesNotHelp() throws Exception {
    MessageForm<Order> form = registry().avro(Order.class).get();
    assertThrows(BrokenRecordException.class, () -> form.read(new byte[] {1, 2, 3, 4, 5, 6}));
    RegistryException unknown =
        assertThrows(RegistryException.class, () -> form.read(new byte[] {0, 0, 0, 0, 9, 1}));
    assertTrue(unknown.getMessage().contains("status 404: Schema not found"), unknown.getMessage());
    server.stop(0);
    assertThrows(RegistryException.class, () -> form.read(new byte[] {0, 0, 0, 0, 9, 1}));
    assertThrows(IllegalStateException.class, () -> form.write(new Order(1, "", Optional.empty())));
  }
}
