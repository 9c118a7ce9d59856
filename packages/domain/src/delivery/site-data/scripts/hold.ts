/**
 * The writer hold's scripts. Before a step changes anything, it leaves a script `ID.release` that reverts it.
 * The built-in step also keeps a ledger, with a line for each change: scope, kind, name, and the statements that make
 * and revert it. The scope `data` marks what a restore brings back.
 */
import { bash } from './bash.ts';

/** `perennial-hold/SITE` does not name the upgrade, so that a later one releases what a failed one has left. */
export const holdFolder = bash`
dir=perennial-hold/$PERENNIAL_SITE
say() { local IFS=$'\t'; echo "writer$IFS$*"; }
[ ! -e "$dir/released" ] || { say released "$(<"$dir/released")"; rm "$dir/released"; }`;

export const leaveReleaseScript = bash`
put() { (umask 077 && mkdir -p "$dir" && cat >"$dir/$1.new") && sync "$dir/$1.new" && mv "$dir/$1.new" "$dir/$1" && sync "$dir"; }
put release.sh <<'SH'
# Lets the writers that an upgrade holds work again. Run it with bash, with the database password in MYSQL_PWD or PGPASSWORD.
dir=$(cd "$(dirname "$0")" && pwd) && cd "$dir/../.." || exit
failed=0 found=0
for part in "$dir"/*.release; do
  [ -e "$part" ] || continue
  found=1
  bash -e -o pipefail "$part" && rm "$part" || failed=1
done
[ $failed = 0 ] || exit 1
[ $found = 0 ] || date +%s%3N >"$dir/released"
echo 'No writer is held now.'
SH`;

export const runRelease = bash`
if [[ \${PERENNIAL_HAS_HELD:-} && ! -d $dir ]]; then
  echo "$dir is missing. Give the held writers their access back manually, create that folder, and retry." >&2
  exit 1
fi
if [ -e "$dir/$step.release" ]; then
  bash -e -o pipefail "$dir/$step.release"
  rm "$dir/$step.release"
fi`;

/**
 * A grant on something that the release has dropped is kept in `UPGRADE.gone`, because a rollback brings that back.
 * `UPGRADE.left` is the access as the upgrade left it, and `found` as a later hold found it, both while held.
 * What the customer changed in between outlasts a restore. Without them, the snapshot's state returns.
 */
export const ledger = bash`
decode() { printf %b "$(sed 's/$/3b0a/; s/../\\x&/g')"; }
# Runs field $1 of the lines on its input. Prints those that fail, each with its error.
replay() {
  local lines error half
  mapfile -t lines
  [ -n "\${lines[*]:-}" ] || return 0
  half=$((\${#lines[@]} / 2))
  # Each job needs its own session.
  if [[ $half = 0 || \${lines[*]} != *$'\tjob\t'* ]]; then
    error=$(printf '%s\n' "\${lines[@]}" | cut -f"$1" | decode | execute "\${lines%%$'\t'*}" 2>&1) && return
    [ $half != 0 ] || { printf '%s\t%s\n' "$lines" "\${error//$'\n'/ }"; return; }
  fi
  printf '%s\n' "\${lines[@]:0:half}" | replay "$1"
  printf '%s\n' "\${lines[@]:half}" | replay "$1"
}
note_access() {
  local name all
  [ ! -e "$dir/$1" ] || return 0
  # A database may be missing, which must stop neither a release nor a rollback.
  if all=$(for name in "\${held_databases[@]}"; do access_of "$name" || exit; done); then put "$1" <<<"$all"; fi
}
release() {
  local failed scope kind name give
  note_access "$upgrade.left"
  touch "$dir"/{ledger,users}
  failed=$(tac "$dir/ledger" | replay 5)
  if grep -avE '^$|ERROR (1049|1054|1133|1146|1305|1410|1539)|(3D000|42704):' <<<"$failed" | cut -f3,6 >&2; then fail 'These are still held. Fix the cause and release again.'; fi
  sed -n /^grant/p <<<"$failed" | cut -f1-5 >>"$dir/$upgrade.gone"
  while IFS=$'\t' read -r scope kind name _ give _; do
    [ "$scope" != grant ] || name+=" ($(decode <<<"$give" | sed -E 's/^GRANT (.*) TO .*/\1/; s/\x60//g' | tr -s ' '))"
    [ -z "$scope" ] || say gone "$kind" "$name"
  done <<<"$failed"
  after_release
  rm -f "$dir"/{ledger,users,spared,report,found}
}
touch "$dir"/{ledger,users,spared,report}
upgrade=$PERENNIAL_UPGRADE
mapfile -t held_databases <<<"\${PERENNIAL_DATABASES:-$db}"
bare=$(sed -E 's#^([^/]*//[^:/?]*):[^/?]*@#\1@#; s/(password=)[^&]*/\1/gI' <<<"$url")
{
  declare -p dir upgrade held_databases bare
  declare -p client PG{HOST,PORT,USER,DATABASE,SERVICE} MYSQL_DATABASE 2>/dev/null || true
  declare -f
  echo 'export LC_ALL=C; url=\${BACKUP_DATABASE_URL:-\${DATABASE_URL:-$bare}}; db_connect; release'
} | put "$step.release"
if [[ \${PERENNIAL_HOLD_PHASE:-} = restored && -e $dir/$upgrade.baseline ]]; then
  if [ -e "$dir/found" ]; then carry_over "$dir"/{"$upgrade.left",found,"$upgrade.baseline",ledger}
  else sed /^data/d "$dir/ledger" | cat "$dir/$upgrade.baseline" - | put ledger; fi
fi
if [ -e "$dir/$upgrade.gone" ]; then cat "$dir/ledger" "$dir/$upgrade.gone" | put ledger; rm "$dir/$upgrade.gone"; fi`;

