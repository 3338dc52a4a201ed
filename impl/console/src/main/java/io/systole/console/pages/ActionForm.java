package io.systole.console.pages;

import static io.systole.console.pages.Html.all;
import static io.systole.console.pages.Html.attr;
import static io.systole.console.pages.Html.flag;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.agents.AgentDescription;
import io.systole.admin.agents.AgentList;
import io.systole.admin.catalog.ActionField;
import io.systole.admin.catalog.ConstraintAndOptionActions;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.NameValueArguments;
import io.systole.admin.edits.AddConstraint;
import io.systole.admin.edits.SetOptions;
import io.systole.admin.settings.Setting;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ResourceDefinition;
import io.systole.cib.options.CibOption;
import io.systole.cib.options.OptionScope;
import io.systole.cib.options.SetKind;
import io.systole.cib.secrets.SecretNames;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.console.actions.ActionType;
import io.systole.console.http.RequestFields;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The form of an action. A resource's fields come from its agent's metadata. The fields for options
 * come from the table of options.
 *
 * <p>The form sends each setting together with its initial value. Only changed settings are passed
 * to the action. So the form does not overwrite secrets, or settings that another user has changed.
 */
final class ActionForm {
  private static final String FIRST = "was-";
  static final String FURTHER = "further-";
  private static final String RESOURCE = "resource";

  /** The actions that need input from the user before they can be previewed. */
  private static final ImmutableSet<String> ASKING =
      ImmutableSet.of(
          "move", "ban", "create-resource", "update-resource", "add-constraint", "set-options");

  private final PageRequest visit;
  private final ActionType type;

  private record Offer(String name, String help, String standard, List<String> choices) {}

  ActionForm(PageRequest visit, ActionType type) {
    this.visit = visit;
    this.type = type;
  }

  boolean asks() {
    return ASKING.contains(type.name()) || ActionArgumentsForm.isOf(type);
  }

  /** Whether the user is creating a resource, and has yet to choose its agent. */
  boolean lacksAgent() {
    return type.name().equals("create-resource") && visit.value("agent").isEmpty();
  }

  /** The submitted values. Settings that the user left as they were are omitted. */
  RequestFields values() throws AdminException {
    ImmutableListMultimap.Builder<String, String> values = ImmutableListMultimap.builder();
    for (ActionField field : type.fields()) {
      String name = field.name();
      if (field.syntax() == ActionField.Syntax.INPUT) {
        continue;
      }
      if (field.isPairs()) {
        visit
            .fields()
            .pairs(name)
            .forEach((key, value) -> {
              if (!value.equals(visit.value(FIRST + name + "." + key))) {
                values.put(name + "." + key, value);
              }
            });
        NameValueArguments.parse(lines(FURTHER + name))
            .forEach((key, value) -> values.put(name + "." + key, value));
      } else if (!asks() && !field.isArgument() && visit.value(name).isEmpty()) {
        // The URL lacks this field, so use its default. The form will submit the same default
        // later, and the submitted values must equal the previewed values.
        field.choices().stream().findFirst().ifPresent(standard -> values.put(name, standard));
      } else {
        values.putAll(
            name,
            field.shape() == ActionField.Shape.LIST
                    && (!field.isArgument() || ActionArgumentsForm.isOf(type))
                ? lines(name)
                : visit.values(name));
      }
    }
    if (type.name().equals("add-constraint")) {
      values.putAll("subject", visit.values("first")).putAll("subject", visit.values("second"));
    }
    return new RequestFields(values.build());
  }

  Html controls() throws AdminException {
    return switch (type.name()) {
      case "move", "ban" -> all(kept(RESOURCE), node(), described("for"));
      case "create-resource" -> lacksAgent() ? agents() : create();
      case "update-resource" -> update();
      case "add-constraint" -> constraint();
      case "set-options" -> options();
      default ->
          ActionArgumentsForm.isOf(type)
              ? new ActionArgumentsForm(visit, type).controls(this::control)
              : all(type.fields().stream().map(this::control));
    };
  }

