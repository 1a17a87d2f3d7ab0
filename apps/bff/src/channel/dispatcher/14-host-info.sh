#: Reports path types and temperatures.
# Only the type of each path is shown, never its content. A mount that hangs ends the list early.
show_path_types() {
  read_input "$1" '/[^[:cntrl:]]*'
  note info "runs: $asked"
  # shellcheck disable=SC2016
  types=$(printf '%s' "$text" | clean timeout -s KILL 5 sh -c 'while IFS= read -r path; do
    if [ -d "$0$path" ]; then echo directory
    elif [ -b "$0$path" ] || [ -c "$0$path" ]; then echo device
    elif [ -e "$0$path" ]; then echo other
    else echo missing; fi
  done' "$root" 2>/dev/null 4>&-)
  printf '%s\n' "$types"
}

# A sensor that sleeps cannot be read; the others still count.
show_temperatures() {
  note info "runs: $asked"
  clean timeout 20 find -L "$root/sys/class/hwmon" -maxdepth 2 '(' -name name -o -name 'temp*_label' -o -name 'temp*_input' ')' \
    -exec grep -Hs . '{}' + 2>/dev/null | head -c "$longest"
}

