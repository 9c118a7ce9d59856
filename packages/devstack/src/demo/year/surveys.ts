/** Acme's satisfaction surveys of one year, with one low score and its follow-up. */

import { dayMs } from '@perennial/domain/contracts/calendar/dates';
import { dayAt } from '@perennial/domain/time/china';
import { answerSurvey } from '@perennial/features/quality/survey/actions/answer';
import { openSurvey } from '@perennial/features/quality/survey/actions/open';
import { closeSurvey } from '@perennial/features/quality/survey/actions/sweep';
import { surveyMessages } from '@perennial/features/quality/survey/messages';
import { type Survey, surveyDefaults } from '@perennial/features/quality/survey/model';
import type { YearSeed } from './past.ts';
import { actingAs } from './training.ts';

const owner = 'he-jing';

const rounds: [
  day: number,
  kind: Survey['kind'],
  answers: [person: string, overall: number, comment?: string][],
][] = [
  [
    90,
    'periodic',
    [
      ['zheng-hao', 2, '夜班报障后等了很久才有人回电。'],
      ['ma-li', 4],
      ['wang-fang', 4],
      ['luo-bin', 3],
    ],
  ],
  [
    181,
    'periodic',
    [
      ['ma-li', 4],
      ['wang-fang', 5],
      ['zheng-hao', 3, '比上季度快了。'],
      ['feng-tao', 4],
    ],
  ],
  [
    273,
    'periodic',
    [
      ['ma-li', 5],
      ['wang-fang', 4],
      ['zheng-hao', 4],
      ['feng-tao', 5],
      ['luo-bin', 3],
    ],
  ],
  [
    320,
    'annual',
    [
      ['ma-li', 5, '希望明年增加一次灾备演练。'],
      ['wang-fang', 5],
      ['zheng-hao', 4],
      ['feng-tao', 4],
      ['tang-yan', 4],
    ],
  ],
];

export const seedSurveys: YearSeed = async (past) => {
  const { store, scope, on, until } = past;
  const { id: contract, customer } = past.contract;
  const settings = { ...surveyDefaults, owner };
  const change = (no: string, fields: (old: Survey) => Partial<Survey>, action: string) =>
    store.surveys.update(scope, no, (old) => ({ record: { ...old, ...fields(old) }, action }));
  const followUp = async ({ no }: Survey, person: string, at: number): Promise<void> => {
    const action = await store.improvements.create(scope, {
      contract,
      customer,
      owner,
      what: surveyMessages('zh-CN')('followUp.what', { no, position: 1 }),
      dueOn: dayAt(at + 7 * dayMs),
      state: 'done',
      openedAt: at,
      openedBy: scope.actor.id,
      closedAt: at,
      outcome: '已回访，夜间值班增加了一名工程师',
    });
    const link = ({ invitations }: Survey) => ({
      invitations: invitations.map((one) => (one.person === person ? { ...one, followUp: action.no } : one)),
    });
    await change(no, link, 'followed-up');
  };
  for (const [day, kind, answers] of rounds) {
    const survey = await on(day, async (at) => {
      const opened = await openSurvey(past, scope, { contract, customer, kind }, settings);
      await change(opened.no, () => ({ sentAt: at, remindedAt: at }), 'sent');
      for (const [person, overall, comment] of answers) {
        const scores = {
          overall,
          speed: overall,
          quality: Math.max(overall, 4),
          ...(kind === 'annual' && { value: 4 }),
        };
        await answerSurvey(past, actingAs(past, person), opened.no, { via: 'link', scores, comment });
        if (overall <= settings.lowScore) await followUp(opened, person, at);
      }
      return opened;
    });
    if (survey) await on(day + settings.openDays, () => closeSurvey(past, scope, survey.no));
  }
  const plan = {
    id: contract,
    customer,
    every: 'quarter',
    annual: true,
    since: until,
    openedAt: until,
  } as const;
  await store.surveyPlans.create(scope, { ...plan, ...settings }, 'created');
};
