import { invalidField } from '@perennial/domain/errors';
import { english, msg } from '@perennial/messages/message';
import { expect, test } from 'vitest';
import { toProblem } from './problem.ts';

test('an error translates the finding that it quotes', () => {
  const evidence = english('probe.unknownIssuer', { origin: 'https://localhost:5902' });
  const error = invalidField('/probe', 'refused', msg('monitor.refused', { id: 'login', evidence }));
  const [{ message }] = toProblem(error, 'r', 'zh-CN', 'console').errors;
  expect(message).toMatch(/试运行未通过：https:\/\/localhost:5902 的证书.*“CA 证书”/);
});
