package io.systole.daemons.controller;

import com.google.common.base.Splitter;
import io.systole.cib.DeviceAttributes;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.daemons.runtime.RoleContext;
import io.systole.protocol.controller.ControllerEffect.UpdateAttribute;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/** Notes each device with which this node has fenced, as {@code systole fence-test} does. */
final class WorkingDevices implements AutoCloseable {

  /** A changed attribute costs a plan, which must not delay the first steps of the failover. */
  private static final Duration DELAY = Duration.ofSeconds(2);

  private final RoleContext context;
  private final AttributesClient attributes;
  private final KeyedTimers<String> timers;

  WorkingDevices(RoleContext context, AttributesClient attributes) {
    this.context = context;
    this.attributes = attributes;
    this.timers = new KeyedTimers<>(context.loop());
  }

  /** Takes the fencer's event for the end of a fencing. */
  void fenced(Element result) {
    String finished = result.attribute("finished", "");
    for (String id : Splitter.on(' ').omitEmptyStrings().split(result.attribute("devices", ""))) {
      timers.start(id, DELAY, () -> note(id, finished));
    }
  }

  @Override
  public void close() {
    timers.cancelAll();
  }

  private void note(String device, String seconds) {
    attributes.update(
        new UpdateAttribute(
            context.node(), DeviceAttributes.success(device), Optional.of(seconds)));
    attributes.update(
        new UpdateAttribute(context.node(), DeviceAttributes.failure(device), Optional.empty()));
  }
}
