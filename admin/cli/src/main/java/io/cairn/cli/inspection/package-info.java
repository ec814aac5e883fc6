/**
 * The commands that show a job without changing it: its state, logs, records and profile.
 *
 * <p>This package knows the records of the HTTP API, but not how a coordinator produces them. Begin
 * reading at {@link io.cairn.cli.inspection.JobShowCommand}.
 */
@NullMarked
package io.cairn.cli.inspection;

import org.jspecify.annotations.NullMarked;
