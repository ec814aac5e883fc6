/**
 * The coordinators of the cluster, as the log records them. Begin with {@link
 * io.cairn.coordinator.checkpoint.member.MemberDirectory}.
 */
@NullMarked
package io.cairn.coordinator.checkpoint.member;

import org.jspecify.annotations.NullMarked;
