package io.cairn.coordinator.replication;

import io.cairn.process.HostPort;

/**
 * The id and addresses of one coordinator of the cluster.
 *
 * @param id the coordinator's configured id
 * @param raft the address at which the other coordinators reach it
 * @param session the address at which agents reach it
 * @param admin the address of its HTTP API
 */
public record ClusterMember(String id, HostPort raft, HostPort session, HostPort admin) {}
