import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { changedSettings, noteSettings } from './started-with.ts';

test('names the settings that the stack lacks or has otherwise, and keeps no password', () => {
  const dir = mkdtempSync(join(tmpdir(), 'perennial-settings-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const started = { SMTP_URL: 'smtps://desk:hunter2@mail.example', HOST: '::' };
  noteSettings(dir, started);
  const changed = (env) => changedSettings(dir, env, ['SMTP_URL', 'MAIL_FROM', 'HOST']);
  expect([changed(started), changed({ HOST: '', EDITOR: 'vi' })]).toEqual([[], []]);
  expect(changed({ SMTP_URL: 'smtps://other.example', MAIL_FROM: 'a@b.example' })).toEqual([
    'SMTP_URL',
    'MAIL_FROM',
  ]);
  expect(readFileSync(join(dir, 'started-with.json'), 'utf8')).not.toContain('hunter2');
});
