package io.cairn.agent.code;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URL;
import java.security.Security;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.Sasl;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

/** Jobs in one agent each bring Kafka's library. It is tested here, where that library is. */
class KafkaLoginsTest {
  private static final String SECURITY = "org.apache.kafka.common.security.";

  private static JobClassLoader job(long id) {
    URL jar = Admin.class.getProtectionDomain().getCodeSource().getLocation();
    return new JobClassLoader(id, jar, KafkaLoginsTest.class.getClassLoader());
  }

  /** Makes the calls of Kafka's client, and returns the loader of the SASL client that it gets. */
  private static ClassLoader logIn(
      ClassLoader job, String mechanism, String loginModule, String handler) throws Exception {
    Class.forName(SECURITY + loginModule, true, job);
    var callbacks =
        (CallbackHandler) job.loadClass(SECURITY + handler).getConstructor().newInstance();
    return Sasl.createSaslClient(
            new String[] {mechanism}, null, "kafka", "localhost", Map.of(), callbacks)
        .getClass()
        .getClassLoader();
  }

  private static ClassLoader byOauth(ClassLoader job) throws Exception {
    return logIn(
        job,
        "OAUTHBEARER",
        "oauthbearer.OAuthBearerLoginModule",
        "oauthbearer.internals.OAuthBearerSaslClientCallbackHandler");
  }

  private static ClassLoader byScram(ClassLoader job) throws Exception {
    return logIn(
        job, "SCRAM-SHA-512", "scram.ScramLoginModule", "authenticator.SaslClientCallbackHandler");
  }

  @Test
  void eachJobLogsInWithItsOwnClassesAlsoAfterTheFirstHasEnded() throws Exception {
    try (JobClassLoader second = job(2)) {
      try (JobClassLoader first = job(1)) {
        assertEquals(first, byOauth(first));
        assertEquals(first, byScram(first));
        assertEquals(second, byOauth(second));
        assertEquals(second, byScram(second));
      }
      assertEquals(second, byOauth(second));
      assertEquals(
          second,
          Security.getProvider("SASL/OAUTHBEARER Client Provider").getClass().getClassLoader());
    }
  }
}
