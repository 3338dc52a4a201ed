package io.systole.admin.laws;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static io.systole.admin.Requests.attributes;
import static io.systole.admin.Requests.cloning;
import static io.systole.admin.Requests.constraint;
import static io.systole.admin.Requests.creation;
import static io.systole.admin.Requests.delete;
import static io.systole.admin.Requests.group;
import static io.systole.admin.Requests.meta;
import static io.systole.admin.Requests.options;
import static io.systole.admin.Requests.pairs;
import static io.systole.admin.Requests.place;
import static io.systole.admin.Requests.rename;
import static io.systole.admin.Requests.restart;
import static io.systole.admin.Requests.settings;
import static io.systole.admin.Requests.words;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.actions.ResourceFailureCleanup;
import io.systole.admin.actions.Revert;
import io.systole.admin.actions.Switchover;
import io.systole.admin.actions.TicketChange;
import io.systole.admin.attributes.Tickets;
import io.systole.admin.change.Action;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.NameValueArguments;
import io.systole.admin.edits.AddFenceLevel;
import io.systole.admin.edits.AssignAclRoles;
import io.systole.admin.edits.CreateAlert;
import io.systole.admin.edits.DeleteAcls;
import io.systole.admin.edits.DeleteObjects;
import io.systole.admin.edits.LevelTarget;
import io.systole.admin.edits.SetAclRole;
import io.systole.admin.edits.SetOptions;
import io.systole.admin.edits.SetTag;
import io.systole.admin.edits.Unclone;
import io.systole.admin.edits.Ungroup;
import io.systole.admin.edits.UpdateConstraint;
import io.systole.admin.edits.UpdateResource;
import io.systole.admin.file.Apply;
import io.systole.admin.listing.TicketList;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.nodes.NodeFencing;
import io.systole.cib.PromotionAttributes;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.options.SetKind;
import io.systole.cib.resources.FenceDevices;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Each action, for one resource and one node of a CIB. */
record Deeds(Element cib, String id, String node, String other) {

  private static final String OF_CLONES =
      "clone.*|promot.*|master.*|globally-unique|notify|ordered|collocated|interleave";

  List<Deed> all() throws AdminException {
    return Stream.of(
            controls(),
            operations(),
            siteObjects(),
            ofSettings(),
            structure(),
            objects(),
            ofWholeCluster())
        .flatMap(List::stream)
        .toList();
  }

  private List<Deed> controls() {
    return List.of(
        control("stop", "target-role", "Stopped"),
        control("start", "target-role", "Started"),
        control("unmanage", "is-managed", "false"),
        control("manage", "is-managed", "true"),
        Deed.of("move", place(false, id, node), has("cli-prefer-" + id))
            .like("crm_resource --move -r " + id + " -N " + node),
        Deed.of("ban", place(true, id, node), has("cli-ban-" + id + "-on-" + node))
            .like("crm_resource --ban -r " + id + " -N " + node),
        Deed.of("clear", BasicResourceActions.clear(id), has("cli-prefer-" + id).negate())
            .like("crm_resource --clear -r " + id),
        Deed.of(
            "cleanup",
            ResourceFailureCleanup.of(id, Optional.empty()),
            cluster ->
                cluster.notices().contains("hidden from you")
                    || cluster.state().failedOperations().stream()
                        .noneMatch(one ->
                            one.resource().configId().equals(id)
                                && one.node().online()
                                && !one.node().unclean())),
        Deed.of(
            "restart",
            restart(id),
            cluster ->
                Optional.of(cluster.configured()).equals(cib.child("configuration"))
                    && !ActivePrimitives.places(cluster.state(), id).isEmpty()),
        ofNode("standby", true),
        ofNode("standby", false),
        ofNode("maintenance", true));
  }

