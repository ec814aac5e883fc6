package io.cairn.flink.adapter.secret;

import io.cairn.api.JobDefinitionException;
import io.cairn.api.PlainPasswords;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.graph.StreamGraph;
import org.apache.flink.streaming.api.graph.StreamNode;

/**
 * Keeps plain-text passwords out of a job's plan, the serialized job graph that the cluster stores.
 *
 * <p>Flink serializes all its settings with the job, also those that Cairn ignores, such as the
 * password of Flink's key store. An ignored setting should not stop a job. So {@link #begin} blanks
 * every password among the settings, and {@link #finish} refuses the job if the plan needs one of
 * them.
 */
public final class SecretCheck {
  private final Map<String, String> blanked = new TreeMap<>();

  private SecretCheck() {}

  /**
   * Checks the operators of a job that has not been planned yet.
   *
   * @param settings the configuration of the job's environment, which this method changes
   * @throws JobDefinitionException if an operator holds a password or an unusable reference
   */
  public static SecretCheck begin(StreamGraph graph, Configuration settings, ClassLoader loader)
      throws IOException {
    SecretCheck check = new SecretCheck();
    boolean allowed = PlainSecrets.areAllowed(settings);
    if (!allowed) {
      check.blank(settings);
      check.blank(graph.getJobConfiguration());
      PlainSecrets.checkObject(
          "the job's configuration", graph.getExecutionConfig(), loader, false);
    }
    for (StreamNode node : graph.getStreamNodes()) {
      String holder = "operator '" + node.getOperatorName() + "'";
      PlainSecrets.checkObject(holder, node.getOperatorFactory(), loader, allowed);
    }
    return check;
  }

  private void blank(Configuration settings) {
    settings
        .toMap()
        .forEach(
            (key, value) -> {
              if (PlainPasswords.isIn(key, value)) {
                blanked.put(key, value);
                settings.setString(key, "");
              }
            });
  }

  /**
   * Checks the settings of the job, which has been planned.
   *
   * @param ignored the keys of the settings that have no effect
   * @throws JobDefinitionException if any other setting held a password
   */
  public void finish(Collection<String> ignored, Consumer<String> warnings) {
    blanked.forEach(
        (key, value) -> {
          if (Secrets.isOfReporter(key)) {
            warnings.accept(
                key
                    + " has a secret written out, so its reporter does not get it; write"
                    + " ${secret:env:NAME}, or give --allow-plain-secrets");
          } else if (!ignored.contains(key)) {
            PlainSecrets.checkOption("the job's configuration", key, value);
          }
        });
  }
}
