/**
 * The command {@code cairn tls}, which creates a certificate authority in a directory and issues
 * certificates from it. It needs no cluster.
 *
 * <p>This package handles only the files. {@code io.cairn.process.tls} decides what a certificate
 * contains. Begin reading at {@link io.cairn.cli.tls.TlsCommand}.
 */
@NullMarked
package io.cairn.cli.tls;

import org.jspecify.annotations.NullMarked;
