package io.cairn.localcluster;

import io.cairn.cli.CliException;
import io.cairn.process.ExitCode;
import io.cairn.process.LoopbackAddress;
import io.cairn.process.launch.Jvm;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Describes the {@link LocalCluster} to start.
 *
 * @param name the text with which the name of the cluster's directory begins
 * @param coordinators the ids of the coordinators
 * @param agents the ids of the agents
 * @param pools the pool of each agent that is not in the default pool, by id
 * @param store the kind of blob store to create
 * @param storeAt the URI of an existing blob store to use instead, or an empty string
 * @param uploadBytesPerSecond the upload limit of each agent, by id; a missing entry or 0 means no
 *     limit
 * @param slots the number of slots of each agent
 * @param agentJvm the options of the agents' JVMs. An empty list selects options that favour a
 *     quick start. In each option, {@code {agent}} is replaced by the agent's id.
 * @param tls whether the processes use TLS
 * @param access whether agents must authenticate with a secret, and users with a token
 * @param keep whether the cluster's directory is kept at the end
 */
public record ClusterPlan(
    String name,
    List<String> coordinators,
    List<String> agents,
    Map<String, String> pools,
    Store store,
    String storeAt,
    Map<String, Long> uploadBytesPerSecond,
    int slots,
    List<String> agentJvm,
    boolean tls,
    boolean access,
    boolean keep) {

  private static final int AGENT_HEAP_MIB = 384;

  /** The kinds of blob store that a local cluster can create. */
  public enum Store {
    /** An HDFS that is started for this cluster. */
    HDFS,
    /** A local directory. */
    FILE;

    /** Returns whether the store's servers are on the class path. The slim archive lacks them. */
    boolean isInstalled() {
      String server = "/org/apache/hadoop/hdfs/server/namenode/NameNode.class";
      return this != HDFS || Store.class.getResource(server) != null;
    }

    /**
     * Checks that HDFS is installed, and can work in the temporary directory. Hadoop's DataNode
     * uses the URI of its directory as a format string. So it fails if the path contains a
     * character that a URI encodes with a percent sign, such as a space.
     */
    void checkUsable() {
      if (!isInstalled()) {
        throw new CliException(
            ExitCode.USAGE,
            "the slim archive has no embedded HDFS; use --store file, or the full archive");
      }
      if (this == HDFS && !LoopbackAddress.isIpv4()) {
        throw new CliException(
            ExitCode.USAGE, "HDFS needs IPv4, which this machine lacks; use --store file");
      }
      Path temporary = Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
      if (this == HDFS && temporary.toUri().getRawPath().contains("%")) {
        throw new CliException(
            ExitCode.USAGE,
            "HDFS cannot work in the temporary directory '"
                + temporary
                + "' because of a character in its name; set TMPDIR, or use --store file");
      }
    }
  }

  /** Copies the collections. */
  public ClusterPlan {
    coordinators = List.copyOf(coordinators);
    agents = List.copyOf(agents);
    pools = Map.copyOf(pools);
    uploadBytesPerSecond = Map.copyOf(uploadBytesPerSecond);
    agentJvm = List.copyOf(agentJvm);
  }

  /** Returns a plan with three coordinators, and two agents with eight slots each. */
  public static ClusterPlan small(String name, Store store, boolean keep) {
    return new ClusterPlan(
        name,
        List.of("c1", "c2", "c3"),
        List.of("a1", "a2"),
        Map.of(),
        store,
        "",
        Map.of(),
        8,
        List.of(),
        false,
        false,
        keep);
  }

  /** Returns a copy with these upload limits. */
  public ClusterPlan withUploadLimits(Map<String, Long> bytesPerSecond) {
    return with(agents, storeAt, bytesPerSecond, slots, agentJvm);
  }

  /** Returns a copy with these coordinators. */
  public ClusterPlan withCoordinators(List<String> ids) {
    return new ClusterPlan(
        name,
        ids,
        agents,
        pools,
        store,
        storeAt,
        uploadBytesPerSecond,
        slots,
        agentJvm,
        tls,
        access,
        keep);
  }

  /** Returns a copy with these agents, slots and JVM options. */
  public ClusterPlan withAgents(List<String> ids, int slotsEach, List<String> jvm) {
    return with(ids, storeAt, uploadBytesPerSecond, slotsEach, jvm);
  }

  /** Returns a copy in which these agents form a pool. Those that the plan lacks are added. */
  public ClusterPlan withPool(String pool, List<String> ids) {
    List<String> all = Stream.concat(agents.stream(), ids.stream()).distinct().toList();
    Map<String, String> named = new HashMap<>(pools);
    ids.forEach(id -> named.put(id, pool));
    return new ClusterPlan(
        name,
        coordinators,
        all,
        named,
        store,
        storeAt,
        uploadBytesPerSecond,
        slots,
        agentJvm,
        tls,
        access,
        keep);
  }

  /** Returns a copy whose agents have one more JVM option. */
  public ClusterPlan withAgentOption(String option) {
    List<String> jvm = new ArrayList<>(agentOptions());
    jvm.add(option);
    return withAgents(agents, slots, jvm);
  }

  /** Returns the options of the agents' JVMs, which are the default ones if none are given. */
  List<String> agentOptions() {
    return agentJvm.isEmpty() ? Jvm.quickStart(AGENT_HEAP_MIB) : agentJvm;
  }

  /** Returns a copy that uses an existing blob store. */
  public ClusterPlan withStoreAt(String uri) {
    return with(agents, uri, uploadBytesPerSecond, slots, agentJvm);
  }

  private ClusterPlan with(
      List<String> ids, String uri, Map<String, Long> limits, int slotsEach, List<String> jvm) {
    return new ClusterPlan(
        name, coordinators, ids, pools, store, uri, limits, slotsEach, jvm, tls, access, keep);
  }

  /** Returns a copy that uses TLS, with a certificate authority of its own. */
  public ClusterPlan withTls() {
    return guarded(true, access);
  }

  /**
   * Returns a copy of this plan in which clients must authenticate. The cluster gets its own
   * secrets, and one user for each role.
   */
  public ClusterPlan withAccess() {
    return guarded(tls, true);
  }

  private ClusterPlan guarded(boolean withTls, boolean withAccess) {
    return new ClusterPlan(
        name,
        coordinators,
        agents,
        pools,
        store,
        storeAt,
        uploadBytesPerSecond,
        slots,
        agentJvm,
        withTls,
        withAccess,
        keep);
  }
}
