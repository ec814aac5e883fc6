package io.cairn.admin;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** A coordinator that is to join the cluster, with its three addresses as {@code host:port}. */
public record NewMember(String id, String raft, String session, String admin) {
  ObjectNode into(ObjectNode body) {
    return body.put("id", id).put("raft", raft).put("session", session).put("admin", admin);
  }
}
