package io.cairn.coordinator.codec;

import io.cairn.coordinator.protocol.value.HashedMap;
import io.cairn.coordinator.state.member.LeaderChange;
import io.cairn.coordinator.state.member.MemberChange;
import io.cairn.coordinator.state.member.MemberDirectory;
import io.cairn.coordinator.state.member.MemberState;
import io.cairn.coordinator.state.member.RemovedMember;
import io.cairn.coordinator.state.model.AgentState;
import io.cairn.coordinator.state.model.ClusterLimits;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.ForgottenName;
import io.cairn.coordinator.state.model.History;
import io.cairn.coordinator.state.model.JobState;
import io.cairn.coordinator.state.model.Operations;
import io.cairn.coordinator.state.model.RequestLog;
import io.cairn.coordinator.state.model.Timeline;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.setting.SettingsChange;
import io.cairn.coordinator.state.setting.SettingsHistory;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.encoding.format.NewerFormat;
import io.cairn.encoding.format.NewerFormatException;
import io.cairn.protocol.FormatLevel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the replicated state from a Raft snapshot, which is a sequence of records. An instance is
 * used once, by one thread. It throws IllegalArgumentException for invalid records.
 */
final class SnapshotReader {
  /**
   * The version in a snapshot's header once the cluster has format level 2 or higher. The format
   * level is the version of the stored formats that the whole cluster has agreed to use. Releases
   * that are older than format levels do not know this header version, and therefore refuse such
   * snapshots.
   */
  static final int VERSION = 2;

  static final int FIRST_VERSION = 1;

  private SnapshotRecords.@Nullable Header header;
  private @Nullable JobAssembly open;
  private HashedMap<AgentId, AgentState> agents = HashedMap.empty();
  private HashedMap<JobId, JobState> jobs = HashedMap.empty();
  private RequestLog requests = RequestLog.EMPTY;
  private History history = History.empty(FormatLevel.FIRST);
  private SettingsHistory settings = SettingsHistory.EMPTY;
  private MemberDirectory members = MemberDirectory.EMPTY;
  private HashedMap<String, ForgottenName> names = HashedMap.empty();
  private ClusterLimits limits = ClusterLimits.USUAL;
  private Timeline timeline = Timeline.EMPTY;

  void accept(Object record) throws NewerFormatException {
    if (record instanceof SnapshotRecords.Header first) {
      begin(first);
    } else if (header == null) {
      throw new IllegalArgumentException("the first record is not a header");
    } else if (record instanceof AgentState agent) {
      agents = agents.plus(agent.id(), agent);
    } else if (record instanceof RequestLog.Answer answer) {
      requests = requests.plus(answer);
    } else if (record instanceof SettingsChange change) {
      settings = settings.plus(change);
    } else if (record instanceof JobState job) {
      closeJob();
      open = new JobAssembly(job);
    } else {
      acceptRest(record);
    }
  }

  private void acceptRest(Object record) {
    if (record instanceof MemberState member) {
      members = members.plus(member);
    } else if (record instanceof RemovedMember removed) {
      members = members.plus(removed);
    } else if (record instanceof LeaderChange leader) {
      members = members.plus(leader);
    } else if (record instanceof MemberChange change) {
      members = members.plus(change);
    } else if (record instanceof ForgottenName name) {
      names = names.plus(name.name(), name);
    } else if (record instanceof ClusterLimits lowered) {
      limits = lowered;
    } else if (record instanceof TimelineEntry entry) {
      timeline = timeline.plus(entry);
    } else {
      acceptOfJob(record);
    }
  }

  private void acceptOfJob(Object record) {
    JobAssembly job = open;
    if (job == null) {
      throw new IllegalArgumentException(
          "a record that belongs to a job comes before the first job");
    }
    job.accept(record);
  }

  ClusterState finish() {
    closeJob();
    SnapshotRecords.Header start = header;
    if (start == null) {
      throw new IllegalArgumentException("the snapshot is empty");
    }
    return new ClusterState(
        start.clusterId(),
        start.elapsedMillis(),
        start.wallMillis(),
        start.lastJob(),
        start.lastIncarnation(),
        agents,
        jobs,
        new RequestLog(start.nextRequest(), requests.answers(), requests.order()),
        history,
        new SettingsHistory(start.lastSettingsChange(), settings.changes()),
        members.withFormat(FormatLevel.told(start.formatLevel())),
        names,
        limits,
        start.oldLog(),
        timeline,
        List.copyOf(start.kills()),
        start.clockJump(),
        Operations.of(start.operations()));
  }

  private void begin(SnapshotRecords.Header first) throws NewerFormatException {
    NewerFormat.refuse("the state", VERSION, first.version());
    if (first.version() < FIRST_VERSION) {
      throw new IllegalArgumentException("unknown version " + first.version());
    }
    NewerFormat.refuse("the format level of the state", FormatLevel.NEWEST, first.formatLevel());
    header = first;
    history = History.empty(FormatLevel.told(first.formatLevel()));
  }

  private void closeJob() {
    JobAssembly done = open;
    if (done != null) {
      JobState job = done.build();
      jobs = jobs.plus(job.id(), job);
      history = history.plusJob(job);
      open = null;
    }
  }
}
