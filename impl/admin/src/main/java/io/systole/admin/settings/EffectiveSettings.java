package io.systole.admin.settings;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSetMultimap;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.settings.Setting.Source;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.cib.resources.ResourceOptions;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.upgrade.InMemoryCibUpgrade;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The settings of a CIB at a moment, as the scheduler reads them. Passwords are not hidden. */
public final class EffectiveSettings {

  private final Element cib;
  private final ResolvedConfiguration configuration;
  private final AttributeSets sets;

  /** An element from which settings are read. For the same name, an earlier layer wins. */
  private record Layer(Element holder, Source source) {}

  public EffectiveSettings(Element cib, long nowEpochSeconds) {
    this.cib = InMemoryCibUpgrade.of(cib);
    this.configuration = ResolvedConfiguration.of(this.cib, nowEpochSeconds);
    this.sets = configuration.sets();
  }

  /** The parameters, meta-attributes and utilization of a resource. */
  public ImmutableList<Setting> ofResource(String id) {
    return Stream.of(SetKind.PARAMETERS, SetKind.OPTIONS, SetKind.UTILIZATION)
        .flatMap(kind -> ofResource(id, kind).stream())
        .collect(toImmutableList());
  }

  /**
   * A resource's settings of one kind; none if the resource does not exist. A parameter that
   * differs between nodes appears once for each attribute set that supplies it.
   */
  public ImmutableList<Setting> ofResource(String id, SetKind kind) {
    List<Element> path = CibFragments.path(cib, id).reversed();
    if (path.isEmpty()) {
      return ImmutableList.of();
    }
    List<Layer> layers = new ArrayList<>(List.of(new Layer(path.getFirst(), Source.OWN)));
    if (kind != SetKind.UTILIZATION) {
      path.stream().skip(1).forEach(around -> layers.add(new Layer(around, Source.CONTAINER)));
    }
    if (kind == SetKind.OPTIONS) {
      return options(layers);
    }
    RuleInput input = about(path.getFirst());
    return kind == SetKind.PARAMETERS ? perNode(layers, input) : read(layers, kind, input);
  }

  /** Lists all parameter values of a resource and of its group, clone or bundle, ignoring rules. */
  public ImmutableSetMultimap<String, String> possibleParameters(String id) {
    return CibFragments.path(cib, id).stream()
        .flatMap(
            one -> sets.possible(configuration.references().withTemplate(one), SetKind.PARAMETERS))
        .collect(
            ImmutableSetMultimap.toImmutableSetMultimap(
                sets::name, pair -> pair.attribute("value", "")));
  }

  /**
   * The ids of the {@code <nvpair>} and {@code <rule>} elements that can decide a setting, in their
   * order of precedence. The list ends with the first pair whose set has no rule.
   */
  public List<String> deciding(Setting own) {
    IdReferenceResolver references = configuration.references();
    List<String> ids = new ArrayList<>();
    for (Element set :
        CibFragments.resource(cib, own.holder()).stream()
            .flatMap(one -> sets.sets(references.withTemplate(one), own.kind()).stream())
            .toList()) {
      for (Element pair : set.children(NvPair.TAG)) {
        if (sets.name(pair).equals(own.name())) {
          ids.add(references.resolve(pair).id());
          if (set.child("rule").isEmpty()) {
            return ids;
          }
          set.children("rule").forEach(rule -> ids.add(references.resolve(rule).id()));
        }
      }
    }
    return ids;
  }

  /** The attributes or the capacity of a node. */
  public ImmutableList<Setting> ofNode(String name, SetKind kind) {
    List<Layer> layers = new ArrayList<>();
    CibFragments.node(cib, name)
        .ifPresent(node -> {
          CibFragments.transientSections(cib, node.id())
              .forEach(
                  passing -> layers.add(new Layer(passing.with("uname", name), Source.TRANSIENT)));
          layers.add(new Layer(node, Source.OWN));
        });
    return read(layers, kind, configuration.input().withNode(configuration.attributesOf(name)));
  }

