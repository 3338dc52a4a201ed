package io.systole.cib.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ClusterOptions;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cluster option {@code time-zone}. Berlin changes to summer time on 2030-03-31. */
class TimeZoneTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          UTC | 2030-01-07T09:00:00Z | true | operation='date_spec'><date_spec hours='9'/>
          Mars/Olympus | 2030-01-07T09:00:00Z | true | operation='date_spec'><date_spec hours='9'/>
          Asia/Tokyo | 2030-01-07T09:00:00Z | false | operation='date_spec'><date_spec hours='9'/>
          asia/tokyo | 2030-01-07T00:00:00Z | true | operation='date_spec'><date_spec hours='9'/>
          +09:00 | 2030-01-06T15:00:00Z | true | operation='date_spec'><date_spec weekdays='1'/>
          Europe/Berlin | 2030-07-01T07:00:00Z | true | operation='date_spec'><date_spec hours='9'/>
          Europe/Berlin | 2030-01-07T10:59:59Z | true | operation='lt' end='2030-01-07 12:00'>
          Europe/Berlin | 2030-01-07T11:00:00Z | false | operation='lt' end='2030-01-07 12:00'>
          Europe/Berlin | 2030-01-07T11:00:00Z | true | operation='lt' end='2030-01-07 12:00Z'>
          Europe/Berlin | 2030-03-31T10:00:00Z | true | start='2030-03-30 12:00'><duration days='1'/>
          Europe/Berlin | 2030-03-31T10:00:01Z | false | start='2030-03-30 12:00'><duration days='1'/>
          """)
  void rulesAreReadInIt(String zone, Instant now, boolean holds, String date) throws XmlException {
    String cib =
        """
        <cib><configuration><crm_config>
          <cluster_property_set id='a'><nvpair name='time-zone' value='%s'/></cluster_property_set>
          <cluster_property_set id='b'>
            <rule><date_expression %s</date_expression></rule>
            <nvpair name='maintenance-mode' value='true'/>
          </cluster_property_set>
        </crm_config></configuration></cib>
        """
            .formatted(zone, date);
    assertEquals(
        holds,
        ClusterOptions.of(Xml.parse(cib), now.getEpochSecond())
            .flag(ClusterOption.MAINTENANCE_MODE));
  }
}
