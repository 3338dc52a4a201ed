package io.systole.daemons.controller;

import io.systole.daemons.runtime.RoleContext;

/** The controller's connections to the other daemons of its node. */
final class DaemonClients implements AutoCloseable {

  private final CibClient cib;
  private final SchedulerClient scheduler;
  private final ExecutorClient executor;
  private final FencerClient fencer;
  private final AttributesClient attributes;
  private final DurationKeeper durations;
  private final HiccupKeeper hiccups;

  DaemonClients(
      RoleContext context,
      ControllerEventListener heard,
      AlertSender alerts,
      EventRecorder events) {
    this.cib = new CibClient(context, heard);
    this.scheduler = new SchedulerClient(context, heard);
    this.hiccups = new HiccupKeeper(context, cib);
    this.executor = new ExecutorClient(context, heard, alerts, events, hiccups);
    this.attributes = new AttributesClient(context, heard);
    this.durations = new DurationKeeper(context, cib);
    this.fencer = new FencerClient(context, heard, alerts, events, durations);
  }

  void open() {
    cib.open();
    scheduler.open();
    executor.open();
    fencer.open();
    attributes.open();
  }

  CibClient cib() {
    return cib;
  }

  SchedulerClient scheduler() {
    return scheduler;
  }

  ExecutorClient executor() {
    return executor;
  }

  FencerClient fencer() {
    return fencer;
  }

  AttributesClient attributes() {
    return attributes;
  }

  DurationKeeper durations() {
    return durations;
  }

  HiccupKeeper hiccups() {
    return hiccups;
  }

  @Override
  public void close() {
    cib.close();
    scheduler.close();
    executor.close();
    fencer.close();
    durations.close();
    hiccups.close();
    attributes.close();
  }
}
