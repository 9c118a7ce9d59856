import type { AddCommands, Cli } from '@perennial/cli-kit/cli';
import { failure } from '@perennial/cli-kit/failure';
import { type MessageCode, named, t } from '@perennial/cli-kit/language';
import {
  formatCount,
  joined,
  labelled,
  lines,
  paragraphs,
  shortHash,
} from '@perennial/cli-kit/output/format';
import { heading, table } from '@perennial/cli-kit/output/table';
import type { MigrationReport, Proof, ProofCoverage } from '@perennial/client/client';
import { accountsOf } from '@perennial/domain/delivery/migration/accounts/rules';
import { textHash } from '@perennial/domain/platform/hash/text';
import { canonicalize } from '@perennial/domain/platform/signature/canonicalize';

type NameOf<Code> = Code extends `migration.claim.${infer Name}` ? Name : never;

/** `--json` prints these names. */
export type ClaimName = NameOf<MessageCode>;

/** `holds` is undefined if there is nothing to check. */
type Claim = { claim: ClaimName; holds: boolean | undefined; detail: string };

/** In English, because other languages translate the evidence that the report's hash covers. */
export const storedReport = async (cli: Cli, no: string): Promise<MigrationReport> =>
  (await cli.intake.get('/v1/migrations/{no}/report', { no, headers: { 'accept-language': 'en' } })).body;

const claimOf = (holds: boolean, [yes, no]: [ClaimName, ClaimName], detail: string): Claim => ({
  claim: holds ? yes : no,
  holds,
  detail,
});

const balanceClaim = ({ run }: MigrationReport): Claim => {
  const { total, tables } = accountsOf(run.tables);
  const wrong = tables.flatMap(({ name, balanced }) => (balanced ? [] : name));
  const sum = `${formatCount(total.read)} = ${[total.written, total.quarantined, total.merged].map(formatCount).join(' + ')}`;
  const detail = joined(' ', sum, wrong.length > 0 && `(${wrong.join(', ')})`);
  return tables.length === 0
    ? { claim: 'nothingLoaded', holds: undefined, detail }
    : claimOf(total.balanced, ['balanced', 'unbalanced'], detail);
};

const planClaim = ({ plan, run }: MigrationReport): Claim => {
  const hash = textHash(canonicalize(plan?.plan ?? null));
  return claimOf(hash === plan?.hash && hash === run.planHash, ['planHolds', 'planChanged'], shortHash(hash));
};

const auditClaim = ({ trail }: MigrationReport): Claim =>
  claimOf(
    trail.brokenAt === undefined && trail.events > 0,
    ['trailHolds', 'trailBroken'],
    trail.why ?? String(trail.events),
  );

const numbersClaim = ({ differences, faults }: Proof): Claim => {
  const wrong = [
    ...differences.map(
      ({ path, reported, recomputed }) =>
        `${path} ${JSON.stringify(reported)} <> ${JSON.stringify(recomputed)}`,
    ),
    ...faults,
  ];
  return claimOf(wrong.length === 0, ['numbersHold', 'numbersDiffer'], wrong.join('\n  '));
};

/** The report must match its own hash and, once sealed, the hash in the audit log. */
const sealClaim = ({ document }: MigrationReport): Claim => {
  const hash = textHash(canonicalize(document.report ?? null));
  const { recorded } = document.trail;
  if (hash === document.hash && !recorded && document.sealedAt === undefined)
    return { claim: 'notSealed', holds: true, detail: shortHash(hash) };
  return claimOf(hash === document.hash && hash === recorded, ['sealHolds', 'sealBroken'], shortHash(hash));
};

const claimText = ({ claim, holds, detail }: Claim): string =>
  `${holds === undefined ? '–' : holds ? '✓' : '✗'} ${labelled(t(`migration.claim.${claim}`), detail)}`;

const resultsTable = ({ results }: Proof): string =>
  table(
    results.map((one) => ({
      level: one.level,
      check: one.id,
      table: one.table,
      result: named('verdict', one.verdict),
      evidence: one.evidence,
    })),
  );

const coverageText = ({ counts, limits, notices }: ProofCoverage): string =>
  lines(
    ...counts.map(({ kind, ...count }) =>
      labelled(
        named('databaseObject', kind),
        t('migration.coverage', { ...count, derived: count.derived ?? 0 }),
      ),
    ),
    ...notices.map(({ evidence }) => evidence),
    ...limits.map(({ evidence }) => `! ${labelled(t('migration.proofLimit'), evidence)}`),
  );

/** Reading both databases in full takes longer than one request may, so the request is repeated until it is done. */
const deepWaitSeconds = 3_600;

export const addProve: AddCommands = (migrate, cli) => {
  migrate
    .command('prove')
    .argument('<no>')
    .option('--deep')
    .action(async (no, body) => {
      const report = await storedReport(cli, no);
      const waitSeconds = body.deep && (cli.flags.wait || deepWaitSeconds);
      const { body: proof } = await cli.intake.post('/v1/migrations/{no}/prove', { no, body, waitSeconds });
      const claims = [
        balanceClaim(report),
        planClaim(report),
        auditClaim(report),
        numbersClaim(proof),
        sealClaim(report),
      ];
      const holds = claims.every((claim) => claim.holds) && proof.verdict === 'passed';
      const refuted = claims.some((claim) => claim.holds === false) || proof.verdict !== 'inconclusive';
      const limited = (proof.coverage?.limits.length ?? 0) > 0;
      const proven = holds && !limited;
      const partly = limited ? 'migration.provenWithLimits' : 'migration.proven';
      const conclusion = t(holds ? partly : refuted ? 'migration.notProven' : 'migration.inconclusive');
      cli.printResult({ no, proven, limited, claims, proof }, () =>
        paragraphs(
          resultsTable(proof),
          proof.coverage && coverageText(proof.coverage),
          lines(
            ...report.run.risks.map(
              ({ table, evidence }) =>
                `! ${labelled(joined(' ', t('migration.acceptedRisk'), table), evidence)}`,
            ),
            ...claims.map(claimText),
            labelled(heading('result'), named('verdict', proof.verdict)),
            proof.why,
            conclusion,
          ),
        ),
      );
      if (!proven) throw failure(labelled(no, conclusion));
    });
};
