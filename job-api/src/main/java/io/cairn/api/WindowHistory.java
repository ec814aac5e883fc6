package io.cairn.api;

import io.cairn.api.ParameterStore.Generation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of windows that a {@link WindowOperator} has: the current one, and the earlier
 * ones whose windows may still be open. Each definition keeps its panes in a {@link PaneStore} of
 * its own, so a change moves no row. While there are earlier definitions, {@link ChangingWindows}
 * handles each record and timer. Only the task's thread may use this class.
 */
final class WindowHistory<T, A> {
  private static final String LATENESS = "allowed lateness";
  private static final String CUTS = "window-cuts";
  private static final String EVENT_TIMERS = "cairn.timers.stream";

  /** The number of keys whose panes are read to recognize windows that were not recorded. */
  private static final int SAMPLED_KEYS = 64;

  private static final Serializer<List<WindowCut>> CUT_LISTS =
      Serializers.listOf(
          Serializers.of(
              "window-cut",
              (cut, out) -> {
                out.writeLong(cut.start());
                out.writeLong(cut.end());
              },
              in -> new WindowCut(in.readLong(), in.readLong())));

  private final KeyedContext context;
  private final PaneRules<T, A> rules;
  private final Set<String> stored;
  private final ParameterHistory history;
  private final Map<Integer, PaneStore<T, A>> stores = new TreeMap<>();
  private final Map<List<Generation>, List<Definition<T, A>>> parsed = new HashMap<>();
  private final Map<Integer, List<Definition<T, A>>> byKeyGroup = new HashMap<>();
  private final PaneStore<T, A> current;

  /** The cuts of the keys that cannot derive them again, or null if no change is pending. */
  private @Nullable ValueState<List<WindowCut>> cuts;

  /** One definition of the windows, with its panes. */
  record Definition<T, A>(Generation generation, PaneRules<T, A> rules, PaneStore<T, A> store) {}

  /** Compares the declared windows with the stored ones, and declares the states of both. */
  WindowHistory(KeyedContext context, PaneRules<T, A> rules) {
    this.context = context;
    this.rules = rules;
    this.stored = context.parameters().schemas().keySet();
    int newest = stored.stream().mapToInt(PaneStore::generationOf).max().orElse(-1);
    Map<String, String> values = values(rules.windows());
    values.put(AggregateNames.PARAMETER, AggregateNames.of(rules.aggregate()));
    this.history =
        new ParameterHistory(
            context, new ParameterHistory.Subject(PaneStore.LISTS, false), newest >= 0, values);
    history.requireSameTimeDomain();
    AggregateNames.check(context, history, rules.aggregate());
    if (history.isUnknown()) {
      recognize(newest);
    }
    history.assume(Math.max(0, newest), values);
    history.record(
        "open windows finish under their old definition",
        (keyGroup, ended) -> {
          WindowCut.checkCount(history, ended.size());
          return ended;
        });
    this.current = declare(history.number());
    declareEarlier();
    PaneStore<T, A> former = stores.get(newest);
    if (former != null) {
      keepWayBack(former);
    }
  }

  /** The old version can open new states only if they know which type its accumulators had. */
  private void keepWayBack(PaneStore<T, A> former) {
    stores.forEach(
        (generation, store) -> {
          for (String state : List.of(store.name(), PaneStore.trees(generation))) {
            if (!stored.contains(state)) {
              history.store().inheritChanges(state, former.name());
            }
          }
        });
  }

  private Map<String, String> values(Windows windows) {
    Map<String, String> values = windows.parameters();
    values.put(LATENESS, Millis.text(rules.latenessMillis()));
    return values;
  }

