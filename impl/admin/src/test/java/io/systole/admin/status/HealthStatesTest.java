package io.systole.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.health.ClusterHealth;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.simulate.Services;
import io.systole.testing.cibs.TableCib;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthStatesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          HEALTHY | [s] | s@n1 | &
          DOWN | [s] | - | &
          DOWN | [s] | s@n1:stop=1 | &
          TOO_MANY | [s] | s@n1 s@n2 | &
          STOPPED | [s] | - | option stop-all-resources=true
          UNWANTED | [s{target-role=Stopped}] | s@n1 | &
          UNWANTED | [other] | s@n1 | &
          DOWN | <group id='s'>[a][b]</group> | a@n1 | &
          HEALTHY | <group id='s'>[a][b{target-role=Stopped}]</group> | a@n1 | &
          NO_TICKET | <group id='s'>[a][b]</group> | a@n1 | <rsc_ticket id='t' rsc='b' ticket='site'/>
          TOO_FEW | <clone id='s'>[a]</clone> | a@n1 | &
          HEALTHY | <clone id='s'>[a]</clone> | a@n2 | n1 standby=on
          HEALTHY | <clone id='s'>[a]</clone> | a@n1 | <rsc_location id='l' rsc='s' node='n2' score='-INFINITY'/>
          TOO_FEW | <clone id='s'>[a]</clone> | a@n1 | <rsc_location id='cli-ban-s' rsc='s' node='n2' score='-INFINITY'/>
          TOO_MANY | <clone id='s'>{clone-max=1}[a]</clone> | a@n1 a@n2 | &
          STOPPED | <clone id='s'>{clone-max=0}[a]</clone> | - | &
          DOWN | <clone id='s'><group id='g'>[a][b]</group></clone> | a@n1 b@n2 | &
          HEALTHY | <clone id='s'>{promotable=true}[a]</clone> | a@n1:promote a@n2 | &
          DOWN | <clone id='s'>{promotable=true}[a]</clone> | a@n1 a@n2 | &
          TOO_MANY | <clone id='s'>{promotable=true}[a]</clone> | a@n1:promote a@n2:promote | &
          TOO_FEW | <clone id='s'>{promotable=true}[a]</clone> | a@n1:promote | <rsc_location id='l' rsc='s' node='n2' score='-INFINITY'/>
          HEALTHY | <clone id='s'>{promotable=true}{target-role=Unpromoted}[a]</clone> | a@n1 a@n2 | &
          UNWANTED | <clone id='s'>{promotable=true}{target-role=Unpromoted}[a]</clone> | a@n1:promote a@n2 | &
          """)
  void aServiceIsComparedWithItsConfiguration(
      HealthState state, String resources, String history, String changes) throws Exception {
    assertEquals(
        state,
        new ClusterHealth(Services.present(TableCib.of(resources, history, changes))).state("s"));
  }
}
