/**
 * Authentication and authorization. A caller is identified by a bearer token, a client certificate
 * or a secret that the processes share. The caller's role then decides what it may do. This package
 * receives credentials as plain values and must not depend on HTTP or sockets.
 *
 * <p>No class here puts a secret into a log line or an exception. Begin reading at {@link
 * io.cairn.process.security.SecuritySettings} and {@link io.cairn.process.security.Authentication}.
 */
@NullMarked
package io.cairn.process.security;

import org.jspecify.annotations.NullMarked;
