/**
 * The commands that start a job or change what it runs, and that follow the change to its end.
 *
 * <p>This package knows the records of the HTTP API, but not how a coordinator produces them. Begin
 * reading at {@link io.cairn.cli.changes.JobApplication}.
 */
@NullMarked
package io.cairn.cli.changes;

import org.jspecify.annotations.NullMarked;
