# 升级方案示例 · Example of an upgrade plan
#
#   perennial upgrade validate upgrade.yaml
#   perennial upgrade plan upgrade.yaml
#   perennial upgrade start upgrade.yaml
#
# 时长写成 90s、10m、2h · Scripts run in the folder of the site's target, with PERENNIAL_SITE, PERENNIAL_FROM,
# PERENNIAL_TO and the target's `env`. `printf %s "$PERENNIAL_SHA256SUMS" | sha256sum -c` verifies that the
# release's artefacts are the ones that were registered.

version: 1
name: erp-8.5
release: { product: erp, version: 8.5.0 }
risk: normal # standard, normal, major or emergency; determines who must sign
reason: Lots with their expiry
impact: No bookings for about ten minutes per site
select: { rings: [canary, general] } # or sites, customers; `except` excludes sites
rehearsal: { site: acme-staging } # upgraded and rolled back before anyone signs
waves:
  - { name: canary, take: { ring: canary }, soakMs: 24h } # soakMs: wait before the next wave
  - { name: first tenth, take: { percent: 10 }, parallel: 5 } # or `count`, `sites`
  - { name: the rest, take: { rest: true }, maxFailed: 2 } # more failures than this stop the upgrade

recipe:
  # run: exits 0 on success. check: used if the result of `run` is unknown; 0 means done, 1 not done. undo: must be safe if nothing ran.
  backup: { id: backup, run: ./erp backup, timeoutMs: 30m }
  restoreCheck: { id: restore-check, run: ./erp check-restore, timeoutMs: 30m } # tests the backup without touching the live system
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

# 健康检查，升级前后各做一次 · Health checks, run before and after. Probes: http, sql, prometheus, command, webhook
checks:
  - {
      id: answers,
      probe: { kind: command, run: ./erp healthy },
      expect: { equals: ok },
      count: 3,
      intervalMs: 10s,
    }
# 回归测试，升级后及回退后 · Regression tests, run after the upgrade and after a rollback, so the old version must pass too
regression:
  - { id: functions, probe: { kind: command, run: ./erp regression }, expect: { equals: passed } }
# 升级前后必须一致 · Invariants: the results must be identical before and after
invariants:
  - { id: stock, probe: { kind: command, run: ./erp sum-of-stock } }

# 以下均可省略 · The rest is optional
soakMs: 10m # how long each site is monitored after users are back
# startAt: "2027-03-06T22:00:00+08:00" # earliest start of any site
# noticeMs: 240h # can extend the contract's notice period, never shorten it
# preflight: { freeBytes: 5000000000, maxBackupAgeMs: 24h }
# stages: { migrate: { plannedMs: 20m } } # a longer stage is reported as late; default: its time in the rehearsal
# phases: { approval: { workingDays: 2 } } # the same for phases; those that wait for people count business hours
# approvals: { passFreeze: fleet } # with `risk: emergency`, these signatures override a freeze that allows emergencies
