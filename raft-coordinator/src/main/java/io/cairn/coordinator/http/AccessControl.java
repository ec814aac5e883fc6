package io.cairn.coordinator.http;

import io.cairn.process.security.Authentication;
import io.cairn.process.security.Principal;
import io.cairn.process.security.Role;
import io.cairn.protocol.channel.Complaints;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.security.auth.x500.X500Principal;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates and authorizes HTTP requests before their bodies are read. This class is
 * thread-safe.
 */
public final class AccessControl {
  private static final String JSON = "application/json";

  /** A refusal quotes this much of a header, which is enough for any host name with its port. */
  private static final int MAX_QUOTED = 300;

  private static final Logger LOG = LoggerFactory.getLogger(AccessControl.class);

  private final AdminAccess access;
  private final InetSocketAddress listening;
  private final Complaints complaints = new Complaints(System::nanoTime);

  public AccessControl(AdminAccess access, InetSocketAddress listening) {
    this.access = access;
    this.listening = listening;
  }

  /**
   * Refuses a request that a web page may have sent through DNS rebinding.
   *
   * @throws ProblemException with status 403 if the request names a foreign host
   */
  public void requireKnownHost(Request request) {
    Optional<String> refusal =
        access.authentication().refusalOfHost(listening, request.getHeaders().get(HttpHeader.HOST));
    if (refusal.isPresent()) {
      throw ProblemException.of(403, "forbidden", refusal.get());
    }
  }

  /**
   * Returns the sender of the request.
   *
   * @throws ProblemException with status 401 if the sender is unknown; the remote address is logged
   */
  public Caller authenticate(Request request) {
    Authentication.Verdict verdict = judge(request);
    Principal sender =
        verdict
            .principal()
            .orElseThrow(
                () -> {
                  complaints.tell(
                      LOG,
                      "refused "
                          + request.getConnectionMetaData().getRemoteSocketAddress()
                          + " on the admin port: "
                          + verdict.refusal());
                  return ProblemException.of(401, "unauthenticated", verdict.refusal());
                });
    return Caller.of(request, sender);
  }

  /** Authenticates a request for the metrics, unless the metrics are configured to be public. */
  public void authenticateForMetrics(Request request) {
    if (!access.openMetrics()) {
      authorize(authenticate(request), Role.VIEWER);
    }
  }

  /**
   * Checks that the caller has the needed role.
   *
   * @throws ProblemException with status 403 if the caller lacks the role
   */
  public void authorize(Caller caller, Role needed) {
    Principal principal = caller.principal();
    if (!principal.role().includes(needed)) {
      throw ProblemException.of(
          403,
          "forbidden",
          principal.name()
              + " is "
              + article(principal.role())
              + ", and this needs the role "
              + needed.word());
    }
  }

  /**
   * Returns a function that checks whether the request's credentials are still valid. Long-lived
   * event streams need it, because a token may be revoked while a stream is open.
   */
  public BooleanSupplier stillKnown(Request request) {
    String authorization = request.getHeaders().get(HttpHeader.AUTHORIZATION);
    X500Principal subject = subject(request);
    return () -> access.authentication().judge(authorization, subject).principal().isPresent();
  }

  /**
   * Refuses requests from web pages of another origin. Such a page could otherwise send commands
   * through the browser of an authorized user. Programs send no Origin header, and are let through.
   *
   * <p>Over HTTPS and on loopback, a browser says in {@code Sec-Fetch-Site} whether the page has
   * the origin to which it sent the request. That holds behind any proxy, and no page can set the
   * header. Otherwise the origin must match {@code Host}. {@code X-Forwarded-Host} does not count,
   * because a page can set it.
   *
   * @throws ProblemException with status 403 if the request comes from another origin
   */
  public static void requireSameOrigin(Request request) {
    String origin = request.getHeaders().get(HttpHeader.ORIGIN);
    String site = request.getHeaders().get("Sec-Fetch-Site");
    if ("cross-site".equals(site) || "same-site".equals(site) || "null".equals(origin)) {
      throw crossOrigin(origin == null ? "another origin" : origin, "");
    }
    String host = Objects.requireNonNullElse(request.getHeaders().get(HttpHeader.HOST), "");
    if (origin != null && !"same-origin".equals(site) && !isOriginOf(origin, host)) {
      throw crossOrigin(
          origin,
          ", which was addressed as "
              + shortened(host)
              + "; if that page is the dashboard behind a proxy, let the proxy pass the header"
              + " Host on unchanged (nginx: proxy_set_header Host $http_host)");
    }
  }

  /** A browser leaves the scheme's usual port out of an origin, but a proxy may add it to Host. */
  private static boolean isOriginOf(String origin, String host) {
    String bare = origin.replaceFirst("^[a-z]+://", "");
    String usualPort = origin.startsWith("https:") ? ":443" : ":80";
    return host.equalsIgnoreCase(bare) || host.equalsIgnoreCase(bare + usualPort);
  }

  private static ProblemException crossOrigin(String origin, String advice) {
    return ProblemException.of(
        403,
        "cross-origin",
        "a page of " + shortened(origin) + " may not send commands to this server" + advice);
  }

  private static String shortened(String header) {
    return header.length() <= MAX_QUOTED ? header : header.substring(0, MAX_QUOTED) + "...";
  }

  /**
   * Refuses a body whose content type is not JSON. Browsers let any page send forms and plain text
   * to any server, so accepting those types would let pages of other origins send commands.
   */
  public static void requireJson(Call call) {
    String type = call.caller().contentType();
    int end = type.indexOf(';');
    String bare = (end < 0 ? type : type.substring(0, end)).strip().toLowerCase(Locale.ROOT);
    if (!bare.isEmpty() && !bare.equals(JSON)) {
      throw ProblemException.of(
          415, "unsupported-media-type", "the body should be " + JSON + ", not " + bare);
    }
  }

  private Authentication.Verdict judge(Request request) {
    return access
        .authentication()
        .judge(request.getHeaders().get(HttpHeader.AUTHORIZATION), subject(request));
  }

  /**
   * Returns the subject of the verified client certificate, or null without TLS or without a
   * certificate.
   */
  private static @Nullable X500Principal subject(Request request) {
    Object session = request.getAttribute(EndPoint.SslSessionData.ATTRIBUTE);
    X509Certificate[] certificates =
        session instanceof EndPoint.SslSessionData data ? data.peerCertificates() : null;
    return certificates == null || certificates.length == 0
        ? null
        : certificates[0].getSubjectX500Principal();
  }

  private static String article(Role role) {
    return (role == Role.VIEWER ? "a " : "an ") + role.word();
  }
}
