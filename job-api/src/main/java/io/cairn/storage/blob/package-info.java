/**
 * The interface through which jobs use a blob store. Its files are written once, renamed without
 * replacing others, listed and deleted. The implementations are in the module {@code storage}. They
 * are in a package of the same name, because jobs have used that name since the first release.
 * Begin reading at {@link io.cairn.storage.blob.BlobStore}.
 */
@NullMarked
package io.cairn.storage.blob;

import org.jspecify.annotations.NullMarked;
