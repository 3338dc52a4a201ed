package io.systole.daemons.messaging;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.cluster.corosync.CorosyncEngine;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The one connection to Corosync that all roles of a process share. Corosync identifies group
 * members by process, and lets each process join a group only once.
 */
final class CorosyncConnection {

  private final SharedProcessGroups groups = new SharedProcessGroups();
  private Optional<CorosyncEngine> engine = Optional.empty();
  private int users;

  /** Adds a user of the connection, and connects first if no connection is running. */
  synchronized ClusterEngine open(NodeName self) throws EngineException {
    if (engine.filter(CorosyncEngine::isRunning).isEmpty()) {
      engine = Optional.of(CorosyncEngine.open(self, SharedProcessGroups.SHARED));
      users = 0;
    }
    users++;
    return new User(engine.get());
  }

  private synchronized void release(CorosyncEngine used) {
    if (engine.filter(used::equals).isPresent() && --users == 0) {
      engine = Optional.empty();
      used.close();
    }
  }

  private final class User implements ClusterEngine {

    private final CorosyncEngine used;
    private final List<Group> joined = new ArrayList<>();
    private boolean closed;

    User(CorosyncEngine used) {
      this.used = used;
    }

    @Override
    public NodeName self() {
      return used.self();
    }

    @Override
    public Group join(String group, EngineListener listener) throws EngineException {
      Group place = groups.join(used, group, listener);
      synchronized (joined) {
        joined.add(place);
      }
      return place;
    }

    @Override
    public void expel(View view, ImmutableSortedSet<NodeName> lost) throws EngineException {
      used.expel(view, lost);
    }

    @Override
    public void setPatient(boolean patient) throws EngineException {
      used.setPatient(patient);
    }

    @Override
    public void close() {
      List<Group> left;
      synchronized (joined) {
        if (closed) {
          return;
        }
        closed = true;
        left = List.copyOf(joined);
      }
      left.forEach(Group::close);
      release(used);
    }
  }
}
