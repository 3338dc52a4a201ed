package io.systole.daemons.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.node.access.LoginThrottle;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With a clock that the test moves. */
final class LoginRulesTest {

  private long now = Long.MAX_VALUE - 5;
  private final LoginThrottle rules = new LoginThrottle(() -> now);

  private LoginThrottle.Place place(String address) {
    return connected(address).orElseThrow();
  }

  private Optional<LoginThrottle.Place> connected(String address) {
    try {
      return rules.connected(InetAddress.getByName(address));
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private void pass(Duration time) {
    now += time.toNanos();
  }

  @Test
  void eachWrongPasswordMakesItsAddressWaitLonger() {
    LoginThrottle.Place guesser = place("192.0.2.1");
    List<Long> delays = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      delays.add(guesser.delay().toMillis());
      guesser.failed();
    }
    assertEquals(List.of(0L, 250L, 500L, 1000L, 2000L, 4000L, 4000L), delays);
    assertEquals(Duration.ZERO, place("192.0.2.2").delay());
    pass(Duration.ofSeconds(3));
    assertEquals(Duration.ofSeconds(1), place("192.0.2.1").delay());
    pass(LoginThrottle.FORGOTTEN);
    assertEquals(Duration.ZERO, guesser.delay());
    guesser.failed();
    assertEquals(LoginThrottle.FIRST_DELAY, guesser.delay());
  }

  @Test
  void aRightPasswordEndsTheDelay() {
    LoginThrottle.Place place = place("192.0.2.1");
    place.failed();
    place.failed();
    assertTrue(place.succeeded());
    assertEquals(Duration.ZERO, place.delay());
  }

  @Test
  void aNetworkOfIpv6IsOneAddress() {
    place("2001:db8::1").failed();
    assertEquals(LoginThrottle.FIRST_DELAY, place("2001:db8::2").delay());
    assertEquals(Duration.ZERO, place("2001:db8:0:1::2").delay());
  }

  @Test
  void refusedStrangersDoNotDisplaceAKnownClient() {
    LoginThrottle.Place known = place("192.0.2.7");
    assertTrue(known.succeeded());
    known.close();
    for (int i = 0; i < LoginThrottle.MAX_LOGINS; i++) {
      place("198.51.100." + i);
    }
    for (int i = 0; i < LoginThrottle.MAX_ADDRESSES; i++) {
      assertEquals(Optional.empty(), connected("2001:db8:0:" + i + "::1"));
    }
    place("127.0.0.1");
    assertTrue(connected("192.0.2.7").isPresent());
  }

  @Test
  void strangersDoNotTakeThePlacesOfLocalAndKnownClients() {
    LoginThrottle.Place known = place("192.0.2.7");
    assertTrue(known.succeeded());
    known.close();
    List<LoginThrottle.Place> strangers = new ArrayList<>();
    for (int i = 0; i < LoginThrottle.MAX_LOGINS; i++) {
      strangers.add(place("198.51.100." + i));
    }
    assertEquals(Optional.empty(), connected("203.0.113.1"));
    assertEquals(LoginThrottle.Origin.KNOWN, place("192.0.2.7").origin());
    assertEquals(LoginThrottle.Origin.LOCAL, place("127.0.0.1").origin());
    strangers.getFirst().close();
    strangers.getFirst().close();
    assertEquals(LoginThrottle.Origin.OTHER, place("203.0.113.1").origin());
    assertEquals(Optional.empty(), connected("203.0.113.2"));
  }

  @Test
  void sessionsAreBoundedAndTheirEndMakesRoom() {
    List<LoginThrottle.Place> sessions = new ArrayList<>();
    for (int i = 0; i < LoginThrottle.MAX_SESSIONS; i++) {
      LoginThrottle.Place place = place("192.0.2.1");
      assertTrue(place.succeeded());
      sessions.add(place);
    }
    LoginThrottle.Place more = place("192.0.2.1");
    assertFalse(more.succeeded());
    sessions.getLast().close();
    assertTrue(more.succeeded());
  }

  @Test
  void whatIsRememberedIsBounded() {
    LoginThrottle.Place first = place("10.0.0.0");
    first.failed();
    for (int i = 1; i <= LoginThrottle.MAX_ADDRESSES + 100; i++) {
      place("10.1." + i / 256 + "." + i % 256).close();
    }
    // It is still connected, and so not forgotten.
    assertEquals(LoginThrottle.FIRST_DELAY, place("10.0.0.0").delay());
    first.close();
  }
}