  private List<String> lines(String field) {
    return Splitter.on('\n').trimResults().omitEmptyStrings().splitToList(visit.value(field));
  }

  private Html kept(String name) {
    return all(visit.values(name).stream().map(value -> FormControls.hidden(name, value)));
  }

  private Html select(String name, String label, List<String> choices) {
    return FormControls.field(
        name, label, "", FormControls.select(name, choices, visit.value(name), "none"));
  }

  private Html described(String... names) {
    return all(
        type.fields().stream()
            .filter(field -> List.of(names).contains(field.name()))
            .map(this::control));
  }

  /** Renders a field. Positional arguments, like the resource, come from the URL and are hidden. */
  private Html control(ActionField field) {
    String name = field.name();
    String label = Ascii.toUpperCase(name.substring(0, 1)) + name.substring(1);
    if (field.isArgument()) {
      return kept(name);
    }
    return switch (field.shape()) {
      case FLAG -> FormControls.check(name, field.help(), visit.fields().flag(name));
      case LIST -> area(name, label, field.help() + " One per line.");
      case PAIRS, NEW_PAIRS ->
          area(FURTHER + name, label, "One " + field.placeholder() + " per line.");
      case REQUIRED, OPTIONAL ->
          field.choices().isEmpty()
              ? text(name, label, field.help(), false)
              : select(name, label, field.choices());
    };
  }

  private Html text(String name, String label, String help, boolean required) {
    return FormControls.field(
        name,
        label,
        help,
        tag(
            "input",
            FormControls.named(name),
            attr("value", visit.value(name)),
            flag("required", required)));
  }

  /** A text area. The server never fills it in, because its text may have a secret. */
  private static Html area(String name, String label, String help) {
    return FormControls.field(
        name, label, help, tag("textarea", FormControls.named(name), attr("rows", 2)));
  }

  private Html node() {
    Set<String> active =
        visit
            .now()
            .states()
            .around(visit.value(RESOURCE))
            .map(one -> (Set<String>) one.places().keySet())
            .orElse(Set.of());
    boolean ban = type.name().equals("ban");
    Stream<String> nodes =
        visit.now().status().nodes().values().stream()
            .sorted(
                Comparator.comparing(node -> !node.online() || active.contains(node.name()) != ban))
            .map(ClusterStatus.Node::name);
    return FormControls.field(
        "node",
        "Node",
        "",
        FormControls.select(
            "node",
            Stream.concat(nodes, ban ? Stream.of() : Stream.of("")).toList(),
            visit.value("node"),
            "any other node"));
  }

  private Html agents() throws AdminException {
    return FormControls.field(
        "agent",
        "Agent",
        "Type a part of its name. A unit of systemd is written systemd:NAME.",
        all(
            tag(
                "input",
                FormControls.named("agent"),
                attr("list", "agents"),
                attr("autocomplete", "off"),
                attr("placeholder", "ocf:heartbeat:IPaddr2"),
                flag("required", true)),
            tag(
                "datalist",
                attr("id", "agents"),
                AgentList.of(visit.session().agentCatalog(), "").agents().stream()
                    .map(name -> tag("option", attr("value", name))))));
  }

  private Html create() throws AdminException {
    AgentDescription agent =
        AgentDescription.of(visit.session().agentCatalog(), visit.value("agent"));
    return all(
        FormControls.hidden("agent", agent.agent()),
        tag(
            "p",
            tag("code", agent.agent()),
            " ",
            tag("span.quiet", agent.metadata().description())),
        text(RESOURCE, "Name", "", true),
        settings(parameters(agent), _ -> List.of()),
        more(
            "Group or clone", false, described("group", "before", "after", "clone", "promotable")));
  }

