import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { changedSettings, keepSettings, keptSettings } from './kept-settings.ts';

const started = { SMTP_URL: 'smtps://desk:hunter2@mail.example', HOST: '::' };

const aFolder = (env) => {
  const dir = mkdtempSync(join(tmpdir(), 'perennial-settings-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  keepSettings(dir, env);
  return dir;
};

test('keeps settings for the owner alone, but no master key and no other variable', () => {
  const dir = aFolder({ ...started, AUDIT_ANCHORS: 'anchors', PERENNIAL_MASTER_KEY: 'key', EDITOR: 'vi' });
  expect(keptSettings(dir, {})).toEqual({ ...started, AUDIT_ANCHORS: resolve('anchors') });
  expect(statSync(join(dir, 'settings.json')).mode & 0o777).toBe(0o600);
});

test('a value in the shell replaces the kept one, and an empty one removes it', () => {
  const dir = aFolder({ ...started, LOG_LEVEL: 'debug' });
  const shell = { SMTP_URL: 'smtps://other.example', HOST: '', MAIL_FROM: 'a@b.example' };
  expect(changedSettings(dir, { ...started, MAIL_FROM: '', EDITOR: 'vi' })).toEqual([]);
  expect(changedSettings(dir, shell)).toEqual(['SMTP_URL', 'HOST', 'MAIL_FROM']);
  keepSettings(dir, { ...shell, ...keptSettings(dir, shell) });
  expect(keptSettings(dir, {})).toEqual({ ...shell, HOST: undefined, LOG_LEVEL: 'debug' });
});
