package io.cairn.coordinator.app;

import io.cairn.coordinator.http.PathPrefix;
import io.cairn.coordinator.replication.ClusterMember;
import io.cairn.coordinator.replication.EntryKey;
import io.cairn.coordinator.replication.Membership;
import io.cairn.coordinator.replication.ReplicationSettings;
import io.cairn.process.HostPort;
import io.cairn.process.Patience;
import io.cairn.process.config.ConfigException;
import io.cairn.process.config.ConfigFile;
import io.cairn.process.config.ConfigSection;
import io.cairn.process.logging.LogFormat;
import io.cairn.process.security.Exposure;
import io.cairn.process.security.SecuritySettings;
import io.cairn.process.tls.PeerName;
import io.cairn.process.tls.TlsSettings;
import io.cairn.protocol.FormatLevel;
import io.cairn.storage.blob.BlobStores;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The validated content of a coordinator's configuration file.
 *
 * @param dataDir the data directory, which no other process may use
 * @param bind where this process listens
 * @param pathPrefix the prefix below which the admin port serves its paths too; empty for none
 * @param replication the addresses and timings of the Raft group. The directory for the Raft data
 *     is inside {@code dataDir}
 * @param agentLease the normal time for which an agent must be silent before it is declared lost
 * @param shortestAgentLease the minimum to which {@code agentLease} shrinks while the leadership is
 *     stable and messages arrive on time
 * @param longestAgentLease the maximum to which {@code agentLease} is extended when messages arrive
 *     late
 * @param selfHealing whether this coordinator, as the leader, acts on the sickness of a member
 * @param formatLevel the highest version of the replicated data's format that this coordinator lets
 *     the cluster use
 * @param refuseEntries the entries of the Raft log whose events may be refused if their rules throw
 * @param orphanSweep the pause between two searches of the blob store for files that no checkpoint
 *     needs
 * @param security the settings for authentication and authorization
 * @param logFormat the format of the lines on standard error
 * @param tls the TLS settings for all ports and connections; empty without TLS
 * @param authority if present, this coordinator issues certificates
 * @param faults creates errors that name the file and line. It is used for configuration problems
 *     that show only during start-up
 */