  private Html update() throws AdminException {
    String id = visit.fields().required(RESOURCE);
    Element definition = ResourceDefinition.of(visit.now().configuration(), id).definition();
    List<Offer> parameters = List.of();
    Html remark = Html.NONE;
    if (definition.has("type")) {
      try {
        parameters =
            parameters(
                AgentDescription.of(
                    visit.session().agentCatalog(), AgentCatalog.nameOf(definition).toString()));
      } catch (AdminException e) {
        remark = tag("p.notice.tone-warning", Widgets.sentence(e.getMessage()));
      }
    }
    return all(
        kept(RESOURCE),
        remark,
        settings(parameters, kind -> visit.now().settings().ofResource(id, kind)));
  }

  private static List<Offer> parameters(AgentDescription agent) {
    Stream<Offer> own =
        agent.metadata().parameters().stream()
            .sorted(Comparator.comparing(one -> !agent.required().contains(one.name())))
            .map(one ->
                new Offer(
                    one.name(),
                    (agent.required().contains(one.name()) ? "Required. " : "") + one.description(),
                    one.defaultValue().orElse(""),
                    choices(one.type(), List.of())));
    return Stream.concat(
            own,
            agent.agent().startsWith("stonith:")
                ? options(OptionScope.FENCING).stream()
                : Stream.empty())
        .toList();
  }

  private Html settings(List<Offer> parameters, Function<SetKind, List<Setting>> present) {
    return all(
        pairs("parameter", parameters, present.apply(SetKind.PARAMETERS)),
        more(
            "Meta-attributes",
            isGiven("meta"),
            pairs("meta", options(OptionScope.RESOURCE), present.apply(SetKind.OPTIONS))),
        more(
            "Operations, utilization and further parameters",
            false,
            all(
                described("operation", "add-op", "remove-op"),
                pairs("utilization", List.of(), present.apply(SetKind.UTILIZATION)),
                described("utilization"),
                area(
                    FURTHER + "parameter",
                    "Further parameters",
                    "One NAME=VALUE per line. NAME= removes a parameter, also a hidden one."),
                described("force"))));
  }

  /**
   * Whether the user followed a link that presets one setting, such as {@code meta.NAME}. Such a
   * link has exactly one field with the prefix, while a submitted form has many.
   */
  private boolean isGiven(String prefix) {
    return visit.fields().pairs(prefix).size() == 1;
  }

  private Html constraint() throws AdminException {
    AddConstraint.Type kind = AddConstraint.Type.named(visit.fields().required("type"));
    List<String> resources =
        CibFragments.resourceIds(visit.now().configuration()).stream().toList();
    List<String> nodes =
        Stream.concat(visit.now().status().nodes().keySet().stream(), Stream.of("")).toList();
    Html score =
        pairs(
            "setting",
            List.of(
                new Offer(
                    "score",
                    "INFINITY means must, -INFINITY must not. A number is a preference.",
                    "INFINITY",
                    List.of())),
            List.of());
    return all(
        kept("type"),
        select("first", kind == AddConstraint.Type.ORDER ? "Start first" : "Resource", resources),
        switch (kind) {
          case LOCATION ->
              all(
                  select("second", "On node", nodes),
                  text(
                      "rule", "Or by a rule", "Such as: site eq east. Choose no node then.", false),
                  score);
          case COLOCATION -> all(select("second", "Runs with", resources), score);
          case ORDER ->
              all(
                  select("second", "Then start", resources),
                  pairs(
                      "setting",
                      List.of(
                          new Offer(
                              "kind",
                              "",
                              "Mandatory",
                              List.of("Mandatory", "Optional", "Serialize"))),
                      List.of()));
          case TICKET -> text("second", "Needs the ticket", "", true);
        },
        area(
            FURTHER + "setting",
            "Further settings",
            "One NAME=VALUE per line, such as id=web-with-db."));
  }

