/**
 * The coordinator process: its configuration, its wiring, its start and its shutdown.
 *
 * <p>This package knows all other packages, and the order in which their components start and stop.
 * It must not know how they work, and makes no decisions that belong to them.
 *
 * <p>Begin with {@link io.cairn.coordinator.app.CoordinatorMain}, then read {@link
 * io.cairn.coordinator.app.Coordinator}.
 */
@NullMarked
package io.cairn.coordinator.app;

import org.jspecify.annotations.NullMarked;
