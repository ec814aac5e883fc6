/**
 * Provides TLS for the connections within a cluster and for the connections from its users. This
 * package does not open ports and does not depend on any network library.
 *
 * <p>Begin reading at {@link io.cairn.process.tls.Tls}, which creates the TLS contexts and reloads
 * them when the certificate files change. {@link io.cairn.process.tls.TlsSettings} reads and checks
 * those files. {@link io.cairn.process.tls.PeerName} is the identity in a certificate, and {@link
 * io.cairn.process.tls.CertificateAuthority} issues certificates.
 */
@NullMarked
package io.cairn.process.tls;

import org.jspecify.annotations.NullMarked;
