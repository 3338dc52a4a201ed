package io.systole.tools.pacemaker.cib;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.documents.AclAnnotatedCib;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibSection;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.cib.xpath.CibXPath;
import io.systole.ipc.IpcException;
import io.systole.node.access.SystemGroups;
import io.systole.tools.command.Context;
import java.util.List;
import org.apache.commons.cli.CommandLine;

/**
 * {@code cibadmin --query --user USER --show-access}: shows a user's rights on the CIB as if the
 * access lists were enabled. The command computes the rights itself, so the caller must be allowed
 * to read the whole CIB.
 */
final class AclRightsQuery {

  private AclRightsQuery() {}

  static String of(Context context, CommandLine line) throws AdminException {
    String user = line.getOptionValue("user");
    if (user == null) {
      throw AdminException.usage(
          "The supplied command requires -U user specified.", "Name one with --user.");
    }
    AclAnnotatedCib.How how = how(line.getOptionValue("show-access", "auto"), context);
    Cib cib;
    try {
      cib = Cib.of(context.cib().query(""));
    } catch (CibException e) {
      throw new AdminException(Kind.DATA, e.getMessage(), "Mend it first.");
    }
    CibUser known;
    try {
      known = SystemGroups.user(user, cib);
    } catch (IpcException e) {
      throw new AdminException(Kind.UNAVAILABLE, e.error().reason(), e.error().remedy());
    }
    Acl acl =
        Acl.asIfOn(cib, known)
            .orElseThrow(() ->
                new AdminException(
                    Kind.CONFIGURATION,
                    "Could not evaluate access per request ("
                        + user
                        + ", error: Already in requested state)",
                    "No list applies to this user, who may do all."));
    return AclAnnotatedCib.of(user, acl.marked(cib.root()).at(place(cib, line)), how);
  }

  private static AclAnnotatedCib.How how(String word, Context context) throws AdminException {
    if (word.equals("auto")) {
      return context.terminal().interactive()
          ? AclAnnotatedCib.How.COLOR
          : AclAnnotatedCib.How.TEXT;
    }
    return AclAnnotatedCib.How.of(word)
        .orElseThrow(() ->
            AdminException.usage(
                "Unrecognized value for --show-access: \"" + word + "\"",
                "Give color, text, namespace or auto."));
  }

  /** Finds the selected element, as one child index for each level below the CIB's root. */
  private static List<Integer> place(Cib cib, CommandLine line) throws AdminException {
    String path = line.getOptionValue("xpath");
    String scope = line.getOptionValue("scope", "");
    if (path == null && scope.isEmpty()) {
      return List.of();
    }
    String wanted = path == null ? "//" + section(scope).tag() : path;
    try {
      return CibXPath.parse(wanted).matches(cib.root()).stream()
          .map(CibXPath.Match::indexes)
          .findFirst()
          .orElseThrow(() ->
              new AdminException(
                  Kind.NO_SUCH,
                  "the path '" + wanted + "' leads to nothing",
                  "Look at the whole CIB."));
    } catch (CibException e) {
      throw new AdminException(Kind.ERROR, e.getMessage(), "See --help.");
    }
  }

  private static CibSection section(String scope) throws AdminException {
    return CibSection.of(scope)
        .orElseThrow(() ->
            AdminException.usage(
                "a CIB has no section '" + scope + "'", "Name one of " + CibSection.known() + "."));
  }
}
