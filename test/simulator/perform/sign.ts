/** A person signs an approval with their password and a code. */
import { type JsonObject, textAt } from '../json.ts';
import type { StepOf } from '../steps.ts';
import { nextCode, password } from '../world/accounts.ts';
import { type Reply, send } from '../world/client.ts';
import type { Person, World } from '../world/model.ts';
import { countOutcome } from './outcomes.ts';
import { noteMarkers } from './tally.ts';

export const performSigning = async (world: World, person: Person, step: StepOf<'sign'>): Promise<Reply> => {
  const { approval, objection } = step;
  const path = `/v1/approvals/${approval}`;
  const shown = (await send(world, person, path)).json;
  const customer = textAt(shown, 'customer');
  const marker = { author: person, typedInto: "a signer's objection", isInternal: false, tickets: [] };
  noteMarkers(world, objection ?? '', { ...marker, customers: customer ? [customer] : undefined });
  person.vendor.touched.add(path);

  const decision: JsonObject = objection ? { verdict: 'reject', reason: objection } : { verdict: 'approve' };
  const issued = await send(world, person, `${path}/challenge`, { method: 'POST', json: decision });
  countOutcome(world, 'POST /v1/approvals/{no}/challenge', issued);
  if (!issued.ok) {
    const { waitsForMe } = (await send(world, person, path)).json as { waitsForMe?: boolean };
    if (waitsForMe)
      world.report({
        rule: 'action',
        what: `an approval waits for somebody who gets ${issued.code}`,
        detail: `${approval} for ${person.email}: ${textAt(issued.json, 'detail')}`,
      });
    return issued;
  }
  const { challenge, manifest } = issued.json as { challenge: string; manifest: { meaning: string } };
  const json = { ...decision, challenge, meaning: manifest.meaning, password, totp: await nextCode(person) };
  return send(world, person, `${path}/sign`, { method: 'POST', json });
};
