/**
 * The HTTP server for people, scripts and the CLI. It serves JSON under {@code /api/v1}, the
 * metrics and the dashboard.
 *
 * <p>This package starts the server and maps each route to the code that answers it. Queries are
 * answered in {@link io.cairn.coordinator.admin.views}, commands in {@link
 * io.cairn.coordinator.admin.commands}, and health checks in {@link io.cairn.coordinator.alarm}.
 * None of them may use jraft or the agents' sessions.
 *
 * <p>Reads are linearizable unless the request says {@code ?consistency=stale}. A command carries a
 * {@code requestId}, with which it can safely be repeated. Every request is bounded in time and
 * size.
 *
 * <p>Begin with {@link io.cairn.coordinator.admin.Routes}, which lists all routes.
 */
@NullMarked
package io.cairn.coordinator.admin;

import org.jspecify.annotations.NullMarked;
