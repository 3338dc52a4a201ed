package io.systole.refinement.requests;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FenceRequestState;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.PeerQuestionMachine;
import io.systole.refinement.graph.Composition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The variables of {@code Requests.tla}. The name of a node is {@code n} and its number. */
public record RequestsWorld(
    FenceRequestState node,
    PeerQuestionMachine.State questions,
    Cluster cluster,
    Shell shell,
    Clients clients) {

  /** An effect as the specification has it. */
  record Call(String type, long handle, long node) {}

  record Cluster(boolean alone, ImmutableSortedSet<NodeName> pending) {}

  record Shell(
      ImmutableSortedSet<Long> timers,
      ImmutableList<Call> calls,
      ImmutableSortedMap<Long, Long> sent) {}

  record Clients(
      ImmutableList<String> kinds, ImmutableSortedMap<Long, ImmutableList<String>> ends) {

    String kind(long handle) {
      return kinds.get(Math.toIntExact(handle - 1));
    }

    Clients arrived(String kind) {
      return new Clients(ImmutableList.<String>builder().addAll(kinds).add(kind).build(), ends);
    }

    ImmutableList<String> endsOf(long handle) {
      return ends.getOrDefault(handle, ImmutableList.of());
    }

    Clients ended(Call call) {
      ImmutableList<String> more =
          ImmutableList.<String>builder().addAll(endsOf(call.handle)).add(call.type).build();
      return new Clients(kinds, SortedCollections.with(ends, call.handle, more));
    }
  }

  RequestsWorld with(Cluster next) {
    return new RequestsWorld(node, questions, next, shell, clients);
  }

  RequestsWorld arrived(String kind) {
    return new RequestsWorld(node, questions, cluster, shell, clients.arrived(kind));
  }

  RequestsWorld fired(long handle) {
    Shell next =
        new Shell(SortedCollections.without(shell.timers, handle), shell.calls, shell.sent);
    return new RequestsWorld(node, questions, cluster, next, clients);
  }

  Map<String, Tla> variables() {
    return Composition.arguments(
        "node",
        Tla.record(
            "configured", Tla.of(node.configured()),
            "waiting", function(node.waiting(), RequestsWorld::value)),
        "questions",
        Tla.record(
            "members", numbers(questions.members()),
            "waiting", function(questions.waiting(), asked -> Tla.of(number(asked)))),
        "alone",
        Tla.of(cluster.alone),
        "pending",
        numbers(cluster.pending),
        "kinds",
        texts(clients.kinds),
        "timers",
        Tla.set(shell.timers.stream().map(handle -> Tla.of((long) handle)).toList()),
        "calls",
        Tla.tuple(shell.calls.stream().map(RequestsWorld::value).toList()),
        "sent",
        function(shell.sent, to -> Tla.of((long) to)),
        "ends",
        function(clients.ends, RequestsWorld::texts));
  }

  static NodeName name(long number) {
    return new NodeName("n" + number);
  }

  static long number(NodeName name) {
    return Long.parseLong(name.value().substring(1));
  }

  static Tla numbers(Set<NodeName> names) {
    return Tla.set(names.stream().map(name -> Tla.of(number(name))).toList());
  }

  private static Tla value(Call call) {
    return Tla.record(
        "type", Tla.of(call.type), "handle", Tla.of(call.handle), "node", Tla.of(call.node));
  }

  private static Tla value(FenceRequestState.Waiting waiting) {
    FenceRequest request = waiting.request();
    return Tla.record(
        "stage",
        Tla.of(waiting.stage().name()),
        "request",
        Tla.record(
            "target", Tla.of(number(request.aim().target())),
            "unfences", Tla.of(request.aim().action() == FencingAction.ON),
            "confirms", Tla.of(request.isConfirmed()),
            "early", Tla.of(request.isEarly()),
            "delayed", Tla.of(!waiting.delay().isZero())));
  }

  private static Tla texts(List<String> texts) {
    return Tla.tuple(texts.stream().map(Tla::of).toList());
  }

  private static <V> Tla function(Map<?, V> byHandle, Function<V, Tla> value) {
    Map<Tla, Tla> pairs = new TreeMap<>();
    byHandle.forEach(
        (handle, one) -> pairs.put(Tla.of(Long.parseLong(handle.toString())), value.apply(one)));
    return Tla.function(pairs);
  }
}
