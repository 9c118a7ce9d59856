import { productId, registerId } from '@perennial/domain/customers/register/id';
import { type FieldFault, invalid, invalidField } from '@perennial/domain/errors';
import { closed } from '@perennial/domain/input/closed';
import { faultsOf } from '@perennial/domain/input/faults';
import { withLines } from '@perennial/domain/input/yaml/with-lines';
import { isFileBody, readFileBody } from '@perennial/feature-kit/http/read-file';
import { msg } from '@perennial/messages/message';
import { readReason, reasonQuery } from '@perennial/service-kit/reason';
import { route } from '@perennial/service-kit/route';
import { fileOptions } from '@perennial/tabular/read-table';
import type { Context } from 'hono';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { saveRequirements } from '../actions/save.ts';
import { type RequirementFile, requirementFile } from '../model.ts';
import { type ImportedFile, readSheet } from '../sheet/read.ts';
import { savedSchema, tag } from './responses.ts';
import { savedView } from './view.ts';

const importQuery = closed({
  ...reasonQuery,
  product: productId.optional().describe('Required unless the file names it'),
  customer: registerId.optional().describe('Imports them as this customer’s own'),
  regulation: registerId.optional().describe('The regulation that adds them'),
  dryRun: z.stringbool().optional().describe('Shows the changes, and stores nothing'),
  encoding: fileOptions.encoding,
  sheet: fileOptions.sheet,
});

const check = (value: unknown): FieldFault[] => {
  const { error } = requirementFile.safeParse(value, { reportInput: true });
  return error ? faultsOf(error) : [];
};

const readFile = async (
  c: Context,
  { encoding, sheet }: z.output<typeof importQuery>,
): Promise<ImportedFile & RequirementFile> => {
  if (!isFileBody(c.req.header('Content-Type') ?? ''))
    return readSheet(new Uint8Array(await c.req.arrayBuffer()), { encoding, sheet });
  const { value, lineOf } = await readFileBody(c, { encoding, check });
  const locate = (errors: FieldFault[]): FieldFault[] => withLines(errors, lineOf);
  const { data } = requirementFile.safeParse(value);
  if (!data) throw invalid(locate(check(value)));
  return { ...data, replaces: ['manual', 'junit'], ignored: [], locate };
};

export const importRoute: Routes = (app, deps) => {
  route(app, {
    method: 'post',
    path: '/v1/requirements/import',
    record: 'requirement/*',
    permission: 'requirement.write',
    summary: 'Import requirements from a file',
    description:
      'The body is YAML, JSON, CSV or Excel. One error rejects the file. Requirements are updated by key; an import never retires one or removes a probe.',
    tag,
    query: importQuery,
    body: requirementFile,
    reason: 'if changed',
    response: savedSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const query = readQuery();
      const { ignored, ...file } = await readFile(c, query);
      const { product = file.product, customer, regulation, dryRun } = query;
      if (!product) throw invalidField('/product', 'missing', msg('requirement.productRequired'));
      if (file.product && file.product !== product)
        throw invalidField(
          '/product',
          'differs',
          msg('requirement.otherProduct', { product, other: file.product }),
        );
      if (file.intendedUse && customer && !scope.customer)
        throw invalidField('/intendedUse', 'forbidden', msg('requirement.useOfCustomer'));
      const requirements = file.requirements.map((one) => ({
        ...one,
        customer: one.customer ?? customer,
        regulation: one.regulation === undefined ? regulation : one.regulation,
      }));
      const saved = await saveRequirements(deps, scope, {
        ...file,
        product,
        requirements,
        mode: 'import',
        dryRun,
        reason: readReason(c),
      });
      return respond({ ...savedView(product, saved), ignored, dryRun });
    },
  });
};
