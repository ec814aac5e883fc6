package io.cairn.api;

import io.cairn.api.ParameterStore.Generation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Compares the parameters that the code declares for a state with those under which the state was
 * written, and records the result. Only the task's thread may use this class.
 *
 * <p>No row is rewritten when a parameter changes, because the pause of an upgrade would then grow
 * with the state. Instead, the change begins a new {@link Generation}, whose rows are kept apart
 * from the earlier ones. The operator reads the earlier rows too, until they have expired.
 *
 * <p>An operator first refuses what it cannot carry over, with {@link #requireSame}. It then calls
 * {@link #record}, once.
 */
final class ParameterHistory {
  static final String OPERATOR = "kind of operator";
  static final String TIME = "time domain";
  static final String EVENT_TIME = "event time";
  private static final String PROCESSING_TIME = "processing time";
  static final String NONE = "none";

  private final KeyedContext context;
  private final ParameterStore store;
  private final Subject subject;
  private final Map<String, String> values;
  private final boolean isStored;

  /** The last generation of each key group whose parameters are known. */
  private final Map<Integer, Generation> last = new TreeMap<>();

  /** The parameters whose change needs no new generation. */
  private final Set<String> free = new LinkedHashSet<>();

  private int number;

  /**
   * The state that the parameters describe.
   *
   * @param isOfUser whether the job's own code has named the state. Messages then use that name.
   */
  record Subject(String state, boolean isOfUser) {}

  /** Chooses the generations that a key group must remember after a change. */
  interface Review {
    /**
     * Returns the generations to keep.
     *
     * @param ended all generations of the key group, including the one that has just ended
     */
    List<Generation> keep(int keyGroup, List<Generation> ended);
  }

  /**
   * Reads the restored parameters.
   *
   * @param isStored whether the state exists. If the user has dropped it, its parameters are void.
   */
  ParameterHistory(
      KeyedContext context, Subject subject, boolean isStored, Map<String, String> values) {
    this.context = context;
    this.store = context.parameters();
    this.subject = subject;
    this.values = values;
    this.isStored = isStored;
    for (int group : keyGroups()) {
      List<Generation> restored = isStored ? of(group) : List.of();
      if (!restored.isEmpty()) {
        last.put(group, restored.get(restored.size() - 1));
        number = Math.max(number, restored.get(restored.size() - 1).number());
      }
    }
  }

  /** Returns a mutable map of alternating names and values, in their order. */
  static Map<String, String> values(String... namesAndValues) {
    Map<String, String> values = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      values.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return values;
  }

  static String timeDomain(boolean isEventTime) {
    return isEventTime ? EVENT_TIME : PROCESSING_TIME;
  }

  int[] keyGroups() {
    return IntStream.rangeClosed(context.keyGroups().first(), context.keyGroups().last()).toArray();
  }

  ParameterStore store() {
    return store;
  }

  /** Returns the generations of a key group, oldest first. The last one is the current one. */
  List<Generation> of(int keyGroup) {
    return store.get(subject.state(), keyGroup);
  }

  /** Returns the number of the current generation, which is the same for all key groups. */
  int number() {
    return number;
  }

  /** Returns the watermark of a key group, or the processing time if the state uses that. */
  long now(int keyGroup) {
    return PROCESSING_TIME.equals(values.get(TIME))
        ? store.clockMillis()
        : store.watermark(keyGroup);
  }

  /** Returns the restored values of a parameter that differ from the declared one. */
  Set<String> formerValues(String parameter) {
    Set<String> former = new LinkedHashSet<>();
    last.values().forEach(one -> former.add(one.values().getOrDefault(parameter, NONE)));
    former.remove(values.getOrDefault(parameter, NONE));
    return former;
  }

  /** Refuses a change of a parameter. */
  void requireSame(String parameter, String reason) {
    Set<String> former = formerValues(parameter);
    if (!former.isEmpty()) {
      throw refusal(parameter, former.iterator().next(), reason);
    }
  }

  /** Refuses a change between event time and processing time. */
  void requireSameTimeDomain() {
    requireSame(TIME, "the stored times belong to the other clock");
  }

  /** Returns the exception that refuses a change of a parameter. */
  RuntimeException refusal(String parameter, String former, String reason) {
    return refusal(parameter, former, values.getOrDefault(parameter, NONE), reason);
  }

  /** Does the same for something that is not one of the recorded parameters. */
  RuntimeException refusal(String parameter, String former, String declared, String reason) {
    return store.refusal(
        "%s cannot change from %s to %s, because %s; keep the old value, or begin without %s"
            .formatted(
                title(parameter),
                former,
                declared,
                reason,
                subject.isOfUser()
                    ? "this state: --drop-state " + context.operatorId() + "/" + subject.state()
                    : "the operator's state: --drop-state " + context.operatorId()));
  }

  private String title(String parameter) {
    return "the " + parameter + (subject.isOfUser() ? " of state " + subject.state() : "");
  }

  /** Returns a sentence that names a changed parameter and both values. */
  String change(String parameter, String former) {
    return "%s changes from %s to %s"
        .formatted(title(parameter), former, values.getOrDefault(parameter, NONE));
  }

  /** Says that a change of this parameter needs no new generation. The caller reports it. */
  void ignore(String parameter) {
    free.add(parameter);
  }

  /** Returns whether new code has restored a state whose parameters were not recorded. */
  boolean isUnknown() {
    return isStored && store.isNewCode() && last.size() < keyGroups().length;
  }

  /**
   * Reports that the parameters could not be compared, if they are {@link #isUnknown unknown}.
   *
   * @param outcome what happens if they have changed
   */
  void reportIfUnknown(String parameters, String outcome) {
    if (isUnknown()) {
      context.report(
          CheckFinding.notChecked(
              "the checkpoint does not say with which %s %s was written; %s"
                  .formatted(
                      parameters,
                      subject.isOfUser() ? "state " + subject.state() : "the state",
                      store.allowsChanges()
                          ? outcome
                          : "do not change them before the cluster has format level 13")));
    }
  }

  /** Sets the generation of the key groups whose parameters were not recorded. */
  void assume(int generation, Map<String, String> former) {
    for (int group : keyGroups()) {
      if (isStored && !last.containsKey(group)) {
        last.put(group, Generation.current(generation, former));
        store.put(subject.state(), group, List.of(Generation.current(generation, former)));
        number = Math.max(number, generation);
      }
    }
  }

  /**
   * Records the declared parameters, and begins a new generation if they differ from the restored
   * ones. Key groups without restored parameters count as unchanged.
   *
   * @param outcome what a change means for the stored state, for the check before an upgrade
   */
  void record(String outcome, Review review) {
    record(changes -> CheckFinding.note(changes + "; " + outcome), review);
  }

  /**
   * Does the same for a state whose entries expire. A change that lets them expire sooner cannot be
   * reversed, because the old version would miss them.
   *
   * @param horizons give the earliest time that a generation keeps when it ends
   */
  void record(String outcome, List<ToLongFunction<Generation>> horizons) {
    if (last.values().stream()
        .anyMatch(former -> horizons.stream().anyMatch(horizon -> keepsLess(horizon, former)))) {
      record(
          changes ->
              CheckFinding.irreversible(changes + "; " + outcome + ", and the older ones are lost"),
          decisive(horizons));
    } else {
      record(outcome, decisive(horizons));
    }
  }

  private void record(Function<String, CheckFinding> finding, Review review) {
    assume(number, values);
    List<String> changes = changes();
    boolean begins = last.values().stream().anyMatch(this::differs);
    if (!changes.isEmpty()) {
      context.report(finding.apply(String.join(", ", changes)));
    }
    number += begins ? 1 : 0;
    Generation current = Generation.current(number, values);
    for (int group : keyGroups()) {
      List<Generation> all = new ArrayList<>(isStored ? of(group) : List.of(current));
      Generation before = all.remove(all.size() - 1);
      if (begins) {
        all.add(new Generation(before.number(), before.values(), now(group), store.clockMillis()));
        all = new ArrayList<>(review.keep(group, all));
      }
      all.add(current);
      store.put(subject.state(), group, List.copyOf(all));
    }
  }

  private boolean keepsLess(ToLongFunction<Generation> horizon, Generation former) {
    return !former.values().isEmpty()
        && horizon.applyAsLong(new Generation(0, values, 0, 0))
            > horizon.applyAsLong(new Generation(0, former.values(), 0, 0));
  }

  private boolean differs(Generation former) {
    return former.number() != number || !changed(former).isEmpty();
  }

  private Set<String> changed(Generation former) {
    Set<String> names = new LinkedHashSet<>(values.keySet());
    names.addAll(former.values().keySet());
    names.removeAll(free);
    names.removeIf(
        name -> values.getOrDefault(name, NONE).equals(former.values().getOrDefault(name, NONE)));
    return names;
  }

  private List<String> changes() {
    Set<String> changes = new LinkedHashSet<>();
    for (Generation former : new LinkedHashSet<>(last.values())) {
      for (String name : former.values().isEmpty() ? Set.<String>of() : changed(former)) {
        String value = former.values().getOrDefault(name, NONE);
        if (!store.allowsChanges()) {
          throw refusal(name, value, "that needs format level 13 on all machines of the cluster");
        }
        changes.add(change(name, value));
      }
    }
    return List.copyOf(changes);
  }

  /** Forgets all generations but the current one. */
  void forgetEarlier() {
    for (int group : keyGroups()) {
      store.put(subject.state(), group, List.of(Generation.current(number, values)));
    }
  }

  /**
   * Returns the <em>horizon</em> of a generation in the current key group: the earliest time of an
   * entry that no change since then has found expired. Older entries may still be stored, and a
   * longer duration must not bring them back.
   *
   * @param horizon gives the earliest time that a generation with known values kept when it ended
   */
  long horizon(int generation, ToLongFunction<Generation> horizon) {
    List<Generation> all = of(store.keyGroup());
    return latest(all.subList(0, all.size() - 1), generation, horizon);
  }

  private static long latest(List<Generation> ended, int from, ToLongFunction<Generation> horizon) {
    long latest = Long.MIN_VALUE;
    for (Generation one : ended) {
      if (one.number() >= from && !one.values().isEmpty()) {
        latest = Math.max(latest, horizon.applyAsLong(one));
      }
    }
    return latest;
  }

  /** Returns a review that keeps only the generations that decide one of these horizons. */
  private static Review decisive(List<ToLongFunction<Generation>> horizons) {
    return (keyGroup, ended) ->
        ended.stream()
            .filter(
                one ->
                    horizons.stream()
                        .anyMatch(
                            horizon ->
                                latest(ended, one.number(), horizon)
                                    > latest(ended, one.number() + 1, horizon)))
            .toList();
  }
}
