package io.cairn.chaos;

import io.cairn.localcluster.ClusterPlan;
import io.cairn.localcluster.Loopback;
import io.cairn.process.failpoint.FailpointPlan;

/**
 * Loopback, where nobody is replaced because the machine was busy for a moment: what a test does
 * not kill stays.
 */
class Unhurried extends Loopback {
  /**
   * Returns the surroundings of this plan. An agent whose snapshot a failpoint holds looks sick
   * after half a minute, so such a cluster excludes nobody.
   */
  static Unhurried of(ClusterPlan plan) {
    String options = plan.agentJvm() + System.getProperty(FailpointPlan.PROPERTY, "");
    return options.contains(":hold=")
        ? new Unhurried() {
          @Override
          public String patience() {
            return super.patience() + "selfHealing: false\n";
          }
        }
        : new Unhurried();
  }

  @Override
  public String patience() {
    return """
        agentLeaseMillis: 8000
        raft: {electionTimeoutMillis: 1000, maxElectionDelayMillis: 100}
        """;
  }
}
