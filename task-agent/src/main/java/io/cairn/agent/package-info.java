/**
 * Small classes that several packages of the agent share: descriptions of exceptions and threads,
 * the JSON of a job's graph, and the cleanup of directories and resources. The agent process itself
 * begins in {@code app}.
 */
@NullMarked
package io.cairn.agent;

import org.jspecify.annotations.NullMarked;
