package io.systole.protocol.attributes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.attributes.AttributeEdit.SetValue;
import io.systole.protocol.attributes.AttributesEvent.ChangeRequested;
import io.systole.protocol.attributes.AttributesEvent.MessageDelivered;
import io.systole.protocol.attributes.AttributesMessage.Seen;
import io.systole.protocol.attributes.AttributesMessage.Snapshot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first of two members, with a table that has grown for years. */
final class DeletedAttributeSweeperTest {

  private static final NodeName N1 = new NodeName("n1");
  private static final NodeName N2 = new NodeName("n2");
  private static final ImmutableSortedSet<NodeName> BOTH = ImmutableSortedSet.of(N1, N2);
  private static final ViewId VIEW = new ViewId(1, N1);

  private AttributesState state = AttributesState.initial(N1, 5, "first");

  @ParameterizedTest
  @CsvSource({
    "5000, 999, n2, false",
    "0, 1000, n2, true",
    "0, 4999, absent, false",
    "0, 5000, absent, true",
    "18000, 1000, absent, true"
  })
  void aSweepIsDueLaterWhileANodeIsAbsent(int values, int deleted, String other, boolean due) {
    begin(values, deleted);
    assertEquals(due, DeletedAttributeSweeper.isDue(state, List.of(N1, new NodeName(other))));
  }

  @Test
  void deletionsAreForgottenWhenTheLastMemberHasSeenThem() {
    begin(0, DeletedAttributeSweeper.BATCH);
    AttributeTable ofPeer = state.table();
    step(new AttributesEvent.SweepRequested());
    step(new ChangeRequested(1, new SetValue(key(0), "again")));
    assertEquals(DeletedAttributeSweeper.BATCH, state.table().values().size());
    assertFalse(DeletedAttributeSweeper.isDue(state, BOTH));

    step(new MessageDelivered(N2, new Seen(VIEW)));
    assertEquals(ImmutableSortedSet.of(key(0)), state.table().values().keySet());

    step(new ChangeRequested(2, new SetValue(key(1), "new")));
    assertEquals(Optional.of("new"), state.table().merge(ofPeer).text(key(1)));
  }

  @Test
  void aFullTableRefusesAClientAndNotTheController() {
    begin(AttributeTable.MAX_VALUES, 0);
    SetValue edit = new SetValue(new AttributeKey(N1, "shutdown"), "1");

    assertEquals(
        List.of(
            new AttributesEffect.ReplyToClient(
                1, Optional.of(AttributesRefusal.TOO_MANY_ATTRIBUTES))),
        step(new ChangeRequested(1, edit)));
    step(new ChangeRequested(2, edit, /* essential= */ true));
    assertEquals(Optional.of("1"), state.table().text(edit.key()));
  }

  @Test
  void anAttributeStaysPrivateAfterItsDeletion() {
    begin(0, 0);
    step(
        new ChangeRequested(
            1, new SetValue(key(0), "1", new CibWritePolicy(true, Optional.empty()))));
    step(new ChangeRequested(2, new AttributeEdit.DeleteValue(key(0))));
    step(new ChangeRequested(3, new SetValue(key(0), "2")));
    assertTrue(state.table().publication(key(0)).isPrivate());
  }

  private void begin(int values, int deleted) {
    ImmutableSortedMap.Builder<AttributeKey, AttributeValue> all =
        ImmutableSortedMap.naturalOrder();
    for (int i = 0; i < values + deleted; i++) {
      all.put(key(i), new AttributeValue(i < values ? Optional.of("1") : Optional.empty(), 2, N2));
    }
    step(new AttributesEvent.ViewChanged(new View(VIEW, BOTH, BOTH, 2, true)));
    AttributeTable table =
        new AttributeTable(all.buildOrThrow(), ImmutableSortedMap.of(), ImmutableSortedMap.of(), 0);
    step(new MessageDelivered(N2, new Snapshot(VIEW, table)));
  }

  private static AttributeKey key(int number) {
    return new AttributeKey(N1, "a" + number);
  }

  /** Takes a step, and delivers the node's own messages at once. */
  private ImmutableList<AttributesEffect> step(AttributesEvent event) {
    var step = new AttributesMachine().step(state, event);
    assertEquals(Optional.empty(), step.refusal());
    state = step.state();
    for (AttributesEffect effect : step.effects()) {
      if (effect instanceof AttributesEffect.Multicast(AttributesMessage message)) {
        step(new MessageDelivered(N1, message));
      }
    }
    return step.effects();
  }
}
