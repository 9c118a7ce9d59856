/** Finds links, configuration files and cron jobs on a site's machine. It runs none of the vendor's scripts, and writes nothing. */
import { bash, quote } from '@perennial/domain/delivery/site-data/scripts/bash';
import type { Findings, FoundItem, SurveyRequest } from '@perennial/domain/delivery/site-survey/schema';
import { english } from '@perennial/messages/message';
import type { UpgradeTarget } from '../ports.ts';
import { endOf } from '../redact.ts';

const maxOfKind = 500;

/** Prints records of three fields, each ended by a NUL: a kind, a name and a detail. */
const script = bash`
export LC_ALL=C
shopt -s nullglob dotglob
declare -A counts
emit() { counts[$1]=$((\${counts[$1]:-0} + 1)); ((counts[$1] > limit + 1)) || printf '%s\0' "$@"; }
here=$(pwd -P)
paths=()
for folder in "\${folders[@]}"; do paths+=("$(realpath -m -- "$folder")"); done
is_data() { for path in "\${paths[@]}"; do [[ $1/ != "$path"/* ]] || return 0; done; return 1; }

for folder in "\${folders[@]}"; do
  [[ $folder = /* ]] || folder=./$folder
  while IFS= read -r -d '' found; do
    if [ -d "$found" ] && [ ! -r "$found" ]; then emit unreadable "\${found#./}" links; continue; fi
    target=$(realpath -e -- "$found") || continue
    is_data "$target" || emit links "\${found#./}" "$target"
  done < <(find -L "$folder" -mindepth 1 \( -name '.perennial*' -o -name lost+found \) -prune -o \( -xtype l -o -type d ! -readable \) -print0)
done

skipped=(-path "$(realpath -m -- "$backups")")
for path in "\${paths[@]}"; do skipped+=(-o -path "$path"); done
for name in '.perennial*' .git node_modules site-packages lost+found pyvenv.cfg; do skipped+=(-o -name "$name"); done
wanted=(-name '.env.*')
for name in '*.'{conf,cnf,cfg,ini,config,properties,toml,yml,yaml,env} '*'{config,settings}'*.'{json,xml} {config,settings}.{php,py}; do
  wanted+=(-o -iname "$name")
done
while IFS= read -r -d '' found; do
  if [ -d "$found" ]; then emit unreadable "$found" files; else emit files "$found" ''; fi
done < <(
  IFS=
  for pattern in "\${files[@]}"; do
    for found in $pattern; do [ ! -f "$found" ] || is_data "$(realpath -- "$found")" || printf '%s\0' "$found"; done
  done
  find "$here" -mindepth 1 -maxdepth 4 \( "\${skipped[@]}" \) -prune -o \
    \( -xtype f \( "\${wanted[@]}" \) -o -type d ! -readable \) -printf '%P\0'
)

# Only the schedule and the programs' paths, because arguments can be passwords.
jobs_in() { # the number of fields between the schedule and the command
  while read -ra words; do
    case \${words[0]:-} in @*) n=1 ;; [0-9*]*) n=5 ;; *) continue ;; esac
    program=
    for word in "\${words[@]:n+$1}"; do
      if [[ $word =~ ^[[:alnum:]_./-]+\.(sh|py|php|jar|js|sql)$ ]]; then program=$word; break; fi
      [[ -n $program || ! $word =~ ^[[:alnum:]_./-]+$ || $word = cd ]] || program=$word
    done
    emit jobs "cron:$program" "\${words[*]:0:n}"
  done
}
jobs_in 0 < <(crontab -l)
jobs_in 1 < <(grep -hsF -e "$here/" -e "$here " /etc/crontab /etc/cron.d/*)
printf end`;

const kinds = ['links', 'files', 'jobs'] as const;

const findingsIn = (output: string): Findings => {
  const records = [...output.matchAll(/([^\0]*)\0([^\0]*)\0([^\0]*)\0/g)];
  const findings: Findings = { items: [], unknown: [] };
  for (const kind of kinds) {
    const all = records.filter((record) => record[1] === kind);
    const distinct = new Map(all.map(([, , name = '', detail]) => [name, detail]));
    for (const [name, detail] of [...distinct].sort()) {
      const item: FoundItem = { kind, name, ...(detail && { detail }) };
      findings.items.push(kind === 'jobs' ? { ...item, obstacle: 'outsideDatabase' } : item);
    }
    if (all.length > maxOfKind) findings.unknown.push({ kind, error: english('coverage.tooMany') });
    const closed = records.find((record) => record[1] === 'unreadable' && record[3] === kind);
    if (closed) findings.unknown.push({ kind, needs: `r-x (${closed[2]})` });
  }
  return findings;
};

export const surveyHost = async (
  { shell, folder, env, secrets }: NonNullable<UpgradeTarget['journal']>,
  { folders = [], files = [] }: Extract<SurveyRequest, { part: 'host' }>,
  signal: AbortSignal,
): Promise<Findings> => {
  const program = [
    `limit=${maxOfKind} backups=${quote(env.BACKUP_FOLDER ?? 'perennial-backups')}`,
    `folders=(${folders.map(quote).join(' ')}) files=(${files.map(quote).join(' ')})`,
    script,
  ].join('\n');
  const path = env.PATH ? `PATH=${quote(env.PATH)}\n` : '';
  const call = `${path}cd ${quote(folder)} && exec bash --norc -c ${quote(program)} </dev/null\n`;
  const { stdout, stderr } = await shell.run(call, { signal });
  if (!stdout.endsWith('end')) throw new Error(endOf(stderr, secrets));
  return findingsIn(stdout);
};
