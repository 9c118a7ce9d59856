import { serviceTerms } from '@perennial/domain/contracts/contract/rules';
import { enterTermsBody } from '@perennial/domain/customers/service-plan/schema';
import { onboardingMessages } from '@perennial/messages/customers/onboarding';
import { localized } from '@perennial/messages/localize';
import { localeOf } from '@perennial/service-kit/language';
import { list, model } from '@perennial/service-kit/response';
import { fieldErrorSchema, route } from '@perennial/service-kit/route';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { enterTerms } from '../actions/enter-terms.ts';
import { openTerms } from '../actions/open-terms.ts';

const ofContract = { contract: z.string(), customer: z.string() };
const terms = z.array(z.enum(serviceTerms));

const pendingSchema = model('PendingTerms', {
  ...ofContract,
  unentered: terms,
  assumed: terms.describe('Taken from a built-in plan, and in force until they are corrected'),
});

export const enteredSchema = model('EnteredTerms', {
  ...ofContract,
  outcome: z.enum(['amended', 'unchanged', 'needsSignature', 'failed']),
  approval: z.string().optional(),
  errors: z.array(fieldErrorSchema).optional(),
});

export const termsRoutes: Routes = (app, deps) => {
  const shared = { permission: 'contract.write', tag: 'Contracts' } as const;
  route(app, {
    ...shared,
    method: 'get',
    path: '/v1/service-terms',
    summary: 'List the contracts whose services nobody has entered or confirmed',
    response: list(pendingSchema),
    handle: async (c, { respond }) => {
      const pending = (await openTerms(deps, c.var.scope)).filter(({ isPending }) => isPending);
      return respond({
        items: pending.map(({ contract: { id, customer, unentered = [] }, assumed }) => ({
          contract: id,
          customer,
          unentered,
          assumed,
        })),
      });
    },
  });
  route(app, {
    ...shared,
    method: 'post',
    path: '/v1/service-terms/confirm',
    summary: 'Enter, confirm or correct the service terms of contracts',
    description: 'Replacing terms that were entered before is an ordinary amendment. Safe to repeat.',
    body: enterTermsBody,
    response: list(enteredSchema),
    handle: async (c, { readBody, respond }) => {
      const locale = localeOf(c);
      const { reason = onboardingMessages(locale)('terms.enter'), ...body } = await readBody();
      const items = await enterTerms(deps, c.var.scope, { ...body, reason });
      return respond({
        items: items.map((one) => ({ ...one, errors: one.errors?.map((fault) => localized(fault, locale)) })),
      });
    },
  });
};
