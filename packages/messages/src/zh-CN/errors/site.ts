import type { site as en } from '../../en/errors/site.ts';
import type { Translation } from '../../translate.ts';

export const site = {
  'site.unknown': '站点 {site} 不存在，现有站点见 GET /v1/registers/sites。',
  'site.unknownModule': '模块 {module} 不存在，现有模块见 GET /v1/registers/modules。',
  'site.moduleNotRun': '站点 {site} 未部署模块 {module}。已部署的模块：{modules}。',
  'site.noModules': '主数据中还没有模块，请先新增。',
  'site.sqlServerEngine': '不支持直接连接 SQL Server。请删除 `engine`，改用人工步骤并上传查询结果。',
  'site.windows':
    'Windows 上不支持脚本、日志采集、内置备份和自动演练，这些功能需要 Linux，目录形如 /srv/erp。Windows 站点请使用人工步骤和站点代理的探测。',
  'site.folder': '请使用绝对路径，末尾不带 /，且不能是根目录。',
  'site.folderDots': '路径中不能包含 . 或 ..。',
  'site.host': '请填写主机名或 IP 地址，不含用户名和端口。',
  'site.user': '请填写一个用户名。',
  'site.hostKey': '请按 `ssh-keyscan HOST` 的输出填写主机公钥，不含主机名：ssh-ed25519 AAAA...',
  'site.secretKey': '只能使用大写字母、数字和 _，且须以字母开头。',
  'site.variableName': '只能使用字母、数字和 _。',
  'site.reservedVariable': '以 PERENNIAL_ 开头的名称为系统保留。',
  'site.agentId': '请填写站点代理登记时的标识。',
  'site.composeProject': '请按 Docker Compose 项目名的规则，使用小写字母、数字、_ 或 -。',
  'site.removed': '站点 {site} 已不在主数据中。',
  'site.moduleRemoved': '模块 {module} 已不在主数据中。',
  'site.notFound': '站点 {site} 不存在。',
} satisfies Translation<typeof en>;
