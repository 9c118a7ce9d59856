/** A drill's steps as checks of the site's signed set. Their inputs are the drill's number and the site's list. */

import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import { removeScratch } from '@perennial/domain/delivery/site-data/scripts/scratch';
import { type ProbeResult, probeLimits, type SiteCheck } from '@perennial/domain/prevention/probe/rules';
import { escapeRegExp } from '@perennial/domain/text/escape-regexp';
import type { DrillPlan, DumpPlan, PgBackRestPlan, ScriptedPlan } from '../records.ts';
import { cleanUp, type DrillPhase, type DrillStep, type PlannedStep } from '../rules.ts';
import { dumpBody } from './dump-shell.ts';
import { siteBodies } from './pgbackrest-site.ts';
import { bodies, prepareWithIncludes, remove } from './shell.ts';

const patternsOf = (patterns: string | string[] = []): string => [patterns].flat().join('\n');

export const stepsOf = (plan: DrillPlan): PlannedStep[] => {
  if (plan.manual) return [];
  const timeoutMs = plan.limitMinutes * 60_000;
  const step = (phase: DrillPhase): PlannedStep => ({ id: phase, phase, timeoutMs });
  return [
    step('prepare'),
    step('restore'),
    ...(plan.restore ? [] : [step('recover')]),
    ...(!plan.restore && patternsOf(plan.attachments) ? [step('attachments')] : []),
    step('heartbeat'),
    ...plan.checks.map(({ id, name }) => ({ ...step('check'), id: `check/${id}`, name })),
    ...(plan.compares ? [step('compare')] : []),
    step(cleanUp),
  ];
};

/** A subquery has one value, and is no command of psql. */
const scalar = (query: string): string => `(\n${query.replace(/[;\s]+$/, '')}\n)`;

const queryOf = (plan: ScriptedPlan, { id, phase }: PlannedStep): string | undefined => {
  const { heartbeat, checks } = plan;
  if (phase === 'heartbeat' && heartbeat)
    return plan.restore && plan.engine === 'mysql'
      ? `SELECT floor(1000 * unix_timestamp(${scalar(heartbeat.query)}))`
      : `SELECT floor(1000 * extract(epoch FROM ${scalar(heartbeat.query)}::timestamptz))::bigint`;
  const check = checks.find((one) => `check/${one.id}` === id);
  return check && `SELECT ${scalar(check.query)} IS TRUE`;
};

type ScriptParts = {
  shell: 'sh' | 'bash';
  variables: Record<string, string | number | undefined>;
  setUp: string[];
  body: string[];
};

const exportRemove = (text: string): string[] => [
  "REMOVE=$(cat <<'REMOVE'",
  text,
  'REMOVE',
  ')',
  'export REMOVE',
];

const pgBackRestParts = (plan: PgBackRestPlan, phase: DrillPhase): ScriptParts => {
  if (phase === 'attachments' || phase === 'compare')
    return {
      shell: 'bash',
      variables: {
        KIND: 'pgbackrest',
        ATTACHMENTS: patternsOf(plan.attachments),
        SCRATCH: plan.scratch,
        BIN: plan.binaries,
        DATABASE: plan.database,
        SUPERUSER: plan.superuser,
      },
      setUp: ['export SITE_FOLDER="$PWD"'],
      body: siteBodies[phase],
    };
  const includes = phase === 'prepare' && plan.configInclude !== undefined;
  return {
    shell: 'sh',
    variables: {
      CONFIG: plan.config,
      INCLUDE: includes ? plan.configInclude || '' : undefined,
      STANZA: plan.stanza,
      REPO: plan.repository,
      SCRATCH: plan.scratch,
      BIN: plan.binaries,
      DATABASE: plan.database,
      SUPERUSER: plan.superuser,
    },
    setUp: phase === 'prepare' || phase === cleanUp ? exportRemove(remove) : [],
    body: includes ? prepareWithIncludes : bodies[phase],
  };
};

const sourceVariables = ({ restore, site }: DumpPlan, phase: DrillPhase): ScriptParts['variables'] => {
  if (phase === 'compare') return { KIND: restore.kind };
  if (restore.kind === 'script') return phase === 'restore' ? { SCRIPT: restore.run } : {};
  if (restore.kind === 'built-in') return { FILES: restore.folder ?? '', SITE: site };
  return { FILES: restore.files, ATTACHMENTS: patternsOf(restore.attachments) };
};

