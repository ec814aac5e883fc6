package io.cairn.chaos;

import io.cairn.chaos.NightFaults.Fault;
import io.cairn.chaos.NightFaults.Injected;
import io.cairn.chaos.NightFaults.Takes;
import io.cairn.chaos.faults.net.FaultNetwork;
import io.cairn.chaos.faults.net.Partition;
import io.cairn.localcluster.Await;
import io.cairn.localcluster.ClusterTls;
import io.cairn.process.history.HistoryReader;
import io.cairn.process.security.Role;
import io.cairn.process.security.TokenList;
import io.cairn.process.tls.PeerName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** What processes and people prove themselves by ends or is gone. Of one thread. */
final class GuardFaults {
  /** A process reads its files every ten seconds. */
  private static final Duration LASTS = Duration.ofSeconds(20);

  private static final Duration A_MONTH = Duration.ofDays(30);

  private final FlightDelaysRun run;
  private final FaultNetwork network;

  GuardFaults(FlightDelaysRun run, FaultNetwork network) {
    this.run = run;
    this.network = network;
  }

  List<Fault> all() {
    return List.of(
        new Fault("an agent's certificate ends", Takes.AGENT, this::endCertificate),
        new Fault("a person's token is gone", Takes.PERSON, this::revokeToken));
  }

  /** That alone harms nobody: what is connected stays so, until the network fails for a moment. */
  private Injected endCertificate() throws Exception {
    // If a3 connects while the short certificate is valid, it can resume that TLS session for five
    // minutes. Another certificate makes it forget the session.
    Await.until(FlightDelaysRun.BOUND, this::expireWithoutNewSession, () -> "a steady session");
    List<String> all = new ArrayList<>(run.cluster().coordinators());
    all.add("a3");
    var unused = network.reset(Partition.isolate("a3", all));
    return new Injected(
        "agent-lost a3: .*; its certificate expired at .*; give it a new one.*",
        () -> certify(Instant.now().plus(A_MONTH)));
  }

  private boolean expireWithoutNewSession() throws Exception {
    long sessions = sessionEvents();
    Instant end = Instant.now().plus(LASTS);
    certify(end);
    Await.until(FlightDelaysRun.BOUND, () -> Instant.now().isAfter(end), () -> "its end");
    return sessionEvents() == sessions;
  }

  private long sessionEvents() throws IOException {
    return HistoryReader.read(run.cluster().history("a3")).stream()
        .filter(event -> event.kind().equals("session"))
        .count();
  }

  private void certify(Instant end) throws Exception {
    ClusterTls tls = run.cluster().tls().orElseThrow();
    var unused = tls.certify(PeerName.AGENT, "a3", end);
  }

  private Injected revokeToken() throws Exception {
    Path file = run.cluster().access().orElseThrow().tokenFile();
    TokenList before = TokenList.read(file);
    before.without(Role.OPERATOR.word(), "").write(file);
    return new Injected("status: .*this token is not known here.*", () -> before.write(file));
  }
}
