/** One POST per command: the body is checked here, whether it is legal is the workflow's to say. */

import {
  type PostedUpgradeCommand,
  upgradeBodies,
} from '@perennial/domain/delivery/upgrade/run/commands/schema';
import { isUpgradeOver } from '@perennial/domain/delivery/upgrade/run/rules';
import type { Procedure } from '@perennial/domain/platform/access/rules';
import { idempotencyKey } from '@perennial/service-kit/idempotency';
import { route } from '@perennial/service-kit/route';
import type { Routes } from '../../../api-deps.ts';
import { keyed } from '../../migration/api/index.ts';
import { findUpgrade, ruleError, tag } from './find.ts';
import { envelopeOf, giveUpgrade } from './give.ts';
import { refuseNewerIn } from './newest.ts';
import { upgradeSchema } from './responses.ts';
import { retryUpgrade } from './retry-sites.ts';
import { takeBack } from './take-back.ts';
import { upgradeView } from './view.ts';

const summaries: Record<PostedUpgradeCommand, string> = {
  'start': 'Start an upgrade: rehearsal, approval, notice, then each wave',
  'pause': 'Pause an upgrade. Sites that are offline continue until they are back in service',
  'resume': 'Resume a paused upgrade',
  'abort': 'Abort an upgrade: skip pending sites, roll back running ones and keep finished ones',
  'retry': 'Retry blocked steps, and the failed sites that have stopped a wave',
  'accept':
    'Accept a finding as a risk. `pilot` goes on without a passed pilot, and `wave.N` without that wave’s failed sites',
  'rollback': 'Roll back one wave, or all started waves in reverse order, even after the upgrade has ended',
};

const permissionOf = (name: PostedUpgradeCommand): Procedure =>
  name === 'accept' ? 'upgrade.accept' : 'upgrade.operate';

const waveOf = (body: object): number | undefined =>
  'wave' in body && typeof body.wave === 'number' ? body.wave : undefined;

const commandRoute =
  (name: PostedUpgradeCommand): Routes =>
  (app, deps) => {
    const { store, urls } = deps;
    const schema = upgradeBodies[name];
    route(app, {
      method: 'post',
      path: `/v1/upgrades/:no/${name}`,
      permission: permissionOf(name),
      summary: summaries[name],
      tag,
      body: schema,
      keyed: true,
      statuses: { 200: 'The upgrade', 409: 'Not allowed in the current state. `errors[0].code` says why' },
      response: upgradeSchema,
      handle: async (c, { readBody, respond }) => {
        const { scope, receivedAt } = c.var;
        const record = await findUpgrade(store, scope, c.req.param('no'));
        const key = idempotencyKey(c);
        const body = await readBody();
        const isOver = isUpgradeOver(record);
        // Sites of an upgrade that has ended may be rolling back, and are held after a restore like any other.
        const confirms =
          isOver && name === 'resume' && (await store.upgrades.restoreHold(scope.tenant, record.no));
        if (isOver && name !== 'rollback' && !confirms) throw ruleError('state.over');
        const upgraded = name === 'rollback' ? await refuseNewerIn(store, scope, record, waveOf(body)) : [];
        const { actor, requestId } = scope;
        const after = await keyed(store, scope, record, { name, key, body }, async (id) => {
          const command = envelopeOf(name, { id, actor, receivedAt, requestId }, body);
          if (command.name === 'retry') return retryUpgrade(deps, scope, record, command);
          if (!isOver || command.name !== 'rollback') return giveUpgrade(deps, scope, record, command);
          await takeBack(deps, record, upgraded, command);
          return findUpgrade(store, scope, record.no);
        });
        return respond(upgradeView(after, urls));
      },
    });
  };

export const postedUpgradeCommands = Object.keys(upgradeBodies) as PostedUpgradeCommand[];

export const commandRoutes: Routes = (app, deps) => {
  for (const name of postedUpgradeCommands) commandRoute(name)(app, deps);
};
