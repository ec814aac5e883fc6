/**
 * The options with which a command reaches a cluster, and the commands that make only a few calls
 * to its HTTP API.
 *
 * <p>This package knows the records of the API, but not how a coordinator produces them. Begin
 * reading at {@link io.cairn.cli.admin.AdminOptions}.
 */
@NullMarked
package io.cairn.cli.admin;

import org.jspecify.annotations.NullMarked;
