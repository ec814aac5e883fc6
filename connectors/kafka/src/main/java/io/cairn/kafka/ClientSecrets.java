package io.cairn.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/** Keeps the passwords in a Kafka client's settings out of error messages. */
final class ClientSecrets {
  private static final Pattern SECRET_NAME = Pattern.compile("(?i)password|secret|keystore\\.key");

  private static final Pattern SECRET_OPTION =
      Pattern.compile("(?i)(?:password|secret)\\s*=\\s*[\"']?([^\"';]+)");

  private ClientSecrets() {}

  /**
   * Rejects a JAAS configuration that cannot be parsed. Kafka's own error would quote the token at
   * which parsing stopped, which is usually a piece of the password.
   */
  static void checkJaas(Map<String, Object> settings) {
    String protocol = String.valueOf(settings.get(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG));
    if (!protocol.regionMatches(true, 0, "SASL", 0, 4)
        || !(settings.get(SaslConfigs.SASL_JAAS_CONFIG) instanceof String jaas)) {
      return;
    }
    try {
      JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(jaas)));
    } catch (IllegalArgumentException e) {
      // Only parse errors quote the configuration. Any other error is left for the Kafka client to
      // report.
      if (String.valueOf(e.getMessage()).contains("JAAS config")) {
        throw new IllegalStateException(
            "the property sasl.jaas.config is malformed; write it as MODULE required"
                + " name=\"value\" …; with quotes and the semicolon, or use Kafka.login");
      }
    }
  }

  /** Returns those values in the properties that must not be shown. */
  static List<String> among(Map<String, String> properties) {
    List<String> secrets = new ArrayList<>();
    properties.forEach(
        (name, value) -> {
          if (SECRET_NAME.matcher(name).find()) {
            secrets.add(value);
          } else if (name.equals(SaslConfigs.SASL_JAAS_CONFIG)) {
            for (Matcher option = SECRET_OPTION.matcher(value); option.find(); ) {
              secrets.add(option.group(1));
            }
          }
        });
    return secrets;
  }
}
