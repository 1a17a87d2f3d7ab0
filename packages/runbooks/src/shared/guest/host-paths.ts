import { isHostPath, parseDisks, parseProperty, type ConfigValues } from '@steward/pve-format'
import { isPathList, type ShellCommand } from '../../channel/commands.ts'
import { parsePathTypes, type HostFileKind } from '../../channel/output-parsers.ts'
import type { PveReader } from '../../pve-reader.ts'
import { say } from '../../say.ts'
import type { DeviceProblem } from './network-devices.ts'

/** A path that a guest needs on its node. `type` is null if any type of file will do. */
type HostPath = { key: string; path: string; type: 'directory' | 'device' | null }

/**
 * Paths of the node without which a guest does not start (qemu-server: src/PVE/QemuServer.pm, config_to_command;
 * pve-container: src/PVE/LXC.pm, __mountpoint_mount).
 */
function hostPathsIn(lines: ConfigValues): HostPath[] {
  const disks = parseDisks(lines)
    .filter((disk) => isHostPath(disk) && disk.role !== 'unused')
    .map(({ key, role, volume: path }): HostPath => {
      const isBindMount = (role === 'mount' || role === 'root') && !path.startsWith('/dev/')
      return { key, path, type: isBindMount ? 'directory' : null }
    })
  const others = Object.entries(lines).flatMap(([key, line]): HostPath[] => {
    if (key === 'lxc.mount.entry') return requiredSources(line).map((path) => ({ key, path, type: null }))
    if (!/^(?:serial|parallel|dev)\d+$/.test(key)) return []
    const { first, options } = parseProperty(line)
    const path = first ?? options['path'] ?? ''
    return path.startsWith('/') ? [{ key, path, type: 'device' }] : []
  })
  return [...disks, ...others]
}

/** The TUN device, which every node has. */
const tunDevice = '/dev/net/tun'

/** The lines have the format of fstab, where a blank is written as `\040`. */
const requiredSources = (entries: string): string[] =>
  entries.split('\n').flatMap((entry) => {
    const [source = '', , , options = ''] = entry.trim().split(/\s+/)
    const flags = new Set(options.split(','))
    const isRequired = (flags.has('bind') || flags.has('rbind')) && !flags.has('optional')
    return isRequired && source.startsWith('/') && source !== tunDevice ? [source.replaceAll('\\040', ' ')] : []
  })

/** Bind mounts, disks and devices that the node lacks. Only SSH access shows them. */
export async function readHostPathProblems(
  node: string,
  lines: ConfigValues,
  pve: PveReader,
): Promise<DeviceProblem[]> {
  const needed = hostPathsIn(lines)
  if (needed.length === 0) return []
  const types = await readTypes(
    needed.map(({ path }) => path),
    (command) => pve.node.runCommand(command, node),
  )
  const problems = needed.flatMap(({ key, path, type }, at): DeviceProblem[] => {
    const found = types?.[at]
    if (found === undefined || (found !== 'missing' && (type === null || type === found))) return []
    const says = say(found === 'missing' || type === null ? 'power.no-path' : `power.not-a-${type}`, {
      key,
      path,
      node,
    })
    return [{ part: key === 'lxc.mount.entry' ? `mount-entry-${at}` : key, isSure: true, says }]
  })
  const unread = needed.slice(types?.length ?? 0).map(({ path }) => path)
  if (unread.length === 0) return problems
  const part = 'host-paths'
  return [
    ...problems,
    types === null
      ? { part, isSure: false, unchecked: true, says: say('power.paths-unchecked', { paths: unread.join(', '), node }) }
      : { part, isSure: false, says: say('power.path-hangs', { path: unread[0] ?? '', node }) },
  ]
}

type Shell = (command: ShellCommand) => Promise<{ status: number | null; output: string } | null>

/** Whether the paths that a guest needs, and some others, exist on its node. Those that cannot be read are left out. */
export async function readPathExistence(
  lines: ConfigValues,
  others: readonly string[],
  shell: Shell,
): Promise<Record<string, boolean>> {
  const paths = [...others, ...hostPathsIn(lines).map(({ path }) => path)]
  const types = paths.length === 0 ? [] : ((await readTypes(paths, shell)) ?? [])
  return Object.fromEntries(paths.slice(0, types.length).map((path, at) => [path, types[at] !== 'missing']))
}

async function readTypes(paths: readonly string[], shell: Shell): Promise<HostFileKind[] | null> {
  const content = paths.map((path) => `${path}\n`).join('')
  const printed = isPathList(content) ? await shell({ name: 'path-types', content }) : null
  return printed?.status === 0 ? parsePathTypes(printed.output) : null
}
