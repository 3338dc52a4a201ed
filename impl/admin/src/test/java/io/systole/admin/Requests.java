package io.systole.admin;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.actions.Restart;
import io.systole.admin.actions.StopBeforeEdit;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.change.Action;
import io.systole.admin.cib.NameValueArguments;
import io.systole.admin.edits.AddConstraint;
import io.systole.admin.edits.CloneResource;
import io.systole.admin.edits.CreateResource;
import io.systole.admin.edits.DeleteResources;
import io.systole.admin.edits.GroupPosition;
import io.systole.admin.edits.MoveIntoGroup;
import io.systole.admin.edits.OperationSettings;
import io.systole.admin.edits.RenameResource;
import io.systole.admin.edits.ResourceSettings;
import io.systole.admin.edits.SetNodeAttributes;
import io.systole.admin.edits.SetOptions;
import io.systole.admin.edits.UpdateResource;
import io.systole.admin.file.Apply;
import io.systole.admin.file.WantedConfiguration;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.Optional;

/** Short ways to write actions. Pairs are {@code NAME=VALUE}, with spaces between them. */
public final class Requests {

  private Requests() {}

  public static ImmutableList<String> words(String text) {
    return ImmutableList.copyOf(Splitter.on(' ').omitEmptyStrings().split(text));
  }

  public static ImmutableMap<String, String> pairs(String text) throws AdminException {
    return NameValueArguments.parse(words(text));
  }

  /** Operations have semicolons between them. */
  public static ImmutableList<OperationSettings> operations(String text) throws AdminException {
    ImmutableList.Builder<OperationSettings> all = ImmutableList.builder();
    for (String one : Splitter.on(';').omitEmptyStrings().split(text)) {
      all.add(OperationSettings.parse(one));
    }
    return all.build();
  }

  public static ResourceSettings settings(
      String parameters, String meta, String use, String operations) throws AdminException {
    return new ResourceSettings(pairs(parameters), pairs(meta), pairs(use), operations(operations));
  }

  public static UpdateResource parameters(String id, String pairs) throws AdminException {
    return new UpdateResource(id, settings(pairs, "", "", ""), false);
  }

  public static UpdateResource meta(String id, String pairs) throws AdminException {
    return new UpdateResource(
        id,
        new ResourceSettings(
            ImmutableMap.of(),
            ImmutableMap.copyOf(pairs(pairs)),
            ImmutableMap.of(),
            ImmutableList.of()),
        false);
  }

  public static CreateResource creation(
      String id, String agent, ResourceSettings settings, CreateResource.Flag... flags)
      throws AdminException {
    return new CreateResource(
        id,
        AgentCatalog.parse(agent.contains(":") ? agent : "ocf:test:" + agent),
        settings,
        Optional.empty(),
        ImmutableSet.copyOf(flags));
  }

  public static Action<String> role(String id, String role) {
    return BasicResourceActions.setMeta(id, "target-role", role);
  }

  public static Action<BasicResourceActions.Placed> place(boolean ban, String id, String node) {
    return BasicResourceActions.place(
        ban, id, node, new BasicResourceActions.Term(Instant.now(), Optional.empty()));
  }

  public static Restart restart(String id) {
    return new Restart(id, Optional.empty(), SimulatedCluster.LIMIT, _ -> {});
  }

  public static StopBeforeEdit delete(String ids) {
    return new StopBeforeEdit(new DeleteResources(words(ids)), false, SimulatedCluster.LIMIT);
  }

  public static StopBeforeEdit rename(String from, String to) {
    return new StopBeforeEdit(new RenameResource(from, to), false, SimulatedCluster.LIMIT);
  }

  public static MoveIntoGroup group(String group, String ids) {
    return new MoveIntoGroup(GroupPosition.end(group), words(ids));
  }

  public static CloneResource cloning(String id, boolean promotable) {
    return new CloneResource(id, Optional.empty(), promotable, ImmutableMap.of());
  }

  public static AddConstraint constraint(String kind, String subjects, String settings)
      throws AdminException {
    return new AddConstraint(
        AddConstraint.Type.named(kind), words(subjects), Optional.empty(), pairs(settings), true);
  }

  public static SetOptions options(String pairs) throws AdminException {
    return new SetOptions(SetOptions.Scope.CLUSTER, pairs(pairs), false);
  }

  public static SetNodeAttributes attributes(String node, String pairs) throws AdminException {
    return new SetNodeAttributes(node, pairs(pairs), ImmutableMap.of());
  }

  public static Apply file(Element cib) throws AdminException {
    return new Apply(WantedConfiguration.ofXml(cib), Optional.empty());
  }
}