  private List<Deed> operations() {
    BasicResourceActions.Term hour =
        new BasicResourceActions.Term(Instant.now(), Optional.of(Duration.ofHours(1)));
    ClusterState before = Services.present(cib);
    String clone =
        before.topLevel().stream()
            .filter(Resource::promotable)
            .map(Resource::id)
            .findFirst()
            .orElse(id);
    String replica =
        ActivePrimitives.places(before, clone).stream()
            .filter(name -> !ActivePrimitives.promoted(before, clone).contains(name))
            .findFirst()
            .orElse(node);
    String lost =
        before.nodes().stream()
            .filter(one -> one.isMember() && !one.online())
            .map(Node::name)
            .findFirst()
            .orElse(node);
    return List.of(
        Deed.of(
            "move for", BasicResourceActions.place(false, id, node, hour), has("cli-prefer-" + id)),
        Deed.of(
                "move away",
                BasicResourceActions.moveAway(id, hour),
                has(
                    "cli-ban-"
                        + id
                        + "-on-"
                        + String.join("", ActivePrimitives.places(before, id))))
            .once(),
        Deed.of(
            "cleanup all",
            ResourceFailureCleanup.of(Optional.empty(), Optional.empty()),
            cluster -> Optional.of(cluster.configured()).equals(cib.child("configuration"))),
        Deed.of(
                "switchover",
                new Switchover(clone, Optional.of(replica), SimulatedCluster.LIMIT),
                cluster ->
                    cluster
                            .configured()
                            .child("constraints")
                            .equals(cib.at("configuration", "constraints"))
                        && ActivePrimitives.promoted(cluster.state(), clone).contains(replica))
            .changing(key ->
                PromotionAttributes.ofScore(key.name())
                    .map(ActivePrimitives::configuredId)
                    .filter(leaves(clone)::contains)
                    .isPresent()),
        Deed.of(
            "fence-confirm",
            NodeFencing.confirmation(lost),
            cluster -> !requireNonNull(cluster.state().node(lost)).unclean()));
  }

  private List<Deed> siteObjects() throws AdminException {
    Optional<Element> weighed =
        cib.at("configuration", "constraints").stream()
            .flatMap(all -> all.children().stream())
            .filter(one -> one.is("rsc_location") || one.is("rsc_colocation"))
            .findFirst();
    String constraint = weighed.map(Element::id).orElse("none");
    String ticket = new Tickets(cib).all().stream().map(Element::id).findFirst().orElse("fresh");
    String role = cib.at("configuration", "acls", "acl_role").map(Element::id).orElse("none");
    Predicate<SimulatedCluster> sameConfiguration =
        cluster -> Optional.of(cluster.configured()).equals(cib.child("configuration"));
    List<Deed> deeds = new ArrayList<>();
    for (TicketChange.Verb verb : TicketChange.Verb.values()) {
      deeds.add(
          Deed.of(
              "ticket " + verb.word(),
              new TicketChange(verb, ticket, true),
              sameConfiguration.and(cluster ->
                  TicketList.of(cluster.root()).tickets().stream()
                      .filter(one -> one.id().equals(ticket))
                      .anyMatch(one ->
                          switch (verb) {
                            case GRANT -> one.granted();
                            case REVOKE -> !one.granted();
                            case STANDBY -> one.standby();
                            case ACTIVATE -> !one.standby();
                          }))));
    }
    Collections.addAll(
        deeds,
        Deed.of(
            "reweigh",
            new UpdateConstraint(constraint, pairs("score=-77"), Optional.empty()),
            cluster ->
                cluster.find(constraint).stream()
                    .flatMap(Element::descendants)
                    .anyMatch(one -> one.attribute("score", "").equals("-77"))),
        Deed.of(
            "rule",
            new UpdateConstraint(constraint, pairs(""), Optional.of("#uname ne " + node)),
            cluster ->
                cluster.find(constraint).flatMap(one -> one.at("rule", "expression")).isPresent()),
        Deed.of("tag", new SetTag("fresh", words(id)), has("fresh")),
        Deed.of("acl role", new SetAclRole("fresh", words("deny=id:" + id)), has("fresh")),
        Deed.of("acl user", new AssignAclRoles(false, "fresh", words(role)), has("fresh")),
        Deed.of("acl delete", new DeleteAcls(words(role)), has(role).negate())
            .changing(key -> key.kind().equals("right"))
            .once());
    return deeds;
  }

