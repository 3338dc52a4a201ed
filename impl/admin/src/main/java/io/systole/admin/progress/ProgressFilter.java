package io.systole.admin.progress;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.view.AclVisibility;
import java.util.List;

/** Removes hidden resources and nodes from the running and waiting operations. */
public record ProgressFilter(AclVisibility visibility) {

  public Progress progress(Progress whole) {
    return new Progress(
        running(whole.running()),
        whole.waiting().stream()
            .filter(one -> visibility.showsState(one.resource()))
            .map(one ->
                new WaitingAction(
                    one.resource(),
                    one.operation(),
                    visibility.name(one.node()),
                    one.waitsFor().stream().map(this::cause).distinct().collect(toImmutableList())))
            .collect(toImmutableList()),
        whole.duties().stream()
            .filter(one -> visibility.showsState(one.resource()))
            .map(one -> new OwedStep(one.resource(), one.operation(), visibility.name(one.node())))
            .collect(toImmutableList()));
  }

  public ImmutableList<RunningOperation> running(List<RunningOperation> whole) {
    return whole.stream()
        .filter(one ->
            visibility.showsState(one.resource())
                && visibility.showsState(one.node())
                && one.migration().stream()
                    .allMatch(
                        ends -> visibility.shows(ends.source()) && visibility.shows(ends.target())))
        .collect(toImmutableList());
  }

  private WaitingAction.Cause cause(WaitingAction.Cause one) {
    return new WaitingAction.Cause(
        one.kind(),
        one.resource().stream().allMatch(visibility::showsState)
            ? visibility.name(one.node())
            : AclVisibility.HIDDEN,
        one.resource().map(visibility::name),
        one.operation(),
        one.limit());
  }
}
