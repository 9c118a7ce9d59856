import { expect, test } from 'vitest';
import { splitNames } from './names.ts';

test('typed names are split as people separate them', () => {
  expect(splitNames('张三、李四 王 芳，Li Wei;\n\n张三')).toEqual([
    '张三',
    '李四',
    '王 芳',
    'Li Wei',
    '张三',
  ]);
});
