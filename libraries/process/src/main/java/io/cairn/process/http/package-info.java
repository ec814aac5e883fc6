/**
 * Converts network addresses into URIs that the JDK's HTTP client accepts.
 *
 * <p>This package must not know what the requests are about. Begin reading at {@link
 * io.cairn.process.http.HttpAddress}.
 */
@NullMarked
package io.cairn.process.http;

import org.jspecify.annotations.NullMarked;
