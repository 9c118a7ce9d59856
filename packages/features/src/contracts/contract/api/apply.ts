import { isoIn } from '@perennial/domain/contracts/calendar/iso';
import { contractFaults } from '@perennial/domain/contracts/contract/check';
import { contractFile } from '@perennial/domain/contracts/contract/schema';
import { contractWarnings } from '@perennial/domain/contracts/contract/warnings';
import type { FieldFault } from '@perennial/domain/errors';
import { rule } from '@perennial/domain/input/rule';
import { readFileBody } from '@perennial/feature-kit/http/read-file';
import { localized } from '@perennial/messages/localize';
import { msg } from '@perennial/messages/message';
import { localeOf } from '@perennial/service-kit/language';
import { readReason, reasonQuery } from '@perennial/service-kit/reason';
import { route } from '@perennial/service-kit/route';
import { startOf } from '@perennial/store/contracts/contract/effective';
import { fileOptions } from '@perennial/tabular/read-table';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { impactView } from '../../../platform/run/api/index.ts';
import {
  amendContract,
  type ContractPlan,
  ownerMailOf,
  paymentPath,
  planContract,
} from './amend-contract.ts';
import { checkContractFile } from './check-contract.ts';
import { contractResultSchema } from './responses.ts';

const applyQuery = z.strictObject({
  dryRun: z.stringbool().default(false),
  effectiveFrom: z
    .union([z.iso.date(), z.iso.datetime({ offset: true })], rule('freeze.dateOrTime'))
    .optional(),
  basedOn: z.coerce
    .number()
    .int()
    .min(0)
    .optional()
    .describe('Refuse if this is not the newest version. 0: the contract must be new'),
  editedFrom: z.coerce
    .number()
    .int()
    .positive()
    .optional()
    .describe('The version that the file was copied from. Default: the one that it differs from least'),
  agreed: z
    .stringbool()
    .optional()
    .describe(
      'Records a back-dated price as agreed, if `mayRecordAgreed`. It applies at once, and shows as unconfirmed',
    ),
  encoding: fileOptions.encoding,
  dateOrder: fileOptions.dateOrder,
  ...reasonQuery,
});
const tag = 'Contracts';

const contractView = ({ contract, effectiveFrom }: ContractPlan) => ({
  ...contract,
  effectiveFrom: isoIn(contract.timeZone)(effectiveFrom),
});

/** Whoever changes what is paid without giving a date must know from when it counts. */
const defaultDateWarnings = ({ contract, effectiveFrom, diff, isCorrection }: ContractPlan): FieldFault[] => {
  if (!diff.some(({ path }) => paymentPath.test(path))) return [];
  if (!isCorrection && effectiveFrom === startOf(contract)) return [];
  const message = msg(isCorrection ? 'contract.correctsFromStart' : 'contract.paysFromNow', {
    from: contract.from,
  });
  return [{ path: '/effectiveFrom', code: 'defaultDate', ...message }];
};

export const applyContractRoutes: Routes = (app, deps) => {
  const { store } = deps;
  route(app, {
    method: 'post',
    path: '/v1/contracts',
    record: 'contract/*',
    permission: 'contract.write',
    summary: 'Apply a contract (JSON or YAML)',
    description:
      'What the file changes applies from `effectiveFrom`, and later amendments keep their own changes. `dryRun=true` only shows the changes.',
    tag,
    body: contractFile,
    query: applyQuery,
    reason: 'if changed',
    statuses: {
      201: 'A new version',
      200: 'No changes, or a dry run',
      202: 'It changes the past, and takes effect when the customer’s owner signs `approval`',
    },
    response: contractResultSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope, receivedAt } = c.var;
      const { dryRun, effectiveFrom, basedOn, editedFrom, agreed, encoding, dateOrder } = readQuery();
      const reason = readReason(c);
      const file = await readFileBody(c, { encoding, dateOrder, check: contractFaults });
      const checked = await checkContractFile(store, scope, file);
      const how = { effectiveFrom, basedOn, editedFrom, agreed, reason, now: receivedAt };
      const warned = (plan: ContractPlan) => {
        const found = [
          ...contractWarnings(plan.contract),
          ...(effectiveFrom ? [] : defaultDateWarnings(plan)),
        ];
        return found.length > 0 && { warnings: found.map((one) => localized(one, localeOf(c))) };
      };
      if (dryRun) {
        const plan = await planContract(store, scope, checked, how);
        const impact = impactView(scope, plan.items, plan.contract.timeZone);
        return respond({
          contract: contractView(plan),
          diff: plan.diff,
          ...impact,
          ...warned(plan),
          ...(!plan.isNew && { unchanged: true }),
          statement: plan.concession?.statement,
          feeByYearEnd: plan.feeByYearEnd,
          ownerMail: await ownerMailOf(store, scope, plan),
          ...(plan.mayRecordAgreed && { mayRecordAgreed: true }),
        });
      }
      const { run, ...applied } = await amendContract(deps, scope, checked, how);
      const { isNew: created, diff, approval, concession } = applied;
      if (approval)
        return respond(
          {
            contract: contractView(applied),
            created: false,
            ...warned(applied),
            diff,
            approval,
            statement: concession?.statement,
          },
          202,
        );
      return respond(
        { contract: contractView(applied), created, diff, ...warned(applied), ...(run ? { run } : {}) },
        created ? 201 : 200,
      );
    },
  });
};
