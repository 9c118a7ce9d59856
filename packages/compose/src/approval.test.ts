import { type ApprovalEventKind, approvalEventKinds } from '@perennial/domain/platform/approval/rules';
import { anApproval, aSummary } from '@perennial/testkit/flow/an-approval';
import { expect, test } from 'vitest';
import { approvalText } from './approval.ts';

const start = Date.parse('2026-03-02T09:00:00+08:00');
const record = anApproval({
  openedAt: start,
  title: 'cut over\nto 9.0',
  breakGlass: {
    signature: 's',
    by: { id: 'lei', name: 'Lei' },
    reason: 'production stands still',
    at: start,
    reviewDueAt: start + 86_400_000,
  },
});
const event = (kind: ApprovalEventKind, over: object = {}) => ({
  seq: 2,
  kind,
  at: start,
  actor: { id: 'author', kind: 'person' as const },
  data: {},
  ...over,
});

const url = 'https://desk.example/approvals/M-1.cutover.1';
const reader = (locale, over = {}) => ({ locale, url, isSigner: true, isGroup: false, ...over });
const summarized = anApproval({ summary: aSummary() });

test('a request has the summary, who is missing, and the link last', () => {
  expect(approvalText(event('requested'), summarized, reader('zh-CN'))).toEqual({
    subject: '请签署：一厂割接',
    text: `请您审阅并签署以下事项。
待签署：质量负责人(QA)、组长、客户负责人。

同意改用新系统。

内容：
- 物料
- 库存
费用：另收 ¥800.00。
如果不同意：继续使用旧系统。

回复本消息不构成签署。请打开以下链接签署或驳回：
${url}
`,
  });
});

test('without a summary it has the statement, with reason and due instant', () => {
  const { subject, text } = approvalText(
    event('glass-broken', { reason: '产线停摆' }),
    record,
    reader('zh-CN'),
  );
  expect(subject).toBe('请复核：cut over to 9.0');
  expect(text).toContain(
    '紧急批准：Author 已单独批准，须于 2026-03-03 09:00:00 (UTC+08:00) 前复核。\n原因：产线停摆',
  );
  expect(text).toContain('同意切换。');
});

test.each([
  ['Ticket T-1089 was cancelled.', '工单 T-1089 已取消。'],
  ['Ticket T-1099 was merged into T-1101.', '工单 T-1099 已合并到 T-1101。'],
  ['The migration was aborted: 客户要求', '迁移已中止：客户要求'],
  ['no longer wanted', 'no longer wanted'],
])('a withdrawal for the reason "%s" is explained in the reader’s language', (reason, shown) => {
  const { text } = approvalText(event('expired', { reason }), record, reader('zh-CN', { isSigner: false }));
  expect(text).toContain(`原因：${shown}\n`);
});

test('a withdrawn offer is named by its time, so that it is not taken for its replacement', () => {
  const offer = {
    ...summarized,
    openedAt: start,
    state: 'expired',
    subject: { type: 'renewal', id: 'RN-1' },
    policy: { ...summarized.policy, confirmable: true },
  };
  const owner = reader('zh-CN', { isSigner: false });
  const { subject, text } = approvalText(event('expired', { reason: 'replaced' }), offer, owner);
  expect(subject).toBe('已撤回：一厂割接');
  expect(text).toMatch(/^.*09:00.* 发出的以下确认请求已失效/);
  expect(approvalText(event('expired'), offer, owner).subject).toBe('已撤销或过期：一厂割接');
});

test.each([{}, { reason: 'replaced' }])('an ended request is named but not repeated: %o', (more) => {
  const ended = { ...summarized, state: 'expired' };
  const { text } = approvalText(event('expired', more), ended, reader('zh-CN', { isSigner: false }));
  expect(text).toMatch(/^以下申请已撤销或过期/);
  expect(text).toContain(`\n\n一厂割接\n\n查看详情：\n${url}`);
  expect(text).not.toContain('同意切换');
});

test('a group chat gets only the link', () => {
  expect(approvalText(event('requested'), summarized, reader('en', { isGroup: true }))).toEqual({
    subject: 'An approval has been updated',
    text: `Details:\n${url}\n`,
  });
});

test('a missed deadline names no rejecter, and asks for no signature', () => {
  const late = event('rejected', {
    actor: { id: 'system', kind: 'system' },
    reason: 'not signed before the deadline',
  });
  const { text } = approvalText(
    late,
    { ...summarized, state: 'rejected' },
    reader('zh-CN', { isSigner: false }),
  );
  expect(text).toMatch(/^以下事项逾期未签署，视为驳回。/);
  expect(text).not.toMatch(/deadline|签署或驳回/);
});

/** What nobody is written to about. */
const silent = ['signed', 'signature-refused', 'command-refused', 'execution-begun', 'reviewed'];

test.each(approvalEventKinds.filter((kind) => kind !== 'expired' && !silent.includes(kind)))(
  '%s has words in both languages',
  (kind) => {
    for (const locale of ['en', 'zh-CN'] as const)
      expect(approvalText(event(kind), record, reader(locale)).text).toContain(record.statement[locale]);
  },
);
