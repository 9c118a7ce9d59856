import { z } from 'zod';
import { contractFile } from '../contract/file/schema.ts';
import { registerId } from '../register/id.ts';
import { ownFields } from './rules.ts';

const name = z.string().trim().min(1).max(100);

export const planHead = z.object({ id: registerId, name, nameZh: name.optional() });

export const servicePlanFile = contractFile.omit(ownFields).extend(planHead.shape);

/** What a contract adds to its plan. */
export const planContractBody = contractFile
  .pick({ customer: true, sites: true, from: true, to: true, timeZone: true })
  .partial({ to: true })
  .extend({
    fee: z
      .string()
      .max(40)
      .optional()
      .describe('The annual fee as people write it: `120000`, `12万`, `USD 5,000`'),
    extraDay: z.enum(['drop', 'keep']).optional().describe('Required if the term ends on its anniversary'),
  });
