package io.systole.admin.catalog;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.cib.NameValueArguments;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The values for one action, from a command line or a request. Each required field has a value.
 *
 * @param limit how long the action waits for the cluster at each step
 * @param progress receives lines while the action runs
 */
public record ActionArguments(
    Session session,
    ImmutableListMultimap<ActionField, String> given,
    Duration limit,
    Consumer<String> progress) {

  /** The value of a required field. A field with choices defaults to its first choice. */
  public String one(ActionField field) {
    return optional(field).orElseGet(() -> field.choices().getFirst());
  }

  Optional<String> optional(ActionField field) {
    return all(field).stream().findFirst();
  }

  ImmutableList<String> all(ActionField field) {
    return given.get(field);
  }

  public boolean has(ActionField field) {
    return given.containsKey(field);
  }

  ImmutableMap<String, String> pairs(ActionField field) throws AdminException {
    return NameValueArguments.parse(all(field));
  }
}
