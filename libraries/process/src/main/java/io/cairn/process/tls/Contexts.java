package io.cairn.process.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Creates an {@link SSLContext} from {@link Credentials}. */
final class Contexts {
  /** How long a TLS session can be resumed without verifying the certificates again. */
  private static final int SESSION_SECONDS = 300;

  private static final char[] NO_PASSWORD = {};

  private Contexts() {}

  static SSLContext of(Credentials credentials, Peers peers) {
    return of(credentials, peers, new ExpiredPeers());
  }

  /** Creates a context that reports clients with expired certificates to {@code expired}. */
  static SSLContext of(Credentials credentials, Peers peers, ExpiredPeers expired) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          keys(credentials),
          new TrustManager[] {new PeerTrust(chains(credentials.authorities()), peers, expired)},
          null);
      context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
      context.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
      return context;
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("this JDK cannot make a TLS context", e);
    }
  }

  static X509ExtendedTrustManager chains(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyStore store = empty();
    for (int i = 0; i < authorities.size(); i++) {
      store.setCertificateEntry("authority-" + i, authorities.get(i));
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
  }

  private static KeyManager[] keys(Credentials credentials)
      throws GeneralSecurityException, IOException {
    PrivateKey key = credentials.key();
    if (key == null) {
      return new KeyManager[0];
    }
    KeyStore store = empty();
    store.setKeyEntry("own", key, NO_PASSWORD, credentials.chain().toArray(X509Certificate[]::new));
    KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  private static KeyStore empty() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, NO_PASSWORD);
    return store;
  }
}