  private List<Deed> ofSettings() throws AdminException {
    String leaf = leaves(id).stream().findFirst().orElse(id);
    Set<String> own = leaves(leaf);
    return List.of(
        Deed.setting(
                "parameter",
                new UpdateResource(leaf, settings("fake=new", "", "", ""), true),
                own,
                "parameter:fake=new")
            .like("crm_resource -r " + leaf + " -p fake -v new"),
        Deed.setting("meta", meta(leaf, "priority=77"), own, "meta:priority=77"),
        Deed.of(
                "unset",
                meta(leaf, "target-role="),
                cluster ->
                    !NameValueArguments.of(
                            CibFragments.resource(cluster.root(), leaf).orElseThrow(),
                            SetKind.OPTIONS)
                        .containsKey("target-role"))
            .changing(key -> key.owner().equals(leaf) && key.name().equals("target-role")),
        Deed.setting(
                "operation",
                new UpdateResource(leaf, settings("", "", "", "monitor timeout=77s"), true),
                own,
                "op monitor:timeout=77s")
            .changing(key ->
                key.owner().equals(leaf) && key.kind().equals("op monitor") && !isMonitored(leaf)),
        Deed.setting(
            "attribute", attributes(node, "site=west"), Set.of(node), "attribute:site=west"),
        Deed.setting(
                "option",
                options("no-quorum-policy=freeze"),
                Set.of(""),
                "option:no-quorum-policy=freeze")
            .like("crm_attribute -n no-quorum-policy -v freeze"),
        Deed.setting(
            "default",
            new SetOptions(SetOptions.Scope.RESOURCE_DEFAULTS, pairs("note=x"), true),
            CibFragments.resourceIds(cib).stream()
                .flatMap(one -> leaves(one).stream())
                .collect(toImmutableSet()),
            "meta:note=x"),
        Deed.setting(
            "apply",
            new Apply(
                target ->
                    ConfigurationFile.exported(
                        NodeActions.withAttribute(target.cib(), node, "standby", "true")),
                Optional.empty()),
            Set.of(node),
            "attribute:standby=true"));
  }

  private List<Deed> structure() throws AdminException {
    String top = CibFragments.path(cib, id).getFirst().id();
    Set<String> family = leaves(top);
    Predicate<Facts.Key> ofContainer =
        key -> family.contains(key.owner()) && key.name().matches(OF_CLONES);
    // The instances of a clone have a stickiness of 1 by default.
    Predicate<Facts.Key> ofClone =
        ofContainer.or(
            key -> family.contains(key.owner()) && key.name().equals("resource-stickiness"));
    return List.of(
        Deed.of("create", creation("fresh", "plain", settings("", "", "", "")), has("fresh"))
            .changing(key -> key.owner().equals("fresh")),
        Deed.of(
                "delete",
                delete(id),
                cluster ->
                    CibFragments.resource(cluster.root(), id).isEmpty()
                        && ActivePrimitives.places(cluster.state(), id).isEmpty())

            // A service among the members makes a clone anonymous.
            .changing(ofContainer.or(key -> leaves(id).contains(key.owner())))
            .like("pcs resource delete " + id),
        Deed.of("rename", rename(id, "fresh"), has("fresh")).renaming(id, "fresh"),
        Deed.of("group", group("fresh", id), has("fresh")).changing(ofClone),
        Deed.of(
                "ungroup",
                new Ungroup(id),
                cluster ->
                    leaves(id).stream()
                        .allMatch(one -> CibFragments.path(cluster.root(), one).size() == 1))
            .changing(ofContainer),
        Deed.of("clone", cloning(top, false), has(top + "-clone"))
            .changing(ofClone)
            .like("pcs resource clone " + top),
        Deed.of("unclone", new Unclone(id), has(top).negate()).changing(ofClone));
  }

