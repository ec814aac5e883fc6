/**
 * The subcommands of {@code cairn cluster}, for planned work on a whole cluster: generating its
 * files, a rolling restart, and a backup.
 *
 * <p>This package knows the admin API and the blob store. It does not start coordinators or agents
 * itself. Begin reading at {@link io.cairn.cli.operations.ClusterCommand}.
 */
@NullMarked
package io.cairn.cli.operations;

import org.jspecify.annotations.NullMarked;
