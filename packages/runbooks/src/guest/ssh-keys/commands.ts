import { escapeForPrintf, shellLine } from '../../shell-words.ts'

/** Appends the lines in `$1` that are missing. The file's last line may lack its line break. */
export const appendKeysScript =
  'umask 077 && mkdir -p .ssh && f=.ssh/authorized_keys && touch $f && printf %b "$1" | while read -r key; do ' +
  'grep -qxF -e "$key" $f || { [ -z "$(tail -c1 $f)" ] || echo; printf "%s\\n" "$key"; } >>$f || exit; done'

/** With SELinux, sshd cannot read a file that has the label of the program that made it. */
const relabel = '{ restorecon -R .ssh 2>/dev/null || true; }'

/** The command that adds keys inside a guest. It runs as their user, whose symbolic links root must not follow. */
export function addKeysCommand(user: string, keys: readonly string[]): string[] {
  // xargs would replace {} in a key's comment.
  const text = escapeForPrintf(keys.map((key) => `${key.trim()}\n`).join('')).replaceAll('{', '\\0173')
  const script = `${appendKeysScript} && ${relabel}`
  return user === 'root'
    ? ['/bin/sh', '-c', `cd ~root && ${script}`, 'sh', text]
    : ['su', '-s', '/bin/sh', '-c', `cd && ${script}`, '--', user, 'sh', text]
}

/**
 * PVE makes host keys when it creates a container, but not for a clone (pve-container: src/PVE/LXC/Setup.pm). An sshd
 * that systemd has started for a socket does not survive SIGHUP.
 */
export const renewHostKeysCommand: readonly string[] = [
  '/bin/sh',
  '-c',
  'command -v ssh-keygen >/dev/null || exit 0; rm -f /etc/ssh/ssh_host_*_key* && ssh-keygen -A && ' +
    'if [ -d /run/systemd/system ]; then systemctl try-restart ssh 2>/dev/null || ' +
    '! systemctl -q is-active sshd || systemctl restart sshd; ' +
    'elif [ -s /run/sshd.pid ]; then kill -HUP "$(cat /run/sshd.pid)"; fi',
]

/** One line for any number of containers. It fails if the command has failed in one of them. */
export const inContainers = (vmids: readonly number[], command: readonly string[]): string =>
  `printf '%s\\n' ${vmids.join(' ')} | xargs -I{} pct exec {} -- ${shellLine(command)}`
