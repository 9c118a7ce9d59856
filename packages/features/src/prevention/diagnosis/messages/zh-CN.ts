import type { Translation } from '@perennial/messages/translate';
import type * as en from './en.ts';

export const errors = {
  'diagnosis.siteLimit': '该站点最近一小时已检查 {max} 次，请稍后再试或直接提交工单',
  'diagnosis.userLimit': '您最近一小时已发起 {max} 次自助诊断，请稍后再试或直接提交工单',
  'diagnosis.running': '检查尚未完成，请等待结果',
} satisfies Translation<typeof en.errors>;

export const texts = {
  'symptom.unreachable': '页面打不开',
  'symptom.slow': '运行很慢或卡顿',
  'symptom.error': '操作时报错',
  'symptom.data': '数量或金额不对',
  'symptom.interface': '与其他系统的数据不同步',
  'symptom.access': '无法登录或没有权限',
  'symptom.printing': '打印或扫码异常',
  'symptom.other': '其他问题',
  'keywords.unreachable': '打不开 浏览器 缓存 白屏 超时',
  'keywords.slow': '缓慢 卡顿 性能 超时 死锁',
  'keywords.error': '报错 失败 提示 无法',
  'keywords.data': '数量 金额 差异 不一致 尾差',
  'keywords.interface': '接口 同步 回传 重传',
  'keywords.access': '密码 登录 权限 账号 锁定',
  'keywords.printing': '打印 标签 扫描 扫码 条码',
  'verdict.fault': '检查发现异常',
  'verdict.no-fault': '检查未发现异常',
  'verdict.inconclusive': '检查无法得出结论',
  'kind.function': '功能检查',
  'kind.data': '数据检查',
  'kind.regression': '回归检查',
  'kind.monitor': '监控项',
  'monitor.ticket': '已有工单 {no}',
  'result.pass': '通过',
  'result.fail': '未通过',
  'result.inconclusive': '未能执行',
} satisfies Translation<typeof en.texts>;
