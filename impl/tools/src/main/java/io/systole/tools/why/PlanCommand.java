package io.systole.tools.why;

import io.systole.admin.AdminException;
import io.systole.admin.cib.PlanForecast;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.pictures.PlanPicture;
import io.systole.admin.plan.PlanPreview;
import io.systole.admin.plan.ProposedChange;
import io.systole.admin.view.AclVisibility;
import io.systole.admin.view.CibQuestion;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.Origin;
import io.systole.tools.cib.CibCommands;
import io.systole.tools.command.Context;
import io.systole.tools.command.PictureFileOption;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import io.systole.tools.simulate.CibSource;
import io.systole.xml.Element;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole plan --with FILE}: previews the effect of a change to the CIB. */
public final class PlanCommand implements ReadingCommand<PlanPreview> {

  @Override
  public Usage usage() {
    return new Usage("plan", "", "Show what a change to the configuration would do")
        .description(
            "Applies the change to a copy of the CIB, plans for both, and shows what would be done"
                + " on account of the change, and what has to be done in any case. Without --with"
                + " it shows what the cluster is about to do. Nothing is changed.")
        .example("--with change.xml", "shows what change.xml would do")
        .exampleLine(
            "echo '<rsc_location id=\"l1\" rsc=\"web\" node=\"n2\" score=\"50\"/>'"
                + " | systole plan --with -",
            "shows what a location constraint would do")
        .option(WhyCommand.CIB)
        .option(PictureFileOption.option("Draw the operations and their order there, as SVG."))
        .value(
            "with",
            "FILE",
            "The change: an element that is merged into its section as by cib modify, or a"
                + " <change> around edits (create, modify, replace, delete).");
  }

  @Override
  public Class<PlanPreview> result() {
    return PlanPreview.class;
  }

  @Override
  public void print(Context context, CommandLine line, PlanPreview preview) {
    preview.lines().forEach(context.terminal()::line);
  }

  @Override
  public PlanPreview ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    Element cib = CibSource.named(context, line);
    String file = line.getOptionValue("with");
    Optional<Element> change = file == null ? Optional.empty() : Optional.of(change(file));
    Origin origin = CibSource.origin(line);
    if (origin == Origin.LIVE
        && context.cib().ask(new CibQuestion.Extent(), cib) != AclVisibility.Extent.ALL) {
      if (PictureFileOption.isAsked(line)) {
        PictureFileOption.write(
            line,
            PlanPicture.of(
                context.cib().ask(new PlanPicture.Sketched(change)), change.isPresent()));
      }
      return context.cib().ask(new PlanPreview.PlanQuestion(change, origin));
    }
    long now = SavedCib.now(cib);
    Plan before = PlanForecast.plan(cib, now, origin);
    Plan after =
        file == null
            ? before
            : PlanForecast.plan(
                ProposedChange.applied(cib, change.orElseThrow(), file), now, origin);
    if (PictureFileOption.isAsked(line)) {
      PictureFileOption.write(line, PlanPicture.of(after, file != null));
    }
    return file == null ? PlanPreview.of(before) : PlanPreview.of(before, after);
  }

  private static Element change(String file) throws AdminException {
    Element given = SavedCib.read(file);
    return ProposedChange.of(given, CibCommands.sectionOf(given));
  }
}
