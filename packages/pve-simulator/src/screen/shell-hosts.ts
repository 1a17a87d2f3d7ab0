import { type Guest, maxMemory, nameOf, uptimeOf } from '../world/guest.ts'
import type { Node } from '../world/node.ts'
import type { World } from '../world/world.ts'

/** The host of a simulated shell: its name, and the output of its commands. */
export type ShellHost = {
  readonly name: string
  readonly commands: ReadonlyMap<string, () => string>
  /** The names of the running processes, by id. Only set where a console is a shell that needs no password. */
  readonly processes?: ReadonlyMap<number, string>
  /** Only on a node, whose shell changes the world. */
  readonly session?: { readonly world: World; readonly node: Node }
  /** Set if the shell starts with a login prompt. */
  readonly password?: string
}

type Facts = { name: string; kernel: string; uptime: () => number }

function machineOf(world: World, facts: Facts, more: Record<string, () => string>): ShellHost {
  const { name, kernel, uptime } = facts
  const commands = {
    date: () => new Date(world.now()).toUTCString(),
    hostname: () => name,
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
  const machine = machineOf(
    world,
    { name: nameOf(guest), kernel, uptime },
    {
      free: () => `${'total'.padStart(16)}\nMem:${String(Math.round(maxMemory(guest) / 1024)).padStart(12)}`,
      ls: () => `\u001b[1;34mbackups\u001b[0m  notes.txt  \u001b[1;32mupdate.sh\u001b[0m`,
      ps: () => [...containerProcesses].map(([pid, name]) => `${String(pid).padStart(5)} ${name}`).join('\n'),
      du: () => 'The simulation has no sizes of a guest’s files.',
    },
  )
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

/** PVE signs in only root@pam; everyone else gets a login prompt (pve-manager: PVE/API2/Nodes.pm, get_shell_command). */
export function nodeShellHost(world: World, node: Node, user: string): ShellHost {
  const uptime = () => (world.now() - node.bootedAt) / 1000
  return {
    ...machineOf(world, { name: node.name, kernel: node.kernel, uptime }, {}),
    session: { world, node },
    ...(user !== 'root@pam' && { password: world.access.users.get('root@pam')?.password ?? '' }),
  }
}

/** A text console. `refusal` is the error that the program behind it prints before exiting. */
export type Terminal = { readonly user: string; readonly machine: ShellHost; readonly refusal: string | undefined }
