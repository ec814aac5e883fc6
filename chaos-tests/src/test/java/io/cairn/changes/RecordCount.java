package io.cairn.changes;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The oracle: each input record is in the committed output once, unless the user has agreed to its
 * loss or repetition. A consent covers only the records that were on their way at that time.
 */
final class RecordCount {
  private final Testbed bed;
  private final Set<Integer> audited = new HashSet<>();
  private final BitSet mayLack = new BitSet();
  private final BitSet auditMayLack = new BitSet();
  private final List<BitSet> mayRepeat = new ArrayList<>();

  RecordCount(Testbed bed) {
    this.bed = bed;
  }

  void add(Version version) {
    if (version.node(Version.AUDIT).isPresent()) {
      audited.add(version.number());
    }
  }

  /** Returns the records that the main sink has committed. */
  BitSet arrived() throws Exception {
    BitSet arrived = new BitSet();
    bed.committed(Version.OUT).forEach(line -> arrived.set(field(line, 0)));
    return arrived;
  }

  /** Accepts that the input so far never arrives, if it has not yet. */
  void allowLoss(String operator, int input) {
    (operator.equals(Version.AUDIT) ? auditMayLack : mayLack).set(0, input);
  }

  /** Accepts one more copy of the input so far, except what had arrived before the cut. */
  void allowRepetition(BitSet beforeCut, int input) {
    BitSet repeated = new BitSet();
    repeated.set(0, input);
    repeated.andNot(beforeCut);
    mayRepeat.add(repeated);
  }

  /** Checks the output of the finished job. */
  void check(int input) throws Exception {
    int[] out = copies(Version.OUT, input);
    int[] audit = copies(Version.AUDIT, input);
    BitSet needsAudit = new BitSet();
    for (String line : bed.committed(Version.OUT)) {
      if (audited.contains(field(line, 1))) {
        needsAudit.set(field(line, 0));
      }
    }
    requireNone("lost", input, id -> out[id] == 0 && !mayLack.get(id));
    requireNone(
        "lost by the second sink",
        input,
        id -> audit[id] == 0 && needsAudit.get(id) && !auditMayLack.get(id));
    requireNone(
        "repeated",
        input,
        id ->
            Math.max(out[id], audit[id])
                > 1 + mayRepeat.stream().filter(some -> some.get(id)).count());
  }

  private int[] copies(String sink, int input) throws Exception {
    int[] copies = new int[input];
    bed.committed(sink).forEach(line -> copies[field(line, 0)]++);
    return copies;
  }

  private static void requireNone(String what, int input, IntPredicate isWrong) {
    List<Integer> wrong = IntStream.range(0, input).filter(isWrong).boxed().toList();
    if (!wrong.isEmpty()) {
      throw new AssertionError("records are " + what + " without consent: " + wrong);
    }
  }

  private static int field(String line, int index) {
    return Integer.parseInt(line.split(" ", -1)[index]);
  }
}
