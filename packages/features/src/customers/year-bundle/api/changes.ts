import type { ChangeRecord } from '@perennial/domain/delivery/change/rules';
import { vendorOf } from '@perennial/domain/scope/rules';
import { label } from '@perennial/messages/labels';
import { everyItem } from '@perennial/store/every-item';
import { changeView } from '../../../delivery/change/api/index.ts';
import type { ExportedYear, Item } from './item.ts';
import { changePage } from './pages/change.ts';
import { withPage } from './pages/page.ts';

/** Rolling back a finished upgrade is a change of its own. `rollbacks` are newest first. */
const undoneBy = (
  { state, source, sites, openedAt }: ChangeRecord,
  rollbacks: ChangeRecord[],
): ChangeRecord | undefined =>
  state === 'closed' && source?.type === 'upgrade'
    ? rollbacks.findLast(
        (one) => one.source?.id === source.id && one.sites[0] === sites[0] && one.openedAt > openedAt,
      )
    : undefined;

const itemOf = async (of: ExportedYear, change: ChangeRecord, rollbacks: ChangeRecord[]): Promise<Item> => {
  const { store, scope, lang, letterhead } = of;
  const { no, title, sites, state, evidence, approval, rollback } = change;
  const hashes = [...new Set(evidence.flatMap(({ attachments }) => attachments))];
  const known = await store.attachments.describe(vendorOf(scope), hashes);
  const numbers = [...new Set([approval, rollback?.approval])].filter((one) => one !== undefined);
  const found = await Promise.all(numbers.map((one) => store.approvals.get(scope, one)));
  const approvals = found.filter((one) => one !== undefined);
  const names = sites.map((id) => letterhead.nameOf('site', id));
  const item: Item = {
    folder: 'changes',
    name: no,
    title: [`${no} ${title}`, ...names, label(lang, 'changeState', state)].join(' · '),
    text: JSON.stringify(changeView(change), null, 2),
    attachments: hashes.map((sha256) => known.find((one) => one.sha256 === sha256) ?? { sha256 }),
    approvedBy: approvals
      .flatMap(({ signatures }) => signatures)
      .filter((one) => !one.void && one.verdict === 'approve')
      .map(({ by: { name }, at }) => ({ name, at })),
  };
  return withPage(of, item, (fmt) => changePage(change, approvals, undoneBy(change, rollbacks), fmt));
};

export const changes = async (of: ExportedYear): Promise<Item[]> => {
  const { store, scope, period } = of;
  const all = await everyItem((page) => store.changes.list(scope, page));
  const rollbacks = all.filter(({ rollback }) => rollback);
  return Promise.all(
    all
      .filter(({ openedAt, endedAt = Infinity }) => openedAt < period.to && period.from <= endedAt)
      .toReversed()
      .map((change) => itemOf(of, change, rollbacks)),
  );
};
