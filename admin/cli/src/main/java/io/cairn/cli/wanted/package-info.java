/**
 * Reads which job a user wants from job files and options, and compares it with the job that a
 * cluster runs.
 *
 * <p>This package plans changes. The commands in {@code cli.changes} make them. Begin reading at
 * {@link io.cairn.cli.wanted.WantedJob}, and then {@link io.cairn.cli.wanted.JobPlanning}.
 */
@NullMarked
package io.cairn.cli.wanted;

import org.jspecify.annotations.NullMarked;
