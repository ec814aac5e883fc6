package io.cairn.trial;

import io.cairn.api.Aggregate;
import io.cairn.api.JobPlan;
import io.cairn.api.KeyBy;
import io.cairn.api.MergingOperator;
import io.cairn.api.OperatorCode;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares {@link Aggregate#merge} with {@link Aggregate#add}, on records that a window operator
 * has read. A wrong merge is equally wrong in every run, so no comparison of runs can show it.
 *
 * <p>A correct merge may differ from add. It may round differently, break a tie the other way, or
 * combine the panes by another rule on purpose. A difference therefore fails the trial only if the
 * merge also changes an accumulator that it merges with an empty one, which its contract forbids,
 * or if it always returns the same side. Any other difference is only a note.
 */
final class MergeCheck {

  /** This many cases cover the kinds of records of a test, and take only milliseconds. */
  private static final int MOST_CASES = 100;

  private static final Pattern FRACTION = Pattern.compile("-?\\d+\\.\\d+(E-?\\d+)?");

  /** A float has about seven significant digits, of which rounding may change the last two. */
  private static final MathContext DIGITS = new MathContext(5);

  private final String operator;
  private final Aggregate<Object, Object, @Nullable Object> aggregate;

  /**
   * Records of one key, as if they were in two panes. They are so few that even an approximating
   * aggregate is exact.
   */
  private record Case(List<Sample> earlier, List<Sample> later) {}

  @SuppressWarnings("unchecked") // the records are those that the aggregate gets in the job
  private MergeCheck(String operator, Aggregate<?, ?, ?> aggregate) {
    this.operator = operator;
    this.aggregate = (Aggregate<Object, Object, @Nullable Object>) aggregate;
  }

  /**
   * Checks each operator that merges accumulators, and returns the notes.
   *
   * @throws AssertionError if a merge is certainly wrong
   */
  static List<String> check(JobPlan plan, Samples samples) {
    List<String> notes = new ArrayList<>();
    for (JobPlan.Node node : plan.nodes()) {
      if (node.code() instanceof OperatorCode.OfKeyed<?, ?, ?> keyed
          && keyed.code().get() instanceof MergingOperator merging) {
        try {
          merging
              .mergedAggregate()
              .map(aggregate -> new MergeCheck(node.id(), aggregate))
              .flatMap(check -> check.judge(cases(keyed.keyBy(), samples.inputOf(node.id()))))
              .ifPresent(notes::add);
        } catch (RuntimeException e) {
          // The job's code may refuse records that never meet in the job, which proves nothing.
        }
      }
    }
    return notes;
  }

  @SuppressWarnings("unchecked") // the records are those that the operator reads in the job
  private static List<Case> cases(KeyBy<?, ?> keyBy, List<Samples.Timed> records) {
    KeyBy<Object, Object> keys = (KeyBy<Object, Object>) keyBy;
    Map<Sample, List<Sample>> byKey = new LinkedHashMap<>();
    List<Case> cases = new ArrayList<>();
    for (Samples.Timed record : records) {
      Object key = keys.selector().apply(record.sample().record());
      if (key != null && cases.size() < MOST_CASES) {
        List<Sample> own =
            byKey.computeIfAbsent(Sample.of(key, keys.serializer()), any -> new ArrayList<>());
        own.add(record.sample());
        // The panes have one or two records, in turn.
        int last = own.size() - 1;
        if (last > 0) {
          int first = Math.max(0, last - 1 - cases.size() % 2);
          cases.add(new Case(List.copyOf(own.subList(first, last)), List.of(record.sample())));
        }
      }
    }
    return cases;
  }

  private Optional<String> judge(List<Case> cases) {
    List<Case> differing = cases.stream().filter(this::differs).toList();
    if (differing.isEmpty()) {
      return Optional.empty();
    }
    Predicate<Case> keepsLater = one -> isSame(merged(one), added(one.later()));
    Predicate<Case> keepsEarlier = one -> isSame(merged(one), added(one.earlier()));
    boolean dropsEarlier = cases.stream().allMatch(keepsLater);
    boolean dropsLater = cases.stream().allMatch(keepsEarlier);
    boolean breaksContract = differing.stream().anyMatch(one -> isChangedByEmpty(one.earlier()));
    Optional<Case> certain =
        differing.stream()
            .filter(one -> breaksContract || ((dropsEarlier || dropsLater) && !isTie(one)))
            .findFirst();
    if (certain.isPresent()) {
      String mistake =
          dropsEarlier || dropsLater
              ? "drops its %s accumulator".formatted(dropsEarlier ? "first" : "second")
              : "loses or changes a part of an accumulator";
      throw Finding.of("the output is wrong even without failures")
          .with(describe(certain.get()))
          .because(
              Optional.of(
                  ("the method merge of the aggregate of operator '%s' %s; it must give what add"
                          + " gives for the records of both accumulators")
                      .formatted(operator, mistake)))
          .error();
    }
    return differing.stream()
        .filter(one -> !isTie(one))
        .findFirst()
        .map(
            one ->
                "merge and add of operator '%s' disagree, which is a mistake unless intended: %s"
                    .formatted(operator, describe(one)));
  }

  private String describe(Case one) {
    return "adding %d records gives %s, but merging the accumulators for %s and %s gives %s"
        .formatted(
            one.earlier().size() + one.later().size(),
            OutputDifference.quote(added(one.earlier(), one.later())),
            OutputDifference.quote(added(one.earlier())),
            OutputDifference.quote(added(one.later())),
            OutputDifference.quote(merged(one)));
  }

  /** An aggregate that draws random numbers does not even agree with itself, and is not judged. */
  private boolean differs(Case one) {
    Object expected = added(one.earlier(), one.later());
    return !isSame(expected, merged(one))
        && isSame(expected, added(one.earlier(), one.later()))
        && isSame(merged(one), merged(one));
  }

  /** Returns whether add gives the merged result if the later records come first. */
  private boolean isTie(Case one) {
    return isSame(merged(one), added(one.later(), one.earlier()));
  }

  private boolean isChangedByEmpty(List<Sample> records) {
    Object expected = added(records);
    try {
      return !isSame(expected, merged(new Case(records, List.of())))
          || !isSame(expected, merged(new Case(List.of(), records)));
    } catch (RuntimeException e) {
      return false;
    }
  }

  private @Nullable Object merged(Case one) {
    return aggregate.result(
        aggregate.merge(
            add(aggregate.begin(), one.earlier()), add(aggregate.begin(), one.later())));
  }

  private @Nullable Object added(List<Sample> records) {
    return added(records, List.of());
  }

  private @Nullable Object added(List<Sample> first, List<Sample> then) {
    return aggregate.result(add(add(aggregate.begin(), first), then));
  }

  private Object add(Object accumulator, List<Sample> records) {
    Object sum = accumulator;
    for (Sample sample : records) {
      sum = aggregate.add(sum, sample.record());
    }
    return sum;
  }

  private static boolean isSame(@Nullable Object one, @Nullable Object other) {
    return ValueComparison.losses(one, other).stream().noneMatch(ValueComparison.Loss::isCertain)
        || rounded(one).equals(rounded(other));
  }

  private static String rounded(@Nullable Object value) {
    return FRACTION
        .matcher(String.valueOf(value))
        .replaceAll(
            found -> new BigDecimal(found.group()).round(DIGITS).stripTrailingZeros().toString());
  }
}
