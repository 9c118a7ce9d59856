/** A person signs an approval with their password and a code. */
import { type JsonObject, textAt } from '../json.ts';
import type { StepOf } from '../steps.ts';
import { nextCode, password } from '../world/accounts.ts';
import { type Reply, send } from '../world/client.ts';
import type { Person, World } from '../world/model.ts';
import { countOutcome } from './outcomes.ts';
import { noteMarkers } from './tally.ts';

type Named = { id: string };
type Shown = {
  customer?: string;
  state?: string;
  waitsForMe?: boolean;
  outdated?: string;
  delegations?: { from: Named; to: Named; role: string }[];
  signatures?: { by: Named; onBehalfOf?: Named; void?: object }[];
  missing?: { role: string }[];
};

/** What the approval's page offers: a review once it is approved, and only a rejection once it is outdated. */
const decisionOf = ({ objection, emergency }: StepOf<'sign'>, { state, outdated }: Shown): JsonObject => {
  if (emergency && !outdated) return { purpose: 'break-glass', verdict: 'approve', reason: emergency };
  const purpose = state === 'pending' ? 'approve' : 'review';
  const reason = objection ?? (outdated && '内容已变化');
  return reason ? { purpose, verdict: 'reject', reason } : { purpose, verdict: 'approve' };
};

/** A delegate of several people chooses one whose signature is still needed. */
const principalOf = (
  { id }: Person,
  { delegations = [], signatures = [], missing = [] }: Shown,
): JsonObject => {
  const own = delegations.filter(({ to }) => to.id === id);
  const signers = signatures.filter((one) => !one.void).map(({ by, onBehalfOf = by }) => onBehalfOf.id);
  const chosen = own.find(
    ({ from, role }) => !signers.includes(from.id) && missing.some((one) => one.role === role),
  );
  return own.length > 1 && chosen ? { onBehalfOf: chosen.from.id } : {};
};

export const performSigning = async (world: World, person: Person, step: StepOf<'sign'>): Promise<Reply> => {
  const { approval, objection, emergency } = step;
  const path = `/v1/approvals/${approval}`;
  const read = async (): Promise<Shown> => (await send(world, person, path)).json as Shown;
  const shown = await read();
  const marker = { author: person, typedInto: "a signer's reason", isInternal: false, tickets: [] };
  const customers = shown.customer ? [shown.customer] : undefined;
  noteMarkers(world, objection ?? emergency ?? '', { ...marker, customers });
  person.vendor.touched.add(path);

  const post = async (action: string, json: JsonObject): Promise<Reply> => {
    const reply = await send(world, person, `${path}/${action}`, { method: 'POST', json });
    countOutcome(world, `POST /v1/approvals/{no}/${action}`, reply);
    return reply;
  };
  const { purpose = '', ...decision } = decisionOf(step, shown);
  const principal = purpose === 'approve' ? principalOf(person, shown) : {};
  const issued = await post('challenge', { purpose, ...decision, ...principal });
  if (!issued.ok) {
    const { waitsForMe, outdated } = await read();
    // Not every signer may take the emergency path.
    if (waitsForMe && outdated === shown.outdated && purpose !== 'break-glass')
      world.report({
        rule: 'action',
        what: `an approval waits for somebody who gets ${issued.code}`,
        detail: `${approval} for ${person.email}: ${textAt(issued.json, 'detail')}`,
      });
    return issued;
  }
  const { challenge, manifest } = issued.json as { challenge: string; manifest: { meaning: string } };
  const proof = { challenge, meaning: manifest.meaning, password, totp: await nextCode(person) };
  return post(purpose === 'approve' ? 'sign' : `${purpose}`, { ...decision, ...proof });
};
