package io.cairn.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * The bounds of a tap. The cluster has a default for each bound that is null.
 *
 * @param instance the one task of the operator to tap, or null for all
 * @param rate the most records per second
 * @param forMillis the time after which the tap ends
 * @param limit the number of records after which the tap ends
 */
public record TapOptions(
    @Nullable Integer instance,
    @Nullable Integer rate,
    @Nullable Long forMillis,
    @Nullable Integer limit) {
  /** Taps all tasks within the cluster's default bounds. */
  public static final TapOptions DEFAULTS = new TapOptions(null, null, null, null);

  ObjectNode into(ObjectNode body) {
    body.put("instance", instance)
        .put("rate", rate)
        .put("forMillis", forMillis)
        .put("limit", limit);
    return body.removeNulls();
  }
}
