package io.cairn.coordinator.admin;

import io.cairn.coordinator.admin.commands.JarReceiver;
import io.cairn.coordinator.admin.commands.PoolGuard;
import io.cairn.coordinator.admin.views.EventStream;
import io.cairn.coordinator.alarm.Readiness;
import io.cairn.coordinator.http.AccessControl;
import io.cairn.coordinator.http.Audience;
import io.cairn.coordinator.http.AuditLog;
import io.cairn.coordinator.http.AuditQueue;
import io.cairn.coordinator.http.BodyReader;
import io.cairn.coordinator.http.Call;
import io.cairn.coordinator.http.Caller;
import io.cairn.coordinator.http.Failures;
import io.cairn.coordinator.http.HttpMeters;
import io.cairn.coordinator.http.Limits;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Reply;
import io.cairn.process.health.ThreadWork;
import io.cairn.process.security.Role;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Fields;
import org.jspecify.annotations.Nullable;

/**
 * Connects Jetty with {@link Routes}. It reads request bodies up to their size limits, and writes
 * replies and errors. It never blocks one of Jetty's threads.
 */
final class AdminHandler extends Handler.Abstract {
  private static final String API = "/api/";

  /** The request's attribute that holds its {@link Audience}. Without it, a viewer is assumed. */
  private static final String AUDIENCE = Audience.class.getName();

  private static final String EVENTS = "/api/v1/events";
  private static final List<String> PREFIX = List.of("api", "v1");

  /**
   * Before the path of a query, this segment asks for the texts that a viewer gets. It is not a
   * parameter, because an older coordinator would ignore that, and answer with all values.
   */
  private static final String REDACTED = "redacted";

  private static final List<String> TRANSFER = List.of("leader", "transfer");
  private static final Set<String> OUTSIDE_API =
      Set.of(TextPages.METRICS, Readiness.LIVE, Readiness.READY, JoinRoute.PATH);

  private final Routes routes;
  private final JarReceiver jars;
  private final EventStream events;
  private final Pages pages;
  private final AccessControl access;
  private final ThreadWork work;
  private final Dashboard dashboard = new Dashboard();

  /**
   * The objects that the handler needs besides the routes.
   *
   * @param texts the pages that are plain text instead of JSON
   * @param probes the answers to a supervisor's probes
   * @param join the route at which agents get their certificates
   * @param meters the metrics that count the requests
   * @param audit the log that records the commands
   * @param auditQueue the lines of that log that have not been written yet
   * @param pools the check of callers who are limited to pools
   */
  record Pages(
      TextPages texts,
      Readiness probes,
      JoinRoute join,
      HttpMeters meters,
      AuditLog audit,
      AuditQueue auditQueue,
      PoolGuard pools) {}

  AdminHandler(
      Routes routes,
      JarReceiver jars,
      EventStream events,
      Pages pages,
      AccessControl access,
      ThreadWork work) {
    super(InvocationType.NON_BLOCKING); // the thread that reads a request also handles it
    this.routes = routes;
    this.jars = jars;
    this.events = events;
    this.pages = pages;
    this.access = access;
    this.work = work;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    CompletableFuture<Reply> reply;
    work.begin();
    try {
      access.requireKnownHost(request);
      if (answersItself(request, response, callback)) {
        return true;
      }
      // Ignore the idle timeout. A request transfers no data while it waits for a blob store, and
      // Jetty would otherwise fail it as idle.
      request.addIdleTimeoutListener(late -> false);
      reply = answer(request);
    } catch (ProblemException refused) {
      reply = refusal(request, refused);
    } catch (RuntimeException failed) {
      reply = CompletableFuture.failedFuture(failed);
    } finally {
      work.end();
    }
    CompletableFuture<Reply> unused =
        reply.whenComplete(
            (value, failure) -> write(request, response, replyOf(value, failure), callback));
    return true;
  }

  private static Reply replyOf(@Nullable Reply value, @Nullable Throwable failure) {
    return value != null
        ? value
        : Reply.of(
            Failures.problemOf(failure != null ? failure : new IllegalStateException("no reply")));
  }

