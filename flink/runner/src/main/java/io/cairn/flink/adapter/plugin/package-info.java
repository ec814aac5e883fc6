/**
 * Gives a Flink job the file systems and metric reporters of Flink's directory {@code plugins}.
 *
 * <p>Each plugin needs a class loader of its own, because plugins bring conflicting versions of
 * Hadoop and other libraries. But a job has one flat class path. So {@code cairn flink} repacks
 * each plugin into a library whose entries are below {@code META-INF/cairn/plugins/NAME/}, where
 * the job's loader does not look for classes. Begin reading at {@link
 * io.cairn.flink.adapter.plugin.FileSystems}.
 */
@NullMarked
package io.cairn.flink.adapter.plugin;

import org.jspecify.annotations.NullMarked;
