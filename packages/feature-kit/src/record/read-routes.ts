/** The routes that list and get the records of one type. */

import { notFound } from '@perennial/domain/errors';
import type { RecordType, StoredRecord } from '@perennial/domain/platform/record/define';
import { listQuery } from '@perennial/domain/platform/record/schema';
import type { Scope } from '@perennial/domain/scope/rules';
import { msg } from '@perennial/messages/message';
import type { Locale } from '@perennial/messages/translate';
import type { App } from '@perennial/service-kit/app';
import { localeOf } from '@perennial/service-kit/language';
import { page } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import type { z } from 'zod';

/** A response schema, and the record with the computed fields that the schema adds. */
export type View<R> = {
  schema: z.ZodType;
  of: (record: R, scope: Scope, locale: Locale) => object | Promise<object>;
};

export const tagOf = ({ labels }: RecordType): string => labels.en.plural;

/** @throws DomainError `notFound`, also for a record outside the scope. */
export const findRecord = async <R>(records: RecordRepository<R>, scope: Scope, id: string): Promise<R> => {
  const record = await records.get(scope, id);
  if (!record) throw notFound(msg('record.notFound', { id }));
  return record;
};

export const addReadRoutes = <R extends StoredRecord>(
  app: App,
  type: RecordType<R>,
  records: RecordRepository<R>,
  view: View<R>,
  detail: View<R> = view,
): void => {
  const { path, idField, permissions, sortBy = 'openedAt', labels } = type;
  const shared = { method: 'get', permission: permissions.read, tag: tagOf(type) } as const;
  const query = listQuery(type);
  route(app, {
    ...shared,
    path: `/v1/${path}`,
    summary: `List ${labels.en.plural.toLowerCase()} in order of \`${sortBy}\``,
    query,
    response: page(view.schema),
    handle: async (c, { readQuery, respond }) => {
      const { items, nextCursor } = await records.list(c.var.scope, readQuery());
      return respond({
        items: await Promise.all(items.map((one) => view.of(one, c.var.scope, localeOf(c)))),
        nextCursor,
      });
    },
  });
  route(app, {
    ...shared,
    path: `/v1/${path}/:${idField}`,
    record: `${type.name}/:${idField}`,
    summary: `Get one ${labels.en.singular.toLowerCase()}`,
    response: detail.schema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const record = await findRecord(records, scope, c.req.param(idField) ?? '');
      return respond(await detail.of(record, scope, localeOf(c)));
    },
  });
};
