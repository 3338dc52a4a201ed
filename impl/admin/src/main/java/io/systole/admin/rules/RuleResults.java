package io.systole.admin.rules;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.cib.rules.Explanation;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The results of evaluating the CIB's {@code <rule>} elements, each with an explanation. */
public record RuleResults(ImmutableList<Result> results) {

  /** The result of one rule, for one node if the rule tests node attributes. */
  public record Result(String rule, Optional<String> node, Explanation explanation) {}

  /** Evaluates the rules with these ids, or all rules if {@code ids} is empty. */
  public static RuleResults of(RuleCheck check, List<String> ids, RuleCheck.Asked asked)
      throws AdminException {
    List<Element> rules = new ArrayList<>(ids.isEmpty() ? check.rules() : List.of());
    for (String id : ids) {
      rules.add(
          check
              .rule(id)
              .orElseThrow(() ->
                  AdminException.noSuch(
                      "rule", id, check.rules().stream().map(Element::id).toList())));
    }
    ImmutableList.Builder<Result> results = ImmutableList.builder();
    for (Element rule : rules) {
      for (RuleCheck.Answer answer : check.answers(rule, asked)) {
        results.add(new Result(rule.id(), answer.node().map(Node::name), answer.explanation()));
      }
    }
    return new RuleResults(results.build());
  }
}
