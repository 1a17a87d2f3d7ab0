import { distributionOf } from '../../guest-system/distributions.ts'
import { runUpdateScript } from '../../guest-system/update-script.ts'
import { changeSshKeys, passwdOf } from '../../guests/accounts.ts'
import { runScriptInGuest } from '../../guests/guest-commands.ts'
import { isAgentResponsive } from '../../guests/power.ts'
import type { ApiCall, Handler, Handlers } from '../../protocol/context.ts'
import { ApiError, serverError } from '../../protocol/errors.ts'
import { currentAddresses, prefixOf } from '../../symptoms/network.ts'
import { drivesOf, isAgentEnabled, isRunning, nameOf, type Guest } from '../../world/guest.ts'
import { trimGuest } from '../../world/space.ts'

type Row = Record<string, unknown>

/**
 * Every agent call begins with a ping, which fails after three seconds without an agent (qemu-server:
 * src/PVE/QemuServer/Agent.pm).
 */
async function living(call: ApiCall): Promise<Guest> {
  const guest = call.qemu()
  if (!isAgentEnabled(guest.config)) throw serverError('No QEMU guest agent configured')
  if (!isRunning(guest)) throw serverError(`VM ${guest.vmid} is not running`)
  if (isAgentResponsive(call.world, guest)) return guest
  await call.world.scheduler.sleep(3)
  throw serverError('QEMU guest agent is not running')
}

const asks =
  (result: (guest: Guest, call: ApiCall) => unknown): Handler =>
  async (call) => ({ result: result(await living(call), call) })

const macOf = (guest: Guest): string =>
  /([0-9A-F]{2}(?::[0-9A-F]{2}){5})/i.exec(String(guest.config.net0 ?? ''))?.[1]?.toLowerCase() ?? '00:00:00:00:00:00'

const networkInterfaces = (guest: Guest, { world }: ApiCall): Row[] => [
  {
    name: 'lo',
    'hardware-address': '00:00:00:00:00:00',
    'ip-addresses': [
      {
        'ip-address': '127.0.0.1',
        'ip-address-type': 'ipv4',
        prefix: 8,
      },
    ],
    statistics: {
      'rx-bytes': 0,
      'tx-bytes': 0,
    },
  },
  {
    name: guest.config.ipconfig0 === undefined ? 'ens18' : 'eth0',
    'hardware-address': macOf(guest),
    'ip-addresses': currentAddresses(world, guest).map((address) => ({
      'ip-address': address,
      'ip-address-type': address.includes(':') ? 'ipv6' : 'ipv4',
      prefix: prefixOf(address),
    })),
    statistics: {
      'rx-bytes': guest.counters.netin,
      'tx-bytes': guest.counters.netout,
    },
  },
]

function fsinfo(guest: Guest): readonly Row[] {
  if (guest.fsinfo) return guest.fsinfo
  return drivesOf(guest.config)
    .filter((drive) => /^(?:scsi|virtio|sata)\d+$/.test(drive.key) && !drive.cdrom)
    .map((drive, index) => ({
      name: `sd${'abcdef'[index] ?? 'z'}1`,
      size: guest.smaller.get(drive.key) ?? drive.size,
      drive,
    }))
    .map(({ name, size, drive }, index) => ({
      name,
      mountpoint: index === 0 ? '/' : `/srv/data${index}`,
      type: 'ext4',
      'total-bytes': Math.floor(size * 0.96),
      'used-bytes': Math.floor(drive.size * guest.diskUsed),
      disk: [{ dev: `/dev/${name}`, serial: `0QEMU_QEMU_HARDDISK_drive-${drive.key}` }],
    }))
}

const isWindows = (guest: Guest) => distributionOf(guest).id === 'mswindows'

function linuxRelease(guest: Guest): Row {
  const { id, name, version } = distributionOf(guest)
  const codeName = id === 'debian' ? ` (${version === '12' ? 'bookworm' : 'trixie'})` : ''
  return {
    id,
    name,
    'pretty-name': `${name} ${version}${codeName}`,
    version: version + codeName,
    'version-id': version,
  }
}

const osinfo = (guest: Guest): Row =>
  isWindows(guest)
    ? {
        id: 'mswindows',
        name: 'Microsoft Windows',
        'pretty-name': 'Windows 11 Pro',
        version: 'Microsoft Windows 11',
        'version-id': '11',
        'kernel-release': '26100',
        'kernel-version': '10.0',
        machine: 'x86_64',
      }
    : {
        ...linuxRelease(guest),
        'kernel-release': guest.kernel ?? '6.12.48+deb13-amd64',
        'kernel-version': '#1 SMP PREEMPT_DYNAMIC',
        machine: 'x86_64',
      }

/** Red Hat's agent runs no commands by default. */
const refuses = (guest: Guest) => guest.agent === 'refuses'

/** A frozen agent cannot be told from one that refuses, except by `fsfreeze-status` (docs/dev/pve-behaviour.md §9.4). */
const runsCommands = (guest: Guest) => !refuses(guest) && !guest.frozen

