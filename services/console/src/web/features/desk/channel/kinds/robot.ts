import { levels } from '@perennial/domain/desk/ticket/rules';
import type { RobotKind } from '@perennial/domain/platform/notice/channel';
import { providersMessages } from '@perennial/messages/platform/providers';
import { useMessages } from '../../../../i18n/hooks.ts';
import { languages } from '../../../../parts/form/choices.ts';
import type { Field } from '../../../../parts/form/fields.ts';
import type { KindView } from '../kind.ts';
import { advanced } from './provider.ts';

const [half, optional] = [true, true] as const;

export const useRobotKinds = (): Record<RobotKind, KindView> => {
  const s = useMessages(providersMessages);
  const key: Field = { kind: 'secret', name: 'credentials.key', label: s('robot.key') };
  const secret: Field = {
    kind: 'secret',
    name: 'credentials.secret',
    label: s('robot.secret'),
    hint: s('robot.secretHint'),
    optional,
  };
  const settings: Field[] = [
    {
      kind: 'choice',
      name: 'settings.level',
      label: s('robot.level'),
      choices: levels.map((value, i) => ({ value, label: i === 0 ? value : `P1–${value}` })),
      initially: 'P1',
    },
    { kind: 'entry', of: 'groups', name: 'settings.group', label: s('robot.group'), optional, half },
    {
      kind: 'pick',
      name: 'settings.locale',
      label: s('robot.locale'),
      choices: languages,
      initially: 'zh-CN',
      half,
    },
    ...advanced(s),
  ];
  const signed = { about: s('robot.signedAbout'), fields: () => [key, secret, ...settings] };
  return {
    'wecom-robot': { label: s('robot.kind'), about: s('robot.about'), fields: () => [key, ...settings] },
    'dingtalk-robot': { label: s('robot.dingtalk'), ...signed },
    'feishu-robot': { label: s('robot.feishu'), ...signed },
  };
};
