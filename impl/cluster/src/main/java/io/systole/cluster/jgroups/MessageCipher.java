package io.systole.cluster.jgroups;

import io.systole.cluster.EngineException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Encrypts and authenticates bytes with AES-GCM. Each object of this class derives its own "session
 * key" from a random salt. The nonce is a message counter, so no nonce repeats under one key.
 */
final class MessageCipher {

  private static final String CIPHER = "AES/GCM/NoPadding";
  private static final int TAG_BITS = 128;
  private static final int MAX_SESSIONS = 512;

  private final ClusterKey key;
  private final String cluster;
  private final byte[] salt = new byte[EncryptionHeader.SALT_BYTES];
  private final AtomicLong count = new AtomicLong();
  private final SecretKey own;
  private final Map<ByteBuffer, SecretKey> sessions = new LinkedHashMap<>();

  MessageCipher(ClusterKey key, String cluster) throws GeneralSecurityException {
    this.key = key;
    this.cluster = cluster;
    new SecureRandom().nextBytes(salt);
    this.own = key.session(cluster, salt);
  }

  /** The random bytes that receivers need to derive this cipher's key. */
  byte[] salt() {
    return salt;
  }

  long nextCount() {
    return count.incrementAndGet();
  }

  byte[] seal(byte[] plain, int length, long messageCount) throws GeneralSecurityException {
    return cipher(Cipher.ENCRYPT_MODE, own, messageCount).doFinal(plain, 0, length);
  }

  /**
   * Decrypts a message from any node, with the key derived from the salt in its header.
   *
   * @throws GeneralSecurityException if no accepted key encrypted the message, or it was altered
   */
  byte[] open(EncryptionHeader header, byte[] sealed, int offset, int length)
      throws GeneralSecurityException {
    GeneralSecurityException failure = new GeneralSecurityException("there is no key");
    for (SecretKey session : candidates(header.salt())) {
      try {
        byte[] plain =
            cipher(Cipher.DECRYPT_MODE, session, header.count()).doFinal(sealed, offset, length);
        remember(header.salt(), session);
        return plain;
      } catch (GeneralSecurityException e) {
        failure = e;
      }
    }
    throw failure;
  }

  /** Returns a new cipher, without cached session keys, if the key files have changed. */
  Optional<MessageCipher> renewed() throws EngineException, GeneralSecurityException {
    Optional<ClusterKey> changed = key.changed();
    return changed.isEmpty()
        ? Optional.empty()
        : Optional.of(new MessageCipher(changed.get(), cluster));
  }

  int acceptedKeys() {
    return key.accepted().size();
  }

  private static Cipher cipher(int mode, SecretKey secret, long messageCount)
      throws GeneralSecurityException {
    byte[] nonce = ByteBuffer.allocate(12).putInt(0).putLong(messageCount).array();
    Cipher cipher = Cipher.getInstance(CIPHER);
    cipher.init(mode, secret, new GCMParameterSpec(TAG_BITS, nonce));
    return cipher;
  }

  private List<SecretKey> candidates(byte[] sessionSalt) throws GeneralSecurityException {
    synchronized (sessions) {
      SecretKey known = sessions.get(ByteBuffer.wrap(sessionSalt));
      if (known != null) {
        return List.of(known);
      }
    }
    List<SecretKey> all = new ArrayList<>();
    for (ClusterKey accepted : key.accepted()) {
      all.add(accepted.session(cluster, sessionSalt));
    }
    return List.copyOf(all);
  }

  /** Caches a key. Call it only after a successful decryption, or forgeries would be cached. */
  private void remember(byte[] sessionSalt, SecretKey session) {
    synchronized (sessions) {
      sessions.putIfAbsent(ByteBuffer.wrap(sessionSalt), session);
      if (sessions.size() > MAX_SESSIONS) {
        sessions.remove(sessions.keySet().iterator().next());
      }
    }
  }
}
