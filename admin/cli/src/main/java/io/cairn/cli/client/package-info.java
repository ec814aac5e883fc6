/**
 * The options with which a command reaches a cluster, and the ways in which it waits and asks for
 * confirmation.
 *
 * <p>This package contains no command. Begin reading at {@link io.cairn.cli.client.AdminOptions}.
 */
@NullMarked
package io.cairn.cli.client;

import org.jspecify.annotations.NullMarked;
