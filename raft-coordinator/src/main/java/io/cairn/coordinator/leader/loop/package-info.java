/**
 * The leader's thread. In each turn it builds a view, lets the duties plan, and starts their
 * actions. It holds no rules of its own. Begin with {@link
 * io.cairn.coordinator.leader.loop.LeaderLoop}.
 */
@NullMarked
package io.cairn.coordinator.leader.loop;

import org.jspecify.annotations.NullMarked;
