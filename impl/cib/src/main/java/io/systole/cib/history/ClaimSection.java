package io.systole.cib.history;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes the claims and the refused orders in {@code <ledger>}. Older Systole versions do
 * not know claims. That is harmless: such a DC erases all claims when it writes the ledger.
 */
public final class ClaimSection {

  static final String REFUSAL = "refusal";

  private static final String TAG = "claims";
  private static final String HOLDER = "holder";
  private static final String CLAIM = "claim";
  private static final String ROLE = "role";
  private static final String ENDED = "ended";

  /**
   * The changes to the claims in one write of the ledger. Writing all claims would be costly,
   * because a ledger has about one claim per resource instance.
   *
   * @param changed the claims that are new or different
   * @param refusals how many orders were refused since the cluster has started
   */
  public record Update(
      ImmutableList<Claim> changed,
      ImmutableList<Claim> ended,
      ImmutableList<RefusedOrder> refused,
      long refusals) {}

  private ClaimSection() {}

  /** The claims in a {@code <status>}. Users can edit the status, so invalid claims are skipped. */
  public static ImmutableList<Claim> read(Element status) {
    ImmutableList.Builder<Claim> claims = ImmutableList.builder();
    for (Element holder : section(status).children(HOLDER)) {
      for (Element claim : holder.children(CLAIM)) {
        node(holder.id()).flatMap(node -> claim(claim, node)).ifPresent(claims::add);
      }
    }
    return claims.build();
  }

  /** Returns a node's {@code <holder>}, the parent element of its claims, only if it is empty. */
  public static Stream<Element> emptyHolder(Element status, String node) {
    return section(status).children(HOLDER).stream()
        .filter(holder -> NodeName.same(holder.id(), node) && holder.children().isEmpty());
  }

  /** The DC that last wrote the claims; empty if no DC has written claims to the status. */
  public static Optional<NodeName> writer(Element status) {
    return section(status).attribute("dc").flatMap(ClaimSection::node);
  }

  /** The DC's epoch at the last write of the claims; {@code Long.MAX_VALUE} if unknown. */
  public static long epoch(Element status) {
    return Values.strictNumber(section(status).attribute("epoch", "")).orElse(Long.MAX_VALUE);
  }

  /** How many orders were refused since the cluster has started. */
  public static long refusals(Element status) {
    return Math.max(0, Values.strictNumber(section(status).attribute("refusals", "")).orElse(0L));
  }

  /** The orders that the ledger refuses now. */
  public static ImmutableList<RefusedOrder> refused(Element status) {
    return status.child(LedgerSection.TAG).stream()
        .flatMap(ledger -> ledger.children(REFUSAL).stream())
        .flatMap(refusal -> refusedOrder(refusal).stream())
        .collect(toImmutableList());
  }

  /** The {@code <status>} with these claims in place of its own. */
  public static Element with(Element status, Collection<Claim> claims) {
    return claims.isEmpty() && section(status).children().isEmpty()
        ? status
        : ResourceHistoryElements.changed(
            status,
            LedgerSection.TAG,
            ledger ->
                ResourceHistoryElements.changed(
                    ledger, TAG, old -> old.withChildren(holders(claims, List.of()))));
  }

  /** The XML to merge into {@code <ledger>}. It marks ended claims; a later edit deletes them. */
  static Stream<Element> merged(Update update, NodeName dc, long epoch) {
    return Stream.concat(
        Stream.of(
            Element.of(TAG, "dc", dc.value(), "refusals", Long.toString(update.refusals))
                .with("epoch", Long.toString(epoch))
                .withChildren(holders(update.changed, update.ended))),
        update.refused.stream().map(ClaimSection::refusal));
  }

  static Optional<CibEdit> removal(Update update) {
    return update.ended.isEmpty()
        ? Optional.empty()
        : Optional.of(new CibEdit.Delete("status", Element.of(CLAIM, ROLE, ENDED)));
  }

  private static Element section(Element status) {
    return status.at(LedgerSection.TAG, TAG).orElse(Element.of(TAG));
  }

  private static List<Element> holders(Collection<Claim> claims, Collection<Claim> ended) {
    Map<NodeName, Element.Builder> holders = new TreeMap<>();
    Function<Claim, Element.Builder> holder =
        claim ->
            holders.computeIfAbsent(
                claim.node(), node -> Element.builder(HOLDER).attribute("id", node.value()));
    claims.forEach(claim -> holder.apply(claim).child(element(claim)));
    ended.forEach(
        claim -> holder.apply(claim).child(Element.of(CLAIM, "id", claim.resource(), ROLE, ENDED)));
    return holders.values().stream().map(Element.Builder::build).toList();
  }

  /** A claim as XML. Empty attributes are written too, so that a merge clears old values. */
  private static Element element(Claim claim) {
    return Element.builder(CLAIM)
        .attribute("id", claim.resource())
        .attribute(ROLE, word(claim.role()))
        .attribute("digest", claim.digest())
        .attribute("sender", claim.sender().map(NodeName::value).orElse(""))
        .attribute("arrival", word(claim.arrival()))
        .build();
  }

  private static Optional<Claim> claim(Element claim, NodeName node) {
    return constant(Claim.Role.values(), claim.attribute(ROLE, ""))
        .map(role ->
            new Claim(
                claim.id(),
                node,
                role,
                claim.attribute("digest", ""),
                node(claim.attribute("sender", "")),
                constant(Claim.Arrival.values(), claim.attribute("arrival", ""))
                    .orElse(Claim.Arrival.LATE)));
  }

  private static Element refusal(RefusedOrder order) {
    return Element.builder(REFUSAL)
        .attribute("id", order.resource() + "-" + order.operation() + "-" + order.node())
        .attribute("resource", order.resource())
        .attribute("task", order.operation())
        .attribute("node", order.node().value())
        .attribute("cause", word(order.cause()))
        .attribute(
            "others", order.others().stream().map(NodeName::value).collect(Collectors.joining(" ")))
        .build();
  }

  private static Optional<RefusedOrder> refusedOrder(Element refusal) {
    ImmutableSortedSet<NodeName> others =
        ImmutableSortedSet.copyOf(
            Splitter.on(' ')
                .splitToStream(refusal.attribute("others", ""))
                .flatMap(name -> node(name).stream())
                .toList());
    return constant(RefusedOrder.Cause.values(), refusal.attribute("cause", ""))
        .flatMap(cause ->
            node(refusal.attribute("node", ""))
                .map(node ->
                    new RefusedOrder(
                        refusal.attribute("resource", ""),
                        refusal.attribute("task", ""),
                        node,
                        cause,
                        others)));
  }

  private static Optional<NodeName> node(String name) {
    return Optional.of(name).filter(NodeName::isValid).map(NodeName::new);
  }

  private static String word(Enum<?> constant) {
    return Ascii.toLowerCase(constant.name());
  }

  private static <E extends Enum<E>> Optional<E> constant(E[] all, String word) {
    return Stream.of(all).filter(one -> Ascii.equalsIgnoreCase(one.name(), word)).findFirst();
  }
}
