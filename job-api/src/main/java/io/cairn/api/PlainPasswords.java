package io.cairn.api;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds passwords in plain text, so that a job of either kind can be refused before the cluster
 * stores them. It finds a value whose name says that it is a secret, and a password inside a URL or
 * a JAAS configuration. It misses a password under any other name.
 */
@Internal
public final class PlainPasswords {
  /** The argument of a job, or the setting of Flink, with which a user accepts such passwords. */
  public static final String ALLOW = "cairn.allow-plain-secrets";

  /** Matches a name that has been put in lower case and stripped of its punctuation. */
  private static final Pattern SECRET_NAME =
      Pattern.compile(
          ".*(password|passwd|pwd|passphrase|secret|(secret|secretaccess|api|private|keystore)key"
              + "|(access|auth|api|bearer|session)token|userinfo)|fsazureaccountkey.*");

  private static final Pattern URL = Pattern.compile("(?i)jdbc:|[a-z][a-z0-9+.-]{0,30}://");
  private static final Pattern LOGIN_IN_URL = Pattern.compile("://[^/@:\\s]*:([^/@\\s]+)@");
  private static final Pattern SETTING_IN_TEXT =
      Pattern.compile("(?i)(?:password|pwd|secret)\\s*=\\s*[\"']?([^\"';&\\s]+)");

  /** Matches Cairn's reference to a secret, and also a variable of Kafka or Hadoop. */
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^}]+}");

  /** Stands for a variable while a text is searched. */
  private static final String PLACEHOLDER = "\0";

  private PlainPasswords() {}

  /** Returns why a job with these arguments is refused, if it is. The text quotes no value. */
  public static Optional<String> refusal(Map<String, String> arguments) {
    // The arguments of a Flink job hold its settings, under a prefix.
    if (arguments.entrySet().stream()
        .anyMatch(one -> one.getKey().endsWith(ALLOW) && Boolean.parseBoolean(one.getValue()))) {
      return Optional.empty();
    }
    return arguments.entrySet().stream()
        .filter(one -> !(isSecretName(one.getKey()) && Secret.isReference(one.getValue())))
        .filter(one -> isIn(one.getKey(), one.getValue()))
        .findFirst()
        .map(
            one ->
                ("argument '%s' has a secret written out, and the cluster would store it; pass the"
                        + " secret by a reference such as file:PATH or env:NAME, or give"
                        + " --allow-plain-secrets (in a job file, set %s to true)")
                    .formatted(one.getKey(), ALLOW));
  }

  /** Returns whether the value of an option or a field is a password, or contains one. */
  public static boolean isIn(String name, String value) {
    String text = VARIABLE.matcher(value).replaceAll(PLACEHOLDER);
    if (isSecretName(name)) {
      return !text.contains(PLACEHOLDER) && !text.matches("(?i)\\s*|true|false");
    }
    boolean url = URL.matcher(text).lookingAt();
    return (url && hasPlainGroup(LOGIN_IN_URL, text))
        || ((url || text.stripLeading().split("\\s", 2)[0].endsWith("LoginModule"))
            && hasPlainGroup(SETTING_IN_TEXT, text));
  }

  /** Returns whether a name says that its value is a secret. */
  public static boolean isSecretName(String name) {
    return SECRET_NAME.matcher(name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "")).matches();
  }

  private static boolean hasPlainGroup(Pattern pattern, String text) {
    for (Matcher found = pattern.matcher(text); found.find(); ) {
      if (!found.group(1).contains(PLACEHOLDER)) {
        return true;
      }
    }
    return false;
  }
}
