package io.cairn.connect;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Guards against silent loss of changes in Debezium's source connectors. It detects unsafe settings
 * and versions, and supplies safer defaults. A value that the job has set explicitly is never
 * replaced. This class has no state.
 */
final class DebeziumSettings {
  static final String POSTGRES = "io.debezium.connector.postgresql.PostgresConnector";
  static final String SKIPPED_OPERATIONS = "skipped.operations";
  static final String CONVERSION_FAILURES = "event.converting.failure.handling.mode";

  private static final Pattern VERSION = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})\\.(\\d{1,6}).*");
  private static final int[] OLDEST_EXACT = {3, 7, 1};

  private DebeziumSettings() {}

  static boolean isDebezium(String connectorClass) {
    return connectorClass.startsWith("io.debezium.");
  }

  /** Returns whether the settings skip an operation, such as {@code d} for deletes. */
  static boolean skips(Map<String, String> settings, String operation) {
    String skipped = settings.getOrDefault(SKIPPED_OPERATIONS, "").strip();
    return List.of(skipped.split("\\s*,\\s*")).contains(operation);
  }

  /** Returns whether the settings drop deletes, either in the connector or in a transform. */
  static boolean dropsDeletes(Map<String, String> settings) {
    return skips(settings, "d")
        || settings.entrySet().stream()
            .anyMatch(
                setting ->
                    setting.getKey().endsWith(".delete.tombstone.handling.mode")
                        && setting.getValue().strip().equalsIgnoreCase("drop"));
  }

  /**
   * Overrides two of Debezium's defaults that lose data. By default, Debezium drops every TRUNCATE,
   * and it returns NULL for a value that it cannot convert.
   */
  static void leaveNothingOut(Map<String, String> settings, boolean reportsTruncates) {
    if (reportsTruncates) {
      settings.putIfAbsent(SKIPPED_OPERATIONS, "none");
    }
    settings.putIfAbsent(CONVERSION_FAILURES, "fail");
  }

  /**
   * Refuses settings under which deletes would be missed when the job restarts.
   *
   * @throws IllegalArgumentException if there is such a setting; the message names it
   */
  static void checkForChanges(Map<String, String> settings) {
    String mode = settings.getOrDefault("snapshot.mode", "").strip();
    if (mode.equalsIgnoreCase("always") || mode.equalsIgnoreCase("when_needed")) {
      throw new IllegalArgumentException(
          "with snapshot.mode=%s a new snapshot takes the place of changes in the log, and"
                  .formatted(mode)
              + " rows that were deleted meanwhile would stay in the copy; use initial instead");
    }
    if (Boolean.parseBoolean(settings.get("slot.drop.on.stop"))) {
      throw new IllegalArgumentException(
          "with slot.drop.on.stop=true the changes during each restart are lost; remove that"
              + " setting");
    }
  }

  /** Returns a warning if this version of Debezium is known to lose rows. */
  static Optional<String> versionWarning(String version) {
    Matcher parts = VERSION.matcher(version);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int[] numbers = new int[OLDEST_EXACT.length];
    Arrays.setAll(numbers, i -> Integer.parseInt(parts.group(i + 1)));
    return Arrays.compare(numbers, OLDEST_EXACT) >= 0
        ? Optional.empty()
        : Optional.of(
            "Debezium %s can lose rows: after a restart in the middle of a COPY in"
                    .formatted(version)
                + " PostgreSQL, versions before 3.7.1 skip some of them; build the job with"
                + " 3.7.1.Final or later");
  }
}
