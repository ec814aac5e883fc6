package io.cairn.flink.adapter.secret;

import io.cairn.api.JobArguments;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamConstants;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.graph.StreamConfig;
import org.apache.flink.util.InstantiationUtil;
import org.apache.flink.util.SerializedValue;

/**
 * Replaces references to secrets by their values, on the agent (Cairn's worker process).
 *
 * <p>A reference is {@code ${secret:env:NAME}} or {@code ${secret:file:PATH}}, and may be part of a
 * longer string. The word {@code secret} distinguishes a reference from the variables of Kafka and
 * Hadoop, which use the same brackets.
 *
 * <p>Create an instance when a task opens, never in a job's definition, which also runs on the
 * machine that submits the job. What the methods return must be neither stored nor logged. The
 * methods return their argument if it holds no reference. This class is thread-safe.
 */
public final class Secrets {
  /** The text with which every reference begins. */
  static final String MARKER = "${secret:";

  static final Pattern REFERENCE = Pattern.compile("\\$\\{secret:((?:env|file):[^}\\n]+)}");

  /** Gives the value of a reference such as {@code env:NAME}. */
  interface Source {
    String valueOf(String reference) throws IOException;
  }

  private final ClassLoader loader;
  private final Source source;

  /** The reference for each value that has been read. */
  private final Map<String, String> references = new ConcurrentHashMap<>();

  /** Reads secrets from this machine. The loader must have the classes of the job. */
  public Secrets(ClassLoader loader) {
    this(loader, Secrets::read);
  }

  Secrets(ClassLoader loader, Source source) {
    this.loader = loader;
    this.source = source;
  }

  /**
   * Returns the configuration of a vertex with the references resolved in all operators of its
   * chain. The names of the operators keep their references, because Flink logs the names.
   *
   * @throws IOException if a secret cannot be read or inserted
   */
  public Configuration resolveVertex(Configuration vertex) throws IOException {
    Configuration resolved = resolveOperator(vertex);
    Map<Integer, StreamConfig> chain = new HashMap<>();
    boolean changed = false;
    for (var chained :
        new StreamConfig(vertex).getTransitiveChainedTaskConfigs(loader).entrySet()) {
      Configuration before = chained.getValue().getConfiguration();
      changed |= hasReference(operatorOf(before));
      chain.put(chained.getKey(), new StreamConfig(resolveOperator(before)));
    }
    if (changed) {
      resolved = new Configuration(resolved);
      new StreamConfig(resolved).setAndSerializeTransitiveChainedTaskConfigs(chain);
    }
    return resolved;
  }

  /**
   * Returns a serialized object, such as the provider of an operator coordinator, with the
   * references resolved in all its strings.
   *
   * @throws IOException if a secret cannot be read or inserted
   */
  public <T> SerializedValue<T> resolve(SerializedValue<T> value) throws IOException {
    byte[] bytes = value.getByteArray();
    return hasReference(bytes) ? SerializedValue.fromBytes(resolveObject(bytes)) : value;
  }

  /**
   * Returns Flink's settings with the references in their values resolved. The access keys of a
   * file system are an example of such values.
   *
   * @throws IOException if a secret cannot be read
   */
  public Configuration resolveSettings(Configuration settings) throws IOException {
    Configuration resolved = settings;
    for (Map.Entry<String, String> setting : settings.toMap().entrySet()) {
      if (setting.getValue().contains(MARKER) && !isOfReporter(setting.getKey())) {
        resolved = new Configuration(resolved);
        resolved.setString(setting.getKey(), resolveText(setting.getValue()));
      }
    }
    return resolved;
  }

  /**
   * Does the same as {@link #resolveSettings} on the machine that submits the job. A setting keeps
   * its reference if this machine lacks the secret.
   */
  public Configuration resolveAvailable(Configuration settings) {
    Configuration resolved = new Configuration(settings);
    for (Map.Entry<String, String> setting : settings.toMap().entrySet()) {
      if (setting.getValue().contains(MARKER)) {
        try {
          resolved.setString(setting.getKey(), resolveText(setting.getValue()));
        } catch (IOException onlyOnTheAgents) {
          // Keep the reference. An agent that also lacks the secret will report the error.
        }
      }
    }
    return resolved;
  }

