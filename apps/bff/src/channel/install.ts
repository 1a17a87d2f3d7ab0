import { createHash } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import {
  containerAccessKinds,
  sshScriptPath,
  type ContainerAccess,
  type ContainerAccessChange,
  type SshSetupAction,
} from '@steward/contracts'
import { shellWord } from '@steward/runbooks'
import { containerSwitches } from './container-switches.ts'
import { dispatcherPath, dispatcherScript } from './dispatcher.ts'

/** Commands for the user to run as root on a node. Steward shows them, but never sends them. */
export type SshSetupCommands = { install: string; remove: string; compare: string }

const keyFile = '/etc/ssh/steward_authorized_keys'
const dropIn = '/etc/ssh/sshd_config.d/steward.conf'
const removeFiles = `rm -f ${dropIn} ${keyFile} ${Object.values(containerSwitches)
  .map(({ file }) => file)
  .join(' ')} ${dispatcherPath}`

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

/** The lines of output that Steward looks for in the terminal. */
export const scriptOutput = {
  receiving: `Receiving ${scriptName}`,
  wrongChecksum: `${scriptName}: FAILED`,
  port: 'SSH port ',
  hostKey: 'Host key ',
  install: "Steward's key is installed.",
  remove: "Steward's key is removed.",
} as const

const optionOf = (kind: ContainerAccess, isOn: boolean): string =>
  `--${isOn ? '' : 'no-'}${containerSwitches[kind].option}`
const switchOptions = containerAccessKinds.flatMap((kind) => [optionOf(kind, true), optionOf(kind, false)])
const perSwitch = (line: (kind: ContainerAccess, entry: (typeof containerSwitches)[ContainerAccess]) => string) =>
  containerAccessKinds.map((kind) => line(kind, containerSwitches[kind])).join('\n')

/**
 * Builds the script that root runs. Unlike pasted commands, it stops at the first error. Other nodes are reached as PVE
 * reaches them (pve-cluster: src/PVE/SSHInfo.pm).
 */
export const installScript = (publicKey: string): string => `#!/bin/sh
# Installs or updates Steward's SSH access on this node.
#   --nodes A,B: on these nodes of the cluster instead
#   --remove: removes it
${perSwitch((kind, { label }) => `#   ${optionOf(kind, true)}, ${optionOf(kind, false)}: turns ${label} on or off`)}
set -ef

main() {
  action=install_here nodes='' options=''
  while [ $# -gt 0 ]; do
    case $1 in
      --nodes) case \${2-} in '' | [!A-Za-z0-9]* | *[!A-Za-z0-9,.-]*) usage ;; esac; nodes=$2; shift ;;
      --remove) action=remove_here options="$options $1" ;;
      ${switchOptions.join(' | ')}) options="$options $1" ;;
      *) usage ;;
    esac
    shift
  done
  if [ -z "$nodes" ]; then $action; else run_on_nodes; fi
}

usage() {
  echo 'Usage: sh ${scriptName} [--nodes A,B] [--remove] [${switchOptions.join('] [')}]' >&2
  exit 2
}

fail() {
  echo "$1" >&2
  exit 1
}

install_here() {
  sshd -t
  write_files
  sshd -t
  systemctl reload ssh
  ${showSettings} | grep -q ${keyFile} ||
    fail 'sshd ignores ${dropIn}. Add "Include /etc/ssh/sshd_config.d/*.conf" at the top of /etc/ssh/sshd_config, and run this again.'
  for option in $options; do
    case $option in
${perSwitch((kind, { file, label }) => `      ${optionOf(kind, true)}) touch ${file}; echo 'Turned on ${label}.' ;;\n      ${optionOf(kind, false)}) rm -f ${file}; echo 'Turned off ${label}.' ;;`)}
    esac
  done
  sshd -T | sed -n 's/^listenaddress .*:\\([0-9]*\\)$/${scriptOutput.port}\\1/p' | sort -u
  for file in $(sshd -T | sed -n 's/^hostkey //p'); do
    ssh-keygen -yf "$file" | ssh-keygen -lf - || :
  done 2>/dev/null | awk '/\\(ED25519\\)$/ && !found++ { print "${scriptOutput.hostKey}" $2 } END { if (!found) print "sshd has no ed25519 host key, which Steward needs." }'
  echo "${scriptOutput.install}"
}

