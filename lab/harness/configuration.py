"""The elements of the CIB that the trials configure."""
from collections.abc import Sequence
from xml.sax.saxutils import quoteattr


def pairs(tag: str, owner: str, values: dict[str, str]) -> str:
    inner = "".join(f"<nvpair id='{owner}-{name}' name='{name}' value={quoteattr(value)}/>"
                    for name, value in values.items())
    return f"<{tag} id='{owner}-{tag}'>{inner}</{tag}>"


def primitive(name: str, agent: str, parameters: dict[str, str], roles: bool = False) -> str:
    """A monitored resource. The agent is `CLASS:TYPE`, or the name of one of resource-agents."""
    standard, _, kind = agent.rpartition(":")
    origin = f"class='{standard}'" if standard else "class='ocf' provider='heartbeat'"
    monitors = f"<op id='{name}-monitor' name='monitor' interval='4s'/>"
    if roles:
        monitors += f"<op id='{name}-promoted' name='monitor' interval='3s' role='Promoted'/>"
    return (f"<primitive id='{name}' {origin} type='{kind}'>"
            + pairs("instance_attributes", name, parameters)
            + f"<operations>{monitors}</operations></primitive>")


def device(agent: str, nodes: Sequence[str], **parameters: str) -> str:
    """The fence device `power`."""
    values = {"pcmk_host_list": " ".join(nodes)} | parameters
    return (f"<primitive id='power' class='stonith' type='{agent}'>"
            f"{pairs('instance_attributes', 'power', values)}</primitive>")


def address(name: str, ip: str) -> str:
    return primitive(f"{name}-address", "IPaddr2", {"ip": ip, "cidr_netmask": "24"})


def group(name: str, *members: str) -> str:
    return f"<group id='{name}-group'>{''.join(members)}</group>"


def promotable(name: str, agent: str, parameters: dict[str, str]) -> str:
    meta = pairs("meta_attributes", f"{name}-clone", {"promotable": "true", "notify": "true"})
    return f"<clone id='{name}-clone'>{meta}{primitive(name, agent, parameters, True)}</clone>"


def address_follows_primary(name: str) -> str:
    return (f"<rsc_colocation id='{name}-with' rsc='{name}-address' with-rsc='{name}-clone'"
            " with-rsc-role='Promoted' score='INFINITY'/>"
            f"<rsc_order id='{name}-after' first='{name}-clone' first-action='promote'"
            f" then='{name}-address' then-action='start' symmetrical='false'/>"
            # A primary that stops needs the address to send its last changes to the replicas.
            f"<rsc_order id='{name}-last' first='{name}-clone' first-action='demote'"
            f" then='{name}-address' then-action='stop' kind='Optional' symmetrical='false'/>")


def section(resources: str, constraints: str) -> str:
    """What one change adds to the configuration."""
    return (f"<configuration><resources>{resources}</resources>"
            f"<constraints>{constraints}</constraints></configuration>")
