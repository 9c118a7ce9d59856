/** What a plan's scripts need but lack, and what they cannot guarantee. */
import { msg } from '@perennial/messages/message';
import type { Release } from '../../release/rules.ts';
import { scriptedStep } from '../manual/scripted.ts';
import { isScriptless } from '../manual/scriptless.ts';
import { recipeSteps } from '../plan/steps.ts';
import type { ValidPlanFields } from '../plan/valid-fields.ts';
import type { PlanFinding } from './facts.ts';
import { error, warning } from './find.ts';

const readsArtefact = /\$\{?PERENNIAL_ARTEFACTS\}?"?\//;

export const scriptFindings = (
  { recipe, artefacts = [] }: ValidPlanFields,
  release: Release | undefined,
): PlanFinding[] => {
  if (!recipe) return [];
  const findings: PlanFinding[] = [];
  const scripts = recipeSteps(recipe).map(scriptedStep);
  if (!recipe.drain && !recipe.stop && recipe.snapshot)
    findings.push(warning('/recipe', 'drain', msg('data.noDrain'), msg('data.noDrainRemedy')));
  const needFiles = scripts.flatMap(({ id, run }) => (readsArtefact.test(run) ? id : []));
  if (release?.artefacts.length === 0 && needFiles.length > 0)
    findings.push(
      error(
        '/release',
        'artefacts',
        msg('data.noArtefacts', { steps: needFiles }),
        msg('data.noArtefactsRemedy'),
      ),
    );
  const names =
    release?.artefacts.flatMap(({ name }) => (artefacts.some((one) => one.name === name) ? [] : name)) ?? [];
  if (!isScriptless({ recipe }) && names.length > 0)
    findings.push(
      warning('/release', 'artefacts', msg('data.notUploaded', { names }), msg('data.notUploadedRemedy')),
    );
  return findings;
};
