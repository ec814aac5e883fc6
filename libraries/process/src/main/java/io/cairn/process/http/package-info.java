/**
 * Creates the JDK's HTTP clients for the cluster's own requests, and converts network addresses
 * into URIs that they accept.
 *
 * <p>This package must not know what the requests are about. Begin reading at {@link
 * io.cairn.process.http.HttpAddress}.
 */
@NullMarked
package io.cairn.process.http;

import org.jspecify.annotations.NullMarked;
