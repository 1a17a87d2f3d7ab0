import { createHash } from 'node:crypto'
import { shellWord } from '@steward/runbooks'
import { dispatcherPath, dispatcherScript } from './dispatcher.ts'

/** Commands for the user to run as root on a node. Steward shows them, but never sends them. */
export type SshSetupCommands = { install: string; remove: string; compare: string }

const keyFile = '/etc/ssh/steward_authorized_keys'
const dropIn = '/etc/ssh/sshd_config.d/steward.conf'
/** The dispatcher runs its commands inside containers only while this file exists. */
const guestUpdatesFlag = '/etc/ssh/steward_guest_updates'
const guestUpdatesOption = '--guest-updates'

export const enableGuestUpdatesCommand = `touch ${guestUpdatesFlag}`
export const disableGuestUpdatesCommand = `rm -f ${guestUpdatesFlag}`

const heredoc = (file: string, mode: string, text: string) =>
  `install -m ${mode} /dev/stdin ${file} <<'STEWARD'\n${text}STEWARD\n`

/** `sshd -t` comes first: a server that does not start would lock everybody out. */
const reload = 'sshd -t && systemctl reload ssh'

const showSettings = 'sshd -T -C user=root,host=localhost,addr=127.0.0.1'

/**
 * Steward's key has its own file. On PVE, /root/.ssh/authorized_keys is in the cluster file system, which is read-only
 * without quorum, just when SSH access is needed (pve-cluster: src/PVE/Cluster/Setup.pm).
 *
 * sshd cannot append to `AuthorizedKeysFile`, so the drop-in repeats root's own files. It is emptied first, or sshd
 * would report its earlier list. If sshd reports nothing, the drop-in sets nothing.
 */
const writeDropIn = `install -m 0644 /dev/null ${dropIn}
install -m 0644 /dev/stdin ${dropIn} <<STEWARD
# The key files of root, and that of Steward. Install SSH access again after changing AuthorizedKeysFile.
$(${showSettings} | sed -n 's|^authorizedkeysfile \\(.*\\)|Match User root\\n    AuthorizedKeysFile \\1 ${keyFile}|p')
STEWARD
`

const writeFiles = (publicKey: string) =>
  [
    heredoc(dispatcherPath, '0755', dispatcherScript),
    heredoc(keyFile, '0600', `restrict,command="${dispatcherPath}" ${publicKey}\n`),
    writeDropIn,
  ].join('')

const scriptName = 'ssh-access.sh'
export const installScriptPath = `/api/${scriptName}`

/** Builds the install script that a node downloads. Unlike pasted commands, it stops at the first error. */
export const installScript = (publicKey: string): string => `#!/bin/sh
# Installs Steward's SSH access on this node. With ${guestUpdatesOption}, Steward may also update its containers.
set -e
case "$*" in '' | ${guestUpdatesOption}) ;; *) echo 'Usage: sh ${scriptName} [${guestUpdatesOption}]' >&2; exit 2 ;; esac
${writeFiles(publicKey)}sshd -t
systemctl reload ssh
if ! ${showSettings} | grep -q ${keyFile}; then
  echo 'sshd ignores ${dropIn}. Add "Include /etc/ssh/sshd_config.d/*.conf" at the top of /etc/ssh/sshd_config, and run this again.' >&2
  exit 1
fi
[ $# -eq 0 ] || ${enableGuestUpdatesCommand}
echo "Steward's key is installed. Now test the connection in Steward."
`

/**
 * One line that downloads the script from Steward at `address` and runs it. Nodes usually do not trust Steward's
 * certificate, so the checksum in the line is what authenticates the script.
 */
export function buildInstallCommand(publicKey: string, address: string, { guestUpdates = false } = {}): string {
  const checksum = createHash('sha256').update(installScript(publicKey)).digest('hex')
  const url = shellWord(`${address}${installScriptPath}`)
  return `(cd "$(mktemp -d)" && curl -fsSkO -m 30 ${url} && echo '${checksum} ${scriptName}' | sha256sum -c && sh ${scriptName}${guestUpdates ? ` ${guestUpdatesOption}` : ''})`
}

export function sshSetupCommands(publicKey: string): SshSetupCommands {
  return {
    install: [
      writeFiles(publicKey),
      `${reload}\n`,
      '# must name steward_authorized_keys\n',
      `${showSettings} | grep -i authorizedkeysfile\n`,
    ].join(''),
    remove: `rm -f ${dropIn} ${keyFile} ${guestUpdatesFlag} ${dispatcherPath}\n${reload}\n`,
    compare: 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub',
  }
}
