package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import picocli.CommandLine.Option;

/** The options that give the three addresses of a new coordinator. */
final class NewMember {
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

  ObjectNode body(String id) {
    return request().put("id", id).put("raft", raft).put("session", session).put("admin", admin);
  }

  static ObjectNode request() {
    return RequestBodies.byPerson();
  }
}
