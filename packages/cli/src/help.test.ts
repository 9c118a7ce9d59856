import type { CommandUnknownOpts } from '@commander-js/extra-typings';
import { widthOf } from '@perennial/cli-kit/output/fit';
import { expect, test } from 'vitest';
import { describe, helpTexts } from './help.ts';
import { createProgram } from './program.ts';
import { serviceCommands, serviceHelp } from './service-commands.ts';
import { terminal } from './testing/terminal.ts';

const help = helpTexts(serviceHelp);
const perennial = terminal();
const program = () => createProgram({ settings: { lang: 'en' } }, serviceCommands, serviceHelp).program;

/** Every command, visible option and argument, with its description. */
const entriesOf = (command: CommandUnknownOpts, path = 'perennial'): [string, string][] => [
  [path, command.description()],
  ...command.options
    .filter(({ hidden }) => !hidden)
    .map(({ long, description }) => [`${path} ${long}`, description]),
  ...command.registeredArguments.map((argument) => [`${path} <${argument.name()}>`, argument.description]),
  ...command.commands.flatMap((child) => entriesOf(child, `${path} ${child.name()}`)),
];

const undescribed = (command: CommandUnknownOpts): string[] =>
  entriesOf(command).flatMap(([name, text]) => (text ? [] : name));

test('every command, option and argument has a description', () => {
  expect(undescribed(program())).toEqual([]);
  const extended = program();
  extended.command('probe').option('--unheard-of');
  describe(extended, help);
  expect(undescribed(extended)).toEqual(['perennial probe', 'perennial probe --unheard-of']);
});

test('every text of the help catalogue is used', () => {
  const used = new Set(entriesOf(program()).map(([, text]) => text));
  expect(Object.entries(help).filter(([key, text]) => !key.endsWith('.after') && !used.has(text))).toEqual(
    [],
  );
});

test('help is Chinese with --lang or a Chinese locale, and fits 80 columns', async () => {
  const inChina = terminal({ settings: { lang: 'zh-CN', color: false } });
  const { code, out } = await perennial('ticket', 'respond', '--help', '--lang', 'zh-CN');
  expect(code).toBe(0);
  expect(out).toMatch(/^用法： perennial ticket respond/);
  expect(out).toMatch(/--plan <text> +初步方案（必填）/);
  expect(Math.max(...out.split('\n').map(widthOf))).toBeLessThanOrEqual(80);
  expect((await inChina('help', 'ticket')).out).toContain('创建、查看和处理工单');
});

test.each([
  ['tiket', '未知命令：tiket\n您是否想输入 ticket？'],
  ['ticket list --stat new', '未知选项：--stat\n您是否想输入 --state？'],
  ['ticket show', '缺少参数 <no>\n执行 `perennial ticket show --help` 可查看用法。'],
  ['ticket list --state', '--state <state> 缺少取值'],
  ['ticket show T-1 T-2', '多余的参数：T-2'],
  ['ticket hold T-1', '缺少 --on <whom>：等待对象\n缺少 --reason <text>：原因'],
  ['user erase li --confirm --cancel', '--confirm 不能与 --cancel 同时使用'],
  ["ticket list --limit it's", "--limit <n> 的取值“it's”无效。\n请填写整数。"],
  ['ticket list --level P9', '可选值：P1, P2, P3'],
  ['register list nothing', 'register 的取值“nothing”无效。\n可选值：customers'],
  ['--wait soon ticket list', '请填写整数秒。'],
])('the usage error of `%s` is Chinese', async (line, text) => {
  const { code, out, err } = await perennial('--lang=zh-CN', ...line.split(' '));
  expect({ code, out, err }).toEqual({ code: 2, out: '', err: expect.stringContaining(text) });
});
