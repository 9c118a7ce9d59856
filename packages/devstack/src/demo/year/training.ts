/** Acme's controlled documents, courses and sessions of one year. A few readings and one course are left due. */

import { registers } from '@perennial/domain/customers/register/schema';
import type { Audience } from '@perennial/domain/delivery/distribution/rules';
import type { Scope } from '@perennial/domain/scope/rules';
import { confirmReading } from '@perennial/features/quality/document/actions/confirm';
import { countRevision } from '@perennial/features/quality/document/actions/count';
import {
  createDocument,
  editedDocument,
  storeDraft,
} from '@perennial/features/quality/document/actions/draft';
import { approvalDraft } from '@perennial/features/quality/document/actions/follow';
import type { NewDocument } from '@perennial/features/quality/document/model';
import { type ControlledDocument, latestOf } from '@perennial/features/quality/document/rules';
import { asOf, review, submit, withSubmission } from '@perennial/features/quality/document/rules/steps';
import { syncAssignments } from '@perennial/features/quality/training/actions/assign';
import { createCourse } from '@perennial/features/quality/training/actions/course';
import { recordResults } from '@perennial/features/quality/training/actions/results';
import { planSession } from '@perennial/features/quality/training/actions/schedule';
import type { Past, YearSeed } from './past.ts';
import { accountPolicy, interfaceProcedure, stockManual } from './training-texts.ts';

const trainees = [
  ['zheng-hao', '郑浩', 'business-user'],
  ['tang-yan', '唐燕', 'business-user'],
  ['feng-tao', '冯涛', 'administrator'],
  ['luo-bin', '罗斌', 'engineer'],
] as const;

const acme = (roles: string[] = [], people: string[] = []): Audience => ({
  staff: false,
  customers: ['acme'],
  roles,
  people,
});
const warehouse = acme(['business-user'], ['wang-fang']);

export const actingAs = ({ scope }: Past, id: string): Scope => ({
  ...scope,
  actor: { id, kind: 'person', role: 'engineer' },
});

const save = async (
  { store, scope }: Past,
  record: ControlledDocument,
  action: string,
): Promise<ControlledDocument> =>
  (await store.documents.update(scope, record.no, () => ({ record, action }))) ?? record;

const issue = async (past: Past, draft: ControlledDocument): Promise<ControlledDocument> => {
  const stamp = { by: 'wu-tao', at: past.now() };
  let document = submit(
    draft,
    await storeDraft(past, past.scope, draft),
    { reviewer: 'lead', approver: 'qa' },
    stamp,
  );
  for (const stage of ['review', 'approval']) {
    const { submission } = latestOf(document);
    const approval = submission && (await past.sign(approvalDraft(document, submission, '吴涛', stamp.at)));
    for (const { by, at } of approval?.signatures ?? [])
      document = withSubmission(document, {
        [stage]: { by: by.id, name: by.name, at, approval: approval?.no },
      });
  }
  const effective = await save(past, asOf(document, stamp.at), 'effective');
  await syncAssignments(past, past.scope, effective.no);
  await countRevision(past, past.scope, effective);
  return { ...effective, counted: latestOf(effective).number };
};

export const seedTraining: YearSeed = async (past) => {
  const { store, scope, on, contract } = past;
  const author = actingAs(past, 'wu-tao');
  const add = async (given: NewDocument) =>
    issue(
      past,
      await createDocument(past, author, { summary: '首次发布', ...given }, `${contract.id}/${given.type}`),
    );
  const read = (day: number, document: ControlledDocument, ...people: string[]) =>
    on(day, () =>
      Promise.all(
        people.map((id) => confirmReading(past, actingAs(past, id), document, latestOf(document).number)),
      ),
    );
  const hold = (day: number, course: string, scores: Record<string, number | null>) =>
    on(day, async (startsAt) => {
      const given = {
        course,
        customer: 'acme',
        startsAt,
        location: '上海工厂培训室',
        attendees: Object.keys(scores),
      };
      const session = await planSession(past, author, given, `${contract.id}/${day}`);
      await recordResults(
        past,
        author,
        session,
        Object.entries(scores).map(([person, score]) => ({ person, score })),
      );
      return session.no;
    });

  const first = await on(10, async () => {
    const people = trainees.map(([id, name, role]) =>
      registers.people.parse({
        id,
        name,
        roles: [role],
        customer: 'acme',
        contacts: { email: `${id}@acme.example` },
      }),
    );
    await store.registers.put(scope, 'people', people, 'people of the demo');
    const manual = await add({
      title: '仓库作业操作手册',
      type: 'manual',
      text: stockManual('每季度'),
      audience: warehouse,
    });
    const policy = await add({
      title: 'ERP 账号与权限管理制度',
      type: 'security-policy',
      text: accountPolicy,
      audience: acme(),
    });
    const procedure = await add({
      title: '接口日常检查规程',
      type: 'procedure',
      text: interfaceProcedure,
      audience: acme(['engineer', 'administrator']),
    });
    for (const [id, title, audience, { no }] of [
      ['warehouse', '仓库作业', warehouse, manual],
      ['administration', '系统管理', acme(['administrator']), policy],
      ['interfaces', '接口运维', acme(['engineer']), procedure],
    ] as const) {
      await createCourse(past, author, { id, title, audience, documents: [no] });
      await syncAssignments(past, scope, id);
    }
    return { manual, policy, procedure };
  });
  if (!first) return;
  const { manual, policy, procedure } = first;
  await read(13, manual, 'wang-fang', 'zheng-hao', 'tang-yan');
  await read(15, policy, 'wang-fang', 'ma-li', ...trainees.map(([id]) => id));
  await read(16, procedure, 'feng-tao', 'luo-bin');
  const session = await hold(21, 'warehouse', { 'wang-fang': 92, 'zheng-hao': 85, 'tang-yan': 88 });
  await hold(35, 'administration', { 'feng-tao': 95 });
  await hold(36, 'interfaces', { 'luo-bin': 90 });
  await on(80, (at) => {
    const effect = {
      by: 'ma-li',
      at,
      method: 'error-rate',
      result: 'effective',
      note: '两个月内没有批号录入差错',
    } as const;
    return store.identity.training.amend(
      actingAs(past, 'ma-li'),
      `${session}.wang-fang`,
      'training.evaluated',
      () => ({ effect }),
    );
  });
  await on(200, (at) =>
    save(past, review(policy, [], { by: 'sun-qian', at, note: '内容仍然适用' }), 'confirmed'),
  );
  const revised = await on(300, async () =>
    issue(
      past,
      await editedDocument(past, author, manual, {
        text: stockManual('每月'),
        summary: '植入类库区改为每月盘点',
      }),
    ),
  );
  if (!revised) return;
  await read(303, revised, 'zheng-hao', 'tang-yan');
  await hold(310, 'warehouse', { 'wang-fang': 94, 'zheng-hao': 86, 'tang-yan': 72 });
};
