package io.systole.cib.history;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Longs;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How long the last successful operations and fencings of one node took, stored as {@code
 * <durations>} in the status. Only forecasts and reports read this section; no decision does.
 *
 * @param devices the last use of each fence device for a fencing from this node
 */
public record OperationDurationSection(
    String node, ImmutableMap<CallKind, Long> millis, ImmutableMap<String, Use> devices) {
  private static final String ELEMENT = "durations";
  private static final String ID_PREFIX = "durations-";

  /**
   * The key under which a duration is recorded: a resource and a task.
   *
   * @param resource the resource's id in the configuration; empty for a fencing
   * @param action the task, such as {@code start} or {@code pre-promote}
   */
  public record CallKind(String resource, String action) {
    /** The key for the duration of a node's fencing. That duration excludes configured delays. */
    public static final CallKind FENCING = new CallKind("", "fence");

    private static final Comparator<CallKind> ORDER =
        Comparator.comparing(CallKind::resource).thenComparing(CallKind::action);

    /** The resource and task of an {@code <rsc_op>} in a transition graph. */
    public static CallKind of(Element order) {
      String id = order.child("primitive").map(Element::id).orElse("");
      String operation = order.attribute("operation", "");
      Element meta = order.child("attributes").orElse(order);
      return new CallKind(
          id.replaceFirst(":\\d+$", ""),
          Task.of(operation) == Task.NOTIFY
              ? meta.attribute("CRM_meta_notify_type", "")
                  + "-"
                  + meta.attribute("CRM_meta_notify_operation", "")
              : operation);
    }
  }

  /** When a fence device was last used, in seconds since 1970, and whether it worked. */
  public record Use(long seconds, boolean worked) {}

  /** The durations that a node has recorded; a section without entries if there are none. */
  public static OperationDurationSection of(Element cib, String node) {
    return all(cib)
        .getOrDefault(
            node, new OperationDurationSection(node, ImmutableMap.of(), ImmutableMap.of()));
  }

  /** The durations that each node has recorded, by node name. */
  public static ImmutableMap<String, OperationDurationSection> all(Element cib) {
    ImmutableMap.Builder<String, OperationDurationSection> all = ImmutableMap.builder();
    cib.child("status").stream()
        .flatMap(status -> status.children(ELEMENT).stream())
        .map(OperationDurationSection::read)
        .forEach(one -> all.put(one.node, one));
    return all.buildKeepingLast();
  }

  /** The {@code <durations>} element of a node, if the status has one. */
  public static Stream<Element> elementOf(Element status, String node) {
    return status.children(ELEMENT).stream()
        .filter(one -> NodeName.same(one.id(), ID_PREFIX + node));
  }

  /**
   * The edit that stores these durations, replacing the node's earlier durations. Each entry gets
   * an id, since Pacemaker's {@code crm_diff} makes a wrong patch for siblings without ids.
   */
  public CibEdit storedIn(Element cib) {
    Element.Builder section = Element.builder(ELEMENT).attribute("id", ID_PREFIX + node);
    millis.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(CallKind.ORDER))
        .forEach(one ->
            section.child(
                Element.of("took", "resource", one.getKey().resource)
                    .with("action", one.getKey().action)
                    .with("millis", one.getValue().toString())
                    .with("id", one.getKey().resource + ":" + one.getKey().action)));
    ImmutableSortedMap.copyOf(devices)
        .forEach((id, use) ->
            section.child(
                Element.of("used", "device", id, "at", Long.toString(use.seconds))
                    .with("worked", Boolean.toString(use.worked))
                    .with("id", id + ":used")));
    return all(cib).containsKey(node)
        ? new CibEdit.Replace("status", section.build())
        : new CibEdit.Create("status", section.build());
  }

  private static OperationDurationSection read(Element section) {
    Map<CallKind, Long> millis = new LinkedHashMap<>();
    for (Element one : section.children("took")) {
      CallKind task = new CallKind(one.attribute("resource", ""), one.attribute("action", ""));
      Optional.ofNullable(Longs.tryParse(one.attribute("millis", "")))
          .filter(took -> took >= 0 && took <= Integer.MAX_VALUE)
          .ifPresent(took -> millis.put(task, took));
    }
    Map<String, Use> devices = new LinkedHashMap<>();
    for (Element one : section.children("used")) {
      Optional.ofNullable(Longs.tryParse(one.attribute("at", "")))
          .ifPresent(seconds ->
              devices.put(
                  one.attribute("device", ""),
                  new Use(seconds, one.attribute("worked", "").equals("true"))));
    }
    return new OperationDurationSection(
        section.id().replaceFirst("^" + ID_PREFIX, ""),
        ImmutableMap.copyOf(millis),
        ImmutableMap.copyOf(devices));
  }
}
