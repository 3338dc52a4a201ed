package io.systole.daemons.controller;

import io.systole.daemons.runtime.RoleContext;

/** The controller's connections to the other daemons of its node. */
final class DaemonClients implements AutoCloseable {

  private final CibClient cib;
  private final SchedulerClient scheduler;
  private final ExecutorClient executor;
  private final FencerClient fencer;
  private final AttributesClient attributes;
  private final OperationDurationRecorder durations;
  private final ToleratedFailureRecorder hiccups;

  DaemonClients(
      RoleContext context,
      ControllerEventListener heard,
      AlertSender alerts,
      EventRecorder events) {
    this.cib = new CibClient(context, heard);
    this.scheduler = new SchedulerClient(context, heard);
    this.hiccups = new ToleratedFailureRecorder(context, cib);
    this.executor = new ExecutorClient(context, heard, alerts, events, hiccups);
    this.attributes = new AttributesClient(context, heard);
    this.durations = new OperationDurationRecorder(context, cib);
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

  OperationDurationRecorder durations() {
    return durations;
  }

  ToleratedFailureRecorder hiccups() {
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