public record CoordinatorConfig(
    Path dataDir,
    Bind bind,
    String pathPrefix,
    ReplicationSettings replication,
    URI blobStore,
    Map<String, String> hadoop,
    Duration agentLease,
    Duration shortestAgentLease,
    Duration longestAgentLease,
    boolean selfHealing,
    int formatLevel,
    Set<EntryKey> refuseEntries,
    Duration orphanSweep,
    SecuritySettings security,
    LogFormat logFormat,
    Optional<TlsSettings> tls,
    Optional<OwnAuthority> authority,
    Faults faults) {
  private static final Pattern ID = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");
  private static final Duration DEFAULT_LEASE = Duration.ofSeconds(3);
  private static final Duration LONGEST_LEASE = Duration.ofSeconds(30);

  /** An agent needs 600 ms to notice a broken session, and must have time to open a new one. */
  private static final Duration SHORTEST_LEASE = Duration.ofMillis(1_200);

  private static final Duration MAX_TIMEOUT = Duration.ofMinutes(1);
  private static final int DEFAULT_SWEEP_SECONDS = 600;
  private static final int MAX_SWEEP_SECONDS = 86_400;
  private static final int MAX_SNAPSHOT_SECONDS = 86_400;

  /**
   * The addresses that this process binds. They are its advertised addresses, unless the section
   * {@code bind} overrides them.
   */
  record Bind(HostPort raft, HostPort session, HostPort admin) {}

  /** Creates errors that name the place in the configuration file. */
  record Faults(ConfigSection top, ConfigSection self, Optional<ConfigSection> bind) {
    /** Returns an error about a top-level key. */
    ConfigException top(String key, String what) {
      return top.invalid(key, what);
    }

    /** Returns an error about all addresses that this process binds. */
    ConfigException listening(String what) {
      return bind.isPresent() ? top.invalid("bind", what) : top.invalid("members", what);
    }

    /** Returns an error about one bound address: raft, session or admin. */
    ConfigException address(String key, String what) {
      return bind.filter(section -> section.has(key)).orElse(self).invalid(key, what);
    }
  }

  /** Returns the member that this process is. */
  public ClusterMember self() {
    return replication.membership().self();
  }

  /**
   * Reads and validates the file.
   *
   * @throws ConfigException if the file is invalid; the message names the file, line and key
   */
  public static CoordinatorConfig read(Path file) {
    ConfigSection top = ConfigFile.read(file);
    String id = id(top);
    List<ClusterMember> members = new ArrayList<>();
    ConfigSection self = top;
    for (ConfigSection section : top.sections("members")) {
      ClusterMember member = member(section);
      self = member.id().equals(id) ? section : self;
      members.add(member);
    }
    Path dataDir = dataDir(top);
    Optional<ConfigSection> bind = top.sectionIfPresent("bind");
    Duration lease =
        top.millis("agentLeaseMillis", Duration.ofMillis(100), MAX_TIMEOUT, DEFAULT_LEASE);
    CoordinatorConfig config =
        new CoordinatorConfig(
            dataDir,
            bind(bind, self),
            pathPrefix(top),
            replication(top, membership(top, id, members), dataDir.resolve("raft")),
            blobStore(top),
            hadoop(top, dataDir),
            lease,
            shortestLease(top, lease),
            top.has("agentLeaseMillis") ? lease : LONGEST_LEASE,
            top.bool("selfHealing", true),
            top.integer(
                "formatLevel", FormatLevel.OLDEST_AT_WORK, FormatLevel.NEWEST, FormatLevel.NEWEST),
            refuseEntries(top),
            Duration.ofSeconds(
                top.integer("orphanSweepSeconds", 1, MAX_SWEEP_SECONDS, DEFAULT_SWEEP_SECONDS)),
            SecuritySettings.read(top, SecuritySettings.Kind.COORDINATOR),
            LogFormat.read(top),
            tls(top, id, members),
            OwnAuthority.read(top),
            new Faults(top, self, bind));
    top.rejectUnknownKeys();
    return config;
  }

  private static String pathPrefix(ConfigSection top) {
    String key = "pathPrefix";
    try {
      return top.has(key) ? PathPrefix.parse(top.text(key)) : "";
    } catch (IllegalArgumentException e) {
      throw top.invalid(key, String.valueOf(e.getMessage()));
    }
  }

  private static Set<EntryKey> refuseEntries(ConfigSection top) {
    String key = "refuseEntries";
    List<String> texts = top.has(key) ? top.texts(key) : List.of();
    try {
      return Set.copyOf(texts.stream().map(EntryKey::parse).toList());
    } catch (IllegalArgumentException e) {
      throw top.invalid(key, String.valueOf(e.getMessage()));
    }
  }

  private static Duration shortestLease(ConfigSection top, Duration lease) {
    String key = "shortestAgentLeaseMillis";
    if (!top.has(key)) {
      return lease;
    }
    if (top.has("agentLeaseMillis")) {
      throw top.invalid(
          key,
          "cannot be combined with agentLeaseMillis, which fixes the lease; remove one of them");
    }
    return top.millis(key, SHORTEST_LEASE, DEFAULT_LEASE, DEFAULT_LEASE);
  }

  /**
   * Reads the TLS settings. The certificate must name every host under which the others reach this
   * process.
   */
  private static Optional<TlsSettings> tls(
      ConfigSection top, String id, List<ClusterMember> members) {
    TlsSettings.requireVerifiable(top, "members", hosts(members.stream()));
    List<String> own = hosts(members.stream().filter(member -> member.id().equals(id)));
    return TlsSettings.read(top, new PeerName(PeerName.COORDINATOR, id), own);
  }

  private static List<String> hosts(Stream<ClusterMember> members) {
    return members
        .flatMap(member -> Stream.of(member.raft(), member.session(), member.admin()))
        .map(HostPort::host)
        .distinct()
        .toList();
  }

  /**
   * Checks that this process binds only loopback addresses if TLS or authentication is missing. The
   * configuration file can explicitly waive this check.
   *
   * @throws ConfigException if an address is unsafe; the message gives the remedy
   */
  void requireSafeAddresses() {
    List<String> missing = new ArrayList<>();
    if (!security.asksPeople()) {
      missing.add("security.tokens");
    }
    if (tls.isEmpty() && !security.asksAgents()) {
      missing.add("security.agentSecret");
    }
    Exposure.refusal(
            List.of(bind.raft(), bind.session(), bind.admin()),
            tls.isPresent(),
            missing,
            security.allowInsecure())
        .ifPresent(
            why -> {
              throw faults.listening(why);
            });
  }

  private static Membership membership(ConfigSection top, String id, List<ClusterMember> members) {
    try {
      return new Membership(id, members);
    } catch (IllegalArgumentException e) {
      throw top.invalid("members", String.valueOf(e.getMessage()));
    }
  }

  private static ReplicationSettings replication(
      ConfigSection top, Membership membership, Path directory) {
    boolean bootstrap = top.bool("bootstrap", false);
    Duration election = ReplicationSettings.DEFAULT_ELECTION_TIMEOUT;
    Duration longest = Patience.LONGEST;
    Duration delay = ReplicationSettings.DEFAULT_MAX_ELECTION_DELAY;
    Duration snapshot = ReplicationSettings.DEFAULT_SNAPSHOT_INTERVAL;
    if (top.has("raft")) {
      ConfigSection raft = top.section("raft");
      election = raft.millis("electionTimeoutMillis", Duration.ofMillis(50), MAX_TIMEOUT, election);
      longest = raft.has("electionTimeoutMillis") ? election : longest;
      delay = raft.millis("maxElectionDelayMillis", Duration.ofMillis(1), MAX_TIMEOUT, delay);
      snapshot =
          Duration.ofSeconds(
              raft.integer(
                  "snapshotIntervalSeconds", 2, MAX_SNAPSHOT_SECONDS, (int) snapshot.toSeconds()));
    }
    return new ReplicationSettings(
        membership, directory, bootstrap, election, longest, delay, snapshot);
  }

  private static Bind bind(Optional<ConfigSection> bind, ConfigSection self) {
    return new Bind(
        bound(bind, self, "raft"), bound(bind, self, "session"), bound(bind, self, "admin"));
  }

  private static HostPort bound(Optional<ConfigSection> bind, ConfigSection self, String key) {
    return address(bind.filter(section -> section.has(key)).orElse(self), key);
  }

  private static ClusterMember member(ConfigSection section) {
    return new ClusterMember(
        id(section),
        advertised(section, "raft"),
        advertised(section, "session"),
        advertised(section, "admin"));
  }

  private static HostPort advertised(ConfigSection section, String key) {
    HostPort address = address(section, key);
    if (address.host().equals("0.0.0.0") || address.host().equals("::")) {
      throw section.invalid(
          key,
          "nobody can connect to "
              + address.host()
              + "; put the address at which others reach this machine here, and move "
              + "the wildcard address to bind."
              + key);
    }
    return address;
  }

  private static HostPort address(ConfigSection section, String key) {
    HostPort address = section.hostPort(key);
    if (address.port() == 0) {
      throw section.invalid(
          key,
          "'"
              + address
              + "' needs a fixed port, 1 to 65535, so that the other members can connect to it");
    }
    return address;
  }

  private static String id(ConfigSection section) {
    String id = section.text("id");
    if (!ID.matcher(id).matches()) {
      throw section.invalid(
          "id",
          "'" + id + "' should be 1 to 32 characters (a-z, 0-9 or -), and must not begin with -");
    }
    return id;
  }

  private static Path dataDir(ConfigSection top) {
    return top.path("dataDir").toAbsolutePath().normalize();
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
