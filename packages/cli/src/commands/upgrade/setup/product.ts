import type { Cli } from '@perennial/cli-kit/cli';
import { unlessNotFound, usage } from '@perennial/cli-kit/failure';
import { textFile } from '@perennial/cli-kit/files/read';
import { lines } from '@perennial/cli-kit/output/format';
import { type Instruction, isInstruction } from '@perennial/domain/delivery/upgrade/manual/rules';
import { editYaml, readYaml, yamlOf } from '@perennial/domain/input/yaml/edit';
import { needsOwnUndo } from '@perennial/features/customers/upgrade-setup/rules';
import {
  type ProductCommands,
  type ProductFile,
  productFile,
} from '@perennial/features/prevention/product/model';
import { checksOf } from '@perennial/features/prevention/product/rules/upgrade';
import { ask, type Options, u } from './ask.ts';

/** The ID of the monitor that checks the ERP's page, also after an upgrade. */
const pageMonitor = 'web';

const askCommands = async (
  cli: Cli,
  options: Options,
  { product, commands: old }: ProductFile,
): Promise<ProductCommands> => {
  const scriptOf = (work: string | Instruction | undefined): string | undefined => {
    if (isInstruction(work)) throw usage(u('byHand', { product }));
    return work;
  };
  const version = await ask(cli, options, 'readVersion', scriptOf(old?.version));
  const stop = await ask(cli, options, 'stop', scriptOf(old?.stop.run));
  const start = await ask(cli, options, 'start', scriptOf(old?.start.run));
  const install = await ask(cli, options, 'install', scriptOf(old?.install.run));
  const hasUndo = needsOwnUndo(install) || options.undoInstall || old?.install.undo;
  const undo = hasUndo ? await ask(cli, options, 'undoInstall', scriptOf(old?.install.undo)) : undefined;
  const migrate = await ask(cli, options, 'migrate', scriptOf(old?.migrate?.run));
  return {
    ...old,
    version,
    stop: { ...old?.stop, run: stop },
    start: { ...old?.start, run: start },
    install: { ...old?.install, run: install, undo },
    migrate: migrate ? { ...old?.migrate, run: migrate } : undefined,
  };
};

const askMonitors = async (cli: Cli, options: Options, old: ProductFile): Promise<object[] | undefined> => {
  const { monitors = [] } = old;
  const monitor = monitors.find(({ id }) => id === pageMonitor);
  const probe =
    monitor?.probe.how === 'http' && monitor.probe.url.startsWith('site:/') ? monitor.probe : undefined;
  if (!probe && !options.page && checksOf(old).length > 0) return old.monitors;
  const url = `site:${await ask(cli, options, 'page', probe?.url.replace('site:', '') ?? '/')}`;
  const edited = { id: pageMonitor, name: u('homePage'), ...monitor, probe: { how: 'http', ...probe, url } };
  return monitor ? monitors.map((one) => (one === monitor ? edited : one)) : [...monitors, edited];
};

/** Writes a product file, or changes only the answered fields of an existing one. */
export const defineProduct = async (cli: Cli, options: Options): Promise<void> => {
  const { intake } = cli;
  const [first, second] = (await intake.get('/v1/products')).body.items;
  const id = await ask(cli, options, 'product', second ? undefined : (first?.id ?? 'erp'));
  const stored = await intake.get('/v1/products/{id}', { id }).catch(unlessNotFound);
  const text = stored?.body.text ?? yamlOf({ product: id });
  const old = productFile.parse(readYaml(text));

  const engine = await ask(cli, options, 'engine', old.engine?.replace(/^postgres$/, 'postgresql'));
  const commands = await askCommands(cli, options, old);
  const monitors = await askMonitors(cli, options, old);
  const folders = await ask(cli, options, 'folders', old.folders?.join(', '));
  const tables = await ask(cli, options, 'volatile', old.volatile?.tables?.join(', '));
  const volatile = (tables ?? old.volatile) && { ...old.volatile, tables };
  const databases = await ask(cli, options, 'databases', old.cover?.databases?.join(', '));
  const cover = (databases ?? old.cover) && { ...old.cover, databases };

  const edited = editYaml(text, old, { ...old, engine, folders, volatile, cover, commands, monitors });
  await cli.print(
    intake.post('/v1/products', { file: textFile(id, edited, 'application/yaml'), reason: u('reason') }),
    ({ warnings }) => lines(u('saved', { name: id }), ...warnings.map(({ message }) => message)),
  );
};
