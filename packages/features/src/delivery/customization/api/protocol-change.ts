import { invalidField } from '@perennial/domain/errors';
import { msg } from '@perennial/messages/message';
import { inBothLanguages } from '@perennial/messages/translate';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { model } from '@perennial/service-kit/response';
import { route } from '@perennial/service-kit/route';
import { everyItem } from '@perennial/store/every-item';
import { z } from 'zod';
import type { Routes } from '../../../api-deps.ts';
import { requirePerson } from '../../../platform/approval/api/index.ts';
import { changeSchema, changeView, enterChange, tag } from '../../change/api/index.ts';
import { customizationMessages } from '../messages.ts';
import { interfaceChangeBody } from '../model.ts';

export const interfaceChangeRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/interface-changes',
    permission: 'change.write',
    summary: 'Open the changes for a new protocol version of an interface',
    description: 'One for each customer. It names the affected sites, and their interfaces as its items.',
    tag,
    body: interfaceChangeBody,
    keyed: true,
    statuses: { 201: 'The changes' },
    response: model('InterfaceChanges', { items: z.array(changeSchema) }),
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      requirePerson(scope);
      const [key, body] = [idempotencyKey(c), await readBody()];
      const { kind, interfaces: ids, version, ...rest } = body;
      const all = await everyItem((page) => store.registers.list(scope, 'interfaces', page));
      const unknown = ids?.find((id) => !all.some((one) => one.id === id));
      if (unknown !== undefined)
        throw invalidField(
          '/interfaces',
          'unknown',
          msg('register.unknownReference', { id: unknown, register: 'interfaces' }),
        );
      const affected = all.filter(
        (one) => (ids?.includes(one.id) ?? one.kind === kind) && one.version !== version,
      );
      if (affected.length === 0)
        throw invalidField('/version', 'none', msg('customization.noInterfaces', { version }));
      const sites = await store.registers.getMany(
        scope,
        'sites',
        affected.map(({ site }) => site),
      );
      const items = [];
      for (const [customer, own] of Map.groupBy(affected, ({ site }) => sites.get(site)?.customer)) {
        if (customer === undefined) continue;
        const kinds = [...new Set(own.map((one) => one.kind))].join(', ');
        const content = {
          ...rest,
          kind: 'interface' as const,
          customer,
          modules: [],
          evidence: [],
          title: inBothLanguages(customizationMessages, ' / ', (t) =>
            t('protocolChange', { kinds, version }),
          ).slice(0, 200),
          sites: [...new Set(own.map(({ site }) => site))],
          items: own.map(({ id }) => id),
        };
        items.push(
          changeView(
            await enterChange(store, scope, content, {
              key: key && `${key}/${customer}`,
              body,
              openedAt: receivedAt,
            }),
          ),
        );
      }
      return respond({ items }, 201);
    },
  });
};
