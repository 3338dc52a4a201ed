package io.systole.daemons.remote;

import com.google.common.primitives.Ints;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * A {@code <cib_command>} of Pacemaker's tools.
 *
 * @param section the part of the CIB, or an XPath where {@link #isXpath}
 * @param callId the tool's number of the command, which the reply repeats
 * @param options the option bits; see the constants below
 * @param data the element to create, change or delete
 * @param notice for a subscription command, which notifications to turn on or off
 */
record PacemakerCibCommand(
    String operation,
    String section,
    String callId,
    int options,
    Optional<Element> data,
    Notice notice) {

  /** A request to turn the notifications of one type on or off. */
  record Notice(String type, boolean wanted) {}

  /** Option: the section is an XPath. */
  private static final int XPATH = 0x2;

  /** Option: delete all matches of the XPath, and not only the first. */
  private static final int MULTIPLE = 0x4;

  /** Option: create the element to modify if it is missing. */
  private static final int CAN_CREATE = 0x8;

  /** Option: return the matching elements without their children. */
  private static final int NO_CHILDREN = 0x20;

  /** Option: return the paths of the matching elements instead of the elements. */
  private static final int ADDRESSES = 0x40;

  /** Option: reply as if the change were made, but change nothing. */
  private static final int DRY_RUN = 0x200;

  static Optional<PacemakerCibCommand> parse(Element said) {
    Integer options = Ints.tryParse(said.attribute("cib_callopt", "0"));
    if (!said.is("cib_command") || options == null) {
      return Optional.empty();
    }
    return Optional.of(
        new PacemakerCibCommand(
            said.attribute("cib_op", said.attribute("op", "")),
            said.attribute("cib_section", ""),
            said.attribute("cib_callid", "0"),
            options,
            said.child("cib_calldata").flatMap(data -> data.children().stream().findFirst()),
            new Notice(
                said.attribute("cib_notify_type", ""),
                !said.attribute("cib_notify_activate", "0").equals("0"))));
  }

  /** Whether the tool expects a reply. It expects none to a subscription. */
  boolean isAnswered() {
    return !operation.equals(PacemakerCibSubscription.OPERATION);
  }

  boolean isXpath() {
    return (options & XPATH) != 0;
  }

  /** The section as the CIB manager names it. It is empty for the whole CIB. */
  String namedSection() {
    return section.equals("cib") || section.equals("all") ? "" : section;
  }

  boolean allMatches() {
    return (options & MULTIPLE) != 0;
  }

  boolean isDryRun() {
    return (options & DRY_RUN) != 0;
  }

  boolean canCreate() {
    return (options & CAN_CREATE) != 0;
  }

  boolean noChildren() {
    return (options & NO_CHILDREN) != 0;
  }

  boolean addresses() {
    return (options & ADDRESSES) != 0;
  }

  Element reply(String client, PacemakerResultCode status, Optional<Element> answer) {
    Element.Builder reply =
        Element.builder("cib-reply")
            .attribute("t", "cib")
            .attribute("cib_op", operation)
            .attribute("cib_callid", callId)
            .attribute("cib_clientid", client)
            .attribute("cib_callopt", options)
            .attribute("cib_rc", status.code());
    answer.ifPresent(a -> reply.child(Element.of("cib_calldata").plus(a)));
    return reply.build();
  }
}