  /**
   * Examines a state whose windows were not recorded. If its panes do not fit the declared windows,
   * each of them finishes as a window of its own.
   */
  private void recognize(int generation) {
    boolean wasEventTime = stored.contains(EVENT_TIMERS);
    if (wasEventTime == rules.windows().isProcessingTime()) {
      throw history.refusal(
          ParameterHistory.TIME,
          ParameterHistory.timeDomain(wasEventTime),
          "the stored times belong to the other clock");
    }
    history.reportIfUnknown(
        "windows, allowed lateness and aggregate",
        "stored panes that do not fit the declared windows finish as windows of their own, but the"
            + " aggregate must be the same");
    PaneStore<T, A> panes = declare(generation);
    List<PaneBounds> sample = new ArrayList<>();
    history.store().sampleKeys(panes.name(), SAMPLED_KEYS, () -> sample.addAll(panes.sample()));
    sample.stream()
        .filter(pane -> !rules.windows().couldHave(pane))
        .findFirst()
        .ifPresent(pane -> history.assume(generation, values(rules.windows().recognized(pane))));
  }

  private PaneStore<T, A> declare(int generation) {
    return stores.computeIfAbsent(
        generation,
        number ->
            new PaneStore<>(context, rules, number, stored.contains(PaneStore.trees(number))));
  }

  private void declareEarlier() {
    for (int group : history.keyGroups()) {
      history.of(group).forEach(generation -> declare(generation.number()));
    }
    ParameterStore store = history.store();
    for (String state : stored) {
      int generation = PaneStore.generationOf(state);
      if (generation >= 0 && !stores.containsKey(generation) && !store.hasRows(state)) {
        store.drop(state);
        store.drop(PaneStore.trees(generation));
      }
    }
    if (stores.size() > 1) {
      cuts = context.value(CUTS, CUT_LISTS);
      store.beforeSnapshot(this::endChangeIfOver);
    } else if (stored.contains(CUTS)) {
      store.drop(CUTS);
    }
  }

  /** Returns the panes of the current definition. */
  PaneStore<T, A> current() {
    return current;
  }

  /** Returns the names of the states in which each key with panes has an entry. */
  List<String> states() {
    List<String> names = new ArrayList<>();
    stores.values().forEach(store -> names.add(store.name()));
    if (cuts != null) {
      names.add(CUTS);
    }
    return names;
  }

  /** Returns the longest size of a window with its lateness, among all definitions. */
  long longestMillis() {
    long longest = 0;
    for (int group : history.keyGroups()) {
      longest = Math.max(longest, ChangingWindows.longestMillis(parse(history.of(group))));
    }
    return longest;
  }

  boolean isChanging() {
    return cuts != null;
  }

  /** Returns the windows of the current key. Call it only while {@link #isChanging}. */
  ChangingWindows<T, A> load() {
    return new ChangingWindows<>(
        definitions(history.store().keyGroup()), Objects.requireNonNull(cuts));
  }

  private List<Definition<T, A>> definitions(int keyGroup) {
    return byKeyGroup.computeIfAbsent(keyGroup, group -> parse(history.of(group)));
  }

  private List<Definition<T, A>> parse(List<Generation> generations) {
    return parsed.computeIfAbsent(generations, all -> all.stream().map(this::parse).toList());
  }

  private Definition<T, A> parse(Generation generation) {
    if (generation.number() == history.number()) {
      return new Definition<>(generation, rules, current);
    }
    PaneRules<T, A> former =
        new PaneRules<>(
            Windows.of(generation.values()),
            Millis.parse(Objects.requireNonNull(generation.values().get(LATENESS))),
            rules.aggregate(),
            rules.accumulators());
    return new Definition<>(generation, former, declare(generation.number()).with(former));
  }

  /**
   * Forgets the earlier definitions once no record and no window depends on them. Their empty
   * states are deleted when the task is next opened.
   */
  private void endChangeIfOver() {
    if (cuts == null) {
      return;
    }
    for (int group : history.keyGroups()) {
      List<Definition<T, A>> all = definitions(group);
      if (history.now(group) < ChangingWindows.overAt(all, ChangingWindows.usualCuts(all))) {
        return;
      }
    }
    if (states().stream().noneMatch(s -> !s.equals(current.name()) && history.store().hasRows(s))) {
      history.forgetEarlier();
      cuts = null;
    }
  }
}
