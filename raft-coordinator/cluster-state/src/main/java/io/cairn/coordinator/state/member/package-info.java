/**
 * The coordinators of the cluster, as the log records them. Begin with {@link
 * io.cairn.coordinator.state.member.MemberDirectory}.
 */
@NullMarked
package io.cairn.coordinator.state.member;

import org.jspecify.annotations.NullMarked;
