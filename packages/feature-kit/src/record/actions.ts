/** Named actions on a record, each served as `POST /v1/{path}/{no}/{name}`. */

import type { Procedure } from '@perennial/domain/platform/access/rules';
import type { RecordType, StoredRecord } from '@perennial/domain/platform/record/define';
import type { Edit } from '@perennial/domain/platform/record/lifecycle';
import { canonicalText } from '@perennial/domain/platform/signature/canonicalize';
import type { Scope } from '@perennial/domain/scope/rules';
import type { App } from '@perennial/service-kit/app';
import { localeOf } from '@perennial/service-kit/language';
import { route } from '@perennial/service-kit/route';
import type { Session } from '@perennial/store/core/transaction';
import type { RecordRepository } from '@perennial/store/platform/record/repository';
import type { z } from 'zod';
import { findRecord, tagOf, type View } from './read-routes.ts';

/** `also`: work for the same transaction that depends on the request. */
type ActionEdit<R> = Edit<R> & { also?: (session: Session) => Promise<void> };

export type RecordAction<R, Body> = {
  name: string;
  summary: string;
  description?: string;
  /** Default: the record type's write permission. */
  permission?: Procedure;
  body: z.ZodType<Body>;
  reason?: 'always';
  /** Checks the request and the record's state, and returns the edit. It runs again if the record changed meanwhile. */
  apply: (old: R, body: Body, scope: Scope) => ActionEdit<R> | Promise<ActionEdit<R>>;
  /** More work for the transaction that saves the record. */
  also?: (session: Session, change: { scope: Scope; old: R; record: R }) => Promise<void>;
};

type Target<R extends StoredRecord> = {
  type: RecordType<R>;
  records: RecordRepository<R>;
  view: View<R>;
  /** Runs around every action, and returns the record to respond with. */
  around?: (scope: Scope, run: () => Promise<R>) => Promise<R>;
};

/** An action that would change nothing writes nothing, so a repeat leaves no second audit event. */
const runAction = async <R extends StoredRecord, Body>(
  records: RecordRepository<R>,
  { apply, also }: RecordAction<R, Body>,
  { scope, id, body }: { scope: Scope; id: string; body: Body },
): Promise<R> => {
  for (;;) {
    const old = await findRecord(records, scope, id);
    const { also: withEdit, ...edit } = await apply(old, body, scope);
    if (canonicalText(edit.record) === canonicalText(old)) return old;
    let isCurrent = true;
    const stored = await records.update(
      scope,
      id,
      ({ rev }) => {
        isCurrent = rev === old.rev;
        return isCurrent ? edit : undefined;
      },
      async (session, record) => {
        await withEdit?.(session);
        await also?.(session, { scope, old, record });
      },
    );
    if (stored && isCurrent) return stored;
  }
};

export const addAction = <R extends StoredRecord, Body>(
  app: App,
  { type, records, view, around = (_, run) => run() }: Target<R>,
  action: RecordAction<R, Body>,
): void => {
  const { name, summary, description, reason, permission = type.permissions.write } = action;
  route(app, {
    method: 'post',
    path: `/v1/${type.path}/:${type.idField}/${name}`,
    record: `${type.name}/:${type.idField}`,
    permission,
    tag: tagOf(type),
    summary,
    description,
    reason,
    body: action.body,
    response: view.schema,
    handle: async (c, { readBody, respond }) => {
      const { scope } = c.var;
      const id = c.req.param(type.idField) ?? '';
      // A 404 precedes a 422.
      await findRecord(records, scope, id);
      const body = await readBody();
      const record = await around(scope, () => runAction(records, action, { scope, id, body }));
      return respond(await view.of(record, scope, localeOf(c)));
    },
  });
};
