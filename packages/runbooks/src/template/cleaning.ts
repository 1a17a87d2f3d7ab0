import type { ManualAct } from '../acts.ts'
import { isWindows } from '../guest/config/slots.ts'
import { keepHostsFile } from '../cloud-init/snippet-file.ts'

type Commands = ManualAct['commands']

const managers = [
  {
    on: 'Debian, Ubuntu',
    tool: 'apt-get',
    install: 'apt-get -o DPkg::Lock::Timeout=600 install -y',
    docker: 'docker.io',
  },
  { on: 'Fedora, RHEL, Rocky, Alma', tool: 'dnf', install: 'dnf install -y', docker: 'podman-docker' },
  { on: 'openSUSE, SLES', tool: 'zypper', install: 'zypper --non-interactive install', docker: 'docker' },
  { on: 'Arch', tool: 'pacman', install: 'pacman -Syu --noconfirm --needed', docker: 'docker' },
  { on: 'Alpine', tool: 'apk', install: 'apk add', docker: 'docker' },
] as const

/** Packages to install. Docker has another name in each distribution. */
export type Packages = { names: readonly string[]; docker: boolean }
export const hasNoPackages = ({ names, docker }: Packages): boolean => names.length === 0 && !docker

const installLine = ({ tool, install, docker }: (typeof managers)[number], wanted: Packages): string => {
  const names = [...wanted.names, ...(wanted.docker ? [docker] : [])].join(' ')
  return `${tool === 'apt-get' ? 'apt-get update && ' : ''}${install} ${names}`
}

/**
 * The file that is written when the installation has ended: time, exit code, and last output. Removed at the next boot.
 */
export const installResultFile = '/run/template-packages.end'
const installScript = '/run/template-packages.sh'

/**
 * The script that installs packages. It runs independently of the agent: an upgrade of the agent's package restarts it,
 * which would kill an installation that it has started itself.
 */
export const detachedInstallScript = (wanted: Packages): string =>
  [
    `cat > ${installScript} <<'END'`,
    'export DEBIAN_FRONTEND=noninteractive',
    ...managers.map(
      (manager, at) =>
        `${at === 0 ? 'if' : 'elif'} command -v ${manager.tool} > /dev/null; then ${installLine(manager, wanted)}`,
    ),
    'else echo "no known package manager"; false',
    `fi > ${installResultFile}.log 2>&1 < /dev/null`,
    'code=$?',
    `{ cat /proc/uptime; echo $code; tail -n 3 ${installResultFile}.log; } > ${installResultFile}.new`,
    `mv ${installResultFile}.new ${installResultFile}`,
    'END',
    `if command -v systemd-run > /dev/null; then systemd-run --collect /bin/sh ${installScript}`,
    `else nohup /bin/sh ${installScript} > /dev/null 2>&1 & fi`,
    '',
  ].join('\n')

/** Exit code and last output of an installation. */
export function parseInstallResult(text: string): { failed: boolean; words: string } {
  const [, code = '', ...words] = text.split('\n')
  return { failed: code.trim() !== '0', words: words.join(' ').trim() }
}

const keysUnit = [
  '[Unit]',
  'Description=Create missing SSH host keys',
  'After=cloud-init.service cloud-init-network.service',
  'Before=ssh.service sshd.service',
  '[Service]',
  'Type=oneshot',
  'ExecStart=/usr/bin/ssh-keygen -A',
  '[Install]',
  'WantedBy=multi-user.target',
]

/**
 * Commands that remove everything that identifies a system: otherwise all clones get the same address from DHCP and
 * have the same host keys. Debian does not create new keys by itself, and would then refuse SSH connections. `root` is
 * for tests.
 */
export const cleaningCommands = (root = ''): readonly string[] => [
  'if command -v cloud-init > /dev/null; then cloud-init clean --logs; fi',
  `if [ -d ${root}/run/systemd/system ]; then printf '%s\\n' ${keysUnit.map((line) => `'${line}'`).join(' ')} > ${root}/etc/systemd/system/ssh-host-keys.service && systemctl enable ssh-host-keys.service; fi`,
  `rm -f ${root}/etc/ssh/ssh_host_* ${root}/var/lib/dbus/machine-id ${root}${keepHostsFile}`,
  `if [ -e ${root}/etc/machine-id ]; then truncate -s 0 ${root}/etc/machine-id; fi`,
  'sync',
]

export const cleaningScript = (root = ''): string => ['set -e', ...cleaningCommands(root), ''].join('\n')

/** Files that are missing or empty after a system was cleaned. Of the host keys, only the public ones are read. */
export const identityFiles = [
  '/etc/machine-id',
  '/etc/ssh/ssh_host_ed25519_key.pub',
  '/etc/ssh/ssh_host_rsa_key.pub',
  '/var/lib/cloud/data/instance-id',
]

/**
 * The installation and cleaning commands for the user. The last one shuts the guest down, which shows Steward that all
 * were run.
 */
export function manualPreparationCommands({ ostype, packages }: { ostype: string; packages: Packages }): Commands {
  if (isWindows(ostype))
    return [{ on: 'Windows', lines: [String.raw`C:\Windows\System32\Sysprep\sysprep.exe /generalize /oobe /shutdown`] }]
  const install = hasNoPackages(packages)
    ? []
    : managers.map((manager) => ({ on: manager.on, lines: [installLine(manager, packages)] }))
  return [...install, { on: 'Linux', lines: [...cleaningCommands(), 'poweroff'] }]
}
