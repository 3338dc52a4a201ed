package io.systole.admin.view;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.primitives.Primitives;
import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Writes records as XML and reads them back. Only declared types are ever instantiated. */
final class RecordXml {
  private static final String PART = "part";
  private static final String TEXT = "text";
  static final String TYPE = "type";

  private static final ImmutableMap<Class<?>, Function<String, Object>> SCALARS =
      ImmutableMap.of(
          String.class,
          text -> text,
          Integer.class,
          Integer::valueOf,
          Long.class,
          Long::valueOf,
          Boolean.class,
          Boolean::valueOf,
          Instant.class,
          Instant::parse,
          Duration.class,
          Duration::parse);

  private static final ClassValue<Constructor<?>> CONSTRUCTORS = perClass(RecordXml::constructor);
  private static final ClassValue<List<Type>> COMPONENT_TYPES =
      perClass(type ->
          Stream.of(type.getRecordComponents()).map(RecordComponent::getGenericType).toList());

  private RecordXml() {}

  static Element write(Object value) {
    return switch (value) {
      case Element xml -> Element.of(PART).plus(xml);
      case Optional<?> optional -> all(optional.stream());
      case OptionalLong number -> all(number.stream().boxed());
      case Collection<?> items -> all(items.stream());
      case Map<?, ?> map ->
          all(map.entrySet().stream().map(one -> List.of(one.getKey(), one.getValue())));
      case Record object ->
          all(Stream.of(object.getClass().getRecordComponents()).map(one -> component(object, one)))
              .with(TYPE, object.getClass().getSimpleName());
      case Enum<?> constant -> Element.of(PART, TEXT, constant.name());
      default -> Element.of(PART, TEXT, value.toString());
    };
  }

  static <T> T read(Class<T> type, Element xml) throws AdminException {
    return read(type, () -> type, xml);
  }

  static <T> T read(Class<T> type, Supplier<Class<?>> implementation, Element xml)
      throws AdminException {
    try {
      return type.cast(value(implementation.get(), xml));
    } catch (IllegalArgumentException | NoSuchElementException | DateTimeException e) {
      throw new AdminException(
          AdminException.Kind.DATA,
          "the message is no " + type.getSimpleName() + ": " + e.getMessage(),
          "Use tools of the version of the daemons.");
    }
  }

  private static Element all(Stream<?> values) {
    return Element.of(PART).withChildren(values.map(RecordXml::write).toList());
  }

  private static Object component(Record object, RecordComponent component) {
    try {
      return requireNonNull(component.getAccessor().invoke(object));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read " + component, e);
    }
  }

  private static Object value(Type type, Element xml) {
    if (type instanceof ParameterizedType generic) {
      return collection(generic, xml.children());
    }
    Class<?> plain = Primitives.wrap((Class<?>) type);
    String text = xml.attribute(TEXT, "");
    if (plain == Element.class) {
      return xml.children().getFirst();
    }
    if (plain == OptionalLong.class) {
      return xml.children().stream().mapToLong(part -> (Long) value(Long.class, part)).findFirst();
    }
    if (plain.isEnum()) {
      return Stream.of(plain.getEnumConstants())
          .filter(one -> ((Enum<?>) one).name().equals(text))
          .findFirst()
          .orElseThrow();
    }
    if (plain.isSealed()) {
      return value(
          Stream.of(plain.getPermittedSubclasses())
              .filter(one -> one.getSimpleName().equals(xml.attribute(TYPE, "")))
              .findFirst()
              .orElseThrow(),
          xml);
    }
    return plain.isRecord()
        ? record(plain, xml.children())
        : requireNonNull(SCALARS.get(plain), plain.getName()).apply(text);
  }

  private static Object collection(ParameterizedType type, List<Element> parts) {
    Type item = List.of(type.getActualTypeArguments()).getLast();
    Class<?> raw = (Class<?>) type.getRawType();
    if (Map.class.isAssignableFrom(raw)) {
      ImmutableSortedMap.Builder<String, Object> map = ImmutableSortedMap.naturalOrder();
      parts.forEach(pair ->
          map.put(
              pair.children().getFirst().attribute(TEXT, ""),
              value(item, pair.children().getLast())));
      return map.buildOrThrow();
    }
    Stream<Object> items = parts.stream().map(part -> value(item, part));
    return raw == Optional.class
        ? items.findFirst()
        : Set.class.isAssignableFrom(raw)
            ? items.collect(toImmutableSet())
            : items.collect(toImmutableList());
  }

  private static Object record(Class<?> type, List<Element> parts) {
    Constructor<?> constructor = CONSTRUCTORS.get(type);
    List<Type> types = COMPONENT_TYPES.get(type);
    Preconditions.checkArgument(types.size() == parts.size(), "it has %s parts", parts.size());
    Object[] values = new Object[parts.size()];
    Arrays.setAll(values, at -> value(types.get(at), parts.get(at)));
    try {
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot make a " + type.getSimpleName(), e);
    }
  }

  private static Constructor<?> constructor(Class<?> type) {
    try {
      return type.getConstructor(
          Stream.of(type.getRecordComponents())
              .map(RecordComponent::getType)
              .toArray(Class<?>[]::new));
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException("cannot make a " + type.getSimpleName(), e);
    }
  }

  /** Caches a result per class, since reflection would be the slowest part of reading a record. */
  private static <T> ClassValue<T> perClass(Function<Class<?>, T> compute) {
    return new ClassValue<>() {
      @Override
      protected T computeValue(Class<?> type) {
        return compute.apply(type);
      }
    };
  }
}
