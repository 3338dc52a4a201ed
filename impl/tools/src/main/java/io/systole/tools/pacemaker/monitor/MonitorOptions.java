package io.systole.tools.pacemaker.monitor;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.scheduler.display.ClusterDisplay;
import io.systole.scheduler.display.DisplayOption;
import io.systole.scheduler.display.Section;
import io.systole.tools.pacemaker.PacemakerOptions;
import java.util.EnumSet;
import java.util.Set;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** The display options of {@code crm_mon}. */
final class MonitorOptions {

  enum Format {
    TEXT,
    XML,
    /** The older XML format of {@code --as-xml}, whose root is {@code <crm_mon>}. */
    OLD_XML,
    HTML,
    /** One line for Nagios. */
    SIMPLE,
    NONE;

    boolean isXml() {
      return this == XML || this == OLD_XML;
    }
  }

  private static final ImmutableSet<Section> USUAL =
      Sets.immutableEnumSet(
          Sets.union(
              Section.SUMMARY,
              ImmutableSet.of(Section.NODES, Section.RESOURCES, Section.FAILURES)));

  private static final String SECTIONS =
      "all, attributes, bans[:PREFIX], counts, dc, default, failcounts, failures, fencing,"
          + " fencing-failed, fencing-pending, fencing-succeeded, maint-mode, nodes, none,"
          + " operations, options, resources, stack, summary, tickets, times";

  private final CommandLine line;
  private final Format format;
  private final Set<Section> sections = EnumSet.noneOf(Section.class);
  private String banPrefix = "";

  private MonitorOptions(CommandLine line, Format format) {
    this.line = line;
    this.format = format;
  }

  static Options all() {
    return display(
            new PacemakerOptions()
                .value("", "output-as", "FORMAT", "text (the default), xml, html or none")
                .value("", PacemakerOptions.OUTPUT_TO, "FILE", "Write there; - is standard output.")
                .flag("X", "as-xml", "The older XML, whose root is crm_mon.")
                .flag("s", "simple-status", "One line for Nagios; the status is 0, 1 or 2.")
                .valueAlias("h", "as-html", "FILE", "--output-as=html", "--output-to")
                .flagAlias("w", "web-cgi", "--output-as=html", "--html-cgi")
                .flagAlias("N", "disable-ncurses")
                .flag("", "html-cgi", "Begin the page with the header of a CGI program.")
                .value("", "html-stylesheet", "URI", "A style sheet for the page.")
                .value("", "html-title", "TEXT", "The title of the page.")
                .flag("1", "one-shot", "Show it once, and not at each change.")
                .value("i", "interval", "TIME", "Changes nothing: each change is shown at once.")
                .value("x", "xml-file", "FILE", "Show the CIB in a file; - is standard input.")
                .flag("W", "watch-fencing", "Leave out what was fenced.")
                .flag("d", "daemonize", "Go on in the background, and write at each change.")
                .flag("", "foreground", "With --daemonize: stay in the foreground.")
                .value("p", "pid-file", "FILE", "With --daemonize: write the process id there.")
                .value(
                    "E",
                    "external-agent",
                    "PROGRAM",
                    "With --daemonize: run it for each result of an operation.")
                .value(
                    "e",
                    "external-recipient",
                    "TEXT",
                    "What the agent finds in CRM_notify_recipient.")
                .flag("V", "verbose", "Changes nothing.")
                .flag("Q", "quiet", "Leave out the times."))
        .get();
  }

  private static PacemakerOptions display(PacemakerOptions options) {
    return options
        .value("I", "include", "SECTIONS", "Show these, too: " + SECTIONS + ".")
        .value("U", "exclude", "SECTIONS", "Leave these out. Names are those of --include.")
        .value("", "node", "NODE", "Show this node alone, or the nodes with this tag.")
        .value("", "resource", "RESOURCE", "Show this resource alone, or those with this tag.")
        .flag("r", "inactive", "Show inactive resources, too.")
        .flag("n", "group-by-node", "Show resources below the node that they are on.")
        .flag("b", "brief", "Show how many resources of each agent there are.")
        .flag("R", "show-detail", "Show ids of nodes, each instance and all parts of bundles.")
        .flag("", "show-description", "Show the descriptions of resources.")
        .flag("A", "show-node-attributes", "Show the attributes of the nodes.")
        .flag("f", "failcounts", "Show how often resources failed.")
        .flag("o", "operations", "Show the operations of each node.")
        .flag("t", "timing-details", "Show the operations with their times and results.")
        .flag("c", "tickets", "Show the tickets.")
        .optional("L", "neg-locations", "PREFIX", "Show what keeps resources from nodes.")
        .optional(
            "m",
            "fence-history",
            "LEVEL",
            "What was fenced: 0 nothing, 1 failed and pending (the default), 2 or 3 all.")
        .flag("D", "hide-headers", "Leave out the summary.")
        .flag("j", "pending", "Show what is under way, which is always shown.");
  }

