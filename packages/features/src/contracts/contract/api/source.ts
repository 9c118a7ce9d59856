/** Contracts as files to edit and apply. */

import { checkContract } from '@perennial/domain/contracts/contract/check';
import { standardContract } from '@perennial/domain/contracts/contract/standard';
import { writableFile } from '@perennial/domain/contracts/contract/writable';
import { dateAt } from '@perennial/domain/time/dates';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { currentTerms, draftOf } from '@perennial/store/contracts/contract/history';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { findContract } from './find.ts';

export const contractSourceSchema = model('ContractSource', {
  version: z.number().describe('Send it as `basedOn` when you apply the file'),
  editedFrom: z
    .number()
    .optional()
    .describe('The version that the file shows. Send it when you apply the file'),
  file: z.record(z.string(), z.unknown()),
});

export const contractSourceRoutes: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/contracts/:id/source',
    record: 'contract/:id',
    permission: 'contract.write',
    summary: 'Get today’s terms of a contract, as a file to edit',
    description: 'Unlike the contract itself, it names a calendar version only where its author did.',
    tag: 'Contracts',
    response: contractSourceSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const newest = await findContract(store, scope, c.req.param('id'));
      const current = await currentTerms(store.contracts, scope, newest, now());
      const file = writableFile(await draftOf(store.contracts, scope, current));
      return respond({ version: newest.version, editedFrom: current.version, file });
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/contract-template',
    permission: 'contract.write',
    summary: 'Get the standard contract as a file to edit',
    description: 'It runs for one year from today. Add `id` and `customer`.',
    tag: 'Contracts',
    response: contractSourceSchema,
    handle: async (c, { respond }) => {
      const timeZone = (await store.calendars.list(c.var.scope))[0]?.spec.tz ?? defaultTimeZone;
      const from = dateAt(timeZone, now());
      const checked = checkContract(standardContract({ customer: 'x', customerName: 'x', from, timeZone }));
      if ('errors' in checked) throw new Error('the standard contract is invalid');
      const {
        id: _id,
        customer: _customer,
        title: _en,
        titleZh: _zh,
        ...file
      } = writableFile(checked.contract);
      return respond({ version: 0, file });
    },
  });
};
