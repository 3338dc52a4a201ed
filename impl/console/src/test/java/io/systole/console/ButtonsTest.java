package io.systole.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.systole.testing.WebClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A page offers what the user's rights allow, and nothing that the console then refuses. */
class ButtonsTest {
  private static final List<String> PAGES =
      List.of("/services/web", "/services/payroll", "/nodes/n1", "/configuration");
  private static final Pattern LINK =
      Pattern.compile("<a [^>]*?(?:href=\"([^\"]*)\"|aria-disabled)[^>]*>([^<]*)<");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          kind='read' xpath='//nodes' | What if | Stop; Edit; Delete; Move; Create resource; Standby; Fence; Edit options; Add order
          kind='write' reference='web' | Stop; Unmanage; Edit | Move; Create resource; Standby; Fence; Edit options; Add order
          kind='write' xpath='//nvpair[@name=&quot;target-role&quot;]' | Stop; Edit | Unmanage; Move; Create resource; Delete; Add order
          kind='write' xpath='//rsc_location' | Move; Add location | Stop; Edit; Create resource; Edit options
          kind='write' xpath='/cib/configuration/nodes' | Standby | Stop; Edit; Move; Fence; Add order
          kind='write' xpath='/cib/configuration/crm_config' | Edit options | Stop; Standby; Create resource
          kind='write' xpath='/cib/configuration/resources' | Create resource; Stop; Edit | Add order; Standby
          kind='write' xpath='/cib' | Stop; Move; Delete; Fence; Create resource; Add order; Edit options; Incidents |
          """)
  void theButtonsFollowTheLists(
      String permission, String on, @Nullable String off, @TempDir Path folder) throws Exception {
    try (ConsoleNode site = new ConsoleNode(folder)) {
      site.node.ask(
          "<change><replace section='acls'><acls><acl_role id='own'><acl_permission id='r' kind='read' xpath='/cib'/><acl_permission id='p' "
              + permission
              + "/></acl_role><acl_target id='alice'><role id='own'/></acl_target></acls></replace></change>");
      WebClient alice = site.alice();
      ListMultimap<String, String> links = links(alice);
      Splitter list = Splitter.on("; ").omitEmptyStrings();
      list.split(on)
          .forEach(text ->
              assertTrue(links.get(text).stream().anyMatch(address -> !address.isEmpty()), text));
      list.split(Strings.nullToEmpty(off))
          .forEach(text -> assertEquals(Set.of(""), Set.copyOf(links.get(text)), text));
      for (String address : Set.copyOf(links.values())) {
        if (address.startsWith("/")) {
          WebClient.Answer answer = alice.get(address);
          assertEquals(200, answer.status(), address);
          assertFalse(
              answer.body().matches("(?s).*role=\"alert\"><strong>[^<]*may not.*"),
              () -> address + new Form(alice, answer.body()).text());
        }
      }
    }
  }

  @Test
  void aPageWithoutTimeOffersAnActionUntilItsNextUpdate(@TempDir Path folder) throws Exception {
    try (ConsoleNode site = new ConsoleNode(folder)) {
      site.node.ask(
          "<change><replace section='acls'><acls><acl_role id='slow'><acl_permission id='r' kind='read' xpath='/cib'/>"
              + "<acl_permission id='p' kind='write' xpath='/cib/configuration/nodes'/></acl_role>"
              + "<acl_target id='alice'><role id='slow'/></acl_target></acls></replace></change>");
      WebClient alice = site.alice();
      site.tick = Duration.ofSeconds(2);
      assertTrue(links(alice).get("Stop").stream().anyMatch(address -> !address.isEmpty()));
      site.tick = Duration.ZERO;
      assertEquals(Set.of(""), Set.copyOf(links(alice).get("Stop")));
    }
  }

  @Test
  void aUserWithAPartIsNotLedToRefusedPages(@TempDir Path folder) throws Exception {
    try (ConsoleNode site = new ConsoleNode(folder)) {
      ListMultimap<String, String> links = links(site.alice());
      for (String page : List.of("What if", "Resilience", "Incidents")) {
        assertEquals(Set.of(""), Set.copyOf(links.get(page)), page);
      }
      assertTrue(site.alice().get("/actions/add-constraint?type=order").body().contains("Preview"));
      assertEquals(403, site.alice().act("set-options", "{'option':{'batch-limit':'3'}}").status());
    }
  }

  @Test
  void aReadOnlyTokenIsOfferedNoActionAndRootAll(@TempDir Path folder) throws Exception {
    try (ConsoleNode site = new ConsoleNode(folder)) {
      WebClient reader = site.reader();
      assertTrue(links(reader).values().stream().noneMatch(one -> one.startsWith("/actions/")));
      Form stop = Form.at(reader, "/actions/stop?resource=web").shows("may only read");
      assertFalse(stop.offers("apply") || stop.offers("collect"));
      stop.send("apply");
      assertFalse(site.cib().contains("Stopped"));
      assertFalse(links(site.root()).containsValue(""));
    }
  }

  @Test
  void aTraceWithoutARunningNodeSaysSoAndOffersAnotherTry(@TempDir Path folder) throws Exception {
    try (ConsoleNode site = new ConsoleNode(folder)) {
      Form.at(site.root(), "/trace/web")
          .shows("The controller of this node does not run")
          .shows("Trace the next call");
      assertEquals(403, site.reader().get("/trace/web").status());
      assertEquals(503, site.program().get("/api/v1/resources/web/trace").status());
    }
  }

  /** The addresses by the texts of their links. One that is switched off is empty. */
  private static ListMultimap<String, String> links(WebClient browser) throws IOException {
    ListMultimap<String, String> links = ArrayListMultimap.create();
    for (String page : PAGES) {
      LINK.matcher(browser.get(page).body())
          .results()
          .forEach(one ->
              links.put(one.group(2), Strings.nullToEmpty(one.group(1)).replace("&amp;", "&")));
    }
    return links;
  }
}
