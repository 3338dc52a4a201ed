package io.systole.console.web;

import io.systole.console.http.RequestFields;

/** The name of an action with its values, as one of several edits. The values may be secrets. */
public record RequestedEdit(String action, RequestFields fields) {
  @Override
  public String toString() {
    return action;
  }
}
