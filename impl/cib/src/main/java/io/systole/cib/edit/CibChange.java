package io.systole.cib.edit;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.cib.Author;
import io.systole.cib.Cib;
import io.systole.cib.CibSection;
import io.systole.cib.CibVersion;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.kernel.Epoch;
import io.systole.kernel.OmittedIfEmpty;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/**
 * A client's request to change the CIB. The edits are applied atomically. The change can be
 * conditional on a CIB version and on the epoch of a coordinator.
 *
 * @param ifVersion the version that the CIB must have; a num_updates of 0 matches any num_updates
 * @param epoch the requesting coordinator's epoch; the change is refused if a newer one is known
 * @param dryRun whether to report the result without applying the change
 * @param user the user whose access lists apply; empty for an unrestricted caller
 * @param author the author of the change; empty if the client states no author
 * @param outcome the result that the first node computed before it sent the change to its peers.
 *     Empty until then, and if an older Systole version sent the change
 */
public record CibChange(
    ImmutableList<CibEdit> edits,
    Optional<CibVersion> ifVersion,
    Optional<Epoch> epoch,
    boolean dryRun,
    Optional<CibUser> user,
    @OmittedIfEmpty Optional<Author> author,
    Optional<Outcome> outcome) {

  /**
   * The result of a change, as computed by the node that proposes it to the other nodes.
   *
   * @param from the CIB's version before the change; a num_updates of 0 matches any num_updates
   * @param configuration the digest of the configuration after the change
   */
  public record Outcome(CibVersion from, Digest configuration) {}

  /** Creates a change as a client sends it: {@code author} and {@code outcome} are empty. */
  public CibChange(
      ImmutableList<CibEdit> edits,
      Optional<CibVersion> ifVersion,
      Optional<Epoch> epoch,
      boolean dryRun,
      Optional<CibUser> user) {
    this(edits, ifVersion, epoch, dryRun, user, Optional.empty(), Optional.empty());
  }

  public static CibChange of(CibEdit... edits) {
    return of(ImmutableList.copyOf(edits));
  }

  public static CibChange of(ImmutableList<CibEdit> edits) {
    return new CibChange(edits, Optional.empty(), Optional.empty(), false, Optional.empty());
  }

  /** This change, conditional on the epoch of the coordinator that requests it. */
  public CibChange under(Epoch coordinator) {
    return new CibChange(
        edits, ifVersion, Optional.of(coordinator), dryRun, user, author, Optional.empty());
  }

  public CibChange by(Optional<CibUser> newUser) {
    return new CibChange(edits, ifVersion, epoch, dryRun, newUser, author, Optional.empty());
  }

  public CibChange from(Author writer) {
    return new CibChange(
        edits, ifVersion, epoch, dryRun, user, Optional.of(writer), Optional.empty());
  }

  /** This change, conditional on {@code version} unless it already has a version condition. */
  public CibChange boundTo(CibVersion version) {
    return ifVersion.isPresent()
        ? this
        : new CibChange(edits, Optional.of(version), epoch, dryRun, user, author, Optional.empty());
  }

  /**
   * Appends edits that record who made this change.
   *
   * <p>Access lists would forbid these extra edits. So for a user with access lists, this method
   * returns a different change, which runs with full rights. That change stores the configuration
   * of {@code after}, which has already passed the user's permission check.
   *
   * @param after the CIB that results from this change
   * @param record the edits that update the recorded authors of settings
   * @param signature the XML attributes to set on {@code <cib>}, such as {@code update-user}
   */
  public CibChange signed(Cib before, Cib after, List<CibEdit> record, Element signature) {
    List<CibEdit> notes =
        ImmutableList.<CibEdit>builder()
            .addAll(record)
            .add(new CibEdit.Modify("", signature, false))
            .build();
    boolean restricted = user.flatMap(known -> Acl.of(before, known)).isPresent();
    if (!restricted && edits.size() + notes.size() <= CibEdits.MAX_EDITS) {
      return with(Iterables.concat(edits, notes), user);
    }
    CibEdit result = new CibEdit.Replace("configuration", after.configuration());
    return (signature.has("update-user") || !record.isEmpty())
            && CibChange.of(result).applyTo(before) instanceof EditResult.Applied same
            && same.cib().equals(after)
        ? with(Iterables.concat(List.of(result), notes), Optional.empty())
            .boundTo(before.version().ofConfiguration())
        : this;
  }

  private CibChange with(Iterable<CibEdit> newEdits, Optional<CibUser> newUser) {
    return new CibChange(
        ImmutableList.copyOf(newEdits),
        ifVersion,
        epoch,
        dryRun,
        newUser,
        author,
        Optional.empty());
  }

  /** The requesting user's name; if unset, the {@code update-user} that the last edit writes. */
  public Optional<String> userName() {
    return user.map(CibUser::name)
        .or(() ->
            !edits.isEmpty() && edits.getLast() instanceof CibEdit.Modify note
                ? note.fragment().attribute("update-user")
                : Optional.empty());
  }

  /**
   * Attaches the result that this node has computed, so that its peers can compare their results.
   * Call this method last, because the other methods that copy a change drop the result.
   */
  public CibChange withOutcome(Cib before, EditResult result) {
    boolean meetsStatus =
        ifVersion.filter(version -> version.numUpdates() > 0).isPresent()
            || edits.stream().anyMatch(CibChange::mayDependOnStatus);
    CibVersion from = meetsStatus ? before.version() : before.version().ofConfiguration();
    Outcome known = new Outcome(from, configuration(before, result));
    return new CibChange(edits, ifVersion, epoch, dryRun, user, author, Optional.of(known));
  }

  /** Whether this node has computed a different configuration than the change's sender did. */
  public boolean isMisread(Cib before, EditResult result) {
    return outcome
        .filter(known -> seen(known.from(), before.version()))
        .filter(known -> !known.configuration().equals(configuration(before, result)))
        .isPresent();
  }

  private static Digest configuration(Cib before, EditResult result) {
    return (result instanceof EditResult.Applied applied ? applied.cib() : before)
        .configurationDigest();
  }

  private static boolean mayDependOnStatus(CibEdit edit) {
    return switch (edit) {
      case CibEdit.Modify(String section, Element root, _) when section.isEmpty() ->
          !root.is("cib") || root.child(CibSection.STATUS.tag()).isPresent();
      case CibEdit.Erase _, CibEdit.Bump _ -> false;
      case CibEdit.Replace(String section, Element root) when section.isEmpty() -> !root.is("cib");
      default -> edit.section().isEmpty() || edit.section().equals(CibSection.STATUS.tag());
    };
  }

  /** Applies the edits. The change is refused if the CIB does not match {@code ifVersion}. */
  public EditResult applyTo(Cib cib) {
    if (ifVersion.isPresent() && !seen(ifVersion.get(), cib.version())) {
      return new EditResult.Refused(
          EditRefusalReason.OUTDATED,
          lenientFormat(
              "the CIB has version %s, and the change is for %s", cib.version(), ifVersion.get()),
          "query the CIB again and repeat the change on it");
    }
    return user.flatMap(known -> Acl.of(cib, known))
        .map(acl -> new AclRestrictedEdits(acl, edits).applyTo(cib))
        .orElseGet(() -> CibEdits.apply(cib, edits));
  }

  /** Whether every edit is to the status, so that the configuration cannot be affected. */
  public boolean isAboutStatus() {
    return edits.stream().allMatch(edit -> edit.section().equals(CibSection.STATUS.tag()));
  }

  /**
   * Whether an edit may change the configuration. Edits of the status do not, nor do edits of the
   * attributes of {@code <cib>} that count as status, such as {@code dc-uuid}.
   */
  public boolean mayConfigure() {
    return edits.stream()
        .anyMatch(edit -> !edit.section().equals(CibSection.STATUS.tag()) && !isNote(edit));
  }

  private static boolean isNote(CibEdit edit) {
    return edit instanceof CibEdit.Modify(var _, Element root, var _)
        && root.is("cib")
        && root.children().isEmpty()
        && CibEdits.NOTED.containsAll(root.attributes().keySet());
  }

  private static boolean seen(CibVersion wanted, CibVersion actual) {
    return wanted.numUpdates() == 0
        ? wanted.equals(actual.ofConfiguration())
        : wanted.equals(actual);
  }
}
