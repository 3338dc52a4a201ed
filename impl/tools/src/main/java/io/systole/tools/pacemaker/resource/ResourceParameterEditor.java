package io.systole.tools.pacemaker.resource;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.tools.pacemaker.TextOrXmlOutput;
import io.systole.tools.pacemaker.attribute.AttributeTool;
import io.systole.xml.Element;
import io.systole.xml.XmlNames;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads, sets or removes one parameter, meta-attribute or utilization of a resource. */
final class ResourceParameterEditor {

  private final CrmResourceInvocation request;
  private final TextOrXmlOutput answer;
  private final String name;
  private final SetKind kind;

  ResourceParameterEditor(CrmResourceInvocation request, String option) {
    this.request = request;
    this.answer = request.answer();
    this.name = request.line().getOptionValue(option);
    SetKind other = request.has("utilization") ? SetKind.UTILIZATION : SetKind.PARAMETERS;
    this.kind = request.has("meta") ? SetKind.OPTIONS : other;
  }

  void get() throws AdminException {
    Resource resource = request.resource();
    String value = values(resource).get(name);
    if (value == null) {
      answer.warn("Attribute '" + name + "' not found for '" + resource.configId() + "'");
    } else if (answer.isXml()) {
      answer.add(Element.of("attribute", "name", name, "value", value));
    } else {
      request.context().terminal().document(value + "\n");
    }
  }

  private Map<String, String> values(Resource resource) throws AdminException {
    ClusterState cluster = request.cluster();
    if (request.has("element")) {
      return request.element(resource).attributes();
    }
    Map<String, String> utilization = new HashMap<>();
    if (kind == SetKind.UTILIZATION) {
      cluster.sets().read(resource.xml(), kind, cluster.ruleInput(), utilization);
      return utilization;
    }
    return kind == SetKind.OPTIONS
        ? resource.meta()
        : Parameters.of(cluster, resource, request.node().orElse(resource.status().onlyRunning()));
  }

  void set() throws AdminException {
    String value = PacemakerOptions.needed(request.line(), "parameter-value");
    if (request.has("element")) {
      if (!XmlNames.isAttributeName(name)) {
        throw AdminException.usage(
            "'" + name + "' can't be an attribute of an element", "Leave out --element.");
      }
      replace(request.element(request.resource()).with(name, value));
      answer.note("Set attribute: name=" + name + " value=" + value);
      return;
    }
    Element.Builder settings = Element.builder("resource-settings");
    for (Resource resource : withDependents()) {
      for (Element owner : owners(resource, "update")) {
        settings.child(set(owner, value));
      }
    }
    answer.add(settings.build());
  }

  private Element set(Element owner, String value) throws AdminException {
    Optional<Element> holder =
        sets(owner).filter(set -> pairs(set).findAny().isPresent()).findFirst();
    String setId =
        holder
            .or(() -> sets(owner).filter(CibFragments::isPlainSet).findFirst())
            .map(Element::id)
            .orElse(request.line().getOptionValue("set-name", owner.id() + "-" + kind.tag()));
    String id =
        holder
            .flatMap(set -> pairs(set).findFirst())
            .map(Element::id)
            .orElse(request.line().getOptionValue("nvpair", CibFragments.pairId(setId, name)));
    Element fragment =
        Element.of(owner.name(), "id", owner.id())
            .plus(Element.of(kind.tag(), "id", setId).plus(NvPair.of(id, name, value)));
    request
        .access()
        .edit(Element.of("modify", "section", "resources", "create", "true").plus(fragment));
    answer.note(
        lenientFormat(
            "Set '%s' option: id=%s%s name=%s value=%s",
            owner.id(), id, holder.isEmpty() ? " set=" + setId : "", name, value));
    return fragment;
  }

