package io.cairn.coordinator.alarm;

import io.cairn.admin.answer.ReplicaInfo;
import io.cairn.coordinator.alarm.ReplicaComparison.Answer;
import io.cairn.process.tls.PeerName;
import io.cairn.process.tls.Tls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds the cause to the alarm about an unreachable agent or coordinator, if that cause is an
 * expired TLS certificate. This class has no side effects.
 */
public final class Certificates {
  private static final Map<AlarmKind, String> SILENT =
      Map.of(
          AlarmKind.AGENT_LOST, PeerName.AGENT,
          AlarmKind.COORDINATOR, PeerName.COORDINATOR);

  private Certificates() {}

  /** Returns the peers that have recently shown an expired certificate. */
  public static List<ReplicaInfo.ExpiredPeer> expired(Optional<Tls> tls) {
    return tls.stream()
        .flatMap(each -> each.expiredPeers().recent().stream())
        .map(
            peer ->
                new ReplicaInfo.ExpiredPeer(
                    peer.name().kind(), peer.name().id(), peer.end().toString()))
        .toList();
  }

  /** Returns the alarms, with the expired certificate as the cause where that applies. */
  static List<Alarm> explained(List<Answer> answers, List<Alarm> alarms) {
    Map<PeerName, String> ends = new HashMap<>();
    for (ReplicaInfo.ExpiredPeer peer :
        Answer.rows(answers, ReplicaInfo.Observations::expiredPeers)) {
      ends.put(new PeerName(peer.kind(), peer.id()), peer.end());
    }
    return alarms.stream().map(alarm -> explained(alarm, ends)).toList();
  }

  private static Alarm explained(Alarm alarm, Map<PeerName, String> ends) {
    String kind = SILENT.getOrDefault(alarm.kind(), "");
    String end = ends.get(new PeerName(kind, alarm.subject()));
    return end == null || kind.isEmpty()
        ? alarm
        : alarm.because("its certificate expired at " + end).next(SupervisorAdvice.NEW_CERTIFICATE);
  }
}
