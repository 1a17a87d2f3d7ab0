import { optionOf } from '../../symptoms/option.ts'
import { drivesOf, type Guest } from '../../world/guest.ts'
import type { World } from '../../world/world.ts'
import { changeDocker, dockerOf } from './in-guest.ts'
import type { Image, Project, Service } from './state.ts'

export const dataRoot = '/var/lib/docker'

export interface FileSystem {
  readonly path: string
  readonly type: string
  readonly source: string
  /** A share or a directory of the node, which no snapshot or backup of the guest holds. */
  readonly isOutside: boolean
}

export function fileSystemsOf(guest: Guest): FileSystem[] {
  const isVm = guest.type === 'qemu'
  const deviceOf = (volid: string) => `/dev/mapper/pve-${volid.replace(/.*:/, '').replaceAll('-', '--')}`
  const drives = drivesOf(guest.config).flatMap(({ key, volid, options, storage }) =>
    key === 'rootfs' || key.startsWith('mp')
      ? {
          path: optionOf(options, 'mp') ?? '/',
          type: 'ext4',
          source: storage === undefined ? '/dev/mapper/pve-root' : deviceOf(volid),
          isOutside: storage === undefined,
        }
      : [],
  )
  const shares = (guest.system.mounts ?? []).flatMap(({ path, type, source, isMounted = true }) =>
    isMounted ? { path, type, source, isOutside: true } : [],
  )
  return [...(isVm ? [{ path: '/', type: 'ext4', source: '/dev/sda1', isOutside: false }] : drives), ...shares]
}

export const fileSystemAt = (guest: Guest, path: string): FileSystem | undefined =>
  fileSystemsOf(guest)
    .filter((system) => system.path === '/' || `${path}/`.startsWith(`${system.path}/`))
    .toSorted((a, b) => b.path.length - a.path.length)[0]

export const mountsOf = (project: Project, service: Service) =>
  (service.volumes ?? []).map((given) => {
    const name = given.replace(/:ro$/, '')
    const volume = name.startsWith('/') ? undefined : `${project.name}_${name}`
    return { name, volume, path: volume ? `${dataRoot}/volumes/${volume}/_data` : name, isReadOnly: name !== given }
  })

/** Where a project writes; without mounts, that is inside its containers. */
function placesOf(guest: Guest, project: Project) {
  const mounts = project.services.flatMap((service) => mountsOf(project, service)).filter((mount) => !mount.isReadOnly)
  const places = mounts.length > 0 ? mounts : [{ name: 'container', path: `${dataRoot}/overlay2/${project.name}` }]
  return places.map(({ name, path }) => {
    const system = fileSystemAt(guest, path)
    return { name, path, outside: system?.isOutside ? `${system.source} ${path}` : undefined }
  })
}

/** By volume or path, the IDs of the images that have migrated the data there. */
export const migrationsOf = (world: World, guest: Guest, project: Project): Record<string, readonly string[]> =>
  Object.fromEntries(
    placesOf(guest, project).map(({ name, path, outside }) => [
      name,
      (outside === undefined ? dockerOf(guest).migrations[path] : world.migrationsOnShares.get(outside)) ?? [],
    ]),
  )

export function migrate(world: World, guest: Guest, project: Project, { id }: Image): void {
  const before = migrationsOf(world, guest, project)
  for (const { name, path, outside } of placesOf(guest, project)) {
    const ids = [...new Set([...(before[name] ?? []), id])]
    if (outside === undefined) changeDocker(guest, { migrations: { ...dockerOf(guest).migrations, [path]: ids } })
    else world.migrationsOnShares.set(outside, ids)
  }
}
