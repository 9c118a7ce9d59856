import { createHash } from 'node:crypto';
import { accountsOf } from '@perennial/domain/migration/accounts/rules';
import { canonicalize } from '@perennial/domain/signature/canonicalize';
import { findingIn } from '@perennial/i18n/findings/told';
import type { Command } from 'commander';
import { call, type GlobalFlags, globalFlags } from '../../call.ts';
import { CliFailure, exitCode } from '../../failure.ts';
import { path } from '../../http/send.ts';
import type { Io } from '../../io.ts';
import { at, type Json, listAt, numberAt, textAt } from '../../json.ts';
import { resultsTable, shownCount } from '../../output/migration.ts';
import { named } from '../../output/named.ts';
import { readerOf } from '../../output/reader.ts';
import { say, type Word } from '../../output/words.ts';

/** The report by itself: that it has its hash, and the trail the same. */
const sealClaim = (document: Json): Claim => {
  const hash = createHash('sha256')
    .update(canonicalize(at(document, 'report') ?? null))
    .digest('hex');
  const [said, recorded] = [textAt(document, 'hash'), textAt(document, 'trail', 'recorded')];
  const detail = hash.slice(0, 12);
  if (hash !== said) return { holds: false, word: 'sealBroken', detail };
  if (recorded === '' && at(document, 'sealedAt') === undefined)
    return { holds: true, word: 'notSealed', detail };
  return { holds: hash === recorded, word: hash === recorded ? 'sealHolds' : 'sealBroken', detail };
};

const numbersClaim = (proof: Json): Claim => {
  const differing = [
    ...listAt(proof, 'differences').map(
      (one) =>
        `${textAt(one, 'path')} ${JSON.stringify(at(one, 'reported'))} <> ${JSON.stringify(at(one, 'recomputed'))}`,
    ),
    ...listAt(proof, 'faults').map((fault) => textAt(fault)),
  ];
  const holds = differing.length === 0;
  return { holds, word: holds ? 'numbersHold' : 'numbersDiffer', detail: differing.join('\n  ') };
};

/** `holds`: undefined where there is nothing to judge. */
type Claim = { holds: boolean | undefined; word: Word; detail: string };

const markOf = ({ holds }: Claim): string => (holds === undefined ? '–' : holds ? '✓' : '✗');

const countOf = (table: Json, name: string): number => numberAt(table, name) ?? Number.NaN;

/** Computed here, from what the report shows; what it says of itself is not believed. */
const claimsOf = (report: Json): Claim[] => {
  const tables = listAt(report, 'run', 'tables').map((table) => ({
    name: textAt(table, 'name'),
    read: countOf(table, 'read'),
    written: countOf(table, 'written'),
    quarantined: countOf(table, 'quarantined'),
    merged: countOf(table, 'merged'),
  }));
  const { total, tables: accounts } = accountsOf(tables);
  const wrong = accounts.filter(({ balanced }) => !balanced).map(({ name }) => name);
  const hash = createHash('sha256')
    .update(canonicalize(at(report, 'plan', 'plan') ?? null))
    .digest('hex');
  const planHolds = hash === textAt(report, 'plan', 'hash') && hash === textAt(report, 'run', 'planHash');
  const trailHolds =
    at(report, 'trail', 'brokenAt') === undefined && (numberAt(report, 'trail', 'events') ?? 0) > 0;
  const figures = (['read', 'written', 'quarantined', 'merged'] as const).map((key) =>
    shownCount(total[key]),
  );
  return [
    {
      holds: tables.length === 0 ? undefined : total.balanced,
      word: tables.length === 0 ? 'nothingLoaded' : total.balanced ? 'balanced' : 'unbalanced',
      detail: `${figures[0]} = ${figures.slice(1).join(' + ')}${wrong.length > 0 ? ` (${wrong.join(', ')})` : ''}`,
    },
    { holds: planHolds, word: planHolds ? 'planHolds' : 'planChanged', detail: hash.slice(0, 12) },
    {
      holds: trailHolds,
      word: trailHolds ? 'trailHolds' : 'trailBroken',
      detail: textAt(report, 'trail', 'why') || textAt(report, 'trail', 'events'),
    },
  ];
};

/** Reading both databases in full takes longer than one request may; it is repeated until the worker has finished. */
const deepWaitS = 3_600;

const ask = async (
  io: Io,
  flags: GlobalFlags,
  no: string,
  deep: boolean,
): Promise<[report: Json, proof: Json]> => {
  const of = (what: string) => path('v1', 'migrations', no, what);
  const report = await call(io, flags, 'intake', { method: 'GET', path: of('report') });
  const patient = deep ? { ...flags, wait: flags.wait || deepWaitS } : flags;
  const proof = await call(io, patient, 'intake', {
    method: 'POST',
    path: of('prove'),
    json: deep ? { deep } : {},
  });
  return [report.json ?? null, proof.json ?? null];
};

/** GET /v1/migrations/{no}/report and POST .../prove: every number again. Anything but `passed` throughout is exit code 1. */
export const addMigrateProve = (migrate: Command, io: Io): void => {
  const command = migrate
    .command('prove')
    .description('compute every number of the report again, and have a worker measure both databases again')
    .argument('<no>', 'e.g. M-1001')
    .option(
      '--deep',
      'also compare every row of the source with the target, trusting neither ledger nor change capture',
    );
  command.action(async (no: string, { deep = false }: { deep?: boolean }) => {
    const flags = globalFlags(command);
    const reader = readerOf(io, flags);
    const [report, proof] = await ask(io, flags, no, deep);
    const claims = [...claimsOf(report), numbersClaim(proof), sealClaim(at(report, 'document') ?? null)];
    const proven = claims.every(({ holds }) => holds === true) && textAt(proof, 'verdict') === 'passed';
    const lines = claims.map(
      (claim) =>
        `${markOf(claim)} ${say(reader.lang, claim.word)}${claim.detail === '' ? '' : `: ${claim.detail}`}`,
    );
    const why = textAt(proof, 'why');
    const refuted =
      claims.some(({ holds }) => holds === false) || textAt(proof, 'verdict') !== 'inconclusive';
    const verdict = `${say(reader.lang, 'verdict')}: ${named(reader.lang, 'verdict', textAt(proof, 'verdict'))}`;
    const end = say(reader.lang, proven ? 'proven' : refuted ? 'notProven' : 'inconclusive');
    io.out(
      flags.json
        ? `${JSON.stringify({ no, proven, claims: claims.map(({ word, ...one }) => ({ claim: word, ...one })), proof })}\n`
        : `${resultsTable(listAt(proof, 'results'), reader)}\n\n${[...lines, verdict, ...(why === '' ? [] : [findingIn(reader.lang, why)]), end].join('\n')}\n`,
    );
    if (!proven) throw new CliFailure(exitCode.other, [`${no}: ${end}`]);
  });
};
