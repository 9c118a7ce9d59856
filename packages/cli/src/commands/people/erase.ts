import { Option } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { locale, t } from '@perennial/cli-kit/language';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { formatTime, joined, labelled } from '@perennial/cli-kit/output/format';
import { grid, type Heading, heading } from '@perennial/cli-kit/output/table';
import type { ErasurePreview } from '@perennial/client/client';

const erasureSheet = (erasure: ErasurePreview): string => {
  const { counts = {}, obstacles = [], remaining = [], retained = [] } = erasure;
  const decision = (step: ErasurePreview['asked']): string =>
    step ? labelled(`${step.by} ${formatTime(step.at)}`, step.reason) : '';
  const rows = (name: Heading, ...values: (string | undefined)[]): string[][] =>
    values.flatMap((value) => (value ? [[heading(name), value]] : []));
  return grid(
    [heading('person'), erasure.person],
    [
      ...rows('state', t(`identity.erasure.${erasure.state}`)),
      ...rows('requestedBy', decision(erasure.asked)),
      ...rows('confirmedBy', decision(erasure.confirmed)),
      ...rows('cancelledBy', decision(erasure.cancelled)),
      ...rows('handOverFirst', ...obstacles.map(({ message }) => message)),
      ...rows(
        'erased',
        joined(', ', ...Object.entries(counts).map(([name, count]) => count > 0 && `${name} ${count}`)),
      ),
      ...rows('erasedWhenArchived', ...remaining),
      ...rows(
        'retained',
        ...retained.map(({ what, count, why }) =>
          labelled(joined(' ', what, count !== undefined && `(${count})`), why[locale()]),
        ),
      ),
      ...rows('error', erasure.error),
    ],
  );
};

export const addErase: AddCommands = (user, cli) => {
  user
    .command('erase')
    .argument('<person>')
    .addOption(new Option('--confirm').conflicts(['cancel', 'status']))
    .addOption(new Option('--cancel').conflicts(['confirm', 'status']))
    .addOption(new Option('--status').conflicts(['confirm', 'cancel']))
    .option('--reason <text>')
    .action(async (id, { confirm, cancel, status, reason }) => {
      if (status) return cli.print(cli.intake.get('/v1/people/{id}/erase', { id }), erasureSheet);
      const path = `/v1/people/{id}/erase${confirm ? '/confirm' : cancel ? '/cancel' : ''}` as const;
      await cli.print(
        cli.intake.post(path, { id, body: { reason: await requireReason(cli, reason) } }),
        erasureSheet,
      );
    });
};
