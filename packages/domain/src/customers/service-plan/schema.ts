import { z } from 'zod';
import { contractFile } from '../../contracts/contract/file/schema.ts';
import { reasonText } from '../../platform/reason/schema.ts';
import { registerId } from '../register/id.ts';
import { includedText } from './included.ts';
import { ownFields } from './rules.ts';

const name = z.string().trim().min(1).max(100);

export const planHead = z.object({ id: registerId, name, nameZh: name.optional() });

export const servicePlanFile = contractFile.omit(ownFields).extend(planHead.shape);

export const planName = z.string().min(1).max(100).describe('Its ID or name');

/** The short form of a contract. */
export const planContractBody = contractFile
  .pick({ customer: true, sites: true, from: true, to: true, timeZone: true })
  .partial({ to: true })
  .extend({
    plan: planName.optional().describe('Its ID or name. Without one, the service terms are unentered'),
    fee: z
      .string()
      .max(40)
      .optional()
      .describe('The annual fee as people write it: `120000`, `12万`, `USD 5,000`'),
    extraDay: z.enum(['drop', 'keep']).optional().describe('Required if the term ends on its anniversary'),
  });

export const enterTermsBody = z.strictObject({
  contracts: z.union([z.literal('pending'), z.array(registerId).min(1).max(5_000)]),
  includes: includedText.optional(),
  only: z.boolean().optional().describe('Removes the entered services that `includes` does not list'),
  sla: planName.optional().describe('The plan whose SLA targets are agreed'),
  plan: planName.optional().describe('The plan whose services, targets and obligations are all agreed'),
  keep: z.boolean().optional().describe('Confirms the terms of the built-in plan as they are'),
  unknown: z.boolean().optional().describe('Withdraws the terms of the built-in plan, and enters none'),
  reason: reasonText.optional(),
});
