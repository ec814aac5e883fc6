package io.cairn.process.security;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What a token or a certificate permits: a role, which may be limited to pools of agents. It is
 * written as {@code operator}, or as {@code operator:payments,billing}.
 *
 * <p>The pools are part of the role's word on purpose. A release that knows no pools finds no role
 * in that word, so it never takes a limited grant for an unlimited one.
 *
 * @param pools the sorted names of the pools; empty if the role counts in the whole cluster
 */
public record Grant(Role role, List<String> pools) {
  /** With this many of the longest names, a grant takes half of the 8 KiB of HTTP headers. */
  private static final int MAX_POOLS = 64;

  private static final Pattern POOL = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

  /** Sorts and checks the pools. The messages quote nothing, in case a token was put there. */
  public Grant {
    pools = pools.stream().distinct().sorted().toList();
    if (pools.size() > MAX_POOLS) {
      throw new IllegalArgumentException(
          "a role can be limited to at most " + MAX_POOLS + " pools");
    }
    if (!pools.stream().allMatch(POOL.asMatchPredicate())) {
      throw new IllegalArgumentException(
          "a pool's name should have 1 to 63 characters from a-z 0-9 -, and no hyphen at its ends");
    }
  }

  /** Returns the grant of a role in the whole cluster. */
  public static Grant of(Role role) {
    return new Grant(role, List.of());
  }

  /** Reads what {@link #word} has written. The result is empty for any other text. */
  public static Optional<Grant> parse(String word) {
    String[] parts = word.split(":", 2);
    List<String> pools = parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1));
    try {
      return Role.of(parts[0]).map(role -> new Grant(role, pools));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns whether the role counts only in some pools. */
  public boolean isLimited() {
    return !pools.isEmpty();
  }

  /** Returns whether the role counts in this pool. */
  public boolean covers(String pool) {
    return !isLimited() || pools.contains(pool);
  }

  /** Returns the grant as files and HTTP headers have it. */
  public String word() {
    return isLimited() ? role.word() + ":" + String.join(",", pools) : role.word();
  }
}
