package io.cairn.changes;

import io.cairn.changes.Version.Kind;
import io.cairn.changes.Version.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;

/** Draws versions that add, remove, rekey, rescale and retype operators and sinks. */
final class RandomVersions {
  private static final int MAX_STAGES = 3;
  private static final List<Kind> OPERATORS =
      List.of(Kind.PASS, Kind.CALL, Kind.CALL, Kind.CALL, Kind.COUNT, Kind.DELAY, Kind.WINDOW);
  private static final List<Kind> SINKS = List.of(Kind.FILES, Kind.FILES, Kind.TABLE, Kind.TOPIC);
  private static final List<Integer> KEYS = List.of(0, 3, 10, 101);

  private final Random random;
  private int versions;
  private int operators;

  RandomVersions(Random random) {
    this.random = random;
  }

  Version first() {
    List<Node> stages = new ArrayList<>();
    for (int left = random.nextInt(MAX_STAGES); left > 0; left--) {
      add(stages);
    }
    return new Version(++versions, false, stages, List.of(node(Version.OUT, any(SINKS))));
  }

  /** Returns a version with up to three changes. */
  Version after(Version old) {
    List<Node> stages = new ArrayList<>(old.stages());
    List<Node> sinks = new ArrayList<>(old.sinks());
    boolean wide = old.wide();
    for (int left = 1 + random.nextInt(3); left > 0; left--) {
      switch (random.nextInt(12)) {
        case 0, 1, 2 -> add(stages);
        case 3 -> {
          if (!stages.isEmpty()) {
            stages.remove(any(stages));
          }
        }
        case 4, 5 ->
            change(stages, was -> new Node(was.id(), was.kind(), was.parallelism(), any(KEYS)));
        case 6 ->
            change(
                random.nextBoolean() ? stages : sinks,
                was -> new Node(was.id(), was.kind(), was.parallelism() % 3 + 1, was.keys()));
        case 7 -> change(stages, was -> node(was.id(), any(OPERATORS)));
        case 8 -> change(sinks, was -> node(was.id(), any(SINKS)));
        case 9 -> wide = !wide;
        default -> {
          if (!sinks.removeIf(sink -> sink.id().equals(Version.AUDIT))) {
            sinks.add(node(Version.AUDIT, any(SINKS)));
          }
        }
      }
    }
    return new Version(++versions, wide, stages, sinks);
  }

  /** A join stays the first operator, because the others would make its records late. */
  private void add(List<Node> stages) {
    if (stages.size() == MAX_STAGES) {
      return;
    }
    String id = "op" + ++operators;
    int first = !stages.isEmpty() && stages.get(0).kind() == Kind.JOIN ? 1 : 0;
    if (first == 0 && random.nextInt(10) == 0) {
      stages.add(0, node(id, Kind.JOIN));
    } else {
      stages.add(random.nextInt(first, stages.size() + 1), node(id, any(OPERATORS)));
    }
  }

  private void change(List<Node> nodes, UnaryOperator<Node> how) {
    if (!nodes.isEmpty()) {
      int index = random.nextInt(nodes.size());
      nodes.set(index, how.apply(nodes.get(index)));
    }
  }

  private Node node(String id, Kind kind) {
    if (SINKS.contains(kind)) {
      return new Node(id, kind, 1, 0);
    }
    int parallelism = 1 + random.nextInt(2);
    int keys = any(KEYS);
    // Half of the operators that delay records do so without a timer.
    return new Node(id, kind == Kind.DELAY && keys >= 10 ? Kind.BUFFER : kind, parallelism, keys);
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
