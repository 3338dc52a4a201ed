package io.systole.admin.validation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.view.CibQuestion;
import io.systole.admin.view.CibWithAclUser;
import io.systole.kernel.OcfResult;
import io.systole.node.access.CibQuestions;
import io.systole.node.validation.AgentValidationResult;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The problems that agents found in the new parameters of a change, worded for the user.
 *
 * @param refusals rejections of values that a running resource would get
 * @param warnings all other rejections, and the checks that could not be made
 */
public record AgentValidationReport(
    ImmutableList<String> refusals, ImmutableList<String> warnings) {

  public static final AgentValidationReport NONE =
      new AgentValidationReport(ImmutableList.of(), ImmutableList.of());

  /**
   * The exit codes that prove that the resource would fail to start with the new values. Some
   * agents return other error codes even for valid values. So a code outside this set blocks a
   * change only if the agent accepts the resource's present values.
   *
   * <p>Source: OCF Resource Agent API 1.1.
   */
  private static final ImmutableSet<Integer> DEFINITE =
      ImmutableSet.of(
          OcfResult.INVALID_PARAMETER,
          OcfResult.INSUFFICIENT_PRIVILEGES,
          OcfResult.NOT_INSTALLED,
          OcfResult.NOT_CONFIGURED);

  /**
   * Makes the agents validate the values of a {@code <change>}. Fails if the user is not allowed to
   * make the change.
   *
   * @param now the time in seconds since 1970
   */
  public static AgentValidationReport to(
      Element change, CibWithAclUser before, long now, CibQuestions.Controller controller)
      throws AdminException {
    CibWithAclUser after = before.changed(change);
    List<ReconfiguredPrimitive> changed =
        ReconfiguredPrimitive.between(before.whole(), after.whole(), now).stream()
            .sorted(Comparator.comparing(one -> !one.isDecisive()))
            .toList();
    AgentValidationRunner wanted =
        new AgentValidationRunner(
            controller, changed.stream().flatMap(one -> one.call(one.wanted()).stream()).toList());
    AgentValidationRunner present =
        new AgentValidationRunner(
            controller,
            changed.stream()
                .filter(one ->
                    one.isDecisive()
                        && result(one, wanted).stream().anyMatch(AgentValidationReport::isVague))
                .flatMap(one -> one.present().flatMap(one::call).stream())
                .toList());
    ValidationMessages refusals =
        new ValidationMessages(before.visibility().plus(after.visibility()));
    ValidationMessages warnings =
        new ValidationMessages(before.visibility().plus(after.visibility()));
    for (ReconfiguredPrimitive one : changed) {
      Optional<AgentValidationResult> answered = result(one, wanted);
      if (answered.isEmpty()) {
        warnings.leftOut();
        continue;
      }
      AgentValidationResult result = answered.get();
      if (result.exitCode().isEmpty()) {
        warnings.unchecked(one, result.reason());
      } else if (!result.rejects()) {
        warnings.withheld(one);
      } else if (!one.isDecisive()) {
        warnings.rejected(one, result, "");
      } else if (!isVague(result) || presentValuesPass(one, present)) {
        refusals.rejected(one, result, "");
      } else {
        warnings.rejected(one, result, "; the present values do not pass either");
      }
    }
    return new AgentValidationReport(refusals.all(), warnings.all());
  }

  /** Returns all messages as warnings, or fails on a refusal if {@code check} is REFUSES. */
  public ImmutableList<String> judged(AgentValidationMode check) throws AdminException {
    if (check == AgentValidationMode.REFUSES && !refusals.isEmpty()) {
      throw new AdminException(
          AdminException.Kind.UNSAFE,
          refusals.getFirst()
              + (refusals.size() > 1 ? " (and " + (refusals.size() - 1) + " more)" : ""),
          "Nothing was changed, and nothing was stopped. --force accepts the values.");
    }
    return ImmutableList.<String>builder().addAll(refusals).addAll(warnings).build();
  }

  /** Asks for the agents' objections to the new values of a {@code <change>}. */
  public record Validated(Element change, long nowEpochSeconds)
      implements CibQuestion<AgentValidationReport> {
    @Override
    public Class<AgentValidationReport> result() {
      return AgentValidationReport.class;
    }

    @Override
    public boolean asksAgents() {
      return true;
    }

    @Override
    public AgentValidationReport answer(CibWithAclUser view) throws AdminException {
      return answer(view, CibQuestions.Controller.NONE);
    }

    @Override
    public AgentValidationReport answer(CibWithAclUser view, CibQuestions.Controller controller)
        throws AdminException {
      return AgentValidationReport.to(change, view, nowEpochSeconds, controller);
    }
  }

  private static Optional<AgentValidationResult> result(
      ReconfiguredPrimitive one, AgentValidationRunner round) {
    return one.call(one.wanted())
        .map(round::result)
        .orElse(Optional.of(AgentValidationResult.unknown("it is not online")));
  }

  private static boolean isVague(AgentValidationResult result) {
    return result.rejects() && !DEFINITE.contains(result.exitCode().orElseThrow());
  }

  private static boolean presentValuesPass(ReconfiguredPrimitive one, AgentValidationRunner round) {
    return one.present()
        .flatMap(one::call)
        .flatMap(round::result)
        .filter(AgentValidationResult::accepts)
        .isPresent();
  }
}
