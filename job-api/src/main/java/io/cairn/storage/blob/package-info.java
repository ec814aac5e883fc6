/**
 * The interface through which jobs use a blob store. Its files are written once, renamed without
 * replacing others, listed and deleted. The implementations are in the module {@code storage}. Both
 * modules use this package name, because jobs have imported it since the first release. Begin
 * reading at {@link io.cairn.storage.blob.BlobStore}.
 */
@NullMarked
package io.cairn.storage.blob;

import org.jspecify.annotations.NullMarked;
