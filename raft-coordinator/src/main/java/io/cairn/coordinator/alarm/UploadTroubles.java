package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import io.cairn.coordinator.leader.LiveProgress;
import io.cairn.coordinator.protocol.CheckpointState;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.JobState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Adds the cause to the alarm about a late or missing checkpoint, if the blob store refuses that
 * checkpoint's uploads. Tasks keep retrying a failed upload, so the replicated state shows only
 * that they are still uploading. The leader learns the actual error from the agents' heartbeats.
 * This class has no side effects.
 */
public final class UploadTroubles {
  static final String REFUSED = "the store refuses an upload: ";

  private static final int MOST = 100;

  /** The kinds of alarm that a failing upload can cause. */
  private static final Set<AlarmKind> WAITING =
      Set.of(AlarmKind.NO_CHECKPOINT, AlarmKind.CHECKPOINT_LATE);

  private UploadTroubles() {}

  /** Returns the upload error of each job that has one. */
  public static List<ReplicaInfo.UploadTrouble> of(LiveProgress live, ClusterState state) {
    List<ReplicaInfo.UploadTrouble> troubles = new ArrayList<>();
    for (JobState job : state.jobs().values()) {
      String why = of(live, job);
      if (!why.isEmpty() && troubles.size() < MOST) {
        troubles.add(new ReplicaInfo.UploadTrouble(job.spec().name(), why));
      }
    }
    return troubles;
  }

  private static String of(LiveProgress live, JobState job) {
    for (CheckpointState open : job.unfinished()) {
      for (int task = 0; task < open.taskCount(); task++) {
        String why = live.trouble(job.id(), open.id(), task);
        if (!why.isEmpty()) {
          return why;
        }
      }
    }
    return "";
  }

  /** Returns the alarms, with the upload error as the cause where that applies. */
  static List<Alarm> explained(List<Answer> answers, List<Alarm> alarms) {
    Map<String, String> causes = new HashMap<>();
    Answer.rows(answers, ReplicaInfo.Observations::uploadTroubles)
        .forEach(each -> causes.put(each.job(), each.why()));
    return alarms.stream()
        .map(
            alarm -> {
              String why = causes.get(alarm.subject());
              return why != null && WAITING.contains(alarm.kind())
                  ? alarm.because(REFUSED + why).next("look at the store")
                  : alarm;
            })
        .toList();
  }
}
