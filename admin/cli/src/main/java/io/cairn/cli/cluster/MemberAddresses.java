package io.cairn.cli.cluster;

import io.cairn.admin.NewMember;
import picocli.CommandLine.Option;

/** The options that give the three addresses of a new coordinator. */
final class MemberAddresses {
  @Option(
      names = "--raft",
      required = true,
      paramLabel = "HOST:PORT",
      description = "The new coordinator's address for the other coordinators.")
  private String raft = "";

  @Option(
      names = "--session",
      required = true,
      paramLabel = "HOST:PORT",
      description = "The new coordinator's address for agents.")
  private String session = "";

  @Option(
      names = "--admin",
      required = true,
      paramLabel = "HOST:PORT",
      description = "The new coordinator's address for the admin API.")
  private String admin = "";

  NewMember of(String id) {
    return new NewMember(id, raft, session, admin);
  }
}
