"""A rolling upgrade of a cluster with remote nodes. lab/trials/remote-upgrade starts them."""
import time

import pytest

from harness.namespaces import lab
from harness.plugin import use
from harness.waiting import expect
from remote.site import REMOTE, Site
from slow.mixed import Mixed

OWN = "node6"  # it runs `systoled remote`


class Upgrade(Mixed, Site):
    def upgrade(self, node: str) -> None:
        self.note(f"upgrade {node}")
        expect(self.stop(node), True, f"the stop of {node}")
        self.mark(node).touch()
        lab("start", node)
        self.heal()

    def claims(self) -> list[tuple[str, str]]:
        status = self.backend.status()
        holders = [] if status is None else status.findall("ledger/claims/holder")
        return sorted((holder.attrib["id"], claim.attrib["id"])
                      for holder in holders for claim in holder)

    def expect_claims(self) -> None:
        expect(self.claims(), [(node, f"job-{node}") for node in REMOTE], "the claims")
        self.expect("cibadmin -Q --xpath //claims", 'refusals="0"')


def test_upgrade(request: pytest.FixtureRequest) -> None:
    site = Upgrade()
    use(request, site.backend)
    site.set_up()
    site.configure()
    since, started = time.time(), site.started_at()
    expect(site.claims(), [], "the claims of the release")

    for node in site.names:
        site.upgrade(node)
        expect(site.started_at(), started, f"the starts of the jobs after the upgrade of {node}")
    site.expect_claims()

    site.upgrade(OWN)
    expect(site.started_at()[:2], started[:2], "the starts of the jobs on the other remote nodes")
    expect(site.fenced(since), [], "the fenced nodes")
    site.expect_claims()
