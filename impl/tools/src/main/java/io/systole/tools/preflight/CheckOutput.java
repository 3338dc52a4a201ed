package io.systole.tools.preflight;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.admin.checks.Check;
import io.systole.admin.checks.CheckResults;
import io.systole.admin.checks.CheckResults.Finding;
import io.systole.admin.checks.CheckResults.Scope;
import io.systole.tools.command.Terminal;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats the results of the checks as text, or as JUnit XML for test dashboards. */
final class CheckOutput {
  private CheckOutput() {}

  /** Prints the findings. A finding that several nodes share is printed once. */
  static void text(CheckResults checks, Terminal terminal) {
    Map<Finding, List<String>> places = new LinkedHashMap<>();
    for (Scope scope : checks.scopes()) {
      scope
          .findings()
          .forEach(
              finding -> places.computeIfAbsent(finding, _ -> new ArrayList<>()).add(scope.name()));
    }
    places.forEach((finding, where) -> {
      String severity = finding.silenced().isPresent() ? "silenced" : finding.severity();
      terminal.line(severity + ": " + finding.found());
      String remedy = finding.silenced().map(why -> "until " + why).orElse(finding.remedy());
      if (!remedy.isEmpty()) {
        terminal.line("    " + remedy);
        terminal.line(
            lenientFormat(
                "    (%s, %s; expected: %s)",
                finding.id(), String.join(" ", where), finding.expected()));
      }
    });
  }

  /** Builds a JUnit report with one test case per check. A warning also fails its test case. */
  static Element junit(CheckResults checks) {
    List<Element> cases =
        Arrays.stream(Check.values()).map(check -> testCase(checks, check)).toList();
    return Element.builder("testsuite")
        .attribute("name", "systole cluster check")
        .attribute("tests", cases.size())
        .attribute(
            "failures", cases.stream().filter(one -> one.child("failure").isPresent()).count())
        .children(cases)
        .build();
  }

  private static Element testCase(CheckResults checks, Check check) {
    Element test = Element.of("testcase", "classname", "systole", "name", check.id());
    StringBuilder text = new StringBuilder();
    String outcome = check.severity().equals("note") ? "system-out" : "failure";
    for (Scope scope : checks.scopes()) {
      for (Finding finding : scope.findings()) {
        if (finding.id().equals(check.id())) {
          outcome = finding.silenced().isPresent() ? "skipped" : outcome;
          text.append(
              lenientFormat(
                  "%s: %s; expected: %s; %s\n",
                  scope.name(), finding.found(), finding.expected(), finding.remedy()));
        }
      }
    }
    return text.isEmpty()
        ? test
        : test.plus(Element.builder(outcome).text(text.toString()).build());
  }
}
