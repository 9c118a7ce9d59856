import { z } from 'zod';
import { rule } from '../../input/rule.ts';
import { rollbackParties } from './rules.ts';

export const causedBy = z
  .enum(rollbackParties)
  .optional()
  .describe('Default vendor. Only a rollback caused by the customer draws on the contract');

export const serviceRequestNo = z
  .string()
  .regex(/^(T-\d{1,12}|none)$/, rule('ticket.numberFormat'))
  .optional()
  .describe(
    'The service request that ordered it, and that draws instead; or `none`. Default: the customer’s open request of its kind',
  );
