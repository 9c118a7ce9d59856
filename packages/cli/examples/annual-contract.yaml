# 年度服务合同示例 · Example of an annual service contract
#
#   perennial contract validate annual-contract.yaml
#   perennial contract apply annual-contract.yaml
#
# 时长写成 4h、90m、30s；按工作日计的写 { workingDays: 2, endOfDay: true }。
# 金额以最小货币单位计（人民币为分）。日期按合同时区，首尾两日均计入。

id: acme-2026
customer: acme
title: Annual ERP service contract 2026
titleZh: 2026 年度 ERP 系统服务合同
from: 2026-01-01
to: 2026-12-31
timeZone: Asia/Shanghai

# 年服务费：人民币 1,200,000.00 元
annualFee: { currency: CNY, amount: 120000000 }

# 影响范围 × 紧急程度 → 级别
#   P1 系统不可用   P2 关键业务受影响   P3 非关键
matrix:
  site: { critical: P1, high: P1, normal: P2, low: P3 }
  module: { critical: P1, high: P2, normal: P3, low: P3 }
  department: { critical: P2, high: P2, normal: P3, low: P3 }
  user: { critical: P3, high: P3, normal: P3, low: P3 }

# 基本 SLA 指标：适用于未被下列阶段覆盖的模块与日期。
levels:
  P1:
    clocks:
      # 对客户的承诺：1 小时内首次响应并给出初步方案，全年 7×24 小时
      - { name: response, target: 1h, hours: 24x7, pausesOn: [] }
    updateEvery: 2h
  P2:
    clocks:
      # 4 小时内给出可行的修复或替代方案
      - { name: workaround, target: 4h, hours: 24x7 }
    updateEvery: 4h
  P3:
    clocks:
      # 24 小时内给出解决方案并附变更记录
      - { name: resolution, target: 24h, hours: 24x7 }
    updateEvery: 24h

# 分阶段 SLA：先对核心模块从严承诺，再推广到全系统。
phases:
  - name: core-modules
    nameZh: 第一阶段：核心模块
    from: 2026-01-01
    to: 2026-06-30
    modules: [inventory, production]
    levels:
      P1: &strictP1
        clocks:
          # 首次响应；超过 80% 通知组长，到期前后逐级上报
          - name: response
            target: 1h
            hours: 24x7
            pausesOn: []
            warnAtPct: [50, 80]
            steps:
              - { at: 80%, to: [assignee, lead] }
              - { at: 10m before, to: [lead, next-manager] }
              - { at: 1h after, time: wall, to: [next-manager, { role: manager }] }
          # 恢复运行；客户要求等待或约定的维护窗口内暂停计时
          - name: resolution
            target: 8h
            hours: 24x7
            pausesOn: [customer, window]
            steps:
              - { at: 50%, to: [lead] }
              - { at: 100%, to: [next-manager] }
              - { at: 150%, to: [{ role: manager }] }
          # 内部协议（OLA）：接单确认与分类定级
          - { name: acknowledge, kind: ola, target: 15m, hours: 24x7, pausesOn: [] }
          - { name: triage, kind: ola, target: 30m, hours: 24x7, pausesOn: [] }
          # 供应商协议：转交平台组（core）后两个工作日内回复，当日下班前截止
          - name: platform-vendor
            goal: manual
            kind: supplier
            target: { workingDays: 2, endOfDay: true }
            hours: { calendar: cn-office }
            startsOn: { group: core }
            pausesOn: []
          # 法规时限：上报药监部门，24 小时，日历时间，不可暂停；由质量部门挂接
          - name: nmpa-report
            goal: manual
            kind: regulatory
            target: 24h
            hours: 24x7
            startsOn: attached
            steps:
              - { at: 50%, to: [lead, { role: quality }] }
              - { at: 4h before, time: wall, to: [next-manager] }
        updateEvery: 1h
      P2: &strictP2
        clocks:
          - { name: response, target: 2h, hours: 24x7 }
          - name: workaround
            target: 4h
            hours: 24x7
            pausesOn: [customer, window]
            steps:
              - { at: 80%, to: [assignee, lead] }
              - { at: 30m after, time: wall, to: [next-manager] }
          - { name: triage, kind: ola, target: 1h, hours: 24x7, pausesOn: [] }
        updateEvery: 4h
      P3: &strictP3
        clocks:
          - { name: response, target: 4h, hours: { calendar: cn-office } }
          - { name: resolution, target: 24h, hours: 24x7, pausesOn: [customer, window, verifying] }
          - { name: triage, kind: ola, target: 4h, hours: { calendar: cn-office }, pausesOn: [] }
          # 客户来信未答复：多封来信自第一封未答复起只计一个时钟
          - { name: next-response, target: 8h, hours: { calendar: cn-office } }
        updateEvery: 24h
  - name: whole-system
    nameZh: 第二阶段：全系统
    from: 2026-07-01
    to: 2026-12-31
    modules: all
    tiers: [standard, premium]
    levels: { P1: *strictP1, P2: *strictP2, P3: *strictP3 }

# 修复前须由组长批准的情形
approval:
  classes: [code]
  types: [change]

# 已解决的工单 5 天无异议自动关闭；关闭后 14 天内可重新打开
autoCloseAfter: 120h
reopenWithin: 336h

