import { api } from '../../../api/client.ts';
import { instantOf } from '../../../api/user-time.ts';
import { DialogButton } from '../../../parts/form/dialog-button.tsx';
import { route, useRecoveryT } from './parts.tsx';

export const RecordDrill = ({ site }: { site: string | undefined }) => {
  const [t, navigate] = [useRecoveryT(), route.useNavigate()];
  const choices = (['passed', 'failed'] as const).map((value) => ({ value, label: t(`state.${value}`) }));
  return (
    <DialogButton
      label={t('manual.record')}
      intro={t('manual.hint')}
      form={{
        fields: [
          { kind: 'entry', of: 'sites', name: 'site', label: t('site'), initially: site },
          { kind: 'choice', name: 'outcome', label: t('report.result'), choices },
          { kind: 'line', name: 'backup', label: t('backup') },
          { kind: 'instant', name: 'startedAt', label: t('drill.declared'), half: true },
          { kind: 'instant', name: 'endedAt', label: t('drill.ended'), half: true },
          {
            kind: 'instant',
            name: 'recoveredTo',
            label: t('drill.recoveredTo'),
            optional: ({ outcome }) => outcome === 'failed',
          },
          { kind: 'text', name: 'evidence', label: t('manual.evidence') },
        ],
        bodyOf: ({
          site: id = '',
          outcome,
          backup = '',
          evidence = '',
          startedAt,
          endedAt,
          recoveredTo,
        }) => ({
          id,
          outcome: outcome === 'passed' ? ('passed' as const) : ('failed' as const),
          backup,
          evidence,
          startedAt: instantOf(startedAt),
          endedAt: instantOf(endedAt),
          ...(recoveredTo && { recoveredTo: instantOf(recoveredTo) }),
        }),
      }}
      send={async ({ id, ...body }) => {
        const { no } = await api.post('/v1/sites/{id}/manual-drills', { params: { id }, body });
        await navigate({ search: { tab: 'drills', id: no } });
      }}
      changes={['protection']}
    />
  );
};
