# The demo ERP from 1.0 to 1.1 where it runs as a project of Docker Compose: containers are replaced by those of another image.
version: 2
name: erp-1.1-compose
release: { product: demo-erp, version: 1.1.0 }
risk: normal
reason: Lots with the day they expire
impact: No bookings for about a minute per site
select: { sites: [demo-1, demo-2] }
rehearsal: { site: demo-staging }
waves:
  - { name: all, take: { rest: true }, maxFailed: 1 }

recipe:
  backup:
    id: backup
    run: docker compose exec -T erp erp backup
    timeoutMs: 60000
  restoreCheck:
    id: restore-check
    run: docker compose exec -T erp erp check-restore
    timeoutMs: 60000
  drain:
    id: maintenance
    run: docker compose exec -T erp erp close
    # `exec` exits with 1 where nothing runs, which would be a no: what a check asks, it asks in a container of its own.
    check: docker compose run --rm -T erp is-closed
    undo: docker compose exec -T erp erp open
    timeoutMs: 60000
  snapshot:
    id: snapshot
    run: docker compose exec -T erp erp snapshot
    check: docker compose run --rm -T erp has-snapshot
    undo: docker compose run --rm -T erp restore-snapshot
    timeoutMs: 60000
  apply:
    - id: install
      title: { zh: 用新版本镜像替换容器, en: Replace the container by one of the new image }
      run: |
        echo "ERP_VERSION=$PERENNIAL_TO" >.env
        docker compose stop && docker compose create
      check: |
        image=$(docker compose ps --all --format '{{.Image}}' erp) || exit 2
        [ "$image" = "demo-erp:$PERENNIAL_TO" ]
      undo: |
        echo "ERP_VERSION=$PERENNIAL_FROM" >.env
        docker compose up --detach --wait
      timeoutMs: 60000
  migrate:
    - id: schema
      run: docker compose run --rm -T erp migrate "$PERENNIAL_TO"
      check: docker compose run --rm -T erp is-migrated "$PERENNIAL_TO"
      undo: docker compose run --rm -T erp migrate-back "$PERENNIAL_FROM"
      timeoutMs: 60000
    - id: start
      run: docker compose up --detach --wait
      check: docker compose run --rm -T erp is-started
      undo: docker compose stop
      timeoutMs: 60000

checks:
  - { id: answers, probe: { kind: http, path: /health }, count: 3, intervalMs: 100 }
regression:
  - id: functions
    probe: { kind: command, run: docker compose exec -T erp erp regression }
    expect: { equals: passed }
invariants:
  - id: stock
    probe:
      kind: sql
      query: SELECT md5(string_agg(concat_ws(' ', item_no, lot, qty), ',' ORDER BY item_no, lot, qty)) FROM stock
  - id: movements
    probe:
      kind: sql
      query: SELECT concat_ws(' ', count(*), sum(qty), md5(string_agg(id::text, ',' ORDER BY id))) FROM movement
