package io.cairn.flink.adapter.secret;

import io.cairn.api.JobDefinitionException;
import io.cairn.api.PlainPasswords;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.util.InstantiationUtil;
import org.jspecify.annotations.Nullable;

/**
 * Finds plain-text passwords, so that a job can be refused before the cluster stores its plan (the
 * serialized job graph).
 *
 * <p>Nothing marks a password in Flink, so {@link PlainPasswords} judges each option, map entry and
 * field by its name and its value. No message quotes a value.
 */
public final class PlainSecrets {

  private PlainSecrets() {}

  /** Returns whether the user accepts passwords in the plan. */
  public static boolean areAllowed(Configuration settings) {
    return Boolean.parseBoolean(settings.getString(PlainPasswords.ALLOW, "false"));
  }

  /**
   * Checks one option of a table, or one setting.
   *
   * @param holder what has the option, as the subject of the message
   * @throws JobDefinitionException if the value is a password or contains one
   */
  public static void checkOption(String holder, String name, String value) {
    if (PlainPasswords.isIn(name, value)) {
      throw refusal(holder, name, value);
    }
  }

  /**
   * Checks everything that Java's serialization stores of an object. If plain secrets are allowed,
   * checks only that Cairn's workers will be able to resolve the object's references to secrets.
   *
   * @param holder what the object is, as the subject of the message
   * @param loader a loader that has the object's classes
   * @throws JobDefinitionException if the object holds a password, or an unusable reference
   */
  public static void checkObject(String holder, Object object, ClassLoader loader, boolean allowed)
      throws IOException {
    if (!allowed) {
      inspect(holder, object, loader);
    }
    byte[] serialized = InstantiationUtil.serializeObject(object);
    try {
      if (Secrets.hasReference(serialized)) {
        var unused = new Secrets(loader, reference -> "").resolveObject(serialized);
      }
    } catch (IOException e) {
      throw new JobDefinitionException(holder + ": " + e.getMessage());
    }
  }

  private static void inspect(String holder, Object object, ClassLoader loader) throws IOException {
    try (ObjectOutputStream out = new InspectingStream(holder, loader)) {
      out.writeObject(object);
    }
  }

  private static JobDefinitionException refusal(String holder, String name, String value) {
    String variable =
        PlainPasswords.isSecretName(name)
            ? name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_")
            : "PASSWORD";
    // A user who knows Cairn's own jobs may have written a reference without the brackets.
    String source = value.matches("env:.*|file:/.*") ? value.split(":", 2)[0] : "";
    String references =
        source.isEmpty()
            ? "${secret:env:%s} or ${secret:file:/run/secrets/%s}"
                .formatted(variable, variable.toLowerCase(Locale.ROOT))
            : "the reference as ${secret:" + source + ":…}";
    return new JobDefinitionException(
        ("%s has a secret written out in %s, and the cluster would store it; write %s in its"
                + " place, or give --allow-plain-secrets")
            .formatted(holder, name.isEmpty() ? "a URL or login" : "'" + name + "'", references));
  }

  /** A stream that checks each serialized object for passwords, and discards the bytes. */
  private static final class InspectingStream extends ObjectOutputStream {
    private final String holder;
    private final ClassLoader loader;

    InspectingStream(String holder, ClassLoader loader) throws IOException {
      super(OutputStream.nullOutputStream());
      this.holder = holder;
      this.loader = loader;
      enableReplaceObject(true);
    }

    @Override
    protected Object replaceObject(Object object) throws IOException {
      if (object instanceof byte[] nested && Secrets.isSerialized(nested)) {
        Optional<Object> read = deserialize(nested);
        if (read.isPresent()) {
          inspect(holder, read.get(), loader);
        }
      }
      check("", object);
      for (Class<?> type = object.getClass();
          type != null && !type.getModule().isNamed();
          type = type.getSuperclass()) {
        checkFields(object, type);
      }
      return object;
    }

    private Optional<Object> deserialize(byte[] nested) {
      try {
        return Optional.ofNullable(
            InstantiationUtil.deserializeObject(new ByteArrayInputStream(nested), loader));
      } catch (IOException | ClassNotFoundException onlyData) {
        return Optional.empty();
      }
    }

    private void checkFields(Object object, Class<?> type) throws IOException {
      for (Field field : type.getDeclaredFields()) {
        boolean stored = (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0;
        if (stored && !field.getType().isPrimitive() && field.trySetAccessible()) {
          try {
            check(field.getName(), field.get(object));
          } catch (IllegalAccessException e) {
            throw new IOException(e);
          }
        }
      }
    }

    private void check(String name, @Nullable Object value) {
      if (value instanceof String text) {
        checkOption(holder, name, text);
      } else if (value instanceof Map<?, ?> map) {
        map.forEach(
            (key, entry) -> {
              if (key instanceof String option && entry instanceof String text) {
                checkOption(holder, option, text);
              }
            });
      }
    }
  }
}
