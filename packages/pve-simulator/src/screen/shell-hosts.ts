import { type Guest, isRunning, maxMemory, nameOf, uptimeOf } from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'

/** The host of a simulated shell: its name, and the output of its commands. */
export type ShellHost = {
  readonly name: string
  readonly commands: ReadonlyMap<string, () => string>
  /** The names of the running processes, by id. Only set where a console is a shell that needs no password. */
  readonly processes?: ReadonlyMap<number, string>
}

type Facts = { name: string; kernel: string; memory: number; uptime: () => number }

function machineOf(world: World, facts: Facts, more: Record<string, () => string>): ShellHost {
  const { name, kernel, memory, uptime } = facts
  const commands = {
    date: () => new Date(world.now()).toUTCString(),
    free: () => `${'total'.padStart(16)}\nMem:${String(Math.round(memory / 1024)).padStart(12)}`,
    hostname: () => name,
    ls: () => `\u001b[1;34mbackups\u001b[0m  notes.txt  \u001b[1;32mupdate.sh\u001b[0m`,
    uname: () => `Linux ${name} ${kernel} x86_64 GNU/Linux`,
    uptime: () => `up ${Math.floor(uptime() / 86_400)} days, ${Math.floor((uptime() % 86_400) / 60)} min`,
    whoami: () => 'root',
    ...more,
  }
  return { name, commands: new Map(Object.entries(commands)) }
}

export function guestShellHost(world: World, guest: Guest): ShellHost {
  const { kernel } = world.node(guest.node)
  const uptime = () => uptimeOf(guest, world.now())
  const machine = machineOf(world, { name: nameOf(guest), kernel, memory: maxMemory(guest), uptime }, {})
  return guest.config.cmode === 'shell' ? { ...machine, processes: containerProcesses } : machine
}

const containerProcesses = new Map([
  [1, 'systemd'],
  [48, 'systemd-journal'],
  [112, 'cron'],
  [131, 'sshd'],
  [140, 'agetty'],
  [162, 'nginx'],
])

export function nodeShellHost(world: World, node: Node): ShellHost {
  const list = (type: Guest['type']) => () =>
    [
      'VMID       Status     Name',
      ...world
        .guestsOn(node.name)
        .filter((guest) => guest.type === type)
        .map(
          (guest) => `${String(guest.vmid).padEnd(11)}${isRunning(guest) ? 'running' : 'stopped'}    ${nameOf(guest)}`,
        ),
    ].join('\n')
  const uptime = () => (world.now() - node.bootedAt) / 1000
  const { name, kernel, memory } = node
  return machineOf(world, { name, kernel, memory, uptime }, { 'pct list': list('lxc'), 'qm list': list('qemu') })
}
