package io.systole.admin.listing;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.edits.SetTag;
import io.systole.xml.Element;

/** The tags of a configuration. */
public record TagList(ImmutableList<Tag> tags) {

  public record Tag(String id, ImmutableList<String> members) {}

  public static TagList of(Element cib) {
    return new TagList(
        cib.at("configuration", "tags").stream()
            .flatMap(all -> all.children().stream())
            .map(SetTag::of)
            .map(one -> new Tag(one.id(), one.members()))
            .collect(toImmutableList()));
  }
}
