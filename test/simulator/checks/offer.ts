/** What a record offers to a person is accepted. */
import { isObject, textAt } from '../json.ts';
import type { StepOf } from '../steps.ts';
import { type Reply, send } from '../world/client.ts';
import type { Fault, Person, World } from '../world/model.ts';
import { lastingFaults } from './lasting.ts';

type Offer = { commands: string[]; choices: { correct: string[] } };
type Shown = { offer?: Offer; next?: string[] };

/** For the record's state or the caller's role, as opposed to what was typed. */
const refusals = /^auth\.forbidden$|\.illegalTransition$|^ticket\.archived$/;

/** An agent may correct any field but a site or module that is not listed. A requester may correct only listed ones. */
const offersCorrection = ({ commands, choices }: Offer, { body }: StepOf<'request'>): boolean =>
  Object.keys(isObject(body) ? body : {})
    .filter((field) =>
      commands.includes('updates') ? ['site', 'module'].includes(field) : field !== 'reason',
    )
    .every((field) => choices.correct.includes(field));

/** After a refusal. `record` is the path of the record that the step acts on. */
export const checkOffer = async (
  world: World,
  person: Person,
  step: StepOf<'request'>,
  record: string,
  reply: Reply,
): Promise<void> => {
  const [, kind, command] = /^POST \/v1\/([\w-]+)\/\{\w+\}\/([\w-]+)$/.exec(step.route) ?? [];
  if (!command || !refusals.test(reply.code ?? '')) return;
  const find = async (): Promise<Fault[]> => {
    const { offer, next } = ((await send(world, person, record)).json ?? {}) as Shown;
    const offered = kind === 'tickets' ? offer?.commands : next;
    if (!Array.isArray(offered) || !offered.includes(command)) return [];
    if (offer && command === 'correct' && !offersCorrection(offer, step)) return [];
    const what = `one of the ${kind} offers ${command}, and refuses it with ${reply.code}`;
    return [
      { rule: 'action', what, detail: `${record} for ${person.email}: ${textAt(reply.json, 'detail')}` },
    ];
  };
  for (const fault of await lastingFaults(find)) world.report(fault);
};
