#: The entry point, with the list of all allowed commands. Must come last.
# Only the units above give this file words; sshd starts it without any.
if [ "${1-}" = return-network ]; then
  asked='interfaces return'
  return_network
fi
if [ "${1-}" = upgrade ]; then
  asked="packages upgrade $2"
  upgrade_now "$2"
fi
[ -n "$asked" ] || refuse 'there is no shell here'
[ ${#asked} -le 400 ] || refuse 'too long'
case $asked in *[!A-Za-z0-9\ ./:@=_-]*) refuse 'a character that no command needs' ;; esac
# Split at blanks, nothing else: no quotes, no patterns (set -f), no evaluation.
# shellcheck disable=SC2086
set -- $asked
[ "$*" = "$asked" ] || refuse 'blanks that do not part two words'
count=$#

case $asked in
  'qm unlock '*) words 3 && vmid "$3" && run 30 qm unlock "$3" ;;
  'pct unlock '*) words 3 && vmid "$3" && run 30 pct unlock "$3" ;;
  'pct unmount '*) words 3 && vmid "$3" && run 60 pct unmount "$3" ;;
  'lock-holders '*) words 2 && lock_file "$2" && lock_holders "$2" ;;
  'path-types '*) words 2 && bytes "$2" && show_path_types "$2" ;;
  'guest-config move '*) words 6 && kind "$3" && vmid "$4" && node "$5" && node "$6" && move_config "$3" "$4" "$5" "$6" ;;
  'zfs list -H -t snapshot -o name -s creation '*) words 10 && dataset "${10}" && run 20 zfs list -H -t snapshot -o name -s creation "${10}" ;;
  'zpool scrub '*) words 3 && zfs_pool "$3" && run 120 zpool scrub "$3" ;;
  'zpool status -v '*) words 4 && zfs_pool "$4" && run 20 zpool status -v "$4" ;;
  'datasets list '*) words 3 && zfs_name "$3" && list_datasets filesystem,volume "$3" ;;
  'datasets with-snapshots '*) words 3 && zfs_name "$3" && list_datasets filesystem,volume,snapshot "$3" ;;
  'space thin') run 30 lvs --noheadings --units b --nosuffix -o lv_full_name,lv_size,data_percent ;;
  'space zfs') run 30 zfs list -Hp -t filesystem,volume,snapshot -o name,used,usedbysnapshots,usedbyrefreservation ;;
  'space root') measure_root ;;
  'pct fstrim '*) words 3 && vmid "$3" && run_with_receipt 1800 "trim-$3" pct fstrim "$3" ;;
  'apt-get clean') run_with_receipt 60 clean apt-get clean ;;
  'thin-pool grow-data '*) words 4 && pool "$3" && mebibytes "$4" && grow_pool --size "$3" "$4" ;;
  'thin-pool grow-metadata '*) words 4 && pool "$3" && mebibytes "$4" && grow_pool --poolmetadatasize "$3" "$4" ;;
  'systemctl is-active '*) words 3 && service "$3" && run 20 systemctl is-active "$3" ;;
  'systemctl restart '*) words 3 && service "$3" && run 120 systemctl restart "$3" ;;
  'journalctl --no-pager -n 50 -u '*) words 6 && service "$6" && run 20 journalctl --no-pager -n 50 -u "$6" ;;
  'corosync-cfgtool -n') run 20 corosync-cfgtool -n ;;
  'pvecm status') run 20 pvecm status ;;
  'pvecm nodes') run 20 pvecm nodes ;;
  'pvecm expected '*) words 3 && votes "$3" && run 20 pvecm expected "$3" ;;
  'pvecm delnode '*) words 3 && node "$3" && run 60 pvecm delnode "$3" ;;
  'ha-manager crm-command node-maintenance enable '*) words 5 && node "$5" && run 60 ha-manager crm-command node-maintenance enable "$5" ;;
  'ha-manager crm-command node-maintenance disable '*) words 5 && node "$5" && run 60 ha-manager crm-command node-maintenance disable "$5" ;;
  'pvecm updatecerts') run 60 pvecm updatecerts ;;
  'pvecm updatecerts --unmerge-known-hosts') run 60 pvecm updatecerts --unmerge-known-hosts ;;
  'pvecm qdevice setup '*) words 4 && address "$4" && run 180 pvecm qdevice setup "$4" ;;
  'pvecm qdevice remove') run 180 pvecm qdevice remove ;;
  'node-folder list '*) words 3 && node "$3" && show_folder "$3" ;;
  'node-folder remove '*) words 4 && node "$3" && sha256 "$4" && remove_folder "$3" "$4" ;;
  'node-keys list '*) words 3 && node "$3" && list_keys "$3" ;;
  'node-keys remove '*) words 3 && node "$3" && remove_keys "$3" ;;
  'cat /etc/pve/corosync.conf') run 20 cat "$root/etc/pve/corosync.conf" ;;
  'corosync-conf replace '*) words 4 && sha256 "$3" && bytes "$4" && replace_corosync "$3" "$4" ;;
  'cat /etc/corosync/corosync.conf') run 20 cat "$root/etc/corosync/corosync.conf" ;;
  'corosync-conf replace-local '*) words 4 && sha256_or_none "$3" && bytes "$4" && replace_local_corosync "$3" "$4" ;;
  'cat /etc/network/interfaces') run 20 cat "$root/etc/network/interfaces" ;;
  'interfaces append '*) words 4 && sha256 "$3" && bytes "$4" && append_interfaces "$3" "$4" ;;
  'interfaces hold '*) words 4 && sha256 "$3" && timeout_seconds "$4" && hold_interfaces "$3" "$4" ;;
  'interfaces keep '*) words 3 && sha256 "$3" && keep_interfaces "$3" ;;
  'interfaces return '*) words 3 && sha256 "$3" && return_interfaces "$3" ;;
  'interfaces held') show_held ;;
  'ssh-keygen -lf '*) words 3 && key_file "$3" && run 20 ssh-keygen -lf "$root$3" ;;
  'chronyc -n tracking') run 20 chronyc -n tracking ;;
  'timedatectl show') run 20 timedatectl show ;;
  'apt-sources') run 20 grep -rs . "$root/etc/apt" '--include=*.list' '--include=*.sources' ;;
  'apt-sources read '*) words 3 && apt_file "$3" && run 20 cat "$root$3" ;;
  'apt-sources replace '*) words 5 && apt_file "$3" && sha256_or_none "$4" && bytes "$5" && replace_sources "$3" "$4" "$5" ;;
  'packages preview') preview_packages ;;
  'packages upgrade '*) words 3 && sha256 "$3" && upgrade_packages "$3" ;;
  'packages state') show_upgrade ;;
  'guest-updates enabled') show_switch "$guest_updates_flag" ;;
  'guest-updates count '*) words 3 && vmid "$3" && in_guest 260 "$3" count ;;
  'guest-updates health '*) words 3 && vmid "$3" && in_guest 60 "$3" health ;;
  'guest-updates start '*) words 5 && vmid "$3" && update_id "$4" && sha256 "$5" && in_guest 60 "$3" start "$4" "$5" ;;
  'guest-updates state '*) words 4 && vmid "$3" && update_id "$4" && in_guest 60 "$3" state "$4" ;;
  'guest-inspection enabled') show_switch "$guest_inspection_flag" ;;
  'guest-inspection run '*) words 4 && vmid "$3" && target_or_none "$4" && inspect_guest "$3" "$4" ;;
  'guest-inspection attachments '*) words 3 && vmid "$3" && in_guest 45 "$3" attachments ;;
  'guest-tests enabled') show_switch "$guest_tests_flag" ;;
  'guest-tests run '*) words 5 && vmid "$3" && user_id "$4" && attachment_key "$5" && test_access "$3" "$4" "$5" ;;
  'guest-applications enabled') show_switch "$guest_applications_flag" ;;
  'guest-applications list '*) words 3 && vmid "$3" && in_guest 120 "$3" apps ;;
  'guest-applications count '*) words 3 && vmid "$3" && in_guest 260 "$3" apps-count ;;
  'guest-applications health '*) words 4 && vmid "$3" && project "$4" && in_guest 60 "$3" app "$4" ;;
  'guest-applications start '*) words 6 && vmid "$3" && update_id "$4" && project "$5" && update_action "$6" && in_guest 60 "$3" app-start "$4" "$5" "$6" ;;
  'guest-applications state '*) words 5 && vmid "$3" && update_id "$4" && update_action "$5" && in_guest 60 "$3" app-state "$4" "$5" ;;
  'guest-applications restart '*) words 5 && vmid "$3" && project "$4" && compose_service "$5" && in_guest 120 "$3" app-restart "$4" "$5" ;;
  'attachments '*) words 2 && bytes "$2" && show_attachments "$2" ;;
  'snippet read '*) words 4 && storage "$3" && snippet "$4" && read_snippet "$3" "$4" ;;
  'snippet write '*) words 6 && storage "$3" && snippet "$4" && sha256_or_none "$5" && bytes "$6" && write_snippet "$3" "$4" "$5" "$6" ;;
  'snippet remove '*) words 5 && storage "$3" && snippet "$4" && sha256 "$5" && remove_snippet "$3" "$4" "$5" ;;
  'node-files') show_node_files ;;
  'temperatures') show_temperatures ;;
  'command-versions') show_versions ;;
  'sha256sum /usr/local/sbin/steward-dispatch') run 20 sha256sum "$root/usr/local/sbin/steward-dispatch" ;;
  *) refuse 'this command is not on the list' ;;
esac
