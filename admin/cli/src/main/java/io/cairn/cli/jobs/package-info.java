/**
 * The command {@code cairn job}, and the commands that stop, restart, configure or save a job.
 *
 * <p>This package knows the records of the HTTP API, but not how a coordinator produces them. Begin
 * reading at {@link io.cairn.cli.jobs.JobCommand}.
 */
@NullMarked
package io.cairn.cli.jobs;

import org.jspecify.annotations.NullMarked;
