package io.cairn.flink.adapter.plan;

import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.flink.api.connector.sink2.Sink;
import org.apache.flink.configuration.Configuration;

/**
 * Finds the sinks of Iceberg and Paimon that overwrite their table. They do so at each completed
 * checkpoint, so the table would keep only the rows since the checkpoint before. Flink's own sinks
 * overwrite only in batch mode.
 *
 * <p>The class that holds the mode changes between versions of these libraries, but the names of
 * its field have stayed. Cairn therefore searches all classes of their sinks for those names.
 */
final class Overwrites {
  private static final Pattern LIBRARIES = Pattern.compile("org\\.apache\\.(iceberg|paimon)\\..*");

  private static final Pattern SINK_PACKAGES =
      Pattern.compile("org\\.apache\\.(iceberg|paimon)\\.flink\\.sink\\..*");

  /** The implementations of {@link Sink} in these libraries that show their mode or have none. */
  private static final Pattern KNOWN_SINKS =
      Pattern.compile(
          ".*\\.(IcebergSink|DynamicIcebergSink(\\$ForwardWriterSink)?|PaimonDiscardingSink)");

  /** The fields that are true, or hold the partition to replace, if a sink overwrites. */
  private static final Set<String> MODES =
      Set.of("overwrite", "overwriteMode", "overwritePartition", "replacePartitions");

  /** Iceberg's dynamic sink keeps its options, and reads this one only when it commits. */
  private static final String OPTION = "overwrite-enabled";

  private Overwrites() {}

  /** Returns whether an operator is known to overwrite its table. */
  static boolean overwrites(OperatorParts operator) {
    return operator.fieldsIn(SINK_PACKAGES).anyMatch(Overwrites::enablesOverwrite);
  }

  /** Returns whether an operator has a sink of these libraries that Cairn does not know. */
  static boolean isUnknown(OperatorParts operator) {
    return operator.parts().stream()
        .filter(Sink.class::isInstance)
        .map(sink -> sink.getClass().getName())
        .anyMatch(
            name -> LIBRARIES.matcher(name).matches() && !KNOWN_SINKS.matcher(name).matches());
  }

  private static boolean enablesOverwrite(Map.Entry<String, Object> field) {
    Object value = field.getValue();
    if (MODES.contains(field.getKey())) {
      return !value.equals(false);
    }
    return (value instanceof Configuration settings ? settings.toMap() : value)
            instanceof Map<?, ?> options
        && options.entrySet().stream()
            .filter(option -> OPTION.equals(option.getKey()))
            .anyMatch(option -> Boolean.parseBoolean(String.valueOf(option.getValue())));
  }
}