  void delete() throws AdminException {
    if (request.has("element")) {
      replace(request.element(request.resource()).without(name));
      answer.note("Deleted attribute: " + name);
      return;
    }
    for (Element owner : owners(request.resource(), "delete")) {
      for (Element pair : own(owner)) {
        request
            .access()
            .edit(
                Element.of("delete", "section", "resources")
                    .plus(Element.of(NvPair.TAG, "id", pair.id())));
        answer.note(
            lenientFormat("Deleted '%s' option: id=%s name=%s", owner.id(), pair.id(), name));
      }
    }
  }

  /** Replaces the resource. As in Pacemaker, the CIB's epoch rises even if nothing has changed. */
  private void replace(Element resource) throws AdminException {
    request
        .access()
        .edit(Element.of("replace", "section", "resources").plus(resource), Element.of("bump"));
  }

  /** The named resource, and with {@code --recursive} all resources colocated with it. */
  private ImmutableSet<Resource> withDependents() throws AdminException {
    if (!request.has("recursive") || kind != SetKind.OPTIONS) {
      return ImmutableSet.of(request.resource());
    }
    Preferences preferences = Preferences.of(request.cluster());
    Set<Resource> all = new LinkedHashSet<>();
    Deque<Resource> next = new ArrayDeque<>(ImmutableList.of(request.resource()));
    while (!next.isEmpty()) {
      Resource resource = next.pop();
      if (all.add(resource)) {
        preferences.dependents(resource).stream()
            .sorted(ConstraintTree.BY_NAME.reversed())
            .filter(with -> with.score() > 0)
            .forEach(with -> next.push(with.dependent()));
      }
    }
    return ImmutableSet.copyOf(all);
  }

  /**
   * The resources in which to change the value. For a meta-attribute, the result includes child
   * resources that set the attribute themselves, since a child's value overrides its parent's.
   */
  private List<Element> owners(Resource resource, String verb) throws AdminException {
    Element named = request.element(resource);
    if (kind != SetKind.OPTIONS || request.has("force")) {
      return ImmutableList.of(named);
    }
    List<Element> all =
        holders(request.element(resource.top())).stream()
            .flatMap(holder -> own(holder).stream())
            .toList();
    if (all.size() > 1) {
      AttributeTool.reportSeveral(answer, name, all);
    }
    Resource parent = resource.parent();
    if (parent != null && parent.isClone() && !resource.top().isBundle() && own(named).isEmpty()) {
      answer.note(
          lenientFormat(
              "Performing %s of '%s' on '%s', the parent of '%s'",
              verb, name, parent.id(), named.id()));
      return ImmutableList.of(request.element(parent));
    }
    List<Element> children =
        holders(named).stream().filter(holder -> !holder.id().equals(named.id())).toList();
    if (resource.isClone()
        && children.size() == 1
        && named.children().contains(children.getFirst())) {
      answer.note(
          lenientFormat(
              "A value for '%s' already exists in child '%s', performing %s on that instead of"
                  + " '%s'",
              name, children.getFirst().id(), verb, named.id()));
      return children;
    }
    return ImmutableList.<Element>builder().addAll(children).add(named).build();
  }

  /** Finds the resources that set the parameter, in {@code top} or below. Children come first. */
  private List<Element> holders(Element top) {
    return Stream.concat(
            top.children().stream()
                .filter(CibFragments::isResource)
                .flatMap(child -> holders(child).stream()),
            Stream.of(top).filter(owner -> !own(owner).isEmpty()))
        .toList();
  }

  private List<Element> own(Element owner) {
    return sets(owner).flatMap(this::pairs).toList();
  }

  private Stream<Element> sets(Element owner) {
    return owner.children(kind.tag()).stream()
        .filter(set -> isMeant(set, "set-name") && !TemporaryChanges.isTemporary(set));
  }

  private Stream<Element> pairs(Element set) {
    return set.children(NvPair.TAG).stream()
        .filter(pair -> pair.attribute("name", "").equals(name) && isMeant(pair, "nvpair"));
  }

  private boolean isMeant(Element element, String option) {
    return request.line().getOptionValue(option, element.id()).equals(element.id());
  }
}
