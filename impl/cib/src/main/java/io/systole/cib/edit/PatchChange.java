package io.systole.cib.edit;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.PatchPath;
import io.systole.xml.Element;
import java.util.Optional;

/** The creation, modification, move or deletion of one element in a patchset. */
public sealed interface PatchChange {

  /** The path of the changed element; for {@link Create} the path of the parent. */
  PatchPath path();

  /**
   * Adds a child with its descendants.
   *
   * @param position the child's index, from 0, after the whole patchset is applied
   */
  record Create(PatchPath path, int position, Element element) implements PatchChange {}

  /**
   * Sets or removes XML attributes of an element.
   *
   * @param attributes new values by name; an empty Optional removes the attribute
   * @param result the expected element after the change, without children; optional in a patchset
   */
  record Modify(
      PatchPath path,
      ImmutableSortedMap<String, Optional<String>> attributes,
      Optional<Element> result)
      implements PatchChange {}

  /**
   * Moves an element among its siblings.
   *
   * @param position the element's index, from 0, after the whole patchset is applied
   */
  record Move(PatchPath path, int position) implements PatchChange {}

  /** Removes an element with its descendants. */
  record Delete(PatchPath path) implements PatchChange {}
}
