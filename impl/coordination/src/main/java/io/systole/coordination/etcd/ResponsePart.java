package io.systole.coordination.etcd;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A part of an answer. A long list is encoded part by part while the client reads, so that memory
 * never holds a second copy of the values. The first part has all fields except the list.
 *
 * @param content this part's share of {@code whole}, as a message of the same type
 */
record ResponsePart(Message whole, Message content, int index, boolean last) {
  /** A long answer is split into parts of about this size. A list element is never split. */
  static final int BYTES = 64 << 10;

  static Iterator<ResponsePart> split(Message whole) {
    Optional<FieldDescriptor> list = longList(whole);
    if (list.isEmpty()) {
      return Iterators.singletonIterator(new ResponsePart(whole, whole, 0, true));
    }
    Iterator<?> elements = ((List<?>) whole.getField(list.get())).iterator();
    return new AbstractIterator<>() {
      private int index;

      @Override
      protected @Nullable ResponsePart computeNext() {
        if (!elements.hasNext()) {
          return endOfData();
        }
        Message content =
            index == 0
                ? whole.toBuilder().clearField(list.get()).build()
                : slice(whole, list.get(), elements);
        return new ResponsePart(whole, content, index++, !elements.hasNext());
      }
    };
  }

  /** The number of list elements that are spread over the parts; 0 if the answer is not split. */
  static int elements(Message whole) {
    return longList(whole).map(whole::getRepeatedFieldCount).orElse(0);
  }

  private static Optional<FieldDescriptor> longList(Message whole) {
    return whole.getSerializedSize() <= BYTES
        ? Optional.empty()
        : whole.getDescriptorForType().getFields().stream()
            .filter(field -> field.isRepeated() && field.getType() == FieldDescriptor.Type.MESSAGE)
            .filter(field -> whole.getRepeatedFieldCount(field) > 0)
            .findFirst();
  }

  private static Message slice(Message whole, FieldDescriptor list, Iterator<?> elements) {
    Message.Builder slice = whole.newBuilderForType();
    for (int size = 0; size < BYTES && elements.hasNext(); ) {
      Message element = (Message) elements.next();
      size += element.getSerializedSize() + 1;
      slice.addRepeatedField(list, element);
    }
    return slice.build();
  }
}
