package io.systole.cluster.jgroups;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.VERIFY_SUSPECT2;

/**
 * A node's report that a peer has lost its power. JGroups then checks the peer, and keeps it in the
 * view if it answers. The report is not sent through the node that orders all other messages,
 * because that node may be the lost peer.
 *
 * @param view the view in which the report is valid
 */
record PowerLossReport(ViewId view, NodeName suspect) {
  /** The first byte of an encoded report. No {@link SequencerEnvelope} begins with it. */
  static final byte KIND = 3;

  byte[] write() {
    ByteArrayDataOutput out = ByteStreams.newDataOutput();
    out.writeByte(KIND);
    out.writeLong(view.number());
    out.writeUTF(view.creator().value());
    out.writeUTF(suspect.value());
    return out.toByteArray();
  }

  static PowerLossReport read(byte[] bytes, int offset, int length) throws IOException {
    DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(bytes, offset + 1, length - 1));
    try {
      return new PowerLossReport(
          new ViewId(in.readLong(), new NodeName(in.readUTF())), new NodeName(in.readUTF()));
    } catch (IllegalArgumentException e) {
      throw new IOException("a suspicion names no node", e);
    }
  }

  /** Asks JGroups to check whether the suspect answers. Ignores a report from another view. */
  void raise(JChannel channel) {
    View present = channel.getView();
    if (present == null) {
      return;
    }
    ViewMembers roster = new ViewMembers(present);
    if (roster.holds(channel.getAddress()) && roster.nodes().has(view)) {
      List<Address> suspects = new ArrayList<>(present.getMembers());
      suspects.removeIf(member -> !roster.name(member).equals(Optional.of(suspect)));
      VERIFY_SUSPECT2 verification = channel.getProtocolStack().findProtocol(VERIFY_SUSPECT2.class);
      verification.up(new Event(Event.SUSPECT, suspects));
    }
  }
}
