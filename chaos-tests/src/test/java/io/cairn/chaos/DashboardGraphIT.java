package io.cairn.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks in a real browser that the job graph hides no label. The test serves the dashboard's files
 * and made-up jobs itself, so it needs no cluster.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("slow")
class DashboardGraphIT {
  private static final String DEAD = " dead-letters cairn-dead-letters";
  private static final String MARKER = "BOXES ";
  private static final int[] WIDTHS = {390, 900, 1_440};
  private static final Map<String, String> TYPES =
      Map.of("js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

  private static HttpServer server;
  private static Browser browser;
  private static volatile String served = "[]";

  @BeforeAll
  static void start() throws IOException {
    Browser.assumeInstalled();
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", DashboardGraphIT::serve);
    server.start();
    browser = Browser.start();
  }

  @AfterAll
  static void stop() throws IOException {
    if (server != null) {
      server.stop(0);
    }
    Browser.close(browser, null);
  }

  private static void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    String resource = path.equals("/") ? "dashboard-graphs.html" : "/io/cairn/dashboard" + path;
    String type = TYPES.getOrDefault(path.substring(path.lastIndexOf('.') + 1), "text/html");
    try (InputStream file = DashboardGraphIT.class.getResourceAsStream(resource);
        OutputStream out = exchange.getResponseBody()) {
      boolean graphs = path.equals("/graphs.json");
      exchange.getResponseHeaders().add("Content-Type", type);
      exchange.sendResponseHeaders(graphs || file != null ? 200 : 404, 0);
      if (graphs) {
        out.write(served.getBytes(UTF_8));
      } else if (file != null) {
        file.transferTo(out);
      }
    }
  }

  /**
   * Returns a job and its metrics.
   *
   * @param overloaded whether the metrics make every label as large as it can get
   * @param edges each edge as {@code FROM TO} or {@code FROM TO SIDE_OUTPUT}
   */
  private static ObjectNode graph(boolean overloaded, List<String> edges) {
    ObjectNode graph = JsonNodeFactory.instance.objectNode();
    ObjectNode job = graph.putObject("job").put("id", 1).put("name", "job");
    ObjectNode movement = graph.putObject("movement");
    ObjectNode flow = movement.putObject("flow");
    ArrayNode sinks = movement.putObject("health").putArray("sinks");
    Set<String> senders = new LinkedHashSet<>();
    Set<String> receivers = new LinkedHashSet<>();
    for (String text : edges) {
      String[] words = text.split(" ", -1);
      senders.add(words[0]);
      receivers.add(words[1]);
      ObjectNode edge = job.withArrayProperty("edges").addObject();
      edge.put("from", words[0]).put("to", words[1]);
      int rate = overloaded ? 88_800_000 : words.length > 2 ? 1 : 84;
      flow.withArrayProperty("edges").add(edge.deepCopy().put("recordsPerSecond", rate));
      if (words.length > 2) {
        edge.put("side", words[2]);
      }
    }
    Set<String> all = new LinkedHashSet<>(senders);
    all.addAll(receivers);
    for (String id : all) {
      String kind = senders.contains(id) ? receivers.contains(id) ? "TRANSFORM" : "SOURCE" : "SINK";
      int parallelism = overloaded ? 128 : 2;
      int rate = overloaded ? 88_800_000 : 84;
      job.withArrayProperty("operators")
          .addObject()
          .put("id", id)
          .put("kind", kind)
          .put("parallelism", parallelism);
      ObjectNode pace = flow.withArrayProperty("operators").addObject().put("id", id);
      pace.put("readPerSecond", rate).put("timeMillis", System.currentTimeMillis() - 3_590_000);
      pace.put("busyPercent", overloaded ? 100 : 5).put("queuePercent", overloaded ? 100 : 0);
      for (int bar = 0; bar < Math.min(16, parallelism); bar++) {
        pace.withArrayProperty("busy").add(50);
      }
      if (kind.equals("SINK")) {
        sinks.addObject().put("operator", id).put("deliveredPerSecond", rate);
      }
    }
    return graph;
  }

  private static ObjectNode graph(boolean overloaded, String... edges) {
    return graph(overloaded, List.of(edges));
  }

