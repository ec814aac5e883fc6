package io.cairn.coordinator.state.timeline;

import io.cairn.coordinator.state.event.AgentEvent;
import io.cairn.coordinator.state.event.CheckpointEvent;
import io.cairn.coordinator.state.event.Event;
import io.cairn.coordinator.state.event.HealthEvent;
import io.cairn.coordinator.state.event.JobEvent;
import io.cairn.coordinator.state.event.OfJob;
import io.cairn.coordinator.state.event.OldLogEvent;
import io.cairn.coordinator.state.event.VersionEvent;
import io.cairn.coordinator.state.model.ClusterState;
import io.cairn.coordinator.state.model.TimelineEntry;
import io.cairn.coordinator.state.rules.Change;
import java.util.Locale;
import java.util.Optional;

/** Words the accepted commands of users for the timeline. It never quotes a job's arguments. */
final class CommandEntries {
  private CommandEntries() {}

  /**
   * Returns the entry of a command. A change of settings has none, because its history gives one.
   *
   * @param blank an entry with the time, and with the user if the event does not name one
   */
  static Optional<TimelineEntry> of(Change change, TimelineEntry blank) {
    Event event = change.event();
    ClusterState state = change.after();
    TimelineEntry entry =
        event instanceof OfJob of
            ? ofJob(of, blank.about(state.job(of.job())))
            : ofCluster(state, event, blank);
    return entry.text().isEmpty() ? Optional.empty() : Optional.of(entry);
  }

  private static TimelineEntry ofJob(OfJob event, TimelineEntry blank) {
    if (event instanceof JobEvent.StopJob stop) {
      return said(blank, stop.who(), "stop (" + word(stop.mode()) + ")");
    } else if (event instanceof JobEvent.RestartJob restart) {
      return said(
          blank,
          restart.who(),
          restart.from().isNone() ? "restart" : "restart from checkpoint " + restart.from());
    } else if (event instanceof JobEvent.MoveJob move) {
      return said(
          blank,
          move.who(),
          move.slots().isEmpty()
              ? "move to the pool " + move.pool()
              : "move to the slots " + move.slots());
    } else if (event instanceof JobEvent.RescaleJob rescale) {
      return said(
          blank,
          rescale.who(),
          "rescale to "
              + (rescale.operators().isEmpty()
                  ? Integer.toString(rescale.parallelism())
                  : rescale.operators().toString()));
    } else if (event instanceof VersionEvent.UpgradeJob upgrade) {
      return said(
          blank, upgrade.to().who(), upgrade.to().step().returnsTo() > 0 ? "roll back" : "upgrade");
    } else if (event instanceof VersionEvent.ReturnToCut back) {
      return said(blank, back.who(), "roll back to the cut of version " + back.version());
    } else if (event instanceof VersionEvent.UpgradeWithdrawn withdrawn) {
      return said(blank, withdrawn.who(), "withdraw upgrade " + withdrawn.upgrade());
    } else if (event instanceof CheckpointEvent.CheckpointRequest request) {
      return said(
          blank,
          request.who(),
          request.kind().isSavepoint()
              ? "take a savepoint " + request.name()
              : "take a checkpoint");
    } else if (event instanceof CheckpointEvent.AbortCheckpoint abort) {
      return said(blank, abort.who(), "abort checkpoint " + abort.checkpoint());
    } else if (event instanceof CheckpointEvent.SavepointDeleted deleted) {
      return said(blank, deleted.who(), "delete the savepoint " + deleted.name());
    } else if (event instanceof JobEvent.BadRecordsOverridden bad) {
      return said(
          blank,
          bad.override().who(),
          "set the policy for bad records of "
              + bad.override().operator()
              + " to "
              + word(bad.override().action()));
    }
    return blank;
  }

  private static TimelineEntry ofCluster(ClusterState state, Event event, TimelineEntry blank) {
    if (event instanceof JobEvent.SubmitJob submit) {
      return blank.withText("submit").about(state.jobNamed(submit.spec().name()));
    } else if (event instanceof JobEvent.RestoreJob restore) {
      return blank
          .withText("restore from stored files")
          .about(state.jobNamed(restore.spec().name()));
    } else if (event instanceof CheckpointEvent.CheckpointsDeleted deleted) {
      return blank.withText("delete checkpoints").about(state.job(deleted.job()));
    } else if (event instanceof AgentEvent.AgentDraining drain) {
      return said(blank, drain.who(), drain.draining() ? "drain" : "undrain")
          .withMember(drain.agent().value());
    } else if (event instanceof AgentEvent.AgentRemoved removed) {
      return said(blank, removed.who(), "remove").withMember(removed.agent().value());
    } else if (event instanceof HealthEvent.AgentReadmitted back) {
      return said(blank, back.who(), "readmit").withMember(back.agent().value());
    } else if (event instanceof OldLogEvent.JobsContinued continued) {
      return said(blank, continued.who(), "continue all jobs");
    }
    return blank;
  }

  private static TimelineEntry said(TimelineEntry blank, String who, String text) {
    return blank.withText(text.strip()).withWho(who.isEmpty() ? blank.who() : who);
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }
}
