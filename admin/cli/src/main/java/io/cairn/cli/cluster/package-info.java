/**
 * The commands about the coordinators and the cluster as a whole: its members, leader, health,
 * events and store.
 *
 * <p>This package knows the records of the HTTP API, but not how a coordinator produces them. Begin
 * reading at {@link io.cairn.cli.cluster.MemberCommand}.
 */
@NullMarked
package io.cairn.cli.cluster;

import org.jspecify.annotations.NullMarked;
