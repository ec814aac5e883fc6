package io.cairn.cli.dev;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.cairn.localcluster.LocalCluster;
import io.cairn.process.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Describes a running local cluster: as text for the user, and as JSON for scripts. */
final class ClusterSummary {
  private static final String VARIABLE = "CAIRN_COORDINATORS";

  private final LocalCluster cluster;
  private final String coordinators;
  private final Map<String, String> pools;
  private final boolean withJob;

  ClusterSummary(LocalCluster cluster, Map<String, String> pools, boolean withJob) {
    this.pools = pools;
    this.withJob = withJob;
    this.cluster = cluster;
    this.coordinators =
        cluster.adminAddresses().stream().map(HostPort::toString).collect(Collectors.joining(","));
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add("The cluster is up. It ends with Ctrl-C.");
    lines.add("");
    lines.add("  dashboard  http://" + cluster.adminAddresses().get(0) + "/");
    lines.add("  store      " + cluster.store());
    lines.add("  directory  " + cluster.directory());
    cluster
        .pids()
        .forEach((name, pid) -> lines.add("  " + pad(name) + "pid " + pid + poolOf(name)));
    lines.add("");
    lines.add("export " + VARIABLE + "=" + coordinators);
    lines.add("");
    lines.add("Then try, in another terminal:");
    lines.add("  bin/cairn status");
    if (withJob) {
      lines.add("  bin/cairn checkpoint watch flight-delays");
      lines.add("  bin/cairn checkpoint list flight-delays");
    } else {
      lines.add("  bin/cairn job new my-job           # a project with a job, to begin with");
      lines.add("  bin/cairn job submit JAR --class CLASS");
    }
    return lines;
  }

  /** Returns the message that a process has ended, with the command that starts it again. */
  String ended(String name) {
    boolean agent = cluster.agents().contains(name);
    return name
        + " has ended; "
        + (agent || cluster.coordinators().contains(name)
            ? "to start it again, in another terminal:\n  bin/cairn "
                + (agent ? "agent" : "coordinator")
                + " --config "
                + forShell(cluster.config(name).toString())
            : "it cannot be restarted: stop this cluster with Ctrl-C, and start another");
  }

  /** Quotes a path if a shell would otherwise split it or expand something in it. */
  static String forShell(String path) {
    return path.matches("[\\w./+-]+") ? path : "'" + path.replace("'", "'\\''") + "'";
  }

  String json() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.putObject("env").put(VARIABLE, coordinators);
    cluster.coordinators().forEach(json.putArray("coordinators")::add);
    ArrayNode admin = json.putArray("admin");
    cluster.adminAddresses().forEach(address -> admin.add(address.toString()));
    cluster.agents().forEach(json.putArray("agents")::add);
    new TreeMap<>(pools).forEach(json.putObject("pools")::put);
    json.put("store", cluster.store());
    json.put("directory", cluster.directory().toString());
    ObjectNode pids = json.putObject("pids");
    cluster.pids().forEach(pids::put);
    return json.toPrettyString() + "\n";
  }

  private String poolOf(String name) {
    return pools.containsKey(name) ? ", pool " + pools.get(name) : "";
  }

  private static String pad(String name) {
    return name + " ".repeat(Math.max(1, 11 - name.length()));
  }
}
