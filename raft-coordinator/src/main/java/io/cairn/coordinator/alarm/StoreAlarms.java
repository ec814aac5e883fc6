package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import io.cairn.storage.blob.StoreTrouble;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Adds what the coordinators know about refusals of the blob store to the alarms, and gives each
 * alarm that names a {@link StoreTrouble} the advice for it. This class has no side effects.
 */
final class StoreAlarms {

  /** The kinds of alarm that end by themselves when the store's trouble ends. */
  private static final Set<AlarmKind> ADVISED =
      Set.of(
          AlarmKind.STORE,
          AlarmKind.JOB_NOT_RUNNING,
          AlarmKind.JOB_KEEPS_FAILING,
          AlarmKind.OUTPUT_WAITS,
          AlarmKind.FILES_MISSING,
          AlarmKind.FILES_REPLACED,
          AlarmKind.INPUT_UNREACHABLE,
          AlarmKind.NO_CHECKPOINT,
          AlarmKind.CHECKPOINT_ABORTED,
          AlarmKind.CHECKPOINT_LATE,
          AlarmKind.STANDBY_CANNOT_COPY);

  private static final String RUNBOOK = "docs/operations.md#lost-files";

  private StoreAlarms() {}

  /**
   * Returns the alarms with causes and advice, plus those about lost files and refused deletions.
   */
  static List<Alarm> explained(List<Answer> answers, List<Alarm> alarms, long now) {
    Map<String, String> unreadable = new HashMap<>();
    List<Alarm> ofCode = new ArrayList<>();
    List<Alarm> all = new ArrayList<>();
    for (ReplicaInfo.UnreadableFile file :
        Answer.rows(answers, ReplicaInfo.Observations::unreadableFiles)) {
      if (file.replaced()) {
        all.add(about(file, Severity.WARNING, AlarmKind.FILES_REPLACED, "has replaced lost files"));
      } else if (file.kind().equals("CODE")) {
        ofCode.add(
            about(file, Severity.CRITICAL, AlarmKind.FILES_MISSING, "a jar of its code is lost")
                .next("upload the jar again; " + RUNBOOK));
      } else if (file.kind().equals("METADATA")) {
        all.add(about(file, Severity.WARNING, AlarmKind.FILES_MISSING, "its metadata is lost"));
      } else {
        unreadable.put(file.job(), file.why());
      }
    }
    for (Alarm alarm : alarms) {
      String why = alarm.kind() == AlarmKind.FILES_MISSING ? unreadable.get(alarm.subject()) : null;
      all.add(why == null ? alarm : alarm.because(why));
    }
    for (Answer answer : answers) {
      ReplicaInfo status = answer.status();
      // A store that cannot be used at all has its own alarm.
      if (status != null && status.observations().storeTrouble() == null) {
        ReplicaInfo.Trouble refusal = status.observations().deletionTrouble();
        if (refusal != null) {
          all.add(
              Alarm.warning(
                      AlarmKind.STORE, answer.member().id(), "cannot delete files; the store grows")
                  .because(refusal.why())
                  .since(now - refusal.forMillis()));
        }
      }
    }
    all.addAll(warnings(answers));
    return Stream.concat(all.stream().map(StoreAlarms::advised), ofCode.stream()).toList();
  }

  private static Collection<Alarm> warnings(List<Answer> answers) {
    Map<String, Alarm> distinct = new TreeMap<>();
    for (ReplicaInfo.Degradation one :
        Answer.rows(answers, ReplicaInfo.Observations::storeWarnings)) {
      distinct.putIfAbsent(
          one.subject() + " " + one.what(),
          Alarm.warning(AlarmKind.STORE_DEGRADED, one.subject(), one.what())
              .becauseAtLength(one.why())
              .next(one.next()));
    }
    return distinct.values();
  }

  private static Alarm about(
      ReplicaInfo.UnreadableFile file, Severity severity, AlarmKind kind, String what) {
    return Alarm.of(severity, kind, file.job(), what)
        .because(file.why())
        .next("check the store's lifecycle rules and who else writes to it; " + RUNBOOK);
  }

  private static Alarm advised(Alarm alarm) {
    return ADVISED.contains(alarm.kind())
        ? alarm.next(StoreTrouble.adviceFor(alarm.why() + "\n" + alarm.detail(), alarm.next()))
        : alarm;
  }
}
