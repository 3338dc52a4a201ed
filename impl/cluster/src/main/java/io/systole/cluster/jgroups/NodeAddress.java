package io.systole.cluster.jgroups;

import io.systole.cluster.group.GroupCodec;
import io.systole.kernel.NodeName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32;
import org.jgroups.Address;
import org.jgroups.util.ExtendedUUID;

/**
 * A node's address in JGroups, which is unique for each start of its engine. It contains the node's
 * name, its protocol version, and the list of members in its configuration. So every node of a view
 * knows these facts about the others. The list holds only checksums of the names, because every
 * message carries addresses.
 */
final class NodeAddress {

  private static final String NAME = "n";
  private static final String VERSION = "v";
  private static final String OUR_VERSION = Integer.toString(GroupCodec.VERSION);

  /**
   * The prefix of the keys {@code m0}, {@code m1}, ... under which an address lists the configured
   * members. Several keys are needed, because one value holds at most 255 bytes.
   */
  private static final String MEMBERS = "m";

  private static final int MEMBERS_PER_VALUE = 63;

  private NodeAddress() {}

  static ExtendedUUID of(NodeName name, Collection<NodeName> members) {
    ExtendedUUID address =
        ExtendedUUID.randomUUID(name.value())
            .put(NAME, name.value().getBytes(StandardCharsets.UTF_8))
            .put(VERSION, OUR_VERSION.getBytes(StandardCharsets.UTF_8));
    Iterator<NodeName> rest = members.iterator();
    for (int i = 0; rest.hasNext(); i++) {
      ByteBuffer value = ByteBuffer.allocate(MEMBERS_PER_VALUE * Integer.BYTES);
      while (rest.hasNext() && value.hasRemaining()) {
        value.putInt(checksum(rest.next()));
      }
      byte[] used = new byte[value.position()];
      value.flip().get(used);
      address.put(MEMBERS + i, used);
    }
    return address;
  }

  /**
   * Returns a checksum for each member name that the node at {@code address} has configured.
   * Returns empty if that node runs an older version, which does not send its member list.
   */
  static Optional<Set<Integer>> members(Address address) {
    if (!(address instanceof ExtendedUUID uuid) || !uuid.keyExists(MEMBERS + 0)) {
      return Optional.empty();
    }
    Set<Integer> members = new HashSet<>();
    int i = 0;
    for (byte[] value = uuid.get(MEMBERS + 0); value != null; value = uuid.get(MEMBERS + i)) {
      ByteBuffer checksums = ByteBuffer.wrap(value);
      while (checksums.remaining() >= Integer.BYTES) {
        members.add(checksums.getInt());
      }
      i++;
    }
    return Optional.of(members);
  }

  static int checksum(NodeName name) {
    CRC32 checksum = new CRC32();
    checksum.update(name.value().getBytes(StandardCharsets.UTF_8));
    return (int) checksum.getValue();
  }

  /** The node's name, if this is a Systole address of the same protocol version. */
  static Optional<NodeName> name(Address address) {
    if (!(address instanceof ExtendedUUID uuid)) {
      return Optional.empty();
    }
    byte[] name = uuid.get(NAME);
    byte[] version = uuid.get(VERSION);
    if (name == null
        || version == null
        || !OUR_VERSION.equals(new String(version, StandardCharsets.UTF_8))) {
      return Optional.empty();
    }
    try {
      return Optional.of(new NodeName(new String(name, StandardCharsets.UTF_8)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Returns a random number that differs for each start of a node's engine. */
  static long incarnation(ExtendedUUID address) {
    return address.getMostSignificantBits();
  }
}
