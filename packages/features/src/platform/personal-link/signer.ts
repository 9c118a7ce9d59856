import type { MasterKey } from '@perennial/store/platform/master-key/ring';

export type LinkSigner = { master: MasterKey; consoleUrl: string; now: () => number };

/** Without a master key, mail links to the console. */
export type OptionalSigner = Omit<LinkSigner, 'master'> & { master?: MasterKey | undefined };
