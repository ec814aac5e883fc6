package io.cairn.coordinator.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.cairn.admin.answer.Problem;
import io.cairn.coordinator.http.ProblemException;
import io.cairn.coordinator.http.Problems;
import io.cairn.coordinator.http.Reply;
import io.cairn.coordinator.join.AgentCertificates;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.process.threads.Daemons;
import io.cairn.process.threads.Futures;
import io.cairn.protocol.channel.Complaints;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code POST /join}, at which an agent gets its certificate. The agent has no credentials
 * of Cairn yet, so the route is outside the API and its roles. Requests are decided one at a time,
 * which bounds the load that strangers can put on Kubernetes.
 */
final class JoinRoute implements AutoCloseable {
  static final String PATH = "/join";

  /** A request has a key and a token, which take about 2 KiB. */
  static final int MAX_BYTES = 16 << 10;

  /** Each request takes some milliseconds. An agent that finds the queue full tries again. */
  private static final int QUEUE = 64;

  private static final Logger log = LoggerFactory.getLogger(JoinRoute.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Optional<AgentCertificates> certificates;
  private final BiConsumer<AgentId, String> alarm;
  private final Complaints complaints = new Complaints(System::nanoTime);
  private final ExecutorService thread = Daemons.pool("admin-join", 1, QUEUE);

  /** Creates the route. {@code alarm} gets the refusals that the cluster's operator should see. */
  JoinRoute(Optional<AgentCertificates> certificates, BiConsumer<AgentId, String> alarm) {
    this.certificates = certificates;
    this.alarm = alarm;
  }

  CompletableFuture<Reply> answer(String body) {
    AgentCertificates issuer =
        certificates.orElseThrow(
            () ->
                ProblemException.of(
                    404, "no-such-path", "this coordinator has no section certificates.agents"));
    try {
      JsonNode asked = JSON.readTree(body);
      AgentId agent = new AgentId(asked.path("agent").asText());
      byte[] encoded = Base64.getDecoder().decode(asked.path("publicKey").asText());
      PublicKey key = KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(encoded));
      return Futures.call(thread, () -> certify(issuer, agent, key, asked.path("token").asText()));
    } catch (JsonProcessingException | GeneralSecurityException | IllegalArgumentException e) {
      throw ProblemException.of(
          400, "malformed", "the body should be JSON with agent, publicKey and token");
    }
  }

  private Reply certify(AgentCertificates issuer, AgentId agent, PublicKey key, String token) {
    try {
      return Reply.ok(Map.of("certificate", issuer.certify(agent, key, token)));
    } catch (AgentCertificates.RefusedException e) {
      return refusal(
          agent,
          Problems.of(403, "forbidden", String.valueOf(e.getMessage())),
          e.isFromNamespace());
    } catch (IOException e) {
      return refusal(
          agent, Problems.of(502, "review-failed", String.valueOf(e.getMessage())), true);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Reply.of(Problems.of(502, "review-failed", "this coordinator is stopping"));
    }
  }

  private Reply refusal(AgentId agent, Problem problem, boolean raisesAlarm) {
    complaints.tell(log, "agent " + agent + " gets no certificate: " + problem.detail());
    if (raisesAlarm) {
      alarm.accept(agent, problem.detail());
    }
    return Reply.of(problem);
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
