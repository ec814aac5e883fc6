package io.cairn.encoding.migration;

import io.cairn.api.Internal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What a new schema changes, in words for users. This class is not thread-safe. */
@Internal
public final class SchemaChanges {
  final Set<String> kept = new LinkedHashSet<>();
  final Set<String> merges = new LinkedHashSet<>();
  final Set<Loss> losses = new LinkedHashSet<>();
  final Set<String> obstacles = new LinkedHashSet<>();

  /** Whether the new code would misread the stored bytes. */
  boolean rewrites;

  boolean isReturn;

  /**
   * A component whose values are lost.
   *
   * @param isAgreed whether the code agrees to the loss, or is the version before the last change
   */
  public record Loss(String record, String component, boolean isAgreed) {}

  /** Returns the changes that lose nothing, such as "adds Account.tier". */
  public List<String> kept() {
    return List.copyOf(kept);
  }

  /** Returns the changes after which constants cannot be told apart any more. */
  public List<String> merges() {
    return List.copyOf(merges);
  }

  public List<Loss> losses() {
    return List.copyOf(losses);
  }

  /** Returns why the old code could not go on with the new state, which is nothing if it could. */
  public List<String> obstacles() {
    return List.copyOf(obstacles);
  }

  /** Returns whether the new schema is the one that the state had before its last change. */
  public boolean isReturn() {
    return isReturn;
  }

  void addAll(SchemaChanges other) {
    kept.addAll(other.kept);
    merges.addAll(other.merges);
    losses.addAll(other.losses);
    obstacles.addAll(other.obstacles);
    rewrites |= other.rewrites;
  }
}
