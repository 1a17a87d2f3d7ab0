export const guestUpdate = {
  'guest-update.title': 'Update {{name}}',
  'guest-update.title-many_one': 'Update {{name}}',
  'guest-update.title-many': 'Update {{count}} guests',
  'guest-update.title-check_one': 'Check {{name}} for updates',
  'guest-update.title-check': 'Check {{count}} guests for updates',
  'guest-update.title-clean-snapshot': 'Delete the snapshot from before the update of {{name}}',
  'guest-update.title-clean-protection': 'Unprotect the backup from before the update of {{name}}',
  'guest-update.title-clean-backup': 'Delete the backup from before the update of {{name}}',
  'guest-update.costs': 'Services restart while their packages are installed',
  'guest-update.off': 'Updates are turned off for this guest. Turn them on in its Updates tab.',
  'guest-update.windows': 'Windows has its own updater. Use Windows Update in the guest.',
  'guest-update.oci': 'This container was made from an OCI image. Recreate it from a newer image.',
  'guest-update.appliance': '{{system}} has its own updater',
  'guest-update.no-package-manager':
    '{{system}} has none of apt, dnf, zypper, apk and pacman. Update it with its own tools.',
  'guest-update.read-only': '{{system}} has a read-only system. Update it with its own tools.',
  'guest-update.no-agent': 'The guest agent is off. Install qemu-guest-agent in the VM and enable it under Options.',
  'guest-update.agent-silent': 'The guest agent does not respond. Start qemu-guest-agent in the VM.',
  'guest-update.agent-blocked':
    'The guest agent may not run commands. To allow it, edit /etc/sysconfig/qemu-ga in the VM and restart the agent.',
  'guest-update.went-back': 'The guest has been rolled back or restored since the last check',
  'guest-update.not-running': 'The guest is not running',
  'guest-update.root-only': 'Containers are updated over SSH access, which only root@pam can use',
  'guest-update.no-ssh': 'Containers are updated over SSH access, which is not set up for {{node}} or did not respond',
  'guest-update.old-dispatcher': 'The SSH script on {{node}} is too old for container updates',
  'guest-update.not-enabled': 'Container updates are not enabled in the SSH access of {{node}}',
  'guest-update.no-answer': 'The guest did not answer in time',
  'guest-update.count-refresh': 'The package lists could not be refreshed',
  'guest-update.count-repository-changed':
    'A repository has changed its origin or release. Review and accept it in the guest.',
  'guest-update.count-locked': 'Another process is using the package manager',
  'guest-update.count-interrupted': 'An earlier installation was interrupted. Finish it in the guest.',
  'guest-update.count-confined':
    'SELinux keeps the guest agent from using the package manager. Update this VM by hand, or change its policy.',
  'guest-update.count-unreadable': 'The answer could not be read',
  'guest-update.count-unreadable_words': 'The answer could not be read: {{words}}',
  'guest-update.is-updating': 'The guest is being updated',
  'guest-update.check-only':
    'Package lists are refreshed in one guest after another. Nothing is installed, and no guest is started.',
  'guest-update.last-check-failed': 'The last check for updates failed, so the update may fail too',
  'guest-update.will-count': 'The package lists are refreshed first. If nothing is waiting, nothing else happens.',
  'guest-update.packages_one':
    '{{count}} package was waiting at the last check: {{names}}. Newer updates are installed too.',
  'guest-update.packages':
    '{{count}} packages were waiting at the last check: {{names}}. Newer updates are installed too.',
  'guest-update.removes': 'The update removes {{name}}',
  'guest-update.changes-release': 'The update moves the system to another release: {{release}}',
  'guest-update.review-removals': 'The update would remove {{names}}. Update this guest on its own to accept that.',
  'guest-update.review-release':
    'The update would move the system to {{release}}. Update this guest on its own to accept that.',
  'guest-update.pacman-by-hand':
    'Systems with pacman are only updated by hand, because their updates can need manual steps',
  'guest-update.broke-before':
    'The last update of this guest went wrong. The same versions may break it again, and what is broken now will not be noticed.',
  'guest-update.broke-before-batch': 'The last update went wrong. Update this guest on its own to retry.',
  'guest-update.protected-limit':
    'This guest has reached the limit of protected backups on {{storage}} ({{limit}}), and the backup before an update is protected. Unprotect another one, or raise the limit.',
  'guest-update.pending': 'A reboot applies these pending settings, and a rollback discards them: {{names}}',
  'guest-update.step-restart-off': 'If a reboot has left it off: start it',
  'guest-update.will-snapshot': 'A snapshot is taken first, and deleted after {{days}} d',
  'guest-update.will-back-up':
    'This guest cannot have a snapshot, so it is backed up to {{storage}} first. No other backup is pruned. This one is deleted after {{days}} d, if the storage allows that.',
  'guest-update.no-way-back':
    'This guest cannot have a snapshot, and no backup storage is available for it. Choose one in its Updates tab.',
  'guest-update.will-check':
    'Services, ports, Docker containers, addresses, the default route and the HTTP status of common web ports are compared before and after',
  'guest-update.will-check-page':
    'Services, ports, Docker containers, addresses, the default route and the HTTP status of common web ports and of {{webPage}} are compared before and after',
  'guest-update.newest-only':
    'On {{storages}}, only the newest snapshot can be rolled back to. If another tool takes one during the update, the automatic rollback fails.',
  'guest-update.will-roll-back':
    'If the update breaks the guest, it is rebooted once and then rolled back, at most {{minutes}} min after the snapshot. Everything written since the snapshot is lost, and so are changes to its settings in PVE.',
  'guest-update.settings-rolled-back': 'Changes to these settings were rolled back too: {{names}}',
  'guest-update.not-rolled-back':
    'A rollback does not restore data on network shares or in other guests, such as a migrated database',
  'guest-update.outside-snapshot': 'The snapshot does not contain {{names}}',
  'guest-update.will-ask': 'If the update breaks the guest, it is rebooted once. You decide about a rollback.',
  'guest-update.will-offer-restore':
    'If the update breaks the guest, it is rebooted once. The backup is never restored without your confirmation.',
  'guest-update.own-guest': 'Steward runs in this guest, so it is neither rebooted nor rolled back automatically',
  'guest-update.order': 'Order of the guests: {{names}}. Estimated total: {{minutes}} min.',
  'guest-update.order-alone': 'Last, and each on its own: {{names}}',
  'guest-update.many-roll-back':
    'Rolled back automatically if the update breaks them, which loses everything written since the snapshot: {{names}}',
  'guest-update.many-back-up': 'Backed up instead of a snapshot, and never restored automatically: {{names}}',
  'guest-update.downtime': 'Expected reboots of up to {{minutes}} min: {{names}}',
  'guest-update.no-downtime': 'No reboot is expected, unless a library in use is replaced',
  'guest-update.stops-after': 'No further update starts once two guests have broken or could not be checked',
  'guest-update.step-count': 'Refresh the package lists',
  'guest-update.step-record': 'Record what works',
  'guest-update.step-backup': 'Back up to {{storage}}',
  'guest-update.step-install': 'Start the installation',
  'guest-update.step-wait': 'Wait for the installation',
  'guest-update.step-resume': 'If it was interrupted: finish the installation',
  'guest-update.step-wait-resume': 'Wait for the rest of the installation',
  'guest-update.step-reboot': 'If the update needs it: reboot',
  'guest-update.step-check': 'Compare with what worked before',
  'guest-update.network-not-checked': 'Not checked: addresses and default route. The guest needs the command ip.',
  'guest-update.web-not-checked': 'Not checked: the HTTP status of web ports. The guest needs curl, bash or nc.',
  'guest-update.interrupted-by-migration': 'The guest was migrated to {{node}} during the update',
  'guest-update.interrupted-by-reboot': 'Node {{node}} rebooted during the update',
  'guest-update.undecided': 'Not as before, for an unknown reason: {{names}}',
  'guest-update.step-restart': 'If something is broken: reboot once',
  'guest-update.step-check-restart': 'Check again after that reboot',
  'guest-update.step-ha-stop': 'If it is still broken: stop it through HA',
  'guest-update.step-rollback': 'If it is still broken: roll back to the snapshot',
  'guest-update.step-start': 'Start it after the rollback',
  'guest-update.step-check-rollback': 'Check again after the rollback',
  'guest-update.step-recount': 'Count the remaining updates',
  'guest-update.step-result': 'Record the result',
  'guest-update.step-discard': 'If nothing was installed: delete the snapshot',
  'guest-update.waits-for-lock': 'The guest is busy, probably with a backup',
  'guest-update.recording': 'The guest did not answer steadily',
  'guest-update.recorded-nothing': 'No service, port or web page could be recorded, so the update cannot be checked',
  'guest-update.page-down-before': 'The web page does not respond even before the update, so it is not checked',
  'guest-update.not-started': 'The guest has not confirmed the start',
  'guest-update.still-installing': 'The installation has not ended',
  'guest-update.install-none': 'The installation did not start',
  'guest-update.install-running': 'The guest stopped answering during the installation',
  'guest-update.install-failed': 'The package manager reported an error',
  'guest-update.install-changed': 'The waiting packages changed just before the installation',
  'guest-update.install-locked': 'Another process did not release the package manager',
  'guest-update.install-cut-off': 'The installation was interrupted',
  'guest-update.checking': 'The guest stayed locked, so it could not be checked',
  'guest-update.lost': 'Not working: {{names}}',
  'guest-update.not-checked': 'Could not be checked',
  'guest-update.too-late': 'Too much time has passed for an automatic rollback',
  'guest-update.result-up-to-date': 'Already up to date',
  'guest-update.result-held-back':
    'Not updated, because the last update went wrong. The guest must work, and have newer versions waiting.',
  'guest-update.result-not-installed': 'Nothing was installed',
  'guest-update.result-locked': 'Nothing was installed, because another process did not release the package manager',
  'guest-update.result-changed': 'Nothing was installed, because the waiting packages changed after they were counted',
  'guest-update.result-rolled-back': 'The update broke {{names}}. The guest was rolled back and works again.',
  'guest-update.result-rolled-back_reboot':
    'Node {{node}} rebooted during the update, and {{names}} stopped working. The guest was rolled back and works again.',
  'guest-update.result-rolled-back_migration':
    'The guest was migrated to {{node}} during the update, and {{names}} stopped working. The guest was rolled back and works again.',
  'guest-update.result-still-broken':
    'The update broke {{names}}. The guest was rolled back, but still does not work as before.',
  'guest-update.result-rollback-unchecked':
    'The update broke {{names}}. The guest was rolled back, and could not be checked afterwards.',
  'guest-update.result-rollback-failed': 'The update broke {{names}}, and the rollback did not succeed',
  'guest-update.result-broken':
    'The update broke {{names}}. Repair the guest, or return to its state before the update.',
  'guest-update.result-check-failed':
    'The guest could not be checked after the update. Look at it, and decide whether to return to its earlier state.',
  'guest-update.result-check-failed_reboot':
    'Node {{node}} rebooted during the update. The guest has not answered since, so it is not checked.',
  'guest-update.result-check-failed_migration':
    'The guest was migrated to {{node}} during the update. The guest has not answered since, so it is not checked.',
  'guest-update.result-not-repaired': 'Updated, but still broken since an earlier update: {{names}}',
  'guest-update.result-reverted':
    'The guest has its old packages again. It may have been rolled back or restored in PVE.',
  'guest-update.result-install-failed': 'Not all packages were installed. No broken service was found. See the log.',
  'guest-update.result-install-failed_reboot':
    'Node {{node}} rebooted during the update, and the installation did not finish. No broken service was found. Finish it in the guest, or roll back.',
  'guest-update.result-install-failed_migration':
    'The guest was migrated to {{node}} during the update, and the installation did not finish. No broken service was found. Finish it in the guest, or roll back.',
  'guest-update.result-unchecked': 'Updated, not checked: there was nothing to compare with',
  'guest-update.result-restarted': 'Updated. {{names}} only worked again after a reboot.',
  'guest-update.result-needs-reboot': 'Updated. The guest needs a reboot.',
  'guest-update.result-needs-reboot_checked': 'Updated. The guest needs a reboot. Checked: {{checked}}',
  'guest-update.result-outdated':
    'Updated, but these processes use the old libraries until a reboot, so the new ones are not checked: {{names}}',
  'guest-update.result-undecided':
    'Not as before the update: {{names}}. The cause may be another, such as a service that does not start at boot, so the guest was not rolled back.',
  'guest-update.result-updated_one': '{{count}} package updated',
  'guest-update.result-updated': '{{count}} packages updated',
  'guest-update.result-updated_reboot':
    'Updated. Node {{node}} rebooted during the update. Checked afterwards: {{checked}}',
  'guest-update.result-updated_migration':
    'Updated. The guest was migrated to {{node}} during the update. Checked afterwards: {{checked}}',
  'guest-update.result-updated_checked_one': '{{count}} package updated. Checked: {{checked}}',
  'guest-update.result-updated_checked': '{{count}} packages updated. Checked: {{checked}}',
  'guest-update.review': 'Review the update',
  'guest-update.offer-rollback': 'Roll back to before the update',
  'guest-update.offer-restore': 'Restore the backup from before the update',
  'guest-update.kept': 'The snapshot or backup is kept, because the update may have left the guest broken',
  'guest-update.nothing-to-clean': 'The snapshot or backup is gone, or a user has edited it to keep it',
  'guest-update.left-to-server':
    'The account of {{storage}} may not delete backups, so this one stays until the Backup Server prunes it',
  'guest-update.own-backup': 'Steward made {{volid}} for the update',
  'guest-update.cancelled-unchecked':
    'Cancelled before the check had ended, so the guest may be broken. An installation that has begun continues.',
} as const
