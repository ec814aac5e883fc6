package io.cairn.agent.upgrade;

import io.cairn.agent.task.InheritedStates;
import io.cairn.agent.task.OperatorPreflight;
import io.cairn.agent.task.PreparedTransactions;
import io.cairn.agent.task.exchange.InFlightRecords;
import io.cairn.agent.task.time.KeyTimers;
import io.cairn.protocol.v1.CodeChange;
import io.cairn.statereader.OperatorReader;
import io.cairn.statereader.StateLayout;
import io.cairn.statereader.rows.RowCursor;
import io.cairn.statereader.rows.StoredRows;
import io.cairn.storage.entries.ListSchemas;
import io.cairn.storage.entries.OperatorStateNames;
import io.cairn.storage.state.StateOutline;
import io.cairn.storage.state.TaskStateFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The unfinished work in the snapshots of one operator: records that have left their source but are
 * not in the committed output, and timers. It is read from the blob store without the job's code.
 * One thread fills an instance, and then any thread may read it.
 */
final class UnfinishedWork {
  /** The most rows that are read from an operator to learn its timers' names, some 500 KB. */
  private static final int MAX_TIMER_ROWS = 10_000;

  /** The list that a file sink loses when a sink of another kind takes its place. */
  static final String FILE_SINK = OperatorPreflight.FILE_SINK_LISTS + "directories";

  private static final String TIMER_STATES = "cairn.timers";
  private static final String EVENT_TIMERS = TIMER_STATES + ".stream";

  /** Stands for the state of work that no name of {@code --drop-state} selects by itself. */
  private static final String NO_STATE = "";

  /** The kinds of unfinished work. */
  enum Kind {
    IN_FLIGHT("in-flight records"),
    CALLS("open calls"),
    WINDOWS("records in open windows"),
    JOINS("records that wait in the join"),
    TIMERS("timers"),
    /** Any other state. It counts only in a rollback, which drops state without being told to. */
    STATE("state that is not empty"),
    OUTBOX("undelivered rows"),
    TRANSACTIONS("uncommitted transactions");

    private final String words;

    Kind(String words) {
      this.words = words;
    }

    String words() {
      return words;
    }
  }

  /** Work of one kind, and the state with which it would be dropped. */
  record Item(Kind kind, String state) {}

  private final int parallelism;
  private final Set<Item> items = new LinkedHashSet<>();
  private final Map<Integer, List<InFlightRecords>> inFlight = new TreeMap<>();
  private final Map<String, SortedSet<String>> timers = new TreeMap<>();
  private final Map<String, TaskStateFile.Entry> calls = new TreeMap<>();
  private int timerRows;

  UnfinishedWork(int parallelism) {
    this.parallelism = parallelism;
  }

  /**
   * Adds what one task's snapshot holds.
   *
   * @param keepsRecords whether there is room for its in-flight records in memory
   * @return the bytes of the records that are kept
   */
  long add(CodeChange.FormerTask task, OperatorReader.Task snapshot, boolean keepsRecords)
      throws IOException {
    Map<String, TaskStateFile.Entry> lists = snapshot.rows().operatorState();
    long bytes = 0;
    for (byte[] batch : elements(lists, OperatorStateNames.IN_FLIGHT)) {
      items.add(new Item(Kind.IN_FLIGHT, NO_STATE));
      if (keepsRecords) {
        inFlight
            .computeIfAbsent(task.getInstance(), first -> new ArrayList<>())
            .add(InFlightRecords.decode(batch));
        bytes += batch.length;
      }
    }
    String open = OperatorStateNames.OPEN_CALLS;
    if (!elements(lists, open).isEmpty()
        && items.add(new Item(Kind.CALLS, open.substring(OperatorStateNames.LIST.length())))) {
      calls.putAll(lists);
      calls.keySet().retainAll(Set.of(open, ListSchemas.entryOf(open)));
    }
    if (!task.getCommitted()
        && !snapshot.schemas().containsKey(InheritedStates.OUTBOX)
        && PreparedTransactions.count(elements(lists, OperatorStateNames.PREPARED)) > 0) {
      items.add(new Item(Kind.TRANSACTIONS, FILE_SINK));
    }
    addOtherLists(lists, snapshot.schemas().containsKey(InheritedStates.OUTBOX));
    // In this order, the settings of named timers are read before the limit is used up.
    for (Map.Entry<String, String> state :
        new TreeMap<>(snapshot.schemas()).descendingMap().entrySet()) {
      if (state.getKey().startsWith(TIMER_STATES)) {
        addTimers(
            new StateLayout(state.getKey(), state.getValue(), Map.of()),
            rows(snapshot, state.getKey(), Short.MAX_VALUE));
      } else {
        Kind kind = kindOf(state.getKey(), state.getValue(), snapshot);
        if (!(kind == Kind.OUTBOX && task.getCommitted()) && hasRows(snapshot, state.getKey())) {
          items.add(new Item(kind, state.getKey()));
        }
      }
    }
    return bytes;
  }

