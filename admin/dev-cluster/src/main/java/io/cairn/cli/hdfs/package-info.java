/**
 * Runs Hadoop's NameNode and DataNode on this machine, either in one process or in separate
 * processes, and reads their files.
 *
 * <p>This is the only package of the CLI that uses Hadoop directly. Begin reading at {@link
 * io.cairn.cli.hdfs.EmbeddedHdfs}.
 */
@NullMarked
package io.cairn.cli.hdfs;

import org.jspecify.annotations.NullMarked;
