package io.cairn.cli.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import picocli.CommandLine.Option;

/** The options that give the three addresses of a new coordinator. */
final class NewMember {
  @Option(
      names = "--raft",
      required = true,
      paramLabel = "HOST:PORT",
      description = "Where the other coordinators reach it.")
  private String raft = "";

  @Option(
      names = "--session",
      required = true,
      paramLabel = "HOST:PORT",
      description = "Where agents reach it.")
  private String session = "";

  @Option(
      names = "--admin",
      required = true,
      paramLabel = "HOST:PORT",
      description = "Where this command reaches it.")
  private String admin = "";

  ObjectNode body(String id) {
    return request().put("id", id).put("raft", raft).put("session", session).put("admin", admin);
  }

  static ObjectNode request() {
    return RequestBodies.byPerson();
  }
}
