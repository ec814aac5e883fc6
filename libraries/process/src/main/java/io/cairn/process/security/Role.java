package io.cairn.process.security;

import java.util.Locale;
import java.util.Optional;

/**
 * The permission level of a user or script. Each role includes the permissions of the roles
 * declared before it.
 */
public enum Role {
  /** May read everything but change nothing. */
  VIEWER,

  /**
   * May also manage jobs. This includes submitting jobs, so this role can run code on the cluster's
   * machines.
   */
  OPERATOR,

  /**
   * May also manage the cluster itself. This includes changing the set of coordinators, deleting
   * orphaned files, and restoring jobs from another cluster's blob store.
   */
  ADMIN;

  /** Returns whether this role has all permissions of the given one. */
  public boolean includes(Role needed) {
    return compareTo(needed) >= 0;
  }

  /** Returns the role's name as users write it, in lower case. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the role with the given lower-case name, or empty if there is none. */
  public static Optional<Role> of(String word) {
    for (Role role : values()) {
      if (role.word().equals(word)) {
        return Optional.of(role);
      }
    }
    return Optional.empty();
  }
}
