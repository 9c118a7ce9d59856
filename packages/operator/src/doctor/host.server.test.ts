import { expect, test } from 'vitest';
import { unknown } from './finding.ts';
import { checkKernel, checkOpenFiles, checkPdf, orOwnKernel } from './host.ts';

const server = { version: '8.3.7', kernel: '6.12.0', maxOpenFiles: 64_000 };

test('a low file limit fails on either side, and an unreadable one does not pass', () => {
  expect(checkOpenFiles(server, 64_000).status).toBe('ok');
  expect(checkOpenFiles({ ...server, maxOpenFiles: 1_024 }, 64_000).status).toBe('failed');
  expect(checkOpenFiles(server, 1_024).status).toBe('failed');
  expect(checkOpenFiles(undefined, 64_000).status).toBe('warning');
});

test('an incompatible kernel is reported for MongoDB 8, also when the server is down', () => {
  const kernel = '7.0.0-14-generic';
  expect(checkKernel(server).status).toBe('ok');
  expect(checkKernel({ ...server, kernel }).status).toBe('warning');
  expect(checkKernel({ version: '7.0.41', kernel }).status).toBe('ok');
  expect(checkKernel(undefined).status).toBe('warning');
  expect(orOwnKernel(unknown('down', 'start it'), kernel).detail).toContain(kernel);
});

test('a PDF is printed, and a browser that does not start names CHROMIUM_PATH', async () => {
  expect(await checkPdf(undefined)).toMatchObject({ status: 'ok' });
  expect(await checkPdf('/bin/false')).toMatchObject({
    status: 'failed',
    remedy: expect.stringContaining('CHROMIUM_PATH'),
  });
});
