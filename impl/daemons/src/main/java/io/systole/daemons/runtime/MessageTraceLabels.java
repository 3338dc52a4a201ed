package io.systole.daemons.runtime;

import com.google.common.primitives.Longs;
import io.systole.kernel.MessageId;
import io.systole.kernel.NodeName;
import io.systole.kernel.StepCause;
import io.systole.xml.Element;

/** Labels messages in transit, so that a trace can name the message that caused a step. */
public final class MessageTraceLabels {

  private static final String INCARNATION = "sent-incarnation";
  private static final String SEQ = "sent-seq";
  private static final String INDEX = "sent-index";

  private MessageTraceLabels() {}

  public static Element put(MessageId id, Element message) {
    return message.toBuilder()
        .attribute(INCARNATION, id.incarnation())
        .attribute(SEQ, id.seq())
        .attribute(INDEX, id.index())
        .build();
  }

  /** Returns the message's id as the cause of a step. Missing parts of the id are read as 0. */
  public static StepCause cause(NodeName sender, Element message) {
    return new StepCause.Received(
        new MessageId(
            sender,
            number(message, INCARNATION),
            number(message, SEQ),
            (int) number(message, INDEX)));
  }

  private static long number(Element message, String attribute) {
    Long number = Longs.tryParse(message.attribute(attribute, ""));
    return number == null ? 0 : number;
  }
}
