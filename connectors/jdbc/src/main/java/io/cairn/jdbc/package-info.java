/**
 * Tables of databases as a job's output, by JDBC. The job brings the driver of its database.
 *
 * <p>Begin reading at {@link io.cairn.jdbc.Database}. {@code TableStore} writes what an {@link
 * io.cairn.api.outbox.Outbox} hands it. {@code Failures} decides which errors are waited for, and
 * {@code RefusalSearch} finds the rows that a database refuses. No exception of a driver leaves a
 * sink, not even as a cause, because drivers quote passwords and rows. Of Cairn only the job API
 * may be used here: the agent shares nothing else with jobs.
 */
@NullMarked
package io.cairn.jdbc;

import org.jspecify.annotations.NullMarked;
