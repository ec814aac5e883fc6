package io.cairn.flink.adapter.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.flink.configuration.Configuration;

/**
 * Says what follows from the ignored settings that can change a job's result. All other ignored
 * settings tune a part of Flink that does not run.
 */
public final class Consequences {
  private static final String USE_A_POOL =
      "; to give it its own, run it in a pool of agents with --pool (see docs/pools.md)";

  /** The size in the configuration file that Flink ships, which is no wish of the user. */
  private static final String SHIPPED_PROCESS_SIZE = "1728m";

  /** The options in that file, which every agent has too. */
  private static final String SHIPPED_OPTIONS =
      "--add-opens[= ]java.base/(java.(io|lang(.reflect)?|net|nio|text|time)|sun.nio.ch"
          + "|java.util(.concurrent(.atomic|.locks)?)?)=ALL-UNNAMED"
          + "|--add-exports[= ](java.base/sun.net.util|java.rmi/sun.rmi.registry"
          + "|java.security.jgss/sun.security.krb5"
          + "|jdk.compiler/com.sun.tools.javac.(api|file|parser|tree|util))=ALL-UNNAMED"
          + "|-XX:\\+IgnoreUnrecognizedVMOptions";

  private static final List<Rule> RULES =
      List.of(
          new Rule(
              "execution\\.checkpointing\\.checkpoints-after-tasks-finish(\\.enabled)?",
              value -> true,
              "the job takes a last checkpoint, so its sinks commit their remaining output"),
          new Rule(
              "env\\.java\\.(opts(?!\\.(client|historyserver|sql-gateway))|default-opts).*",
              Consequences::hasOwnOption,
              "the job has the agents' system properties, time zone and JVM options"
                  + " (CAIRN_JAVA_OPTS)"
                  + USE_A_POOL),
          new Rule(
              "containerized\\.(master|taskmanager)\\.env\\..*"
                  + "|env\\.(java\\.home|(hadoop|hbase)\\.conf\\.dir)"
                  + "|kubernetes\\.env\\.secretKeyRef",
              value -> true,
              "the job has the agents' environment variables" + USE_A_POOL),
          new Rule(
              "kubernetes\\.(container\\.image(\\.ref)?"
                  + "|secrets|pod-template-file.*|.*service-account)",
              value -> true,
              "the job has the agents' image, secrets and service account" + USE_A_POOL),
          new Rule(
              "taskmanager\\.memory\\."
                  + "(process|flink|task\\.heap|task\\.off-heap|jvm-metaspace)\\.size",
              value -> !value.equals(SHIPPED_PROCESS_SIZE),
              "the job shares the agents' memory" + USE_A_POOL),
          new Rule(
              "security\\.(kerberos|delegation)\\..*",
              value -> true,
              "a job logs in only to Hadoop and only with a keytab, and gets no delegation tokens"),
          new Rule(
              "restart-strategy\\..*(failure-rate-interval|reset-backoff-threshold)",
              value -> true,
              "the limit of restarts applies to the failures since the last completed checkpoint"),
          new Rule(
              "pipeline\\.jobvertex-parallelism-overrides",
              value -> true,
              "the operators keep the program's parallelism; use 'cairn job rescale'"),
          new Rule(
              "execution\\.job-status-changed-listeners",
              value -> true,
              "the listeners hear of no change of the job's status; ask the HTTP API for it"),
          new Rule("external-resources", value -> true, "the job gets no external resources"));

  private record Rule(String keys, Predicate<String> values, String consequence) {}

  private Consequences() {}

  /** Returns one line for each consequence that these ignored settings have. */
  public static List<String> of(List<String> ignored, Configuration settings) {
    Map<String, String> values = settings.toMap();
    List<String> lines = new ArrayList<>();
    for (Rule rule : RULES) {
      ignored.stream()
          .filter(
              key -> key.matches(rule.keys()) && rule.values().test(values.getOrDefault(key, "")))
          .findFirst()
          .ifPresent(key -> lines.add(key + " has no effect: " + rule.consequence()));
    }
    return lines;
  }

  private static boolean hasOwnOption(String options) {
    return !options.replaceAll(SHIPPED_OPTIONS, "").isBlank();
  }
}
