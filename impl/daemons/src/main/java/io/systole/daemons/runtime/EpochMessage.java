package io.systole.daemons.runtime;

import io.systole.cib.CibException;
import io.systole.cib.EpochCodec;
import io.systole.kernel.Epoch;
import io.systole.xml.Element;

/** The message that a DC sends in the group {@code epoch}. */
public final class EpochMessage {

  public static final String GROUP = "epoch";

  /** The message by which a role that has missed the announcement asks the DC for its epoch. */
  public static final Element WANTED = Element.of("epoch-wanted");

  private static final String REPEATED = "repeated";
  private static final String WORD = "epoch";
  private static final String NUMBER = "epoch";
  private static final String COORDINATOR = "coordinator";

  private EpochMessage() {}

  /** The message that announces an epoch. */
  public static Element of(Epoch epoch) {
    Element.Builder word = Element.builder(WORD);
    EpochCodec.write(epoch, NUMBER, COORDINATOR, word);
    return word.build();
  }

  /** The message that announces an epoch again, for a role that has asked for it. */
  public static Element repeated(Epoch epoch) {
    return of(epoch).with(REPEATED, "true");
  }

  public static boolean isRepeated(Element message) {
    return message.has(REPEATED);
  }

  /**
   * Reads the announced epoch.
   *
   * @throws CibException if the message is no announcement of an epoch
   */
  public static Epoch read(Element message) throws CibException {
    if (!message.is(WORD)) {
      throw new CibException(
          message.line(), "<" + message.name() + "> is not a message of the group " + GROUP);
    }
    return EpochCodec.read(message, NUMBER, COORDINATOR);
  }
}
