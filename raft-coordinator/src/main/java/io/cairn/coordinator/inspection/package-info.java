/**
 * The taps and key look-ups that users have asked the leader for.
 *
 * <p>Agents do the work: they sample the records and read the checkpoints. This package only
 * decides which agent is asked what, and holds the results until the user has fetched them. They
 * are the users' data, so they stay in the leader's memory and reach no log. The package reads the
 * replicated state, and must not depend on sockets or HTTP.
 *
 * <p>Begin with {@link io.cairn.coordinator.inspection.Taps} or {@link
 * io.cairn.coordinator.inspection.KeyLookups}.
 */
@NullMarked
package io.cairn.coordinator.inspection;

import org.jspecify.annotations.NullMarked;
