package io.systole.admin.secrets;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.edits.ResourceSettings;
import io.systole.admin.edits.UpdateResource;
import io.systole.node.secrets.Secrets;
import io.systole.xml.Element;
import java.util.List;

/**
 * The actions that change one secret. Each returns a sentence about its result. Their previews
 * never show the secret's value.
 *
 * @param local whether to change only this node's file, and neither the CIB nor other nodes
 */
public record SecretActions(String resource, String parameter, boolean local) {

  /**
   * Stores a new value.
   *
   * @param value the new value; may be empty for a preview
   * @param force whether to accept a parameter that the agent does not know
   */
  public Action<String> set(String value, boolean force) {
    return target -> {
      StoredSecret secret = open(target);
      secret.requireNoPlainValue(target.cib());
      if (secret.inCib(target.cib()).isPresent()) {
        target.note("nothing restarts for the new value. Agents get it from their next call on");
      } else if (!force) {
        Element _ = parameterCheck().edited(target, target.cib());
      }
      target.call(
          () -> {
            if (value.isEmpty()) {
              throw AdminException.usage(
                  "the value of " + secret.name() + " is empty",
                  "Nothing was changed. Type it, or give it on standard input.");
            }
            if (local) {
              secret.setHere(value);
            } else {
              secret.set(value);
            }
          },
          asIf(secret.withValue(target.cib(), Secrets.ELSEWHERE)));
      return secret.name() + " is stored " + where();
    };
  }

  public Action<String> stash() {
    return target -> {
      StoredSecret secret = open(target);
      String _ = secret.plainValue(target.cib());
      target.note("the history of the configuration, and backups, still have the value");
      target.call(secret::stash, asIf(secret.withValue(target.cib(), Secrets.ELSEWHERE)));
      return secret.name() + " is stored " + where();
    };
  }

  public Action<String> unstash() {
    return target -> {
      StoredSecret secret = open(target);
      secret.requireSecret(target.cib());
      String _ = secret.checked();
      target.revealSecret();
      target.note("everybody who may read the CIB can then read the value");
      target.call(secret::unstash, asIf(secret.withValue(target.cib(), "(the secret)")));
      return secret.name() + " is in the CIB";
    };
  }

  public Action<String> delete() {
    return target -> {
      StoredSecret secret = open(target);
      if (local) {
        target.call(secret::deleteHere);
        return secret.name() + " is deleted " + where();
      }
      if (CibFragments.resource(target.cib(), resource).isPresent()
          && secret.inCib(target.cib()).isPresent()) {
        secret.requireSecret(target.cib());
      } else {
        String _ = secret.value();
      }
      // Allow a plain-text value here. Without its secret, the parameter may inherit a template's
      // value, which ChangeVerifier would otherwise refuse as a leaked secret.
      target.revealSecret();
      target.call(secret::delete, asIf(secret.removal(target.cib())));
      return secret.name() + " is deleted " + where();
    };
  }

  /** Replaces the secrets of the other nodes with this node's secrets. */
  public static Action<String> sync() {
    return target -> {
      Session session = target.session();
      int count = SecretCopies.complete(StoredSecret.files(session), target.cib()).size();
      String secrets = count + (count == 1 ? " secret" : " secrets");
      target.note("the other nodes get the " + secrets + " of this node, and lose any other");
      target.call(() -> StoredSecret.sync(session));
      return "all nodes have the " + secrets + " of this node";
    };
  }

  private StoredSecret open(ActionWorkingCopy target) throws AdminException {
    target.concerns(List.of(resource));
    return new StoredSecret(target.session(), resource, parameter);
  }

  private UpdateResource parameterCheck() {
    return new UpdateResource(
        resource,
        new ResourceSettings(
            ImmutableMap.of(parameter, Secrets.ELSEWHERE),
            ImmutableMap.of(),
            ImmutableMap.of(),
            ImmutableList.of()),
        false);
  }

  private Element[] asIf(List<Element> edits) {
    return local ? new Element[0] : edits.toArray(Element[]::new);
  }

  private String where() {
    return local ? "on this node" : "on all nodes";
  }
}
