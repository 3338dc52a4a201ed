"""Services behind an address that store nothing."""
from contextlib import ExitStack
from pathlib import Path

from harness.configuration import address, group, primitive
from harness.namespaces import ADDRESS
from services.service import DATA, Service, request

NGINX = """pid /run/nginx.pid;
error_log /var/log/nginx/error.log;
events {}
http {
  access_log off;
  server {
    listen 80;
    location / { return 200 $uri; }
  }
}
"""

UNIT = """[Service]
ExecStart=/usr/bin/socat TCP4-LISTEN:7,fork,reuseaddr PIPE
SuccessExitStatus=143
Restart=always
"""


class Nginx(Service):
    title = "nginx behind `IPaddr2`"
    packages = ("nginx", "curl")

    def create(self, cleanup: ExitStack) -> None:
        for node in self.cluster.names:
            self.cluster.must(node, "mkdir", "-p", DATA, "/var/log/nginx")
            Path(self.cluster.backend.path(node, f"{DATA}/nginx.conf")).write_text(NGINX)

    def resources(self) -> str:
        return group("web", address("web", ADDRESS),
                     primitive("web", "nginx", {"configfile": f"{DATA}/nginx.conf"}))

    def serves(self, node: str) -> bool:
        return self.cluster.backend.listens(node, 80)

    def write(self, number: int) -> bool:
        url = f"http://{ADDRESS}/{number}"
        return request(80, "curl", "--silent", "--noproxy", "*", url) == f"/{number}"


class Unit(Service):
    title = "a systemd unit behind `IPaddr2`"

    def boot(self, node: str) -> None:
        Path(self.cluster.backend.path(node, "/run/systemd/system/echo.service")).write_text(UNIT)

    def resources(self) -> str:
        return group("echo", address("echo", ADDRESS), primitive("echo", "systemd:echo", {}))

    def serves(self, node: str) -> bool:
        return self.cluster.backend.listens(node, 7)

    def write(self, number: int) -> bool:
        client = ("socat", f"EXEC:echo {number}!!STDOUT", f"TCP4:{ADDRESS}:7")
        return request(7, *client) == f"{number}\n"