  /**
   * Serves the dashboard's files and the event stream, which are not JSON. Returns whether the
   * request was for one of them.
   */
  private boolean answersItself(Request request, Response response, Callback callback) {
    String path = Request.getPathInContext(request);
    if (!path.startsWith(API) && !OUTSIDE_API.contains(path)) {
      dashboard.serve(request, response, callback);
      return true;
    }
    if (path.equals(EVENTS) && request.getMethod().equals("GET")) {
      access.authorize(access.authenticate(request), Role.VIEWER);
      events.open(response, callback, access.stillKnown(request));
      return true;
    }
    return false;
  }

  private CompletableFuture<Reply> answer(Request request) {
    String path = Request.getPathInContext(request);
    if (path.equals(TextPages.METRICS)) {
      access.authenticateForMetrics(request);
      requireRead(request.getMethod());
      return afterBody(request, pages.texts().metrics());
    }
    if (path.equals(JoinRoute.PATH)) {
      if (!request.getMethod().equals("POST")) {
        throw ProblemException.of(405, "method-not-allowed", "only POST is served on this path");
      }
      return BodyReader.read(request, JoinRoute.MAX_BYTES).thenCompose(pages.join()::answer);
    }
    if (OUTSIDE_API.contains(path)) {
      requireRead(request.getMethod());
      return afterBody(request, pages.probes().answer(path));
    }
    Caller caller = access.authenticate(request);
    if (path.equals(TextPages.OPENAPI)) {
      requireRead(request.getMethod());
      return afterBody(request, CompletableFuture.completedFuture(pages.texts().openapi()));
    }
    List<String> segments = segments(path);
    if (segments.size() > 1 && segments.get(0).equals(REDACTED)) {
      requireRead(request.getMethod());
      request.setAttribute(AUDIENCE, Audience.asViewer(caller));
      return answerInApi(request, segments.subList(1, segments.size()), caller);
    }
    request.setAttribute(AUDIENCE, audience(request, segments, caller));
    return answerInApi(request, segments, caller);
  }

  private CompletableFuture<Reply> answerInApi(
      Request request, List<String> segments, Caller caller) {
    boolean isCommand = routes.isCommand(request.getMethod(), segments);
    if (isCommand && !segments.equals(TRANSFER)) { // A transfer is the way out of a hanging disk.
      pages.auditQueue().requireRoom();
    }
    try {
      routes
          .roleFor(request.getMethod(), segments)
          .ifPresent(needed -> access.authorize(caller, needed));
      if (isCommand) {
        AccessControl.requireSameOrigin(request);
      }
    } catch (ProblemException forbidden) {
      if (isCommand && Routes.isInspection(segments)) {
        // The body tells the audit log what the caller wanted to see.
        return read(request)
            .exceptionally(unreadable -> "")
            .thenCompose(
                body ->
                    audited(
                        call(request, segments, body, caller),
                        CompletableFuture.failedFuture(forbidden)));
      }
      CompletableFuture<Reply> refusal = refusal(request, forbidden);
      return isCommand ? audited(call(request, segments, "", caller), refusal) : refusal;
    }
    if (!isCommand) {
      return read(request)
          .thenCompose(body -> route(request, call(request, segments, body, caller)));
    }
    if (request.getMethod().equals("POST") && Routes.isUpload(segments)) {
      return audited(
          call(request, segments, "", caller),
          segments.get(0).equals(Routes.JARS)
              ? jars.receive(request, request.getLength())
              : jars.receive(request, request.getLength(), routes.libraryNaming()));
    }
    return read(request)
        .thenCompose(body -> command(request, call(request, segments, body, caller)));
  }

  private static Audience audience(Request request, List<String> segments, Caller caller) {
    return Routes.isInspection(segments) && caller.principal().role() == Role.ADMIN
        ? Audience.VERBATIM
        : Audience.of(caller, query(request).containsKey(Audience.WITH_MARKS));
  }

