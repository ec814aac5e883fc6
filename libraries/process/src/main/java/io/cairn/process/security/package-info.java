/**
 * Authentication and authorization: roles, bearer tokens and the file with their hashes, secrets
 * that processes share, and roles for client certificates. This package receives credentials as
 * plain values and must not know HTTP or sockets.
 *
 * <p>No class here puts a secret into a log line or an exception. Begin reading at {@link
 * io.cairn.process.security.SecuritySettings} and {@link io.cairn.process.security.Authentication}.
 */
@NullMarked
package io.cairn.process.security;

import org.jspecify.annotations.NullMarked;
