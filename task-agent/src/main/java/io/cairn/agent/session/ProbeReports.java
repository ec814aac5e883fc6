package io.cairn.agent.session;

import io.cairn.process.health.Reading;
import io.cairn.protocol.v1.OwnProbes;
import io.cairn.protocol.v1.ProbeReading;

/** Builds the part of a heartbeat that holds the results of the agent's own probes. */
public final class ProbeReports {
  private ProbeReports() {}

  public static OwnProbes of(Reading disk, Reading store, Reading threads) {
    return OwnProbes.newBuilder()
        .setDisk(of(disk))
        .setStore(of(store))
        .setThreads(of(threads))
        .build();
  }

  private static ProbeReading of(Reading reading) {
    return ProbeReading.newBuilder()
        .setTroubleMillis(reading.troubleMillis())
        .setFailingMillis(reading.failingMillis())
        .setHealthyMillis(reading.healthyMillis())
        .setWhy(reading.why())
        .build();
  }
}
