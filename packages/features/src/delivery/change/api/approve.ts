import { changeSummary } from '@perennial/compose/summary/change';
import { changeGate, changeRef, changeStatement } from '@perennial/domain/delivery/change/approval';
import { refusalOfStep, stepsFrom } from '@perennial/domain/delivery/change/machine';
import { changePolicyOf, changeRefusals } from '@perennial/domain/delivery/change/rules';
import { changeStepBodies } from '@perennial/domain/delivery/change/schema';
import { DomainError } from '@perennial/domain/errors';
import { policies } from '@perennial/domain/platform/approval/policies';
import { requestSignature } from '@perennial/feature-kit/gate/request';
import { msg } from '@perennial/messages/message';
import { route } from '@perennial/service-kit/route';
import { registeredName } from '@perennial/store/customers/register/name';
import type { Routes } from '../../../api-deps.ts';
import { requirePerson } from '../../../platform/approval/api/index.ts';
import { findChange, findOwnChange, tag } from './find.ts';
import { changeSchema } from './responses.ts';
import { changeView } from './view.ts';

export const approveChangeRoute: Routes = (app, { store }) => {
  route(app, {
    method: 'post',
    path: '/v1/changes/:no/approve',
    permission: 'change.write',
    summary: 'Request the approval that the change’s risk class needs',
    description: 'Repeating the request while the approval is pending changes nothing.',
    tag,
    body: changeStepBodies.approve,
    statuses: {
      200: 'The change. `approval` is the approval’s number',
      409: 'Not allowed in the current state',
    },
    response: changeSchema,
    handle: async (c, { readBody, respond }) => {
      const { scope, receivedAt } = c.var;
      requirePerson(scope);
      const record = await findOwnChange(store, scope, c.req.param('no'));
      await readBody();
      if (record.state === 'approving') return respond(changeView(record));
      const { tenant, no, customer = '', title, author, state } = record;
      if (refusalOfStep(record, { name: 'ask', approval: '' }, scope.actor.id))
        throw new DomainError(
          'change.refused',
          msg('change.refused', { no, state, cause: changeRefusals.state }),
          {
            errors: [{ path: '', code: 'state', ...changeRefusals.state }],
            allowed: stepsFrom(state),
          },
        );
      const policy = policies[changePolicyOf(record)];
      const sites = await Promise.all(record.sites.map((id) => registeredName(store, scope, 'sites', id)));
      // Two at once find the same approval open: the change follows it, whoever asked first.
      await requestSignature({ store }, scope, {
        tenant,
        customer,
        subject: { type: 'change', id: no },
        gate: changeGate,
        title: `${no}: ${title}`.slice(0, 200),
        statement: changeStatement(record),
        record: changeRef(record),
        summary: changeSummary(record, sites, policy),
        policy,
        author,
        openedAt: receivedAt,
      });
      return respond(changeView(await findChange(store, scope, no)));
    },
  });
};
