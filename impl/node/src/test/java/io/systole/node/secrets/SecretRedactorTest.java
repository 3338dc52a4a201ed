package io.systole.node.secrets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.edit.Patchset;
import io.systole.kernel.NodeName;
import io.systole.kernel.StepCause;
import io.systole.kernel.Trace;
import io.systole.kernel.trace.TraceHeader;
import io.systole.kernel.trace.TraceReader;
import io.systole.kernel.trace.TraceWriter;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SecretRedactorTest {

  private static final NodeName NODE = new NodeName("n1");

  /** Something that a machine could have as a state or event. */
  record Holder(Object held) {}

  @Test
  void noSecretComesIntoATraceAndTheRestDoes() throws Exception {
    Cib before = cib("s3cret-1");
    Cib after = cib("s3cret-2");
    Patchset patchset = Patchset.between(before, after);
    ImmutableList<Object> held =
        ImmutableList.of(
            before.root(),
            patchset,
            PatchCodec.write(patchset),
            ImmutableSortedMap.of("snmp_priv_passwd", "s3cret-3", "plug", "shown"),
            Optional.of(Xml.parse("<attributes passwd='s3cret-4' ip='shown'/>")),
            Xml.parse("<modify><nvpair id='db-1' value='s3cret-5'/></modify>"),
            new CibEdit.At(
                "//nvpair[@name='password']",
                CibEdit.At.Way.MODIFY,
                Optional.of(Xml.parse("<nvpair value='s3cret-6'/>")),
                false));
    for (Object value : held) {
      String line = trace(new Holder(value));
      assertFalse(line.contains("s3cret"), line);
      assertTrue(line.contains("hidden"), line);
    }
    assertTrue(trace(new Holder(held.get(3))).contains("shown"));
    assertTrue(trace(new Holder(held.get(4))).contains("shown"));
  }

  /** The digests of a trace are of what it shows, so that a reader can check them. */
  private static String trace(Holder state) {
    List<String> lines = new ArrayList<>();
    TraceWriter writer =
        new TraceWriter(
            TraceHeader.of("Held", "test", 0, ImmutableSortedSet.of(NODE)),
            lines::add,
            SecretRedactor::in);
    writer.stepped(
        new Trace.TracedStep(
            "Held",
            NODE,
            1,
            1,
            state,
            new StepCause.Local("test"),
            ImmutableList.of(),
            state,
            state,
            ImmutableList.of(state),
            Optional.empty()));
    assertEquals(ImmutableList.of(), TraceReader.read(ImmutableList.copyOf(lines)).problems());
    return lines.getLast();
  }

  private static Cib cib(String password) throws Exception {
    Element root =
        Xml.parse(
            """
            <cib epoch="1" num_updates="0" admin_epoch="0"><configuration>
              <crm_config/><nodes/><resources>
                <primitive id="db"><instance_attributes id="db-a">
                  <nvpair id="db-1" name="password" value="%s"/>
                </instance_attributes></primitive>
              </resources><constraints/>
            </configuration><status/></cib>
            """
                .formatted(password));
    return Cib.of(root);
  }
}
