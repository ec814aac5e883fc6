package io.cairn.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.cairn.api.JobArguments;
import io.cairn.api.Secret;
import io.cairn.api.files.BrokenRecordException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Against a server that answers as the documentation of Confluent's interface says. */
@Timeout(120)
@Tag("slow")
class SchemaRegistryTest {
  private static final byte[] OF_SCHEMA_9 = {0, 0, 0, 0, 9, 2, 0};
  private static final Order ORDER = new Order(1, "", Optional.empty());
  private static final String FIELDS =
      "{'name':'id','type':'long'},{'name':'item','type':'string'}";
  private static final JsonMapper JSON = new JsonMapper();
  private final Map<String, String> answers = new ConcurrentHashMap<>();
  private final AtomicInteger asked = new AtomicInteger();
  private final Queue<Integer> errors = new ConcurrentLinkedQueue<>();
  private volatile int lastingError;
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
    Integer error = lastingError == 0 ? errors.poll() : Integer.valueOf(lastingError);
    if (error != null) {
      exchange.sendResponseHeaders(error, 0);
      exchange.getResponseBody().write("a proxy says no to hunter2".getBytes(UTF_8));
      exchange.close();
      return;
    }
    String path = exchange.getRequestURI().getRawPath();
    if (exchange.getRequestMethod().equals("POST")) {
      JsonNode body = JSON.readTree(exchange.getRequestBody());
      answers.put(
          "/schemas/ids/7", JSON.createObjectNode().set("schema", body.path("schema")) + "");
      answers.putIfAbsent(path, "{\"id\": 7}");
    }
    String found = answers.get(path);
    byte[] bytes =
        (found == null ? "{\"error_code\": 40403, \"message\": \"Schema not found\"}" : found)
            .getBytes(UTF_8);
    exchange.sendResponseHeaders(found == null ? 404 : 200, bytes.length);
    exchange.getResponseBody().write(bytes);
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
    MessageForm<Order> form = registry().retryTimeout(Duration.ZERO).avro(Order.class).get();
    assertThrows(BrokenRecordException.class, () -> form.read(new byte[] {1, 2, 3, 4, 5, 6}));
    Exception unknown = assertThrows(BrokenRecordException.class, () -> form.read(OF_SCHEMA_9));
    assertEquals("schema 9: " + registry() + " has no schema with this id", unknown.getMessage());
    server.stop(0);
    assertTrue(assertThrows(RegistryException.class, () -> form.read(OF_SCHEMA_9)).isTransient());
    assertThrows(IllegalStateException.class, () -> form.write(ORDER));
  }

  private void publish(String path, String name, String fields, String... references) {
    String schema = "{'type':'record','name':'%s','fields':[%s]}".formatted(name, fields);
    ObjectNode answer = JSON.createObjectNode().put("schema", schema.replace('\'', '"'));
    ArrayNode all = answer.putArray("references");
    for (String subject : references) {
      all.addObject().put("name", subject).put("subject", subject).put("version", 1);
    }
    answers.put(path, answer.toString());
  }

  @Test
  void twoReferencesMayShareAThird() throws Exception {
    String money = "{'name':'amount','type':'Money'}";
    String both = ",{'name':'price','type':'Price'},{'name':'tax','type':'Tax'}";
    publish("/schemas/ids/9", "Order", FIELDS + both, "price", "tax");
    publish("/subjects/price/versions/1", "Price", money, "money");
    publish("/subjects/tax/versions/1", "Tax", money, "money", "money-again");
    publish("/subjects/money/versions/1", "Money", "{'name':'cents','type':'int'}");
    publish("/subjects/money-again/versions/1", "Money", "{'name':'cents','type':'int'}");

    byte[] message = {0, 0, 0, 0, 9, 2, 0, 4, 6};
    assertEquals(ORDER, registry().avro(Order.class).get().read(message));
  }

  @Test
  void errorsThatPassAreWaitedFor() throws Exception {
    publish("/schemas/ids/9", "Order", FIELDS);
    errors.addAll(List.of(429, 503, 408));
    MessageForm<Order> form = registry().avro(Order.class, "orders-value").get();
    assertEquals(ORDER, form.read(OF_SCHEMA_9));
    errors.add(429);
    assertEquals(7, form.write(ORDER)[4]);
    assertEquals(6, asked.get());
  }

  @Test
  void aFormThatDoesNotBlockSaysWhatItWaitsForAndOutlastsItsPatience() throws Exception {
    publish("/schemas/ids/9", "Order", FIELDS);
    lastingError = 429;
    MessageForm<Order> form =
        registry().retryTimeout(Duration.ofMillis(1)).avro(Order.class).get().nonBlocking();
    RegistryException waiting;
    do {
      waiting = assertThrows(RegistryException.class, () -> form.read(OF_SCHEMA_9));
      assertTrue(waiting.isTransient());
      Thread.onSpinWait();
    } while (asked.get() < 4);
    assertTrue(
        waiting.getMessage().contains(registry() + " answers schemas/ids/9 with status 429"));

    lastingError = 0;
    while (true) {
      try {
        assertEquals(ORDER, form.read(OF_SCHEMA_9));
        return;
      } catch (RegistryException e) {
        assertTrue(e.isTransient());
      }
    }
  }

  @Test
  void errorsThatLastFailAtOnceWithTheirCureAndWithoutThePassword(@TempDir Path directory)
      throws Exception {
    Path file = directory.resolve("password");
    Secret password = JobArguments.of(Map.of("password", "file:" + file)).secret("password");
    String url = "http://ann:hunter2@127.0.0.1:" + server.getAddress().getPort();
    MessageForm<Order> form = SchemaRegistry.at(url).login("ann", password).avro(Order.class).get();
    assertFalse(assertThrows(RegistryException.class, () -> form.read(OF_SCHEMA_9)).isTransient());

    Files.writeString(file, "hunter2");
    for (var cure : Map.of(401, "login(", 403, "grant", 404, "the address").entrySet()) {
      lastingError = cure.getKey();
      RegistryException e = assertThrows(RegistryException.class, () -> form.read(OF_SCHEMA_9));
      assertFalse(e.isTransient());
      assertTrue(e.getMessage().contains(cure.getValue()), e.getMessage());
      assertFalse(e.getMessage().contains("hunter2"), e.getMessage());
    }
    assertEquals(3, asked.get());
    for (String wrong : List.of("http://ann:hunter2 @host", "ann:hunter2@host")) {
      Exception e = assertThrows(IllegalArgumentException.class, () -> SchemaRegistry.at(wrong));
      assertFalse(e.getMessage().contains("hunter2"), e.getMessage());
    }
  }

  @Test
  void aSchemaThatIsInvalidOrDoesNotFitMakesItsMessagesBroken() {
    MessageForm<Order> form = registry().avro(Order.class).get();
    publish("/schemas/ids/9", "Order", "{'name':'id','type':'Undefined'}");
    assertThrows(BrokenRecordException.class, () -> form.read(OF_SCHEMA_9));
    publish("/schemas/ids/9", "Order", "{'name':'other','type':'long'}");
    assertThrows(BrokenRecordException.class, () -> form.read(OF_SCHEMA_9));
    assertThrows(BrokenRecordException.class, () -> form.read(OF_SCHEMA_9));
    assertEquals(2, asked.get());
  }

  @Test
  void aLengthBeyondTheMessageIsRefusedBeforeItIsAllocated() {
    publish("/schemas/ids/9", "Order", FIELDS);
    byte[] message = {0, 0, 0, 0, 9, 2, -128, -128, -128, -128, 15};
    Exception e =
        assertThrows(
            BrokenRecordException.class, () -> registry().avro(Order.class).get().read(message));
    assertTrue(e.getMessage().contains("2013265920 bytes cannot be in a message of 6"), "" + e);
  }
}