/** Ends with the name of an account, in a configuration file or a command. Both grep and JavaScript read it. */
export const accountPattern = `(user(_?name| id)?|uid|login)[^a-zA-Z0-9_,;]{1,8}(value=.)?[a-zA-Z0-9_.-]+|://[a-zA-Z0-9_.-]+| -u[ "']*[a-zA-Z0-9_.-]+`;

/**
 * Sets `used` to the accounts that the plan's commands use, and `configured` to those in the site's configuration.
 * It needs `pattern`, `command_accounts` and `command_files`.
 */
export const applicationAccounts = bash`
names() { { grep -IhoiE -- "$pattern" "$@" 2>/dev/null || true; } | sed -E 's/^ -[uU]/ /; s/.*[^a-zA-Z0-9_.-]//'; }
names_in() { while IFS= read -r file; do [ ! -f "$file" ] || head -c 1M -- "$file" 2>/dev/null | names || true; done; }
used=$(names <<<"$command_accounts"; sed '/\.sh$/d' <<<"$command_files" | names_in)
configured=$({
  printf '%s\n' "$command_files" "\${PERENNIAL_FILES:-}" ~/.my.cnf
  find -L . -maxdepth 4 \( -name '*perennial*' -o -name node_modules \) -prune -o -regextype posix-extended \
    -iregex '.*(\.(cnf|conf|cfg|ini|env|properties|ya?ml|toml)|(config|settings|database|context)[^/]*)' -print 2>/dev/null || true
} | names_in; env | sed -E '/^(PERENNIAL_|(BACKUP_)?DATABASE_|PGUSER=|USER=)/d' | names)
connection=$(url=\${DATABASE_URL:-}; url_part() { [ "$1" != user ] || echo "$2"; }; [ -z "$url" ] || read_url)`;

/**
 * Locking the application out would fail a sound upgrade. So while its account is unknown, any account is spared that may
 * change most tables, unless it is still connected although the application has stopped.
 */
