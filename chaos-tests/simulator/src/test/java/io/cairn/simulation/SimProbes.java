package io.cairn.simulation;

import io.cairn.coordinator.sickness.Evidence;
import io.cairn.coordinator.state.member.Symptom;
import io.cairn.process.health.EssentialThreads;
import io.cairn.process.health.ProbeHistory;
import io.cairn.process.health.Reading;
import io.cairn.protocol.v1.FailedLink;
import io.cairn.protocol.v1.ProbedPeer;
import io.cairn.simulation.Ailments.Ailment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The probes of one simulated process. Their results go into the shipped histories. */
final class SimProbes {
  /** Three probes of a link have failed after this time. The first has failed after a third. */
  private static final long LINK_LISTED_MILLIS = 12_000;

  private final String id;
  private final World world;
  private final World.Life life;
  private final Ailments ailments;
  private final ProbeHistory disk;
  private final ProbeHistory store;

  /** The probes run only in a {@link GrayDrill}, because other runs are too short for them. */
  SimProbes(String id, Cluster cluster, World.Life life) {
    this.id = id;
    this.world = cluster.world();
    this.life = life;
    this.ailments = cluster.ailments();
    this.disk = new ProbeHistory(() -> world.nanos(life));
    this.store = new ProbeHistory(() -> world.nanos(life));
    if (cluster.setup().isGray()) {
      world.after(world.random.nextLong(3_000 * World.MILLI), life, this::probeDisk);
      world.after(world.random.nextLong(3_000 * World.MILLI), life, this::probeStore);
    }
  }

  private void probeDisk() {
    disk.begun();
    ailments.sync(id, life, passed -> ended(disk, passed, this::probeDisk));
  }

  private void probeStore() {
    store.begun();
    if (ailments.has(id, Ailment.CUT_FROM_STORE)) {
      world.after(
          world.delay(World.MILLI, 20_000 * World.MILLI),
          life,
          () -> ended(store, false, this::probeStore));
    } else {
      ended(store, !world.chance(ailments.storeFailure(id)), this::probeStore);
    }
  }

  private void ended(ProbeHistory history, boolean passed, Runnable again) {
    history.ended(passed ? "" : "it fails on purpose");
    world.after(history.pauseMillis() * World.MILLI, life, again);
  }

  Evidence.Member evidence() {
    long stuck = ailments.millisOf(id, Ailment.STUCK_THREAD);
    Reading threads =
        stuck < EssentialThreads.STUCK_MILLIS
            ? Reading.HEALTHY
            : Reading.failing(stuck, "a thread stands still");
    return new Evidence.Member(
        id,
        Map.of(
            Symptom.DISK,
            disk.reading(),
            Symptom.STORE,
            store.reading(),
            Symptom.THREADS,
            threads));
  }

  List<FailedLink> failedLinks(List<ProbedPeer> peers) {
    List<FailedLink> failed = new ArrayList<>();
    for (ProbedPeer peer : peers) {
      long millis = ailments.brokenMillis(id, peer.getHost());
      if (millis >= LINK_LISTED_MILLIS) {
        failed.add(
            FailedLink.newBuilder()
                .setHost(peer.getHost())
                .setPort(peer.getPort())
                .setForMillis(millis - LINK_LISTED_MILLIS / 3)
                .build());
      }
    }
    return failed;
  }
}
