/** Plan files of migrations and upgrades. They are parsed locally first, so that syntax errors need no server. */
import { randomUUID } from 'node:crypto';
import type { Command } from '@commander-js/extra-typings';
import type { MigrationFinding, UpgradeFinding } from '@perennial/client/client';
import { foldFindings } from '@perennial/domain/delivery/migration/check/fold';
import type { ParsedPlan } from '@perennial/domain/input/plan-file';
import type { Cli } from '../cli.ts';
import { usage } from '../failure.ts';
import { faultLine, faultsIn } from '../http/problem.ts';
import type { NamedFile, Reply } from '../http/send.ts';
import { locale, named, t } from '../language.ts';
import { requireReason } from '../options/reason.ts';
import { joined, labelled, lines } from '../output/format.ts';
import { decode, fileErrors, invalidFile, localFaults, readDocument, textFile } from './read.ts';

type Finding = MigrationFinding | UpgradeFinding;

/** `plan.yaml:12 /tables/0 error code: message: remedy` */
const findingLine = (name: string, finding: Finding): string =>
  faultLine(name, {
    ...finding,
    message: labelled(`${named('severity', finding.level)} ${finding.code}`, adviceOf(finding)),
  });

const folded = (findings: readonly Finding[]): Finding[] =>
  foldFindings(findings, (params) => ({
    message: t('plan.routine', params),
    remedy: t('plan.routineRemedy'),
  }));

export const adviceOf = ({ message, remedy }: Pick<Finding, 'message' | 'remedy'>): string =>
  /[.。?？]$/.test(message)
    ? joined(locale() === 'en' ? ' ' : '', message, remedy)
    : labelled(message, remedy);

/** A JSON request carries the plan as text, so that errors come back with line numbers. */
const wrapped = (file: NamedFile, more: object = {}): NamedFile =>
  textFile(file.name, JSON.stringify({ plan: decode(file.bytes), ...more }), 'application/json');

/** `more` holds other fields of the request, which a YAML request passes as headers. */
const planUpload = (file: NamedFile, more?: object): NamedFile =>
  file.type === 'application/json' ? wrapped(file, more) : file;

type PlanKind<Check> = {
  /** Loaded on use, because the schemas would slow down the start of every command. */
  loadParser: () => Promise<(text: string, format: 'yaml' | 'json') => ParsedPlan<unknown>>;
  check: (file: NamedFile) => Promise<Reply<Check>>;
  create: (file: NamedFile, idempotencyKey: string) => Promise<Reply<{ no: string; findings: Finding[] }>>;
};

export const planFiles = <Check extends { findings: Finding[] }>(cli: Cli, kind: PlanKind<Check>) => {
  /** @throws CliFailure after printing the errors, including the API's unless `offline`. */
  const read = async (name: string, offline = false): Promise<NamedFile> => {
    const file = await readDocument(cli, name);
    const parse = await kind.loadParser();
    const plan = parse(decode(file.bytes), file.type === 'application/json' ? 'json' : 'yaml');
    if (!('faults' in plan)) return file;
    const all = offline ? [] : await kind.check(planUpload(file)).then(() => [], faultsIn);
    throw invalidFile(cli, name, all.length > 0 ? all : await localFaults(cli, plan.faults));
  };

  /** Has the API check a plan, and prints the result. `render` gets the findings as lines. */
  const check = async (name: string, render: (result: Check, findings: string) => string): Promise<void> => {
    const reply = await kind.check(planUpload(await read(name)));
    const { findings } = reply.body;
    await cli.print(reply, (result) =>
      render(result, lines(...folded(findings).map((one) => findingLine(name, one)))),
    );
    const errors = findings.filter(({ level }) => level === 'error').length;
    if (errors > 0) throw fileErrors(name, errors);
  };

  const addValidate = (parent: Command, summary: (result: Check) => string = () => ''): void => {
    parent
      .command('validate')
      .argument('<file>')
      .option('--offline')
      .action(async (name, { offline }) => {
        if (!offline)
          return check(name, (result, findings) => lines(findings || t('plan.valid'), summary(result)));
        await read(name, true);
        cli.printResult({ file: name, valid: true }, () => labelled(name, t('plan.valid')));
      });
  };

  /**
   * The run that `start` refers to: an existing one if `plan` matches `number`, else a new one, linked to the records in
   * `links`. Starting it under the returned key makes the whole command safe to retry.
   */
  const runOf = async (
    plan: string,
    number: RegExp,
    links: object,
  ): Promise<{ no: string; idempotencyKey: string }> => {
    const { idempotencyKey = randomUUID() } = cli.flags;
    const [option] = Object.keys(links);
    if (number.test(plan)) {
      if (option === undefined) return { no: plan, idempotencyKey };
      throw usage(t('plan.linkNeedsFile', { option }));
    }
    const file = await read(plan);
    const { body } = await kind.create(
      option === undefined ? planUpload(file) : wrapped(file, links),
      idempotencyKey,
    );
    for (const finding of folded(body.findings))
      if (finding.level === 'warning') cli.err(`${findingLine(plan, finding)}\n`);
    return { no: body.no, idempotencyKey };
  };

  /** Adds a subcommand that replaces the plan of a run. */
  const addReplace = <Run>(
    parent: Command,
    name: string,
    send: (upload: { no: string; file: NamedFile; reason: string }) => Promise<Reply<Run>>,
    render: (run: Run) => string,
  ): void => {
    parent
      .command(name)
      .argument('<no>')
      .argument('<file>')
      .option('--reason <text>')
      .action(async (no, file, options) => {
        const plan = await read(file);
        const reason = await requireReason(cli, options.reason);
        await cli.print(send({ no, file: planUpload(plan, { reason }), reason }), render);
      });
  };

  /** The text of a plan that has no errors of its own. */
  const textOf = async (name: string): Promise<string> => decode((await read(name, true)).bytes);

  return { check, textOf, addValidate, addReplace, runOf };
};
