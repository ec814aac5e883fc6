/**
 * A source that reads records from files, and a sink that writes records to files exactly once.
 *
 * <p>Files are named by URI ({@code file:///…}, {@code hdfs://…}) and opened with the agent's
 * settings. This package knows nothing about the runtime's tasks or the coordinators. Begin reading
 * at {@link io.cairn.api.files.FileSource} and {@link io.cairn.api.files.TransactionalFileSink}.
 */
@NullMarked
package io.cairn.api.files;

import org.jspecify.annotations.NullMarked;
