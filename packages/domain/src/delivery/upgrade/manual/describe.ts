import { manualStepMessages } from '@perennial/messages/delivery/manual-step';
import { inLocale, type Locale } from '@perennial/messages/translate';
import type { UpgradePlan } from '../plan/rules.ts';
import { recipeSteps } from '../plan/steps.ts';
import { prerequisitesCheck } from '../site/rules.ts';
import { isInstruction, isManual, type TaskTerms } from './rules.ts';

export type TaskText = { title: string; instruction?: string | undefined; query?: string | undefined };

/** What the plan says about a task, in the reader's language. */
export const describeTask = (
  { recipe, checks, regression, invariants }: UpgradePlan,
  { kind, id }: Pick<TaskTerms, 'kind' | 'id'>,
  locale: Locale,
): TaskText => {
  const t = manualStepMessages(locale);
  const language = locale === 'en' ? 'en' : 'zh';
  const named = recipeSteps(recipe).find((one) => one.id === id);
  const steps = {
    run: named,
    undo: named,
    copy: recipe.backup,
    version: recipe.version,
    check: id === prerequisitesCheck ? recipe.prerequisites : undefined,
    baseline: undefined,
    compare: undefined,
  };
  const step = steps[kind];
  if (step) {
    const work = kind === 'undo' ? step.undo : step.run;
    const reverses = (['stop', 'drain', 'snapshot'] as const).find(
      (name) => kind === 'undo' && recipe[name] === step,
    );
    return {
      title: reverses ? t(`undo.${reverses}`) : t('title', { kind, name: step.title?.[language] ?? id }),
      instruction: isInstruction(work) ? work.instruction[language] : undefined,
    };
  }
  const { title, probe } =
    [...checks, ...regression, ...invariants].filter(isManual).find((one) => one.id === id) ?? {};
  return {
    title: t('title', { kind, name: title?.[language] ?? id }),
    instruction: probe?.instruction?.[language],
    query: probe && 'query' in probe ? probe.query : undefined,
  };
};

/** The titles that the plan gives to its steps and checks, by their ids. */
export const stepTitles = (
  { recipe, checks = [], regression = [], invariants = [] }: UpgradePlan,
  locale: Locale,
): Map<string, string> =>
  new Map(
    [...Object.values(recipe).flat(), ...checks, ...regression, ...invariants].flatMap(({ id, title }) =>
      title ? [[id, inLocale(title, locale)]] : [],
    ),
  );
