package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.testing.cibs.TableCib;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages name each state that needs a person. */
class TruePagesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          / | down s is active too often: on n1, n2 | [s{multiple-active=block}] | s@n1 s@n2 | &
          /services/s | multiple-active is block | [s{multiple-active=block}] | s@n1 s@n2 | &
          / | s only in part. 2 of 2 nodes online. Stopped on purpose: b | <group id='s'>[a][b{target-role=Stopped}]</group> | a@n1 | &
          /services/b | neutral b is stopped on purpose | <group id='s'>[a][b{target-role=Stopped}]</group> | a@n1 | &
          / | warning 0 of 1 service | [s{target-role=Stopped}] | - | option maintenance-mode=true
          / | warning 0 of 1 service | [s{target-role=Stopped}] | s@n1:stop=1 | &
          / | s in part group of a and b · 1 of 2 | <group id='s'>[a][b]</group> | a@n1 | <rsc_ticket id='t' rsc='b' ticket='site'/>
          / | b is waiting for its ticket | <group id='s'>[a][b]</group> | a@n1 | <rsc_ticket id='t' rsc='b' ticket='site'/>
          /what-if?lost=n2 | warning s would still be down | <group id='s'>[a][b]</group> | a@n1 | <rsc_ticket id='t' rsc='b' ticket='site'/>
          / | 1 of 2 instances | <clone id='s'>{promotable=true}[a]</clone> | a@n1:promote | n1 master-a=1 & <rsc_location id='l' rsc='s' node='n2' score='-INFINITY'/>
          / | standby, but still runs s | [s{is-managed=false}] | s@n1 | n1 standby=on
          /nodes/n1 | warning Do not take n1 down | [s{is-managed=false}] | s@n1 | n1 standby=on
          / | n1 is unhealthy: #health-disk=red | [s] | s@n2 | option node-health-strategy=migrate-on-red & n1 #health-disk=red
          / | there is no fence device | [s] | s@n1 | option stonith-enabled=true
          / | Unfence n1 | [s]<primitive id='d' class='stonith' type='x'>{provides=unfencing}</primitive> | - | option stonith-enabled=true
          / | 1 of 2 running | <clone id='s'>{clone-max=8}[a]</clone> | a@n1 | <rsc_location id='l' rsc='s' node='n2' score='-INFINITY'/>
          /services/s | The start of s-docker-0 failed on n1 | <bundle id='s'><docker image='i'/></bundle> | s-docker-0@n1:start=1 | &
          /actions/stop?resource=s | Stop s on n1 because its target-role is Stopped | [s] | s@n1 | &
          / | s is down: n1 is in standby; l keeps it off n2. | [s] | - | n1 standby=on & <rsc_location id='l' rsc='s' node='n2' score='-INFINITY'/>
          / | n1 is being shut down | [s] | s@n2 | n1 shutdown=1
          /services/s | Node pingd n1 0 n2 not set | [s] | s@n2 | n1 pingd=0 & <rsc_location id='l' rsc='s'><rule id='r' score-attribute='pingd'><expression id='e' attribute='pingd' operation='defined'/></rule></rsc_location>
          /services/s | Node master-a n1 7 n2 not set | <clone id='s'>{promotable=true}[a]</clone> | a@n1:promote | n1 master-a=7
          / | can be promoted now: l keeps the promoted role off n2 | <clone id='s'>{promotable=true}[a]</clone> | a@n1:promote a@n2 | n1 master-a=7 & <rsc_location id='l' rsc='s' role='Promoted' node='n2' score='-INFINITY'/>
          / | can be promoted now: n2 has no promotion score | <clone id='s'>{promotable=true}[a]</clone> | a@n1:promote a@n2 | n1 master-a=7
          / | good s runs. | <clone id='s'>{promotable=true}[a]</clone> | a@n1:promote a@n2 | n1 master-a=7 & <rsc_location id='l' rsc='s' role='Promoted' node='n2' score='3'/>
          /services/a | priority 5 inherited from s | <group id='s'>{priority=5}[a]</group> | a@n1 | &
          /actions/update-resource?resource=a | Origin: inherited from s | <group id='s'>{priority=5}[a]</group> | a@n1 | &
          """)
  void aPageHas(
      String path,
      String words,
      String resources,
      String history,
      String changes,
      @TempDir Path folder)
      throws Exception {
    try (SavedConsole site = new SavedConsole(folder, TableCib.of(resources, history, changes))) {
      String text = site.text(path);
      assertTrue(text.contains(words), text);
    }
  }
}
