package io.systole.tools.pacemaker.cib;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.documents.DocumentPatch;
import io.systole.admin.documents.XmlInputDocuments;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibSection;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.upgrade.CibUpgradeResult;
import io.systole.cib.xpath.CibXPath;
import io.systole.tools.cib.CibUpgrades;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.OutputFormat;
import io.systole.tools.command.ToolException;
import io.systole.tools.pacemaker.CibErrorMessages;
import io.systole.tools.pacemaker.PacemakerCommand;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.Duration;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code cibadmin}: reads and changes the CIB. */
public final class CibTool implements PacemakerCommand {

  private static final String FAILED = "CIB API call failed: ";
  private static final String OUTPUT = "output";

  /** How often a patchset is tried if other clients keep changing the CIB in the meantime. */
  private static final int MAX_PATCH_TRIES = 50;

  private static final ImmutableList<String> COMMANDS =
      ImmutableList.of(
          "query",
          "replace",
          "modify",
          "create",
          "delete",
          "delete-all",
          "patch",
          "erase",
          "bump",
          "upgrade",
          "empty",
          "md5-sum",
          "md5-sum-versioned");

  /**
   * How long a patchset with a {@code <version>} waits for the fencing of a lost node. Other
   * changes wait only 45 s. The fence handler of DRBD (disk replication) sends such patchsets and
   * never retries, so it needs more time.
   */
  private static final Duration VERSIONED_PATCH = Duration.ofMinutes(5);

  @Override
  public String name() {
    return "cibadmin";
  }

  @Override
  public String summary() {
    return "Read and change the CIB.";
  }

  @Override
  public Options options() {
    return new PacemakerOptions()
        .flag("Q", "query", "Print the CIB, or a section of it.")
        .flag("R", "replace", "Put a document in place of what is there.")
        .flag("M", "modify", "Merge a document into what is there.")
        .flag("C", "create", "Add a document's element.")
        .flag("D", "delete", "Remove the first element that looks like the document's.")
        .flag("d", "delete-all", "With --xpath: remove all that the path leads to.")
        .flag("P", "patch", "Apply a patchset, as crm_diff makes it.")
        .flag("E", "erase", "Remove the whole configuration.")
        .flag("B", "bump", "Raise the epoch.")
        .flag("u", "upgrade", "Bring the configuration to the newest schema.")
        .optional("a", "empty", "SCHEMA", "Print a CIB with nothing in it.")
        .flag("5", "md5-sum", "Print the digest of a document as it is stored.")
        .flag("6", "md5-sum-versioned", "Print the digest of a document as it is sent.")
        .flag("c", "allow-create", "With --modify: make what is not there.")
        .flag("f", "force", "Really do what is dangerous.")
        .flag("n", "no-children", "With --query: print the element without what is in it.")
        .flag("e", "node-path", "With --query and --xpath: print the way to what is found.")
        .flag("l", "local", "Ask this node alone, as is always done.")
        .flag("s", "sync-call", "Wait for the change to be done, as is always done.")
        .flag("V", "verbose", "Print the reason of a failure, as on a terminal.")
        .flag("", "score", "Take NAME++ and NAME+=N for sums, as is always done.")
        .addFormat()
        .optional(
            "S",
            "show-access",
            "HOW",
            "With --query and --user: show all, and what the user may write, read and not see. One"
                + " of color (on a terminal), text (otherwise), namespace, or auto.")
        .value(
            "t",
            "timeout",
            "SECONDS",
            "How long a change waits for the fencing of a lost node (default: 45).")
        .value("N", "node", "NODE", "Accepted, and without effect: all nodes have one CIB.")
        .value("U", "user", "USER", "Do it with the rights of a user (for root and hacluster).")
        .value("o", "scope", "SECTION", "The part of the CIB that is meant.")
        .value("A", "xpath", "PATH", "The elements that are meant, by an XPath expression.")
        .value("x", "xml-file", "FILE", "Where the document is.")
        .value("X", "xml-text", "XML", "The document itself.")
        .flag("p", "xml-pipe", "Read the document from standard input.")
        .get();
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    String what = PacemakerOptions.theOne(line, COMMANDS.toArray(String[]::new));
    TextOrXmlOutput answer = new TextOrXmlOutput(context, line);
    PacemakerOptions.time(line, "timeout")
        .filter(Duration::isPositive)
        .ifPresent(context::changeTimeout);
    try {
      run(context, line, what, answer);
    } catch (AdminException e) {
      throw CibErrorMessages.of(FAILED, e);
    }
    return answer.end(ExitCode.OK);
  }

