#: Shows the files that a rebuild compares. The list is also in packages/runbooks/src/channel/node-files.ts.
# Links are not followed, and passwords in mount options do not leave the node.
show_node_files() {
  note info "runs: $asked"
  cd -P "$root/" || fail 'cannot open the root directory'
  set +f
  {
    for file in etc/systemd/system/*.mount etc/systemd/system/*.automount etc/subuid etc/subgid etc/modules \
      etc/modules-load.d/*.conf etc/modprobe.d/*.conf etc/kernel/cmdline etc/default/grub etc/default/grub.d/*.cfg \
      etc/vzdump.conf etc/exports etc/systemd/network/*.link usr/local/lib/systemd/network/*.link etc/sysctl.conf \
      etc/sysctl.d/*.conf etc/udev/rules.d/*.rules; do
      case $file in *[!A-Za-z0-9/._@:+\\-]*) continue ;; esac
      [ ! -L "$file" ] && [ -f "$file" ] && [ "$(realpath "$file")" = "${PWD%/}/$file" ] || continue
      printf '/%s\n' "$file"
      if [ "$(wc -c <"$file")" -gt 16384 ] || grep -q 'PRIVATE.KEY' "$file"; then continue; fi
      sed -E -e "s/\\b(pass(word2?|wd|phrase)?|secret|token)=(\"[^\"]*\"|'[^']*'|(,,|[^,])+)/\\1=********/gI" \
        -e 's/\b(user(name)?=[^ ,%]*%)[^,]+/\1********/g' -e 's|(://[^/ :@]*:)[^/ ]*@|\1********@|g' \
        -e 's/^/|/' "$file" && printf '\n.\n'
    done
    echo end
  } | head -c "$longest"
}

