/** Whether the texts of the source are written in the encoding in which the plan has them read. */
import { encodingOf } from '../plan/encoding-of.ts';
import type { Plan } from '../plan/rules.ts';
import type { SchemaInfo } from '../schema-info/rules.ts';
import { error, warning } from './find.ts';
import type { Finding, PlanFacts, TextSample } from './rules.ts';

/** Fewer prove nothing. */
const fewest = 20;
/** Single broken values are for the profile and the rules; about half of Chinese UTF-8 is no GBK. */
const badShare = 0.2;
const goodShare = 0.95;

const others = ['utf-8', 'gb18030'] as const;
type Other = (typeof others)[number];

const isMisread = ({ texts, unread }: TextSample): boolean => unread >= texts * badShare;
const fits =
  (encoding: Other) =>
  ({ texts, readAs }: TextSample): boolean =>
    readAs[encoding] >= texts * goodShare;

const ownRemedy = (encoding: Other, { table }: TextSample, { engine }: SchemaInfo): string =>
  engine === 'files'
    ? `say "encoding": "${encoding}" in ${table}.columns beside the file`
    : `migrate "${table}" by a plan of its own with encoding: ${encoding}`;

/**
 * An error where another encoding reads more of the columns than the plan's. Else the plan is right, and a column that
 * cannot be read is an exception to it, as one that holds ciphers: a warning.
 */
export const textFindings = (plan: Plan, source: SchemaInfo, { sourceTexts = [] }: PlanFacts): Finding[] => {
  const judged = sourceTexts.filter(({ texts }) => texts >= fewest);
  const misread = judged.filter(isMisread).sort((a, b) => b.unread / b.texts - a.unread / a.texts);
  const [worst] = misread;
  if (worst === undefined) return [];
  const encoding = encodingOf(plan.source);
  const one = `${worst.unread} of ${worst.texts} texts looked at in "${worst.table}"."${worst.column}" cannot be read as ${encoding}`;
  const message = misread.length === 1 ? one : `${one}; nor can those of ${misread.length - 1} more columns`;
  // What nobody has said is no opinion that others would have to outnumber.
  const isSaid = plan.source.encoding !== undefined;
  const better = others.find(
    (other) =>
      fits(other)(worst) && (!isSaid || judged.filter(fits(other)).length > judged.length - misread.length),
  );
  if (better !== undefined)
    return [error('/source/encoding', 'encoding', message, `say encoding: ${better}, which reads them`)];
  const own = others.find((other) => fits(other)(worst));
  return [
    warning(
      '/source/encoding',
      'encoding',
      message,
      own === undefined ? 'look at what the source holds' : ownRemedy(own, worst, source),
    ),
  ];
};
