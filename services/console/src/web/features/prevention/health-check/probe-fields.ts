import { healthCheckPages } from '@perennial/features/prevention/health-check/messages';
import { useMessages } from '../../../i18n/hooks.ts';
import { choicesOf } from '../../../parts/form/choices.ts';
import type { Field, Values } from '../../../parts/form/fields.ts';

/** The fields of a `probe` that is a query, a disk or a script. */
export const useProbeFields = (): ((hint?: string, when?: (values: Values) => boolean) => Field[]) => {
  const s = useMessages(healthCheckPages);
  const choices = choicesOf(['sql', 'promql', 'disk', 'command'], (how) => s(`probe.${how}`));
  return (hint, when = () => true) => {
    const uses =
      (...kinds: string[]) =>
      (values: Values) =>
        when(values) && kinds.includes(values['probe.how'] ?? '');
    return [
      { kind: 'pick', name: 'probe.how', label: s('probe.how'), hint, choices, optional: true, when },
      { kind: 'source', name: 'probe.query', label: s('probe.query'), when: uses('sql', 'promql') },
      { kind: 'line', name: 'probe.path', label: s('probe.path'), when: uses('disk') },
      { kind: 'source', name: 'probe.script', label: s('probe.script'), when: uses('command') },
    ];
  };
};
