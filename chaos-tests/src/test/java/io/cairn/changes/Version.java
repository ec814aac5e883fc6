package io.cairn.changes;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One version of the {@link CountedJob}: a source, a row of operators, and one or two sinks.
 *
 * @param wide whether the records have an additional component
 */
public record Version(int number, boolean wide, List<Node> stages, List<Node> sinks) {
  /** The sink that every version has. */
  public static final String OUT = "out";

  /** The sink that comes and goes. */
  public static final String AUDIT = "audit";

  /** What an operator or a sink is. Every operator passes each record on once. */
  public enum Kind {
    PASS,
    CALL,
    COUNT,
    DELAY,
    /** Keeps some records in a state until the input ends, and has no timer. */
    BUFFER,
    /** Has no key, and leaves it to Cairn how its input is partitioned. */
    FOLLOW,
    WINDOW,
    JOIN,
    FILES,
    TABLE,
    TOPIC,
    /** Overwrites the row of a key at once, and has no fencing. */
    UPSERT,
    /** Notes when a restore has had to commit for it, on which some sinks fail on purpose. */
    STRICT;

    /** Returns whether records wait in such an operator even after the cut of an upgrade. */
    boolean holdsRecords() {
      return this == DELAY || this == BUFFER || this == WINDOW || this == JOIN;
    }
  }

  /**
   * An operator or a sink.
   *
   * @param keys the number of keys. With 0, an operator that needs no key has none.
   */
  public record Node(String id, Kind kind, int parallelism, int keys) {
    static Node parse(String text) {
      String[] parts = text.split("-", -1);
      return new Node(
          parts[0], Kind.valueOf(parts[1]), Integer.parseInt(parts[2]), Integer.parseInt(parts[3]));
    }

    @Override
    public String toString() {
      return id + "-" + kind + "-" + parallelism + "-" + keys;
    }
  }

  /** Reads the result of {@link #toString}. */
  public static Version parse(String text) {
    String[] parts = text.split("/", -1);
    return new Version(
        Integer.parseInt(parts[0]), parts[1].equals("wide"), nodes(parts[2]), nodes(parts[3]));
  }

  private static List<Node> nodes(String text) {
    return text.isEmpty() ? List.of() : Arrays.stream(text.split("_")).map(Node::parse).toList();
  }

  List<Node> nodes() {
    return Stream.concat(stages.stream(), sinks.stream()).toList();
  }

  Optional<Node> node(String id) {
    return nodes().stream().filter(node -> node.id().equals(id)).findFirst();
  }

  /** Returns the operators and sinks that another version lacks, or has of another kind. */
  List<Node> lostIn(Version other) {
    return nodes().stream()
        .filter(old -> other.node(old.id()).filter(now -> now.kind() == old.kind()).isEmpty())
        .toList();
  }

  @Override
  public String toString() {
    return number + (wide ? "/wide/" : "/narrow/") + text(stages) + "/" + text(sinks);
  }

  private static String text(List<Node> nodes) {
    return nodes.stream().map(Node::toString).collect(Collectors.joining("_"));
  }
}
