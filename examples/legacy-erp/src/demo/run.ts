/** One migration from plan to report, by the people it takes, over the public API. */
import { setTimeout as rest } from 'node:timers/promises';
import { z } from 'zod';
import { isThere, Refused, type Session, type Signer, sign, signIn, withPasskey } from './http.ts';
import type { Ready } from './stack.ts';

const opened = z.looseObject({
  no: z.string(),
  planHash: z.string(),
  findings: z.array(z.looseObject({ level: z.string() })),
});
const run = z.looseObject({
  no: z.string(),
  planHash: z.string(),
  state: z.string(),
  phase: z.string(),
  outcome: z.string().optional(),
  tables: z.array(
    z.looseObject({
      name: z.string(),
      state: z.string(),
      read: z.number(),
      written: z.number(),
      quarantined: z.number(),
      verdict: z.string().optional(),
    }),
  ),
  approvals: z.array(z.looseObject({ no: z.string(), gate: z.string(), state: z.string() })),
  blockers: z.array(
    z.looseObject({
      step: z.string(),
      table: z.string().optional(),
      finding: z.string().optional(),
      reason: z.string(),
      waivable: z.boolean(),
    }),
  ),
  cutover: z.looseObject({ downtimeMs: z.number().optional() }).optional(),
  reverse: z.looseObject({ carried: z.number(), held: z.number(), listed: z.number() }).optional(),
  rollback: z.looseObject({ downtimeMs: z.number().optional() }).optional(),
});
export type Run = z.output<typeof run>;

const heldRow = z.looseObject({ table: z.string(), chunk: z.number(), ordinal: z.number() });
type HeldRow = Pick<z.output<typeof heldRow>, 'table' | 'chunk' | 'ordinal'>;
const held = z.object({
  items: z.array(heldRow),
  nextCursor: z.string().optional(),
});

export type Story = { say: (text: string) => void; until: number };

const sum = (tables: Run['tables'], of: (table: Run['tables'][number]) => number): number =>
  tables.reduce((total, table) => total + of(table), 0);

const lineOf = ({ phase, state, tables }: Run): string => {
  const copied = tables.filter((table) => ['copied', 'verified', 'sealed'].includes(table.state)).length;
  const verified = tables.filter((table) => table.verdict === 'passed').length;
  return `${phase} (${state}): ${copied}/${tables.length} tables copied, ${verified} verified, ${sum(tables, (t) => t.written)} rows written, ${sum(tables, (t) => t.quarantined)} quarantined`;
};

type Blocker = Run['blockers'][number];

export type People = Record<'engineer' | 'lead', Session> & Record<'qa' | 'customer-owner', Signer>;

export const signInAs = async ({ intake, people }: Ready, role: keyof People): Promise<Session> => {
  const person = people[role];
  if (person === undefined) throw new Error(`the demo has no user with the role ${role}`);
  return signIn(intake, person);
};

export const signInAll = async (ready: Ready): Promise<People> => ({
  'engineer': await signInAs(ready, 'engineer'),
  'lead': await signInAs(ready, 'lead'),
  'qa': await withPasskey(await signInAs(ready, 'qa')),
  'customer-owner': await withPasskey(await signInAs(ready, 'customer-owner')),
});

/** What the plan lets pass only by signature: asked for the first time, signed by QA and the customer's owner, and given again. */
export const signed = async (people: People, work: () => Promise<unknown>): Promise<string | undefined> => {
  try {
    await work();
    return undefined;
  } catch (error) {
    const [approval] = error instanceof Refused ? error.missing : [];
    if (approval === undefined) throw error;
    await sign(people.qa, approval);
    await sign(people['customer-owner'], approval);
    await work();
    return approval;
  }
};

/** Leaves every row out for good that the load held back: QA and the customer have looked at them. */
const waiveAll = async (people: People, no: string, { say }: Story): Promise<void> => {
  const { call } = people.lead;
  const rows: HeldRow[] = [];
  for (let cursor = ''; ;) {
    const page = await call('GET', `/v1/migrations/${no}/quarantine?state=open&limit=200${cursor}`, held);
    rows.push(...page.items.map(({ table, chunk, ordinal }) => ({ table, chunk, ordinal })));
    if (page.nextCursor === undefined) break;
    cursor = `&cursor=${page.nextCursor}`;
  }
  if (rows.length === 0) return;
  const body = { rows, reason: 'reviewed; the rows remain in the archive' };
  const approval = await signed(people, () =>
    call('POST', `/v1/migrations/${no}/quarantine/waive`, z.unknown(), body),
  );
  say(`${rows.length} quarantined rows were excluded, signed by QA and the customer owner (${approval})`);
};

