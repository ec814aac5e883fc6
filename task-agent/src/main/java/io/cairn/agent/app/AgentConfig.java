package io.cairn.agent.app;

import io.cairn.process.HostPort;
import io.cairn.process.LoopbackAddress;
import io.cairn.process.config.ConfigException;
import io.cairn.process.config.ConfigFile;
import io.cairn.process.config.ConfigSection;
import io.cairn.process.logging.LogFormat;
import io.cairn.process.security.Exposure;
import io.cairn.process.security.SecuritySettings;
import io.cairn.process.tls.PeerName;
import io.cairn.process.tls.TlsSettings;
import io.cairn.storage.blob.BlobStores;
import io.cairn.storage.state.value.StateMemory;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The validated content of an agent's configuration file.
 *
 * @param dataDir the data directory, which no other process may use
 * @param bind the address at which the data plane listens; port 0 means any free port
 * @param advertisedHost the host name under which other agents reach this agent
 * @param coordinators the addresses at which the coordinators accept sessions from agents, as
 *     {@code host:port}
 * @param slots how many operator chains may run on this agent
 * @param zone the name of the agent's failure domain, or empty if that is its host
 * @param pool the pool whose jobs the agent runs, or empty for the default pool
 * @param uploadBytesPerSecond the limit for all uploads together, or 0 for no limit
 * @param copyBytesPerSecond the limit for copying other agents' snapshots, or 0 for no limit
 * @param stateMemory the memory for the keyed state of all tasks together
 * @param stopTimeout the time between SIGTERM and the kill that the supervisor allows
 * @param pauseUnfencedSinks how long the agent may reach no coordinator before it pauses the sinks
 *     without fencing, or zero for no limit
 * @param metrics where the metrics and the probes are served
 * @param security the settings for authentication and authorization
 * @param logFormat the format of the lines on standard error
 * @param tls the TLS settings for all ports and connections; empty without TLS
 * @param join if present, the agent gets its certificate from a coordinator
 * @param faults creates the errors for invalid settings that are noticed only while the agent
 *     starts; each error names the file and the line
 */
