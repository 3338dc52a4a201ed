package io.systole.cluster.group;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cluster.group.GroupMessage.Announced;
import io.systole.cluster.group.GroupMessage.Joined;
import io.systole.cluster.group.GroupMessage.Left;
import io.systole.cluster.group.GroupMessage.Said;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import io.systole.xml.Element;
import io.systole.xml.RequiredAttributes;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;

/** Encodes the messages between nodes as XML in UTF-8, with one element per message. */
public final class GroupCodec {

  /**
   * The version of the wire format. Since version 2, long messages are compressed. Nodes of
   * different versions do not form a cluster.
   */
  public static final int VERSION = 2;

  /** A message exceeds the size that nodes accept from each other. */
  public static final class TooLargeException extends Exception {

    private static final long serialVersionUID = 1L;

    TooLargeException(int bytes) {
      super(
          "a message of "
              + bytes
              + " bytes is larger than "
              + XmlLimits.MESSAGE.maxBytes()
              + ", the most that nodes accept from each other");
    }
  }

  /** A message from another node is invalid. The text is meant for the administrator. */
  public static final class MalformedException extends Exception {

    private static final long serialVersionUID = 1L;

    MalformedException(String message) {
      super(message);
    }

    MalformedException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  private GroupCodec() {}

  public static byte[] encode(NodeMessage message) throws TooLargeException {
    byte[] bytes = Xml.write(element(message)).getBytes(StandardCharsets.UTF_8);
    if (bytes.length > XmlLimits.MESSAGE.maxBytes()) {
      throw new TooLargeException(bytes.length);
    }
    return bytes;
  }

  /** Parses and validates a message, which is untrusted input. */
  public static NodeMessage decode(byte[] bytes) throws MalformedException {
    try {
      Element element = Xml.parse(bytes, XmlLimits.MESSAGE);
      ViewId view =
          new ViewId(
              RequiredAttributes.number(element, "view"),
              new NodeName(RequiredAttributes.text(element, "creator")));
      return new NodeMessage(view, body(element));
    } catch (XmlException | IllegalArgumentException e) {
      throw new MalformedException("not a message between nodes: " + e.getMessage(), e);
    }
  }

  private static Element element(NodeMessage message) {
    Element.Builder element =
        switch (message.body()) {
          case Announced announced -> announced(announced);
          case Joined joined -> member("joined", joined.group(), joined.serial());
          case Left left -> member("left", left.group(), left.serial());
          case Said said -> member("said", said.group(), said.serial()).child(said.payload());
        };
    return element
        .attribute("view", message.view().number())
        .attribute("creator", message.view().creator().value())
        .build();
  }

  private static Element.Builder announced(Announced announced) {
    Element.Builder element =
        Element.builder("announced")
            .attribute("incarnation", announced.incarnation())
            .attribute("votes", announced.quorum().votes())
            .attribute("two-node", Boolean.toString(announced.quorum().twoNode()))
            .attribute("released", Boolean.toString(announced.quorum().released()));
    announced
        .local()
        .forEach((group, serial) -> element.child(member("in", group, serial).build()));
    return element;
  }

  private static Element.Builder member(String name, String group, long serial) {
    return Element.builder(name).attribute("group", group).attribute("serial", serial);
  }

  private static GroupMessage body(Element element) throws MalformedException {
    return switch (element.name()) {
      case "announced" -> readAnnounced(element);
      case "joined" ->
          new Joined(
              RequiredAttributes.text(element, "group"),
              RequiredAttributes.number(element, "serial"));
      case "left" ->
          new Left(
              RequiredAttributes.text(element, "group"),
              RequiredAttributes.number(element, "serial"));
      case "said" ->
          new Said(
              RequiredAttributes.text(element, "group"),
              RequiredAttributes.number(element, "serial"),
              RequiredAttributes.onlyChild(element));
      default -> throw new MalformedException("no message is called <" + element.name() + ">");
    };
  }

  private static Announced readAnnounced(Element element) throws MalformedException {
    TreeMap<String, Long> local = new TreeMap<>();
    ImmutableList<Element> groups = element.children("in");
    if (groups.size() > ProcessGroupMachine.MAX_GROUPS) {
      throw new MalformedException(
          "a node is in " + groups.size() + " groups, more than " + ProcessGroupMachine.MAX_GROUPS);
    }
    for (Element group : groups) {
      local.put(
          RequiredAttributes.text(group, "group"), RequiredAttributes.number(group, "serial"));
    }
    long votes = RequiredAttributes.number(element, "votes");
    if (votes < 1 || votes > QuorumPolicy.MAX_VOTES) {
      throw new MalformedException("votes=\"" + votes + "\" is out of bounds");
    }
    AnnouncedQuorumSettings quorum =
        new AnnouncedQuorumSettings(
            (int) votes,
            RequiredAttributes.flag(element, "two-node"),
            RequiredAttributes.flag(element, "released"));
    return new Announced(
        RequiredAttributes.number(element, "incarnation"),
        quorum,
        ImmutableSortedMap.copyOfSorted(local));
  }
}
