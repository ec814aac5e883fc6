package io.cairn.process.security;

import java.util.regex.Pattern;

/**
 * The authenticated sender of a request.
 *
 * @param name the name shown in event logs and in the audit log. It is empty for {@link #ANYBODY}.
 * @param kind the kind of sender, which decides whether the sender may act on behalf of others
 */
public record Principal(String name, Grant grant, Kind kind) {

  /**
   * The pattern for names of users and scripts. Matching names are safe to use in files, HTTP
   * headers and log lines.
   */
  public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");

  /** The principal of every request while authentication is off. It has all permissions. */
  public static final Principal ANYBODY = new Principal("", Grant.of(Role.ADMIN), Kind.ANYBODY);

  /** The kinds of principals. */
  public enum Kind {
    /** An unidentified caller, while authentication is off. */
    ANYBODY,

    /** A user or a script, identified by a token or a certificate. */
    PERSON,

    /** Another coordinator, which may forward requests on behalf of a user. */
    COORDINATOR
  }

  /** Returns the principal of a user or a script. */
  public static Principal person(String name, Role role) {
    return person(name, Grant.of(role));
  }

  /** Returns the principal of a user or a script whose role may be limited to pools. */
  public static Principal person(String name, Grant grant) {
    return new Principal(name, grant, Kind.PERSON);
  }

  /**
   * Returns the principal of a coordinator. Unless a coordinator acts on behalf of a user, it has
   * only read access.
   */
  public static Principal coordinator(String name) {
    return new Principal(name, Grant.of(Role.VIEWER), Kind.COORDINATOR);
  }

  /** Returns whether the sender's identity has been verified. */
  public boolean isKnown() {
    return kind != Kind.ANYBODY;
  }

  /** Returns the role, without regard to the pools in which it counts. */
  public Role role() {
    return grant.role();
  }
}
