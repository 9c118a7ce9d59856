/** Trigger functions for the column attributes of MySQL that PostgreSQL lacks. */
import { sqlText } from '@perennial/domain/delivery/migration/target/names';

/** Emulates ON UPDATE CURRENT_TIMESTAMP: sets the column when the row changes and the statement does not set it. */
export const touchFunction = (name: string, column: string): string =>
  `CREATE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql AS ${sqlText(`
BEGIN
  IF NEW *<> OLD AND NEW.${column} IS NOT DISTINCT FROM OLD.${column} THEN NEW.${column} := now(); END IF;
  RETURN NEW;
END`)}`;

/** Emulates ZEROFILL. The trigger's argument is the width. */
export const padFunction = (name: string, column: string): string =>
  `CREATE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql AS ${sqlText(`
BEGIN
  NEW.${column} := NEW.${column}::numeric(20,0);
  NEW.${column} := lpad(NEW.${column}, greatest(TG_ARGV[0]::integer, length(NEW.${column})), '0');
  RETURN NEW;
END`)}`;
