import { boundFilesOf, type BoundFile } from '../attachments/container-view.ts'
import { isSerialAdapter } from '../attachments/node-devices.ts'
import { fileOn, freeBlocks, printStatus, type NodeFile } from '../attachments/node-files.ts'
import { optionOf } from '../symptoms/option.ts'
import type { Guest } from '../world/guest.ts'
import type { World } from '../world/world.ts'
import { hasDocker } from './docker/in-guest.ts'
import { fact, section } from './reports.ts'

type User = { name: string; uid: number; port: number | undefined; groups: readonly number[] }

const groups = { dialout: 20, video: 44, render: 993 }
const plainFile = { uid: 0, gid: 0, mode: 0o755, number: null, inode: 2, allowed: [], refusesWrites: false }

const usersOf = ({ system }: Guest): User[] => [
  { name: 'root', uid: 0, port: undefined, groups: [] },
  ...(system.services ?? []).flatMap(({ name, user = name, uid, port, lacksGroups }) =>
    uid === undefined ? [] : { name: user, uid, port, groups: lacksGroups ? [] : Object.values(groups) },
  ),
]

/** The node's devices that a VM's lines pass to it. */
function hardwareOf(world: World, guest: Guest) {
  const { usb = [], pci = [] } = world.node(guest.node).description
  return Object.entries(guest.config).flatMap(([key, value], index) => {
    const bus = /^usb\d/.test(key) ? 'usb' : key.startsWith('hostpci') ? 'pci' : null
    if (bus === null) return []
    const mapping = world.mappings[bus].find(({ id }) => id === optionOf(value, 'mapping'))
    const line = mapping?.map.find((entry) => entry.includes(`node=${guest.node}`)) ?? String(value)
    const row = (bus === 'usb' ? usb : pci).find(({ id, vendid, prodid, busnum, usbpath }) =>
      (bus === 'usb' ? [`${vendid}:${prodid}`, `=${busnum}-${usbpath}`] : [String(id).slice(5, 10)]).some((name) =>
        line.includes(name),
      ),
    )
    if (!row) return []
    const hasDriver = !guest.system.lacksDrivers
    if (bus === 'usb') {
      const file = hasDriver &&
        isSerialAdapter(row) && {
          link: 'tty/ttyUSB0',
          path: '/dev/ttyUSB0',
          gid: groups.dialout,
          number: [188, 0] as const,
        }
      const lines = [
        `usb 1-${index} PRODUCT=${row['vendid']}/${row['prodid']}/100`,
        ...(hasDriver ? [`usb 1-${index}:1.0 DRIVER=ch341`] : []),
      ]
      return { name: `1-${index}`, lines, file }
    }
    const name = `0000:01:${String(index).padStart(2, '0')}.0`
    const isGpu = hasDriver && String(row['class']).startsWith('0x03')
    const id = `${row['vendor']}:${row['device']}`.replaceAll('0x', '')
    return {
      name,
      lines: [`pci ${name} PCI_ID=${id}`, ...(hasDriver ? [`pci ${name} DRIVER=${isGpu ? 'i915' : 'generic'}`] : [])],
      file: isGpu && {
        link: 'drm/renderD128',
        path: '/dev/dri/renderD128',
        gid: groups.render,
        number: [226, 128] as const,
      },
    }
  })
}

/** What the guest's own system has mounted. A virtiofs mount shows its directory of the node. */
const ownFilesOf = (world: World, guest: Guest): BoundFile[] =>
  (guest.system.mounts ?? []).flatMap(({ path, type, source, owner = 0, isMounted = true }) => {
    if (!isMounted) return []
    const directory = optionOf(world.mappings.dir?.find(({ id }) => id === source)?.map[0], 'path')
    const found = directory === undefined ? null : fileOn(world, world.node(guest.node), directory)
    const file = typeof found === 'object' && found ? found : { ...plainFile, uid: owner }
    return { path, isReadOnly: false, file: { ...file, mount: { path, type, source } } }
  })

function filesOf(world: World, guest: Guest): BoundFile[] {
  if (guest.type === 'lxc') return [...boundFilesOf(world, guest), ...ownFilesOf(world, guest)]
  const mount = { path: '/dev', type: 'devtmpfs', source: 'udev' }
  const devices = hardwareOf(world, guest).flatMap(({ file }) =>
    file
      ? {
          path: file.path,
          isReadOnly: false,
          file: { ...plainFile, mount, mode: 0o660, gid: file.gid, number: file.number },
        }
      : [],
  )
  return [...devices, ...ownFilesOf(world, guest)]
}

