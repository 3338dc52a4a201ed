package io.systole.console.web;

import io.systole.console.http.RequestFields;

/** One edit of a batch: the name of an action, and its values, which may be secrets. */
public record RequestedEdit(String action, RequestFields fields) {
  @Override
  public String toString() {
    return action;
  }
}