public record AgentConfig(
    String id,
    Path dataDir,
    HostPort bind,
    String advertisedHost,
    List<String> coordinators,
    int slots,
    String zone,
    String pool,
    URI blobStore,
    long uploadBytesPerSecond,
    long copyBytesPerSecond,
    StateMemory stateMemory,
    Map<String, String> hadoop,
    Duration stopTimeout,
    Duration pauseUnfencedSinks,
    MetricsBind metrics,
    SecuritySettings security,
    LogFormat logFormat,
    Optional<TlsSettings> tls,
    Optional<JoinClient> join,
    Faults faults) {

  private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");

  /** The names of zones are those that Kubernetes allows as the value of a label. */
  private static final Pattern ZONE = Pattern.compile("([A-Za-z0-9][A-Za-z0-9._-]{0,62})?");

  private static final Pattern POOL = Pattern.compile("([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?)?");

  private static final int DEFAULT_SLOTS = 8;
  private static final int MAX_SLOTS = 1_024;

  /** This is also the timeout of the systemd unit and of the Helm chart. */
  private static final int DEFAULT_STOP_SECONDS = 60;

  private static final int MAX_STOP_SECONDS = 86_400;

  /**
   * Flink stops the tasks of such a process after 40 to 50 seconds: its heartbeat timeout is 50,
   * and the last heartbeat may be 10 seconds old. An election takes much less.
   */
  private static final int DEFAULT_PAUSE_SECONDS = 30;

  private static final int MAX_PAUSE_SECONDS = 86_400;

  private static final int DEFAULT_METRICS_PORT = 7501;

  /**
   * The address at which the metrics are served.
   *
   * @param inFile whether the configuration file sets the address. If so, the address must be free.
   *     If not, the agent uses any free port when the default port is taken
   */
  record MetricsBind(HostPort address, boolean inFile) {}

  /** Creates errors that name the place in the configuration file. */
  record Faults(ConfigSection top, ConfigSection data) {
    /** Returns an error about a top-level key. */
    ConfigException top(String key, String what) {
      return top.invalid(key, what);
    }

    /** Returns an error about the address of the data plane. */
    ConfigException bind(String what) {
      return data.invalid("bind", what);
    }
  }

  /**
   * Reads and validates the file.
   *
   * @throws ConfigException if the file is invalid; the message names the file, line and key
   */
  public static AgentConfig read(Path file) {
    ConfigSection top = ConfigFile.read(file);
    ConfigSection data = top.section("data");
    HostPort bind = data.hostPort("bind");
    String id = id(top);
    String host = advertisedHost(data, bind);
    TlsSettings.requireVerifiable(top, "data", List.of(host));
    List<String> coordinators = coordinators(top);
    TlsSettings.requireVerifiable(
        top,
        "coordinators",
        coordinators.stream().map(HostPort::parse).map(HostPort::host).toList());
    AgentConfig config =
        new AgentConfig(
            id,
            dataDir(top),
            bind,
            host,
            coordinators,
            top.integer("slots", 1, MAX_SLOTS, DEFAULT_SLOTS),
            zone(top),
            pool(top),
            blobStore(top),
            top.number("uploadBytesPerSecond", 0, Long.MAX_VALUE, 0),
            top.number("copyBytesPerSecond", 0, Long.MAX_VALUE, 0),
            stateMemory(top),
            hadoop(top, dataDir(top)),
            Duration.ofSeconds(
                top.integer("stopTimeoutSeconds", 0, MAX_STOP_SECONDS, DEFAULT_STOP_SECONDS)),
            Duration.ofSeconds(
                top.integer(
                    "pauseUnfencedSinksSeconds", 0, MAX_PAUSE_SECONDS, DEFAULT_PAUSE_SECONDS)),
            metrics(top),
            SecuritySettings.read(top, SecuritySettings.Kind.AGENT),
            LogFormat.read(top),
            TlsSettings.read(top, new PeerName(PeerName.AGENT, id), List.of(host)),
            JoinClient.read(top),
            new Faults(top, data));
    top.rejectUnknownKeys();
    return config;
  }

  /**
   * Checks that every non-loopback address on which the agent listens is protected by TLS and
   * authentication. The configuration file may explicitly waive this requirement.
   *
   * @throws ConfigException if an address is unsafe; the message says how to fix it
   */
  void requireSafeAddresses() {
    refuse(
            List.of(bind),
            tls.isPresent() || security.asksAgents() ? List.of() : List.of("security.agentSecret"))
        .ifPresent(
            why -> {
              throw faults.bind(why);
            });
    boolean asked = security.asksPeople() || security.openMetrics();
    refuse(List.of(metrics.address()), asked ? List.of() : List.of("security.tokens"))
        .ifPresent(
            why -> {
              throw faults.top("metrics", why);
            });
  }

  private Optional<String> refuse(List<HostPort> addresses, List<String> missing) {
    return Exposure.refusal(addresses, tls.isPresent(), missing, security.allowInsecure());
  }

  private static MetricsBind metrics(ConfigSection top) {
    return top.sectionIfPresent("metrics")
        .map(section -> new MetricsBind(section.hostPort("bind"), true))
        .orElseGet(
            () ->
                new MetricsBind(new HostPort(LoopbackAddress.host(), DEFAULT_METRICS_PORT), false));
  }

  private static StateMemory stateMemory(ConfigSection top) {
    Optional<ConfigSection> state = top.sectionIfPresent("state");
    if (state.isEmpty()) {
      return StateMemory.ofDefaultSizes();
    }
    return new StateMemory(
        state
            .get()
            .number(
                "memoryBytes", StateMemory.MIN_BYTES, Long.MAX_VALUE, StateMemory.DEFAULT_BYTES),
        state
            .get()
            .integer(
                "writeBufferPercent",
                StateMemory.MIN_WRITE_BUFFER_PERCENT,
                StateMemory.MAX_WRITE_BUFFER_PERCENT,
                StateMemory.DEFAULT_WRITE_BUFFER_PERCENT),
        StateMemory.shareOfHeap(
            state
                .get()
                .integer(
                    "objectHeapPercent",
                    0,
                    StateMemory.MAX_OBJECT_PERCENT,
                    StateMemory.DEFAULT_OBJECT_PERCENT)));
  }

  private static String id(ConfigSection top) {
    String id = top.text("id");
    if (!ID.matcher(id).matches()) {
      throw top.invalid(
          "id",
          "'" + id + "' should be 1 to 32 characters from a-z 0-9 -," + " not beginning with -");
    }
    return id;
  }

  private static String pool(ConfigSection top) {
    String pool = top.text("pool", "");
    if (!POOL.matcher(pool).matches()) {
      throw top.invalid(
          "pool", "'" + pool + "' should be up to 63 lower-case letters, digits and inner dashes");
    }
    return pool;
  }

  private static String zone(ConfigSection top) {
    String zone = top.text("zone", "");
    if (!ZONE.matcher(zone).matches()) {
      throw top.invalid(
          "zone",
          "'" + zone + "' should be up to 63 letters, digits and . _ -, such as eu-west-1a");
    }
    return zone;
  }

  private static Path dataDir(ConfigSection top) {
    return top.path("dataDir").toAbsolutePath().normalize();
  }

  private static String advertisedHost(ConfigSection data, HostPort bind) {
    String host = data.text("advertisedHost", bind.host());
    if (host.equals("0.0.0.0") || host.equals("::")) {
      throw data.invalid(
          "bind", "other agents cannot connect to " + host + "; set data.advertisedHost too");
    }
    return host;
  }

  private static List<String> coordinators(ConfigSection top) {
    List<String> addresses = top.texts("coordinators");
    for (String address : addresses) {
      try {
        var unused = HostPort.parse(address);
      } catch (IllegalArgumentException e) {
        throw top.invalid("coordinators", e.getMessage() + " (for example \"127.0.0.1:7201\")");
      }
    }
    return addresses;
  }

  private static Map<String, String> hadoop(ConfigSection top, Path dataDir) {
    return BlobStores.settings(
        top.textMap("hadoop"),
        key -> top.has(key) ? top.text(key) : "",
        key -> top.has(key) ? top.path(key).toString() : "",
        dataDir);
  }

  private static URI blobStore(ConfigSection top) {
    try {
      return BlobStores.root(top.text("blobStore"));
    } catch (IllegalArgumentException e) {
      throw top.invalid("blobStore", String.valueOf(e.getMessage()));
    }
  }
}
