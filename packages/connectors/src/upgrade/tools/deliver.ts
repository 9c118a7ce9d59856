import type { Artefact } from '@perennial/domain/delivery/release/rules';
import { quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import type { ToolResults } from '@perennial/domain/delivery/upgrade/agent/tool-call';
import { artefactFolder } from '@perennial/domain/delivery/upgrade/target/rules';
import type { RunScript } from '../ports.ts';

const timeoutMs = 5 * 60_000;

/** Writes one part. The file gets its name only once it is whole and has the right hash; a damaged one is deleted. */
export const deliverPart = async (
  run: RunScript,
  planHash: string,
  { name, sha256, bytes }: Artefact,
  { offset, data }: { offset?: number; data?: string },
): Promise<ToolResults['deliver']> => {
  const folder = artefactFolder(planHash);
  const write =
    offset === undefined
      ? ''
      : `dd if="$PERENNIAL_INPUT" of="$part" bs=65536 seek=${Math.floor(offset / 65_536)}`;
  const script = `trap 'rm -f "\${PERENNIAL_INPUT-}"' EXIT
file=${quote(`${folder}/${name}`)}
part=${quote(`${folder}/.${sha256}`)}
is_intact() { [ "$(sha256sum <"$1" | cut -c1-64)" = ${quote(sha256)} ]; }
mkdir -p "\${file%/*}"
if [ -e "$file" ] && is_intact "$file"; then echo verified; exit; fi
rm -f "$file"
: >>"$part"
${write}
if [ $(wc -c <"$part") -ge ${bytes} ]; then
  if is_intact "$part"; then chmod 755 "$part"; mv "$part" "$file"; echo verified; exit; fi
  : >"$part"
fi
wc -c <"$part"`;
  const output = await run(script, timeoutMs, data);
  const isVerified = output === 'verified';
  return { isVerified, received: isVerified ? bytes : Number(output) };
};
