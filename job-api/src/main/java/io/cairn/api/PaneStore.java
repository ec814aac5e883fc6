package io.cairn.api;

import io.cairn.api.PaneNode.Address;
import io.cairn.encoding.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The keyed state of a window operator, which consists of panes. A <em>pane</em> is a slice of time
 * with the accumulator of its records, and a window consists of one or more panes. This class
 * chooses the layout for each key: a {@link PaneList} for a few panes, and a {@link PaneTree} for
 * many. Only the task's thread may use this class.
 *
 * <p>Every key begins with a list in the state {@value #LISTS}. Each time a list is loaded, its
 * length is checked. If the list has become too long, its panes move to a tree in the state {@value
 * #TREES}. This check also converts the long lists from older releases, which had no trees. An
 * empty list stays behind as a marker that the key has a tree. Thanks to this marker, a key without
 * a tree normally needs no lookup in the state {@value #TREES}.
 *
 * <p>After the windows have changed, the names of both states end with the number of the new
 * generation; see {@link WindowHistory}.
 */
final class PaneStore<T, A> {
  /** The name of the state that holds the lists. Every key that has panes has an entry there. */
  static final String LISTS = "panes";

  private static final String TREES = "pane-tree";
  private static final Pattern LIST_NAMES = Pattern.compile(LISTS + "(?:-([1-9][0-9]{0,8}))?");

  /** Up to this number of panes, using a list costs about as much as using a tree. */
  private static final int MOST_PANES_IN_A_LIST = 16;

  private final PaneRules<T, A> rules;
  private final String name;
  private final ValueState<List<Pane<A>>> lists;

  /** Null if a window has only a few panes, or if the cluster's format level is too low. */
  private final PaneTree.@Nullable Storage trees;

  /** Whether the previous key had a tree. The next key then probably has one too. */
  private boolean expectsTree;

  /**
   * Declares the states.
   *
   * @param hasTrees whether the restored state may have trees, whatever the rules are
   */
  PaneStore(KeyedContext context, PaneRules<T, A> rules, int generation, boolean hasTrees) {
    Serializer<A> accumulators = rules.accumulators();
    boolean usesTrees =
        hasTrees
            || (hasManyPanes(rules.windows()) && context.formatLevel() >= SinceLevel.PANE_TREES);
    this.rules = rules;
    this.name = numbered(LISTS, generation);
    this.lists = context.value(name, Pane.serializer(accumulators));
    this.trees =
        usesTrees
            ? new PaneTree.Storage(
                context.map(
                    trees(generation), Address.SERIALIZER, PaneNode.serializer(accumulators)),
                lists,
                new ByteWriter())
            : null;
  }

  private PaneStore(PaneStore<T, A> declared, PaneRules<T, A> rules) {
    this.rules = rules;
    this.name = declared.name;
    this.lists = declared.lists;
    this.trees = declared.trees;
  }

  /** Returns a store for the same states that follows other rules. */
  PaneStore<T, A> with(PaneRules<T, A> other) {
    return new PaneStore<>(this, other);
  }

  private static boolean hasManyPanes(Windows windows) {
    return windows.sizeMillis() / windows.paneMillis() > MOST_PANES_IN_A_LIST;
  }

  private static String numbered(String state, int generation) {
    return generation == 0 ? state : state + "-" + generation;
  }

  /** Returns the name of the state that holds the trees of a generation. */
  static String trees(int generation) {
    return numbered(TREES, generation);
  }

  /** Returns the generation whose lists a state holds, or -1 if it is another state. */
  static int generationOf(String state) {
    Matcher name = LIST_NAMES.matcher(state);
    if (!name.matches()) {
      return -1;
    }
    return name.group(1) == null ? 0 : Integer.parseInt(name.group(1));
  }

  /** Returns the name of the state that holds the lists. */
  String name() {
    return name;
  }

  /** Returns the bounds of some panes of the current key, whichever windows have made them. */
  List<PaneBounds> sample() {
    List<Pane<A>> panes = lists.getOr(List.of());
    if (panes.isEmpty() && trees != null) {
      PaneBounds first = PaneTree.load(rules, trees).firstEndingAfter(Long.MIN_VALUE);
      return first == null ? List.of() : List.of(first);
    }
    return panes.stream().map(pane -> new PaneBounds(pane.start(), pane.end())).toList();
  }

  /** Returns the panes of the current key. */
  Panes<T, A> load() {
    if (trees != null && expectsTree) { // Saves reading the marker.
      PaneTree<T, A> tree = PaneTree.load(rules, trees);
      if (!tree.isEmpty() && tree.paneMillis() == rules.windows().paneMillis()) {
        return tree;
      }
      expectsTree = false;
    }
    List<Pane<A>> panes = lists.get();
    if (panes == null) {
      return new PaneList<>(rules, lists, new ArrayList<>(1));
    }
    if (trees != null && panes.isEmpty()) {
      PaneTree<T, A> tree = PaneTree.load(rules, trees);
      if (tree.paneMillis() == rules.windows().paneMillis() && !rules.windows().paneIsWindow()) {
        expectsTree = true;
        return tree;
      }
      // The tree is of windows that were not recorded. Only a list can mix lengths of panes.
      panes = tree.removeAll();
      lists.put(panes);
    } else if (trees != null
        && panes.size() > MOST_PANES_IN_A_LIST
        && hasManyPanes(rules.windows())
        && fitTree(panes)) {
      lists.put(List.of());
      return PaneTree.of(rules, trees, panes);
    }
    return new PaneList<>(rules, lists, panes);
  }

  /** Returns whether all panes have the bounds that the current windows would give them. */
  private boolean fitTree(List<Pane<A>> panes) {
    for (Pane<A> pane : panes) {
      PaneBounds expected = rules.windows().paneOf(pane.start());
      if (expected.start() != pane.start() || expected.end() != pane.end()) {
        return false;
      }
    }
    return true;
  }
}
