package io.systole.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.kernel.trace.Json;
import io.systole.kernel.trace.JsonException;
import java.io.IOException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TraceRecordReaderTest {
  private final TraceRecordReader reader = new TraceRecordReader();

  /** The others do not read back whole: a CIB is a stand-in, and a transition has no reason. */
  @ParameterizedTest
  @EnumSource(names = {"ELECTION", "JOIN", "FENCING"})
  void theStatesOfTheExamplesAreWrittenAsTheyWereRead(Protocol protocol)
      throws IOException, JsonException {
    String example = Specifications.text("suite/" + protocol.word() + "/good.ndjson");
    for (String line : example.lines().skip(1).limit(80).toList()) {
      Json state = TraceRecordReader.members(Json.parse(line)).get("state");
      assertEquals(state, Json.parse(CanonicalJson.json(reader.read(state, protocol.states()))));
    }
  }

  @Test
  void anOmittedNumberIsZeroAndNodesAreNoted() throws JsonException {
    assertEquals(
        new ViewId(1L << 40, new NodeName("n7"), 0),
        reader.read(Json.parse("{\"number\":1099511627776,\"creator\":\"n7\"}"), ViewId.class));
    assertEquals(Set.of(new NodeName("n7")), reader.nodes());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"creator\":\"n1\"} | number: null is no number",
        "{\"number\":\"1\",\"creator\":\"n1\"} | number: \"1\" is no number",
        "{\"number\":1,\"creator\":[]} | creator: value: [] is no string"
      })
  void aWrongValueIsRefusedWithItsPlace(String json, String message) throws JsonException {
    Json value = Json.parse(json);
    assertEquals(
        message,
        assertThrows(IllegalArgumentException.class, () -> reader.read(value, ViewId.class))
            .getMessage());
  }
}
