package io.systole.protocol.attributes;

import io.systole.kernel.NodeName;
import java.util.Optional;

/** A client's change of attributes. An increment adds to the value at the time of delivery. */
public sealed interface AttributeEdit {

  record SetValue(AttributeKey key, String text, CibWritePolicy publication)
      implements AttributeEdit {

    public SetValue(AttributeKey key, String text) {
      this(key, text, CibWritePolicy.UNSAID);
    }

    public SetValue {
      if (text.length() > AttributeValue.MAX_TEXT) {
        throw new IllegalArgumentException(
            "the value of an attribute has at most " + AttributeValue.MAX_TEXT + " characters");
      }
    }
  }

  /** Adds to a numeric value. A value that is not a number counts as 0. */
  record AddToValue(AttributeKey key, long amount, CibWritePolicy publication)
      implements AttributeEdit {

    /** The score {@code INFINITY}. Neither the added amount nor the result can exceed it. */
    public static final long MAX_AMOUNT = 1_000_000;

    public AddToValue(AttributeKey key, long amount) {
      this(key, amount, CibWritePolicy.UNSAID);
    }

    public AddToValue {
      if (Math.abs(amount) > MAX_AMOUNT) {
        throw new IllegalArgumentException(
            "at most " + MAX_AMOUNT + " is added to an attribute, not " + amount);
      }
    }
  }

  record DeleteValue(AttributeKey key) implements AttributeEdit {}

  /** Delete all attributes of a node. */
  record PurgeNode(NodeName node) implements AttributeEdit {}

  /**
   * Parses a client's request. An absent {@code value} deletes the attribute. The texts {@code
   * value++} and {@code value+=N} increment the attribute, and any other text sets it.
   */
  static AttributeEdit parse(AttributeKey key, Optional<String> value) {
    return parse(key, value, CibWritePolicy.UNSAID);
  }

  /** Parses a client's request, with the settings for writing the value to the CIB. */
  static AttributeEdit parse(AttributeKey key, Optional<String> value, CibWritePolicy publication) {
    if (value.isEmpty()) {
      return new DeleteValue(key);
    }
    String text = value.get();
    if (text.equals("value++")) {
      return new AddToValue(key, 1, publication);
    }
    String amount = text.startsWith("value+=") ? text.substring("value+=".length()) : "";
    return amount.matches("[+-]?\\d{1,7}")
        ? new AddToValue(key, Long.parseLong(amount), publication)
        : new SetValue(key, text, publication);
  }
}
