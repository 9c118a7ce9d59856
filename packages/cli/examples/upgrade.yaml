# 升级方案示例 · Example of an upgrade plan
#
#   perennial upgrade validate upgrade.yaml
#   perennial upgrade plan upgrade.yaml
#   perennial upgrade start upgrade.yaml
#
# 步骤和检查取自产品文件 · The steps, checks and data come from the product file: see `perennial product example`.
# Signatures bind them as they are when the upgrade starts. Write durations as 90s, 10m or 2h.

version: 2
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

# 以下均可省略 · The rest is optional
soakMs: 10m # how long each site is monitored after users are back
# startAt: "2027-03-06T22:00:00+08:00" # earliest start of any site
# noticeMs: 240h # can extend the contract's notice period, never shorten it
# preflight: { freeBytes: 5000000000, maxBackupAgeMs: 24h }
# safetyCopy: { waitMs: 30m, onFailure: wait } # if the copy before a rollback fails: wait for a person, or restore after waitMs
# stages: { migrate: { plannedMs: 20m } } # a longer stage is reported as late; default: its time in the rehearsal
# phases: { approval: { workingDays: 2 } } # the same for phases; those that wait for people count business hours
# approvals: { passFreeze: fleet } # with `risk: emergency`, these signatures override a freeze that allows emergencies

# 覆盖产品文件 · These replace the product file's parts. Without a product file, give data, recipe and checks.
# data: { engine: postgresql, folders: [attachments] } # for the built-in backup, test restore, snapshot and comparison
# recipe: # each step replaces only the one of its name; there are also backup, restoreCheck, snapshot and drain
#   version: { id: version, run: cat VERSION, timeoutMs: 1m }
#   stop: { id: stop, run: ./erp stop, undo: ./erp start, timeoutMs: 5m }
#   apply:
#     - id: install
#       run: ./erp install "$PERENNIAL_TO"
#       check: ./erp is-installed "$PERENNIAL_TO" # used if the result of `run` is unknown: 0 means done, 1 not done
#       undo: ./erp install "$PERENNIAL_FROM" # must be safe if nothing ran
#       timeoutMs: 10m
#   migrate: [{ id: schema, run: ./erp migrate, timeoutMs: 30m }]
# checks: [{ id: login, probe: { kind: http, path: /login }, count: 3, intervalMs: 10s }] # before and after
# regression: [{ id: functions, probe: { kind: command, run: ./erp test }, expect: { equals: passed } }] # also after a rollback
# invariants: [{ id: stock, probe: { kind: sql, query: "SELECT lot, quantity FROM stock" } }] # must not change
