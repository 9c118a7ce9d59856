import { type RegisterName, registerId, registers } from '@perennial/domain/customers/register/schema';
import { DomainError, type FieldFault, notFound } from '@perennial/domain/errors';
import { reasonIfChanged } from '@perennial/domain/platform/reason/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { isFileBody, readFileBody } from '@perennial/feature-kit/http/read-file';
import { msg } from '@perennial/messages/message';
import { parseJson, readText } from '@perennial/service-kit/body';
import { requireAction } from '@perennial/service-kit/may';
import { needReason, readReason, reasonQuery } from '@perennial/service-kit/reason';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { RemovableRegister } from '@perennial/store/customers/register/port';

import { z } from 'zod';
import type { Routes } from '../../api-deps.ts';
import { announceShifts } from '../../desk/rota/actions/announce.ts';
import { retireRota } from '../../desk/rota/actions/retire.ts';
import { syncMonitors } from '../../prevention/product/actions/sync-monitors.ts';
import { checkRows } from './api/check-rows.ts';
import { resolveCodes } from './api/codes.ts';
import { importFile } from './api/import.ts';
import type { ImportFile } from './api/import-file.ts';
import { inFile, listFaults, rowsOf } from './api/read-rows.ts';
import { readSheet } from './api/read-sheet.ts';
import { registerImportSchema, registerResultSchema, registerRowSchema } from './api/responses.ts';
import { workbookImporter } from './workbook/import.ts';
import { workbookQuery } from './workbook/options.ts';
import { isWorkbook } from './workbook/read.ts';

const names = Object.keys(registers).filter((n): n is RegisterName => Object.hasOwn(registers, n));

/** No record refers to their rows, except that a contract may name a rota. */
const removable = [
  'freezes',
  'version-plans',
  'alert-severities',
  'synonyms',
  'rotas',
] as const satisfies RemovableRegister[];

const nameOf = (given: string): RegisterName => {
  const name = names.find((n) => n === given);
  if (!name) throw notFound(msg('register.unknown', { name: given, names }));
  return name;
};

/** A webhook is a lasting feed of ticket data, so writing one needs more than `register.write`. */
const writableName = (scope: Scope, given: string): RegisterName => {
  if (given === 'webhooks') requireAction(scope, 'webhook.manage');
  return nameOf(given);
};

const listQuery = z.strictObject({
  limit: z.coerce.number().int().min(1).max(500).default(100),
  cursor: z.string().max(300).optional(),
  site: registerId.optional(),
  customer: registerId.optional(),
});
const importQuery = z.strictObject({
  dryRun: z.stringbool().default(false),
  replace: z.stringbool().default(false),
  allowUnknown: z.stringbool().default(false),
  ...workbookQuery.shape,
  ...reasonQuery,
});

/** Of one PUT, whose body is limited to 1 MB. */
const maxRows = 5_000;

