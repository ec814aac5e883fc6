package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.sickness.Evidence;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.process.health.EssentialThreads;
import io.cairn.process.health.Reading;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The probes with which a coordinator examines itself. This class is thread-safe. */
public record OwnProbes(Probe store, Optional<Probe> disk, EssentialThreads threads) {
  /** Returns the results as {@code GET /replica} shows them. */
  public List<ReplicaInfo.ProbeResult> results() {
    return List.of(
        result(Symptom.DISK, disk.map(Probe::reading).orElse(Reading.UNKNOWN)),
        result(Symptom.STORE, store.reading()),
        result(Symptom.THREADS, Reading.of(threads)));
  }

  private static ReplicaInfo.ProbeResult result(Symptom symptom, Reading reading) {
    return new ReplicaInfo.ProbeResult(
        symptom.word(),
        reading.troubleMillis(),
        reading.failingMillis(),
        reading.healthyMillis(),
        reading.why());
  }

  /** Returns a coordinator's results as evidence. */
  public static Evidence.Member evidence(String id, List<ReplicaInfo.ProbeResult> results) {
    Map<Symptom, Reading> probes = new EnumMap<>(Symptom.class);
    for (ReplicaInfo.ProbeResult one : results) {
      for (Symptom symptom : Symptom.values()) {
        if (symptom.word().equals(one.symptom())) {
          probes.put(
              symptom,
              new Reading(
                  one.troubleMillis(), one.failingMillis(), one.healthyMillis(), one.why()));
        }
      }
    }
    return new Evidence.Member(id, probes);
  }
}
