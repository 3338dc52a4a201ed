package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import io.systole.protocol.leadership.VoteReport;
import io.systole.protocol.leadership.Votes;
import io.systole.xml.Element;
import io.systole.xml.RequiredAttributes;
import java.util.TreeMap;

/** Converts the record of which node holds whose vote to and from XML. */
public final class VotesCodec {

  public static final String VOTES = "votes";

  private VotesCodec() {}

  public static Element write(Votes votes) {
    Element.Builder written = Element.builder(VOTES);
    votes
        .entries()
        .forEach((owner, entry) ->
            written.child(
                Element.builder("vote")
                    .attribute("owner", owner.value())
                    .attribute("holder", entry.holder().value())
                    .attribute("moves", entry.moves())
                    .build()));
    return written.build();
  }

  /**
   * Reads votes.
   *
   * @throws IllegalArgumentException if an entry is incomplete
   */
  public static Votes read(Element votes) {
    TreeMap<NodeName, Votes.Entry> entries = new TreeMap<>();
    for (Element vote : votes.children("vote")) {
      entries.put(
          new NodeName(RequiredAttributes.text(vote, "owner")),
          new Votes.Entry(
              RequiredAttributes.number(vote, "moves"),
              new NodeName(RequiredAttributes.text(vote, "holder"))));
    }
    return new Votes(ImmutableSortedMap.copyOfSorted(entries));
  }

  static Element write(VoteReport report) {
    return write(report.votes())
        .with("withheld", Boolean.toString(report.withheld()))
        .with("leaving", Boolean.toString(report.leaving()));
  }

  static VoteReport readReport(Element report) {
    return new VoteReport(
        read(report),
        !RequiredAttributes.text(report, "withheld").equals("false"),
        RequiredAttributes.text(report, "leaving").equals("true"));
  }
}
