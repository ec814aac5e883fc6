package io.cairn.process.tls;

import io.cairn.process.threads.Repeated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a process's certificate files valid. The process creates its own key, which never leaves
 * it, and has a {@link Source} certify that key. It does so at its start, whenever the files have
 * become unusable, and when a third of the certificate's lifetime has passed. That leaves two
 * thirds for an outage of the source.
 */
public final class CertificateRenewal {
  /** The section of a configuration file that switches this on. */
  public static final String SECTION = "certificates";

  private static final Logger log = LoggerFactory.getLogger(CertificateRenewal.class);
  private static final long CHECK_MILLIS = 10_000;
  private static final long FIRST_RETRY_MILLIS = 1_000;

  private final TlsSettings settings;
  private final Source source;
  private String logged = "";

  /** Certifies the keys of one process. */
  public interface Source {
    /**
     * Returns a certificate for the key, followed by any intermediate certificates, in PEM format.
     *
     * @throws IOException with a one-line message, if it cannot be had now
     */
    String certify(PublicKey key) throws IOException, InterruptedException;
  }

  private CertificateRenewal(TlsSettings settings, Source source) {
    this.settings = settings;
    this.source = source;
  }

  /** Returns once the files are usable. It keeps trying, and logs each new reason for a failure. */
  public static CertificateRenewal obtain(TlsSettings settings, Source source)
      throws InterruptedException {
    CertificateRenewal renewal = new CertificateRenewal(settings, source);
    while (!renewal.renewIfDue(Instant.now())) {
      Thread.sleep(FIRST_RETRY_MILLIS);
    }
    return renewal;
  }

  /** Starts renewing the files that {@code tls} reads. */
  public Repeated.Running start(Tls tls) {
    Runnable check =
        () -> {
          try {
            boolean unused = renewIfDue(Instant.now());
            tls.look();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        };
    return new Repeated("renew the certificate", check)
        .start("tls-renewal", CHECK_MILLIS, CHECK_MILLIS);
  }

  /** Renews the files if that is due. Returns whether they are usable afterwards. */
  boolean renewIfDue(Instant now) throws InterruptedException {
    Optional<X509Certificate> usable = usable(now);
    if (usable.isPresent() && !isDue(usable.get(), now)) {
      return true;
    }
    try {
      renew(now);
      logged = "";
      return true;
    } catch (IOException | TlsFileException e) {
      String why = String.valueOf(e.getMessage());
      if (!why.equals(logged)) {
        logged = why;
        log.warn("cannot get a certificate, and will keep trying: {}", why);
      }
      return usable.isPresent();
    }
  }

  private void renew(Instant now) throws IOException, TlsFileException, InterruptedException {
    KeyPair pair = CertificateAuthority.newKey();
    String pem = source.certify(pair.getPublic());
    // The new certificate is checked first, so that a bad one never replaces a good one.
    List<X509Certificate> chain = chain(pem);
    List<X509Certificate> authorities = Credentials.trustOnly(settings.authorities()).authorities();
    Instant issued = Collections.max(List.of(now, Instant.now()));
    try {
      CertificateCheck.check(
          new Credentials(chain, pair.getPrivate(), authorities), settings, issued);
    } catch (TlsFileException e) {
      if (!String.valueOf(e.getMessage()).contains(CertificateCheck.UNTRUSTED)) {
        throw e;
      }
      throw new IOException(
          e.getMessage()
              + "; if the authority has got a new key, add its certificate to that file for"
              + " all processes, or restore the old key",
          e);
    }
    for (Path file : List.of(settings.key(), settings.certificate())) {
      Files.createDirectories(Objects.requireNonNull(file.toAbsolutePath().getParent()));
    }
    PemFiles.writeKey(settings.key(), Pem.block(Pem.KEY, pair.getPrivate().getEncoded()));
    PemFiles.write(settings.certificate(), pem);
    log.info("got a certificate that is valid until {}", chain.get(0).getNotAfter().toInstant());
  }

  private static List<X509Certificate> chain(String pem) throws IOException {
    List<X509Certificate> chain = new ArrayList<>();
    try {
      for (Pem.Block block : Pem.blocks(pem)) {
        chain.add(Credentials.parse(block.content()));
      }
    } catch (CertificateException | IllegalArgumentException e) {
      throw new IOException("the new certificate cannot be read: " + e.getMessage(), e);
    }
    if (chain.isEmpty()) {
      throw new IOException("the answer holds no certificate");
    }
    return chain;
  }

  private Optional<X509Certificate> usable(Instant now) {
    try {
      return Optional.of(settings.load(now).chain().get(0));
    } catch (TlsFileException e) {
      return Optional.empty();
    }
  }

  private static boolean isDue(X509Certificate certificate, Instant now) {
    Instant issued = certificate.getNotBefore().toInstant().plus(Issuer.BACKDATED);
    Duration lifetime = Duration.between(issued, certificate.getNotAfter().toInstant());
    return now.isAfter(issued.plus(lifetime.dividedBy(3)));
  }
}
