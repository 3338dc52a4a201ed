package io.systole.cluster.jgroups;

import com.google.common.collect.ImmutableList;
import io.systole.cluster.EngineException;
import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;

/** The shared secret of a cluster's nodes, from which each node derives its encryption key. */
public final class ClusterKey {

  /** The minimum length of the secret. A shorter secret could be guessed. */
  public static final int MIN_BYTES = 16;

  private static final int MAX_BYTES = 4096;

  private final byte[] secret;
  private final ImmutableList<ClusterKey> others;
  private final Optional<Path> file;

  private ClusterKey(byte[] secret, ImmutableList<ClusterKey> others, Optional<Path> file) {
    this.secret = secret;
    this.others = others;
    this.file = file;
  }

  public static ClusterKey of(byte[] secret) throws EngineException {
    if (secret.length < MIN_BYTES) {
      throw new EngineException(
          "the cluster key has "
              + secret.length
              + " bytes; give at least "
              + MIN_BYTES
              + " random ones");
    }
    return new ClusterKey(secret.clone(), ImmutableList.of(), Optional.empty());
  }

  /**
   * Reads a key file; the whole content is the secret. During a key rotation, the keys in {@code
   * FILE.next} and {@code FILE.previous} are accepted too.
   *
   * @throws EngineException if the file is missing, or users beyond its owner and group can read it
   */
  public static ClusterKey read(Path file) throws EngineException {
    // Read the main file last, so that the new key is found even if a key rotation renames the
    // .next file to the main file meanwhile.
    ImmutableList.Builder<ClusterKey> others = ImmutableList.builder();
    for (String suffix : ImmutableList.of(".next", ".previous")) {
      Path other = Path.of(file + suffix);
      if (Files.exists(other)) {
        others.add(readOne(other));
      }
    }
    return new ClusterKey(readOne(file).secret, others.build(), Optional.of(file));
  }

  /** Reads the key files again, and returns empty if the keys are unchanged. */
  Optional<ClusterKey> changed() throws EngineException {
    return file.isEmpty()
        ? Optional.empty()
        : Optional.of(read(file.get())).filter(now -> !now.secrets().equals(secrets()));
  }

  /** All keys that are accepted for decryption. The first key is also used for encryption. */
  ImmutableList<ClusterKey> accepted() {
    return ImmutableList.<ClusterKey>builder().add(this).addAll(others).build();
  }

  private List<ByteBuffer> secrets() {
    return accepted().stream().map(key -> ByteBuffer.wrap(key.secret)).toList();
  }

  private static ClusterKey readOne(Path file) throws EngineException {
    try {
      Optional<String> exposure = PrivateFiles.exposure(file);
      if (exposure.isPresent()) {
        throw new EngineException("the cluster key is not used, since " + exposure.get());
      }
      if (Files.size(file) > MAX_BYTES) {
        throw new EngineException(
            "the cluster key " + file + " has more than " + MAX_BYTES + " bytes");
      }
      return of(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new EngineException(
          "the cluster key "
              + file
              + " can't be read ("
              + e
              + "); make one and give it to all nodes: dd if=/dev/urandom bs=32 count=1 of="
              + file,
          e);
    }
  }

  /** Derives a sender's key from the secret, the cluster's name and the sender's random salt. */
  SecretKey session(String cluster, byte[] salt) throws GeneralSecurityException {
    byte[] purpose = ("systole seal 1 " + cluster).getBytes(StandardCharsets.UTF_8);
    return KDF.getInstance("HKDF-SHA256")
        .deriveKey(
            "AES",
            HKDFParameterSpec.ofExtract().addIKM(secret).addSalt(salt).thenExpand(purpose, 32));
  }
}
