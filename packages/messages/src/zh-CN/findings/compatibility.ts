import type { compatibility as en } from '../../en/findings/compatibility.ts';
import type { Translation } from '../../translate.ts';

export const compatibility = {
  'compatibility.draft': '版本 {id} 仍是草稿。',
  'compatibility.withdrawn': '版本 {id} 已撤回。',
  'compatibility.notInstalled': '主数据显示站点 {site} 未安装 {product}。',
  'compatibility.alreadyInstalled': '站点 {site} 已是 {product} {version}。',
  'compatibility.from': '站点 {site} 的 {product} 为 {now}，而 {version} 只能从 {from} 升级。',
  'compatibility.platformUnknown': '站点 {site} 的 {name} 版本未知，要求为 {range}。',
  'compatibility.platform': '站点 {site} 的 {name} 为 {version}，要求为 {range}。',
  'compatibility.dependency': '站点 {site} 须先安装 {product} {range}。当前版本：{now}。',
  'compatibility.interfaceUndeclared': '站点 {site} 有 {kind} 接口 {id}，但该版本未声明支持 {kind}。',
  'compatibility.interfaceUnknown': '站点 {site} 的 {kind} 接口 {id} 版本未知，要求为 {range}。',
  'compatibility.interface': '站点 {site} 的 {kind} 接口 {id} 版本为 {version}，要求为 {range}。',
  'compatibility.customizationUnknown': '站点 {site} 的定制 {id} 兼容哪些版本尚不明确。',
  'compatibility.customization': '站点 {site} 的定制 {id} 只兼容 {product} {worksWith}。',
  'compatibility.training': '站点 {site} 还没有人完成课程 {course}。',
} satisfies Translation<typeof en>;
