/** Whether a plan can be rehearsed on a scratch copy, or do without a rehearsal. */

import { msg } from '@perennial/messages/message';
import type { Release } from '../../release/rules.ts';
import { hasInstructions } from '../manual/scripted.ts';
import { isScriptless } from '../manual/scriptless.ts';
import { scriptsIn } from '../plan/scripts.ts';
import { recipeSteps } from '../plan/steps.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import { rehearsalGateOf } from '../rehearsal/rules.ts';
import type { KnownSite, PlanFinding, UpgradeFacts } from './facts.ts';
import { error, warning } from './find.ts';

/** What a copy shares with the live site: services, containers, processes by name, fixed paths and fixed addresses. */
const shared = [
  /(?<![\w.$-])(systemctl|service|rc-service|supervisorctl|pm2|docker|docker-compose|podman|kubectl|helm|ssh|sudo|su|runuser|pkill|pgrep|pidof|killall|nginx|apache2?ctl|crontab|apt|apt-get|dpkg|dnf|yum|rpm)(?=\s)/,
  /(?<![\w.})/-]|[\w})]")\/(srv|opt|var|etc|run|home|root|data|mnt|app|www|u0\d|usr\/local(?!\/s?bin))\b[\w./-]*/,
  /\b(localhost|\d+(\.\d+){3}):\d+/,
];

/** A script that reads `PERENNIAL_SCRATCH` tells the copy from the live site itself. */
const sharedIn = (script: string): string | undefined => {
  const code = script.replaceAll(/^\s*#.*/gm, '');
  return code.includes('PERENNIAL_SCRATCH')
    ? undefined
    : shared.map((pattern) => pattern.exec(code)?.[0]).find(Boolean);
};

const isolationFindings = (
  { recipe, data, checks = [], regression = [], invariants, requirements = [] }: ValidPlanFields,
  site: KnownSite,
): PlanFinding[] => {
  if (!recipe || hasInstructions({ recipe })) return [];
  if (!recipe.scratch)
    return [error('/rehearsal/scratch', 'scratch', msg('scratch.noSteps'), msg('scratch.describeCopy'))];
  // A step with the id of one of these would run at the live site.
  const reserved = recipe.scratch.map(({ id }) => id);
  const uses = [
    { path: '/rehearsal/site', name: site.isCompose && 'Docker Compose' },
    {
      path: '/recipe',
      name: recipeSteps({ ...recipe, scratch: [] }).find(({ id }) => reserved.includes(id))?.id,
    },
    ...(data?.folders ?? []).map((folder, i) => ({
      path: `/data/folders/${i}`,
      name: folder.startsWith('/') && folder,
    })),
    ...scriptsIn({
      recipe: { ...recipe, scratch: [] },
      checks,
      regression,
      invariants,
      requirements: Object.fromEntries(requirements.map(({ key, tests }) => [key, tests])),
    }).map(({ path, text }) => ({ path, name: sharedIn(text) })),
  ];
  const names = [...checks, ...regression]
    .filter(({ probe }) => probe.kind === 'prometheus' || probe.kind === 'webhook')
    .map(({ id }) => id);
  return [
    ...uses.flatMap(({ path, name }) =>
      name ? error(path, 'isolation', msg('scratch.shared', { name }), msg('scratch.isolate')) : [],
    ),
    ...(names.length > 0
      ? [
          warning(
            '/rehearsal',
            'scratch',
            msg('scratch.outsideChecks', { names }),
            msg('scratch.outsideRemedy'),
          ),
        ]
      : []),
  ];
};

const waiverFindings = (
  plan: ValidPlanFields,
  release: Release | undefined,
  sites: readonly KnownSite[],
): PlanFinding[] => {
  const findings = [
    warning(
      '/rehearsal',
      'waiver',
      msg('scratch.waived'),
      msg(hasInstructions(plan) ? 'remedy.stagingSite' : 'scratch.describeCopy'),
    ),
  ];
  if (new Set(sites.map(({ customer }) => customer)).size > 1)
    findings.push(
      error('/rehearsal', 'customers', msg('scratch.severalCustomers'), msg('scratch.planPerCustomer')),
    );
  const isCompared = !isScriptless(plan) || sites.some(({ addresses }) => addresses.includes('connection'));
  if (plan.version === 2 && isCompared && release && !release.mayChange && !plan.mayChange)
    findings.push(error('/rehearsal', 'mayChange', msg('scratch.noDraft'), msg('scratch.declareChanges')));
  return findings;
};

export const scratchFindings = (
  plan: ValidPlanFields,
  facts: UpgradeFacts,
  release: Release | undefined,
  chosen: readonly KnownSite[],
): PlanFinding[] => {
  const gate = plan.rehearsal && rehearsalGateOf(plan.rehearsal);
  const site = facts.sites.find(({ id }) => id === plan.rehearsal?.site);
  if (!gate || !site) return [];
  const { customer } = site;
  const hasOwner = facts.holders.some((one) => one.role === 'customer-owner' && one.customer === customer);
  const command = '`perennial user grant PERSON --role customer-owner`';
  return [
    ...(gate === 'scratch'
      ? isolationFindings(plan, site)
      : waiverFindings(plan, release, [site, ...chosen])),
    ...(hasOwner
      ? []
      : [
          error(
            '/rehearsal',
            'role',
            msg('scratch.noOwner', { customer }),
            msg('remedy.grantSigner', { command }),
          ),
        ]),
  ];
};
