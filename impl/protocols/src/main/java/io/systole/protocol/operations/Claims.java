package io.systole.protocol.operations;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.common.collect.Sets;
import io.systole.cib.history.Claim;
import io.systole.kernel.NodeName;
import java.util.Collection;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** A set of claims, at most one per node and resource. A node without claims has no entry. */
public record Claims(TreePMap<NodeName, TreePMap<String, Claim>> byNode) {

  public static final Claims NONE = new Claims(TreePMap.empty());

  public static Claims of(Iterable<Claim> claims) {
    Claims all = NONE;
    for (Claim claim : claims) {
      all = all.plus(claim);
    }
    return all;
  }

  public Stream<Claim> stream() {
    return byNode.values().stream().flatMap(held -> held.values().stream());
  }

  public Collection<Claim> on(NodeName node) {
    return held(node).values();
  }

  Optional<Claim> get(String resource, NodeName node) {
    return Optional.ofNullable(held(node).get(resource));
  }

  Stream<Claim> ofId(String id) {
    return byNode.values().stream().flatMap(held -> Stream.ofNullable(held.get(id)));
  }

  Stream<Claim> ofAllInstances(String id) {
    return byNode.values().stream()
        .flatMap(
            held -> Stream.concat(Stream.ofNullable(held.get(id)), numbered(id, held).stream()));
  }

  Collection<Claim> numbered(String id, NodeName node) {
    return numbered(id, held(node));
  }

  private static Collection<Claim> numbered(String id, TreePMap<String, Claim> held) {
    return held.subMap(id + ':', id + (char) (':' + 1)).values();
  }

  Claims plus(Claim claim) {
    return get(claim.resource(), claim.node()).equals(Optional.of(claim))
        ? this
        : new Claims(byNode.plus(claim.node(), held(claim.node()).plus(claim.resource(), claim)));
  }

  Claims minus(Claim claim) {
    TreePMap<String, Claim> rest = held(claim.node()).minus(claim.resource());
    return new Claims(
        rest.isEmpty() ? byNode.minus(claim.node()) : byNode.plus(claim.node(), rest));
  }

  record Difference(ImmutableList<Claim> changed, ImmutableList<Claim> ended) {}

  @SuppressWarnings("ReferenceEquality") // it spares the comparison of most nodes
  Difference since(Claims old) {
    ImmutableList.Builder<Claim> changed = ImmutableList.builder();
    ImmutableList.Builder<Claim> ended = ImmutableList.builder();
    for (NodeName node : Sets.union(byNode.keySet(), old.byNode.keySet())) {
      if (byNode.get(node) == old.byNode.get(node)) {
        continue;
      }
      PeekingIterator<Claim> before = Iterators.peekingIterator(old.on(node).iterator());
      for (Claim claim : on(node)) {
        while (before.hasNext() && before.peek().resource().compareTo(claim.resource()) < 0) {
          ended.add(before.next());
        }
        boolean known = before.hasNext() && before.peek().resource().equals(claim.resource());
        if (!known || !before.next().equals(claim)) {
          changed.add(claim);
        }
      }
      before.forEachRemaining(ended::add);
    }
    return new Difference(changed.build(), ended.build());
  }

  private TreePMap<String, Claim> held(NodeName node) {
    return byNode.getOrDefault(Claim.spelling(node), TreePMap.empty());
  }
}
