package io.systole.refinement.trace;

import com.google.common.collect.ImmutableMap;
import io.systole.conformance.Protocol;
import io.systole.conformance.TypeReflection;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.testing.RecordSchema;
import java.util.ArrayList;
import java.util.List;

/** The JSON Schema of a protocol's states, events and effects, made of its records. */
public final class ProtocolSchema {

  private ProtocolSchema() {}

  /** The schema of a step as a program reports it, with one definition per line. */
  public static String of(Protocol protocol) {
    RecordSchema schema = new RecordSchema(ImmutableMap.of());
    List<Object> events = new ArrayList<>();
    for (Class<?> event : TypeReflection.variants(protocol.events())) {
      events.add(
          RecordSchema.properties(
              ImmutableMap.of(
                  "action", ImmutableMap.of("const", event.getSimpleName()),
                  "args", schema.fields(event, false))));
    }
    schema.define("event", ImmutableMap.of("oneOf", events));
    Object step =
        ImmutableMap.of(
            "state", schema.of(protocol.states()),
            "effects", ImmutableMap.of("type", "array", "items", schema.of(protocol.effects())),
            "refused", ImmutableMap.of("type", "string"));
    return "{\"$schema\":\"https://json-schema.org/draft/2020-12/schema\",\n"
        + "\"title\":\"A step of the protocol "
        + protocol.word()
        + "\",\n"
        + "\"$ref\":\"#/$defs/event\",\"required\":[\"state\",\"effects\"],\n"
        + "\"properties\":"
        + CanonicalJson.json(step)
        + ",\n"
        + schema.definitions()
        + "}\n";
  }
}
