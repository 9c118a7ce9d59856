/** A drill's steps as checks of the site's signed set. Their only input is the drill's number. */
import type { PolicySettings } from '../backup-policy/schema.ts';
import type { ProbeResult, SiteCheck } from '../probe/rules.ts';
import type { DrillPlan } from './record.ts';
import { cleanUp, type DrillPhase, type DrillStep, type PlannedStep } from './rules.ts';
import { bodies, remove } from './shell.ts';

export const planOf = (
  { drill, stanza }: PolicySettings,
  { timeZone }: { timeZone: string },
): DrillPlan | undefined => (drill && stanza !== undefined ? { ...drill, stanza, timeZone } : undefined);

export const stepsOf = ({ checks, limitMinutes }: DrillPlan): PlannedStep[] => {
  const timeoutMs = limitMinutes * 60_000;
  const step = (phase: DrillPhase): PlannedStep => ({ id: phase, phase, timeoutMs });
  return [
    ...(['prepare', 'restore', 'recover', 'heartbeat'] as const).map(step),
    ...checks.map(({ id, name }) => ({ ...step('check'), id: `check/${id}`, name })),
    step(cleanUp),
  ];
};

const quote = (value: string | number): string => `'${String(value).replaceAll("'", `'\\''`)}'`;

/** A subquery has one value, and is no command of psql. */
const scalar = (query: string): string => `(\n${query.replace(/[;\s]+$/, '')}\n)`;

const queryOf = ({ heartbeat, checks }: DrillPlan, { id, phase }: PlannedStep): string | undefined => {
  if (phase === 'heartbeat')
    return `SELECT floor(1000 * extract(epoch FROM ${scalar(heartbeat.query)}::timestamptz))::bigint`;
  const check = checks.find((one) => `check/${one.id}` === id);
  return check && `SELECT ${scalar(check.query)} IS TRUE`;
};

/** Settings are only ever the quoted values of variables. */
const scriptOf = (plan: DrillPlan, step: PlannedStep): string => {
  const variables = {
    ...{
      CONFIG: plan.config,
      STANZA: plan.stanza,
      REPO: plan.repository,
      SCRATCH: plan.scratch,
      BIN: plan.binaries,
    },
    ...{ DATABASE: plan.database, SUPERUSER: plan.superuser, LIBRARIES: plan.libraries?.join(',') ?? '' },
    ...{
      ZONE: plan.timeZone,
      LIMIT: plan.limitMinutes * 60,
      IDLE: plan.idleSeconds,
      RUN_AS: plan.runAs ?? '',
    },
    QUERY: queryOf(plan, step),
  };
  const removes = step.phase === 'prepare' || step.phase === cleanUp;
  return [
    ...Object.entries(variables).flatMap(([name, value]) =>
      value === undefined ? [] : `export ${name}=${quote(value)}`,
    ),
    'export DRILL="$PERENNIAL_INPUT_1"',
    ...(removes ? ["REMOVE=$(cat <<'REMOVE'", remove, 'REMOVE', ')', 'export REMOVE'] : []),
    "step=$(cat <<'STEP'",
    ...bodies[step.phase],
    'STEP',
    ')',
    'cd /',
    'if [ -z "$RUN_AS" ] || [ "$RUN_AS" = "$(id -un)" ]; then exec sh -c "$step"; fi',
    'if [ "$(id -u)" != 0 ]; then exec sudo -n -E -u "$RUN_AS" sh -c "$step"; fi',
    'exec setpriv --reuid "$RUN_AS" --regid "$(id -g "$RUN_AS")" --init-groups sh -c "$step"',
  ].join('\n');
};

export const checkOf = (plan: DrillPlan, step: PlannedStep): SiteCheck => ({
  id: `drill/${step.id}`,
  name: `灾备演练 Drill: ${step.name ?? step.id}`,
  probe: { how: 'command', script: scriptOf(plan, step), timeoutMs: step.timeoutMs },
});

export const drillChecks = (plan: DrillPlan): SiteCheck[] => stepsOf(plan).map((step) => checkOf(plan, step));

const factLine = /^(result|repository|declared|backup|wal|heartbeat)=(\S*)$/;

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
