package io.cairn.coordinator.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.cairn.admin.AdminClient;
import io.cairn.admin.AdminException;
import io.cairn.admin.JobCode;
import io.cairn.admin.JobRequest;
import io.cairn.admin.NewMember;
import io.cairn.admin.Restore;
import io.cairn.admin.TapOptions;
import io.cairn.admin.TimelineFilter;
import io.cairn.admin.answer.GraphInfo;
import io.cairn.admin.answer.LibraryRef;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls every method of the client, through a proxy that notes what the real server answers. */
@Tag("slow") // Some routes wait for what never happens here.
class ClientRoutesTest {
  /** These routes are other spellings of routes that the client uses. */
  private static final Set<String> ALIASES =
      Set.of("DELETE /jobs/*/savepoints/*", "PATCH /jobs/*/settings");

  /** The errors that mean that the server did not understand a request. */
  private static final Pattern NOT_UNDERSTOOD =
      Pattern.compile(
          "no-such-path|method-not-allowed|malformed"
              + "|not a known field|: is missing|should be .*, is ");

  @TempDir private Path directory;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> notUnderstood = new CopyOnWriteArrayList<>();

  @Test
  void theClientHasAMethodForEveryRouteAndTheServerUnderstandsEach() throws Exception {
    HttpServer proxy =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    try (AdminFixture admin = new AdminFixture()) {
      long job = admin.run(1);
      proxy.createContext("/", exchange -> forward(admin, exchange));
      proxy.start();
      AdminClient client =
          AdminClient.of(List.of("127.0.0.1:" + proxy.getAddress().getPort()))
              .within(Duration.ofMinutes(1));
      Map<Class<?>, Object> arguments = arguments(admin);

      callAll(client.job(job), arguments);
      callAll(client.diagnostics(), arguments);
      callAll(client.operations(), arguments);
      callAll(client, arguments);

      assertEquals(List.of(), notUnderstood);
      assertEquals(
          List.of(),
          admin.server.served().keySet().stream()
              .filter(route -> !ALIASES.contains(route))
              .filter(
                  route ->
                      requests.stream()
                          .noneMatch(sent -> sent.matches(route.replace("*", "[^/]+"))))
              .toList(),
          "add a method to AdminClient or JobClient for these routes");
    } finally {
      proxy.stop(0);
    }
  }

  /**
   * Returns an argument of each type. The library is not stored, so no request waits for an agent.
   */
  private Map<Class<?>, Object> arguments(AdminFixture admin) throws IOException {
    List<LibraryRef> libraries = List.of(new LibraryRef("1".repeat(64), "a.jar"));
    JobCode code = new JobCode(AdminFixture.SHA, "x.Job", Map.of("a", "b"), libraries);
    GraphInfo graph =
        new GraphInfo(
            List.of(
                new GraphInfo.Operator("in", "SOURCE", 1, true, 4),
                new GraphInfo.Operator("out", "SINK", 1, false, 0)),
            List.of(new GraphInfo.Edge("in", "out", "FORWARD", true, "late")),
            16);
    String own = "127.0.0.1:" + admin.server.port();
    Map<Class<?>, Object> arguments = new HashMap<>();
    arguments.put(String.class, "skip"); // This is a valid name, and an action for bad records.
    arguments.put(byte[].class, new byte[] {1});
    arguments.put(int.class, 1);
    arguments.put(long.class, 1L);
    arguments.put(boolean.class, true);
    arguments.put(OptionalInt.class, OptionalInt.of(1));
    arguments.put(OptionalLong.class, OptionalLong.of(1));
    arguments.put(Duration.class, Duration.ofMinutes(1));
    arguments.put(Optional.class, Optional.of(Duration.ofSeconds(1)));
    arguments.put(Map.class, Map.of());
    arguments.put(List.class, libraries);
    arguments.put(Path.class, Files.writeString(directory.resolve("a.jar"), "jar"));
    arguments.put(URI.class, directory.toUri());
    arguments.put(Predicate.class, (Predicate<Object>) event -> false);
    arguments.put(JobCode.class, code);
    arguments.put(
        JobRequest.class,
        new JobRequest(
            "other", code, graph, Map.of("retained", 2L), new Restore("", List.of("in"))));
    arguments.put(NewMember.class, new NewMember("c9", own, own, own));
    arguments.put(TapOptions.class, new TapOptions(0, 1, 1_000L, 1));
    arguments.put(TimelineFilter.class, TimelineFilter.ALL.withKinds(List.of("job")).withLimit(5));
    return arguments;
  }

  private static void callAll(Object client, Map<Class<?>, Object> arguments) throws Exception {
    for (Method method : client.getClass().getMethods()) {
      boolean sends = List.of(method.getExceptionTypes()).contains(InterruptedException.class);
      if (sends
          && method.getDeclaringClass() != Object.class
          && method.getReturnType() != JsonNode.class) {
        try {
          method.invoke(
              client,
              Stream.of(method.getParameterTypes())
                  .map(
                      type ->
                          Objects.requireNonNull(arguments.get(type), "add an argument of " + type))
                  .toArray());
        } catch (InvocationTargetException e) {
          // The server may refuse a request that it has understood.
          if (!(e.getCause() instanceof AdminException)) {
            throw e;
          }
        }
      }
    }
  }

  private void forward(AdminFixture admin, HttpExchange exchange) throws IOException {
    String method = exchange.getRequestMethod();
    String path = exchange.getRequestURI().getPath().replace("/api/v1", "");
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    requests.add(method + " " + path);
    try (exchange) {
      // The real stream of events never ends.
      AdminFixture.Answer answer =
          path.equals("/events")
              ? new AdminFixture.Answer(200, "", "data: {}\n\n")
              : admin.send(
                  method,
                  exchange.getRequestURI().toString(),
                  body,
                  "Content-Type",
                  "application/json");
      if (answer.status() >= 400 && NOT_UNDERSTOOD.matcher(answer.text()).find()) {
        notUnderstood.add(method + " " + path + ": " + answer.text());
      }
      exchange.sendResponseHeaders(answer.status(), 0);
      exchange.getResponseBody().write(answer.text().getBytes(UTF_8));
    } catch (Exception e) {
      notUnderstood.add(method + " " + path + ": " + e);
    }
  }
}
