product: mini
engine: mariadb
folders: [upload]
volatile: { tables: [op_log] }
cover: { databases: ["{db}_*"], links: [upload/*], files: ["*.conf"] }
exclude: { accounts: [root, site, mysql] }
commands:
  version: cat VERSION
  stop: touch stopped
  start: rm -f stopped
  install: echo "$PERENNIAL_TO" >VERSION
  migrate:
    run: |
      export MYSQL_PWD=$PERENNIAL_DB_PASSWORD
      sql() { mariadb -h "$PERENNIAL_DB_HOST" -P "$PERENNIAL_DB_PORT" -u "$PERENNIAL_DB_USER" "$PERENNIAL_DB_NAME" -e "$1"; }
      sql "ALTER TABLE lot ADD udi varchar(20); INSERT INTO price (item, yuan) VALUES ('freight', 0)"
      . ./custom.sh
checks:
  - { id: up, probe: { kind: command, run: "test ! -e stopped && echo up" }, expect: { equals: up } }
