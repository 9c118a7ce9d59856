# 升级方案示例 · Example of an upgrade's plan
#
#   perennial upgrade validate upgrade.yaml
#   perennial upgrade plan upgrade.yaml
#   perennial upgrade start upgrade.yaml
#
# 时长写成 90s、10m、2h · Scripts run in the folder of the site's target. They see PERENNIAL_SITE, PERENNIAL_FROM and
# PERENNIAL_TO, and whatever the target's `env` gives them. `printf %s "$PERENNIAL_SHA256SUMS" | sha256sum -c` proves that the
# release's artefacts are the ones that were registered.

version: 1
name: erp-8.5
release: { product: erp, version: 8.5.0 }
risk: normal # standard, normal, major, emergency: who has to sign
reason: Lots with their expiry
impact: No bookings for about ten minutes per site
select: { rings: [canary, general] } # or sites, customers; `except` takes sites out again
rehearsal: { site: acme-staging } # there and back, before anybody signs
waves:
  - { name: canary, take: { ring: canary }, soakMs: 24h } # soakMs: before the next wave begins
  - { name: first tenth, take: { percent: 10 }, parallel: 5 } # or `count`, `sites`
  - { name: the rest, take: { rest: true }, maxFailed: 2 } # more failures than that stop the upgrade

recipe:
  # run: exit 0 is done. check: asked where nobody knows how `run` ended; 0 is done, 1 is not. undo: harmless where nothing was done.
  backup: { id: backup, run: ./erp backup, timeoutMs: 30m }
  restoreCheck: { id: restore-check, run: ./erp check-restore, timeoutMs: 30m } # proves the backup, without touching the system in use
  drain: { id: maintenance, run: ./erp close, check: ./erp is-closed, undo: ./erp open, timeoutMs: 5m }
  snapshot:
    {
      id: snapshot,
      run: ./erp snapshot,
      check: ./erp has-snapshot,
      undo: ./erp restore-snapshot,
      timeoutMs: 10m,
    }
  apply:
    - id: install
      title: { zh: 安装新版本, en: Install the release }
      run: ./erp install "$PERENNIAL_TO"
      check: ./erp is-installed "$PERENNIAL_TO"
      undo: ./erp install "$PERENNIAL_FROM"
      timeoutMs: 10m
  migrate:
    - id: schema
      run: ./erp migrate "$PERENNIAL_TO"
      check: ./erp is-migrated "$PERENNIAL_TO"
      undo: ./erp migrate-back "$PERENNIAL_FROM"
      timeoutMs: 10m

# 健康检查，升级前后各做一次 · Asked before and after. Probes: http, sql, prometheus, command, webhook
checks:
  - {
      id: answers,
      probe: { kind: command, run: ./erp healthy },
      expect: { equals: ok },
      count: 3,
      intervalMs: 10s,
    }
# 回归测试，升级后及回退后 · After the upgrade, and after a rollback: the old version has to pass it, too
regression:
  - { id: functions, probe: { kind: command, run: ./erp regression }, expect: { equals: passed } }
# 升级前后必须一致 · What has to be the same before and after, to the letter
invariants:
  - { id: stock, probe: { kind: command, run: ./erp sum-of-stock } }

# 以下均可省略 · All of these may be left out
soakMs: 10m # each site is watched for so long once users are back
# startAt: "2027-03-06T22:00:00+08:00" # no site begins before
# noticeMs: 240h # longer than the contract says, never shorter
# preflight: { freeBytes: 5000000000, maxBackupAgeMs: 24h }
# stages: { migrate: { plannedMs: 20m } } # what takes longer is reported as late; else what the rehearsal took
# phases: { approval: { workingDays: 2 } } # the same of the upgrade itself; where people are waited for, only the hours count in which they work
# approvals: { passFreeze: fleet } # with `risk: emergency` and these signatures, it may pass a freeze that allows it