  /** Notes the operator state that has content, except for the bookkeeping of Cairn's sinks. */
  private void addOtherLists(Map<String, TaskStateFile.Entry> lists, boolean hasOutbox) {
    lists.forEach(
        (name, entry) -> {
          if (entry.elements().stream().allMatch(element -> element.length == 0)) {
            return;
          }
          if (name.equals(OperatorStateNames.USER) || name.equals(OperatorStateNames.SPLITS)) {
            items.add(new Item(Kind.STATE, NO_STATE));
          } else if (name.startsWith(OperatorStateNames.LIST)
              && !hasOutbox
              && !name.equals(OperatorStateNames.OPEN_CALLS)
              && !name.startsWith(OperatorStateNames.LIST + OperatorPreflight.FILE_SINK_LISTS)) {
            items.add(new Item(Kind.STATE, name.substring(OperatorStateNames.LIST.length())));
          }
        });
  }

  /** Says what a keyed state holds. Cairn knows that only for the states of its own operators. */
  private static Kind kindOf(String state, String schema, OperatorReader.Task snapshot)
      throws IOException {
    if (schema.startsWith("blocks<")) {
      return Kind.OUTBOX;
    }
    if (schema.startsWith("value<panes(")) {
      return Kind.WINDOWS;
    }
    if (schema.startsWith("spans<int,rows(")) {
      // A temporal join deletes its answered records late. Each of the others has a timer.
      return !state.equals("waiting") || hasRows(snapshot, EVENT_TIMERS) ? Kind.JOINS : Kind.STATE;
    }
    return schema.startsWith("list<")
            && snapshot.schemas().keySet().equals(Set.of("first", "second"))
        ? Kind.JOINS
        : Kind.STATE;
  }

  /**
   * A named timer keeps its row when it is cleared, so its setting counts; see {@code NamedTimers}.
   */
  private void addTimers(StateLayout layout, RowCursor rows) throws IOException {
    boolean named = layout.name().endsWith(KeyTimers.NAMED);
    String state = layout.name().replace(KeyTimers.NAMED, "");
    while (rows.next()) {
      if (++timerRows > MAX_TIMER_ROWS || (!named && layout.kind() != StateLayout.Kind.TIMERS)) {
        items.add(new Item(Kind.TIMERS, state));
        return;
      }
      var unused =
          layout.entries(
              rows.key(),
              rows.value(),
              timer -> {
                String name =
                    new String(
                        timer.subKey(),
                        Integer.BYTES,
                        timer.subKey().length - Integer.BYTES,
                        StandardCharsets.UTF_8);
                if (named
                    ? ByteBuffer.wrap(timer.value()).getLong() != Long.MAX_VALUE
                    : name.isEmpty()) {
                  items.add(new Item(Kind.TIMERS, state));
                  timers.computeIfAbsent(state, first -> new TreeSet<>()).add(name);
                }
                return true;
              });
    }
  }

  private static boolean hasRows(OperatorReader.Task snapshot, String state) throws IOException {
    return rows(snapshot, state, StoredRows.SIZES_ONLY).next();
  }

  private static RowCursor rows(OperatorReader.Task snapshot, String state, int maxValueBytes)
      throws IOException {
    return snapshot.rows().rows(state, new byte[0], new byte[] {-1}, maxValueBytes);
  }

  private static List<byte[]> elements(Map<String, TaskStateFile.Entry> lists, String name) {
    TaskStateFile.Entry list = lists.get(name);
    return list == null ? List.of() : list.elements();
  }

  int parallelism() {
    return parallelism;
  }

  Set<Item> items() {
    return items;
  }

  /** Returns the in-flight records by the instance that holds them. */
  Map<Integer, List<InFlightRecords>> inFlight() {
    return inFlight;
  }

  /** Returns the names of the timers that are set in a state. */
  Set<String> timersIn(String state) {
    return timers.getOrDefault(state, Collections.emptySortedSet());
  }

  /**
   * Returns the first task's outline with open calls, if any task has some. New code must read
   * them.
   */
  StateOutline withCalls(StateOutline first) {
    SortedMap<String, TaskStateFile.Entry> lists = new TreeMap<>(first.operatorState());
    lists.putAll(calls);
    return new StateOutline(first.keySchema(), first.schemas(), lists, first.histories());
  }
}
