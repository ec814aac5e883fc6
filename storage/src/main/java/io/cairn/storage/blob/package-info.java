/**
 * The implementations of blob stores. The interfaces that jobs use are in the module {@code
 * job-api}, in a package of the same name. The two modules share this package name, because jobs
 * built for earlier releases import classes of both modules from it.
 *
 * <p>This is the only package of Cairn that depends on Hadoop. It must not know what the blobs
 * contain. Begin reading at {@link io.cairn.storage.blob.BlobStores}.
 *
 * <p>This file has no annotation. With an annotation it would compile to a {@code package-info}
 * class, which would then be in the jars of both modules.
 */
package io.cairn.storage.blob;