  /** The values in {@code crm_config}, {@code rsc_defaults} or {@code op_defaults}. */
  public ImmutableList<Setting> ofSection(String section, SetKind kind) {
    return read(section(section, Source.OWN), kind, configuration.input());
  }

  /** The settings' values by name. If a parameter differs between nodes, the first value wins. */
  public static ImmutableMap<String, String> values(List<Setting> settings) {
    return settings.stream()
        .collect(ImmutableMap.toImmutableMap(Setting::name, Setting::value, (first, _) -> first));
  }

  /**
   * Reads a resource's meta-attributes. The first of these that has a value wins: the resource, its
   * group, clone or bundle, and the resource defaults. Defaults can have rules, so they are
   * evaluated for the outermost parent first, and for the resource itself last.
   */
  private ImmutableList<Setting> options(List<Layer> layers) {
    List<Setting> all = new ArrayList<>();
    for (Layer layer : layers) {
      all.addAll(read(List.of(layer), SetKind.OPTIONS, about(layer.holder())));
    }
    for (Layer layer : layers.reversed()) {
      all.addAll(
          read(section("rsc_defaults", Source.DEFAULTS), SetKind.OPTIONS, about(layer.holder())));
    }
    return firstOfEachName(all);
  }

  private ImmutableList<Setting> perNode(List<Layer> layers, RuleInput input) {
    List<String> nodes = CibFragments.nodeNames(cib);
    if (nodes.isEmpty()
        || layers.stream()
            .noneMatch(layer ->
                sets.ruled(
                    configuration.references().withTemplate(layer.holder()), SetKind.PARAMETERS))) {
      return read(layers, SetKind.PARAMETERS, input);
    }
    Map<Setting, List<String>> places = new LinkedHashMap<>();
    for (String node : nodes) {
      read(layers, SetKind.PARAMETERS, input.withNode(configuration.attributesOf(node)))
          .forEach(setting -> places.computeIfAbsent(setting, _ -> new ArrayList<>()).add(node));
    }
    return places.entrySet().stream()
        .map(one -> one.getValue().equals(nodes) ? one.getKey() : one.getKey().on(one.getValue()))
        .collect(toImmutableList());
  }

  private ImmutableList<Setting> read(List<Layer> layers, SetKind kind, RuleInput input) {
    List<Setting> all = new ArrayList<>();
    for (Layer layer : layers) {
      for (Element set : sets.sets(configuration.references().withTemplate(layer.holder()), kind)) {
        if (sets.holds(set, input)) {
          sets.values(set).entrySet().forEach(pair -> all.add(setting(layer, kind, set, pair)));
        }
      }
    }
    return firstOfEachName(all);
  }

  private Setting setting(Layer layer, SetKind kind, Element set, Map.Entry<String, String> pair) {
    IdReferenceResolver references = configuration.references();
    Element holder = layer.holder();
    Source source = layer.source();
    if (!sets.sets(holder, kind).contains(set)) {
      source = Source.TEMPLATE;
      holder = references.template(holder).orElseThrow();
    } else if (source == Source.OWN
        && (!holder.children().contains(set)
            || set.children(NvPair.TAG).stream()
                .anyMatch(one ->
                    !references.resolve(one).equals(one)
                        && sets.name(one).equals(pair.getKey())))) {
      source = Source.REFERENCE;
    }
    return new Setting(
        kind,
        pair.getKey(),
        pair.getValue(),
        source,
        holder.attribute("uname", holder.attribute("id", holder.name())),
        set.id(),
        set.child("rule").map(references::resolve).map(Element::id),
        ImmutableList.of());
  }

  private RuleInput about(Element resource) {
    return ResourceOptions.about(
        configuration.references().withTemplate(resource), configuration.input());
  }

  private List<Layer> section(String name, Source source) {
    return configuration.element().child(name).stream()
        .map(section -> new Layer(section, source))
        .toList();
  }

  private static ImmutableList<Setting> firstOfEachName(List<Setting> all) {
    Set<String> seen = new HashSet<>();
    return all.stream().filter(setting -> seen.add(setting.name())).collect(toImmutableList());
  }
}