  private Html options() {
    SetOptions.Scope scope = ConstraintAndOptionActions.scope(visit.value("scope"));
    OptionScope table =
        switch (scope) {
          case CLUSTER -> OptionScope.CLUSTER;
          case RESOURCE_DEFAULTS -> OptionScope.RESOURCE;
          case OPERATION_DEFAULTS -> OptionScope.OPERATION;
        };
    List<Setting> present = visit.now().settings().ofSection(scope.section(), scope.kind());
    Map<Boolean, List<Offer>> known =
        options(table).stream()
            .collect(
                Collectors.partitioningBy(one ->
                    present.stream().anyMatch(set -> set.name().equals(one.name()))
                        || (isGiven("option")
                            && visit.fields().pairs("option").containsKey(one.name()))));
    return all(
        kept("scope"),
        pairs("option", known.getOrDefault(true, List.of()), present),
        more(
            "Options that have their default",
            present.isEmpty(),
            pairs("option", known.getOrDefault(false, List.of()), List.of())),
        described("force"));
  }

  private static List<Offer> options(OptionScope scope) {
    return scope.options().stream()
        .map(CibOption::facts)
        .filter(facts -> facts.obeyed() && !facts.outworn())
        .map(facts ->
            new Offer(
                facts.word(),
                facts.meaning(),
                facts.standardForPeople(),
                choices(facts.type().fieldName(), facts.choices())))
        .toList();
  }

  private static List<String> choices(String type, List<String> listed) {
    return type.equals("boolean") ? List.of("true", "false") : listed;
  }

  private static Html more(String summary, boolean open, Html content) {
    return tag("details", flag("open", open), tag("summary", summary), tag("div.body", content));
  }

  private Html pairs(String prefix, List<Offer> offered, List<Setting> inEffect) {
    Map<String, Setting> present = new LinkedHashMap<>();
    inEffect.forEach(one -> present.putIfAbsent(one.name(), one.withoutSecret()));
    Map<String, Offer> settings = new LinkedHashMap<>();
    offered.forEach(one -> settings.putIfAbsent(one.name(), one));
    present
        .keySet()
        .forEach(name -> settings.putIfAbsent(name, new Offer(name, "", "", List.of())));
    return all(
        settings.values().stream()
            .map(one ->
                pair(
                    prefix + "." + one.name(), one, Optional.ofNullable(present.get(one.name())))));
  }

  private Html pair(String field, Offer setting, Optional<Setting> inEffect) {
    String present = inEffect.map(Setting::value).orElse("");
    boolean hidden = !present.isEmpty() && !isShown(setting.name(), present);
    String now = hidden ? "" : present;
    boolean sent = visit.fields().values().containsKey(field);
    String first = sent ? visit.value(FIRST + field) : now;
    String value = sent ? visit.value(field) : now;
    Html control;
    if (setting.choices().isEmpty()) {
      boolean secret = SecretNames.isSecret(setting.name());
      control =
          tag(
              "input",
              FormControls.named(field),
              attr("type", secret ? "password" : "text"),
              attr("autocomplete", secret ? "new-password" : "off"),
              attr("value", isShown(setting.name(), value) ? value : ""),
              attr(
                  "placeholder",
                  hidden ? "hidden; it stays unless you type a new value" : setting.standard()));
    } else {
      List<String> choices = Stream.concat(Stream.of(""), setting.choices().stream()).toList();
      control =
          FormControls.select(
              field,
              choices,
              value,
              setting.standard().isEmpty() ? "default" : "default (" + setting.standard() + ")");
    }
    return FormControls.field(
        field,
        setting.name(),
        (setting.help() + inEffect.map(one -> " (Origin: " + one.origin() + ")").orElse(""))
            .strip(),
        all(control, when(!first.isEmpty(), FormControls.hidden(FIRST + field, first))));
  }

  /** Whether a form may show the value. Secrets and values with a line break are hidden. */
  private static boolean isShown(String name, String value) {
    return !value.contains(SecretNames.HIDDEN)
        && SecretRedaction.STANDARD.value(name, value).equals(value)
        && value.chars().noneMatch(Character::isISOControl);
  }
}
