/** Plays drawn steps or a stored list, with a round of checks now and then. */
import { drawAccountStep } from './accounts/draw.ts';
import { roundOfChecks } from './checks/round.ts';
import { diceFor } from './draw/dice.ts';
import { drawStep, signInAgain } from './draw/step.ts';
import { textAt } from './json.ts';
import { markersIn, renumberMarkers } from './markers.ts';
import { perform } from './perform/step.ts';
import { editStep, type Step } from './steps.ts';
import type { Reply } from './world/client.ts';
import { personWith, type World } from './world/model.ts';

const stepsPerRound = 1_000;

/** The number of the record that a step has created, if it is not one that the step names. */
const madeBy = (step: Step, reply: Reply | undefined): string | undefined => {
  const no = reply?.ok ? (textAt(reply.json, 'no') ?? textAt(reply.json, 'ticket')) : undefined;
  return no && !JSON.stringify({ ...step, made: '' }).includes(`"${no}"`) ? no : undefined;
};

export type Play = {
  seed: number;
  steps: number;
  /** Only steps of customers' accounts. */
  accounts?: boolean;
  /** Ends the run early. */
  isOver: () => boolean;
  /** Gets each step before it is taken, so that a list has the step at which a fault was reported. */
  onStep: (step: Step) => void;
  onReply: (step: Step, reply: Reply | undefined) => void;
};

export const playSeed = async (
  world: World,
  { seed, steps, accounts, isOver, onStep, onReply }: Play,
): Promise<void> => {
  const [dice, check] = [diceFor(seed), roundOfChecks(world)];
  for (let taken = 1; taken <= steps && !isOver(); taken += 1) {
    await signInAgain(world);
    const step = accounts ? drawAccountStep(dice, taken) : await drawStep(world, dice);
    onStep(step);
    const reply = await perform(world, step);
    onReply(step, reply);
    const made = madeBy(step, reply);
    if (made) Object.assign(step, { made });
    if (taken % stepsPerRound === 0 || taken === steps) await signInAgain(world, true).then(check);
  }
};

/** Several lists can be replayed in one world. Returns each step's status, or undefined where it was not taken. */
export const replay = async (world: World, steps: readonly Step[]): Promise<(number | undefined)[]> => {
  const markersBefore = Number(
    markersIn([...world.markers.keys()].join(' '))
      .sort()
      .at(-1)
      ?.slice(2) ?? 0,
  );
  /** By the vendor and the stored number. */
  const numbers = new Map<string, string>();
  const statuses: (number | undefined)[] = [];
  for (const stored of steps) {
    const vendor = 'by' in stored ? personWith(world, stored.by)?.vendor.id : undefined;
    const step = editStep(stored, (json) =>
      renumberMarkers(json, markersBefore).replaceAll(
        /\b[A-Z]+-\d+\b/g,
        (no) => numbers.get(`${vendor} ${no}`) ?? no,
      ),
    );
    await signInAgain(world);
    const reply = await perform(world, step);
    const made = madeBy(step, reply);
    if (made && 'made' in stored) numbers.set(`${vendor} ${stored.made}`, made);
    statuses.push(reply?.status);
  }
  return statuses;
};
