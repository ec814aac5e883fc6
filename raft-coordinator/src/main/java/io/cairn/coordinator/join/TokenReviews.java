package io.cairn.coordinator.join;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.process.http.ClusterHttp;
import io.cairn.process.tls.ClientTls;
import io.cairn.process.tls.TlsFileException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks Kubernetes whose a token is, with a TokenReview of {@code authentication.k8s.io/v1}.
 * Kubernetes rejects the token of a pod that has been deleted, which a check of the signature alone
 * would not do. Only one thread at a time may use this class, and it blocks.
 */
final class TokenReviews {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final String PATH = "/apis/authentication.k8s.io/v1/tokenreviews";

  private final JoinSettings settings;
  private @Nullable HttpClient client;

  /**
   * The owner of a valid token.
   *
   * @param pod the pod to which the token is bound; empty if it is bound to none
   */
  record Owner(String user, String pod) {}

  TokenReviews(JoinSettings settings) {
    this.settings = settings;
  }

  /**
   * Returns the owner, or nothing if the token is not valid for the configured audience.
   *
   * @throws IOException if Kubernetes gives no verdict; the message ends with a colon and a remedy
   */
  Optional<Owner> review(String token) throws IOException, InterruptedException {
    ObjectNode review =
        JSON.createObjectNode()
            .put("apiVersion", "authentication.k8s.io/v1")
            .put("kind", "TokenReview");
    review.putObject("spec").put("token", token).putArray("audiences").add(settings.audience());
    JsonNode status = JSON.readTree(send(review.toString())).path("status");
    boolean forUs = false;
    for (JsonNode audience : status.path("audiences")) {
      forUs |= audience.asText().equals(settings.audience());
    }
    if (!status.path("authenticated").asBoolean() || !forUs) {
      return Optional.empty();
    }
    JsonNode user = status.path("user");
    String pod = user.path("extra").path("authentication.kubernetes.io/pod-name").path(0).asText();
    return Optional.of(new Owner(user.path("username").asText(), pod));
  }

  private String send(String body) throws IOException, InterruptedException {
    HttpResponse<String> answer;
    try {
      // The kubelet replaces this token every hour.
      String own = Files.readString(settings.ownAccount().resolve("token")).strip();
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("https://" + settings.apiServer() + PATH))
              .timeout(TIMEOUT)
              .header("Authorization", "Bearer " + own)
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build();
      answer = client().send(request, HttpResponse.BodyHandlers.ofString());
    } catch (IOException | TlsFileException e) {
      client = null; // The next one reads the authority again.
      throw new IOException(
          "Kubernetes cannot be asked about its token (%s): let the coordinators reach %s"
              .formatted(e, settings.apiServer()),
          e);
    }
    if (answer.statusCode() / 100 != 2) {
      throw new IOException(
          "Kubernetes refuses to review its token, with HTTP status %d: bind the coordinators'"
                  .formatted(answer.statusCode())
              + " service account to the cluster role system:auth-delegator");
    }
    return answer.body();
  }

  private HttpClient client() throws TlsFileException {
    HttpClient known = client;
    if (known == null) {
      known =
          ClusterHttp.newClient()
              .connectTimeout(TIMEOUT)
              .sslContext(
                  ClientTls.context(settings.ownAccount().resolve("ca.crt"), Optional.empty()))
              .build();
      client = known;
    }
    return known;
  }
}
