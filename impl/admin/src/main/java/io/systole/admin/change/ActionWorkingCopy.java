package io.systole.admin.change;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.Session;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.plan.Fencing;
import io.systole.admin.plan.PlanPreview;
import io.systole.admin.view.UnreadableElementGuard;
import io.systole.cib.Author;
import io.systole.cib.CibVersion;
import io.systole.cib.Finding;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.configuration.ConfigurationEdits;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEditCodec;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The copy of a CIB on which an action records its steps. Nothing here reaches the cluster. */
public final class ActionWorkingCopy {

  private final Session session;
  private final Element cib;
  private final RecordingCib copy;
  private final Set<String> notes = new LinkedHashSet<>();
  private UnreadableElementGuard hidden = UnreadableElementGuard.NONE;
  private SuccessCriteria expectation = SuccessCriteria.NONE;
  private Predicate<Finding> tolerated = _ -> false;
  private boolean revealsSecret;

  ActionWorkingCopy(Session session, Element cib, boolean live) throws AdminException {
    this.session = session;
    this.cib = cib;
    this.copy = new RecordingCib(cib, live);
  }

  static ActionWorkingCopy read(Session session, CibAccess access) throws AdminException {
    ActionWorkingCopy target = new ActionWorkingCopy(session, access.query(""), access.isLive());
    access
        .askIfRestricted(new UnreadableElementGuard.Shared())
        .ifPresent(parts -> {
          target.hidden = parts;
          target.copy.leaveValidationToCluster();
        });
    return target;
  }

  /** The steps that an action recorded in {@code tryOut}, and the CIB after these steps. */
  public record Trial(List<ChangeStep> steps, Element cib) {}

  /**
   * Tries an action on a separate CIB, {@code other}. The action's steps are only returned. Its
   * notes, affected resources and tolerated errors are added to this working copy.
   */
  public Trial tryOut(Action<?> action, Element other) throws AdminException {
    ActionWorkingCopy part = new ActionWorkingCopy(session, other, copy.isLive());
    part.hidden = hidden;
    if (copy.isPartial()) {
      part.copy.leaveValidationToCluster();
    }
    var _ = action.perform(part);
    notes.addAll(part.notes);
    concerns(part.expectation.resources());
    tolerate(part.tolerated);
    return new Trial(part.steps(), part.copy.root());
  }

  /** The ids of visible elements that are referenced from CIB parts that the user cannot read. */
  public Set<String> sharedWithHidden() {
    return hidden.shared();
  }

  public Session session() {
    return session;
  }

  /** The CIB as it was read before the action. */
  public Element cib() {
    return cib;
  }

  /** The copy of the CIB with all steps so far. Each change to it is recorded as a step. */
  public CibAccess access() {
    return copy;
  }

  /** Records edits. The cluster refuses them if somebody changes the configuration first. */
  public CibVersion applyIfUnchanged(List<CibEdit> edits) throws AdminException {
    return edits.isEmpty()
        ? seen(cib).orElse(CibVersion.ZERO)
        : versionOf(copy.change(boundTo(cib, edits)));
  }

  /** Records edits that lead to the given CIB. A concurrent change does not make them fail. */
  public void merge(Element edited) throws AdminException {
    ImmutableList<CibEdit> edits = ConfigurationEdits.between(cib, edited);
    if (edits.size() == 1 && edits.getFirst() instanceof CibEdit.Modify only) {
      copy.modify(only.section(), only.fragment());
    } else if (!edits.isEmpty()) {
      Element _ = copy.change(CibEditCodec.write(CibChange.of(edits)));
    }
  }

  /** Adds a step that changes the CIB temporarily, until the caller's session ends. */
  public void holdForSession(Element held) throws AdminException {
    Element _ = copy.change(change(held, ""));
  }

  /**
   * Records a step that stops resources temporarily.
   *
   * @param held the CIB with the settings that stop the resources
   * @param free the same CIB without those settings
   */
  public ChangeStep.Hold hold(String purpose, Element held, Element free) throws AdminException {
    return hold("temporary stop", purpose, change(held, ""), marks(held, free));
  }

  /** Adds a temporary ban that forces a promotion on the given node, until that node is lost. */
  public ChangeStep.Hold holdFor(String node, String purpose, Element held) throws AdminException {
    return hold("temporary ban", purpose, change(held, node), marks(held, cib));
  }

