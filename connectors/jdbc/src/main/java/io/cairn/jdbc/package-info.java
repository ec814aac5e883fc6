/**
 * Writes the output of a job to database tables through JDBC, exactly once. The job provides the
 * driver for its database.
 *
 * <p>Begin reading at {@link io.cairn.jdbc.Database}. {@code TableStore} writes the batches of an
 * {@link io.cairn.api.outbox.Outbox}. {@code Failures} decides which errors are retried, and {@code
 * RefusalSearch} finds the rows that a database refuses.
 *
 * <p>A driver's exception never leaves a sink, not even as a cause, because drivers quote passwords
 * and rows. This package is part of a job's jar. So it may use only what the agent shares with
 * jobs: the job API and the formats, but not the libraries of the formats.
 */
@NullMarked
package io.cairn.jdbc;

import org.jspecify.annotations.NullMarked;
