package io.systole.conformance.binding;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.graph.TransitionKey;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.operations.OrderRequest;
import io.systole.xml.Element;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Converts the records of a machine into TLA+ records with the same fields.
 *
 * <p>Each record of a sealed interface gets the additional field {@code type}.
 *
 * <p>XML and the fields {@code reason}, {@code remedy} and {@code label} are omitted.
 */
public record RecordToTlaConverter(NodeNumbering names) {

  private static final ImmutableSet<String> TEXTS = ImmutableSet.of("reason", "remedy", "label");

  private static final ImmutableSet<Class<?>> CARRIED =
      ImmutableSet.of(Element.class, TransitionGraph.class, OrderRequest.class);

  /** A cache, because looking up a record's fields takes longer than converting the record. */
  private static final ClassValue<List<RecordComponent>> SPECIFIED =
      new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
          return Stream.of(type.getRecordComponents())
              .filter(RecordToTlaConverter::isSpecified)
              .toList();
        }
      };

  /** Whether the specification has this field. */
  public static boolean isSpecified(RecordComponent field) {
    return !TEXTS.contains(field.getName())
        && !CARRIED.contains(field.getType())
        && !(field.getDeclaringRecord() == View.class && field.getName().equals("id"));
  }

  /**
   * Converts a Java value into a TLA+ value. A duration becomes its milliseconds, a transition key
   * its action number, and a CIB version its {@code num_updates}. Tests make up CIB edits with a
   * number as the section's name, and such an edit becomes that number.
   */
  public Tla of(Object value) {
    return switch (value) {
      case Boolean truth -> Tla.of(truth);
      case Number number -> Tla.of(number.longValue());
      case String text -> Tla.of(text);
      case Enum<?> constant -> Tla.of(constant.name());
      case Duration duration -> Tla.of(duration.toMillis());
      case NodeName node -> names.node(node);
      case Epoch epoch -> names.epoch(epoch);
      case ViewId view -> names.view(view);
      case TransitionKey key -> Tla.of(key.action());
      case CibVersion version -> Tla.of(version.numUpdates());
      case CibEdit.Delete edit -> Tla.of(Long.parseLong(edit.section()));
      case Optional<?> option -> Tla.tuple(option.stream().map(this::of).toList());
      case Set<?> set -> Tla.set(set.stream().map(this::of).toList());
      case List<?> list -> Tla.tuple(list.stream().map(this::of).toList());
      case Map<?, ?> map -> {
        Map<Tla, Tla> pairs = new TreeMap<>();
        map.forEach((key, at) -> pairs.put(of(key), of(at)));
        yield Tla.function(pairs);
      }
      default -> fields(value);
    };
  }

  /** Returns a binding that converts all states, events and effects with {@code of}. */
  public <S, E, F> SpecificationBinding<S, E, F> binding() {
    return new SpecificationBinding<>() {
      @Override
      public Tla state(S state) {
        return of(state);
      }

      @Override
      public Tla event(E event) {
        return of(event);
      }

      @Override
      public Tla effect(F effect) {
        return of(effect);
      }
    };
  }

  private Tla fields(Object record) {
    Class<?> type = record.getClass();
    Map<Tla, Tla> pairs = new TreeMap<>();
    if (Stream.of(type.getInterfaces()).anyMatch(Class::isSealed)) {
      pairs.put(Tla.of("type"), Tla.of(type.getSimpleName()));
    }
    for (RecordComponent field : SPECIFIED.get(type)) {
      try {
        pairs.put(Tla.of(field.getName()), of(field.getAccessor().invoke(record)));
      } catch (ReflectiveOperationException e) {
        throw new IllegalArgumentException(type + " is no public record", e);
      }
    }
    return Tla.function(pairs);
  }
}
