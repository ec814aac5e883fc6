package io.cairn.coordinator.state.model;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.state.graph.Edge;
import io.cairn.coordinator.state.graph.JobGraph;
import io.cairn.coordinator.state.graph.OperatorNode;
import io.cairn.coordinator.state.setting.JobSettings;
import io.cairn.coordinator.state.value.Field;
import io.cairn.coordinator.state.value.Text;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The specification of a job, as it was submitted. This class is immutable, and its constructor
 * checks the values.
 *
 * @param name a name that is unique among the jobs that have not ended; it matches {@code
 *     [a-z0-9][a-z0-9_-]{0,63}}
 * @param graph operators and edges
 * @param jarSha256 the hash of the job's jar as 64 hexadecimal digits; the jar is {@code
 *     jars/<sha256>.jar} in the blob store
 * @param entryClass class that defines the job
 * @param arguments the arguments for the entry class, sorted by key
 * @param policy the initial settings for checkpoints and restarts
 * @param libraries the jars that follow the job's own jar on its class path, in this order
 */
public record JobSpec(
    @Field(1) String name,
    @Field(2) JobGraph graph,
    @Field(3) String jarSha256,
    @Field(4) String entryClass,
    @Field(5) SortedMap<String, String> arguments,
    @Field(6) JobSettings policy,
    @Field(value = 7, level = 10, feature = "a job with libraries") List<Library> libraries) {
  /** The maximum total length of all arguments, in characters. */
  public static final int MAX_ARGUMENTS_LENGTH = 65_536;

  private static final Pattern SHA256 = Pattern.compile("[0-9a-f]{64}");

  /** Checks each field and copies the arguments. */
  public JobSpec {
    if (!OperatorNode.SYNTAX.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "job name must match " + OperatorNode.SYNTAX + ", is " + Text.cut(name, 64));
    }
    if (!SHA256.matcher(jarSha256).matches()) {
      throw new IllegalArgumentException("jarSha256 must be 64 hexadecimal digits, in lower case");
    }
    if (entryClass.isEmpty() || entryClass.length() > 512) {
      throw new IllegalArgumentException("entryClass must have 1 to 512 characters");
    }
    arguments = Collections.unmodifiableSortedMap(new TreeMap<>(arguments));
    long length = 0;
    for (Map.Entry<String, String> argument : arguments.entrySet()) {
      length += argument.getKey().length() + argument.getValue().length();
    }
    if (length > MAX_ARGUMENTS_LENGTH) {
      throw new IllegalArgumentException(
          "arguments must have at most " + MAX_ARGUMENTS_LENGTH + " characters, have " + length);
    }
    libraries = List.copyOf(libraries);
    Library.checkList(libraries);
  }

  /** Creates the specification of a job without libraries. */
  public JobSpec(
      String name,
      JobGraph graph,
      String jarSha256,
      String entryClass,
      SortedMap<String, String> arguments,
      JobSettings policy) {
    this(name, graph, jarSha256, entryClass, arguments, policy, List.of());
  }

  /** Returns the same job under another name. */
  public JobSpec withName(String other) {
    return new JobSpec(other, graph, jarSha256, entryClass, arguments, policy, libraries);
  }

  /** Returns the same job with other libraries. */
  public JobSpec withLibraries(List<Library> other) {
    return new JobSpec(name, graph, jarSha256, entryClass, arguments, policy, other);
  }

  /** Returns the same job with another graph. */
  public JobSpec withGraph(JobGraph other) {
    return new JobSpec(name, other, jarSha256, entryClass, arguments, policy, libraries);
  }

  /** Returns the same job with other initial settings. */
  public JobSpec withPolicy(JobSettings other) {
    return new JobSpec(name, graph, jarSha256, entryClass, arguments, other, libraries);
  }

  /** Returns the same job for another pool. That of a submitted job is {@link JobState#pool}. */
  public JobSpec withPool(String pool) {
    return withPolicy(policy.withPool(pool));
  }

  /** Computes the hash of the whole specification. The result is not cached here. */
  public long computeHash() {
    Hash64 hash = Hash64.of("spec").add(name).add(jarSha256).add(entryClass).add(graph.keyGroups());
    for (OperatorNode operator : graph.operators()) {
      operator.addTo(hash);
    }
    hash.add(graph.operators().size());
    for (Edge edge : graph.edges()) {
      edge.addTo(hash);
    }
    hash.add(graph.edges().size());
    arguments.forEach((key, value) -> hash.add(key).add(value));
    policy.addTo(hash);
    for (Library library : libraries) {
      hash.add(library.sha256()).add(library.generation()).add(library.name());
    }
    return hash.end();
  }

  /** Returns whether both have the same jar, class, libraries and arguments. */
  public boolean hasCodeOf(JobSpec other) {
    return jarSha256.equals(other.jarSha256)
        && entryClass.equals(other.entryClass)
        && arguments.equals(other.arguments)
        && libraryHashes().equals(other.libraryHashes());
  }

  private List<String> libraryHashes() {
    return libraries.stream().map(Library::sha256).toList();
  }
}
