package io.systole.conformance.binding;

import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibChange;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Step;
import io.systole.protocol.cib.CibEffect;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibMessage;
import io.systole.protocol.cib.CibRefusal;
import io.systole.protocol.cib.CibState;
import io.systole.xml.Digest;
import java.util.function.Function;

/**
 * Converts the steps of replicas whose CIBs are known only by digest. The specification cannot
 * compute the result of an edit. So it is given the resulting CIB from the trace, and that CIB is
 * not checked.
 */
public final class CibByDigestBinding
    implements SpecificationBinding<CibState, CibEvent, CibEffect> {

  /**
   * The result of a change to a CIB.
   *
   * @param kind the change's category in {@code spec/cib/CibTrace}, such as "conf" or "stat"
   */
  public record Outcome(String kind, Cib after) {}

  /** Determines what a proposed change does to the CIB of the replica that receives it. */
  public interface Judge {
    Outcome of(CibChange change, CibState pre, Step<CibState, CibEffect> step);
  }

  private final CibBinding binding;
  private final Judge judge;

  /**
   * Creates a binding that copies each change's resulting CIB from the trace, without checking it.
   *
   * @param ofCib maps a CIB to the digest of its configuration
   * @param ofDigest maps the digest of a whole CIB to the digest of its configuration
   */
  public CibByDigestBinding(
      NodeNumbering names, Function<Cib, String> ofCib, Function<Digest, String> ofDigest) {
    this(
        names,
        ofCib,
        ofDigest,
        (change, pre, step) -> new Outcome(kind(change, pre, step), step.state().copy().cib()));
  }

  /** Like the other constructor, but the caller computes the CIB that each change produces. */
  public CibByDigestBinding(
      NodeNumbering names,
      Function<Cib, String> ofCib,
      Function<Digest, String> ofDigest,
      Judge judge) {
    this.binding = new CibBinding(names, new Contents(ofCib, ofDigest));
    this.judge = judge;
  }

  @Override
  public Tla state(CibState state) {
    return binding.state(state);
  }

  @Override
  public Tla event(CibEvent event) {
    return binding.event(event);
  }

  @Override
  public Tla event(CibState pre, CibEvent event, Step<CibState, CibEffect> step) {
    Tla.Function told = (Tla.Function) binding.event(event);
    if (!(event instanceof CibEvent.Delivered(_, CibMessage.Propose propose))) {
      return told;
    }
    Tla.Function message = (Tla.Function) told.get("message");
    Outcome outcome = judge.of(propose.change(), pre, step);
    Tla change =
        ((Tla.Function) message.get("change"))
            .with("kind", Tla.of(outcome.kind()))
            .with("makes", binding.configuration(outcome.after()));
    return told.with("message", message.with("change", change));
  }

  @Override
  public Tla effect(CibEffect effect) {
    return binding.effect(effect);
  }

  private static String kind(CibChange change, CibState pre, Step<CibState, CibEffect> step) {
    CibVersion before = pre.copy().cib().version();
    CibVersion after = step.state().copy().cib().version();
    if (step.effects().stream().anyMatch(CibEffect.ReportDivergence.class::isInstance)) {
      return "odd";
    }
    if (isRefused(step, CibRefusal.EDIT_REFUSED)) {
      return "bad";
    }
    if (isRefused(step, CibRefusal.NO_QUORUM)
        || !after.ofConfiguration().equals(before.ofConfiguration())) {
      return "conf";
    }
    return !after.equals(before) ? "stat" : change.mayConfigure() ? "same" : "none";
  }

  private static boolean isRefused(Step<CibState, CibEffect> step, CibRefusal why) {
    return step.refusal().filter(refusal -> refusal.name().equals(why.name())).isPresent()
        || step.effects().stream()
            .anyMatch(one -> one instanceof CibEffect.TellRefused told && told.cause() == why);
  }

  private record Contents(Function<Cib, String> ofCib, Function<Digest, String> ofDigest)
      implements CibContentMapping {

    @Override
    public Tla is(Cib cib) {
      return Tla.of(ofCib.apply(cib));
    }

    @Override
    public Tla is(Digest digest) {
      return Tla.of(ofDigest.apply(digest));
    }

    @Override
    public Tla kind(CibChange change) {
      return Tla.of(change.mayConfigure() ? "conf" : "stat");
    }

    @Override
    public Tla makes(CibChange change, long request) {
      return Tla.tuple();
    }
  }
}
