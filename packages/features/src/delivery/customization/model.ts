import { serviceRequestNo } from '@perennial/domain/contracts/entitlement/schema';
import { productId, registerId } from '@perennial/domain/customers/register/id';
import { interfaceRow } from '@perennial/domain/customers/register/schema';
import { riskClasses } from '@perennial/domain/delivery/change/rules';
import { range } from '@perennial/domain/delivery/release/versions';
import { closed } from '@perennial/domain/input/closed';
import { rule } from '@perennial/domain/input/rule';
import { text } from '@perennial/domain/input/text';
import { reasonText } from '@perennial/domain/platform/reason/schema';
import { date } from '@perennial/domain/platform/record/schema';
import { z } from 'zod';
import { priceBody } from '../../billing/statement/model.ts';
import { agreementChannels } from './rules.ts';

const hours = z.number().min(0.25).max(1_000).multipleOf(0.25);

export const customizationBody = closed({
  site: registerId,
  title: text(150),
  description: text(8_000),
  ticket: serviceRequestNo,
});

export const agreementBody = closed({
  via: z.enum(agreementChannels),
  name: text(100).optional().describe('Who agreed for the customer'),
});

const agreed = agreementBody
  .optional()
  .describe('The customer has agreed already, so its owner is not asked');

export const estimateBody = closed({
  hours: hours.optional().describe('Required without a price'),
  ...priceBody.partial().shape,
  agreed,
  product: productId.optional().describe('The installed product that it changes. Default: the only one'),
  dueOn: date,
  note: text(4_000).describe('What will be delivered, and how it is accepted'),
});

export const deliveryBody = closed({
  hours: hours.optional().describe('At most the approved estimate, which is the default'),
  worksWith: range.optional().describe('The product versions with which it works'),
  note: text(4_000),
  agreed,
});

export const withdrawalBody = closed({ reason: reasonText });

export const interfaceChangeBody = closed({
  kind: interfaceRow.shape.kind.optional().describe('Every interface of this kind'),
  interfaces: z.array(registerId).min(1).max(200).optional(),
  version: text(60).describe('The new protocol version. Interfaces that have it already are left out'),
  risk: z.enum(riskClasses),
  reason: reasonText,
  impact: text(2_000),
  rollbackPlan: text(4_000),
}).refine(({ kind, interfaces }) => (kind === undefined) !== (interfaces === undefined), {
  path: ['kind'],
  ...rule('customization.kindOrInterfaces'),
});
