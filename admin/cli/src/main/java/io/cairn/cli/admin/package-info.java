/**
 * The commands that administer jobs, agents and coordinators through a cluster's HTTP API.
 *
 * <p>This package knows the records of the API, but not how a coordinator produces them. Begin
 * reading at {@link io.cairn.cli.admin.JobCommand}.
 */
@NullMarked
package io.cairn.cli.admin;

import org.jspecify.annotations.NullMarked;
