# Tryton, an ERP that cannot migrate back. A site's folder has a virtual environment for each
# version in releases/, the link `current` to one of them, and the attachments in files/.
product: tryton
name: Tryton

engine: postgresql
folders: [files]
volatile:
  tables: [ir_cache, ir_session, ir_session_wizard, res_user_login_attempt]

commands:
  version: current/bin/python -c 'import trytond; print(trytond.__version__)'
  stop: |
    flock -n trytond.lock true || kill "$(cat trytond.pid)"
    flock trytond.lock true # waits until it has exited
  start: |
    export TRYTOND_DATABASE__URI=${DATABASE_URL%/*} TRYTOND_DATABASE__PATH=$PWD/files
    export TRYTOND_WEB__LISTEN=127.0.0.1:$PORT
    flock -n trytond.lock current/bin/trytond -d "${DATABASE_URL##*/}" --pidfile trytond.pid &>>trytond.log &
    until (: <"/dev/tcp/127.0.0.1/$PORT") 2>/dev/null; do
      sleep 1
      kill -0 $! # fails if it has exited
    done
  install: |
    test -d "releases/$PERENNIAL_TO"
    ln -sfn "releases/$PERENNIAL_TO" current
  migrate: |
    export TRYTOND_DATABASE__URI=${DATABASE_URL%/*} TRYTOND_DATABASE__PATH=$PWD/files
    current/bin/trytond-admin -d "${DATABASE_URL##*/}" --all
    if [ -e custom.sh ]; then bash -e custom.sh; fi # the customer's own changes

scratch: { copy: [releases, current], share: [releases, current] } # rehearsals without a staging site

monitors:
  - { id: database, name: Database, probe: { how: sql, query: SELECT 1 }, availability: true }
  - id: web
    name: ERP
    dependsOn: [database]
    probe:
      how: http
      method: POST
      url: site:/
      headers: { Content-Type: application/json }
      body: '{"id": 1, "method": "common.server.version", "params": []}'
      expectText: result

invariants:
  - id: stock
    probe: { how: sql, query: "SELECT lot, sum(quantity::numeric) FROM stock_move GROUP BY lot ORDER BY lot" }
  - { id: parties, probe: { how: sql, query: "SELECT id, name FROM party_party ORDER BY id" } }

checklist:
  - id: failed-jobs
    kind: probe
    probe: { how: sql, query: "SELECT count(*) FROM ir_error WHERE state = 'open'" }
    max: 0

drill:
  checks:
    - { id: lots, name: Lots exist, query: SELECT count(*) > 0 FROM stock_lot }

security:
  accounts: SELECT login, name FROM res_user WHERE active

metrics:
  customer-otif:
    sql: |
      SELECT m.planned_date AS day, 1 AS denominator,
        CASE WHEN m.state = 'done' AND m.effective_date <= m.planned_date THEN 1 ELSE 0 END AS numerator
      FROM stock_move m JOIN stock_location l ON l.id = m.to_location AND l.type = 'customer'
      WHERE m.state <> 'cancelled' AND m.planned_date BETWEEN :from AND :to
