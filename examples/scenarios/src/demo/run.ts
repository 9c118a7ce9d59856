/** One upgrade of a fleet from plan to report, by the people it takes, over the public API. */
import { setTimeout as rest } from 'node:timers/promises';
import { isThere, type Session, type Signer, sign, withPasskey } from '@perennial/legacy-erp/demo/http';
import { z } from 'zod';

const opened = z.looseObject({ no: z.string(), planHash: z.string() });
const counts = z.looseObject({
  'total': z.number(),
  'done': z.number(),
  'open': z.number(),
  'rolled-back': z.number(),
});
const progress = z.looseObject({
  no: z.string(),
  state: z.string(),
  phase: z.string(),
  outcome: z.string().optional(),
  sites: counts,
  waves: z.array(z.looseObject({ number: z.number(), name: z.string(), state: z.string(), sites: counts })),
  atWork: z.array(
    z.looseObject({
      site: z.string(),
      state: z.string(),
      stage: z.string(),
      rollback: z.string().optional(),
      blockers: z.array(z.looseObject({ reason: z.string() })),
    }),
  ),
  blockers: z.array(z.looseObject({ step: z.string(), reason: z.string() })),
  waitingFor: z.array(z.string()),
});
type Progress = z.output<typeof progress>;

export type Story = {
  say: (text: string) => void;
  until: number;
  /** The engineer takes up a site that waits for somebody, as one does whose step was cut off; else the story ends there. */
  isPatient?: true;
  /** Called when the run is blocked. Returns whether it has removed a blocker. */
  unblock?: () => Promise<boolean>;
};
export type People = { engineer: Session; lead: Session; qa: Session };

/** What has changed since the last look, a line each. */
const linesOf = ({ phase, state, waves, atWork }: Progress): string[] => [
  `${phase} (${state})`,
  ...waves
    .filter((wave) => wave.state !== 'planned')
    .map(
      ({ number, name, state: of, sites }) =>
        `  wave ${number} "${name}": ${of}, ${sites.done} of ${sites.total} done`,
    ),
  ...atWork.map(
    ({ site, state: of, stage, rollback }) =>
      `    ${site}: ${of}, ${stage}${rollback === undefined ? '' : `; rollback: ${rollback}`}`,
  ),
];

const stuck = ({ blockers, atWork }: Progress): string[] => [
  ...blockers.map(({ step, reason }) => `${step}: ${reason}`),
  ...atWork.flatMap(({ site, blockers: of }) => of.map(({ reason }) => `${site}: ${reason}`)),
];

/** Signs whatever waits for signatures, until the upgrade has ended. */
export const follow = async (
  engineer: Session,
  signers: Record<string, Signer>,
  no: string,
  { say, until, isPatient, unblock }: Story,
): Promise<string> => {
  const said = new Set<string>();
  const signed = new Set<string>();
  for (;;) {
    const now = await engineer.call('GET', `/v1/upgrades/${no}/progress`, progress);
    for (const line of linesOf(now)) if (!said.has(line)) say(line);
    for (const line of linesOf(now)) said.add(line);
    if (now.outcome !== undefined) return now.outcome;
    const waits = stuck(isPatient ? { ...now, atWork: [] } : now);
    if (waits.length > 0 && (await unblock?.())) continue;
    if (waits.length > 0) throw new Error(`the run is blocked: ${waits.join('; ')}`);
    if (Date.now() > until) throw new Error(`timed out: ${linesOf(now).join('\n')}`);
    for (const { site, blockers } of now.atWork) {
      if (blockers.length === 0) continue;
      say(`retrying ${site}: ${blockers.map(({ reason }) => reason).join('; ')}`);
      await engineer.call('POST', `/v1/upgrades/${no}/sites/${site}/retry`, z.unknown(), {});
    }
    for (const approval of now.waitingFor)
      if (!signed.has(approval) && (await isThere(engineer, approval))) {
        for (const signer of Object.values(signers)) await sign(signer, approval);
        signed.add(approval);
        say(`${approval}: signed by ${Object.keys(signers).join(' and ')}`);
      }
    await rest(500);
  }
};

/** Opened and started by the engineer; before the signatures nothing happens at any site but the one of the rehearsal. */
export const upgrade = async (
  people: People,
  plan: string,
  story: Story,
): Promise<{ no: string; outcome: string }> => {
  const { engineer } = people;
  const signers = { 'QA': await withPasskey(people.qa), 'the lead': await withPasskey(people.lead) };
  const { no, planHash } = await engineer.call('POST', '/v1/upgrades', opened, plan);
  story.say(`${no} created with plan ${planHash.slice(0, 12)}`);
  await engineer.call('POST', `/v1/upgrades/${no}/start`, z.unknown(), {});
  return { no, outcome: await follow(engineer, signers, no, story) };
};