const dumpParts = (plan: DumpPlan, phase: DrillPhase): ScriptParts => ({
  shell: 'bash',
  variables: {
    ...sourceVariables(plan, phase),
    SCRATCH: plan.scratch,
    BIN: plan.binaries ?? '',
    DATABASE: plan.database ?? '',
    // MySQL reads a heartbeat in the time zone of its process.
    TZ: phase === 'restore' && plan.engine === 'mysql' ? plan.timeZone : undefined,
  },
  setUp:
    phase === 'check' || phase === 'heartbeat'
      ? []
      : ['export SITE_FOLDER="$PWD"', ...exportRemove(removeScratch)],
  body: dumpBody(plan, phase),
});

/** Settings are only ever the quoted values of variables. */
const scriptOf = (plan: ScriptedPlan, step: PlannedStep): string => {
  const { shell, variables, setUp, body } = plan.restore
    ? dumpParts(plan, step.phase)
    : pgBackRestParts(plan, step.phase);
  const exported = {
    ...variables,
    LIBRARIES: plan.libraries?.join(',') ?? '',
    ZONE: plan.timeZone,
    LIMIT: plan.limitMinutes * 60,
    IDLE: plan.idleSeconds,
    RUN_AS: plan.runAs ?? '',
    QUERY: queryOf(plan, step),
  };
  return [
    ...Object.entries(exported).flatMap(([name, value]) =>
      value === undefined ? [] : `export ${name}=${quote(value)}`,
    ),
    'export DRILL="$PERENNIAL_INPUT_1"',
    ...setUp,
    "step=$(cat <<'STEP'",
    ...body,
    'STEP',
    ')',
    'cd /',
    `if [ -z "$RUN_AS" ] || [ "$RUN_AS" = "$(id -un)" ]; then exec ${shell} -c "$step"; fi`,
    `if [ "$(id -u)" != 0 ]; then exec sudo -n -E -u "$RUN_AS" ${shell} -c "$step"; fi`,
    `exec setpriv --reuid "$RUN_AS" --regid "$(id -g "$RUN_AS")" --init-groups ${shell} -c "$step"`,
  ].join('\n');
};

export const checkOf = (plan: ScriptedPlan, step: PlannedStep): SiteCheck => ({
  id: `drill/${step.id}`,
  name: `灾备演练 Drill: ${step.name ?? step.id}`,
  probe: { how: 'command', script: scriptOf(plan, step), timeoutMs: step.timeoutMs },
});

export const drillChecks = (plan: ScriptedPlan): SiteCheck[] =>
  stepsOf(plan).map((step) => checkOf(plan, step));

const expressionOf = (pattern: string): string => `^${pattern.split('*').map(escapeRegExp).join('.*')}(/|$)`;

/** The list is split to fit the inputs. Its last line tells the script that it is whole. */
export const inputsOf = (plan: ScriptedPlan, { phase }: PlannedStep, no: string): string[] => {
  if (phase !== 'compare') return [no];
  const lines = Object.entries(plan.compares ?? {}).flatMap(([kind, names]) =>
    names.map((name) => `${kind} ${kind.startsWith('volatile') ? expressionOf(name) : name}`),
  );
  const pieces = [...lines, 'end'].join('\n').match(/.{1,500}/gsu) ?? [];
  return [no, ...pieces].slice(0, probeLimits.inputs);
};

const factLine = /^(result|repository|declared|backup|wal|heartbeat|files|comparison)=(.*)$/;

/** Passing takes both the exit code and the script's last line, so output that was cut off never passes. */
export const readStep = ({
  outcome,
  output = '',
  evidence,
}: ProbeResult): Pick<DrillStep, 'outcome' | 'facts' | 'detail'> => {
  const lines = output.trimEnd().split('\n');
  const { result: _, ...facts } = Object.fromEntries(
    lines.map((line) => factLine.exec(line)?.slice(1)).filter((pair) => pair !== undefined),
  );
  const detail = lines
    .filter((line) => !factLine.test(line))
    .join('\n')
    .trim()
    .slice(-1_500)
    .toWellFormed();
  const end = lines.at(-1);
  if (outcome === 'ok' && end === 'result=passed') return { outcome: 'passed', facts, detail };
  return { outcome: end === 'result=failed' ? 'failed' : 'inconclusive', facts, detail: detail || evidence };
};
