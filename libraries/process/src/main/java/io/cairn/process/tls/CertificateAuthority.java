package io.cairn.process.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A minimal certificate authority (RFC 5280) for clusters that do not have one. It creates P-256
 * keys and signs with SHA-256, by ECDSA or, if it reads an authority with such a key, by RSA. It
 * keeps no list of issued certificates and cannot revoke them. It does not create intermediate
 * authorities. This class is thread-safe.
 */
public final class CertificateAuthority {
  // A serial number must be positive and at most 20 bytes long.
  private static final int SERIAL_BITS = 127;
  private static final int KEY_ID_BYTES = 20; // RFC 7093, section 2, method 1

  private final Issued self;

  private CertificateAuthority(Issued self) {
    this.self = self;
  }

  /** A certificate and its private key. */
  public record Issued(X509Certificate certificate, PrivateKey key) {
    /** Returns the certificate in PEM format. */
    public String certificatePem() {
      return Pem.of(certificate);
    }

    /** Returns the private key in PEM format. Anyone who has it can impersonate the subject. */
    public String keyPem() {
      return Pem.block(Pem.KEY, key.getEncoded());
    }
  }

  /** The validity period of a certificate. */
  public record Validity(Instant from, Instant until) {}

  /** Creates a new authority with a self-signed certificate. */
  public static CertificateAuthority create(String name, Validity validity) {
    KeyPair pair = newKey();
    X500Principal subject = new X500Principal("CN=" + name);
    List<Extension> extensions =
        List.of(
            extension(Extension.basicConstraints, true, new BasicConstraints(true)),
            extension(
                Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign)),
            extension(
                Extension.subjectKeyIdentifier,
                false,
                new SubjectKeyIdentifier(keyId(pair.getPublic()))));
    Body body = new Body(subject, pair.getPublic(), validity, extensions);
    return new CertificateAuthority(
        new Issued(body.signed(subject, pair.getPrivate()), pair.getPrivate()));
  }

  /**
   * Reads an existing authority from its files.
   *
   * @throws TlsFileException if the files do not contain an authority that this class can use
   */
  public static CertificateAuthority read(Path certificate, Path key) throws TlsFileException {
    Credentials own = Credentials.read(certificate, key, certificate);
    X509Certificate first = own.chain().get(0);
    PrivateKey secret = own.key();
    if (secret == null
        || first.getBasicConstraints() < 0
        || !List.of("EC", "RSA").contains(first.getPublicKey().getAlgorithm())) {
      throw new TlsFileException(
          "certificate",
          certificate
              + " is not a certificate authority of the kind that 'cairn tls init' creates");
    }
    return new CertificateAuthority(new Issued(first, secret));
  }

  /** Returns the authority's own certificate and key. */
  public Issued self() {
    return self;
  }

  /**
   * Issues a certificate with a new key.
   *
   * @param names the host names and IP addresses at which the certificate's owner is reached. If
   *     the list is empty, the certificate is valid only for a client.
   * @throws IllegalArgumentException if the peer's identity or one of the names is not allowed in a
   *     certificate
   */
  public Issued issue(PeerName peer, List<String> names, Validity validity) {
    KeyPair pair = newKey();
    return new Issued(certify(peer, pair.getPublic(), names, validity), pair.getPrivate());
  }

  /** Works like {@link #issue}, for a key that its owner has created. */
  public X509Certificate certify(
      PeerName peer, PublicKey key, List<String> names, Validity validity) {
    X500Principal subject = new X500Principal(peer.subject());
    List<Extension> extensions = new ArrayList<>();
    extensions.add(extension(Extension.basicConstraints, true, new BasicConstraints(false)));
    extensions.add(extension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature)));
    ExtendedKeyUsage usage =
        names.isEmpty()
            ? new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth)
            : new ExtendedKeyUsage(
                new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth});
    extensions.add(extension(Extension.extendedKeyUsage, false, usage));
    if (!names.isEmpty()) {
      GeneralName[] hosts = names.stream().map(HostName::encoded).toArray(GeneralName[]::new);
      extensions.add(extension(Extension.subjectAlternativeName, false, new GeneralNames(hosts)));
    }
    // Other programs derive the id of a key in other ways, so the authority's own claim counts.
    byte[] claimed = self.certificate().getExtensionValue(Extension.subjectKeyIdentifier.getId());
    byte[] issuerKey =
        claimed == null
            ? keyId(self.certificate().getPublicKey())
            : SubjectKeyIdentifier.getInstance(ASN1OctetString.getInstance(claimed).getOctets())
                .getKeyIdentifier();
    extensions.add(
        extension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId(key))));
    extensions.add(
        extension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(issuerKey)));
    Body body = new Body(subject, key, validity, extensions);
    return body.signed(self.certificate().getSubjectX500Principal(), self.key());
  }

  private record Body(
      X500Principal subject, PublicKey key, Validity validity, List<Extension> extensions) {
    X509Certificate signed(X500Principal issuer, PrivateKey signer) {
      String algorithm = signer.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
      var builder =
          new JcaX509v3CertificateBuilder(
              issuer,
              new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(0),
              Date.from(validity.from()),
              Date.from(validity.until()),
              subject,
              key);
      try {
        for (Extension extension : extensions) {
          builder.addExtension(extension);
        }
        return Credentials.parse(
            builder.build(new JcaContentSignerBuilder(algorithm).build(signer)).getEncoded());
      } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
        throw new IllegalStateException("this JDK cannot sign with " + algorithm, e);
      }
    }
  }

  private static Extension extension(
      ASN1ObjectIdentifier id, boolean critical, ASN1Encodable value) {
    try {
      return Extension.create(id, critical, value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static KeyPair newKey() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK has no curve P-256", e);
    }
  }

  private static byte[] keyId(PublicKey key) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
      return Arrays.copyOf(hash, KEY_ID_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
