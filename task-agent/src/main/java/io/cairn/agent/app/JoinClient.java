package io.cairn.agent.app;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.process.HostPort;
import io.cairn.process.config.ConfigSection;
import io.cairn.process.http.ClusterHttp;
import io.cairn.process.tls.CertificateRenewal;
import io.cairn.process.tls.ClientTls;
import io.cairn.process.tls.TlsFileException;
import io.cairn.process.tls.TlsSettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gets an agent's certificate from a coordinator. The agent proves the name of its pod with a token
 * from Kubernetes. These are the settings of the section {@code certificates}. Only one thread at a
 * time may use this class.
 *
 * @param coordinators the admin addresses of the coordinators
 * @param tokenFile the token, which Kubernetes replaces regularly
 */
record JoinClient(List<HostPort> coordinators, Path tokenFile) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration CONNECT = Duration.ofSeconds(3);
  private static final Duration ANSWER = Duration.ofSeconds(15);

  static Optional<JoinClient> read(ConfigSection top) {
    return top.sectionIfPresent(CertificateRenewal.SECTION).map(JoinClient::readSection);
  }

  private static JoinClient readSection(ConfigSection section) {
    try {
      return new JoinClient(
          section.texts("from").stream().map(HostPort::parse).toList(), section.path("tokenFile"));
    } catch (IllegalArgumentException e) {
      throw section.invalid("from", e.getMessage() + " (for example \"coordinator-0:7301\")");
    }
  }

  /** Writes the agent's certificate files, unless they are usable. It waits for a coordinator. */
  CertificateRenewal obtain(TlsSettings tls) throws InterruptedException {
    Clients clients = new Clients(tls.authorities());
    return CertificateRenewal.obtain(tls, key -> certify(clients.current(), tls.self().id(), key));
  }

  /**
   * An HTTP client cannot be closed, so one is kept for as long as the authorities are the same.
   */
  private static final class Clients {
    private final Path authorities;
    private String trusted = "";
    private @Nullable HttpClient client;

    Clients(Path authorities) {
      this.authorities = authorities;
    }

    HttpClient current() throws IOException {
      String now = Files.readString(authorities, StandardCharsets.ISO_8859_1);
      if (client == null || !now.equals(trusted)) {
        try {
          client =
              ClusterHttp.newClient()
                  .connectTimeout(CONNECT)
                  .sslContext(ClientTls.ofCoordinators(authorities))
                  .build();
        } catch (TlsFileException e) {
          throw new IOException(e.getMessage(), e);
        }
        trusted = now;
      }
      return client;
    }
  }

  private String certify(HttpClient client, String agent, PublicKey key)
      throws IOException, InterruptedException {
    if (!Files.isReadable(tokenFile)) {
      throw new IOException("certificates.tokenFile: " + tokenFile + " cannot be read");
    }
    String body =
        JSON.createObjectNode()
            .put("agent", agent)
            .put("publicKey", Base64.getEncoder().encodeToString(key.getEncoded()))
            .put("token", Files.readString(tokenFile).strip())
            .toString();
    List<String> failures = new ArrayList<>();
    for (HostPort coordinator : coordinators) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("https://" + coordinator + "/join"))
              .timeout(ANSWER)
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build();
      try {
        HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
        if (answer.statusCode() == 200) {
          return JSON.readTree(answer.body()).path("certificate").asText();
        }
        failures.add(coordinator + ": " + detail(answer));
      } catch (IOException e) {
        failures.add(coordinator + ": " + (e instanceof ConnectException ? "no connection" : e));
      }
    }
    throw new IOException(String.join("; ", failures));
  }

  private static String detail(HttpResponse<String> refusal) {
    try {
      return JSON.readTree(refusal.body()).path("detail").asText();
    } catch (JsonProcessingException e) {
      return "HTTP status " + refusal.statusCode();
    }
  }
}
