/** What the reader of a terminal sees. */
import type { StackDetails } from './given.ts';
import type { PublicUrls } from './given-settings.ts';
import { defaultDataDir, installed } from './here.ts';
import { type Ready, readyFile } from './ready.ts';
import { redact } from './redact.ts';

export const say = (line: string): void => {
  process.stdout.write(`${line}\n`);
};

/** One message, the last lines of a log when there are any, and the remedy. */
export const failWith = (what: string, remedy: string, detail = ''): void => {
  const lines = detail.trim() === '' ? [] : redact(detail).trim().split('\n');
  process.stderr.write(
    [`\nPerennial: ${what}`, ...lines.map((l) => `  | ${l}`), `remedy: ${remedy}`, ''].join('\n'),
  );
  process.exitCode = 1;
};

const rows = (r: Ready & StackDetails, dir: string): [string, string][] => {
  const url = (name: keyof PublicUrls, path = ''): string => {
    const given = r.public?.[name];
    if (given === undefined || given === r[name]) return r[name] ? r[name] + path : '-';
    return r[name] ? `${given}${path}  (locally ${r[name]})` : given + path;
  };
  return [
    ['控制台 Console', url('console')],
    ['接口文档 API docs', url('intake', '/docs')],
    ['通知 Notification', url('notification')],
    ['报表 Reporting', url('reporting')],
    ['Temporal UI', url('temporalUi')],
    ['邮件 Mail', r.mailUi ? `${url('mailUi')}  (${r.mail}; set SMTP_URL to send real mail)` : r.smtp],
    ['Temporal', `${r.temporal}  namespace ${r.namespace}`],
    ['数据库 Store', r.mongodb],
    ['数据目录 Data', dir],
  ];
};

/** Chinese characters take two columns. */
const width = (text: string) => [...text].reduce((n, c) => n + ((c.codePointAt(0) ?? 0) > 0x2e80 ? 2 : 1), 0);

const table = (lines: [string, string][]): string => {
  const wide = Math.max(...lines.map(([label]) => width(label)));
  return lines
    .map(([label, value]) => `  ${label}${' '.repeat(wide - width(label))}   ${redact(value)}`)
    .join('\n');
};

/** Only the vendor's staff can read there. */
const inTemporalUi = (r: Ready): string =>
  r.temporalUi === ''
    ? ''
    : `  查看工作流数据 Read payloads in Temporal UI: sign in at ${r.intake}/sign-in as agent, lead, engineer or project manager, in the same browser
`;

/** Passwords are in the file alone: the terminal's lines are kept and shown around. */
const demoLogins = '\n  演示账号 Demo logins: `people` and `keys` of ready.json in the data folder\n';

const firstSteps = (data: string): string => `
  创建服务商和首位管理员 Create your vendor and its first administrator, once:
    perennial init${data} --vendor ID --name NAME --admin-name NAME --admin-email EMAIL
`;

/** Addresses and next steps. Shows no secret of the user's settings. */
export const summary = (ready: Ready & StackDetails, dir: string): string => {
  const data = dir === defaultDataDir(process.cwd()) ? '' : ` --data ${dir}`;
  const stop = `Ctrl-C, or ${installed || data ? `perennial down${data}` : 'npm stop'}`;
  if (ready.demoLink) {
    const others = table([
      ['接口文档 API docs', `${ready.intake}/docs`],
      ['Temporal UI', ready.public?.temporalUi ?? (ready.temporalUi || '-')],
      ['邮件 Mail', ready.mailUi || ready.smtp],
      ['其他 More', readyFile(dir)],
      ['停止 Stop', stop],
    ]);
    return `${others}\n\n  打开演示 Open the demo:\n  ${ready.demoLink}\n`;
  }
  return [
    `${table(rows(ready, dir))}\n`,
    ready.keys ? demoLogins : ready.hasVendor ? '' : firstSteps(data),
    inTemporalUi({ ...ready, ...ready.public }),
    `  停止 Stop:  ${stop}\n`,
  ].join('');
};
