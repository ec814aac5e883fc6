package io.cairn.localcluster;

/**
 * The environment of the demos' clusters. On an overloaded machine, a living agent can be silent or
 * slow for many seconds. A cluster that replaced it would restart tasks, and the demo would blame
 * its own kill for that. So the lease is the longest one, and slow members are not excluded. A
 * killed process is still noticed at once, because its port is closed.
 */
public final class DemoSurroundings extends Loopback {
  @Override
  public String patience() {
    return "agentLeaseMillis: 60000\nselfHealing: false\n";
  }
}