  private List<Deed> objects() throws AdminException {
    String first =
        cib.at("configuration", "constraints")
            .flatMap(all -> all.children().stream().findFirst())
            .map(Element::id)
            .orElse("none");
    ImmutableList<String> devices =
        words(FenceDevices.all(cib).stream().map(Element::id).findFirst().orElse(id));
    return List.of(
        Deed.of("order", constraint("order", id + " " + other, "id=fresh"), has("fresh"))
            .like("pcs constraint order " + id + " then " + other),
        Deed.of("colocation", constraint("colocation", id + " " + other, "id=fresh"), has("fresh"))
            .like("pcs constraint colocation add " + id + " with " + other),
        Deed.of(
            "unconstrain",
            new DeleteObjects(DeleteObjects.Type.CONSTRAINT, words(first)),
            has(first).negate()),
        Deed.of(
            "level",
            new AddFenceLevel(new LevelTarget(node, false), 9, devices, Optional.of("fresh")),
            has("fresh")),
        Deed.of(
            "alert",
            new CreateAlert("fresh", "/bin/true", pairs(""), pairs(""), words(""), words("")),
            has("fresh")));
  }

  private List<Deed> ofWholeCluster() throws AdminException {
    Set<String> one = Set.of(node);
    Element backup = earlier().withoutChildren(part -> part.is("status"));
    return List.of(
        Deed.setting("drain", drain(true, false), one, "attribute:standby=true"),
        Deed.setting("forced drain", drain(true, true), one, "attribute:standby=true"),
        Deed.setting("undrain", undrain(), one, "attribute:standby=false"),
        Deed.setting("revert", new Revert("1", false), one, "attribute:standby=true"),
        Deed.setting(
            "restore",
            target -> Apply.restoring(backup).perform(target),
            one,
            "attribute:standby=true"),
        Deed.of(
            "fence",
            NodeFencing.action(node, "off", SimulatedCluster.LIMIT),
            cluster -> !requireNonNull(cluster.state().node(node)).online()));
  }

  /**
   * The CIB of the history and the backup. The node is in standby there, and has promotion scores
   * that must not return.
   */
  Element earlier() throws AdminException {
    Element then = NodeActions.withAttribute(cib, node, "standby", "true");
    for (String primitive : leaves(id)) {
      then = NodeActions.withAttribute(then, node, "master-" + primitive, "4711");
    }
    return then;
  }

  /** It waits until a pending node has joined, which no simulated one does. */
  private Action<String> undrain() {
    return requireNonNull(Services.present(cib).node(node)).pending()
        ? NodeActions.set(node, "standby", false)
        : drain(false, false);
  }

  private Action<String> drain(boolean drained, boolean force) {
    return target ->
        new Drain(target.session(), node, SimulatedCluster.LIMIT)
            .action(drained, force, _ -> {})
            .perform(target);
  }

  private Deed control(String word, String name, String value) {
    return Deed.setting(
            word,
            BasicResourceActions.setMeta(id, name, value),
            leaves(id),
            "meta:" + name + "=" + value)
        .like("crm_resource --meta --force -r " + id + " -p " + name + " -v " + value);
  }

  private Deed ofNode(String name, boolean on) {
    return Deed.setting(
            name + "=" + on,
            NodeActions.set(node, name, on),
            Set.of(node),
            "attribute:" + name + "=" + on)
        .like("crm_attribute -N " + node + " -n " + name + " -v " + on);
  }

  private boolean isMonitored(String leaf) {
    IdReferenceResolver references = IdReferenceResolver.of(cib);
    return references
        .operations(references.withTemplate(CibFragments.resource(cib, leaf).orElseThrow()))
        .stream()
        .anyMatch(op -> op.attribute("name", "").equals("monitor") && !op.has("role"));
  }

  private Set<String> leaves(String resource) {
    return CibFragments.path(cib, resource)
        .getLast()
        .descendants()
        .filter(one -> one.is("primitive"))
        .map(Element::id)
        .collect(toImmutableSet());
  }

  private static Predicate<SimulatedCluster> has(String element) {
    return cluster -> cluster.find(element).isPresent();
  }
}