  private ChangeStep.Hold hold(
      String name, String purpose, Element change, ImmutableSet<String> marks)
      throws AdminException {
    session.requireOwnCluster();
    ChangeStep.Hold hold = new ChangeStep.Hold(name, purpose, change, marks);
    copy.record(hold, change.children());
    return hold;
  }

  private Element change(Element held, String node) {
    return boundTo(cib, ConfigurationEdits.between(cib, held))
        .with(CibEditCodec.AUTHOR, new Author.Command("", "", node).text());
  }

  private static ImmutableSet<String> marks(Element held, Element free) {
    return Sets.difference(TemporaryChanges.ids(held), TemporaryChanges.ids(free)).immutableCopy();
  }

  public void await(ChangeStep.Wait wait) throws AdminException {
    copy.record(wait, List.of());
  }

  /** Records one step that both ends a temporary stop or ban and makes an edit. */
  public CibVersion release(ChangeStep.Hold hold, ChangeStep.Rewrite edit) throws AdminException {
    Element free = hold.undone(copy.root());
    Element edited = edit.of(free);
    copy.record(
        new ChangeStep.Release(hold, edit, ConfigurationDiff.between(free, edited)),
        boundTo(cib, ConfigurationEdits.between(copy.root(), edited)).children());
    return seen(copy.root()).orElseThrow();
  }

  /**
   * Adds a step that runs code instead of changing the CIB.
   *
   * @param asIf edits that imitate the effect of that code in the preview
   */
  public void call(ChangeStep.Call call, Element... asIf) throws AdminException {
    copy.record(call, List.of(asIf));
  }

  /** Makes the preview include edits that an agent or a later step will make. Nothing is sent. */
  public void assume(List<Element> edits) throws AdminException {
    call(() -> {}, edits.toArray(Element[]::new));
  }

  /**
   * Records a fencing. The preview imitates the fencing by setting the node attribute "terminate",
   * so the user needs the right to write that attribute.
   */
  public void fence(Fencing fencing, ChangeStep.Call call) throws AdminException {
    copy.record(
        new ChangeStep.Fence(fencing, call),
        List.of(
            CibFragments.transientAttribute(cib, fencing.node(), "terminate", Optional.of("1"))));
  }

  /** The plan after all steps so far, as a preview shows it. */
  public PlanPreview plan() throws AdminException {
    return StepSimulation.of(this, Instant.now()).plan();
  }

  /** Adds a note on a consequence that the preview's changes and plan do not show. */
  public void note(String text) {
    notes.add(text);
  }

  /** Makes {@code --wait} check the state of these resources, even if no step touches them. */
  public void concerns(Collection<String> resources) {
    expectation = expectation.with(resources);
  }

  /** Makes {@code --wait} report a failure unless the cluster reaches this goal. */
  public void expect(GoalState goal) {
    expectation = expectation.with(goal);
  }

  /** Turns the matching configuration errors into notes, so that they do not stop the action. */
  public void tolerate(Predicate<Finding> errors) {
    tolerated = tolerated.or(errors);
  }

  /** Allows the action to put the value of a stored secret into the CIB. */
  public void revealSecret() {
    revealsSecret = true;
  }

  boolean revealsSecret() {
    return revealsSecret;
  }

  public static CibVersion versionOf(Element changed) {
    return CibVersion.parse(changed.attribute("version", "")).orElse(CibVersion.ZERO);
  }

  RecordingCib copy() {
    return copy;
  }

  List<ChangeStep> steps() {
    return copy.recorded().stream().map(RecordingCib.Recorded::step).toList();
  }

  ImmutableList<String> notes() {
    return ImmutableList.copyOf(notes);
  }

  SuccessCriteria expectation() {
    return expectation;
  }

  boolean tolerates(Finding error) {
    return tolerated.test(error);
  }

  /** A change that is refused if the configuration has changed since {@code cib} was read. */
  static Element boundTo(Element cib, List<CibEdit> edits) {
    CibChange change = CibChange.of(ImmutableList.copyOf(edits));
    return CibEditCodec.write(seen(cib).map(change::boundTo).orElse(change));
  }

  /** The version of the CIB's configuration. Empty if access lists hide the version. */
  private static Optional<CibVersion> seen(Element cib) {
    return CibVersion.parse(
        cib.attribute("admin_epoch", "") + "." + cib.attribute("epoch", "") + ".0");
  }
}
