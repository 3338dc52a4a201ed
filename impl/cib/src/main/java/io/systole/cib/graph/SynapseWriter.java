package io.systole.cib.graph;

import com.google.common.collect.ImmutableList;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.xml.Element;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes the synapses of a graph. Equal {@code <trigger>} elements are built only once. */
final class SynapseWriter {
  private static final Element SYNAPSE = Element.of("synapse", "id", "");
  private static final Element ACTION_SET = Element.of("action_set");
  private static final Element INPUTS = Element.of("inputs");
  private static final Element TRIGGER = Element.of("trigger");

  private final ImmutableList<Synapse> synapses;

  /** The actions' ids, sorted. */
  private final int[] ids;

  /** The actions, in the order of {@code ids}. */
  private final Element[] actions;

  private final @Nullable Element[] triggers;

  SynapseWriter(ImmutableList<Synapse> synapses) {
    this.synapses = synapses;
    int[] unsorted = synapses.stream().mapToInt(Synapse::actionId).toArray();
    this.ids = unsorted.clone();
    Arrays.sort(ids);
    this.actions = new Element[ids.length];
    this.triggers = new Element[ids.length];
    for (int i = 0; i < ids.length; i++) {
      if (i > 0 && ids[i] == ids[i - 1]) {
        throw new IllegalStateException("two actions have the id " + ids[i]);
      }
      actions[Arrays.binarySearch(ids, unsorted[i])] = synapses.get(i).action();
    }
  }

  ImmutableList<Element> write() {
    ImmutableList.Builder<Element> all = ImmutableList.builderWithExpectedSize(synapses.size());
    for (int id = 0; id < synapses.size(); id++) {
      Synapse synapse = synapses.get(id);
      Element element = SYNAPSE.with("id", Integer.toString(id));
      if (synapse.priority() > 0) {
        element = element.with("priority", Integer.toString(synapse.priority()));
      }
      Element set = ACTION_SET.withChildren(ImmutableList.of(synapse.action()));
      all.add(element.withChildren(ImmutableList.of(set, inputs(id))));
    }
    return all.build();
  }

  private Element inputs(int id) {
    ImmutableList<Integer> inputs = synapses.get(id).inputs();
    if (inputs.isEmpty()) {
      return INPUTS;
    }
    ImmutableList.Builder<Element> found = ImmutableList.builderWithExpectedSize(inputs.size());
    for (int input : inputs) {
      int place = Arrays.binarySearch(ids, input);
      if (place < 0) {
        throw new IllegalStateException(
            "synapse " + id + " waits for action " + input + ", which is not in the graph");
      }
      found.add(trigger(place));
    }
    return INPUTS.withChildren(found.build());
  }

  private Element trigger(int place) {
    Element known = triggers[place];
    if (known == null) {
      Element name = actions[place].withChildren(ImmutableList.of());
      known = TRIGGER.withChildren(ImmutableList.of(name));
      triggers[place] = known;
    }
    return known;
  }
}