  /** Lets the route answer, after the pools of a limited caller have been checked. */
  private CompletableFuture<Reply> route(Request request, Call call) {
    if (!call.caller().principal().grant().isLimited()) {
      return routes.answer(call);
    }
    Object inOwnPools = request.getAttribute(AUDIENCE);
    request.setAttribute(AUDIENCE, Audience.asViewer(call.caller()));
    // Without a route, the answer is only an error.
    Role needed = routes.roleFor(call.method(), call.segments()).orElse(Role.VIEWER);
    return pages
        .pools()
        .admit(call, needed)
        .thenCompose(
            own -> {
              if (own) {
                request.setAttribute(AUDIENCE, inOwnPools);
              }
              return routes.answer(call);
            });
  }

  private CompletableFuture<Reply> command(Request request, Call call) {
    try {
      AccessControl.requireJson(call);
      return audited(call, route(request, call));
    } catch (RuntimeException refused) {
      return audited(call, CompletableFuture.failedFuture(refused));
    }
  }

  private CompletableFuture<Reply> audited(Call call, CompletableFuture<Reply> reply) {
    long begun = System.nanoTime();
    return reply
        .handle(
            (value, failure) -> {
              long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
              if (Routes.isInspection(call.segments())) {
                pages.audit().inspected(call, replyOf(value, failure), millis);
              } else {
                pages.audit().answered(call, replyOf(value, failure), millis);
              }
              return pages.auditQueue();
            })
        .thenCompose(queue -> queue.written())
        .thenCompose(done -> reply);
  }

  private static CompletableFuture<String> read(Request request) {
    return BodyReader.read(request, Limits.MAX_JSON_BYTES);
  }

  private static CompletableFuture<Reply> refusal(Request request, ProblemException why) {
    return afterBody(request, CompletableFuture.failedFuture(why));
  }

  /**
   * Reads and discards the request's body, if it is small, before the reply is sent. Otherwise a
   * client that is still sending the body might miss the reply. The server would also close the
   * connection, possibly after the client has begun its next request on it.
   */
  private static CompletableFuture<Reply> afterBody(
      Request request, CompletableFuture<Reply> reply) {
    return isSmall(request)
        ? read(request).handle((body, failure) -> "").thenCompose(taken -> reply)
        : reply;
  }

  private static boolean isSmall(Request request) {
    return request.getLength() > 0 && request.getLength() <= Limits.MAX_JSON_BYTES;
  }

  static void requireRead(String method) {
    if (!method.equals("GET") && !method.equals("HEAD")) {
      throw ProblemException.of(405, "method-not-allowed", method + " is not served on this path");
    }
  }

  private static List<String> segments(String path) {
    List<String> all = List.of(path.substring(1).split("/", -1));
    if (all.size() <= PREFIX.size() || !all.subList(0, PREFIX.size()).equals(PREFIX)) {
      throw ProblemException.of(404, "no-such-path", "all API paths begin with /api/v1/");
    }
    return all.subList(PREFIX.size(), all.size());
  }

  private static Call call(Request request, List<String> segments, String body, Caller caller) {
    String path = request.getHttpURI().getPathQuery();
    return new Call(request.getMethod(), path, segments, query(request), body, caller);
  }

  private static Map<String, String> query(Request request) {
    if (request.getHttpURI().getQuery() == null) {
      return Map.of();
    }
    Map<String, String> query = new HashMap<>();
    try {
      for (Fields.Field field : Request.extractQueryParameters(request)) {
        query.put(field.getName(), String.valueOf(field.getValue()));
      }
      // The query is not valid UTF-8, or has too many fields.
    } catch (IllegalArgumentException | IllegalStateException bad) {
      throw ProblemException.of(400, "malformed", "the query cannot be read: " + bad.getMessage());
    }
    return query;
  }

  private void write(Request request, Response response, Reply reply, Callback callback) {
    long nanos = System.nanoTime() - request.getBeginNanoTime();
    pages.meters().answered(request.getMethod(), reply.status(), nanos);
    Audience audience =
        request.getAttribute(AUDIENCE) instanceof Audience known ? known : Audience.VIEWER;
    Reply shown;
    try {
      shown = audience.shown(reply);
    } catch (UncheckedIOException unreadable) { // A proxy before the leader may answer anything.
      shown = replyOf(null, unreadable);
    }
    shown.write(response, callback);
  }
}
