/**
 * The implementations of blob stores, which are the file systems or object stores that hold
 * checkpoints. The interfaces that jobs use are in the module {@code job-api}, in a package of the
 * same name. Both modules keep this package name, because jobs that were built for earlier releases
 * import classes of both modules under that name.
 *
 * <p>This is the only package of Cairn that depends on Hadoop. It must not depend on what the
 * stored files contain. Begin reading at {@link io.cairn.storage.blob.BlobStores}.
 *
 * <p>This file deliberately has no annotation. With an annotation, it would compile to a {@code
 * package-info} class, and the jars of both modules would then contain a class of that name.
 */
package io.cairn.storage.blob;
