package io.cairn.localcluster;

import io.cairn.admin.AdminClient;
import io.cairn.cli.client.AdminClients;
import io.cairn.process.HostPort;
import io.cairn.process.security.Role;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The security settings of a local cluster.
 *
 * @param tls the cluster's certificate authority, or empty if the cluster does not use TLS
 * @param access the cluster's tokens and secrets, or empty if the cluster does not authenticate its
 *     clients
 */
record ClusterSecurity(Optional<ClusterTls> tls, Optional<ClusterAccess> access) {
  static final ClusterSecurity NONE = new ClusterSecurity(Optional.empty(), Optional.empty());

  /** Creates the settings that the plan asks for, and writes their files into the directory. */
  static ClusterSecurity create(ClusterPlan plan, Path directory) throws IOException {
    return new ClusterSecurity(
        plan.tls() ? Optional.of(ClusterTls.create(directory.resolve("tls"))) : Optional.empty(),
        plan.access()
            ? Optional.of(ClusterAccess.create(directory.resolve("access")))
            : Optional.empty());
  }

  /** Returns the {@code tls} and {@code security} sections of a process's configuration. */
  String sections(String kind, String id) throws IOException {
    String sections = tls.isPresent() ? tls.get().section(kind, id) : "";
    return access.isPresent() ? sections + access.get().section(kind) : sections;
  }

  /** Returns a client with the admin role. */
  AdminClient client(List<HostPort> addresses) {
    AdminClient anybody =
        tls.isPresent()
            ? AdminClients.of(addresses, tls.get().client())
            : AdminClients.of(addresses);
    return anybody.as(access.map(people -> people.token(Role.ADMIN)));
  }
}
