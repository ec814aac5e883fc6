package io.cairn.api;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The arguments that were given as {@code name=value} when the job was submitted. This class is
 * immutable.
 *
 * <pre>{@code
 * URI input = arguments.location("input");
 * long minutes = arguments.integer("minutes", 1, 60, 5);
 * Secret password = arguments.secret("password");
 * }</pre>
 */
public final class JobArguments {
  private final Map<String, String> values;

  private JobArguments(Map<String, String> values) {
    this.values = Collections.unmodifiableMap(new TreeMap<>(values));
  }

  public static JobArguments of(Map<String, String> values) {
    return new JobArguments(values);
  }

  public static JobArguments none() {
    return new JobArguments(Map.of());
  }

  /** Returns all arguments, sorted by name. */
  public Map<String, String> asMap() {
    return values;
  }

  public boolean has(String name) {
    return values.containsKey(name);
  }

  /**
   * Returns the value of a required argument.
   *
   * @throws JobDefinitionException if the argument is missing
   */
  public String text(String name) {
    String value = values.get(name);
    if (value == null) {
      throw new JobDefinitionException("argument '" + name + "' is missing: give " + name + "=…");
    }
    return value;
  }

  public String text(String name, String otherwise) {
    return values.getOrDefault(name, otherwise);
  }

  /**
   * Returns a whole number from {@code min} to {@code max}, or {@code otherwise} if the argument is
   * missing.
   *
   * @throws JobDefinitionException if the value is not a whole number, or is out of range
   */
  public long integer(String name, long min, long max, long otherwise) {
    String value = values.get(name);
    if (value == null) {
      return otherwise;
    }
    try {
      long number = Long.parseLong(value.trim());
      if (number >= min && number <= max) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Fall through to the error for a number that is out of range.
    }
    throw new JobDefinitionException(
        "argument '"
            + name
            + "': '"
            + value
            + "' is not a whole number from "
            + min
            + " to "
            + max);
  }

  /**
   * Returns a boolean, or {@code otherwise} if the argument is missing.
   *
   * @throws JobDefinitionException if the value is neither {@code true} nor {@code false}
   */
  public boolean bool(String name, boolean otherwise) {
    String value = values.get(name);
    if (value == null) {
      return otherwise;
    }
    return switch (value) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new JobDefinitionException(
              "argument '" + name + "': '" + value + "' is neither true nor false");
    };
  }

  /**
   * Returns the secret that an argument refers to, as in {@code password=file:/run/secrets/db} or
   * {@code password=env:DB_PASSWORD}.
   *
   * @throws JobDefinitionException if the argument is missing, or is not such a reference
   */
  public Secret secret(String name) {
    return new Secret(name, text(name));
  }

  /**
   * Returns the location of a file or a directory. The value is either a URI, such as {@code
   * file:///data/in.csv} or {@code hdfs://host:8020/data/in.csv}, or an absolute path on the
   * agents' machines. Spaces and other special characters need not be escaped.
   *
   * @throws JobDefinitionException if the argument is missing, or is neither a URI nor an absolute
   *     path
   */
  public URI location(String name) {
    String value = text(name);
    try {
      URI place = value.startsWith("/") ? asRead("file://", value) : located(value);
      String path = place.getPath();
      if (place.getScheme() != null && path != null && path.startsWith("/")) {
        return place;
      }
    } catch (URISyntaxException e) {
      throw new JobDefinitionException(
          "argument '" + name + "': '" + value + "' is not a valid URI: " + e.getMessage());
    }
    throw new JobDefinitionException(
        "argument '"
            + name
            + "': '"
            + value
            + "' is not absolute; write file:///path or hdfs://host:port/path");
  }

  private static URI located(String value) throws URISyntaxException {
    try {
      return new URI(value);
    } catch (URISyntaxException e) {
      int authority = value.indexOf("://");
      int path = authority < 0 ? -1 : value.indexOf('/', authority + 3);
      if (path < 0) {
        throw e;
      }
      return asRead(value.substring(0, path), value.substring(path));
    }
  }

  /** Returns the URI of a path whose special characters are not escaped yet. */
  private static URI asRead(String before, String path) throws URISyntaxException {
    return new URI(before + new URI(null, null, path, null, null).getRawPath());
  }

  @Override
  public String toString() {
    return values.toString();
  }
}
