/** What a project manager reads of a site in Temporal UI. */
import type { SiteUpgrade } from '@perennial/domain/upgrade/site/rules';
import { phaseText, tableOf, utc } from '../flow/table.ts';
import { nextDeadline } from './deadlines.ts';
import type { Carried } from './state.ts';

const steps = ({ steps: all }: SiteUpgrade): string => {
  const count = (verdict: string): number => all.filter((s) => s.verdict === verdict).length;
  return `${count('passed')} passed, ${count('failed')} failed, ${count('inconclusive')} unclear`;
};

const windowText = ({ window }: SiteUpgrade): string =>
  window ? `${utc(window.from)} to ${utc(window.to)}, ended by the ${window.endsWith}` : 'none open';

const rollbackText = ({ rollback }: SiteUpgrade): string =>
  rollback
    ? `${rollback.endedAt === undefined ? 'under way' : (rollback.verdict ?? '')}: ${rollback.reason}`
    : 'none';

const inTheWay = ({ blockers, heldUp }: SiteUpgrade): string =>
  [
    ...blockers.map((b) => `${b.step}: ${b.reason}`),
    ...(heldUp ? [`${heldUp.what}${heldUp.by === 'upgrade' ? ' is at work there' : ''}`] : []),
  ].join('; ') || 'nothing';

export const detailsOf = (state: Carried): string => {
  const { record } = state;
  const { downSince, downtimeMs } = record;
  const next = nextDeadline(state);
  return tableOf([
    ['State', record.state],
    ['Stage', phaseText(record.stage, record.stages.at(-1))],
    ['Version', `${record.from} to ${record.to}, attempt ${record.attempt}, wave ${record.wave}`],
    ['Window', windowText(record)],
    ['Steps and checks', steps(record)],
    [
      'Users',
      downSince === undefined
        ? `in; were off for ${Math.ceil(downtimeMs / 1_000)} s`
        : `off the system since ${utc(downSince)}`,
    ],
    ['Rollback', rollbackText(record)],
    ['In the way', inTheWay(record)],
    ['Next', next ? `${next.label} ${utc(next.at)}` : 'nothing by itself'],
  ]);
};
