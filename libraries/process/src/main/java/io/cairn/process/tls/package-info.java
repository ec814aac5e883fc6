/**
 * TLS between the processes of a cluster, and between the cluster and its users. This package knows
 * no ports and no network library.
 *
 * <p>Begin reading at {@link io.cairn.process.tls.Tls}, which creates the TLS contexts and reloads
 * them when the files change. {@link io.cairn.process.tls.TlsSettings} reads and checks those
 * files. {@link io.cairn.process.tls.PeerName} is the identity in a certificate, and {@link
 * io.cairn.process.tls.CertificateAuthority} issues certificates.
 */
@NullMarked
package io.cairn.process.tls;

import org.jspecify.annotations.NullMarked;
