package io.systole.admin.laws;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import io.systole.testing.seeds.Seeds;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A command changes what it names and nothing else, and the cluster does what its preview showed.
 * {@code -Dsystole.all=true} takes all CIBs of the suite, and more drawn ones.
 */
@Tag("slow")
final class ActionLawsTest {

  /** A CIB with more elements gets a fencing, and a drawn share of the other actions. */
  private static final int SMALL = 70;

  private static final String ACTIONS = System.getProperty("systole.actions", ".*");

  private final Multiset<String> counts = TreeMultiset.create();

  /** A seed may draw none of a main action in its first CIBs. It then gets further CIBs. */
  @Test
  void onDrawnCibs() throws Exception {
    int least = Seeds.count(12, 100);
    check(
        Subject.drawn(4 * least).takeWhile(_ -> counts.count("CIBs") < least || !hasMainActions()));
    assertTrue(Subject.isNarrowed() || hasMainActions(), counts::toString);
  }

  @Test
  void onTheRegressionSuite() throws Exception {
    check(Subject.ofSuite(Seeds.count(150, 1)));
  }

  private boolean hasMainActions() {
    return Stream.of("stop", "delete", "rename", "drain", "revert", "restore", "fence")
        .filter(action -> action.matches(ACTIONS))
        .allMatch(counts::contains);
  }

  private void check(Stream<Subject> subjects) throws Exception {
    List<String> faults = new ArrayList<>();
    for (Iterator<Subject> all = subjects.iterator(); all.hasNext(); ) {
      Subject subject = all.next();
      Laws laws = new Laws(subject.deeds(), counts);
      counts.add("CIBs");
      if (counts.count("CIBs") % 50 == 0) {
        System.out.println(counts.count("CIBs") + " CIBs, at " + subject.name());
      }
      laws.checkReader(subject.deeds().id());
      for (Deed deed : subject.deeds().all()) {
        boolean restricted = subject.random().nextInt(3) == 0;
        try {
          boolean drawn = subject.random().nextInt(subject.cib().size()) < SMALL;
          if ((drawn || deed.text().equals("fence")) && deed.text().matches(ACTIONS)) {
            laws.check(deed, restricted);
            // Most restricted users may not fence.
            if (restricted && deed.text().equals("fence")) {
              laws.check(deed, false);
            }
          }
        } catch (AssertionError | RuntimeException e) {
          faults.add(
              deed.text()
                  + (restricted ? " as alice: " : ": ")
                  + e
                  + " "
                  + subject.again(deed.text()));
          System.out.println(faults.getLast());
        }
      }
    }
    System.out.println(counts);

    assertEquals(List.of(), faults.stream().limit(3).toList());
  }
}
