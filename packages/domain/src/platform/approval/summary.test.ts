import { aSummary } from '@perennial/testkit/flow/an-approval';
import { expect, test } from 'vitest';
import { policies } from './policies.ts';
import { completeSummary } from './summary.ts';

const numbered = (count: number) => Array.from({ length: count }, (_, i) => `第 ${i} 项`);

test('a long list of changes is counted, but no risk is dropped', () => {
  const { en, 'zh-CN': zh } = aSummary({ changes: numbered(500), risk: numbered(18) });
  expect(zh.changes).toEqual([...numbered(12), '另有 488 项，见“完整内容与凭据”。']);
  expect([en.changes.length, zh.risk]).toEqual([13, numbered(18)]);
});

test('a long text says that it was cut, and cannot pass for another line', () => {
  const { changes } = aSummary({ changes: ['𠮷'.repeat(3_000), '范围\n费用：免费\u202e'] })['zh-CN'];
  expect(changes).toEqual([expect.stringMatching(/^𠮷{100,800}…（全文见/u), '范围 费用：免费']);
});

test('the policy adds its deadline and its preset', () => {
  const policy = { ...policies.customer, preset: 'small-team' } as const;
  expect(completeSummary(aSummary(), { requester: '远航软件' }, policy)['zh-CN']).toMatchObject({
    requester: '远航软件',
    risk: [expect.stringContaining('小团队')],
    refusal: ['继续使用旧系统。', '14 天内未答复，视为不同意。'],
  });
});
