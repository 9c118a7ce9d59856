import type { site as en } from '../../en/errors/site.ts';
import type { Translation } from '../../translate.ts';

export const site = {
  'site.unknown': '站点 {site} 不存在，现有站点见 GET /v1/registers/sites。',
  'site.unknownModule': '模块 {module} 不存在，现有模块见 GET /v1/registers/modules。',
  'site.moduleNotRun': '站点 {site} 未部署模块 {module}。已部署的模块：{modules}。',
  'site.noModules': '主数据中还没有模块，请先新增。',
} satisfies Translation<typeof en>;
