import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Election;
import io.etcd.jetcd.election.LeaderKey;
import io.etcd.jetcd.options.WatchOption;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Uses the store at the endpoint in the first argument with jetcd. A fault ends it with 1. */
class Jetcd {
  public static void main(String[] words) throws Exception {
    try (Client client = Client.builder().endpoints(words[0]).build()) {
      long first = done(client.getLeaseClient().grant(300)).getID();
      long second = done(client.getLeaseClient().grant(300)).getID();
      expect(done(client.getLeaseClient().keepAliveOnce(first)).getTTL(), 300L);

      long revision =
          done(client.getKVClient().put(bytes("j/key"), bytes("1"))).getHeader().getRevision();
      CompletableFuture<ByteSequence> seen = new CompletableFuture<>();
      client
          .getWatchClient()
          .watch(
              bytes("j/key"),
              WatchOption.builder().withRevision(revision).build(),
              news -> seen.complete(news.getEvents().getFirst().getKeyValue().getValue()));
      expect(done(seen), bytes("1"));

      ByteSequence held = done(client.getLockClient().lock(bytes("j/lock"), first)).getKey();
      var waiter = client.getLockClient().lock(bytes("j/lock"), second);
      done(client.getLockClient().unlock(held));
      expect(done(waiter).getKey(), bytes("j/lock/" + Long.toHexString(second)));

      Election election = client.getElectionClient();
      LeaderKey leader = done(election.campaign(bytes("j/lead"), first, bytes("one"))).getLeader();
      var successor = election.campaign(bytes("j/lead"), second, bytes("two"));
      done(election.proclaim(leader, bytes("news")));
      expect(done(election.leader(bytes("j/lead"))).getKv().getValue(), bytes("news"));
      done(election.resign(leader));
      expect(done(successor).getLeader().getLease(), second);

      expect(done(client.getMaintenanceClient().listAlarms()).getAlarms().size(), 0);
      expect(done(client.getMaintenanceClient().snapshot(new ByteArrayOutputStream())) % 512, 32L);
      done(client.getLeaseClient().revoke(first));
      done(client.getLeaseClient().revoke(second));
    }
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, StandardCharsets.UTF_8);
  }

  private static <T> T done(Future<T> call) throws Exception {
    return call.get(60, TimeUnit.SECONDS);
  }

  private static void expect(Object found, Object wanted) {
    if (!found.equals(wanted)) {
      throw new AssertionError("found " + found + ", wanted " + wanted);
    }
  }
}
