import { Option } from '@commander-js/extra-typings';
import type { AddCommands } from '@perennial/cli-kit/cli';
import { allPages } from '@perennial/cli-kit/http/api';
import { locale, t } from '@perennial/cli-kit/language';
import { requireReason } from '@perennial/cli-kit/options/reason';
import { formatTime, joined, labelled } from '@perennial/cli-kit/output/format';
import { grid, type Heading, heading } from '@perennial/cli-kit/output/table';
import type { EarlierErasureChange, ErasureItem, ErasurePreview } from '@perennial/client/client';
import { oneLine } from '@perennial/domain/text/rules';
import { erasureMessages } from '@perennial/messages/platform/erasure';

const reviewSheet = ({ items }: { items: ErasureItem[] }): string => {
  const e = erasureMessages(locale());
  const cells = items.map(({ id, record, customer = '', field, kind, excerpt = '' }) =>
    [id, record, customer, field, e(`kind.${kind}`), excerpt].map((cell) => oneLine(cell)),
  );
  return items.length === 0
    ? e('review.none')
    : grid([e('item'), e('record'), e('customer'), e('field'), e('effect'), e('content')], cells);
};

const earlierSheet = ({ items }: { items: EarlierErasureChange[] }): string => {
  const e = erasureMessages(locale());
  const cells = items.map(({ person, record, customer = '', field, excerpt }) =>
    [person, record, customer, field, excerpt].map((cell) => oneLine(cell)),
  );
  return items.length === 0
    ? e('earlier.none')
    : grid([e('person'), e('record'), e('customer'), e('field'), e('content')], cells);
};

const erasureSheet = (erasure: ErasurePreview): string => {
  const { counts = {}, obstacles = [], remaining = [], retained = [], review, person, state } = erasure;
  const e = erasureMessages(locale());
  const decision = (step: ErasurePreview['asked']): string =>
    step ? labelled(`${step.by} ${formatTime(step.at)}`, step.reason) : '';
  const rows = (name: Heading, ...values: (string | undefined)[]): string[][] =>
    values.flatMap((value) => (value ? [[heading(name), value]] : []));
  return grid(
    [heading('person'), erasure.person],
    [
      ...rows('name', erasure.name),
      ...rows(
        'state',
        review?.open && state !== 'running' ? e('state.review', review) : t(`identity.erasure.${state}`),
      ),
      ...(review ? [[e('review'), e('counts', review)]] : []),
      ...(review?.open ? [['', t('identity.erasure.reviewHint', { person })]] : []),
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

/** The API's limit. */
const itemsPerRequest = 1_000;

const otherModes = ['confirm', 'cancel', 'status'];

export const addErase: AddCommands = (user, cli) => {
  user
    .command('erase')
    .argument('<person>')
    .addOption(new Option('--confirm').conflicts(['cancel', 'status']))
    .addOption(new Option('--cancel').conflicts(['confirm', 'status']))
    .addOption(new Option('--status').conflicts(['confirm', 'cancel']))
    .addOption(new Option('--review').conflicts([...otherModes, 'tick', 'keep', 'keepRest']))
    .addOption(new Option('--tick <item...>').conflicts(otherModes))
    .addOption(new Option('--keep <item...>').conflicts(otherModes))
    .addOption(new Option('--keep-rest').conflicts([...otherModes, 'keep']))
    .option('--reason <text>')
    .action(async (id, { confirm, cancel, status, review, tick = [], keep = [], keepRest, reason }) => {
      const list = '/v1/people/{id}/erase/review';
      const openItems = () =>
        allPages((cursor) =>
          cli.intake.get(list, { id, query: { state: 'open', limit: itemsPerRequest, cursor } }),
        );
      if (review) return cli.printResult({ items: await openItems() }, reviewSheet);
      if (keepRest || tick.length + keep.length > 0) {
        const why = await requireReason(cli, reason);
        const kept = keepRest
          ? (await openItems()).map((item) => item.id).filter((one) => !tick.includes(one))
          : keep;
        const sendBatch = () =>
          cli.intake.post(list, {
            id,
            body: {
              erase: tick.splice(0, itemsPerRequest),
              keep: kept.splice(0, itemsPerRequest),
              reason: why,
            },
          });
        while (Math.max(tick.length, kept.length) > itemsPerRequest) await sendBatch();
        return cli.print(sendBatch(), erasureSheet);
      }
      if (status) return cli.print(cli.intake.get('/v1/people/{id}/erase', { id }), erasureSheet);
      const path = `/v1/people/{id}/erase${confirm ? '/confirm' : cancel ? '/cancel' : ''}` as const;
      await cli.print(
        cli.intake.post(path, { id, body: { reason: await requireReason(cli, reason) } }),
        erasureSheet,
      );
    });
  user.command('earlier-erasures').action(async () => {
    const items = await allPages((cursor) =>
      cli.intake.get('/v1/erasures/earlier-changes', { query: { cursor } }),
    );
    cli.printResult({ items }, earlierSheet);
  });
};
