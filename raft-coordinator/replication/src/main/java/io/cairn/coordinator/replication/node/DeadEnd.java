package io.cairn.coordinator.replication.node;

import org.jspecify.annotations.Nullable;

/** Signals that a replica cannot follow the log. The message is one line that names the way out. */
final class DeadEnd extends Exception {
  private static final long serialVersionUID = 1L;

  private static final String RUNBOOK = " (docs/troubleshooting.md#an-entry-cannot-be-applied)";
  private static final String RESTORE =
      "restore the jobs in a new cluster with 'cairn job restore'";

  private DeadEnd(String message, @Nullable Throwable cause) {
    super(message + RUNBOOK, cause, false, false);
  }

  /** A rule has thrown for an event of this entry. */
  static DeadEnd at(HeldEntries.Committed entry, Throwable bug) {
    String wayOut;
    if (entry.isOpening()) {
      wayOut = "it begins a term, so it cannot be refused: start another release, or " + RESTORE;
    } else if (entry.isFinal()) {
      wayOut =
          "refusing it is unsafe, because a leader has applied it: rebuild this coordinator if the"
              + " others run, or else start the release that applied it, or "
              + RESTORE;
    } else {
      wayOut =
          "to have the failing events refused, add '"
              + setting(entry.key().toString())
              + "' to the configuration of every coordinator, and start them again";
    }
    return new DeadEnd(
        "entry %d of term %d cannot be applied: %s; %s"
            .formatted(entry.index(), entry.term().value(), bug, wayOut),
        bug);
  }

  /** The coordinator that would have to refuse the entry has applied it in an earlier run. */
  static DeadEnd unsafe(long index) {
    return new DeadEnd(
        "refusing entry "
            + index
            + " is unsafe, because this coordinator has applied it as the leader: start the"
            + " release that applied it, or "
            + RESTORE,
        null);
  }

  /**
   * The log says that events are refused which this replica has applied.
   *
   * @param isListed whether the configuration lists the entry. If so, the replica has not replayed
   *     the entry, but has loaded its effects from a snapshot
   */
  static DeadEnd applied(String key, boolean isListed) {
    return new DeadEnd(
        "the cluster has refused events of entry %s, which this coordinator has applied: %s"
            .formatted(
                key,
                isListed
                    ? "its snapshot includes them, so rebuild it from the others"
                    : "add '" + setting(key) + "' to its configuration, and start it again"),
        null);
  }

  private static String setting(String key) {
    return "refuseEntries: [" + key + "]";
  }
}
