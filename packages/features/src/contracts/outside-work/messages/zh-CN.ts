import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const errors = {
  'outsideWork.future': '完成日期不能晚于今天，请在工作完成后登记。',
  'outsideWork.outsideTerm': '本合同的服务期为 {from} 至 {to}。请在当时生效的合同下登记。',
} satisfies Translation<typeof en.errors>;

export const help = {
  'outside-work': '补登未经本系统办理的服务',
  'outside-work <contract>': '合同 ID',
  'outside-work <no>': '记录编号，如 OW-1001',
  'outside-work add': '补登一项服务，计入合同年度和报告',
  'outside-work --title': '服务内容，客户可见',
  'outside-work --on': '完成日期',
  'outside-work --category': '对应的履约事项或服务，默认为 desk',
  'outside-work list': '列出补登的服务',
  'outside-work remove': '删除一条记录',
} satisfies Translation<typeof en.help>;

export const texts = {
  'work.singular': '我司补登的服务',
  'work.plural': '我司补登的服务',
  'add': '补登服务',
  'intro': '用于未经本系统办理的服务。客户可在合同年度和报告中看到；不占用额度，也不计费。',
  'title': '服务内容',
  'on': '完成日期',
  'category': '类别',
  'remove': '删除',
} satisfies Translation<typeof en.texts>;
