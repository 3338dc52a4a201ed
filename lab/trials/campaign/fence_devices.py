"""The fence devices and the fencing topology, as the CIB has them."""
from campaign.wiring import BOARD, STORAGE, UNITS, Wiring

# A silent device is given up after this time, so that the next level can fence within the bound.
TIMEOUT = "10s"


def devices(wiring: Wiring) -> str:
    """The primitives of all devices."""
    return "".join(device(name, wiring) for name in (*UNITS, BOARD, STORAGE))


def device(name: str, wiring: Wiring) -> str:
    plugs = {node: wiring.plug(name, node) for node in wiring.supplies}
    parameters = {
        "device": name,
        "pcmk_host_map": ";".join(f"{node}:{plug.name}" for node, plug in plugs.items() if plug),
        "pcmk_off_timeout": TIMEOUT,
        "pcmk_on_timeout": TIMEOUT,
    }
    if name != STORAGE:
        parameters["pcmk_reboot_timeout"] = TIMEOUT
    if name in (UNITS[0], BOARD) and len(wiring.supplies) == 2:
        # Two nodes that fence each other need different delays, or both lose their power. These
        # devices are the first ones of their levels.
        parameters["pcmk_delay_max"] = "2s"
    pairs = "".join(f"<nvpair id='{name}-{key}' name='{key}' value='{value}'/>"
                    for key, value in parameters.items())
    agent = "fence_storage" if name == STORAGE else "fence_outlet"
    unfencing = (f"<meta_attributes id='{name}-m'><nvpair id='{name}-provides' name='provides'"
                 " value='unfencing'/></meta_attributes>" if name == STORAGE else "")
    return (f"<primitive id='{name}' class='stonith' type='{agent}'>{unfencing}"
            f"<instance_attributes id='{name}-a'>{pairs}</instance_attributes></primitive>")


def topology(wiring: Wiring) -> str:
    return ("<fencing-topology>"
            + "".join(f"<fencing-level id='{node}-{index}' target='{node}' index='{index}'"
                      f" devices='{','.join(level)}'/>"
                      for node in wiring.supplies
                      for index, level in enumerate(wiring.levels(node), start=1))
            + "</fencing-topology>")