export const hold = bash`
has() { [[ $'\n'$1$'\n' = *$'\n'"$2"$'\n'* ]]; }
excluded() { grep -qxf <(sed '/^$/d; s/[].^$\\[]/\\&/g; s/\*/.*/g' <<<"$1") <<<"$2"$'\n'"$3"; }
change() {
  local lines failed
  lines=$(cat)
  [ -n "$lines" ] || return 0
  cat "$dir/ledger" - <<<"$lines" | put ledger
  failed=$(replay 4 <<<"$lines" | sed -E '/ERROR (1141|1147|1403|1539)/d')
  [ -n "$failed" ] || return 0
  if grep -avE 'ERROR (1044|1142|1143|1227|1370)|(42501|0100[67]):' <<<"$failed" | cut -f3,6 >&2; then exit 1; fi
  { grep -vxFf <(cut -f1-5 <<<"$failed") "$dir/ledger" || true; } | put ledger
  refused+=$'\n'$(cut -f3 <<<"$failed")
}
refused= connected= rows=()
for name in "\${held_databases[@]}"; do
  found=$(jobs_of "$name" 2>/dev/null) || say unheld job '*' unknown
  taken=
  while IFS=$'\t' read -r job obstacle _ take give; do
    [ -n "$job" ] || continue
    ! excluded "\${PERENNIAL_EXCLUDED_JOBS:-}" "$job" "$name.$job" || obstacle=excluded
    job=$name.$job
    [ "$obstacle" = - ] || { say unheld job "$job" "$obstacle"; continue; }
    say held job "$job" >>"$dir/report"
    change < <(printf '%s\tjob\t%s\t%s\t%s' "$job_scope" "$job" "$take" "$give")
    if has "$refused" "$job"; then say unheld job "$job" noPrivilege; else taken+=$'\n'$take; fi
  done <<<"$found"
  # When MySQL's scheduler starts an event, it writes back the status that it read, which can undo a DISABLE.
  for ((round = 0; ; round++)); do
    [ -z "$taken" ] || sleep 0.3
    for ((n = 0; n < 60; n++)); do [ "$(running_jobs "$name")" != 0 ] || break; sleep 0.5; done
    [ -n "$taken" ] || break
    found=$(jobs_of "$name" 2>/dev/null | cut -f4 | grep -xFf <(echo "$taken")) || break
    [ $round -lt 9 ] || fail "A scheduled job of $name keeps enabling itself. Disable it manually, and retry."
    for take in $found; do decode <<<"$take" | execute "$job_scope" >/dev/null; done
  done
  found=$(accounts "$name" 2>/dev/null) || say unheld account '*' unknown
  rows+=("$found")
  connected+=$'\n'$(sessions "$name" | cut -f1)
done
pick() { printf '%s\n' "\${rows[@]}" | awk -F'\t' -v OFS='\t' "NF && $1" | sort -u; }
own=$connection$'\n'$(pick '$4 { print $2 }')
broad=$(pick '$5 { print $2 }')
! grep -qxFf <(sed '/^$/d' <<<"$broad") <<<"$used"$'\n'"$configured" || known=1
declare -A why
while IFS=$'\t' read -r account user obstacle; do
  if [[ $obstacle != serverWide ]] && has "$(<"$dir/spared")" "$account"; then obstacle=application
  elif has "$own" "$user"; then obstacle=ownAccount
  elif excluded "\${PERENNIAL_EXCLUDED_ACCOUNTS:-}" "$user" "$account"; then obstacle=excluded
  elif [ "$obstacle" = serverWide ] || [ "$detect" = 0 ]; then :
  elif has "$used" "$user" || { has "$broad" "$user" && { has "$configured" "$user" || { [ "$known" = 0 ] && ! has "$connected" "$user"; }; }; }; then
    obstacle=application
    echo "$account" >>"$dir/spared"
  fi
  why["$account"]=$obstacle
done < <(pick '1 { print $1, $2, $3 }')
# A role is left alone if an account that is not held depends on it.
wide=$(pick '$3 == "serverWide" && $5 { print $1 }')
needed=$(pick '1 { print $1, $6 }' | while IFS=$'\t' read -r account role; do [ "\${why["$account"]}" = - ] || has "$wide" "$account" || echo "$role"; done)
chosen=
while IFS=$'\t' read -r account user role; do
  [ "\${why["$account"]}" = - ] && ! has "$needed" "$role" || continue
  chosen+=$role$'\n'
  echo "$user" >>"$dir/users"
  say held account "$account" >>"$dir/report"
done < <(pick '1 { print $1, $2, $6 }')
for i in "\${!rows[@]}"; do
  [ -n "$chosen" ] || break
  name=\${held_databases[i]}
  awk -F'\t' 'NR == FNR { chosen[$0]; next } NF && $6 in chosen && !seen[$6 $7]++' <(echo "$chosen") - <<<"\${rows[i]}" | account_changes "$name" | change
  [ -z "\${rows[i]}" ] || rows[i]=$(accounts "$name")
done
end_sessions
case \${PERENNIAL_HOLD_PHASE:-again} in
  baseline) rm -f "$dir"/{"$upgrade.left",found}; sed -n /^data/p "$dir/ledger" | put "$upgrade.baseline" ;;
  again) [ ! -e "$dir/$upgrade.left" ] || note_access found ;;
esac
sort -u "$dir/report"
# Accounts that the server still lists as writers are not held.
while IFS=$'\t' read -r account role; do
  obstacle=\${why["$account"]:--}
  if [ "$obstacle" = - ]; then has "$needed" "$role" && obstacle=sharedRole || obstacle=noPrivilege; fi
  say unheld account "$account" "$obstacle"
done < <(pick '1 { print $1, $6 }')`;
