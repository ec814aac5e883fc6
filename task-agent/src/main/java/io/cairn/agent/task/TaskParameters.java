package io.cairn.agent.task;

import io.cairn.agent.task.time.GroupTimes;
import io.cairn.agent.task.time.WatermarkValues;
import io.cairn.api.EventClock;
import io.cairn.api.KeyGroupRange;
import io.cairn.api.OperatorKind;
import io.cairn.api.OperatorState.Redistribution;
import io.cairn.api.ParameterStore;
import io.cairn.api.Serializers;
import io.cairn.api.SinceLevel;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.entries.ParameterEntry;
import io.cairn.storage.state.KeyedStateStore;
import io.cairn.storage.state.operator.OperatorStateStore;
import io.cairn.storage.state.value.IncompatibleStateException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Keeps the parameters of a task's states in its operator state, as a list of {@link
 * ParameterEntry} that every task gets in a rescale. Only the task's thread may use this class.
 *
 * <p>Below {@link SinceLevel#PARAMETERS}, an agent of an older release may take over the task. It
 * would pass the list on unread, even if it ran other parameters. The list then has another name,
 * and is only a <em>hint</em>. A hint is compared with new code, so that the first upgrade of a job
 * can be checked, but code that merely restarts overrules it. A hint is split in a rescale, because
 * an older agent would multiply a list that every task gets.
 */
public final class TaskParameters implements ParameterStore {
  /**
   * An empty state that a task has once its parameters have changed. An older release would not
   * find the rows of later generations, and refuses a savepoint with a state that it does not
   * declare.
   */
  static final String CHANGED = "cairn.generations";

  private static final long UNKNOWN = WatermarkValues.UNKNOWN;
  private static final String REDISTRIBUTION = "redistribution";

  private final TaskIdentity identity;
  private final KeyedStateStore store;
  private final LongSupplier firstEventTimer;
  private final KeyGroupRange range;
  private final boolean isHint;

  /** The restored elements, including those of other tasks after a rescale. */
  private final List<ParameterEntry> entries = new ArrayList<>();

  /** For each key group, the restored generations of each state. */
  private final List<Map<String, List<Generation>>> restored;

  /** For each declared state, the generations of each key group. */
  private final Map<String, List<List<Generation>>> declared = new HashMap<>();

  /** The states whose parameters the code has asked for. */
  private final Set<String> compared = new HashSet<>();

  private final List<Runnable> beforeSnapshot = new ArrayList<>();
  private final long[] firstWatermarks;
  private final long[] restoredWatermarks;
  private final boolean wasHint;
  private boolean isMarked;
  private long watermark = UNKNOWN;
  private long clockMillis = UNKNOWN;

  /** Reads the restored parameters. */
  TaskParameters(TaskIdentity identity, KeyedStateStore store, LongSupplier firstEventTimer) {
    this.identity = identity;
    this.store = store;
    this.firstEventTimer = firstEventTimer;
    this.range = identity.keyGroups();
    int groups = range.last() - range.first() + 1;
    this.restored = new ArrayList<>(Collections.nCopies(groups, Map.of()));
    this.firstWatermarks = new long[groups];
    this.restoredWatermarks = new long[groups];
    Arrays.fill(firstWatermarks, UNKNOWN);
    Arrays.fill(restoredWatermarks, UNKNOWN);
    this.wasHint = store.operatorState().getList(OperatorStateNames.PARAMETERS) == null;
    this.isHint = wasHint && identity.spec().formatLevel() < SinceLevel.PARAMETERS;
    try {
      restore(store.operatorState());
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private void restore(OperatorStateStore state) throws IOException {
    List<byte[]> elements = state.getList(name(wasHint));
    for (byte[] bytes : elements == null ? List.<byte[]>of() : elements) {
      ParameterEntry entry = ParameterEntry.of(bytes);
      entries.add(entry);
      clockMillis = Math.max(clockMillis, entry.clockMillis());
      int last = Math.min(entry.lastKeyGroup(), range.last());
      for (int group = Math.max(entry.firstKeyGroup(), range.first()); group <= last; group++) {
        firstWatermarks[group - range.first()] = entry.firstWatermark();
        restoredWatermarks[group - range.first()] = entry.lastWatermark();
        restored.set(group - range.first(), wasHint ? Map.of() : entry.states());
      }
    }
    if (wasHint && isNewCode() && !entries.isEmpty()) {
      Collections.fill(restored, entries.get(0).states()); // All hints have the same values.
    }
    GroupTimes times = GroupTimes.restore(state, range);
    for (int index = 0; index < restored.size(); index++) {
      long millis = times.of(range.first() + index);
      if (EventClock.isKnown(millis)) {
        restoredWatermarks[index] = millis;
        firstWatermarks[index] =
            firstWatermarks[index] == UNKNOWN ? millis : firstWatermarks[index];
      }
    }
  }

  private static String name(boolean hint) {
    return hint ? OperatorStateNames.PARAMETER_HINTS : OperatorStateNames.PARAMETERS;
  }

  @Override
  public List<Generation> get(String state, int keyGroup) {
    compared.add(state);
    List<List<Generation>> own = declared.get(state);
    List<Generation> set = own == null ? List.of() : own.get(keyGroup - range.first());
    return set.isEmpty() ? restored.get(keyGroup - range.first()).getOrDefault(state, set) : set;
  }

  @Override
  public void put(String state, int keyGroup, List<Generation> generations) {
    if (!isMarked && generations.get(generations.size() - 1).number() > 0) {
      isMarked = true;
      var unused = store.value(CHANGED, Serializers.integers());
    }
    declared
        .computeIfAbsent(
            state, name -> new ArrayList<>(Collections.nCopies(restored.size(), List.of())))
        .set(keyGroup - range.first(), generations);
  }

  /** Refuses a state that is being declared without the TTL that it had. */
  void checkDeclared(String state) {
    List<Generation> former = restored.get(0).getOrDefault(state, List.of());
    String ttl = former.isEmpty() ? null : former.get(former.size() - 1).values().get(TTL);
    if (ttl != null && !compared.contains(state) && schemas().containsKey(state)) {
      throw refusal(
          ("the TTL of state %s cannot change from %s to none, because the entries are stored by"
                  + " time; use a very long TTL, or begin without this state: --drop-state %s/%s")
              .formatted(state, ttl, identity.node().id(), state));
    }
  }

  /** Records how a list of operator state is redistributed, and refuses a change of its form. */
  void declareList(String name, Redistribution redistribution) {
    if (identity.node().kind() != OperatorKind.TRANSFORM || identity.plan().isBare()) {
      return; // Connectors and other engines have their own rules for their lists.
    }
    String list = OperatorStateNames.LIST + name;
    String now = redistribution.name();
    String former = formerRedistribution(list).orElse(now);
    String broadcast = Redistribution.BROADCAST.name();
    if (former.equals(broadcast) != now.equals(broadcast)) {
      throw refusal(
          ("the redistribution of state %s cannot change from %s to %s, because broadcast state is"
                  + " stored in another form; keep the old value, or begin without this state:"
                  + " --drop-state %s/%s")
              .formatted(name, former, now, identity.node().id(), name));
    }
    List<Generation> current = List.of(Generation.current(0, Map.of(REDISTRIBUTION, now)));
    declared.put(list, Collections.nCopies(restored.size(), current));
  }

  private Optional<String> formerRedistribution(String list) {
    List<Generation> former = restored.get(0).getOrDefault(list, List.of());
    return former.isEmpty() || !store.operatorState().names().contains(list)
        ? Optional.empty()
        : Optional.ofNullable(former.get(0).values().get(REDISTRIBUTION));
  }

  /** Answers {@link io.cairn.api.TaskContext#sharesRestored}. */
  Optional<Boolean> sharesRestored(String name) {
    boolean isRescaled =
        entries.stream()
            .anyMatch(
                one -> one.firstKeyGroup() < range.first() || one.lastKeyGroup() > range.last());
    return wasHint
        ? Optional.empty()
        : formerRedistribution(OperatorStateNames.LIST + name)
            .map(former -> isRescaled && former.equals(Redistribution.UNION.name()));
  }

  @Override
  public boolean isNewCode() {
    return identity.spec().inherited().checked();
  }

  @Override
  public boolean allowsChanges() {
    return !isHint;
  }

  @Override
  public int keyGroup() {
    return store.currentKeyGroup();
  }

  @Override
  public long watermark(int keyGroup) {
    return Math.max(watermark, restoredWatermarks[keyGroup - range.first()]);
  }

  @Override
  public long firstWatermark(int keyGroup) {
    return firstWatermarks[keyGroup - range.first()];
  }

  /** Takes a new watermark of the task, other than the one that ends the input. */
  void reached(long millis) {
    if (watermark == UNKNOWN) {
      Arrays.setAll(
          firstWatermarks,
          index -> firstWatermarks[index] == UNKNOWN ? millis : firstWatermarks[index]);
    }
    watermark = Math.max(watermark, millis);
  }

  /** Sets back all times that lie beyond the watermarks after a rewind. */
  void rewound(GroupTimes times) {
    for (int index = 0; index < restored.size(); index++) {
      long millis = times.of(range.first() + index);
      if (EventClock.isKnown(millis) && millis < restoredWatermarks[index]) {
        restoredWatermarks[index] = millis;
        firstWatermarks[index] = Math.min(firstWatermarks[index], millis);
        for (List<List<Generation>> state : declared.values()) {
          if (state.get(index).size() > 1) {
            state.set(index, state.get(index).stream().map(one -> endedBy(one, millis)).toList());
          }
        }
      }
    }
  }

  private static Generation endedBy(Generation one, long millis) {
    return one.endedMillis() == Long.MAX_VALUE || one.endedMillis() <= millis
        ? one
        : new Generation(one.number(), one.values(), millis, one.endedClockMillis());
  }

  @Override
  public long clockMillis() {
    return clockMillis;
  }

  void now(long millis) {
    clockMillis = millis;
  }

  @Override
  public long firstEventTimer() {
    return firstEventTimer.getAsLong();
  }

  @Override
  public Map<String, String> schemas() {
    return store.schemas();
  }

  @Override
  public boolean hasRows(String state) {
    return store.hasRows(state);
  }

  @Override
  public void drop(String state) {
    var unused = store.drop(state);
  }

  @Override
  public void inheritChanges(String state, String earlier) {
    store.inheritChanges(state, earlier);
  }

  @Override
  public void sampleKeys(String state, int most, Runnable visitor) {
    store.forFirstKeys(state, most, (key, keyGroup) -> visitor.run());
  }

  @Override
  public void beforeSnapshot(Runnable action) {
    beforeSnapshot.add(action);
  }

  @Override
  public RuntimeException refusal(String message) {
    return new IncompatibleStateException(message);
  }

  /** Writes the parameters into the operator state, before a snapshot. */
  void keep() throws IOException {
    beforeSnapshot.forEach(Runnable::run);
    OperatorStateStore state = store.operatorState();
    state.remove(OperatorStateNames.PARAMETERS);
    state.remove(OperatorStateNames.PARAMETER_HINTS);
    if (declared.isEmpty()) {
      return;
    }
    List<byte[]> runs = new ArrayList<>();
    int first = range.first();
    for (int group = first; group <= range.last(); group++) {
      if (group == range.last() || !isLikeNext(group)) {
        SortedMap<String, List<Generation>> states = new TreeMap<>();
        for (String name : declared.keySet()) {
          states.put(name, get(name, group));
        }
        runs.add(
            new ParameterEntry(
                    first, group, firstWatermark(group), watermark(group), clockMillis, states)
                .bytes());
        first = group + 1;
      }
    }
    state.putList(
        name(isHint),
        isHint ? OperatorStateStore.Redistribution.SPLIT : OperatorStateStore.Redistribution.UNION,
        runs);
  }

  private boolean isLikeNext(int group) {
    int index = group - range.first();
    return firstWatermarks[index] == firstWatermarks[index + 1]
        && watermark(group) == watermark(group + 1)
        && declared.values().stream().allMatch(all -> all.get(index).equals(all.get(index + 1)));
  }
}