/** Root of a container has no power over what belongs to nobody there. */
function may(user: User, file: NodeFile, bit: 4 | 2): boolean {
  if ((user.uid === 0 && file.uid !== 65_534) || file.allowed.includes(user.uid)) return true
  const digit = file.mode
    .toString(8)
    .padStart(3, '0')
    .at(user.uid === file.uid ? -3 : [user.uid, ...user.groups].includes(file.gid) ? -2 : -1)
  return Math.floor(Number(digit) / bit) % 2 === 1
}

const escaped = (path: string) => path.replaceAll(' ', String.raw`\040`)

/** The report of the script that lists shares. */
export const sharesSection = ({ system }: Guest): string =>
  section(
    'shares',
    (system.mounts ?? []).flatMap(({ path, type, owner = 0, isMounted = true }) =>
      isMounted ? `${escaped(path)} ${type === 'cifs' ? owner : '-'}` : [],
    ),
  )

/** The sections of the verb `attachments`. */
export function attachmentSections(world: World, guest: Guest, tester?: number): string {
  const [known, files] = [usersOf(guest), filesOf(world, guest)]
  const users = tester === undefined ? known : [...known, userWith(tester, known)]
  const hardware = guest.type === 'qemu' ? hardwareOf(world, guest) : []
  const present = files.flatMap(({ file, ...bound }) => (typeof file === 'string' ? [] : { ...bound, file }))
  const mountOf = ({ path, isReadOnly, file }: BoundFile) =>
    `${escaped(path)} ${isReadOnly ? 'ro' : 'rw'},rw ${typeof file === 'string' ? 'nfs4 nas' : `${file.mount.type} ${escaped(file.mount.source)}`}`
  const rightsOf = (user: User, { path, isReadOnly, file }: (typeof present)[number]) =>
    `${user.uid} e${may(user, file, 4) ? 'r' : ''}${may(user, file, 2) && !isReadOnly ? 'w' : ''} ${file.number ? 0 : 12} 0 0 ${path}`
  return [
    section(
      'accounts',
      known.map(({ name, uid }) => `${name} ${uid} ${uid}`),
    ),
    section(
      'groups',
      Object.entries(groups).map(([name, gid]) => `${name} ${gid} `),
    ),
    section('processes', [
      ...known.map(
        (user) =>
          `${user.uid} ${user.uid} 0${user.groups.map((gid) => `,${gid}`).join('')} ${user.uid === 0 ? 'systemd' : user.name}`,
      ),
      ...(hasDocker(guest) ? ['0 0 0 dockerd'] : []),
    ]),
    section(
      'sockets',
      known.flatMap(({ uid, port }) =>
        port ? `${uid} 00000000:${port.toString(16).toUpperCase().padStart(4, '0')}` : [],
      ),
    ),
    section('mounts', files.map(mountOf)),
    section(
      'fstab',
      (guest.system.mounts ?? []).map(({ path, type, source }) => `${escaped(path)} auto ${type} ${escaped(source)}`),
    ),
    section(
      'files',
      files.map(
        ({ path, file }) => `${typeof file === 'string' ? file : `${printStatus(file)} ${freeBlocks}`} ${path}`,
      ),
    ),
    section('hardware', [
      'pci 0000:00:00.0 PCI_ID=8086:1237',
      'usb usb1 PRODUCT=1d6b/2/612',
      ...hardware.flatMap(({ lines }) => lines),
    ]),
    section(
      'device-files',
      hardware.flatMap(({ name, file }) => (file ? `../../devices/${name}/${file.link}` : [])),
    ),
    section(
      'rights',
      users.flatMap((user) => present.map((bound) => rightsOf(user, bound))),
    ),
  ].join('')
}

const userWith = (uid: number, users: readonly User[]): User =>
  users.find((user) => user.uid === uid) ?? { name: '', uid, port: undefined, groups: [] }

/** The report of the verb `access`. */
export function accessReport(world: World, guest: Guest, uid: number, path: string): string {
  const before = attachmentSections(world, guest, uid) + fact('test-file', 'steward-test-0123456789abcdef.tmp')
  const { file, isReadOnly } = filesOf(world, guest).find((bound) => bound.path === path) ?? {}
  if (typeof file !== 'object') return before
  const user = userWith(uid, usersOf(guest))
  const denied = 'failed Permission denied'
  const write = isReadOnly ? 'failed Read-only file system' : may(user, file, 2) && !file.refusesWrites ? 'ok' : denied
  const removal = write === 'ok' && !file.number ? ['remove ok'] : []
  return (
    before + section('test', [`read ${may(user, file, 4) ? 'ok' : denied}`, `write ${write}`, ...removal, 'done ok'])
  )
}
