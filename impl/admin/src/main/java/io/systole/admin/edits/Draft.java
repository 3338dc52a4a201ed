package io.systole.admin.edits;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.RoleSpelling;
import io.systole.agents.AgentMetadata;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.kernel.AgentName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A configuration that is being edited. Edits stay fast even if the configuration is large. */
public final class Draft {

  static final String RESOURCES = "resources";
  static final String TAGS = "tags";
  static final String CONSTRAINTS = "constraints";

  private static final ImmutableSet<String> REQUIRED =
      ImmutableSet.of("crm_config", "nodes", RESOURCES, CONSTRAINTS);
  private static final ImmutableSet<String> REFERENCES =
      ImmutableSet.of("resource_ref", "obj_ref", "role");
  private static final Pattern ID = Pattern.compile("[\\p{L}_][\\p{L}0-9_.-]*");

  private final Element cib;
  private final Optional<AgentCatalog> agents;
  private final Map<String, SequencedMap<String, Element>> sections = new LinkedHashMap<>();
  private final Set<String> touched = new HashSet<>();

  /** For each id, the key in {@code sections} of the top-level object that contains the id. */
  private final Map<String, String> owners = new HashMap<>();

  private final Multiset<String> referenced = HashMultiset.create();
  private Consumer<String> notes = _ -> {};

  private Element lastPut = Element.of("configuration");
  private boolean replays;

  /**
   * @param agents the installed agents; may be empty if no edit needs an agent's metadata
   */
  public Draft(Element cib, Optional<AgentCatalog> agents) {
    this.cib = cib;
    this.agents = agents;
    for (Element section : configuration().children()) {
      section.children().forEach(object -> store(section.name(), object));
    }
    touched.clear();
  }

  /**
   * A draft for building a whole configuration from a file of commands. It starts empty, except for
   * the nodes of {@code cib} without their attributes. The commands may name nodes and agents that
   * do not exist here.
   */
  public static Draft forReplay(Element cib, Optional<AgentCatalog> agents) {
    Element nodes =
        Element.of("nodes")
            .withChildren(
                cib.at("configuration", "nodes").stream()
                    .flatMap(all -> all.children().stream())
                    .map(node -> node.withChildren(List.of()))
                    .toList());
    Element empty =
        Element.of("configuration")
            .withChildren(
                List.of(
                    Element.of("crm_config"),
                    nodes,
                    Element.of(RESOURCES),
                    Element.of(CONSTRAINTS)));
    return replayingOn(cib.withChildren(List.of(empty)), agents);
  }

  /** A draft in which a file of commands is run on top of an existing configuration. */
  static Draft replayingOn(Element cib, Optional<AgentCatalog> agents) {
    Draft draft = new Draft(cib, agents);
    draft.replays = true;
    return draft;
  }

  /** Starts editing a CIB for an action. Notes for the user appear in the action's preview. */
  public static Draft of(ActionWorkingCopy target, Element cib) {
    Draft draft = new Draft(cib, Optional.of(target.session().agentCatalog()));
    draft.referenced.addAll(target.sharedWithHidden());
    draft.notes = target::note;
    return draft;
  }

  public Element cib() {
    Map<String, Element> all = new LinkedHashMap<>();
    configuration().children().forEach(section -> all.put(section.name(), section));
    for (String name : ConfigurationFile.SECTIONS) {
      if (touched.contains(name) && section(name).isEmpty() && !REQUIRED.contains(name)) {
        all.remove(name);
      } else if (touched.contains(name)) {
        all.put(name, all.getOrDefault(name, Element.of(name)).withChildren(objects(name)));
      }
    }
    Element edited = configuration().withChildren(all.values());
    return cib.withChildren(
        cib.children().stream().map(part -> part.is("configuration") ? edited : part).toList());
  }

  /**
   * Returns the object, such as a resource, that the edits would produce in the given section.
   * Removes added objects from that section afterward, so that the caller can try other edits.
   */
  public Element tryOut(String section, List<ConfigurationEdit> edits) throws AdminException {
    int before = section(section).size();
    lastPut = Element.of(section);
    try {
      for (ConfigurationEdit edit : edits) {
        edit.edit(this);
      }
      return lastPut;
    } finally {
      while (section(section).size() > before) {
        remove(section, section(section).lastEntry().getValue());
      }
    }
  }

  void note(String text) {
    notes.accept(text);
  }

  Element original() {
    return cib;
  }

  boolean isReferenced(String id) {
    return referenced.contains(id);
  }

  boolean hasReferences() {
    return !referenced.isEmpty();
  }

  /** Creates a resolver for references. The whole CIB is built only if the element has any. */
  IdReferenceResolver referencesOf(Element element) {
    return IdReferenceResolver.of(
        element.has("template") || IdReferenceResolver.idsUsedIn(element).findAny().isPresent()
            ? cib()
            : element);
  }

  /**
   * Whether the resource refers to an element that access lists hide from the user. This checks the
   * template, and each {@code id-ref} in the child elements named {@code part}.
   */
  boolean usesHidden(Element resource, String part) {
    IdReferenceResolver references = referencesOf(resource);
    return references.missingTemplate(resource).isPresent()
        || references.withTemplate(resource).children(part).stream()
            .flatMap(IdReferenceResolver::idsUsedIn)
            .anyMatch(id -> references.find(id) == null);
  }

  boolean replays() {
    return replays;
  }

