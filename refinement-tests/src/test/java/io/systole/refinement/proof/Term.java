package io.systole.refinement.proof;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An expression of SMT-LIB: a symbol or a list.
 *
 * @param symbol empty for a list
 */
record Term(String symbol, ImmutableList<Term> items) {

  private static final Pattern TOKEN = Pattern.compile(";[^\\n]*|[()]|[^\\s();]+");

  /** The expressions of a text, without its comments. */
  static ImmutableList<Term> parse(String text) {
    Deque<ImmutableList.Builder<Term>> open = new ArrayDeque<>();
    open.push(ImmutableList.builder());
    Matcher tokens = TOKEN.matcher(text);
    while (tokens.find()) {
      String token = tokens.group();
      if (token.equals("(")) {
        open.push(ImmutableList.builder());
      } else if (token.equals(")")) {
        checkArgument(open.size() > 1, "the parenthesis at %s closes nothing", tokens.start());
        Term list = new Term("", open.pop().build());
        open.getFirst().add(list);
      } else if (!token.startsWith(";")) {
        open.getFirst().add(new Term(token, ImmutableList.of()));
      }
    }
    checkArgument(open.size() == 1, "a parenthesis is not closed");
    return open.pop().build();
  }

  Term get(int index) {
    return items.get(index);
  }

  /** The symbol itself, or the first item of a list. */
  String head() {
    return items.isEmpty() ? symbol : get(0).symbol;
  }

  /** The items after the first. */
  ImmutableList<Term> arguments() {
    return items.isEmpty() ? items : items.subList(1, items.size());
  }

  /** All symbols, at any depth. */
  Stream<String> symbols() {
    return items.isEmpty() ? Stream.of(symbol) : items.stream().flatMap(Term::symbols);
  }

  @Override
  public String toString() {
    return symbol.isEmpty()
        ? items.stream().map(Term::toString).collect(Collectors.joining(" ", "(", ")"))
        : symbol;
  }
}
