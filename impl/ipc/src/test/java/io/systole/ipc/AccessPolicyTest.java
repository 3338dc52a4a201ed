package io.systole.ipc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessPolicyTest {

  /** The system's user of this name is in this group, whatever group it runs a program with. */
  private static final AccessPolicy WITH_GROUP =
      new AccessPolicy("hacluster", Optional.of("daemon"));

  private static final AccessPolicy WITHOUT_GROUP = new AccessPolicy("hacluster", Optional.empty());

  @ParameterizedTest
  @CsvSource({
    "root, root, true, true",
    "hacluster, users, true, true",
    "bob, daemon, true, false",
    "daemon, users, true, false",
    "bob, users, false, false",
    "1234, 1234, false, false",
    "bob, root, false, false"
  })
  void decides(String user, String group, boolean withGroup, boolean withoutGroup) {
    Credentials peer = new Credentials(user, group);
    assertEquals(withGroup, WITH_GROUP.allows(peer));
    assertEquals(withoutGroup, WITHOUT_GROUP.allows(peer));
  }

  @Test
  void aGroupOfTheSystemIsFound() throws Exception {
    assertEquals(Optional.of("daemon"), AccessPolicy.withGroup("daemon").group());
  }

  @Test
  void aGroupThatIsNotThereIsNamed() {
    IpcException unknown =
        assertThrows(IpcException.class, () -> AccessPolicy.withGroup("no-such-group-here"));
    assertTrue(String.valueOf(unknown.getMessage()).contains("'no-such-group-here'"));
  }
}
