package io.systole.tools.preflight;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.admin.checks.Check;
import io.systole.tools.Terminal;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The result of the checks, {@code <checks>}, for people and for test dashboards. */
final class CheckOutput {
  private CheckOutput() {}

  /** Prints the findings. One that several nodes share is printed once. */
  static void text(Element checks, Terminal terminal) {
    Map<Element, List<String>> places = new LinkedHashMap<>();
    for (Element scope : checks.children()) {
      scope
          .children("finding")
          .forEach(
              finding -> places.computeIfAbsent(finding, _ -> new ArrayList<>()).add(name(scope)));
    }
    places.forEach((finding, where) -> {
      String severity = finding.has("silenced") ? "silenced" : finding.attribute("severity", "");
      terminal.line(severity + ": " + finding.attribute("found", ""));
      String remedy =
          finding
              .attribute("silenced")
              .map(why -> "until " + why)
              .orElse(finding.attribute("remedy", ""));
      if (!remedy.isEmpty()) {
        terminal.line("    " + remedy);
        terminal.line(
            lenientFormat(
                "    (%s, %s; expected: %s)",
                finding.id(), String.join(" ", where), finding.attribute("expected", "")));
      }
    });
  }

  /** A test case for each check. Errors and warnings are failures. */
  static Element junit(Element checks) {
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

  private static Element testCase(Element checks, Check check) {
    Element test = Element.of("testcase", "classname", "systole", "name", check.id());
    StringBuilder text = new StringBuilder();
    String outcome = check.severity().equals("note") ? "system-out" : "failure";
    for (Element scope : checks.children()) {
      for (Element finding : scope.children("finding")) {
        if (finding.id().equals(check.id())) {
          outcome = finding.has("silenced") ? "skipped" : outcome;
          text.append(
              lenientFormat(
                  "%s: %s; expected: %s; %s\n",
                  name(scope),
                  finding.attribute("found", ""),
                  finding.attribute("expected", ""),
                  finding.attribute("remedy", "")));
        }
      }
    }
    return text.isEmpty()
        ? test
        : test.plus(Element.builder(outcome).text(text.toString()).build());
  }

  private static String name(Element scope) {
    return scope.attribute("name", "cluster");
  }
}
