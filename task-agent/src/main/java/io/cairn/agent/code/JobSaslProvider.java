package io.cairn.agent.code;

import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/**
 * Gives each job the SASL clients of its own copy of Kafka's library.
 *
 * <p>Kafka registers its SASL mechanisms as security providers, and the JVM keeps one provider of
 * each name. A second job would therefore get the first job's SASL client. That client would refuse
 * the second job's callback handler, because the handler's classes come from a different loader.
 * This provider takes precedence over the providers of all jobs, and creates the client with the
 * handler's own class loader. Any thread may use it.
 */
final class JobSaslProvider extends Provider {
  private static final long serialVersionUID = 1L;

  private static final String KAFKA = "org.apache.kafka.common.security.";
  private static final String SCRAM =
      KAFKA + "scram.internals.ScramSaslClient$ScramSaslClientFactory";
  private static final String OAUTH =
      KAFKA + "oauthbearer.internals.OAuthBearerSaslClient$OAuthBearerSaslClientFactory";

  private JobSaslProvider() {
    super("CairnJobSasl", "1", "SASL clients from the class loader of the job that logs in");
    offer("OAUTHBEARER", OAUTH);
    offer("SCRAM-SHA-256", SCRAM);
    offer("SCRAM-SHA-512", SCRAM);
  }

  /**
   * Registers this provider. It must be called before any job's code runs, because providers are
   * asked in the order of their registration.
   */
  static void install() {
    Security.addProvider(new JobSaslProvider());
  }

  private void offer(String mechanism, String factory) {
    putService(
        new Service(
            this, "SaslClientFactory", mechanism, ByLoader.class.getName(), List.of(), Map.of()) {
          @Override
          public Object newInstance(@Nullable Object unused) {
            return new ByLoader(mechanism, factory);
          }
        });
  }

  /**
   * Creates SASL clients with the class loader of the callback handler. It returns null for a
   * handler that does not come from a job's copy of Kafka, and the JVM then asks the other
   * providers.
   */
  private record ByLoader(String mechanism, String factory) implements SaslClientFactory {
    @Override
    public @Nullable SaslClient createSaslClient(
        String[] mechanisms,
        @Nullable String authorizationId,
        String protocol,
        String serverName,
        @Nullable Map<String, ?> properties,
        @Nullable CallbackHandler handler)
        throws SaslException {
      if (handler == null
          || !(handler.getClass().getClassLoader() instanceof JobClassLoader loader)) {
        return null;
      }
      try {
        if (!loader.loadClass(KAFKA + "auth.AuthenticateCallbackHandler").isInstance(handler)) {
          return null;
        }
        var own = (SaslClientFactory) loader.loadClass(factory).getConstructor().newInstance();
        return own.createSaslClient(
            mechanisms, authorizationId, protocol, serverName, properties, handler);
      } catch (ClassNotFoundException e) {
        return null;
      } catch (ReflectiveOperationException e) {
        throw new SaslException("the job's SASL client for " + mechanism + " cannot be created", e);
      }
    }

    @Override
    public String[] getMechanismNames(@Nullable Map<String, ?> properties) {
      return new String[] {mechanism};
    }
  }
}
