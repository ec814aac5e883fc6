package io.cairn.process.tls;

import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/**
 * A minimal certificate authority (RFC 5280) for clusters that do not have one. It creates P-256
 * keys and signs with SHA-256, by ECDSA or, if it reads an authority with such a key, by RSA. It
 * keeps no list of issued certificates and cannot revoke them. It does not create intermediate
 * authorities. This class is thread-safe.
 *
 * <p>The JDK has no public API for creating certificates, and both alternatives have drawbacks. The
 * BouncyCastle library would add 10.8 MB to the distribution, although only one command needs it.
 * The JDK's {@code keytool} would have to be started for each step, has no machine-readable errors,
 * and may be missing from a JRE. This class therefore encodes the few necessary fields itself. The
 * JDK does all parsing, and tests check that it reads these certificates as intended.
 */
public final class CertificateAuthority {
  private static final byte[] ECDSA_ID = Der.sequence(Der.oid("1.2.840.10045.4.3.2"));
  private static final byte[] RSA_ID =
      Der.sequence(Der.oid("1.2.840.113549.1.1.11"), new byte[] {0x05, 0x00}); // NULL parameters
  // A serial number must be positive and at most 20 bytes long.
  private static final int SERIAL_BITS = 127;
  private static final int KEY_ID_BYTES = 20; // RFC 7093, section 2, method 1
  private static final int SIGNS_CERTIFICATES = 0b0000_0110;
  private static final int SIGNS = 0b1000_0000;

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
    List<byte[]> extensions = new ArrayList<>();
    extensions.add(extension("2.5.29.19", true, Der.sequence(Der.bool(true))));
    extensions.add(extension("2.5.29.15", true, Der.flags(SIGNS_CERTIFICATES)));
    extensions.add(extension("2.5.29.14", false, Der.bytes(keyId(pair.getPublic()))));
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
    List<byte[]> extensions = new ArrayList<>();
    extensions.add(extension("2.5.29.19", true, Der.sequence()));
    extensions.add(extension("2.5.29.15", true, Der.flags(SIGNS)));
    byte[] client = Der.oid("1.3.6.1.5.5.7.3.2");
    byte[] usage =
        names.isEmpty() ? Der.sequence(client) : Der.sequence(Der.oid("1.3.6.1.5.5.7.3.1"), client);
    extensions.add(extension("2.5.29.37", false, usage));
    if (!names.isEmpty()) {
      byte[][] hosts = names.stream().map(HostName::encoded).toArray(byte[][]::new);
      extensions.add(extension("2.5.29.17", false, Der.sequence(hosts)));
    }
    // Other programs derive the id of a key in other ways, so the authority's own claim counts.
    byte[] claimed = self.certificate().getExtensionValue("2.5.29.14");
    byte[] issuerKey =
        claimed == null
            ? keyId(self.certificate().getPublicKey())
            : Der.content(Der.content(claimed));
    extensions.add(extension("2.5.29.14", false, Der.bytes(keyId(key))));
    extensions.add(extension("2.5.29.35", false, Der.sequence(Der.implicit(0, issuerKey))));
    Body body = new Body(subject, key, validity, extensions);
    return body.signed(self.certificate().getSubjectX500Principal(), self.key());
  }

  private record Body(
      X500Principal subject, PublicKey key, Validity validity, List<byte[]> extensions) {
    X509Certificate signed(X500Principal issuer, PrivateKey signer) {
      boolean rsa = signer.getAlgorithm().equals("RSA");
      String algorithm = rsa ? "SHA256withRSA" : "SHA256withECDSA";
      byte[] algorithmId = rsa ? RSA_ID : ECDSA_ID;
      byte[] body =
          Der.sequence(
              Der.explicit(0, Der.integer(BigInteger.TWO)), // version 3
              Der.integer(new BigInteger(SERIAL_BITS, new SecureRandom()).setBit(0)),
              algorithmId,
              issuer.getEncoded(),
              Der.sequence(Der.time(validity.from()), Der.time(validity.until())),
              subject.getEncoded(),
              key.getEncoded(),
              Der.explicit(3, Der.sequence(extensions.toArray(byte[][]::new))));
      try {
        Signature signing = Signature.getInstance(algorithm);
        signing.initSign(signer);
        signing.update(body);
        return Credentials.parse(Der.sequence(body, algorithmId, Der.bits(signing.sign())));
      } catch (GeneralSecurityException e) {
        throw new IllegalStateException("this JDK cannot sign with " + algorithm, e);
      }
    }
  }

  private static byte[] extension(String id, boolean critical, byte[] value) {
    byte[] content = Der.bytes(value);
    return critical
        ? Der.sequence(Der.oid(id), Der.bool(true), content)
        : Der.sequence(Der.oid(id), content);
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