/** Somebody has looked at it: the lead asks, QA and the customer's owner sign exactly this finding with its evidence. */
const acceptRisk = async (people: People, { no }: Run, blocker: Blocker, story: Story): Promise<void> => {
  const { table, finding = '', reason } = blocker;
  const body = { finding, ...(table === undefined ? {} : { table }) };
  const approval = await signed(people, () =>
    people.lead.call('POST', `/v1/migrations/${no}/accept-risk`, z.unknown(), body),
  );
  story.say(`${finding}: ${reason}; accepted by QA and the customer owner (${approval})`);
};

/** Drives the run until `done`; signs whatever waits for the two of three, and settles rows that are held back. */
const drive = async (people: People, no: string, story: Story, done: (run: Run) => boolean): Promise<Run> => {
  const signed = new Set<string>();
  let last = '';
  for (;;) {
    const now = await people.engineer.call('GET', `/v1/migrations/${no}`, run);
    const line = lineOf(now);
    if (line !== last) story.say(line);
    last = line;
    if (done(now)) return now;
    if (Date.now() > story.until) throw new Error(`timed out: ${line}\n${JSON.stringify(now.blockers)}`);
    const waiting = now.approvals.find((one) => one.state === 'pending' && !signed.has(one.no));
    if (waiting && (await isThere(people.qa, waiting.no))) {
      await sign(people.qa, waiting.no);
      await sign(people['customer-owner'], waiting.no);
      signed.add(waiting.no);
      story.say(`${waiting.no}: signed by QA and the customer owner`);
    }
    const heldBack = now.blockers.filter((one) => one.finding === 'L0.held-back');
    const [risk] = now.blockers.filter((one) => one.waivable && one.finding !== 'L0.held-back');
    const others = now.blockers.filter((one) => !one.waivable);
    if (risk && others.length === 0 && heldBack.length === 0) await acceptRisk(people, now, risk, story);
    if (others.length > 0) throw new Error(`the run is blocked: ${JSON.stringify(others, null, 2)}`);
    if (heldBack.length > 0) {
      await waiveAll(people, no, story);
      await Promise.all(
        heldBack.map(({ table }) =>
          people.engineer.call('POST', `/v1/migrations/${no}/retry`, z.unknown(), { table }),
        ),
      );
    }
    await rest(500);
  }
};

/** `work` is what users do in the new system once it is in service; `carried` comes when the old one has it, too. */
export type AfterFlip = { work: () => Promise<void>; carried: () => Promise<void>; goesBack: boolean };

export const migrate = async (
  ready: Ready,
  plan: string,
  checklist: readonly string[],
  story: Story,
  { work, carried, goesBack }: AfterFlip,
): Promise<Run> => {
  const people = await signInAll(ready);
  const { engineer, lead } = people;
  const { no, planHash, findings } = await engineer.call('POST', '/v1/migrations', opened, plan);
  story.say(`${no} created with plan ${planHash.slice(0, 12)}; ${findings.length} validation findings`);
  await engineer.call('POST', `/v1/migrations/${no}/start`, z.unknown(), {});
  await drive(
    people,
    no,
    story,
    (now) =>
      now.phase === 'go-no-go' &&
      now.approvals.some((one) => one.gate === 'go-no-go' && one.state === 'approved'),
  );
  // Four eyes: neither the author nor whoever signed.
  await lead.call('POST', `/v1/migrations/${no}/cutover`, z.unknown(), { checklist });
  const moved = await drive(
    people,
    no,
    story,
    (now) => now.phase === 'hypercare' || now.outcome !== undefined,
  );
  if (moved.phase !== 'hypercare') throw new Error(`the cutover ended as ${moved.outcome}`);
  story.say(`the new system is live; downtime was ${moved.cutover?.downtimeMs} ms`);
  await work();
  const isCarried = ({ reverse, outcome }: Run): boolean =>
    (reverse?.carried ?? 0) > 0 || outcome !== undefined;
  const { reverse } = await drive(people, no, story, isCarried);
  story.say(
    `post-cutover writes: ${reverse?.carried} rows replicated to the old system, ${reverse?.held} quarantined, ${reverse?.listed} listed for manual transfer`,
  );
  await carried();
  if (goesBack) {
    await lead.call('POST', `/v1/migrations/${no}/rollback`, z.unknown(), {
      reason: 'rollback demonstration',
    });
    const back = await drive(people, no, story, (now) => now.outcome !== undefined);
    story.say(`the old system is live again; downtime was ${back.rollback?.downtimeMs} ms`);
    return back;
  }
  await lead.call('POST', `/v1/migrations/${no}/finish-hypercare`, z.unknown(), {});
  return drive(people, no, story, (now) => now.outcome !== undefined);
};
