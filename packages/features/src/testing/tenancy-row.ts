import type { Acme } from './acme.ts';
import type { Call } from './world.ts';

export type TenancyRow = {
  /** As the app registers it. */
  route: string;
  /** Of the ticket and rows that belong to Acme. */
  path: (acme: Acme) => string;
  call?: Call;
  /** What Bohai's user and the other vendor's lead get. Whatever it is, nothing of Acme is in it. */
  bohai: number[];
  other: number[];
};
