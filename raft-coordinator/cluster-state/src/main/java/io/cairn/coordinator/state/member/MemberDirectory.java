package io.cairn.coordinator.state.member;

import io.cairn.coordinator.protocol.value.Hash64;
import io.cairn.coordinator.protocol.value.HashedMap;
import io.cairn.coordinator.state.value.Editable;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of the coordinators, the list of past leaders, and the cluster's format level. No
 * coordinator is listed until the membership is changed for the first time. Until then, the
 * configuration files define the members. This class is immutable.
 *
 * @param present the current coordinators, by id
 * @param removed the most recently removed coordinators, by the sequence number of their removal
 * @param leaders the most recent leaders, by sequence number
 * @param changes the most recent changes of membership that users made, by sequence number
 * @param format the format level, which is the version of the stored formats that all coordinators
 *     and agents have agreed to use; see {@code MemberEvent.FormatRaised}
 */
@Editable
public record MemberDirectory(
    HashedMap<String, MemberState> present,
    HashedMap<Long, RemovedMember> removed,
    HashedMap<Long, LeaderChange> leaders,
    HashedMap<Long, MemberChange> changes,
    int format)
    implements MemberDirectoryEdit.With {
  /**
   * The maximum number of coordinators. A cluster of seven already survives the loss of three, and
   * each additional coordinator makes writes slower.
   */
  public static final int MAX_MEMBERS = 15;

  /**
   * The number of removed coordinators that are remembered, in case their processes are still
   * running.
   */
  public static final int MAX_REMOVED = 64;

  /**
   * The number of leaders that are remembered. Each entry takes 100 bytes. The limit is enough to
   * cover a whole night of frequent leader changes.
   */
  public static final int MAX_LEADERS = 256;

  /** The number of membership changes that are remembered. */
  public static final int MAX_CHANGES = 256;

  /** The directory of a new cluster. */
  public static final MemberDirectory EMPTY =
      new MemberDirectory(
          HashedMap.empty(), HashedMap.empty(), HashedMap.empty(), HashedMap.empty(), 1);

  /**
   * Adds or updates a member. If a member with the same Raft address was removed earlier, that
   * removal is forgotten.
   */
  public MemberDirectory plus(MemberState member) {
    HashedMap<Long, RemovedMember> kept = removed;
    for (RemovedMember old : removed.values()) {
      kept = old.raft().equals(member.raft()) ? kept.minus(old.number()) : kept;
    }
    return with().present(present.plus(member.id(), member)).removed(kept).done();
  }

  /** Records the removal of a member, and forgets the oldest removal if there are too many. */
  public MemberDirectory plus(RemovedMember member) {
    return withRemoved(removed.plus(member.number(), member, MAX_REMOVED));
  }

  /** Adds a leader, and drops the oldest one if there are too many. */
  public MemberDirectory plus(LeaderChange leader) {
    return withLeaders(leaders.plus(leader.number(), leader, MAX_LEADERS));
  }

  /** Returns the newest leader, or null if the log has none. */
  public @Nullable LeaderChange lastLeader() {
    return leaders.size() == 0 ? null : leaders.get(leaders.entries().lastKey());
  }

  /** Adds a change, and drops the oldest one if there are too many. */
  public MemberDirectory plus(MemberChange change) {
    return withChanges(changes.plus(change.number(), change, MAX_CHANGES));
  }

  /** Returns the number for the next change. */
  public long nextChange() {
    return changes.size() == 0 ? 1 : changes.entries().lastKey() + 1;
  }

  public MemberDirectory minus(String id) {
    return with().present(present.minus(id)).done();
  }

  /** Returns the number for the next removed member. */
  public long nextNumber() {
    return removed.size() == 0 ? 1 : removed.entries().lastKey() + 1;
  }

  /** Returns the member with this Raft address, or null if there is none. */
  public @Nullable MemberState at(String raft) {
    for (MemberState member : present.values()) {
      if (member.raft().equals(raft)) {
        return member;
      }
    }
    return null;
  }

  /** Returns whether a member with this id and address was removed. */
  public boolean wasRemoved(String id, String raft) {
    for (RemovedMember member : removed.values()) {
      if (member.id().equals(id) && member.raft().equals(raft)) {
        return true;
      }
    }
    return false;
  }

  /** Adds the directory to a hash. Empty fields are left out. */
  public void addTo(Hash64 hash) {
    if (present.size() > 0 || removed.size() > 0) {
      hash.add("members").add(present.sum()).add(removed.sum());
    }
    if (leaders.size() > 0) {
      hash.add("leaders").add(leaders.sum());
    }
    if (changes.size() > 0) {
      hash.add("member changes").add(changes.sum());
    }
    if (format > 1) {
      hash.add("format").add(format);
    }
  }
}
