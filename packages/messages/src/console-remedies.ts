/**
 * Rewords the remedies of errors and findings for the console: its pages and buttons in place of commands and API
 * paths. Findings are stored and signed as text, so they are matched as text. A test applies this to every message.
 */

type Rewording = readonly [pattern: RegExp, replacement: string];

const english: readonly Rewording[] = [
  [
    /Store it first: POST \/v1\/secrets|Store it with `perennial secret put[^`]*`\./g,
    'Store it under Administration > Secrets.',
  ],
  [/(?: with|:) `perennial secret put[^`]*`/g, ' under Administration > Secrets'],
  [/: (?:POST )?\/v1\/\S+(?:, then \/execute)?$/g, '.'],
  [/\s\((?:POST \/v1\/[^)]*|`perennial (?:approve|upgrade show)[^)]*|API: [^)]*|--target-schema)\)/g, ''],
  [/Use the SHA-256 that POST .*?digits\)\./g, 'Upload the attachment again.'],
  [/with `perennial contract apply` or PUT \/v1\/contracts/g, 'under Contracts'],
  [/with `perennial user training` or POST \/v1\/training/g, 'on the person’s page'],
  [/\sSee GET \/v1\/registers\/\w+\./g, ''],
  [/(?<=from )(?:GET \/v1\/registers\/[\w-]+|`perennial register list sites`)/g, 'the list'],
  [/Connect one with `perennial storage connect`/g, 'Ask the operator to connect it'],
  [/run `perennial reconcile`/g, 'reconcile the store with Temporal'],
  [/(?<=(?:use|with) )--(year|encoding|sheet)\b/g, 'the form’s $1 field'],
  [/use --date-order dmy or mdy/g, 'choose the order in the form'],
  [/Use --add to keep them, or --replace/g, 'Choose “Add dates” to keep them, or “Force replacement”'],
  [/out with --exclude/g, 'out of the draft'],
  [/\sTo check a copy, run: perennial .*/g, ''],
  [/with `perennial backup-policy set`/g, 'under Backups'],
  [/with `perennial security-review configure`/g, 'under Security reviews'],
  [/`perennial bi metrics`/g, 'The catalogue of metrics'],
  [/with "perennial product apply"/g, 'under the site’s “Connect ERP”'],
  [/Run "perennial product apply"/g, 'Add them under the site’s “Connect ERP”'],
  [
    /Run "perennial monitor request-signature [^"]*"/g,
    'Request the signature under the site’s “Connect ERP”',
  ],
  [/Run "perennial agent add"|See `perennial agent list`/g, 'Enrol one under the site’s “Connect ERP”'],
  [/with `perennial upgrade show [^`]*`/g, 'by selecting the site on the upgrade’s page'],
  [/Run `perennial release upload`/g, 'Upload them on the release’s page'],
  [/`perennial migrate quarantine list`/g, 'the Quarantine tab'],
  [/`perennial (?:migrate edit-plan|upgrade replan)[^`]*`/g, '“Edit plan”'],
  [/`migrate prove --deep`/g, 'A full comparison'],
  [/`migrate prove` without `--deep`/g, 'An ordinary proof'],
  [/with `perennial calendar import`/g, 'under Administration > Calendars'],
  [/: perennial \w+ resume \S+ --note "[^"]*"/g, ' with “Resume”, noting what you found.'],
];

const chinese: readonly Rewording[] = [
  [/请先保存：POST \/v1\/secrets/g, '请先在“系统管理 > 凭据”中保存。'],
  [/用 `perennial secret put[^`]*` ?/g, '在“系统管理 > 凭据”中'],
  [/：`perennial secret put[^`]*`/g, '（见“系统管理 > 凭据”）。'],
  [/：(?:先 )?(?:POST )?\/v1\/\S+(?: \/execute)?$/g, '。'],
  [/（(?:POST \/v1\/|`perennial approve|审批编号见 `perennial|API：)[^）]*）/g, ''],
  [/请填写 POST .*?）。/g, '请重新上传附件。'],
  [/通过 `perennial contract apply` 或 PUT \/v1\/contracts ?/g, '在合同页面'],
  [/通过 `perennial user training` 或 POST \/v1\/training ?/g, '在该人员的页面'],
  [/，现有(?:站点|模块)见 GET \/v1\/registers\/\w+/g, ''],
  [/\s(?:GET \/v1\/registers\/[\w-]+|`perennial register list sites`) 中(?:列出)?/g, '列表中'],
  [/请先运行 `perennial storage connect`/g, '请联系运维人员'],
  [/执行 `perennial reconcile`/g, '核对并修复数据库与工作流的记录'],
  [/用 --(?:year|encoding|sheet|target-schema|exclude) ?(?=指定|选择|排除)/g, '在表单中'],
  [/用 --sheet导入/g, '在表单中指定该工作表后导入'],
  [/使用 --date-order dmy 或 mdy/g, '在表单中选择日期顺序'],
  [/使用 --add（追加）/g, '选择“追加日期”'],
  [/使用 --replace（替换）/g, '选择“强制替换”'],
  [/如需核验副本，请运行：perennial .*/g, ''],
  [/用 `perennial backup-policy set` ?/g, '在“备份”页面'],
  [/用 `perennial security-review configure` ?/g, '在“安全审查”页面'],
  [/\s`perennial bi metrics`/g, '“指标目录”'],
  [/执行 `perennial product apply`/g, '在站点的“接入 ERP”页面定义产品和升级命令'],
  [/执行 perennial monitor request-signature [\w.-]+/g, '在站点的“接入 ERP”页面提请签署'],
  [/请执行 perennial agent add|可用 `perennial agent list` 查看/g, '请在站点的“接入 ERP”页面登记代理'],
  [/用 `perennial upgrade show [^`]*` ?/g, '在升级页面点击该站点，'],
  [/运行 `perennial release upload`/g, '在版本页面上传交付物'],
  [/用 `perennial migrate quarantine list` ?/g, '用“隔离区”标签页'],
  [/(?:用|执行) `perennial (?:migrate edit-plan|upgrade replan)[^`]*` ?/g, '用“修改方案”'],
  [/用 `migrate prove --deep` ?/g, '通过全量比对'],
  [/不带 `--deep` 的 `migrate prove` ?/g, '常规复核'],
  [/用 `perennial calendar import` ?/g, '在“系统管理”的日历页面'],
  [/确认：perennial \w+ resume \S+ --note "[^"]*"/g, '点击“继续”，并在备注中填写核实结果。'],
];

/** Chinese comes first, because some English patterns are a bare command. */
export const forConsole = (text: string): string =>
  [...chinese, ...english].reduce(
    (result, [pattern, replacement]) => result.replace(pattern, replacement),
    text,
  );
