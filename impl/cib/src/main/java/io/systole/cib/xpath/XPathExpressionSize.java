package io.systole.cib.xpath;

/**
 * The size of an XPath expression, measured before the expression is parsed.
 *
 * @param depth the greatest nesting depth of brackets or minus signs
 * @param parts the number of names, numbers and strings. Limiting this number also limits the
 *     operators and path steps
 */
record XPathExpressionSize(int depth, int parts) {

  static XPathExpressionSize of(String text) {
    int open = 0;
    int signs = 0;
    int depth = 0;
    int parts = 0;
    int i = 0;
    while (i < text.length()) {
      char c = text.charAt(i);
      int end = i + 1;
      if (c == '(' || c == '[') {
        open++;
      } else if (c == ')' || c == ']') {
        open--;
      } else if (c == '\'' || c == '"') {
        int close = text.indexOf(c, end);
        end = close < 0 ? text.length() : close + 1;
        parts++;
      } else if (c == '*' || isOfWord(c)) {
        while (c != '*' && end < text.length() && isOfWord(text.charAt(end))) {
          end++;
        }
        parts++;
      }
      if (c == '-') {
        signs++;
      } else if (!Character.isWhitespace(c)) {
        signs = 0;
      }
      depth = Math.max(depth, Math.max(open, signs));
      i = end;
    }
    return new XPathExpressionSize(depth, parts);
  }

  private static boolean isOfWord(char c) {
    return Character.isLetterOrDigit(c) || c == '_' || c == '.' || c >= 0x80;
  }
}
