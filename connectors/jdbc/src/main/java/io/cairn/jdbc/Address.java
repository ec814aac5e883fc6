package io.cairn.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A JDBC URL, and the portion of it that is safe to show. Each driver has its own URL syntax, with
 * its own places for a password. So only what is recognized as a server or a file is shown, and
 * everything else is omitted.
 */
final class Address {
  private static final String HIDDEN = "***";
  private static final Pattern SCHEME = Pattern.compile("jdbc:([A-Za-z0-9-]*)");
  private static final Pattern FIRST_SETTING = Pattern.compile("[?;:,/(&]\\s*[\\w.-]+\\s*=");
  private static final String HOST = "(?:[\\w.-]+|\\[[\\w:.%]+])(?::\\d{1,5})?";
  private static final Pattern SERVERS =
      Pattern.compile(HOST + "(?:," + HOST + ")*(?:[/:][A-Za-z_/~.][\\w./~$-]*|/[\\w.-]*)?");
  private static final Pattern FILE = Pattern.compile("(?:[\\w-]+:)*[\\w./~\\\\ :-]*");
  private static final List<String> EMBEDDED = List.of("h2", "sqlite", "duckdb", "derby", "hsqldb");
  private static final Pattern SECRET_NAME =
      Pattern.compile("(?i)pass|pwd|secret|token|credential|(?:access|api|private)_?key");
  private static final Pattern SETTING =
      Pattern.compile("([\\w.-]+)\\s*=\\s*(?=(\\{[^}]*}|[^&;]*))");

  private final String url;

  /** The URL up to its first setting. */
  private final String head;

  Address(String url) {
    this.url = url;
    Matcher setting = FIRST_SETTING.matcher(url);
    this.head = setting.find() ? url.substring(0, setting.start()) : url;
  }

  /** Returns the whole URL. It may contain a password, so pass it only to the driver. */
  String url() {
    return url;
  }

  /** Returns the name that selects the driver, such as {@code postgresql}. */
  String scheme() {
    Matcher scheme = SCHEME.matcher(url);
    return scheme.lookingAt() ? scheme.group(1).toLowerCase(Locale.ROOT) : "";
  }

  /** Returns whether the URL contains the given setting of the driver. */
  boolean sets(String name) {
    return Pattern.compile("(?i)[?&;]" + Pattern.quote(name) + "=").matcher(url).find();
  }

  /** Returns whether a user or a password precedes the host, as in {@code //user:password@host}. */
  boolean hasLoginBeforeHost() {
    return url.matches("(?s)[^/?]*//([^/?]*|[\\w.-]+:(?!\\d+[/?,]).*)@.*");
  }

  /**
   * Returns the servers and the name of the database, or the file of an embedded database. Returns
   * an empty string if the form of the URL is not recognized.
   */
  String place() {
    int slashes = head.indexOf("//");
    int at = head.lastIndexOf('@');
    if (at >= 0 || slashes >= 0) {
      String rest = head.substring(at >= 0 ? at + 1 : slashes).replaceFirst("^//", "");
      String servers = rest.replaceFirst("(?s)[?;].*", "");
      // If a password contains text that looks like a setting, the field head ends inside the
      // password. What seems to be the server name could then be a piece of the password.
      boolean doubtful = url.indexOf('@', head.length()) >= 0 && !servers.contains("/");
      return (!doubtful || scheme().equals("sqlserver")) && SERVERS.matcher(servers).matches()
          ? servers
          : "";
    }
    String file = head.replaceFirst("^jdbc:[^:]*:?", "").replaceFirst("(?s)[?;].*", "");
    return EMBEDDED.contains(scheme()) && FILE.matcher(file).matches() ? file : "";
  }

  static boolean isSecret(String setting) {
    return SECRET_NAME.matcher(setting).find();
  }

  /**
   * Removes the URL and all passwords from a driver's message. A driver that misreads a URL quotes
   * pieces of it, so the pieces of each password are removed too.
   *
   * @param others the passwords that the driver was given outside the URL
   */
  String hideIn(String message, Collection<String> others) {
    List<String> secrets = new ArrayList<>(others);
    for (String secret : secrets()) {
      secrets.addAll(List.of(secret, decoded(secret)));
      secrets.addAll(List.of(secret.split("[:/@?;,&=(){}\"]")));
    }
    secrets.removeIf(String::isEmpty);
    secrets.sort(Comparator.comparing(String::length).reversed());
    String hidden = message.replace(url, toString());
    for (String secret : secrets) {
      hidden = hidden.replaceAll("(?i)(?<!\\w)" + Pattern.quote(secret) + "(?!\\w)", HIDDEN);
    }
    return hidden;
  }

  private List<String> secrets() {
    List<String> secrets = new ArrayList<>();
    for (Matcher setting = SETTING.matcher(url); setting.find(); ) {
      if (isSecret(setting.group(1))) {
        secrets.add(setting.group(2));
      }
    }
    int at = head.contains("@") ? head.lastIndexOf('@') : place().isEmpty() ? url.length() : -1;
    if (at >= 0) {
      secrets.add(url.substring(0, at).replaceFirst("^[^/]*(//[^:]*:|/|$)", ""));
    }
    return secrets;
  }

  private static String decoded(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException notEncoded) {
      return text;
    }
  }

  /** Returns the URL without its login and its settings. */
  @Override
  public String toString() {
    String place = place();
    if (place.isEmpty()) {
      return "jdbc:" + scheme();
    }
    boolean remote = head.contains("//") || head.contains("@");
    return head.startsWith(place, head.indexOf("//") + 2) && !head.contains("@")
        ? head.substring(0, head.indexOf("//") + 2) + place
        : "jdbc:" + scheme() + (remote ? "://" : ":") + place;
  }
}
