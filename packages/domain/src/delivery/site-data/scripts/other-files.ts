/** What a backup holds outside the data folders: configuration files, and the targets of links. */
import { bash } from './bash.ts';

/**
 * Adds the folders behind covered links to `paths`, and sets `singles` to the covered files and what they link to.
 * A safety copy also takes the snapshot's, which the restore replaces even if no link leads there any more.
 * A scratch copy takes nothing outside itself.
 */
export const resolveCovered = bash`
is_extra() {
  local j
  for j in "\${!paths[@]}"; do [[ $1/ != "\${paths[j]}"/* ]] || return; done
  [[ $1 = "\${PERENNIAL_SCRATCH:-}"/* ]]
}
in_snapshot() { [ "$kind" != safety-copy ] || cat "$root/\${PERENNIAL_SITE:-}/\${PERENNIAL_UPGRADE:-}"/snapshot-*/"$1" 2>/dev/null || true; }
files=\${PERENNIAL_FILES:-} singles=
while IFS= read -r target; do
  is_extra "$target" || continue
  if [ -d "$target" ]; then add_folder "$target"; else files+=$'\n'$target; fi
done < <({ echo "\${PERENNIAL_LINKS:-}"; in_snapshot targets; } | xargs -d '\n' realpath -qe -- | sort -u)
while IFS= read -r file; do
  while [ -n "$file" ]; do
    file=$(realpath -m -- "$(dirname -- "$file")")/\${file##*/}
    is_extra "$file" && [[ $'\n'$singles != *$'\n'"$file"$'\n'* ]] || break
    [[ ! -d $file || $kind = safety-copy ]] || fail "$file is a folder. List it in folders, not in cover.files."
    singles+=$file$'\n'
    target=$(readlink "$file") || break
    [[ $target = /* ]] && file=$target || file=\${file%/*}/$target
  done
done < <(echo "$files"; in_snapshot singles)`;

/**
 * The comparison follows links, so what they lead to is saved too. Both functions end each path with a NUL.
 * find reports loops, and folders that a safety copy may lack, but lists the rest.
 */
export const linkTargets = bash`
links() {
  local i link skip=(-name '.perennial*')
  while IFS= read -r link; do
    [ -z "$link" ] || skip+=(-o -path "$(realpath -sm -- "$link" | sed 's/[[*?\]/\\&/g')")
  done <<<"\${PERENNIAL_EXCLUDED_LINKS:-}"
  for i in "\${!folders[@]}"; do
    find -L "$(realpath -sm -- "\${folders[i]}")" -mindepth 1 \( "\${skip[@]}" \) -prune -o -xtype l -print0 2>/dev/null || true
  done
}
link_targets() {
  links | while IFS= read -rd '' link; do
    target=$(realpath -qe "$link") && is_extra "$target" || continue
    for path in "\${paths[@]}" "$root"; do
      [[ $path/ = "\${target%/}"/* ]] || continue
      echo "WARNING: $link leads to $target, which contains $path. It is saved only as a link." >&2
      continue 2
    done
    printf '%s\0' "$target"
  done | sort -zu
}`;

/** The built-in restore only puts missing files back behind a link that is not covered. A vendor's own may replace them. */
export const keepsLinkedFiles = (restore = ''): boolean => /linked\.tar.*--skip-old-files/.test(restore);

/** A file that is unchanged is left alone, and one that can be is rewritten in place, because a container may mount it. */
export const replaceSingles = bash`
each_changed_file() { # function
  local file
  while IFS= read -r file; do
    member=(-P --no-unquote --no-wildcards "$file")
    if tar -tf "$backup/singles.tar" "\${member[@]}" &>/dev/null; then
      tar -df "$backup/singles.tar" "\${member[@]}" &>/dev/null || "$1" "$file" saved
    elif [[ -e $file || -L $file ]]; then "$1" "$file" added; fi
  done <"$backup/singles"
}
in_place() { [[ $2 = saved && -f $1 && ! -L $1 && -w $1 && (-O $1 || $EUID = 0) ]]; }
check_file() { in_place "$@" || [[ -w \${1%/*}/ || ! -e \${1%/*}/ ]] || fail "$(id -un) cannot replace $1. Nothing was restored."; }
replace_file() {
  in_place "$@" || remove_tree "$1"
  [ "$2" = saved ] || return 0
  (umask 022 && mkdir -p "\${1%/*}/")
  extract "$backup/singles.tar" / --overwrite "\${member[@]}"
  sync -f "\${1%/*}/"
}`;