function requireAllowed(guest: Guest, command: string): void {
  if (!runsCommands(guest))
    throw serverError(`Agent error: Command ${command} has been disabled: the command is not allowed`)
}

async function exec(call: ApiCall): Promise<Row> {
  const guest = await living(call)
  requireAllowed(guest, 'guest-exec')
  const { world } = call
  const command = call.list('command')
  // PVE fails to send the agent's error for a missing program (docs/dev/pve-behaviour.md §9.5).
  if (isWindows(guest) && command[0]?.startsWith('/')) throw new ApiError(596, 'Broken pipe', { emptyBody: true })
  const script = call.text('input-data') ?? ''
  const report = script === '' ? undefined : runUpdateScript(world, guest, command)
  if (!report) runScriptInGuest(world, guest, script)
  if (script.includes('f=.ssh/authorized_keys')) changeSshKeys(guest, script)
  if (/\bgrowpart .*\bresize2fs /.test(script)) guest.smaller.clear()
  guest.lastExecPid += 1
  guest.execs.set(guest.lastExecPid, {
    until: world.now() + world.scheduler.span(1),
    ...(report ?? { status: 0, output: `${command.join(' ')}\n` }),
  })
  return { pid: guest.lastExecPid }
}

async function execStatus(call: ApiCall): Promise<Row> {
  const guest = await living(call)
  requireAllowed(guest, 'guest-exec-status')
  const pid = call.number('pid') ?? 0
  const job = guest.execs.get(pid)
  if (!job) throw serverError('Agent error: PID ld does not exist')
  if (call.world.now() < job.until) return { exited: 0 }
  // The agent forgets a command once it has reported its end (QEMU: qga/commands.c).
  guest.execs.delete(pid)
  return { exited: 1, exitcode: job.status, 'out-data': job.output }
}

const frozenCount = (guest: Guest, frozen: boolean): number => {
  guest.frozen = frozen
  return 1
}

/** If the guest's agent configuration forbids a command, PVE responds with 200 and the agent's error in the data. */
const disabled = (command: string): Row => ({
  error: { class: 'CommandNotFound', desc: `Command ${command} has been disabled` },
})

const at = '/nodes/{node}/qemu/{vmid}/agent'

export const agentHandlers: Handlers = {
  [`GET ${at}`]: () =>
    ['ping', 'info', 'get-fsinfo', 'network-get-interfaces', 'exec', 'exec-status'].map((name) => ({ name })),
  [`POST ${at}/ping`]: asks(() => ({})),
  [`GET ${at}/info`]: asks((guest) => ({
    version: '9.2.0',
    supported_commands: ['guest-ping', 'guest-exec', 'guest-exec-status', 'guest-file-open', 'guest-file-read'].map(
      (name) => ({
        name,
        enabled: name === 'guest-ping' || runsCommands(guest),
        'success-response': true,
      }),
    ),
  })),
  [`GET ${at}/get-osinfo`]: asks(osinfo),
  [`GET ${at}/get-host-name`]: asks((guest) => ({ 'host-name': nameOf(guest).split('.')[0] })),
  [`GET ${at}/get-time`]: asks((_guest, call) => call.world.now() * 1_000_000),
  [`GET ${at}/get-timezone`]: asks(() => ({ zone: 'CET', offset: 3600 })),
  [`GET ${at}/get-users`]: asks(() => []),
  [`GET ${at}/get-vcpus`]: asks(() => [{ 'logical-id': 0, online: true, 'can-offline': false }]),
  [`GET ${at}/get-memory-blocks`]: asks(() => disabled('guest-get-memory-blocks')),
  [`GET ${at}/get-memory-block-info`]: asks(() => ({ size: 134_217_728 })),
  [`GET ${at}/get-fsinfo`]: asks(fsinfo),
  [`GET ${at}/network-get-interfaces`]: asks(networkInterfaces),
  [`POST ${at}/fsfreeze-status`]: asks((guest) => (guest.frozen ? 'frozen' : 'thawed')),
  [`POST ${at}/fsfreeze-freeze`]: asks((guest) => frozenCount(guest, true)),
  [`POST ${at}/fsfreeze-thaw`]: asks((guest) => frozenCount(guest, false)),
  [`POST ${at}/fstrim`]: (call) =>
    asks((guest) => ({ paths: [{ path: '/', trimmed: trimGuest(call.world, call.node, guest), minimum: 0 }] }))(call),
  [`POST ${at}/exec`]: exec,
  [`GET ${at}/exec-status`]: execStatus,
  [`GET ${at}/file-read`]: async (call) => {
    const guest = await living(call)
    if (refuses(guest)) throw serverError('Agent error: Command guest-file-open has been disabled')
    const file = call.needed('file')
    const content = guest.files.get(file) ?? (file === '/etc/passwd' ? passwdOf(guest) : undefined)
    if (content === undefined)
      throw serverError(`Agent error: failed to open file '${file}' (mode: 'r'): No such file or directory`)
    return { content }
  },
}
