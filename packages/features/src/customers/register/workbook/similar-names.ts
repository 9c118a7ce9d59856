/** Finds the names in a workbook that may be another spelling of a customer. Only the user can say whether they are. */
import type { Customer } from '@perennial/domain/customers/register/schema';
import { nameKey } from '../../../desk/ticket-import/actions/directory.ts';
import type { CustomerOrigin } from '../records.ts';
import { answerAt } from './options.ts';
import type { Row } from './read.ts';

const legalForm = /(股份)?(有限)?(责任)?公司$|(co)?(ltd|limited)$|(inc|llc|gmbh|corp)$/;

const spellingOf = (name: string) => {
  const key = nameKey(name);
  const letters = key.replaceAll(/[^\p{L}\d]/gu, '');
  const core = letters.replace(legalForm, '');
  return {
    name,
    key,
    core,
    isFull: core !== letters,
    isChinese: /\p{sc=Han}/u.test(core),
    digits: core.replaceAll(/\D/g, ''),
  };
};
type Spelling = ReturnType<typeof spellingOf>;

/** Chinese short names leave out words anywhere: 康瑞器械 for 宁波康瑞医疗器械有限公司. */
const shortens = ({ core, isChinese }: Spelling, long: Spelling): boolean => {
  if (!isChinese) return core.length >= 3 && long.core.startsWith(core);
  let at = 0;
  for (const letter of core) {
    at = long.core.indexOf(letter, at) + 1;
    if (at === 0) return false;
  }
  return core.length >= 2;
};

const isTypo = ({ core: a }: Spelling, { core: b }: Spelling): boolean => {
  if (a.length < 6 || a.length !== b.length) return false;
  let at = 0;
  while (at < a.length && a[at] === b[at]) at += 1;
  return a.slice(at + 1) === b.slice(at + 1);
};

/** Such a name must not replace the legal one on the customer's papers. */
export const isShortName = (name: string, of: string): boolean => {
  const [short, long] = [spellingOf(name), spellingOf(of)];
  return long.isFull && !short.isFull && shortens(short, long);
};

/** By the key of a name: the names that it resembles while nobody has answered, and its other spellings. */
export type SimilarNames = { doubts: Map<string, string[]>; aliases: Map<string, string[]> };

/** Replaces in `rows` each name that the user calls another customer's, now or at an earlier import. */
export const resolveNames = (
  rows: Row[],
  { customers, origins }: { customers: Customer[]; origins: Map<string, CustomerOrigin> },
  answers: string | undefined,
): SimilarNames => {
  const byKey = Map.groupBy(
    rows.filter(({ values }) => values.customer),
    ({ values }) => nameKey(values.customer ?? ''),
  );
  const stored = customers.map(({ id, name }) => {
    const { fields: { name: former = name } = {}, aliases = [] } = origins.get(id) ?? {};
    return { ...spellingOf(byKey.has(nameKey(former)) ? former : name), aliases };
  });
  const known = new Set([...stored, ...customers].map(({ name }) => nameKey(name)));
  const fresh = [...byKey].flatMap(([key, own]) =>
    known.has(key) ? [] : { ...spellingOf(own[0]?.values.customer ?? ''), own },
  );
  const result: SimilarNames = { doubts: new Map(), aliases: new Map() };
  const added: Spelling[] = [];
  for (const one of fresh.sort((a, b) => b.key.length - a.key.length)) {
    const similar = [
      ...stored.filter(
        (old) => shortens(one, old) || shortens(old, one) || (!byKey.has(old.key) && isTypo(one, old)),
      ),
      ...added.filter((long) => long.isFull && (one.isFull ? one.core === long.core : shortens(one, long))),
      // Numbered branches are different customers.
    ].filter(({ digits }) => digits === one.digits);
    const answer = answerAt(answers, one.own[0]?.cell() ?? '');
    const remembered = answer === 'no' ? undefined : stored.find(({ aliases }) => aliases.includes(one.key));
    const same = remembered ?? (answer === 'yes' && similar.length === 1 ? similar[0] : undefined);
    if (same) {
      for (const { values } of one.own) values.customer = same.name;
      result.aliases.set(same.key, [...(result.aliases.get(same.key) ?? []), one.key]);
      continue;
    }
    added.push(one);
    if (answer !== 'no')
      result.doubts.set(
        one.key,
        similar.map(({ name }) => name),
      );
  }
  return result;
};
