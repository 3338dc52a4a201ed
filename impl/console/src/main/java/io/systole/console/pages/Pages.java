package io.systole.console.pages;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.console.http.Response;
import io.systole.console.web.Route;

/** The routes of all pages. */
public final class Pages {

  private Pages() {}

  public static ImmutableList<Route> routes() {
    return ImmutableList.of();
  }

  /** The answer to a browser whose request has failed. */
  public static Response failure(int status, AdminException failure) {
    return Response.text(failure.getMessage() + "\n" + failure.remedy() + "\n").withStatus(status);
  }
}
