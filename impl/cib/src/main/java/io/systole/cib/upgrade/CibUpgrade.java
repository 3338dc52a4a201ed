package io.systole.cib.upgrade;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import io.systole.cib.Finding;
import io.systole.cib.schema.CibSchemas;
import io.systole.cib.schema.GrammarName;
import io.systole.cib.schema.SchemaFiles;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import net.sf.saxon.s9api.XdmNode;

/**
 * Upgrades a CIB to the newest grammar. A CIB that is valid in one version is valid in all later
 * versions of the same generation (major version), so only a change of generation needs a
 * transformation. Thread-safe; the XSLT stylesheets are compiled on first use and then shared.
 */
public final class CibUpgrade {

  private static final String VALIDATE_WITH = "validate-with";

  private static final Supplier<CibUpgrade> SHARED = Suppliers.memoize(CibUpgrade::load);

  private final ImmutableList<Generation> generations;

  private CibUpgrade(ImmutableList<Generation> generations) {
    this.generations = generations;
  }

  public static CibUpgrade shared() {
    return SHARED.get();
  }

  /** The stylesheets that upgrade major version {@code number} to the grammar {@code to}. */
  private record Generation(int number, GrammarName to, ImmutableList<Supplier<Stylesheet>> steps) {
    XdmNode apply(XdmNode cib, Consumer<CibUpgradeResult.Change> changes) {
      XdmNode result = cib;
      for (Supplier<Stylesheet> step : steps) {
        result = step.get().apply(result, to, changes);
      }
      return result;
    }
  }

  private static CibUpgrade load() {
    ImmutableList.Builder<Generation> generations = ImmutableList.builder();
    try (InputStream in = SchemaFiles.open(SchemaFiles.address("upgrade/steps.xml"))) {
      for (Element upgrade : Xml.parse(in, XmlLimits.MESSAGE).children("upgrade")) {
        ImmutableList.Builder<Supplier<Stylesheet>> steps = ImmutableList.builder();
        for (Element step : upgrade.children("step")) {
          steps.add(Suppliers.memoize(() -> Stylesheet.compile(step.attribute("file", ""))));
        }
        generations.add(
            new Generation(
                Integer.parseInt(upgrade.attribute("generation", "")),
                GrammarName.of(upgrade.attribute("to", "")).orElseThrow(),
                steps.build()));
      }
      return new CibUpgrade(generations.build());
    } catch (IOException | XmlException e) {
      throw new IllegalStateException("the list of the upgrade's steps is wrong", e);
    }
  }

  /**
   * Upgrades a CIB. The status is kept unchanged. A CIB without validation ({@code none}) is not
   * upgraded, because its format is unknown.
   *
   * @throws UpgradeRefused if the CIB is not valid by its declared grammar
   */
  public CibUpgradeResult upgrade(Element cib) throws UpgradeRefused {
    return upgradeTo(cib, GrammarName.newest());
  }

  /**
   * Upgrades the CIB in a file's bytes. The text of the result keeps the file's XML comments,
   * except those in elements that the upgrade drops.
   *
   * @throws XmlException if the document is not well-formed
   */
  public CibUpgradeResult upgrade(byte[] document) throws UpgradeRefused, XmlException {
    Element cib = Xml.parse(document, XmlLimits.FILE);
    return upgrade(cib, Stylesheet.read(document), GrammarName.newest());
  }

  /** Upgrades a CIB to {@code newest}, which must be the first grammar of a major version. */
  CibUpgradeResult upgradeTo(Element cib, GrammarName newest) throws UpgradeRefused {
    return upgrade(cib, Stylesheet.read(Xml.write(cib).getBytes(StandardCharsets.UTF_8)), newest);
  }

  /** Upgrades from the major version {@code from} to {@code newest}, without validation. */
  Element transform(Element cib, int from, GrammarName newest) {
    XdmNode result = Stylesheet.read(Xml.write(cib).getBytes(StandardCharsets.UTF_8));
    for (Generation generation : between(from, newest)) {
      result = generation.apply(result, _ -> {});
    }
    return Stylesheet.write(result);
  }

  private List<Generation> between(int from, GrammarName newest) {
    return generations.stream()
        .filter(each -> each.number() >= from && each.to().compareTo(newest) <= 0)
        .toList();
  }

  private CibUpgradeResult upgrade(Element cib, XdmNode document, GrammarName newest)
      throws UpgradeRefused {
    boolean ungoverned = cib.attribute(VALIDATE_WITH, "").equals(GrammarName.NONE);
    if (!ungoverned) {
      refuse(CibSchemas.shared().judge(cib), "the CIB is not valid, so it can't be upgraded");
    }
    int from =
        CibSchemas.nameOf(cib)
            .map(GrammarName::generation)
            .orElse(GrammarName.newest().generation());
    ImmutableList.Builder<CibUpgradeResult.Change> changes = ImmutableList.builder();
    Element now = cib;
    XdmNode result = document;
    for (Generation generation : between(from, newest)) {
      result = generation.apply(result, changes::add);
      now = Stylesheet.write(result);
      refuse(
          CibSchemas.shared().judge(now),
          "the CIB can't be made valid by " + generation.to() + " without a person");
    }
    return new CibUpgradeResult(cib, now, changes.build(), CommentKeepingXmlWriter.of(result));
  }

  private static void refuse(ImmutableList<Finding> findings, String reason) throws UpgradeRefused {
    if (!findings.isEmpty()) {
      throw new UpgradeRefused(reason, findings);
    }
  }
}
