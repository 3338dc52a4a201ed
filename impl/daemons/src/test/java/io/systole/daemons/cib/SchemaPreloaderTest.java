package io.systole.daemons.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.Cib;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SchemaPreloaderTest {
  @ParameterizedTest
  @CsvSource({"clone,role,1", "master,role,1", "clone,description,0", "group,role,0"})
  void onlyAPromotableCloneCausesItAndOnlyOnce(String kind, String key, int expected)
      throws Exception {
    Cib cib =
        Cib.of(
            Xml.parse(
                """
                <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
                <configuration><crm_config/><nodes/><resources><%1$s id="c">
                <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"><operations>
                <op id="m" name="monitor" interval="3s" %2$s="Promoted"/></operations></primitive>
                </%1$s></resources><constraints/></configuration><status/></cib>
                """
                    .formatted(kind, key)));
    List<Runnable> work = new ArrayList<>();
    SchemaPreloader warmUp = new SchemaPreloader(work::add);

    warmUp.stored(cib);
    warmUp.stored(cib);

    assertEquals(expected, work.size());
    work.forEach(Runnable::run);
  }
}
