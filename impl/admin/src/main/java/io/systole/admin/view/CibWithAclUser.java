package io.systole.admin.view;

import io.systole.admin.AdminException;
import io.systole.admin.cib.CibRefusalMapper;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.edit.EditResult;
import io.systole.xml.Element;
import java.util.Optional;

/** A whole CIB with the user for whom results are filtered. */
public final class CibWithAclUser {
  private final Element whole;
  private final AclVisibility visibility;
  private final Optional<CibUser> user;

  private CibWithAclUser(Element whole, Element seen, Optional<CibUser> user) {
    this.whole = whole;
    this.visibility = AclVisibility.of(whole, seen);
    this.user = user;
  }

  /** Pairs a CIB with a user who may read everything. */
  public static CibWithAclUser of(Element whole) {
    return new CibWithAclUser(whole, whole, Optional.empty());
  }

  /** Pairs a CIB with a user whom access lists restrict. Fails if the user may read nothing. */
  public static CibWithAclUser of(Cib whole, CibUser user) throws AdminException {
    Cib seen =
        seen(whole, user)
            .orElseThrow(() ->
                new AdminException(
                    AdminException.Kind.NOT_ALLOWED,
                    "you may not see anything of the CIB",
                    "Ask an administrator for the right (section acls)."));
    return new CibWithAclUser(whole.root(), seen.root(), Optional.of(user));
  }

  /** The unfiltered CIB. Use it only for computations, and never show it to the user. */
  public Element whole() {
    return whole;
  }

  public AclVisibility visibility() {
    return visibility;
  }

  /**
   * The CIB after a {@code <change>}, for the same user. Fails if the user may not make the change,
   * since its preview could reveal hidden values.
   */
  public CibWithAclUser changed(Element change) throws AdminException {
    try {
      Cib after =
          switch (CibEditCodec.readChange(change).by(user).applyTo(Cib.of(whole))) {
            case EditResult.Applied applied -> applied.cib();
            case EditResult.Refused refused ->
                throw new AdminException(
                    CibRefusalMapper.kind(refused.fault()), refused.reason(), refused.remedy());
          };
      Cib seen = user.map(one -> seen(after, one).orElseGet(Cib::empty)).orElse(after);
      return new CibWithAclUser(after.root(), seen.root(), user);
    } catch (CibException e) {
      throw new AdminException(AdminException.Kind.DATA, String.valueOf(e.getMessage()), "");
    }
  }

  /** Pairs the same user with another CIB, such as the result of a simulation. */
  public CibWithAclUser on(Element other) throws AdminException {
    try {
      return user.isEmpty() ? of(other) : of(Cib.of(other), user.get());
    } catch (CibException e) {
      throw new AdminException(AdminException.Kind.DATA, String.valueOf(e.getMessage()), "");
    }
  }

  private static Optional<Cib> seen(Cib cib, CibUser user) {
    return Acl.of(cib, user).map(acl -> acl.seen(cib)).orElse(Optional.of(cib));
  }
}
