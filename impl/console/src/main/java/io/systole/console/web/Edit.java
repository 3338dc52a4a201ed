package io.systole.console.web;

import io.systole.console.http.Fields;

/** The name of an action with its values, as one of several edits. The values may be secrets. */
public record Edit(String action, Fields fields) {
  @Override
  public String toString() {
    return action;
  }
}
