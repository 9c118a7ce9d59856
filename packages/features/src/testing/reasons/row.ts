/** How the reasons test changes something through one route. */

import type { Caller } from '../world.ts';
import type { ReasonsWorld } from './world.ts';

export type Row = { change: (world: ReasonsWorld) => Promise<Change> } | { none: string };

/** A request that lacks nothing but its reason. */
export type Change = {
  path: string;
  by: Caller | { secret: string };
  /** Fields of a JSON body, beside which the reason stands; without them it goes into the header. */
  fields?: object;
  /** A file as the body. */
  file?: { raw: string; type: string };
  /** Where the event is written; of what is made by the request, known by its answer only. */
  stream: string | ((id: string, approval: string) => string);
};
