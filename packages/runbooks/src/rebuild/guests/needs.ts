import type { TranslatableMessage } from '@steward/contracts'
import {
  decodeBytes,
  isCloudInitVolume,
  isHostPath,
  notInBackup,
  parseDisks,
  parseNetworks,
  parseProperty,
  type ConfigValues,
} from '@steward/pve-format'
import { say } from '../../say.ts'
import type { Context } from '../context.ts'
import type { SurveyedStorage } from '../storages/read.ts'
import { isBelow, mountsIn, presenceOf, sourceOfPath, type Source } from '../storages/sources.ts'

export type Surroundings = {
  storages: readonly SurveyedStorage[]
  missingBridges: readonly string[]
  /** The `map` of each directory mapping. */
  directories: readonly { id: string; map?: readonly string[] | undefined }[]
}

/** What a guest needs on its node besides its volumes. `obstacles` keep it from being started. */
export type Needs = { sources: Source[]; storages: string[]; obstacles: TranslatableMessage[] }

function hostDirectoriesOf(values: ConfigValues, node: string, { directories }: Surroundings): string[] {
  const mapped = (id: string) =>
    (directories.find((mapping) => mapping.id === id)?.map ?? [])
      .map((line) => parseProperty(line).options)
      .flatMap((entry) => (entry['node'] === node ? (entry['path'] ?? []) : []))
  return notInBackup(values)
    .flatMap(({ source, reason }) =>
      reason === 'bind-mount' ? (source.startsWith('/') ? source : mapped(source)) : [],
    )
    .filter((path) => !/^\/(?:sys|proc|run|lib|usr)(?:\/|$)/.test(path))
}

/** Whether a file such as an ISO image will be missing. */
export function isFileGone(volid: string, storages: readonly SurveyedStorage[]): boolean {
  const storage = storages.find(({ id }) => volid.startsWith(`${id}:`))
  return !(storage?.volumes?.includes(volid) ?? storage?.state === 'found')
}

/** PVE creates a missing cloud-init drive at the start, but only on the same storage. */
export const cloudInitObstacles = (values: ConfigValues, storages: readonly SurveyedStorage[]): TranslatableMessage[] =>
  parseDisks(values).flatMap(({ storage, volume }) =>
    storage && isCloudInitVolume(volume) && !storages.some(({ id, isUsable }) => id === storage && isUsable)
      ? say('rebuild.hold-cloudinit', { storage })
      : [],
  )

function needsOfDirectory({ saved, report }: Context, path: string, { storages }: Surroundings): Partial<Needs> {
  const shown = { path: decodeBytes(path) }
  const missing = { obstacles: [say('rebuild.hold-directory-missing', shown)] }
  const share = storages.find(
    (storage) => storage.source.kind === 'remote' && storage.path && isBelow(path, storage.path),
  )
  if (share) return share.isUsable ? { storages: [share.id] } : missing
  const source = sourceOfPath(saved, path)
  const beside = storages.filter((storage) => JSON.stringify(storage.source) === JSON.stringify(source))
  if (source.kind === 'boot' || beside.some(({ state }) => state === 'lost'))
    return { obstacles: [say('rebuild.hold-directory-lost', shown)] }
  if (presenceOf(source, report) === 'missing') return missing
  // Asking a storage is much quicker than reading the node's report.
  const witness = beside.find(({ isUsable, provesMount }) => isUsable && provesMount)
  return witness ? { storages: [witness.id] } : { sources: [source] }
}

export function needsOf(context: Context, values: ConfigValues, around: Surroundings): Needs {
  const directories = hostDirectoriesOf(values, context.node, around)
  const nested = mountsIn(context.saved).flatMap(({ path }) =>
    directories.some((above) => isBelow(path, above)) ? path : [],
  )
  const all = [...new Set([...directories, ...nested])].map((path) => needsOfDirectory(context, path, around))
  const needs: Needs = {
    sources: all.flatMap(({ sources = [] }) => sources),
    storages: all.flatMap(({ storages = [] }) => storages),
    obstacles: all.flatMap(({ obstacles = [] }) => obstacles),
  }
  const devices = [
    ...parseDisks(values)
      .filter(isHostPath)
      .map(({ volume }) => volume),
    ...notInBackup(values).map(({ source }) => source),
  ]
  // With a new boot disk, the kernel may give that name to it.
  for (const path of new Set(devices))
    if (/^\/dev\/(?:[shv]d[a-z]|nvme\d)/.test(path)) needs.obstacles.push(say('rebuild.hold-device', { path }))
  for (const file of `${values['hookscript']},${values['cicustom']}`.match(/[\w.-]+:snippets\/[^,]+/g) ?? [])
    if (isFileGone(file, around.storages)) needs.obstacles.push(say('rebuild.hold-snippet', { file }))
  for (const { bridge } of parseNetworks(values))
    if (bridge && around.missingBridges.includes(bridge)) needs.obstacles.push(say('rebuild.hold-bridge', { bridge }))
  return needs
}
