import type { MasterKey } from '@perennial/store/master-key/ring';

export type LinkSigner = { master: MasterKey; consoleUrl: string; now: () => number };
