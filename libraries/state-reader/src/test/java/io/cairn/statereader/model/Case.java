package io.cairn.statereader.model;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a set of walks must have met. */
enum Case {
  // The forms of a snapshot.
  INLINE,
  SMALL_IN_MEMORY,
  OPERATOR_STATE_IN_A_FILE,
  FLUSHED,
  COMPACTION_UPLOADED_AHEAD,
  CHANGELOG,
  MERGED_CHANGELOG,
  SLICE_OF_MATERIALIZATION,
  PART_OF_A_FILE,
  NEXT_MATERIALIZATION,
  FLUSHED_AFTER_CHANGELOG,
  SMALL_AFTER_FILES,
  FILES_AFTER_SMALL,
  PARENT_INDEX,
  OPEN_SEGMENT,
  SAVEPOINT,

  // What happens around it.
  CHANGED_BEFORE_FINISH,
  STORE_WAITED_FOR_SNAPSHOT,
  OVERLAPPING_CHECKPOINTS,
  CANCELLED,
  ABORTED_BEFORE_UPLOAD,
  ABORTED_AFTER_UPLOAD,
  LOST_SEGMENTS,
  RESTARTED,
  RESCALED,

  // The ways to restore it.
  RESTORED_FROM_STORE,
  RESTORED_LOCALLY,
  RESTORED_FROM_DISK_ALONE,
  RESTORED_ON_STANDBY,
  RESTORED_AT_OTHER_PARALLELISM,
  INSPECTED,
  READ_WITHOUT_RESTORE;

  /** Counts how often each case was met. */
  static final class Counts {
    private final Map<Case, Integer> counts = new EnumMap<>(Case.class);

    void add(Case met, boolean holds) {
      counts.merge(met, holds ? 1 : 0, Integer::sum);
    }

    List<Case> missing() {
      return Stream.of(values()).filter(one -> counts.getOrDefault(one, 0) == 0).toList();
    }

    @Override
    public String toString() {
      return Stream.of(values())
          .map(one -> "%8d %s".formatted(counts.getOrDefault(one, 0), one))
          .collect(Collectors.joining("\n"));
    }
  }
}
