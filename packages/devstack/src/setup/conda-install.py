"""conda-install.py LIBRARY INTO FINAL CACHE CHANNEL SPEC...: installs each SPEC from CHANNEL in INTO, to be run from FINAL."""

import asyncio
import os
import sys

library, into, final, cache, channel, *specs = sys.argv[1:]
sys.path.insert(0, library)

from rattler import Gateway, VirtualPackage, install, solve  # noqa: E402


async def main() -> None:
    gateway = Gateway(cache_dir=cache)
    records = await solve([channel], specs, gateway=gateway, virtual_packages=VirtualPackage.detect())
    await install(records, target_prefix=into, alternative_target_prefix=final, cache_dir=cache, show_progress=False)


asyncio.run(main())
# Skips interpreter shutdown, during which the library's native threads may still call into Python.
os._exit(0)
