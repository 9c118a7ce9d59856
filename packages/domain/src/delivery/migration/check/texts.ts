/** Checks the source's text against the plan's encoding. */

import { planFinding } from '../message.ts';
import { textSettingsOf } from '../plan/encoding-of.ts';
import type { Plan } from '../plan/rules.ts';
import { columnsRead } from './reads.ts';
import type { Finding, PlanFacts, TextSample } from './rules.ts';

/** The plan expects UTF-8 among this column's values, and has a rule that repairs it. */
const isUndoubled = ({ tables }: Plan, { table, column }: TextSample): boolean =>
  tables
    .filter(({ from }) => from === table)
    .flatMap((one) => [
      one,
      ...one.columns.filter((own) => columnsRead({ ...one, columns: [own] }).has(column)),
    ])
    .some(({ rules }) => rules?.some((rule) => 'fix' in rule && rule.fix === 'undouble-encoding'));

/** One finding for each column with a value in another encoding. An author who names the column overrules the detection. */
export const textFindings = (plan: Plan, { sourceTexts = [], unscannedTexts }: PlanFacts): Finding[] => {
  const { columnEncodings = {} } = textSettingsOf(plan.source);
  const findings = sourceTexts.flatMap((sample): Finding[] => {
    const { table, texts, unread, detection } = sample;
    if (detection === undefined) return [];
    if (detection.other <= sample.utf8 && isUndoubled(plan, sample)) return [];
    const column = `${table}.${sample.column}`;
    const [planned, needed] = [detection.planned.join(', '), detection.needed.join(', ')];
    // Other encodings fail to decode such values, which quarantines them.
    if (detection.other === 0)
      return unread > 0 && planned === 'latin1'
        ? [planFinding('warning', '/source', 'encoding.unrecognized', { column, count: unread }, 'limit')]
        : [];
    const params = { table, column, count: detection.other, texts, planned, needed };
    const isFile = plan.source.kind === 'files';
    const blocks = isFile ? detection.needed.length === 1 : !Object.hasOwn(columnEncodings, column);
    return [
      planFinding(
        blocks ? 'error' : 'warning',
        '/source',
        isFile ? 'encoding.otherInFile' : 'encoding.other',
        params,
        blocks ? 'encoding' : 'limit',
      ),
    ];
  });
  if (unscannedTexts)
    findings.push(
      planFinding('warning', '/source', 'encoding.unscanned', { tables: unscannedTexts.join(', ') }, 'limit'),
    );
  return findings;
};
