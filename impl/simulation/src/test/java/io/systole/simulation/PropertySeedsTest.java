package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.testing.seeds.Seeds;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** jqwik finds the hook that fixes its seeds. */
class PropertySeedsTest {

  static final class ReportedSeed implements AroundPropertyHook {
    @Override
    public PropertyExecutionResult aroundProperty(
        PropertyLifecycleContext context, PropertyExecutor property) {
      PropertyExecutionResult result = property.execute();
      assertEquals(Optional.of(Long.toString(Seeds.FIRST)), result.seed());
      return result;
    }
  }

  @Property(tries = 3)
  @AddLifecycleHook(ReportedSeed.class)
  void aPropertyHasTheFirstSeed(@ForAll long unused) {}
}
