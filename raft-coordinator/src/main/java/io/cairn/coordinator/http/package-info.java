/**
 * The HTTP building blocks that all routes share: the port, authentication, the audit log,
 * requests, replies, limits, and errors in the format of RFC 9457.
 *
 * <p>This package must not know which routes exist or how they are answered.
 *
 * <p>Begin with {@link io.cairn.coordinator.http.Call} and {@link io.cairn.coordinator.http.Reply}.
 */
@NullMarked
package io.cairn.coordinator.http;

import org.jspecify.annotations.NullMarked;
