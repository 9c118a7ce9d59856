/** Who asks, and what the policy lets them do: what a page shows and offers hangs on it. */

import { accessMatrix } from '@perennial/domain/platform/access/matrix';
import { may } from '@perennial/domain/platform/access/policy';
import { sessionMs } from '@perennial/domain/platform/people/sign-in';
import { logoUrlOf } from '@perennial/domain/platform/vendor/rules';
import { rolesOf } from '@perennial/domain/scope/rules';
import { defaultTimeZone } from '@perennial/messages/format/zone';
import { credentialOf } from '@perennial/service-kit/credential';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../../api-deps.ts';
import { meSchema } from '../responses.ts';

export const meRoute: Routes = (app, { store, now }) => {
  route(app, {
    method: 'get',
    path: '/v1/me',
    permission: 'session.own',
    summary: 'Get the caller’s name, roles, customer and permissions',
    tag: 'Sessions',
    response: meSchema,
    handle: async (c, { respond }) => {
      const { scope } = c.var;
      const { actor, tenant, customer } = scope;
      const person = await store.registers.get(
        { tenant, actor, requestId: scope.requestId },
        'people',
        actor.id,
      );
      const { vendors } = store.identity;
      const [vendor, settings] = await Promise.all([vendors.get(tenant), vendors.settings(tenant)]);
      const session = actor.roles && (await store.identity.sessions.find(credentialOf(c)?.text ?? '', true));
      return respond({
        id: actor.id,
        name: person?.name ?? actor.name ?? actor.id,
        email: person?.contacts.email,
        phone: person?.contacts.phone,
        ...scope.contacts,
        roles: rolesOf(actor),
        tenant,
        ...(vendor ? { vendorName: vendor.name } : {}),
        hotline: settings.hotline,
        ...(settings.optionalReasons && { optionalReasons: true }),
        ...(settings.shortMenu &&
          customer === undefined && { services: await store.contracts.includedServices(tenant) }),
        ...(settings.confirmByMail && { confirmByMail: true }),
        logoUrl: logoUrlOf(settings),
        ...(customer === undefined ? {} : { customer }),
        timeZone: person?.timeZone ?? defaultTimeZone,
        ...(session && {
          session: {
            endsInMs: session.endsAt - now(),
            extendable: session.endsAt < session.createdAt + sessionMs,
            ...(session.clerk && { codeOnly: true }),
          },
        }),
        may: accessMatrix.filter(({ action }) => may(scope, action)).map(({ action }) => action),
      });
    },
  });
};
