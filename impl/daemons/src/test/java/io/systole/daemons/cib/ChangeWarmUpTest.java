package io.systole.daemons.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.Cib;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ChangeWarmUpTest {
  @ParameterizedTest
  @CsvSource({"clone,promotable,1", "master,notify,1", "clone,notify,0", "group,promotable,0"})
  void onlyAPromotableCloneCausesItAndOnlyOnce(String kind, String option, int expected)
      throws Exception {
    Cib cib =
        Cib.of(
            Xml.parse(
                """
                <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
                <configuration><crm_config/><nodes/><resources><%1$s id="c">
                <meta_attributes id="m"><nvpair id="n" name="%2$s" value="true"/></meta_attributes>
                <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/>
                </%1$s></resources><constraints/></configuration><status/></cib>
                """
                    .formatted(kind, option)));
    List<Runnable> work = new ArrayList<>();
    ChangeWarmUp warmUp = new ChangeWarmUp(work::add);

    warmUp.stored(cib);
    warmUp.stored(cib);

    assertEquals(expected, work.size());
    work.forEach(Runnable::run);
  }
}