  static Format format(CommandLine line) throws AdminException {
    if (line.hasOption("simple-status")) {
      return Format.SIMPLE;
    }
    if (line.hasOption("as-xml")) {
      return Format.OLD_XML;
    }
    String asked = line.getOptionValue("output-as", "text");
    return switch (asked) {
      case "text", "console" -> Format.TEXT;
      case "xml" -> Format.XML;
      case "html" -> Format.HTML;
      case "none" -> Format.NONE;
      default ->
          throw AdminException.usage(
              "there is no output format '" + asked + "'", "There are: text, xml, html, none.");
    };
  }

  static ClusterDisplay.Request request(CommandLine line) throws AdminException {
    return new MonitorOptions(line, format(line)).read();
  }

  private ClusterDisplay.Request read() throws AdminException {
    sections.addAll(usual());
    if (line.hasOption("quiet")) {
      sections.remove(Section.TIMES);
    }
    readFencing();
    // Apply the options in the given order, so that a later option overrides an earlier one.
    for (Option option : line.getOptions()) {
      switch (option.getLongOpt()) {
        case "include" -> include(option.getValue());
        case "exclude" -> exclude(option.getValue());
        case "hide-headers" -> exclude("summary");
        case "show-node-attributes" -> include("attributes");
        case "failcounts" -> include("failcounts");
        case "operations" -> include("failcounts,operations");
        case "timing-details" -> include("operations");
        case "tickets" -> include("tickets");
        case "neg-locations" ->
            include(option.getValue() == null ? "bans" : "bans:" + option.getValue());
        default -> {
          // The other options do not affect which sections are shown.
        }
      }
    }
    return new ClusterDisplay.Request(
        Sets.immutableEnumSet(sections),
        Sets.immutableEnumSet(details()),
        line.getOptionValue("node", ""),
        line.getOptionValue("resource", ""),
        banPrefix);
  }

  private ImmutableSet<Section> usual() {
    return format.isXml() ? Section.ALL : USUAL;
  }

  /** The sections that "all" selects. Text output omits the section of the cluster options. */
  private ImmutableSet<Section> everything() {
    return format == Format.TEXT
        ? Sets.immutableEnumSet(Sets.difference(Section.ALL, Set.of(Section.OPTIONS)))
        : Section.ALL;
  }

  private void readFencing() throws AdminException {
    String given = line.hasOption("fence-history") ? "2" : "1";
    Integer level =
        line.hasOption("watch-fencing")
            ? Integer.valueOf(0)
            : Ints.tryParse(line.getOptionValue("fence-history", given));
    if (level == null || level < 0 || level > 3) {
      throw AdminException.usage("--fence-history has no such level", "Give 0, 1, 2 or 3.");
    }
    switch (level) {
      case 0 -> sections.removeAll(Section.FENCING);
      case 1 -> sections.addAll(Set.of(Section.FENCING_FAILED, Section.FENCING_PENDING));
      default -> sections.addAll(Section.FENCING);
    }
  }

  private void include(String names) throws AdminException {
    for (String name : Splitter.on(',').split(names)) {
      switch (name) {
        case "all" -> reset(everything());
        case "default", "defaults" -> sections.addAll(usual());
        case "none" -> sections.clear();
        default -> {
          if (name.equals("bans") || name.startsWith("bans:")) {
            sections.add(Section.BANS);
            banPrefix = name.substring(Math.min(name.length(), "bans:".length()));
          } else {
            sections.addAll(named("include", name));
          }
        }
      }
    }
  }

  private void exclude(String names) throws AdminException {
    for (String name : Splitter.on(',').split(names)) {
      switch (name) {
        case "all" -> sections.clear();
        case "none" -> reset(everything());
        default -> sections.removeAll(named("exclude", name));
      }
    }
  }

  private void reset(ImmutableSet<Section> all) {
    sections.clear();
    sections.addAll(all);
  }

  private static ImmutableSet<Section> named(String option, String name) throws AdminException {
    ImmutableSet<Section> named = Section.named(name);
    if (named.isEmpty()) {
      throw AdminException.usage(
          "--" + option + ": there is no section '" + name + "'", "There are: " + SECTIONS + ".");
    }
    return named;
  }

  private Set<DisplayOption> details() {
    Set<DisplayOption> details = EnumSet.of(DisplayOption.PENDING);
    add(details, "inactive", DisplayOption.INACTIVE);
    add(details, "group-by-node", DisplayOption.BY_NODE);
    add(details, "brief", DisplayOption.BRIEF);
    add(details, "show-detail", DisplayOption.FULL);
    add(details, "show-description", DisplayOption.DESCRIPTION);
    add(details, "timing-details", DisplayOption.TIMING);
    if (format.isXml()) {
      details.addAll(Set.of(DisplayOption.INACTIVE, DisplayOption.TIMING));
      details.remove(DisplayOption.BRIEF);
    }
    return details;
  }

  private void add(Set<DisplayOption> details, String option, DisplayOption detail) {
    if (line.hasOption(option)) {
      details.add(detail);
    }
  }
}
