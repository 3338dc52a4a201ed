package io.systole.protocol.controller;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.systole.cib.Cib;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes values of events and effects. The first sample of a record has the first sample of each
 * field. Each further one differs from it in one field.
 *
 * @param given the samples of the types that have to fit a state
 */
record Samples(Map<Class<?>, List<?>> given) {

  <T> List<T> of(Class<T> type) {
    return all(type, 2).stream().map(type::cast).toList();
  }

  /** Only so many levels of records have more than one sample. */
  private List<?> all(Type type, int levels) {
    if (type instanceof ParameterizedType generic) {
      return collections(generic, levels);
    }
    Class<?> plain = (Class<?>) type;
    if (given.containsKey(plain)) {
      return requireNonNull(given.get(plain));
    }
    if (plain.isEnum()) {
      return List.of(plain.getEnumConstants());
    }
    return plain.isRecord()
        ? records(plain, levels)
        : Stream.of(requireNonNull(plain.getPermittedSubclasses(), plain::getName))
            .flatMap(variant -> all(variant, levels).stream())
            .toList();
  }

  private List<?> collections(ParameterizedType type, int levels) {
    Object one = all(type.getActualTypeArguments()[0], 0).getFirst();
    Class<?> raw = (Class<?>) type.getRawType();
    if (raw == Optional.class) {
      return levels == 0 ? List.of(Optional.empty()) : List.of(Optional.of(one));
    }
    if (Map.class.isAssignableFrom(raw)) {
      return List.of(ImmutableSortedMap.of());
    }
    return List.of(
        Set.class.isAssignableFrom(raw)
            ? ImmutableSortedSet.copyOf(List.of(one))
            : ImmutableList.of(one));
  }

  private List<?> records(Class<?> type, int levels) {
    List<List<?>> fields =
        Stream.of(type.getRecordComponents())
            .<List<?>>map(field -> all(field.getGenericType(), Math.max(0, levels - 1)))
            .toList();
    Object[] first = fields.stream().map(List::getFirst).toArray();
    List<Object> samples = new ArrayList<>(List.of(construct(type, first)));
    for (int i = 0; levels > 0 && i < first.length; i++) {
      for (Object other : Iterables.skip(fields.get(i), 1)) {
        Object[] values = first.clone();
        values[i] = other;
        samples.add(construct(type, values));
      }
    }
    return samples;
  }

  /** A copy of a state with another value at a path of fields, such as {@code join.seen}. */
  static ControllerState with(ControllerState state, String path, Object value) {
    return (ControllerState) with(state, Splitter.on('.').splitToList(path), value);
  }

  private static Object with(Object old, List<String> path, Object value) {
    if (path.isEmpty()) {
      return value;
    }
    if (old instanceof Optional<?> option) {
      return Optional.of(with(option.orElseThrow(), path, value));
    }
    List<RecordComponent> fields = List.of(old.getClass().getRecordComponents());
    Object[] values = fields.stream().map(field -> read(field, (Record) old)).toArray();
    int place = Lists.transform(fields, RecordComponent::getName).indexOf(path.getFirst());
    values[place] = with(values[place], path.subList(1, path.size()), value);
    return construct(old.getClass(), values);
  }

  private static Object construct(Class<?> type, Object[] values) {
    Class<?>[] types =
        Stream.of(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    try {
      return type.getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("could not make a sample of " + type, e);
    }
  }

  /**
   * A record with its short fields. Documents, and records below the second level, are left out.
   */
  static String text(Object value) {
    return text(value, 2);
  }

  private static String text(Object value, int levels) {
    return switch (value) {
      case Optional<?> option -> option.map(one -> text(one, levels)).orElse("none");
      case Collection<?> all ->
          all.stream().map(one -> text(one, 0)).collect(Collectors.joining(" ", "[", "]"));
      case Element _, Cib _, Map<?, ?> _ -> "_";
      case TransitionKey key -> "#" + key.action();
      case NodeName _, Epoch _, Timer _ -> value.toString();
      case Record fields when levels > 0 ->
          Stream.of(fields.getClass().getRecordComponents())
              .map(field -> text(read(field, fields), levels - 1))
              .collect(Collectors.joining(", ", fields.getClass().getSimpleName() + "(", ")"))
              .replace("()", "");
      case Record _ -> "_";
      default -> value.toString();
    };
  }

  private static Object read(RecordComponent field, Record from) {
    try {
      return field.getAccessor().invoke(from);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("could not read " + field, e);
    }
  }
}
