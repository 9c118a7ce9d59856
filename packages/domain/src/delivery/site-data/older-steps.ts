/** Plans that were signed with 0.3.0 or earlier keep its MySQL scripts, which do not set their sessions. */
import type { Recipe } from '../upgrade/plan/rules.ts';
import { isBuiltInSave } from '../upgrade/site/terms/rules.ts';
import { preamble, readUrl } from './scripts/common.ts';
import { mysql } from './scripts/mysql.ts';
import { unsetSession } from './scripts/mysql-session.ts';

export const hasOlderMysqlSteps = ({ backup, snapshot = backup }: Recipe): boolean =>
  [backup, snapshot].some(
    ({ run }) => isBuiltInSave(run) && run.includes('\nengine=mysql\n') && !run.includes('--init-command'),
  );

/** A bash script that prints `exact` if the site's server leaves those sessions as they are, and otherwise `lossy`. */
export const testOlderSessions = [
  preamble,
  readUrl,
  mysql.connect,
  unsetSession,
  'db_connect',
  'if keeps utf8mb4 && keeps binary; then echo exact; else echo lossy; fi',
].join('\n');
