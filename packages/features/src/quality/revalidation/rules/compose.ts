/** Composes a pack, and derives its conclusion. Nobody can set the conclusion. */
import type { Conclusion, Progress } from '../rules.ts';
import { usesCustomization, usesInterface, usesModule } from './impact.ts';
import { installationOf } from './installation.ts';
import {
  affectsNone,
  allTests,
  type Deviation,
  deviationOrder,
  isOpenDeviation,
  lacksResult,
  type Pack,
  type PackFacts,
} from './pack.ts';
import { testResults } from './results.ts';
import { specsFor } from './tests.ts';

type Findings = Omit<Pack, 'conclusion'>;

export type Obstacle =
  'notInstalled' | 'highFailed' | 'pending' | 'highMissing' | 'version' | 'approval' | 'nonePassed';

/** What keeps a pack from passing, the gravest first. */
export const obstaclesOf = ({ installation, requirements, approval }: Findings): Obstacle[] => {
  const { outcome, version } = installation;
  const results = new Set(requirements.filter(({ risk }) => risk === 'high').map(({ result }) => result));
  const obstacles: (Obstacle | false)[] = [
    outcome !== undefined && outcome !== 'done' && 'notInstalled',
    results.has('failed') && 'highFailed',
    outcome === undefined && 'pending',
    (results.has('incomplete') || results.has('unaffected')) && 'highMissing',
    outcome === 'done' && version?.verdict !== 'passed' && 'version',
    !approval && 'approval',
    !requirements.some(({ result }) => result === 'passed') && !affectsNone({ requirements }) && 'nonePassed',
  ];
  return obstacles.flatMap((one) => one || []);
};

const conclusionOf = (pack: Findings): Conclusion => {
  const [obstacle] = obstaclesOf(pack);
  if (obstacle) return obstacle === 'notInstalled' || obstacle === 'highFailed' ? 'failed' : 'incomplete';
  return pack.deviations.length > 0 || allTests(pack).some(lacksResult) ? 'passedWithDeviations' : 'passed';
};

/** A signer's comment may name other customers. */
const approvalOf = (approval: PackFacts['approval']): Pack['approval'] =>
  approval && {
    no: approval.no,
    preset: approval.policy.preset,
    isEmergency: (approval.breakGlass ?? approval.retrospective) !== undefined,
    signatures: approval.signatures
      .filter((one) => !one.void && one.verdict === 'approve' && one.purpose !== 'review')
      .map(({ by, onBehalfOf, role, meaning, at }) => ({ by, onBehalfOf, role, meaning, at })),
  };

const uncoveredOf = ({ plan, record, protocol, inForce, moduleName }: PackFacts): Pack['uncovered'] => {
  const specs = specsFor(plan, record.customer);
  const keys = new Set(specs.map(({ key }) => key));
  const { modules = [], customizations, interfaces } = protocol;
  return {
    modules: modules.filter((one) => !specs.some((spec) => usesModule(spec, one))).map(moduleName),
    customizations: customizations
      .filter((one) => !specs.some((spec) => usesCustomization(spec, one)))
      .map(({ name }) => ({ zh: name, en: name })),
    interfaces: interfaces
      .filter((one) => !specs.some((spec) => usesInterface(spec, one)))
      .map(({ name }) => ({ zh: name, en: name })),
    later: inForce.filter(({ key }) => !keys.has(key)).map(({ key, title, risk }) => ({ key, title, risk })),
  };
};

const numbered = ({ record }: PackFacts, deviations: readonly Deviation[]): Deviation[] => {
  const order = deviationOrder(
    record,
    deviations.toSorted((a, b) => a.run.at - b.run.at),
  );
  const byId = Map.groupBy(deviations, ({ id }) => id);
  return order
    .flatMap((id, i) => (byId.get(id) ?? []).map((one) => ({ one, number: i + 1 })))
    .map(({ one, number }, i) => (number === i + 1 ? one : { ...one, number }));
};

export const composePack = (facts: PackFacts, edition: number): Pack => {
  const { record, plan, releases, fixes, isOwnPlan } = facts;
  const { no, upgrade, customerName, siteName, timeZone, product, remark } = record;
  const { affected: _, ...protocol } = facts.protocol;
  const [installed, tested] = [installationOf(facts), testResults(facts)];
  const outcomes = Map.groupBy(record.outcomes, ({ deviation }) => deviation);
  const findings: Findings = {
    format: 1,
    no,
    edition,
    earlier: facts.earlier,
    upgrade,
    customerName,
    siteName,
    timeZone,
    product,
    remark,
    protocol,
    approval: approvalOf(facts.approval),
    waiver: approvalOf(facts.waiver),
    earlierEditions: record.editions
      .slice(0, edition - 1)
      .map(({ number, conclusion, signed, ended }) => ({ number, conclusion, signed, ended })),
    change: {
      risk: plan.risk,
      reason: isOwnPlan ? plan.reason : undefined,
      releases: releases.map(({ version, title, notes, knownIssues }) => ({
        version,
        title,
        notes,
        knownIssues,
      })),
      fixes,
    },
    installation: installed.installation,
    requirements: tested.requirements,
    deviations: numbered(facts, [...installed.deviations, ...tested.deviations]).map((one) => ({
      ...one,
      outcomes: [...one.outcomes, ...(outcomes.get(one.id) ?? [])],
    })),
    uncovered: uncoveredOf(facts),
  };
  return { ...findings, conclusion: conclusionOf(findings) };
};

export const progressOf = (pack: Pack): Progress => {
  const missing = allTests(pack).filter(lacksResult);
  const roles = pack.installation.outcome === 'done' ? missing.flatMap(({ role }) => role ?? []) : [];
  return {
    conclusion: pack.conclusion,
    missing: missing.length,
    waitingFor: [...new Set(roles)].sort(),
    openDeviations: pack.deviations.filter(isOpenDeviation).length,
  };
};
