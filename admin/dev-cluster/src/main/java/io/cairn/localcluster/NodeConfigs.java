package io.cairn.localcluster;

import io.cairn.localcluster.Surroundings.Address;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Generates the YAML configuration of a local cluster's coordinators and agents. */
final class NodeConfigs {
  /** The settings of Hadoop's client. They assume a single DataNode. */
  static final Map<String, String> HADOOP = Map.of("dfs.replication", "1");

  /** A coordinator's id and addresses. */
  record Member(String id, Address raft, Address session, Address admin) {
    static Member of(String id, List<Address> addresses) {
      return new Member(id, addresses.get(0), addresses.get(1), addresses.get(2));
    }

    List<Address> addresses() {
      return List.of(raft, session, admin);
    }
  }

  private NodeConfigs() {}

  /**
   * Returns the configuration of a coordinator that will be added to a running cluster. The
   * configuration has {@code bootstrap: false}, so that the coordinator does not start a new
   * cluster of its own.
   */
  static String addedCoordinator(Member self, List<Member> all, Path dataDir, String store) {
    return coordinator(self, all, dataDir, store)
        .replaceFirst("(?m)^bootstrap: true$", "bootstrap: false");
  }

  static String coordinator(Member self, List<Member> members, Path dataDir, String store) {
    StringBuilder yaml = new StringBuilder();
    line(yaml, "id: " + self.id());
    line(yaml, "dataDir: " + quoted(dataDir.toString()));
    line(yaml, "bootstrap: true");
    line(yaml, "members:");
    for (Member m : members) {
      line(yaml, "  - id: " + m.id());
      line(yaml, "    raft: " + advertised(m.raft()));
      line(yaml, "    session: " + advertised(m.session()));
      line(yaml, "    admin: " + advertised(m.admin()));
    }
    if (self.addresses().stream().anyMatch(each -> !each.bind().equals(each.advertised()))) {
      line(yaml, "bind:");
      line(yaml, "  raft: " + quoted(self.raft().bind().toString()));
      line(yaml, "  session: " + quoted(self.session().bind().toString()));
      line(yaml, "  admin: " + quoted(self.admin().bind().toString()));
    }
    line(yaml, "blobStore: " + quoted(store));

    return yaml.toString();
  }

  /** An agent's id, address, upload limit and number of slots. */
  record Worker(String id, Address data, long uploadBytesPerSecond, int slots) {}

  static String agent(Worker self, List<Member> members, Path dataDir, String store) {
    StringBuilder yaml = new StringBuilder();
    line(yaml, "id: " + self.id());
    line(yaml, "dataDir: " + quoted(dataDir.toString()));
    line(yaml, "data:");
    line(yaml, "  bind: " + quoted(self.data().bind().toString()));
    if (!self.data().bind().equals(self.data().advertised())) {
      line(yaml, "  advertisedHost: " + quoted(self.data().advertised().host()));
    }
    line(yaml, "coordinators:");
    members.forEach(m -> line(yaml, "  - " + advertised(m.session())));
    line(yaml, "slots: " + self.slots());
    line(yaml, "blobStore: " + quoted(store));
    line(yaml, "uploadBytesPerSecond: " + self.uploadBytesPerSecond());

    return yaml.toString();
  }

  /** Returns the lines with which a process reaches its store. */
  static String hadoop(String store, Map<String, String> settings) {
    StringBuilder yaml = new StringBuilder();
    if (store.startsWith("hdfs:") || !settings.equals(HADOOP)) {
      line(yaml, "hadoop:");
      settings.forEach((key, value) -> line(yaml, "  " + key + ": " + quoted(value)));
    }
    return yaml.toString();
  }

  private static void line(StringBuilder yaml, String line) {
    yaml.append(line).append('\n');
  }

  private static String advertised(Address address) {
    return quoted(address.advertised().toString());
  }

  static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
