package io.cairn.api;

import io.cairn.api.PaneNode.Address;
import io.cairn.encoding.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.List;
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
 */
final class PaneStore<T, A> {
  /** The name of the state that holds the lists. Every key that has panes has an entry there. */
  static final String LISTS = "panes";

  private static final String TREES = "pane-tree";

  /**
   * The lowest format level at which trees may be written. A cluster's format level tells which
   * storage formats all of its machines can read.
   */
  private static final int TREE_FORMAT_LEVEL = 8;

  /** Up to this number of panes, using a list costs about as much as using a tree. */
  private static final int MOST_PANES_IN_A_LIST = 16;

  private final PaneRules<T, A> rules;
  private final ValueState<List<Pane<A>>> lists;

  /** Null if a window has only a few panes, or if the cluster's format level is too low. */
  private final PaneTree.@Nullable Storage trees;

  /** Whether the previous key had a tree. The next key then probably has one too. */
  private boolean expectsTree;

  /** Declares the states. */
  PaneStore(KeyedContext context, PaneRules<T, A> rules) {
    Serializer<A> accumulators = rules.accumulators();
    Windows windows = rules.windows();
    boolean usesTrees =
        windows.sizeMillis() / windows.paneMillis() > MOST_PANES_IN_A_LIST
            && context.formatLevel() >= TREE_FORMAT_LEVEL;
    this.rules = rules;
    this.lists = context.value(LISTS, Pane.serializer(accumulators));
    this.trees =
        usesTrees
            ? new PaneTree.Storage(
                context.map(TREES, Address.SERIALIZER, PaneNode.serializer(accumulators)),
                lists,
                new ByteWriter())
            : null;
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
      if (tree.paneMillis() == rules.windows().paneMillis()) {
        expectsTree = true;
        return tree;
      }
      // A new version of the job has changed the length of the panes. Only a list can mix lengths.
      panes = tree.removeAll();
      lists.put(panes);
    } else if (trees != null && panes.size() > MOST_PANES_IN_A_LIST && fitTree(panes)) {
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
