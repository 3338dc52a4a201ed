package io.systole.console.pages;

/**
 * The content of a page, without its frame.
 *
 * @param live whether the browser reloads the page at each change of the cluster
 */
record Page(String title, Html body, boolean live) {
  static Page live(String title, Html body) {
    return new Page(title, body, true);
  }

  static Page fixed(String title, Html body) {
    return new Page(title, body, false);
  }
}
