package io.cairn.process.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.jspecify.annotations.Nullable;

/**
 * The immutable, parsed content of a process's TLS files.
 *
 * @param chain the process's certificate followed by any intermediate certificates. The list is
 *     empty for a client that has no certificate.
 * @param key the certificate's private key, or null if there is no certificate
 * @param authorities the trusted certificate authorities, of which there is at least one
 */
record Credentials(
    List<X509Certificate> chain, @Nullable PrivateKey key, List<X509Certificate> authorities) {
  /** The maximum file size. Even a bundle of all public authorities has only 250 KiB. */
  private static final long MAX_BYTES = 1 << 20;

  private static final byte[] PROBE = {1, 2, 3, 4};

  Credentials {
    chain = List.copyOf(chain);
    authorities = List.copyOf(authorities);
  }

  /**
   * Reads the three files and checks that the key belongs to the certificate. It does not check
   * whether the certificate is valid.
   */
  static Credentials read(Path certificate, Path key, Path authorities) throws TlsFileException {
    List<X509Certificate> chain = certificates("certificate", certificate);
    PrivateKey secret = key("key", key, chain.get(0).getPublicKey());
    if (!belong(secret, chain.get(0).getPublicKey())) {
      throw new TlsFileException(
          "key", key + " is not the key of the certificate " + certificate + "; issue both again");
    }
    return new Credentials(chain, secret, certificates("authorities", authorities));
  }

  /**
   * Returns when the authority behind the certificate expires, or an intermediate one if that is
   * earlier. An authority that was renewed with the same key may be trusted in several versions,
   * and then the longest counts. Other trusted authorities do not matter.
   */
  Instant authorityExpires() {
    X509Certificate top = chain.get(chain.size() - 1);
    Stream<X509Certificate> root =
        authorities.stream()
            .filter(authority -> hasSigned(authority, top))
            .max(Comparator.comparing(X509Certificate::getNotAfter))
            .stream();
    return Stream.concat(chain.stream().skip(1), root)
        .map(certificate -> certificate.getNotAfter().toInstant())
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  private static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
    if (!authority.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /** Reads the credentials of a client that presents no certificate. */
  static Credentials trustOnly(Path authorities) throws TlsFileException {
    return new Credentials(List.of(), null, certificates("authorities", authorities));
  }

  static List<X509Certificate> certificates(String setting, Path file) throws TlsFileException {
    List<X509Certificate> found = new ArrayList<>();
    try {
      for (Pem.Block block : blocks(setting, file)) {
        if (block.label().equals(Pem.CERTIFICATE)) {
          found.add(parse(block.content()));
        }
      }
    } catch (CertificateException e) {
      throw new TlsFileException(
          setting, file + " holds a certificate that cannot be read: " + e.getMessage());
    }
    if (found.isEmpty()) {
      throw new TlsFileException(
          setting, file + " holds no certificate; it should be PEM, -----BEGIN CERTIFICATE-----");
    }
    return found;
  }

  static X509Certificate parse(byte[] content) throws CertificateException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(content));
  }

  /**
   * Reads a private key. Besides PKCS #8, it accepts the older formats for RSA and EC keys, which
   * Helm and cert-manager write by default.
   */
  static PrivateKey key(String setting, Path file, PublicKey certified) throws TlsFileException {
    String algorithm = certified.getAlgorithm();
    List<Pem.Block> blocks = blocks(setting, file);
    for (Pem.Block block : blocks) {
      boolean older =
          block.label().equals("RSA " + Pem.KEY) || block.label().equals("EC " + Pem.KEY);
      if (older || block.label().equals(Pem.KEY)) {
        try {
          byte[] pkcs8 = older ? asPkcs8(block.content(), certified) : block.content();
          return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException | IOException e) {
          throw new TlsFileException(
              setting,
              file + " holds no key of the type that its certificate requires, " + algorithm);
        }
      }
    }
    if (blocks.stream().anyMatch(block -> block.label().endsWith(Pem.KEY))) {
      throw new TlsFileException(
          setting,
          file
              + " holds a key that is not in unencrypted PKCS #8 format; convert it: openssl"
              + " pkcs8 -topk8 -nocrypt");
    }
    throw new TlsFileException(
        setting, file + " holds no key; it should be PEM, -----BEGIN PRIVATE KEY-----");
  }

  /** Wraps a key as RFC 5208 says. Its algorithm is described as in its public key. */
  private static byte[] asPkcs8(byte[] bare, PublicKey certified) throws IOException {
    return new PrivateKeyInfo(
            SubjectPublicKeyInfo.getInstance(certified.getEncoded()).getAlgorithm(), bare)
        .getEncoded();
  }

  private static List<Pem.Block> blocks(String setting, Path file) throws TlsFileException {
    try {
      if (Files.isRegularFile(file) && Files.size(file) > MAX_BYTES) {
        throw new TlsFileException(setting, file + " is larger than 1 MiB; is it the right file?");
      }
      return Pem.blocks(Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (NoSuchFileException e) {
      throw new TlsFileException(setting, file + " does not exist");
    } catch (AccessDeniedException e) {
      throw new TlsFileException(setting, file + " may not be read by this user");
    } catch (IOException e) {
      throw new TlsFileException(setting, file + " cannot be read: " + e.getMessage());
    } catch (IllegalArgumentException e) {
      throw new TlsFileException(setting, file + " is damaged: " + e.getMessage());
    }
  }

  private static boolean belong(PrivateKey key, PublicKey certified) {
    String algorithm = signature(certified.getAlgorithm());
    try {
      Signature signing = Signature.getInstance(algorithm);
      signing.initSign(key);
      signing.update(PROBE);
      Signature verifying = Signature.getInstance(algorithm);
      verifying.initVerify(certified);
      verifying.update(PROBE);
      return verifying.verify(signing.sign());
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static String signature(String keyAlgorithm) {
    return switch (keyAlgorithm) {
      case "EC" -> "SHA256withECDSA";
      case "RSA" -> "SHA256withRSA";
      // For Ed25519 and Ed448, the signature algorithm has the same name as the key algorithm.
      default -> keyAlgorithm;
    };
  }
}
