package io.cairn.chaos;

import io.cairn.localcluster.Loopback;

/**
 * Loopback, where nobody is replaced because the machine was busy for a moment: what a test does
 * not kill stays.
 */
class Unhurried extends Loopback {
  @Override
  public String patience() {
    return """
        agentLeaseMillis: 8000
        raft: {electionTimeoutMillis: 1000, maxElectionDelayMillis: 100}
        """;
  }
}
