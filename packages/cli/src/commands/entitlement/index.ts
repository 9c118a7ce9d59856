import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale, named, t } from '@perennial/cli-kit/language';
import { time } from '@perennial/cli-kit/options/common';
import { table } from '@perennial/cli-kit/output/table';
import type { EntitlementUse } from '@perennial/client/client';
import { recalculationLines } from '@perennial/compose/recalculation';
import { formatDuration as formatTerm } from '@perennial/domain/contracts/contract/duration/format';
import { recalculationMessages } from '@perennial/messages/contracts/recalculation';
import { label } from '@perennial/messages/labels';

type Use = Pick<
  EntitlementUse,
  'service' | 'period' | 'unit' | 'limit' | 'reserved' | 'drawn' | 'free' | 'billed'
> & { atZero?: string };

export const entitlementsTable = (uses: readonly Use[]): string =>
  table(
    uses.map(({ service, period, unit, limit, reserved, drawn, free, billed, atZero }) => {
      // The API counts hours in milliseconds.
      const amount = (value: number | null): string =>
        value === null
          ? t('contract.unit.unlimited')
          : unit === 'hours' && value !== 0
            ? formatTerm(value)
            : String(value);
      return {
        service: label(locale(), 'service', service),
        period: period.replace('..', ' – '),
        unit: t(`contract.unit.${unit}`),
        limit: amount(limit),
        reserved: amount(reserved),
        used: amount(drawn),
        remaining: amount(free),
        billed: amount(billed),
        ...(atZero && { whenUsedUp: limit !== null && named('zeroRule', atZero) }),
      };
    }),
    [],
  );

export const addEntitlements: AddCommands = (contract, cli) => {
  contract
    .command('entitlements')
    .argument('<id>')
    .addOption(time('--at <instant>', cli))
    .action((id, query) =>
      cli.printPage(cli.intake.get('/v1/contracts/{id}/entitlements', { id, query }), entitlementsTable),
    );

  contract
    .command('recalculations')
    .argument('<id>')
    .option('--request')
    .action((id, { request }) =>
      request
        ? cli.print(cli.intake.post('/v1/contracts/{id}/recalculations/request', { id }), ({ approval }) =>
            recalculationMessages(locale())('requested', { no: approval }),
          )
        : cli.printPage(cli.intake.get('/v1/contracts/{id}/recalculations', { id }), (items) =>
            items.flatMap((one) => recalculationLines(one, locale())).join('\n'),
          ),
    );
};
