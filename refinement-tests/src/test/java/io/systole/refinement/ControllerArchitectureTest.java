package io.systole.refinement;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.systole.protocol.controller.ControllerState;
import io.systole.protocol.join.JoinRound;
import io.systole.protocol.nodes.DcRound;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.protocol.operations.ClaimTracker;
import io.systole.protocol.operations.LedgerState;
import io.systole.protocol.planning.WaitingPlanActions;
import io.systole.protocol.status.StatusState;
import io.systole.protocol.transition.TransitionRun;
import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The borders between the status and the other machines of the controller. */
class ControllerArchitectureTest {
  private static final JavaClasses PROTOCOLS =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.systole.protocol");

  @Test
  void onlyTheStatusReadsXmlForTheController() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "..protocol.nodes",
            "..protocol.leadership",
            "..protocol.planning",
            "..protocol.operations",
            "..protocol.proposals",
            "..protocol.controller")
        .and()
        .haveSimpleNameNotEndingWith("Codec")
        .should()
        .accessClassesThat()
        .resideInAPackage("io.systole.xml")
        .check(PROTOCOLS);
  }

  /** The status receives typed facts. It knows neither another machine's state nor its parts. */
  @Test
  void theStatusUsesTheStateOfNoOtherMachine() {
    Class<?>[] states =
        Stream.concat(
                Stream.of(ControllerState.class.getRecordComponents())
                    .map(RecordComponent::getType)
                    .filter(state -> state != StatusState.class),
                Stream.of(
                    ControllerState.class,
                    JoinRound.class,
                    NodeTracker.class,
                    DcRound.class,
                    TransitionRun.class,
                    WaitingPlanActions.class,
                    ClaimTracker.class,
                    LedgerState.Writes.class))
            .toArray(Class<?>[]::new);
    noClasses()
        .that()
        .resideInAPackage("..protocol.status")
        .should()
        .dependOnClassesThat(JavaClass.Predicates.belongToAnyOf(states))
        .check(PROTOCOLS);
  }
}
