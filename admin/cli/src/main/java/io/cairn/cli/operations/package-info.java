/**
 * The subcommands of {@code cairn cluster}, which do planned work on a whole cluster. They generate
 * the files of a new cluster, perform a rolling restart, and make a backup.
 *
 * <p>This package knows the admin API and the blob store. It does not start coordinators or agents
 * itself. Begin reading at {@link io.cairn.cli.operations.ClusterCommand}.
 */
@NullMarked
package io.cairn.cli.operations;

import org.jspecify.annotations.NullMarked;
