import { chosen, type Measured, type Part, runParts, type Say } from '../part.ts';
import { quoteFolding } from './fold.ts';
import { mailBacklog, mailLatency } from './mail.ts';
import { firstPage, wecomCallbacks } from './wecom.ts';
import { inWorld, type World } from './world.ts';

/** Each part gets a stack of its own, so that none meets the tickets that another has left open. */
const alone =
  (part: Part<World>): Part<undefined> =>
  (_, reps, say) =>
    inWorld((world) => part(world, reps, say));

export const channelsCases = {
  quoteFolding,
  mailLatency: alone(mailLatency),
  mailBacklog,
  wecomCallbacks: alone(wecomCallbacks),
  firstPage: alone(firstPage),
};

export const channels = (reps: number, say: Say, { cases }: { cases: string[] }): Promise<Measured> =>
  runParts(chosen(channelsCases, cases), undefined, reps, say);