  /** Draws the graphs at every width, checks them, and returns the boxes of the last width. */
  private static JsonNode assertNothingIsHidden(String name, List<ObjectNode> graphs)
      throws IOException {
    served = graphs.toString();
    JsonNode drawn = JsonNodeFactory.instance.arrayNode();
    for (int width : WIDTHS) {
      browser.wholePage(width);
      browser.open("http://127.0.0.1:" + server.getAddress().getPort() + "/");
      browser.awaitText(MARKER);
      String text = browser.text();
      drawn = new ObjectMapper().readTree(text.substring(text.indexOf(MARKER) + MARKER.length()));
      browser.wholePage(width);
      browser.screenshot("graphs-" + name + "-" + width);
      assertEquals(graphs.size(), drawn.size());
      for (int i = 0; i < drawn.size(); i++) {
        assertBoxesAreFree(drawn.get(i), name + " graph " + i + " at " + width + " pixels: ");
      }
    }
    assertEquals(List.of(), browser.complaints());
    return drawn;
  }

  private static void assertBoxesAreFree(JsonNode drawn, String where) {
    List<JsonNode> boxes = new ArrayList<>();
    drawn.path("labels").forEach(boxes::add);
    drawn.path("operators").forEach(boxes::add);
    for (int i = 0; i < boxes.size(); i++) {
      JsonNode box = boxes.get(i);
      assertFalse(box.path("clipped").asBoolean(), () -> where + box + " is clipped");
      assertTrue(contains(drawn.path("sheet"), box), () -> where + box + " is outside");
      for (JsonNode other : boxes.subList(0, i)) {
        assertFalse(overlap(box, other), () -> where + box + " overlaps " + other);
      }
    }
  }

  /** Returns whether one side of a box lies before a side of another box, within half a pixel. */
  private static boolean isBefore(JsonNode box, String side, JsonNode other, String otherSide) {
    return box.path(side).asDouble() <= other.path(otherSide).asDouble() + 0.5;
  }

  private static boolean overlap(JsonNode a, JsonNode b) {
    return !(isBefore(a, "right", b, "left")
        || isBefore(b, "right", a, "left")
        || isBefore(a, "bottom", b, "top")
        || isBefore(b, "bottom", a, "top"));
  }

  private static boolean contains(JsonNode outer, JsonNode inner) {
    return isBefore(outer, "left", inner, "left")
        && isBefore(outer, "top", inner, "top")
        && isBefore(inner, "right", outer, "right")
        && isBefore(inner, "bottom", outer, "bottom");
  }

  @Test
  void typicalJobsShowEveryLabelAndNameTheirSideOutputs() throws IOException {
    JsonNode drawn =
        assertNothingIsHidden(
            "typical",
            List.of(
                graph(false, "trips hourly", "hourly results", "hourly results late"),
                graph(
                    false,
                    "orders priced",
                    "rates priced",
                    "priced daily",
                    "daily table",
                    "orders" + DEAD,
                    "rates" + DEAD,
                    "priced" + DEAD,
                    "daily" + DEAD),
                graph(
                    false,
                    "orders paid",
                    "orders unreadable broken",
                    "paid priced",
                    "rates priced",
                    "priced daily",
                    "priced too-late late",
                    "daily table",
                    "paid rejected unpaid",
                    "unreadable rejected",
                    "too-late rejected",
                    "daily rejected late"),
                graph(
                    true,
                    "clicks sessions-of-every-visitor-by-country",
                    "clicks sessions-of-every-visitor-by-country clicks-of-robots-and-crawlers",
                    "sessions-of-every-visitor-by-country out",
                    "clicks" + DEAD)));
    assertEquals(
        List.of("84/s", "84/s", "late 1/s"), drawn.at("/0/labels").findValuesAsText("text"));
    assertFalse(drawn.findValuesAsText("scrolls").contains("true"), "they fit a desktop");
    List<String> labels = drawn.at("/1/labels").findValuesAsText("text");
    assertEquals(4, labels.stream().filter("dead letters 1/s"::equals).count(), labels.toString());
  }

  @Test
  void randomGraphsWithTheLargestLabelsHideNothing() throws IOException {
    long seed = Long.getLong("cairn.test.seed", System.nanoTime());
    System.out.println(
        "seed " + seed + " (replay: -Dcairn.test.args=-Dcairn.test.seed=" + seed + ")");
    Random random = new Random(seed);
    List<ObjectNode> graphs = new ArrayList<>();
    for (int operators : new int[] {3, 6, 10, 19, 40}) {
      List<String> edges = new ArrayList<>();
      for (int to = 1; to < operators; to++) {
        for (int input = random.nextInt(3); input >= 0; input--) {
          String side = random.nextInt(3) == 0 ? " " + "w".repeat(1 + random.nextInt(30)) : "";
          edges.add("op" + random.nextInt(to) + " op" + to + side);
        }
        edges.add("op" + to + DEAD);
      }
      graphs.add(graph(true, edges));
    }
    JsonNode drawn = assertNothingIsHidden("random", graphs);
    assertEquals(graphs.get(3).at("/job/edges").size(), drawn.at("/3/labels").size());
  }
}
