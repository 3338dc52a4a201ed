package io.systole.protocol.fencing;

import io.systole.cib.EpochCodec;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import io.systole.xml.RequiredAttributes;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Converts operation records to XML: losslessly for other fencers, and in the form for clients. */
public final class FencingRecordXml {

  private FencingRecordXml() {}

  /**
   * Encodes a record as the {@code <fenced>} element that clients receive. The {@code status} is
   * {@code ok}, {@code failed} or {@code pending}. Times are in seconds since 1970.
   */
  public static Element told(FencingRecord record) {
    Element.Builder builder =
        Element.builder("fenced")
            .attribute("id", record.id().toString())
            .attribute("target", record.aim().target().value())
            .attribute("action", record.aim().action().word())
            .attribute("status", record.conclusion().map(c -> c.status().word()).orElse("pending"))
            .attribute("client-node", record.id().originator().value())
            .attribute("client", record.client())
            .attribute("started", record.startedMillis() / 1000)
            .attribute("boot", record.boot().filter(boot -> !boot.isEmpty()));
    record.asOf().ifPresent(epoch -> EpochCodec.write(epoch, "epoch", "coordinator", builder));
    record
        .conclusion()
        .ifPresent(c ->
            builder
                .attribute("reason", c.reason())
                .attribute("executor", c.executor().map(NodeName::value))
                .attribute("finished", c.finishedMillis() / 1000));
    return builder.build();
  }

  static Element encode(FencingRecord record) {
    Element.Builder builder =
        Element.builder("operation")
            .attribute("id", record.id().toString())
            .attribute("target", record.aim().target().value())
            .attribute("action", record.aim().action().word())
            .attribute("client", record.client())
            .attribute("started-millis", record.startedMillis())
            .attribute("boot", record.boot());
    record.asOf().ifPresent(epoch -> EpochCodec.write(epoch, "epoch", "coordinator", builder));
    record.timeout().ifPresent(t -> builder.attribute("timeout-millis", t.toMillis()));
    record
        .conclusion()
        .ifPresent(c ->
            builder
                .attribute("status", c.status().name().toLowerCase(Locale.ROOT))
                .attribute("executor", c.executor().map(NodeName::value))
                .attribute("reason", c.reason())
                .attribute("finished-millis", c.finishedMillis()));
    return builder.build();
  }

  static FencingRecord decode(Element element) {
    return new FencingRecord(
        id(RequiredAttributes.text(element, "id")),
        new Aim(
            FencingMessageCodec.node(element, "target"),
            FencingMessageCodec.action(RequiredAttributes.text(element, "action"))),
        element.attribute("client", ""),
        RequiredAttributes.number(element, "started-millis"),
        FencingMessageCodec.epoch(element),
        element.has("timeout-millis")
            ? Optional.of(Duration.ofMillis(RequiredAttributes.number(element, "timeout-millis")))
            : Optional.empty(),
        element.has("status") ? Optional.of(conclusion(element)) : Optional.empty(),
        element.attribute("boot"));
  }

  static OperationId id(String text) {
    return OperationId.parse(text)
        .orElseThrow(
            () -> new IllegalArgumentException("'" + text + "' names no fencing operation"));
  }

  private static Conclusion conclusion(Element element) {
    return new Conclusion(
        status(element.attribute("status", "")),
        element.attribute("executor").map(NodeName::new),
        element.attribute("reason", ""),
        RequiredAttributes.number(element, "finished-millis"));
  }

  private static FencingStatus status(String word) {
    for (FencingStatus status : FencingStatus.values()) {
      if (status.name().toLowerCase(Locale.ROOT).equals(word)) {
        return status;
      }
    }
    throw new IllegalArgumentException("'" + word + "' is no status of a fencing operation");
  }
}
