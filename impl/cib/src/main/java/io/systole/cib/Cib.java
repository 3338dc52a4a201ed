package io.systole.cib;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.cib.options.ClusterOptions;
import io.systole.cib.options.OptionValues;
import io.systole.kernel.NodeName;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable CIB. It always has a version and its main sections. This class does not check the
 * content of the sections; that happens when the configuration changes.
 */
public final class Cib {

  /** The maximum nesting depth of elements, so that a CIB fits into every message and file. */
  public static final int MAX_DEPTH = 128;

  public static final String ROOT = "cib";

  private static final Cib EMPTY = empty("pacemaker-4.0");

  private final Element root;
  private final CibVersion version;

  private Cib(Element root, CibVersion version) {
    this.root = root;
    this.version = version;
  }

  /**
   * Makes a CIB from a tree. Missing mandatory sections are added, and missing version numbers are
   * set to 0.
   *
   * @throws CibException if {@code root} is not a CIB
   */
  public static Cib of(Element root) throws CibException {
    if (!root.is(ROOT)) {
      throw new CibException(
          root.line(), lenientFormat("a CIB begins with <cib>, but this with <%s>", root.name()));
    }
    CibVersion version = CibVersion.of(root);
    checkSections(root);
    if (root.height() > MAX_DEPTH) {
      throw new CibException(root.line(), "elements lie more than " + MAX_DEPTH + " deep");
    }
    Element whole = version.writtenTo(root);
    for (CibSection section : CibSection.ALWAYS_THERE) {
      whole = section.update(whole, same -> same);
    }
    whole = CibSection.STATUS.update(whole, same -> same);
    return new Cib(whole, version);
  }

  public static Cib empty() {
    return EMPTY;
  }

  /**
   * An empty CIB of version 0.0.0.
   *
   * @param schema the name of the schema, for {@code validate-with}
   */
  public static Cib empty(String schema) {
    try {
      return of(
          Element.of(ROOT, "crm_feature_set", "3.20.5", "validate-with", schema)
              .plus(Element.of("configuration")));
    } catch (CibException e) {
      throw new IllegalStateException(e);
    }
  }

  public Element root() {
    return root;
  }

  public CibVersion version() {
    return version;
  }

  public Element configuration() {
    return section(CibSection.CONFIGURATION);
  }

  public Element status() {
    return section(CibSection.STATUS);
  }

  /** A section; an empty element where the CIB does not have it. */
  public Element section(CibSection section) {
    return section.in(root);
  }

  /** The nodes that are configured, as {@code <node>}. */
  public ImmutableList<Element> nodes() {
    return section(CibSection.NODES).children("node");
  }

  public Optional<Element> nodeState(NodeName node) {
    // Look up by id first, for speed: there may be thousands of remote nodes, whose id is their
    // name.
    Element status = status();
    int place = status.indexOf(NodeState.TAG, node.value());
    Stream<Element> remote =
        place < 0
            ? Stream.empty()
            : Stream.of(status.children().get(place)).filter(state -> state.has("remote_node"));
    return Stream.concat(remote, status.children().stream())
        .filter(
            state -> state.is(NodeState.TAG) && state.attribute("uname", "").equals(node.value()))
        .findFirst();
  }

  /** The cluster options, with their rules evaluated at the given time. */
  public OptionValues options(long nowEpochSeconds) {
    return ClusterOptions.of(root, nowEpochSeconds);
  }

  /** The digest of the whole CIB, including its version. Attribute order does not count. */
  public Digest digest() {
    return root.digest();
  }

  /** The digest of the configuration alone, without version and status. */
  public Digest configurationDigest() {
    return configuration().digest();
  }

  /** Whether the configuration has a date rule. This method scans every element. */
  public boolean hasDateRule() {
    return configuration().descendants().anyMatch(element -> element.is("date_expression"));
  }

  public Cib withVersion(CibVersion newVersion) {
    return newVersion.equals(version) ? this : new Cib(newVersion.writtenTo(root), newVersion);
  }

  /** This CIB with an empty status and num_updates 0. */
  public Cib withoutStatus() {
    Element bare = CibSection.STATUS.update(root, _ -> Element.of("status"));
    CibVersion configured = version.ofConfiguration();
    return new Cib(configured.writtenTo(bare), configured);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other || (other instanceof Cib cib && root.equals(cib.root));
  }

  @Override
  public int hashCode() {
    return root.hashCode();
  }

  /** Returns the version and two digests. Trace files store this text instead of the CIB. */
  @Override
  public String toString() {
    return "Cib[" + version + " " + digest() + " " + configurationDigest() + "]";
  }

  private static void checkSections(Element root) throws CibException {
    if (!root.text().isEmpty()) {
      throw new CibException(
          root.line(), lenientFormat("<cib> holds no text, but this has '%s'", root.text()));
    }
    for (Element child : root.children()) {
      boolean known = child.is("configuration") || child.is("status");
      if (!known) {
        throw new CibException(
            child.line(),
            lenientFormat(
                "<cib> holds <configuration> and <status>, but this has <%s>", child.name()));
      }
    }
    Element configuration =
        once(root, "configuration")
            .orElseThrow(() -> new CibException(root.line(), "<cib> has no <configuration>"));
    if (!configuration.text().isEmpty()) {
      throw new CibException(configuration.line(), "<configuration> holds no text");
    }
    once(root, "status");
    for (CibSection section : CibSection.values()) {
      once(configuration, section.tag());
    }
  }

  private static Optional<Element> once(Element parent, String name) throws CibException {
    ImmutableList<Element> found = parent.children(name);
    if (found.size() > 1) {
      throw new CibException(
          found.get(1).line(), lenientFormat("<%s> has a second <%s>", parent.name(), name));
    }
    return found.stream().findFirst();
  }
}
