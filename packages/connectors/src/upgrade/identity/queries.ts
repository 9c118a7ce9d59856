/** Each query returns `instance lineage role` as one value. It changes nothing and needs no privilege. */
import type { DatabaseEngine } from '@perennial/domain/delivery/site-data/rules';

/** A clone keeps the system identifier, but its server was started at another microsecond. */
const postgresql = `
  SELECT concat_ws(' ',
    md5(concat_ws('/', system_identifier, d.oid, encode(timestamptz_send(pg_postmaster_start_time()), 'hex'))),
    md5(concat_ws('/', system_identifier, d.oid)),
    CASE WHEN pg_is_in_recovery() THEN 'standby'
      WHEN EXISTS (SELECT FROM pg_subscription WHERE subdbid = d.oid AND subenabled) THEN 'subscriber' ELSE 'primary' END)
  FROM pg_control_system(), pg_database d WHERE datname = current_database()`;

/**
 * A cloned machine keeps its host name and server id. `UUID_SHORT` adds the server's start time, and `UUID` its network
 * address. Only MariaDB shows every account whether it replicates.
 */
const mysql = `
  SELECT CONCAT_WS(' ',
    SHA2(CONCAT_WS('/', HEX(@@hostname), @@port, HEX(@@datadir), UUID_SHORT() >> 24, HEX(RIGHT(UUID(), 12)), HEX(DATABASE())), 256),
    SHA2(CONCAT_WS('/', 'mysql', HEX(DATABASE())), 256),
    IF(CONCAT(@@read_only) NOT IN ('0', 'OFF')
      /*M! OR EXISTS (SELECT 1 FROM information_schema.global_status
        WHERE variable_name IN ('SLAVES_RUNNING', 'WSREP_CLUSTER_SIZE') AND variable_value <> '0') */,
      'replica', 'primary'))`;

export const identityQueries: Record<DatabaseEngine, string> = { postgresql, mysql };
