package io.cairn.coordinator.health;

import io.cairn.coordinator.alarm.Alarm;
import io.cairn.coordinator.alarm.AlarmKind;
import io.cairn.coordinator.checkpoint.state.CheckpointState;
import io.cairn.coordinator.checkpoint.state.ClusterState;
import io.cairn.coordinator.checkpoint.state.JobState;
import io.cairn.coordinator.health.ReplicaComparison.Answer;
import io.cairn.coordinator.leader.LiveProgress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Why the store does not take what tasks upload. They try again and again, so that the state says
 * only that they upload; the leader hears the cause from the agents. Pure.
 */
public final class UploadTroubles {
  private static final int MOST = 100;

  /** Those of a job that wait for an upload. */
  private static final Set<AlarmKind> WAITING =
      Set.of(AlarmKind.NO_CHECKPOINT, AlarmKind.CHECKPOINT_LATE);

  private UploadTroubles() {}

  /** For the other coordinators: one for each job. */
  public record TroubleJson(String job, String why) {
    public static List<TroubleJson> of(LiveProgress live, ClusterState state) {
      List<TroubleJson> troubles = new ArrayList<>();
      for (JobState job : state.jobs().values()) {
        String why = of(live, job);
        if (!why.isEmpty() && troubles.size() < MOST) {
          troubles.add(new TroubleJson(job.spec().name(), why));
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
  }

  /** The same alarms; those of jobs that wait for such an upload say so. */
  static List<Alarm> explained(List<Answer> answers, List<Alarm> alarms) {
    Map<String, String> causes = new HashMap<>();
    Answer.rows(answers, "uploadTroubles", TroubleJson.class)
        .forEach(each -> causes.put(each.job(), each.why()));
    return alarms.stream()
        .map(
            alarm -> {
              String why = causes.get(alarm.subject());
              return why != null && WAITING.contains(alarm.kind())
                  ? alarm.because("the store refuses an upload: " + why).next("look at the store")
                  : alarm;
            })
        .toList();
  }
}
