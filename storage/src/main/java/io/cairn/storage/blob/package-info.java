/**
 * The implementations of blob stores. The interfaces that jobs use are in the module {@code
 * job-api}, in a package of the same name. The name is shared because released jobs import classes
 * from both.
 *
 * <p>This is the only package of Cairn that depends on Hadoop. It must not know what the blobs
 * contain. Begin reading at {@link io.cairn.storage.blob.BlobStores}. This file has no annotation,
 * because that would put the same {@code package-info} class into two jars.
 */
package io.cairn.storage.blob;
