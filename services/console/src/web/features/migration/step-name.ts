import { useT } from '../../i18n/hooks.ts';

/** A step without a label, such as one of a newer worker, has no name to show. */
export const useStepName = (): ((step: string) => string | undefined) => {
  const t = useT();
  return (step) => {
    const code = `migrationStep.${step}` as 'migrationStep.smoke';
    return t(code).includes('migrationStep.') ? undefined : t(code);
  };
};
