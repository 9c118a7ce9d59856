/**
 * What the contract of targets has done at a site; everything leaves its trace in the site's folder. `PERENNIAL_TRY` is a number of
 * each site's own, so that its processes are known among others'.
 */
import type { Step, UpgradePlan } from '@perennial/domain/delivery/upgrade/plan/rules';

const step = (id: string, run: string, over: Partial<Step> = {}): Step => ({
  id,
  run,
  timeoutMs: 30_000,
  ...over,
});

/** Writes a line to `runs`, so that whoever runs it twice is found out. */
const noted = 'echo "$PERENNIAL_SITE" >>runs';

/** Stays until the file `go` is there. */
const held = 'while [ ! -e go ]; do sleep 0.05; done';

export const steps = {
  'install': step('install', `${noted}\necho "1.1.0 '库存' \\$HOME"`, { undo: 'echo undone >>runs' }),
  'broken': step('broken', `${noted}\necho 'no space left' >&2\nexit 3`),
  'held': step('held', `${noted}\n${held}\necho went on`),
  'checked': step('checked', `${noted}\n${held}`, { check: 'test -e go' }),
  'unclear': step('unclear', `${noted}\n${held}`, { check: 'exit 7' }),
  'parted': step('parted', `${noted}\nsleep 301.$PERENNIAL_TRY`),
  'endless': step(
    'endless',
    'sleep 302.$PERENNIAL_TRY & (sleep 303.$PERENNIAL_TRY &) ; setsid sleep 304.$PERENNIAL_TRY & sleep 305.$PERENNIAL_TRY',
    {
      timeoutMs: 700,
    },
  ),
  'background': step('background', 'sleep 306.$PERENNIAL_TRY >/dev/null 2>&1 &'),
  'wordy': step(
    'wordy',
    `awk 'BEGIN { for (i = 0; i < 200000; i++) print "line", i }'\necho "$SITE_SECRET"\necho end`,
  ),
  'gossip': step('gossip', 'echo "it is $SITE_SECRET, in short $(echo "$SITE_SECRET")"'),
} satisfies Record<string, Step>;

export type ContractStep = keyof typeof steps;

export const questions = {
  count: 'ls runs 2>/dev/null | wc -l',
  wrong: 'echo so far; echo why >&2; exit 4',
  slow: 'sleep 307.$PERENNIAL_TRY & sleep 308.$PERENNIAL_TRY',
  gossip: 'echo "$SITE_SECRET"',
};

/** Only what is to take too long may be cut off: on a busy machine a shell alone needs a second now and then. */
export const mostMs = (id: keyof typeof questions): number => (id === 'slow' ? 1_000 : 30_000);

/** All of it, so that a target that runs nothing but what is approved runs this. */
export const contractPlan: UpgradePlan = {
  version: 1,
  name: 'contract',
  release: { product: 'erp', version: '1.1.0' },
  risk: 'standard',
  reason: 'the contract of targets',
  impact: 'none',
  select: { sites: ['acme-shanghai'] },
  rehearsal: { site: 'staging' },
  waves: [{ name: 'all', take: { rest: true } }],
  recipe: {
    backup: { id: 'backup', run: 'true', timeoutMs: 1_000 },
    restoreCheck: { id: 'restore-check', run: 'true', timeoutMs: 1_000 },
    apply: Object.values(steps),
    migrate: [],
  },
  checks: Object.entries(questions).map(([id, run]) => ({
    id,
    probe: { kind: 'command', run, timeoutMs: 1_000 },
  })),
  regression: [],
  invariants: [],
};
