package io.systole.admin.access;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InputFiles;
import io.systole.admin.cib.CibRefusalMapper;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.edit.CibQuery;
import io.systole.cib.edit.EditResult;
import io.systole.cib.schema.SchemaGuard;
import io.systole.cib.values.Values;
import io.systole.ipc.IpcException;
import io.systole.node.access.SystemGroups;
import io.systole.posix.PrivateFiles;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A CIB in a file. Queries and changes behave as on the cluster's CIB. The file is overwritten in
 * place, because front ends keep it open and would not see a replacement.
 */
public final class FileCib implements CibAccess {

  private final Path file;
  private final String user;

  /** Uses the user's rights unless a request names another user. "" gives full rights. */
  public FileCib(Path file, String user) {
    this.file = file;
    this.user = user;
  }

  @Override
  public Element query(Element query) throws AdminException {
    Cib cib = read();
    Optional<Acl> acl = user(query, cib).flatMap(known -> Acl.of(cib, known));
    Cib seen =
        acl.isEmpty()
            ? cib
            : acl.get()
                .seen(cib)
                .orElseThrow(() ->
                    new AdminException(
                        Kind.NOT_ALLOWED,
                        "you may not see anything of the CIB",
                        "Ask an administrator for the right (section acls)."));
    try {
      Element answer = CibQuery.answer(seen, query, XmlLimits.FILE);
      // Acl.seen adds a version and empty sections to form a valid CIB. Omit those additions.
      return acl.isPresent() && answer.equals(seen.root())
          ? acl.get().visible(cib.root()).orElse(answer)
          : answer;
    } catch (CibException e) {
      throw new AdminException(Kind.DATA, e.getMessage(), "");
    }
  }

  @Override
  public <R> Optional<R> askIfRestricted(CibQuestion<R> question) throws AdminException {
    if (user.isEmpty()) {
      return Optional.empty();
    }
    Cib cib = read();
    Optional<CibUser> restricted =
        user(Element.of("query"), cib).filter(known -> Acl.of(cib, known).isPresent());
    return restricted.isEmpty()
        ? Optional.empty()
        : Optional.of(question.answer(CibWithAclUser.of(cib, restricted.get())));
  }

  @Override
  public Element change(Element change) throws AdminException {
    Cib before = read();
    try {
      EditResult result =
          CibEditCodec.readChange(withStatus(change)).by(user(change, before)).applyTo(before);
      return switch (SchemaGuard.judged(before, result)) {
        case EditResult.Refused refused ->
            throw new AdminException(
                CibRefusalMapper.kind(refused.fault()), refused.reason(), refused.remedy());
        case EditResult.Applied applied -> {
          Element after = counted(before, applied, change);
          if (!change.attribute("dry-run", "false").equals("true")) {
            overwrite(after);
          }
          yield Element.of("changed", "version", Cib.of(after).version().toString());
        }
      };
    } catch (CibException e) {
      throw new AdminException(Kind.DATA, e.getMessage(), "");
    }
  }

  /**
   * Computes the new version as Pacemaker does for a file: a change to the XML attributes of {@code
   * <cib>} raises only {@code num_updates}. A running cluster raises {@code epoch} instead, because
   * only a new {@code epoch} is written to disk.
   */
  private static Element counted(Cib before, EditResult.Applied applied, Element change) {
    Cib after = applied.cib();
    Optional<Element> given =
        change.children().stream().flatMap(edit -> edit.child("cib").stream()).findFirst();
    if (given.isEmpty()
        || applied.kind() != EditResult.Kind.CONFIGURATION
        || !before.configuration().equals(after.configuration())) {
      return after.root();
    }
    long epoch = given.get().has("epoch") ? after.version().epoch() : before.version().epoch();
    long updates =
        Values.leadingNumber(given.get().attribute("num_updates", ""))
            .orElse(before.version().numUpdates());
    return new CibVersion(
            after.version().adminEpoch(), epoch, Math.clamp(updates, 0, CibVersion.MAX - 1) + 1)
        .writtenTo(after.root());
  }

  /**
   * Extends an edit that replaces the whole CIB, so that the status section is replaced too. A
   * running cluster would keep its status, but a file has no live status to keep.
   */
  private static Element withStatus(Element change) {
    Element.Builder all = change.toBuilder();
    for (Element edit : change.children("replace")) {
      edit.child("cib")
          .filter(_ -> !edit.has("xpath"))
          .ifPresent(cib -> {
            all.child(
                Element.of("replace", "section", "status")
                    .plus(cib.child("status").orElse(Element.of("status"))));
            all.child(
                Element.of("modify", "section", "", "create", "false")
                    .plus(cib.withoutChildren(_ -> true)));
          });
    }
    return all.build();
  }

  private Optional<CibUser> user(Element request, Cib cib) throws AdminException {
    String name = request.attribute("user", user);
    try {
      return name.isEmpty() ? Optional.empty() : Optional.of(SystemGroups.user(name, cib));
    } catch (IpcException e) {
      throw new AdminException(Kind.UNAVAILABLE, e.error().reason(), e.error().remedy());
    }
  }

  private Cib read() throws AdminException {
    try {
      return Cib.of(InputFiles.document(file.toString()));
    } catch (XmlException | CibException e) {
      throw new AdminException(
          Kind.DATA, "'" + file + "' is no CIB: " + e.getMessage(), "Mend it first.");
    } catch (IOException e) {
      throw new AdminException(
          Kind.NO_SUCH,
          "'" + file + "' can't be read: " + InputFiles.reason(e),
          "Name a CIB that is there.");
    }
  }

  @Override
  public void overwrite(Element cib) throws AdminException {
    try {
      PrivateFiles.overwrite(file, Xml.writeBare(cib));
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, "'" + file + "' can't be written: " + e, "Nothing was changed.");
    }
  }
}
