package io.systole.scheduler.display;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.time.ZoneOffset;
import java.util.Optional;

/** A cluster's whole status as {@code crm_mon} shows it. */
public final class ClusterDisplay {

  private final FilteredClusterState view;
  private final Request request;
  private final StatusDisplayInputs source;

  /**
   * Selects the content of the display.
   *
   * @param node the node, or tag of nodes, to show; empty for all
   * @param resource the resource, or tag of resources, to show; empty for all
   * @param banPrefix only location constraints whose id begins with this prefix are shown
   */
  public record Request(
      ImmutableSet<Section> sections,
      ImmutableSet<DisplayOption> details,
      String node,
      String resource,
      String banPrefix) {

    boolean has(Section section) {
      return sections.contains(section);
    }
  }

  public ClusterDisplay(ClusterState cluster, Request request, StatusDisplayInputs source) {
    this.request = request;
    this.source = source;
    this.view =
        new FilteredClusterState(
            cluster,
            request.details(),
            NameFilter.ofNodes(cluster, request.node()),
            new ResourceFilter(NameFilter.ofResources(cluster, request.resource())));
  }

  /** Displays some sections of a simulated cluster. Times are in UTC, as in a simulation. */
  static ClusterDisplay ofSections(ClusterState cluster, ImmutableSet<Section> sections) {
    return new ClusterDisplay(
        cluster,
        new Request(sections, ImmutableSet.of(), "", "", ""),
        StatusDisplayInputs.ofFile(ZoneOffset.UTC));
  }

  public void write(NestedListWriter out) {
    writeSections(out, new SummarySection(view, request.sections(), source).write(out));
  }

  /** Writes all sections but the summary; {@code after} is true if other output precedes them. */
  void writeSections(NestedListWriter out, boolean after) {
    boolean any = after;
    if (request.has(Section.NODES)) {
      any |= new NodesSection(view).write(out, any);
    }
    if (request.has(Section.RESOURCES)) {
      any |= new ResourcesSection(view).write(out, any);
    }
    if (request.has(Section.ATTRIBUTES)) {
      any |= new AttributesSection(view).write(out, any);
    }
    if (showsHistory()) {
      any |= history().write(out, any);
    }
    if (request.has(Section.FAILURES)) {
      any |= new FailuresSection(view, source.moments()).write(out, any);
    }
    FencingSection fencing = new FencingSection(view, request.sections(), source);
    any |= fencing.writeFailed(out, any);
    if (request.has(Section.TICKETS)) {
      any |= new TicketsSection(view.cluster(), source.moments()).write(out, any);
    }
    if (request.has(Section.BANS)) {
      any |= new BansSection(view, request.banPrefix()).write(out, any);
    }
    fencing.writeOthers(out, any);
  }

  private boolean showsHistory() {
    return request.has(Section.OPERATIONS) || request.has(Section.FAIL_COUNTS);
  }

  private HistorySection history() {
    return new HistorySection(view, request.sections(), source.moments());
  }

  public ImmutableList<Element> xml() {
    ImmutableList.Builder<Element> parts = ImmutableList.builder();
    new SummarySection(view, request.sections(), source).xml().ifPresent(parts::add);
    return parts.addAll(sectionsXml()).build();
  }

  ImmutableList<Element> sectionsXml() {
    ImmutableList.Builder<Element> parts = ImmutableList.builder();
    if (request.has(Section.NODES)) {
      parts.add(new NodesSection(view).xml());
    }
    if (request.has(Section.RESOURCES)) {
      new ResourcesSection(view).xml().ifPresent(parts::add);
    }
    if (request.has(Section.ATTRIBUTES)) {
      new AttributesSection(view).xml().ifPresent(parts::add);
    }
    if (showsHistory()) {
      history().xml().ifPresent(parts::add);
    }
    if (request.has(Section.FAILURES)) {
      new FailuresSection(view, source.moments()).xml().ifPresent(parts::add);
    }
    new FencingSection(view, request.sections(), source).xml().ifPresent(parts::add);
    if (request.has(Section.TICKETS)) {
      new TicketsSection(view.cluster(), source.moments()).xml().ifPresent(parts::add);
    }
    if (request.has(Section.BANS)) {
      Optional<Element> bans = new BansSection(view, request.banPrefix()).xml();
      bans.ifPresent(parts::add);
    }
    return parts.build();
  }
}