export const routes: Routes = (app, deps) => {
  const { store, webhookAllow, siteAllow } = deps;
  const open = { webhookAllow, siteAllow };
  const tag = 'Registers';
  const importWorkbook = workbookImporter(deps);
  /** Gives written sites their product's monitors, and adds the warnings of that to the earlier ones. */
  const afterWrite = async (scope: Scope, name: RegisterName, earlier: FieldFault[] = []) => {
    const warnings = [...earlier, ...(name === 'sites' ? (await syncMonitors(store, scope)).warnings : [])];
    return warnings.length === 0 ? {} : { warnings };
  };
  route(app, {
    method: 'get',
    path: '/v1/registers/:name',
    permission: 'register.read',
    summary: 'List master data',
    description: `Registers: ${names.join(', ')}.`,
    tag,
    query: listQuery,
    response: page(registerRowSchema),
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const name = nameOf(c.req.param('name'));
      const { limit, cursor, site, customer } = readQuery();
      const page = await store.registers.list(scope, name, {
        limit,
        ...(cursor === undefined ? {} : { cursor }),
        where: { ...(site === undefined ? {} : { site }), ...(customer === undefined ? {} : { customer }) },
      });
      return respond(page);
    },
  });
  route(app, {
    method: 'get',
    path: '/v1/registers/:name/:id',
    record: ':name/:id',
    permission: 'register.read',
    summary: 'Get a master data row',
    tag,
    response: registerRowSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const name = nameOf(c.req.param('name'));
      const row = await store.registers.get(scope, name, c.req.param('id'));
      if (!row) throw notFound(msg('register.notFound', { id: c.req.param('id'), register: name }));
      return respond(row);
    },
  });
  route(app, {
    method: 'put',
    path: '/v1/registers/:name',
    record: ':name/*',
    permission: 'register.write',
    summary: 'Insert or replace master data rows',
    description: 'All rows are written, or none. One reason covers them all.',
    tag,
    body: z.strictObject({
      rows: z.array(z.looseObject({ id: registerId })).max(maxRows),
      reason: reasonIfChanged,
    }),
    response: registerResultSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const name = writableName(scope, c.req.param('name'));
      const body = z.strictObject({
        rows: z.array(z.unknown()).min(1).max(maxRows),
        reason: reasonIfChanged,
      });
      const { rows, reason } = parseJson(body, await readText(c));
      const at = (i: number) => `/rows/${i}`;
      // Programs may put a row before the rows that it names, so an unknown code is a warning here.
      const codes = await resolveCodes(store, scope, name, { rows, at, allowUnknown: true });
      const parsed = await checkRows(store, scope, name, { ...codes, at, open });
      const result = await store.registers.put(scope, name, parsed, reason);
      await announceShifts(deps, scope, result.shifts);
      return respond({ ...result, ...(await afterWrite(scope, name, codes.warnings)) });
    },
  });
  route(app, {
    method: 'post',
    path: '/v1/registers/:name/import',
    record: ':name/*',
    permission: 'register.write',
    summary: 'Import master data from a file',
    description:
      'Up to 50,000 rows of CSV, Excel, YAML or JSON. One invalid row rejects the file. Only the file’s fields change, unless `replace=true`. `dryRun=true` only shows the changes. A workbook of up to 1,000 customers also creates their sites, contacts and contracts.',
    tag,
    query: importQuery,
    reason: 'if changed',
    body: z.string(),
    bodyType: 'text/csv',
    response: registerImportSchema,
    handle: async (c, { readQuery, respond }) => {
      const { scope } = c.var;
      const name = writableName(scope, c.req.param('name'));
      const query = readQuery();
      const options = { ...query, reason: readReason(c), open };
      const write = async (file: ImportFile) => {
        const result = await importFile(store, scope, name, file, options);
        if (query.dryRun) return result;
        await announceShifts(deps, scope, result.shifts);
        return { ...result, ...(await afterWrite(scope, name, result.warnings)) };
      };
      const type = c.req.header('Content-Type') ?? '';
      if (!isFileBody(type)) {
        const bytes = new Uint8Array(await c.req.arrayBuffer());
        const hasContracts =
          name === 'customers' && !query.replace && (query.workbook ?? (await isWorkbook(bytes, query)));
        if (!hasContracts) return respond(await write(await readSheet(name, bytes, type, query)));
        requireAction(scope, 'contract.write');

        const result = await importWorkbook(scope, bytes, options);
        return respond(
          query.dryRun ? result : { ...result, ...(await afterWrite(scope, 'sites', result.warnings)) },
        );
      }
      const file = await readFileBody(c, { ...query, check: listFaults });
      return respond(await inFile(file, () => write(rowsOf(name, file, query.dateOrder))));
    },
  });
  route(app, {
    method: 'delete',
    path: '/v1/registers/:name/:id',
    record: ':name/:id',
    permission: 'register.write',
    summary: 'Delete a master data row',
    description: `Possible for ${removable.join(', ')}. Records refer to the rows of the other registers.`,
    tag,
    reason: 'always',
    statuses: { 200: 'The deleted row' },
    response: registerRowSchema,
    handle: async (c, { respond }) => {
      const { name: given, id } = c.req.param();
      const reason = needReason(c, msg('reason.recordRemoved', { register: given, id }));
      const name = removable.find((one) => one === nameOf(given));
      if (!name)
        throw new DomainError('register.conflict', msg('register.notDeletable', { register: given }));
      const row =
        name === 'rotas'
          ? await retireRota(deps, c.var.scope, id, reason)
          : await store.registers.remove(c.var.scope, name, id, reason);
      if (!row) throw notFound(msg('register.notFound', { id, register: name }));
      return respond(row);
    },
  });
};
