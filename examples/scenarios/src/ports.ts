import { isFree } from '@perennial/devstack/ports';
import { portClaims } from '@perennial/devstack/process/port-claims';

/** In which ports are looked for: below those that systems draw outgoing ones from. */
const range = { from: 12_000, to: 31_000 };

/** Ports that stay a site's own while its server is stopped for an upgrade. */
export const sitePorts = () => {
  const { take, release } = portClaims();
  let next = range.from + Math.floor(Math.random() * (range.to - range.from));
  return {
    claim: async (): Promise<number> => {
      for (;;) {
        const port = next;
        next += 1;
        if ((await isFree(port)) && take(port)) return port;
      }
    },
    release,
  };
};