  AgentMetadata metadata(AgentName agent) throws AdminException {
    return agents.orElseThrow().describe(agent);
  }

  public List<Element> objects(String section) {
    return List.copyOf(section(section).values());
  }

  void put(String section, Element object) {
    store(section, RoleSpelling.forSchemaOf(cib, object));
  }

  private void store(String section, Element object) {
    String key = ConfigurationFile.key(object);
    Optional.ofNullable(section(section).put(key, object)).ifPresent(this::forget);
    ids(object).forEach(id -> owners.put(id, key));
    IdReferenceResolver.idsUsedIn(object).forEach(referenced::add);
    lastPut = object;
    touched.add(section);
  }

  void remove(String section, Element object) {
    Optional.ofNullable(section(section).remove(ConfigurationFile.key(object)))
        .ifPresent(this::forget);
    touched.add(section);
  }

  /** Replaces an object of a section by any number of objects, in the same position. */
  void replace(String section, Element object, List<Element> others) {
    String key = ConfigurationFile.key(object);
    if (others.size() == 1 && ConfigurationFile.key(others.getFirst()).equals(key)) {
      put(section, others.getFirst());
      return;
    }
    List<Element> later = new ArrayList<>();
    while (!others.isEmpty() && !section(section).lastEntry().getKey().equals(key)) {
      later.add(section(section).pollLastEntry().getValue());
    }
    remove(section, object);
    others.forEach(other -> put(section, other));
    later.reversed().forEach(other -> section(section).put(ConfigurationFile.key(other), other));
  }

  /** Returns a resource's ancestors, outermost first, and the resource; empty if it is unknown. */
  List<Element> path(String id) {
    Element top = section(RESOURCES).get(owners.getOrDefault(id, ""));
    return top == null ? List.of() : path(top, id);
  }

  private static List<Element> path(Element here, String id) {
    if (here.id().equals(id)) {
      return List.of(here);
    }
    for (Element member : members(here)) {
      List<Element> rest = path(member, id);
      if (!rest.isEmpty()) {
        return ImmutableList.<Element>builder().add(here).addAll(rest).build();
      }
    }
    return List.of();
  }

  static List<Element> members(Element resource) {
    return resource.children().stream().filter(CibFragments::isResource).toList();
  }

  Element resource(String id) throws AdminException {
    List<Element> path = path(id);
    if (path.isEmpty()) {
      throw AdminException.noSuch("resource", id, CibFragments.resourceIds(cib()));
    }
    return path.getLast();
  }

  /** Replaces a resource, at any depth, by any number of resources in the same position. */
  void replaceResource(String id, List<Element> others) {
    List<Element> path = path(id);
    List<Element> replacement = others;
    for (int depth = path.size() - 1; depth > 0; depth--) {
      Element parent = path.get(depth - 1);
      List<Element> children = new ArrayList<>(parent.children());
      int at = children.indexOf(path.get(depth));
      children.remove(at);
      children.addAll(at, replacement);
      replacement = List.of(parent.withChildren(children));
    }
    replace(RESOURCES, path.getFirst(), replacement);
  }

  Element node(String name) throws AdminException {
    Element listed = section("nodes").get(ConfigurationFile.key(Element.of("node", "uname", name)));
    if (listed != null) {
      return listed;
    }
    if (replays) {
      boolean remote = !path(name).isEmpty();
      Element node = Element.of("node", "id", name, "uname", name);
      return remote ? node.with("type", "remote") : node;
    }
    return CibFragments.node(cib, CibFragments.knownNode(cib, name)).orElseThrow();
  }

  boolean hasId(String id) {
    return owners.containsKey(id);
  }

  String newId(String id) throws AdminException {
    if (!ID.matcher(id).matches()) {
      throw AdminException.usage(
          "'" + id + "' can't be an id",
          "Begin with a letter, and use letters, digits, '_', '-' and '.'.");
    }
    if (hasId(id)) {
      throw new AdminException(
          Kind.EXISTS,
          (path(id).isEmpty() ? "the id '" : "the resource '") + id + "' exists already",
          "Choose another name.");
    }
    return id;
  }

  /** Reserves an id that is as close to the wanted one as possible. */
  String freeId(String wanted) {
    String base = wanted.replaceAll("[^\\p{L}0-9_.-]", ".");
    String id = base;
    for (int count = 2; hasId(id) || isReferenced(id); count++) {
      id = base + "-" + count;
    }
    owners.put(id, "");
    return id;
  }

  Element withFreeIds(Element part) {
    Element own =
        part.has("id") && !REFERENCES.contains(part.name())
            ? part.with("id", freeId(part.id()))
            : part;
    return own.withChildren(part.children().stream().map(this::withFreeIds).toList());
  }

  private void forget(Element object) {
    String key = ConfigurationFile.key(object);
    ids(object).forEach(id -> owners.remove(id, key));
    IdReferenceResolver.idsUsedIn(object).forEach(referenced::remove);
  }

  /** The ids that an object defines, except node ids: a remote node shares its resource's id. */
  private static Stream<String> ids(Element object) {
    return object
        .descendants()
        .filter(one -> one.has("id") && !one.is("node") && !REFERENCES.contains(one.name()))
        .map(Element::id);
  }

  private SequencedMap<String, Element> section(String name) {
    return sections.computeIfAbsent(name, _ -> new LinkedHashMap<>());
  }

  private Element configuration() {
    return cib.child("configuration").orElseGet(() -> Element.of("configuration"));
  }
}
