package io.systole.cib.schema;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.systole.cib.Finding;
import io.systole.cib.check.IdChecks;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.Optional;

/**
 * Validates documents against the grammar that they declare. Each grammar is compiled on first use
 * and then shared. Thread-safe.
 */
public final class CibSchemas {

  private static final String VALIDATE_WITH = "validate-with";

  private static final CibSchemas SHARED = new CibSchemas();

  private final ImmutableMap<GrammarName, Supplier<Grammar>> grammars =
      Maps.toMap(
          ImmutableList.copyOf(GrammarName.values()),
          name -> Suppliers.memoize(() -> compile(name)));

  private CibSchemas() {}

  public static CibSchemas shared() {
    return SHARED;
  }

  public Grammar grammar(GrammarName name) {
    return grammars.getOrDefault(name, () -> compile(name)).get();
  }

  private static Grammar compile(GrammarName name) {
    return Grammar.compile("cib/" + name + ".rnc", name.text());
  }

  /** The grammar that a document declares; empty if the name is missing or unknown. */
  public static Optional<GrammarName> nameOf(Element document) {
    return document.attribute(VALIDATE_WITH).flatMap(GrammarName::of);
  }

  /** Validates a document against the grammar in its {@code validate-with}. */
  public ImmutableList<Finding> judge(Element document) {
    Optional<GrammarName> name = nameOf(document);
    return name.isPresent() ? judge(document, name.get()) : ImmutableList.of(ungoverned(document));
  }

  /**
   * Validates a document against a grammar. This includes the ids: each is unique, and each
   * reference has a target. All findings are errors, in document order.
   */
  public ImmutableList<Finding> judge(Element document, GrammarName name) {
    boolean tagsAreFree = name.compareTo(GrammarName.V3_3) >= 0;
    ImmutableList<Finding> identities = IdChecks.check(document, tagsAreFree);
    ImmutableList<Finding> grammatical = grammar(name).judge(document);
    if (identities.isEmpty()) {
      return grammatical;
    }
    return ImmutableList.<Finding>builder().addAll(grammatical).addAll(identities).build().stream()
        .sorted(Comparator.comparingInt(Finding::line).thenComparingInt(Finding::column))
        .collect(ImmutableList.toImmutableList());
  }

  public boolean accepts(Element document, GrammarName name) {
    return judge(document, name).isEmpty();
  }

  private static Finding ungoverned(Element document) {
    ImmutableList<Element> path = ImmutableList.of(document);
    Optional<String> asked = document.attribute(VALIDATE_WITH);
    if (asked.isEmpty()) {
      return Finding.error(
          path,
          "it does not say by which schema it is valid",
          "set validate-with, to \"" + GrammarName.newest() + "\" for a new configuration");
    }
    if (asked.get().equals(GrammarName.NONE)) {
      return Finding.warning(
          path,
          "validate-with=\"none\" turns all checks of its form off, which later versions refuse",
          "set validate-with to a schema, such as \"" + GrammarName.newest() + "\"");
    }
    return Finding.error(
        path,
        "there is no schema '" + asked.get() + "'",
        "set validate-with to one of " + String.join(", ", GrammarName.texts()));
  }
}
