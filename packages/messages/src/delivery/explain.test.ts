import { expect, test } from 'vitest';
import { localizeFindings } from '../findings.ts';
import { english } from '../message.ts';
import { storedIn } from '../stored/read.ts';
import { explain, explainRejection } from './explain.ts';
import { deliveryMessages } from './pages.ts';

const [en, zh] = [deliveryMessages('en'), deliveryMessages('zh-CN')];
const [value, before] = ['3b6c'.repeat(8), `12 340.5 ${'f84a'.repeat(8)}`];
const changed = `stock: ${english('health.changed', { value, before })}`;

test('two checksums become a sentence with the check’s title, in both languages and for old records', () => {
  const sentence = 'Stock of every lot: The data differs from before the upgrade (its checksum changed).';
  const titles = new Map([['stock', 'Stock of every lot']]);
  expect(explain(en, changed, titles)).toBe(sentence);
  expect(explain(en, `stock: "${value}", before the upgrade "${before}"`, titles)).toBe(sentence);
  expect(explain(zh, storedIn('zh-CN', changed), new Map([['stock', '库存']]))).toBe(
    '库存：数据与升级前不一致（校验值已改变）。',
  );
  expect(explain(zh, storedIn('zh-CN', english('health.unchanged', { value })))).toBe(
    '数据与升级前一致（校验值相同）。',
  );
});

test('values that a person can read are kept', () => {
  const text = english('health.changed', { value: '1200', before: '1201' });
  expect(explain(en, text)).toBe(text);
});

test('a row that the target refused is explained without its rule id', () => {
  const rule = 'target.23503';
  const ofServer =
    'orders: insert or update on table "orders" violates foreign key constraint "fk": Key (customer_id)=(17) is not present in table "customers".';
  const ofLoad = `orders: ${english('row.orphan', { columns: 'customer_id', value: '17', parent: '"public_rehearsal_1"."customers"' })}`;
  for (const message of [ofServer, ofLoad])
    expect(explainRejection(en, { rule, message })).toBe(
      'Foreign key violation (23503): customer_id = 17 does not exist in customers.',
    );
  const { reasons } = localizeFindings(
    { reasons: [ofServer, ofLoad].map((message) => ({ rule, message })) },
    'zh-CN',
  );
  expect(reasons[1]?.message).toContain('中不存在');
  for (const reason of reasons)
    expect(explainRejection(zh, reason)).toBe(
      '违反外键约束（23503）：customers 中不存在 customer_id = 17 的记录。',
    );
  expect(explainRejection(en, { rule: 'target.2200H', message: 'item: 序列溢出' })).toBe(
    'Rejected by the target database (2200H): item: 序列溢出',
  );
  expect(explain(en, '3 by target.23505; see target.schema')).toBe(
    '3 by Duplicate key (23505); see target.schema',
  );
});