  /**
   * Returns the failure itself if none of its messages quotes a secret that this instance has read.
   * Otherwise returns a copy with the same stack traces, whose messages quote the references.
   */
  public Exception hiddenIn(Exception failure) {
    return references.isEmpty() ? failure : HiddenFailure.unlessClean(failure, this::hiddenIn);
  }

  /** Returns the text with each secret that this instance has read replaced by its reference. */
  public String hiddenIn(String text) {
    if (references.isEmpty()) {
      return text;
    }
    // One secret may contain another, so the longest one must match first.
    List<String> values =
        references.keySet().stream()
            .sorted(Comparator.comparing(String::length).reversed())
            .map(Pattern::quote)
            .toList();
    return Pattern.compile(String.join("|", values))
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(references.getOrDefault(found.group(), "")));
  }

  private Configuration resolveOperator(Configuration operator) throws IOException {
    byte[] factory = operatorOf(operator);
    if (!hasReference(factory)) {
      return operator;
    }
    Configuration resolved = new Configuration(operator);
    resolved.setBytes(StreamConfig.SERIALIZED_UDF, resolveObject(factory));
    return resolved;
  }

  private static byte[] operatorOf(Configuration operator) {
    return operator.getBytes(StreamConfig.SERIALIZED_UDF, new byte[0]);
  }

  /** Reads a serialized object while its strings are replaced, and serializes it again. */
  byte[] resolveObject(byte[] serialized) throws IOException {
    byte[] resolved;
    try (ObjectInputStream in = new ResolvingStream(serialized)) {
      resolved = InstantiationUtil.serializeObject(in.readObject());
    } catch (ClassNotFoundException e) {
      throw new IOException("a class of the job is missing: " + e.getMessage(), e);
    }
    if (hasReference(resolved)) {
      throw new IOException(
          "it keeps a reference to a secret in a binary form, in which Cairn cannot replace it");
    }
    return resolved;
  }

  private String resolveText(String text) throws IOException {
    if (REFERENCE.matcher(text).replaceAll("").contains(MARKER)) {
      throw new IOException(
          "a reference to a secret is malformed; write ${secret:env:NAME} or ${secret:file:PATH}");
    }
    StringBuilder resolved = new StringBuilder();
    Matcher found = REFERENCE.matcher(text);
    while (found.find()) {
      String value = source.valueOf(found.group(1));
      if (!value.isEmpty()) {
        references.put(value, found.group());
      }
      found.appendReplacement(resolved, Matcher.quoteReplacement(value));
    }
    return found.appendTail(resolved).toString();
  }

  private static String read(String reference) throws IOException {
    String name = reference.replaceFirst(".*[:/]", "");
    return JobArguments.of(Map.of(name, reference)).secret(name).value();
  }

  /** A metric reporter resolves its own secrets, because their lack must not fail the job. */
  static boolean isOfReporter(String key) {
    return key.startsWith("metrics.reporter.");
  }

  static boolean hasReference(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1).contains(MARKER);
  }

  /** Returns whether the bytes are themselves a serialized object. */
  static boolean isSerialized(byte[] bytes) {
    return bytes.length > 4
        && ByteBuffer.wrap(bytes).getShort() == ObjectStreamConstants.STREAM_MAGIC
        && ByteBuffer.wrap(bytes).getShort(2) == ObjectStreamConstants.STREAM_VERSION;
  }

  private final class ResolvingStream extends InstantiationUtil.ClassLoaderObjectInputStream {
    ResolvingStream(byte[] serialized) throws IOException {
      super(new ByteArrayInputStream(serialized), loader);
      enableResolveObject(true);
    }

    @Override
    protected Object resolveObject(Object read) throws IOException {
      if (read instanceof String text && text.contains(MARKER)) {
        return resolveText(text);
      }
      if (read instanceof byte[] nested && isSerialized(nested) && hasReference(nested)) {
        return Secrets.this.resolveObject(nested);
      }
      return read;
    }
  }
}
