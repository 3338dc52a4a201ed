package io.systole.coordination.link;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The TLS key of one process, wrapped in a certificate. Peers trust the key by its fingerprint,
 * which is announced through the engine. They ignore the certificate's names, dates and signature.
 */
public record ReplicaTlsKey(KeyPair pair, X509Certificate certificate) {
  private static final char[] IN_MEMORY = new char[0];

  String fingerprint() {
    return fingerprint(certificate);
  }

  static String fingerprint(Certificate certificate) {
    return Hashing.sha256().hashBytes(certificate.getPublicKey().getEncoded()).toString();
  }

  /** A TLS context that presents this key, and admits the peers with a trusted fingerprint. */
  SSLContext context(Predicate<String> trusted) throws IOException, GeneralSecurityException {
    KeyStore own = KeyStore.getInstance("JKS");
    own.load(null, IN_MEMORY);
    own.setKeyEntry("own", pair.getPrivate(), IN_MEMORY, new Certificate[] {certificate});
    KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
    keys.init(own, IN_MEMORY);
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(keys.getKeyManagers(), new TrustManager[] {new Pinned(trusted)}, null);
    return context;
  }

  private static final class Pinned extends X509ExtendedTrustManager {
    private final Predicate<String> trusted;

    Pinned(Predicate<String> trusted) {
      this.trusted = trusted;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }

    private void check(X509Certificate[] chain) throws CertificateException {
      if (chain.length == 0 || !trusted.test(fingerprint(chain[0]))) {
        throw new CertificateException("no replica has announced this key");
      }
    }
  }
}