  private static void run(Context context, CommandLine line, String what, TextOrXmlOutput answer)
      throws AdminException {
    switch (what) {
      case "query" -> query(context, line, answer);
      case "empty" -> {
        String schema = line.getOptionValue("empty", "");
        Cib empty = schema.isEmpty() ? Cib.empty() : Cib.empty(schema);
        answer.addDocument(OUTPUT, empty.root());
      }
      case "md5-sum" -> digest(answer, stored(document(line)));
      case "md5-sum-versioned" -> {
        Element document = document(line);
        digest(answer, document.has("crm_feature_set") ? Xml.write(document) : stored(document));
      }
      case "erase" -> {
        forced(line, "this removes the whole configuration");
        change(context, line, Element.of("erase"));
      }
      case "upgrade" -> {
        forced(line, "this brings the configuration to another schema");
        upgrade(context, line);
      }
      case "patch" -> patch(context, line, DocumentPatch.withoutComments(commented(line)));
      case "bump" -> change(context, line, Element.of("bump"));
      case "delete-all" -> {
        forced(line, "this removes all that the path leads to");
        change(
            context,
            line,
            Element.of("delete", "xpath", PacemakerOptions.needed(line, "xpath"), "all", "true"));
      }
      default -> edit(context, line, what);
    }
  }

  private static void patch(Context context, CommandLine line, Element diff) throws AdminException {
    if (diff.child("version").isPresent() && !line.hasOption("timeout")) {
      context.changeTimeout(VERSIONED_PATCH);
    }
    CibAccess access = context.cib();
    Element fitted = fitted(access, diff);
    for (int tries = 1; ; tries++) {
      try {
        change(context, line, Element.of("patch").plus(fitted));
        return;
      } catch (AdminException e) {
        Element next = e.kind() == Kind.OLD ? fitted(access, diff) : fitted;
        if (next.equals(fitted) || tries == MAX_PATCH_TRIES) {
          throw e;
        }
        fitted = next;
      }
    }
  }

  private static Element fitted(CibAccess access, Element diff) throws AdminException {
    try {
      return PatchCodec.fittedTo(
          diff, access.query(Element.of("query", "section", "", "children", "false")));
    } catch (CibException e) {
      throw new AdminException(Kind.DATA, e.getMessage(), "Mend the CIB first.");
    }
  }

  private static void forced(CommandLine line, String danger) throws AdminException {
    if (!line.hasOption("force")) {
      throw ToolException.terse(
          ExitCode.UNSAFE,
          "The supplied command is considered dangerous. "
              + CibErrorMessages.forceIsNeeded("cluster"),
          danger);
    }
  }

  private static void query(Context context, CommandLine line, TextOrXmlOutput answer)
      throws AdminException {
    if (line.hasOption("show-access")) {
      answer.addDocument(OUTPUT, AclRightsQuery.of(context, line));
      return;
    }
    Element.Builder query = Element.builder("query");
    query.attribute("user", Optional.ofNullable(line.getOptionValue("user")));
    if (line.hasOption("no-children")) {
      query.attribute("children", "false");
    }
    String path = line.getOptionValue("xpath");
    if (path == null) {
      query.attribute("section", line.getOptionValue("scope", ""));
      answer.addDocument(OUTPUT, context.cib().query(query.build()));
      return;
    }
    Element found = context.cib().query(query.attribute("xpath", path).build());
    if (found.children().isEmpty()) {
      throw new AdminException(
          Kind.NO_SUCH, "the path '" + path + "' leads to nothing", "Look at the whole CIB.");
    }
    if (line.hasOption("node-path")) {
      found.children().forEach(m -> answer.addDocument(OUTPUT, m.attribute("path", "") + "\n"));
    } else if (found.children().size() == 1) {
      answer.addDocument(OUTPUT, found.children().getFirst().children().getFirst());
    } else {
      answer.addDocument(
          OUTPUT,
          Element.of("xpath-query")
              .withChildren(found.children().stream().map(m -> m.children().getFirst()).toList()));
    }
  }

  private static String stored(Element document) {
    return " " + Xml.write(document) + "\n";
  }

  private static void digest(TextOrXmlOutput answer, String text) {
    String sum = XmlInputDocuments.md5(text);
    answer.add(sum, Element.of("md5-sum", "digest", sum));
  }

  /** Upgrades the CIB and prints every change. The old CIB stays in {@code systole cib log}. */
  private static void upgrade(Context context, CommandLine line) throws AdminException {
    Element old = context.cib().query("");
    CibUpgradeResult upgraded = CibUpgrades.upgrade("the CIB", old);
    CibUpgrades.report(upgraded, context.terminal());
    if (upgraded.isChanged()) {
      change(context, line, Element.of("replace", "section", "").plus(upgraded.result()));
    }
  }

