package io.cairn.coordinator.session;

import io.cairn.coordinator.leader.agents.CodeWarnings;
import io.cairn.coordinator.leader.agents.UnfencedAttempt;
import io.cairn.coordinator.state.model.AgentKill;
import io.cairn.coordinator.state.model.Placement;
import io.cairn.coordinator.state.value.AgentId;
import io.cairn.coordinator.state.value.JobId;
import io.cairn.process.text.PrivateText;
import io.cairn.protocol.v1.CodeWarning;
import io.cairn.protocol.v1.Exhaustion;
import io.cairn.protocol.v1.ProcessEnd;
import java.util.ArrayList;
import java.util.List;

/** Reads what agents report about the harm that jobs have done to their processes. */
final class ProcessMessages {
  private ProcessMessages() {}

  static AgentKill kill(Placement process, ProcessEnd end) {
    AgentKill.Cause cause =
        switch (end.getExit()) {
          case EXIT_HEAP -> AgentKill.Cause.HEAP;
          case EXIT_TASK -> AgentKill.Cause.TASK;
          default -> end.getCrashed() ? AgentKill.Cause.CRASH : AgentKill.Cause.MEMORY;
        };
    List<AgentKill.Suspect> suspects = new ArrayList<>();
    for (int i = 0; i < end.getJobIdsCount(); i++) {
      if (end.getJobIds(i) > 0) {
        long attempt = i < end.getAttemptsCount() ? end.getAttempts(i) : 0;
        suspects.add(new AgentKill.Suspect(new JobId(end.getJobIds(i)), attempt));
      }
    }
    return new AgentKill(
        process, cause, end.getProven() || end.getCrashed(), end.getWhy(), suspects);
  }

  /** The agent has measured its exhaustion, so the cause is proven before the process ends. */
  static AgentKill kill(Placement process, Exhaustion exhaustion) {
    List<AgentKill.Suspect> suspects =
        exhaustion.getSuspectsList().stream()
            .filter(one -> one.getJobId() > 0)
            .map(one -> new AgentKill.Suspect(new JobId(one.getJobId()), one.getAttempt()))
            .toList();
    return new AgentKill(process, AgentKill.Cause.RESOURCES, true, exhaustion.getWhy(), suspects);
  }

  static List<UnfencedAttempt> unfenced(List<io.cairn.protocol.v1.UnfencedAttempt> reported) {
    return reported.stream()
        .map(
            one ->
                new UnfencedAttempt(
                    one.getJobId(),
                    one.getJobName(),
                    one.getAttempt(),
                    one.getPart(),
                    one.hasPauseAfterMillis()
                        ? one.getPauseAfterMillis()
                        : UnfencedAttempt.USUAL_PAUSE_AFTER_MILLIS))
        .toList();
  }

  /** Leaves out the kinds of warnings that only a newer release knows. */
  static List<CodeWarnings.Warning> warnings(AgentId agent, List<CodeWarning> reported) {
    List<CodeWarnings.Warning> known = new ArrayList<>();
    for (CodeWarning one : reported) {
      for (CodeWarnings.Kind kind : CodeWarnings.Kind.values()) {
        if (one.getKind().name().equals("KIND_" + kind)) {
          String why = PrivateText.of(one.getWhy(), one.getPublicRangesList());
          known.add(
              new CodeWarnings.Warning(
                  agent,
                  kind,
                  one.getJobId(),
                  Math.max(0, one.getForMillis()),
                  why,
                  one.getExits()));
        }
      }
    }
    return known;
  }
}
