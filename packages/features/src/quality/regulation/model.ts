import { serviceRequestNo } from '@perennial/domain/contracts/entitlement/schema';
import { productId, registerId } from '@perennial/domain/customers/register/id';
import { changeBody } from '@perennial/domain/delivery/change/schema';
import { affects } from '@perennial/domain/delivery/distribution/schema';
import { range, version } from '@perennial/domain/delivery/release/versions';
import { closed } from '@perennial/domain/input/closed';
import { text } from '@perennial/domain/input/text';
import { date } from '@perennial/domain/platform/record/schema';
import { z } from 'zod';

const people = z.array(registerId).max(500);

export const regulationBody = closed({
  id: registerId,
  title: closed({ zh: text(200), en: text(200) }),
  source: text(500),
  effectiveOn: date,
  /** Absent: every customer with a site. */
  customers: z.array(registerId).min(1).max(500).optional(),
  /** The change request that is opened for each customer. */
  change: closed({
    risk: changeBody.shape.risk.default('normal'),
    impact: changeBody.shape.impact,
    rollbackPlan: changeBody.shape.rollbackPlan,
  }),
  /** Added as a draft if it does not exist. `from`: the versions that it can be installed over. */
  release: closed({ product: productId, version, from: range.default('*') }).optional(),
  documents: z
    .array(closed({ id: registerId, title: text(200), owner: registerId }))
    .max(100)
    .default([]),
  readers: people.default([]),
  affects: affects.optional(),
  ticket: serviceRequestNo,
});
export type RegulationBody = z.output<typeof regulationBody>;

export const documentDoneBody = closed({ note: text(1_000) });