  private static void edit(Context context, CommandLine line, String what) throws AdminException {
    String path = line.getOptionValue("xpath");
    if (path != null) {
      Element edit = Element.of(what, "xpath", path);
      change(context, line, what.equals("delete") ? edit : edit.plus(document(line)));
      return;
    }
    Element document = meant(line, document(line));
    if (what.equals("delete")) {
      change(context, line, Element.of("delete", "xpath", likeness(line, document)));
      return;
    }
    String scope = line.getOptionValue("scope", "");
    String section =
        scope.isEmpty() ? CibSection.of(document.name()).map(CibSection::tag).orElse("") : scope;
    Element.Builder edit = Element.builder(what).attribute("section", section).child(document);
    if (what.equals("modify")) {
      if (!line.hasOption("allow-create") && !document.is(section)) {
        needed(context, section, document);
      }
      edit.attribute("create", "true");
    }
    try {
      change(context, line, edit.build());
    } catch (AdminException e) {
      if (e.kind() == Kind.EXISTS && !OutputFormat.isXml(line)) {
        context.terminal().document(Xml.writeBare(failed(document)));
      }
      throw e;
    }
  }

  /** If the document is a whole CIB, returns only the section that {@code --scope} names. */
  private static Element meant(CommandLine line, Element document) {
    String scope = line.getOptionValue("scope", "");
    return document.is("cib")
        ? document.child(scope).or(() -> document.at("configuration", scope)).orElse(document)
        : document;
  }

  private static Element failed(Element document) {
    return Element.of("failed")
        .plus(
            Element.of(
                    "failed_update",
                    "id",
                    document.id(),
                    "object_type",
                    document.name(),
                    "operation",
                    "cib_create",
                    "reason",
                    "File exists")
                .plus(document));
  }

  private static String likeness(CommandLine line, Element document) {
    CibSection section = CibSection.of(line.getOptionValue("scope", "")).orElse(CibSection.WHOLE);
    StringBuilder path = new StringBuilder("/cib");
    switch (section) {
      case WHOLE -> {}
      case CONFIGURATION, STATUS -> path.append('/').append(section.tag());
      default -> path.append("/configuration/").append(section.tag());
    }
    path.append("//").append(document.name());
    document
        .attributes()
        .forEach((name, value) -> path.append("[@" + name + "=" + CibXPath.quoted(value) + "]"));
    return path.toString();
  }

  private static void needed(Context context, String section, Element document)
      throws AdminException {
    Element there = context.cib().query(section);
    boolean found =
        there
            .descendants()
            .anyMatch(element -> element.is(document.name()) && element.id().equals(document.id()));
    if (!found) {
      throw new AdminException(
          Kind.NO_SUCH,
          "<" + document.name() + " id=\"" + document.id() + "\"> is not in " + there.name(),
          "Add --allow-create to make it.");
    }
  }

  private static void change(Context context, CommandLine line, Element edit)
      throws AdminException {
    Element.Builder change = Element.builder("change").child(edit);
    change.attribute("user", Optional.ofNullable(line.getOptionValue("user")));
    CibAccess access = context.cib();
    try {
      access.change(change.build());
    } catch (AdminException e) {
      if (e.kind() != Kind.CONFIGURATION) {
        throw e;
      }
      // Print the error in the format of Pacemaker's schema validator.
      context
          .terminal()
          .err()
          .println("Relax-NG validity error : " + e.getMessage() + "; " + e.remedy());
      throw new ToolException(
          ExitCode.of(e), FAILED + "Update does not conform to the configured schema", "");
    }
  }

  private static Element document(CommandLine line) throws AdminException {
    return switch (PacemakerOptions.theOne(line, "xml-file", "xml-text", "xml-pipe")) {
      case "xml-file" -> XmlInputDocuments.read(line.getOptionValue("xml-file"));
      case "xml-pipe" -> XmlInputDocuments.read("-");
      default -> XmlInputDocuments.parse(line.getOptionValue("xml-text"));
    };
  }

  private static Element commented(CommandLine line) throws AdminException {
    return PacemakerOptions.theOne(line, "xml-file", "xml-text", "xml-pipe").equals("xml-text")
        ? XmlInputDocuments.parseCommented(line.getOptionValue("xml-text"))
        : XmlInputDocuments.readCommented(line.getOptionValue("xml-file", "-"));
  }
}
