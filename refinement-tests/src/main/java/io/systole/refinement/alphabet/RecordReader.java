package io.systole.refinement.alphabet;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.GraphException;
import io.systole.cib.graph.GraphReader;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.binding.RecordToTlaConverter;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.AgentName;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import io.systole.protocol.operations.OrderRequest;
import io.systole.xml.Element;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes a machine's records from a specification's values: the reverse of {@link
 * RecordToTlaConverter}.
 */
public record RecordReader(NodeNumbering names) {

  private static final TransitionKey KEY = key(1);

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          List<RecordComponent> fields = List.of(type.getRecordComponents());
          try {
            return new Shape(
                fields,
                type.getConstructor(
                    fields.stream().map(RecordComponent::getType).toArray(Class<?>[]::new)));
          } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(type + " is no public record", e);
          }
        }
      };

  /** Looking these up takes longer than reading a value. */
  private record Shape(List<RecordComponent> fields, Constructor<?> constructor) {}

  public <T> T read(Tla value, Class<T> type) {
    return type.cast(read(value, (Type) type));
  }

  private Object read(Tla value, Type type) {
    if (type instanceof ParameterizedType generic) {
      return collection(value, (Class<?>) generic.getRawType(), generic.getActualTypeArguments());
    }
    Class<?> plain = (Class<?>) type;
    return switch (value) {
      case Tla.Truth(boolean truth) -> truth;
      case Tla.Text(String text) -> plain.isEnum() ? constant(plain, text) : text;
      case Tla.Num(long number) -> number(number, plain);
      case Tla.Function pair when plain == Epoch.class -> new Epoch(first(pair), second(pair));
      case Tla.Function pair when plain == ViewId.class -> new ViewId(first(pair), second(pair));
      case Tla.Function fields -> record(fields, variant(fields, plain));
      case Tla.Elements _ -> throw new IllegalArgumentException(value + " is no " + type);
    };
  }

  private Object collection(Tla value, Class<?> raw, Type[] of) {
    if (value instanceof Tla.Elements set) {
      return ImmutableSortedSet.copyOf(
          set.elements().stream().map(one -> read(one, of[0])).toList());
    }
    Map<Tla, Tla> pairs = ((Tla.Function) value).pairs();
    if (Map.class.isAssignableFrom(raw)) {
      Map<Object, Object> map = new LinkedHashMap<>();
      pairs.forEach((key, at) -> map.put(read(key, of[0]), read(at, of[1])));
      return ImmutableSortedMap.copyOf(map);
    }
    Stream<Object> items = pairs.values().stream().map(one -> read(one, of[0]));
    return raw == Optional.class ? items.findFirst() : ImmutableList.copyOf(items.toList());
  }

  private Object number(long number, Class<?> type) {
    return switch (type.getSimpleName()) {
      case "int", "Integer" -> Integer.valueOf(Math.toIntExact(number));
      case "long", "Long" -> Long.valueOf(number);
      case "Duration" -> Duration.ofMillis(number);
      case "NodeName" -> names.nodes().get(Math.toIntExact(number) - 1);
      case "TransitionKey" -> key(Math.toIntExact(number));
      case "CibVersion" -> new CibVersion(0, 0, number);
      case "CibEdit" -> new CibEdit.Delete(Long.toString(number), Element.of("edit"));
      default -> throw new IllegalArgumentException(number + " is no " + type);
    };
  }

  private Object record(Tla.Function fields, Class<?> type) {
    Shape shape = SHAPES.get(type);
    Object[] values =
        shape.fields().stream()
            .map(one ->
                RecordToTlaConverter.isSpecified(one)
                    ? read(fields.get(one.getName()), one.getGenericType())
                    : placeholder(one.getType()))
            .toArray();
    try {
      return shape.constructor().newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException(fields + " is no " + type, e);
    }
  }

  /** A value that the machine only carries. */
  private Object placeholder(Class<?> type) {
    NodeName node = names.nodes().getFirst();
    return switch (type.getSimpleName()) {
      case "String" -> "";
      case "Element" -> Element.of("carried");
      case "ViewId" -> new ViewId(1, node);
      case "TransitionGraph" -> emptyGraph();
      case "OrderRequest" -> {
        AgentName agent = new AgentName("ocf", "test", "Dummy");
        LedgerEntry.Call call = new LedgerEntry.Call("db", agent, "start", 0, node, node);
        LedgerEntry.Details details =
            new LedgerEntry.Details("", 0, Duration.ZERO, ImmutableSortedMap.of());
        yield new OrderRequest(
            new LedgerEntry(KEY, call, LedgerEntry.Stage.OPEN, false, details), false, 0);
      }
      default -> throw new IllegalArgumentException("there is no placeholder for " + type);
    };
  }

  private static TransitionGraph emptyGraph() {
    try {
      return GraphReader.read(Element.of("transition_graph"));
    } catch (GraphException e) {
      throw new IllegalStateException("a graph without actions is refused", e);
    }
  }

  /** The records of a sealed interface, at any depth. */
  public static Stream<Class<?>> variants(Class<?> type) {
    return type.isRecord()
        ? Stream.of(type)
        : Stream.of(type.getPermittedSubclasses()).flatMap(RecordReader::variants);
  }

  private static Class<?> variant(Tla.Function fields, Class<?> type) {
    if (type.isRecord()) {
      return type;
    }
    return variants(type)
        .filter(one -> fields.get("type").equals(Tla.of(one.getSimpleName())))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(fields + " is no " + type));
  }

  private static Object constant(Class<?> type, String name) {
    return Stream.of(type.getEnumConstants())
        .filter(one -> ((Enum<?>) one).name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(name + " is no " + type));
  }

  private static TransitionKey key(int number) {
    return new TransitionKey(number, 1, 0, "dc");
  }

  private static long first(Tla.Function pair) {
    return ((Tla.Num) pair.pairs().values().asList().getFirst()).value();
  }

  private NodeName second(Tla.Function pair) {
    return read(pair.pairs().values().asList().getLast(), NodeName.class);
  }
}
