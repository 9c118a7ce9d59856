/** The bash scripts that complete a pgBackRest drill: its attachments, and the comparison. A change needs new signatures. */
import { bash } from '@perennial/domain/delivery/site-data/scripts/bash';
import { scratchBase } from '@perennial/domain/delivery/site-data/scripts/scratch';
import { scratchPostgresql } from '@perennial/domain/delivery/site-data/scripts/scratch-postgresql';
import { compareBody } from './compare-shell.ts';
import { declare, findArchives, start } from './dump-shell.ts';
import { findFolder, lock, verdicts } from './shell.ts';

const unpack = bash`
rm -rf files && mkdir files || cannot 'The scratch folder cannot be written.'
while IFS= read -r archive; do
  tar -xf "$archive" -C "$(mktemp -d files/XXXXXX)" --no-same-owner 2>error && continue
  ! grep -qE 'No space left|Wrote only' error || cannot "$SCRATCH has no room for the copy."
  failed "$(tail -n 8 error)"
done <archives
echo "files=$(find files -type f -printf . | wc -c)"
echo "heartbeat=$(sort -n files-taken | head -n 1)"
passed`;

/** The copy is as old as the last transaction that it has replayed. */
const toCopy = bash`
export PGHOST=$dir PGUSER=$SUPERUSER
db=$DATABASE
mkdir -p files && touch archives
echo 'SELECT floor(1000 * extract(epoch FROM pg_last_xact_replay_timestamp()))' | admin | grep . >taken`;

const common = [verdicts, findFolder, start, lock];

export const siteBodies = {
  attachments: [...common, declare, findArchives, unpack],
  compare: [...common, ...compareBody('postgresql', [scratchBase, scratchPostgresql.client, toCopy])],
};
