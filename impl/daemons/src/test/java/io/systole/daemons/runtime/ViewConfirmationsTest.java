package io.systole.daemons.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class ViewConfirmationsTest {
  private static final NodeName SELF = new NodeName("n1");

  private final List<Element> sent = new ArrayList<>();
  private final ViewConfirmations confirmations = new ViewConfirmations(SELF, sent::add);
  private int answers;

  @BeforeEach
  void ask() {
    confirmations.viewChanged(true);
    confirmations.confirm(() -> answers++);
  }

  @Test
  void twoOwnMessagesHaveToComeBack() {
    assertTrue(confirmations.delivered(SELF, sent.getLast()));
    assertTrue(confirmations.delivered(new NodeName("n2"), sent.getLast()));
    assertFalse(confirmations.delivered(SELF, Element.of("vote", "id", sent.getLast().id())));
    assertEquals(0, answers);
    assertTrue(confirmations.delivered(SELF, sent.getLast()));
    assertEquals(1, answers);
  }

  @Test
  void aNewViewStandsForALostMessage() {
    confirmations.viewChanged(true);
    assertTrue(confirmations.delivered(SELF, sent.getLast()));
    assertEquals(1, answers);
  }

  @Test
  void nobodyWaitsOutsideTheGroup() {
    confirmations.viewChanged(false);
    confirmations.confirm(() -> answers++);
    assertEquals(2, answers);
  }
}