# 年服务费涵盖的十二项服务
services:
  # 1 软件维护与版本升级
  maintenance:
    included: true
    entitlement: { unit: count, amount: 2, per: quarter }
    atZero: approval
    exempt: [security, regulation]
    note: 每季度两次升级；安全补丁与法规适配不计次
  # 2 运维与监控
  operations: { included: true, entitlement: { unit: unlimited }, note: 7×24 小时监控与容量规划 }
  # 3 数据安全与灾备
  security:
    included: true
    entitlement: { unit: count, amount: 2, per: year }
    atZero: bill
    rate: 3000000
    note: 每年两次灾备演练，实测 RPO/RTO
  # 4 培训与知识转移
  training:
    included: true
    entitlement: { unit: days, amount: 6, per: year }
    atZero: bill
    rate: 500000
    note: 按角色培训；超出部分每人天 5,000 元
  # 5 数据迁移与上线支持
  migration: { included: true, entitlement: { unit: count, amount: 1, per: year }, atZero: refuse }
  # 6 功能定制与接口对接
  customization:
    included: true
    entitlement:
      unit: hours
      amount: 40
      per: quarter
      # 非工作时间按百分比折算：晚间 1.5 倍，周末 2 倍，法定节假日 3 倍
      factors: { evening: 150, weekend: 200, holiday: 300 }
      hours: { calendar: cn-office }
    atZero: bill
    rate: 80000
    note: 不足 15 分钟按 15 分钟计；超出部分每小时 800 元
  # 7 报表与 BI 模板
  reports: { included: true, entitlement: { unit: count, amount: 3, per: month }, atZero: refuse }
  # 8 日常服务与支持
  desk: { included: true, entitlement: { unit: unlimited } }
  # 9 变更管理与合规记录
  change: { included: true, entitlement: { unit: unlimited } }
  # 10 安全更新与合规培训材料更新
  compliance: { included: true, entitlement: { unit: count, amount: 4, per: year }, atZero: refuse }
  # 11 改进咨询与架构评估
  consulting:
    included: true
    entitlement: { unit: days, amount: 5, per: year }
    atZero: bill
    rate: 800000
  # 12 服务水平与持续改进
  improvement:
    included: true
    entitlement: { unit: unlimited }
    note: 季度评估报告、年度满意度调查与改进计划

# 服务抵扣：超时折算为服务费抵扣，或由客户改选升级保障
credits:
  clauses:
    # P1 首次响应超时：当月服务费的 1%，超时每开始一小时另加 0.25%
    - id: p1-response
      on: { clocks: [response], levels: [P1] }
      amount: { percentOfPeriodFee: 1, period: month }
      perOverrun: { every: 1h, amount: { percentOfPeriodFee: 0.25, period: month } }
    # P2 替代方案超时：每次 2,000 元
    - id: p2-workaround
      on: { clocks: [workaround], levels: [P2] }
      amount: { fixed: 200000 }
    # 核心模块解决超时：当季服务费的 0.125%
    - id: core-resolution
      on: { clocks: [resolution], modules: [inventory, production] }
      amount: { percentOfPeriodFee: 0.125, period: quarter }
  # 每月封顶 10,000 元，每年封顶 60,000 元
  caps: { month: 1000000, year: 6000000 }
  alternative:
    kind: upgrade-guarantee
    note: 下一年度该模块的 P2 按 P1 时效响应，不另收费

# 年费调整：下一年度的费用由报告中的数据算出，每一项都列明数值、来源和结果；没有数据的一项不作调整
feeAdjustment:
  terms:
    - id: promises-kept
      name: SLA attainment
      nameZh: SLA 达标率
      metric: sla-attainment
      bands: [{ percent: -3 }, { from: 90, percent: -1 }, { from: 95, percent: 0 }, { from: 99, percent: 1 }]
    - id: time-to-solve
      name: Resolution time
      nameZh: 解决速度
      metric: resolution-time
      bands: [{ percent: 0.5 }, { from: 8h, percent: 0 }, { from: 24h, percent: -1 }]
    - id: solutions-that-hold
      name: Reopened tickets
      nameZh: 重新打开
      metric: reopen-rate
      bands: [{ percent: 0 }, { from: 10, percent: -0.5 }, { from: 20, percent: -1.5 }]
    - id: wages
      name: Agreed annual wage increase
      nameZh: 人工成本上涨（每年约定）
      percent: 2
  # 合计不低于 −5 %，不高于 3 %
  atLeast: { percent: -5 }
  atMost: { percent: 3 }

# 变更预告：功能版本提前 10 个工作日，紧急补丁提前 24 小时；3 个工作日内未确认的，通知客户经理
changeNotice:
  hours: { calendar: cn-office }
  feature: { workingDays: 10 }
  regulation: { workingDays: 10 }
  security: { workingDays: 3 }
  emergency: 24h
  acknowledgeWithin: { workingDays: 3, endOfDay: true }

# 责任方、对口人员与升级路径
counterparts:
  - module: inventory
    vendor: { person: li-wei }
    customer: { name: 王芳, email: wang.fang@acme.example, phone: "+86 21 5555 0101" }
    escalation:
      - { to: { person: chen-jie }, after: 30m }
      - { to: { role: manager }, after: 2h }
  - module: production
    vendor: { person: chen-jie }
    customer: { name: 孙丽, email: sun.li@acme.example }
    escalation:
      - { to: { person: zhao-min }, after: 30m }
      - { to: { role: manager }, after: 2h }
  - module: "*"
    vendor: { person: zhao-min }
    customer: { name: 周强, email: zhou.qiang@acme.example, phone: "+86 21 5555 0102" }
    escalation:
      - { to: { role: lead }, after: 1h }
      - { to: { role: manager }, after: 4h }
