package io.systole.admin.change;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.Redaction;
import io.systole.admin.plan.PlanPreview;
import io.systole.admin.plan.Step;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The effect that an action would have.
 *
 * @param basis a digest of the administrators' settings before the action, to detect later changes
 * @param steps the phases of an action such as a restart (stop, wait, end the stop), one sentence
 *     each; empty for a plain edit
 * @param notes consequences that neither {@code difference} nor {@code plan} shows
 * @param warnings the warnings of the agents that have checked the new values
 */
public record Preview(
    ConfigurationDiff difference,
    PlanPreview plan,
    String basis,
    ImmutableList<String> steps,
    ImmutableList<String> notes,
    ImmutableList<String> warnings) {

  Preview with(List<String> ofAgents) {
    return new Preview(difference, plan, basis, steps, notes, ImmutableList.copyOf(ofAgents));
  }

  static String basisOf(Element cib) {
    return ConfigurationFile.ofAdministrators(cib).digest().toString();
  }

  /**
   * A digest of the configuration without its secrets, so the digest cannot help to guess a secret.
   * The CIB's version is included, so changing a secret still changes the digest.
   */
  public static String basisWithoutSecrets(Element cib) {
    return new Redaction(_ -> false)
        .of(ConfigurationFile.ofAdministrators(cib))
        .with("version", cib.attribute("admin_epoch", "") + "." + cib.attribute("epoch", ""))
        .digest()
        .toString();
  }

  static boolean isBasisOf(String basis, Element cib) {
    return basis.equals(basisOf(cib)) || basis.equals(basisWithoutSecrets(cib));
  }

  /** Fails if the plan stops, restarts or demotes a service that runs. */
  public void requireNoInterruption() throws AdminException {
    List<Step> steps = plan.interruptions();
    if (!steps.isEmpty()) {
      throw new AdminException(
          Kind.UNSAFE,
          "this would interrupt a running service: " + steps.getFirst().text(),
          "Nothing was changed.");
    }
  }

  /** The ids of all objects that the action changes, or that the plan acts on. */
  public Set<String> concerned() {
    return Stream.concat(
            difference.items().stream().map(ConfigurationDiff.Item::id),
            plan.caused().stream().map(Step::resource))
        .map(id -> id.replaceFirst(":[0-9]+$", ""))
        .collect(Collectors.toSet());
  }

  /** The difference and the plan, for people. */
  public List<String> lines() {
    return ImmutableList.<String>builder()
        .addAll(
            difference.isEmpty()
                ? List.of("The configuration stays as it is.")
                : difference.lines())
        .addAll(notes.stream().map(note -> "note: " + note).toList())
        .addAll(warnings.stream().map(warning -> "warning: " + warning).toList())
        .addAll(steps.isEmpty() ? List.of() : List.of("", "The command takes these steps:"))
        .addAll(steps.stream().map(step -> "  * " + step).toList())
        .add("")
        .addAll(plan.lines())
        .build();
  }
}