remove_here() {
  # The timer that takes a network change back runs the dispatcher.
  for state in waiting returning; do
    [ ! -e /var/lib/steward-network/$state ] || fail 'A network change is not confirmed yet. Try again afterwards.'
  done
  ${removeFiles}
  sshd -t
  systemctl reload ssh
  echo "${scriptOutput.remove}"
}

run_on_nodes() {
  status=0
  for node in $(echo "$nodes" | tr , ' '); do
    output=$(run_on "$node" 2>&1) || status=1
    # Without control characters, a node cannot write lines in the name of another.
    printf '%s\\n' "$output" | tr -cd '\\n -~' | sed "s/^/$node: /"
  done
  exit $status
}

run_on() {
  if [ "$1" = "$(uname -n | cut -d . -f 1)" ]; then
    # shellcheck disable=SC2086
    exec sh "$0" $options
  fi
  address=$(grep -F "\\"$1\\": {" /etc/pve/.members | sed -n 's/.*"ip": "\\([^"]*\\)".*/\\1/p')
  [ -n "$address" ] || fail 'The cluster knows no address of this node.'
  known=/etc/pve/nodes/$1/ssh_known_hosts
  set -- -o "HostKeyAlias=$1"
  [ ! -f "$known" ] || set -- "$@" -o "UserKnownHostsFile=$known" -o GlobalKnownHostsFile=none
  checksum=$(sha256sum < "$0" | cut -c 1-64)
  # shellcheck disable=SC2029
  ssh -T -o BatchMode=yes -o StrictHostKeyChecking=yes -o ConnectTimeout=10 -o ServerAliveInterval=10 "$@" "root@$address" \\
    "cd \\"\\$(mktemp -d)\\" && cat > ${scriptName} && echo '$checksum ${scriptName}' | sha256sum -c --quiet && sh ${scriptName}$options" < "$0"
}

# The dispatcher with its list of commands, the key that can only start it, and sshd's setting for that key.
write_files() {
${writeFiles(publicKey)}}

main "$@"
`

export type ScriptOptions = {
  action?: SshSetupAction
  /** Default: the node of the shell. */
  nodes?: readonly string[]
  containerAccess?: ContainerAccessChange
}

function checkAndRun(publicKey: string, { action, nodes, containerAccess = {} }: ScriptOptions): string {
  const checksum = createHash('sha256').update(installScript(publicKey)).digest('hex')
  const switches = containerAccessKinds.flatMap((kind) =>
    containerAccess[kind] === undefined ? [] : optionOf(kind, containerAccess[kind]),
  )
  const words = [
    scriptName,
    ...(nodes ? ['--nodes', shellWord(nodes.join())] : []),
    ...(action === 'remove' ? ['--remove'] : switches),
  ]
  return `echo '${checksum} ${scriptName}' | sha256sum -c && sh ${words.join(' ')}`
}

/**
 * One line that downloads the script from Steward at `address` and runs it. Nodes usually do not trust Steward's
 * certificate, so the checksum in the line is what authenticates the script.
 */
export const buildInstallCommand = (publicKey: string, address: string, options: ScriptOptions = {}): string =>
  `(cd "$(mktemp -d)" && curl -fsSkO -m 30 ${shellWord(`${address}${sshScriptPath}`)} && ${checkAndRun(publicKey, options)})`

/** One line that reads `encodeForTerminal` from its terminal. The quotes keep its echo apart from its output. */
export const buildTerminalCommand = (publicKey: string, options: ScriptOptions): string =>
  `(cd "$(mktemp -d)" && stty -echo && echo Receiving '${scriptName}' && sed '/^#$/q' | base64 -di | gunzip > ${scriptName}; stty echo; ${checkAndRun(publicKey, options)})`

/** Each line is a comment, because the shell reads whatever an interrupted command has left. */
export function encodeForTerminal(script: string): string {
  const lines =
    gzipSync(script)
      .toString('base64')
      .match(/.{1,200}/g) ?? []
  return [...lines, ''].map((line) => `#${line}\r`).join('')
}

export function sshSetupCommands(publicKey: string): SshSetupCommands {
  return {
    install: [
      writeFiles(publicKey),
      `${reload}\n`,
      '# must name steward_authorized_keys\n',
      `${showSettings} | grep -i authorizedkeysfile\n`,
    ].join(''),
    remove: `${removeFiles}\n${reload}\n`,
    compare: 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub',
  }
}
