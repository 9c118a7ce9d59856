import { providersMessages } from '@perennial/messages/platform/providers';
import { useMe } from '../../../../api/me.ts';
import { useMessages } from '../../../../i18n/hooks.ts';
import type { Field } from '../../../../parts/form/fields.ts';
import { CopyField } from '../copy-field.tsx';
import type { KindView } from '../kind.ts';
import { ackWait, advanced } from './provider.ts';

const [half, optional] = [true, true] as const;

export const useWecomKinds = (): Record<'wecom-app' | 'wecom-kf', KindView> => {
  const s = useMessages(providersMessages);
  const { tenant } = useMe();
  const corpId: Field = { kind: 'line', name: 'settings.corpId', label: s('wecom.corpId') };
  const secret: Field = { kind: 'secret', name: 'credentials.secret', label: s('wecom.secret') };
  const keys: Field[] = [
    { kind: 'secret', name: 'credentials.token', label: s('wecom.token'), hint: s('wecom.keysHint') },
    { kind: 'secret', name: 'credentials.encodingAesKey', label: s('wecom.aesKey') },
  ];
  const urlOf = (folder: string, id: string): string => `${location.origin}/${folder}/wecom/${tenant}/${id}`;
  const callback = (id: string) => <CopyField label={s('wecom.callbackUrl')} value={urlOf('hooks', id)} />;
  return {
    'wecom-app': {
      label: s('app.kind'),
      about: s('app.about'),
      fields: () => [
        { ...corpId, half },
        { kind: 'number', name: 'settings.agentId', label: s('app.agentId'), half },
        secret,
        ...keys,
        {
          kind: 'line',
          name: 'settings.domainFile',
          label: s('app.domainFile'),
          hint: s('app.domainFileHint'),
          placeholder: 'WW_verify_abc123.txt',
          optional,
        },
        {
          kind: 'line',
          name: 'settings.domainFileContent',
          label: s('app.domainFileContent'),
          hint: s('app.domainFileContentHint'),
          optional,
          when: (values) => Boolean(values['settings.domainFile']),
        },
        ackWait(s, '120'),
        ...advanced(s),
        { kind: 'line', name: 'settings.loginUrl', label: s('app.loginUrl'), optional },
      ],
      extra: ({ id }) => (
        <>
          {callback(id)}
          <CopyField label={s('app.homeUrl')} hint={s('app.homeUrlHint')} value={urlOf('auth', id)} />
        </>
      ),
    },
    'wecom-kf': {
      label: s('kf.kind'),
      about: s('kf.about'),
      fields: () => [
        corpId,
        { kind: 'line', name: 'settings.openKfId', label: s('kf.openKfId'), hint: s('kf.openKfIdHint') },
        { ...secret, hint: s('kf.secretHint') },
        ...keys,
        ...advanced(s),
      ],
      extra: ({ id }) => callback(id),
    },
  };
};
