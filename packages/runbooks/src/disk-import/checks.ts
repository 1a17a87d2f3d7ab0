import type { RunCheck } from '@steward/contracts'
import { formatDisplaySize, allowedContentOf } from '@steward/pve-format'
import { block, listChecks, inform, ok, warn } from '../define-runbook.ts'
import { takesSpace, type TakesSpace } from '../effect.ts'
import { vmidChecks } from '../guest/clone/vmid.ts'
import { kvmChecks } from '../shared/guest/kvm.ts'
import { guestExistsCheck, notTemplateChecks, qemuRespondsChecks, unlockedChecks } from '../shared/guest/checks.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import { supportsOvaImport, supportsImageImport } from '../storage/versions.ts'
import { isDownloadedImage } from '../template/image-source.ts'
import { firmwareFor } from './firmware.ts'
import type { ImportInput } from './input.ts'
import { importSlots, importSourceName } from './machine.ts'
import { areInsideOva, type ImportReadings } from './read.ts'

export const importChecks = (input: ImportInput, readings: ImportReadings): RunCheck[] =>
  listChecks(
    input.to === 'existing' && guestChecks(readings),
    !readings.online && block('node', say('template.node-offline', { node: readings.node })),
    quorateCheck(readings),
    diskChecks(input, readings),
    sourceChecks(input, readings),
    storageChecks(input, readings),
    input.to === 'new' && [
      firmwareFor(input, readings).check,
      ...kvmChecks({ kvm: input.kvm, node: readings.node, hvm: readings.hvm, starts: input.start ?? false }),
      ...vmidChecks(input.newid, readings.number),
    ],
  )

const guestChecks = (readings: ImportReadings): RunCheck[] =>
  listChecks(
    guestExistsCheck(readings),
    unlockedChecks(readings),
    qemuRespondsChecks(readings),
    notTemplateChecks(readings),
    readings.guest?.kind === 'lxc' && block('kind', say('import.not-a-vm', { name: readings.guest.name })),
  )

/** Checks the disks to import, and their size. */
function diskChecks(input: ImportInput, readings: ImportReadings): RunCheck[] {
  const { disks, trouble, fetched } = readings
  if (trouble) return [block('disk', trouble, 'input')]
  if (disks.length === 0) return []
  if (importSlots(input, readings).length < disks.length) return [block('place', say('import.no-place'))]
  const name = importSourceName(input, readings)
  if (fetched && isDownloadedImage(fetched)) return fetchedChecks(fetched, name)
  const known = disks.flatMap(({ bytes }) => bytes ?? [])
  const size = known.reduce((sum, bytes) => sum + bytes, 0)
  return [
    known.length < disks.length
      ? inform('disk', say('import.disks', { name, count: disks.length }))
      : inform('disk', say('import.sized', { name, count: disks.length, size: formatDisplaySize(size) })),
  ]
}

function fetchedChecks(
  { url, bytes, via, sum }: { url: string } & NonNullable<ImportReadings['fetched']>,
  name: string,
) {
  const host = /^https?:\/\/([^/]+)/.exec(url)?.[1] ?? url
  return listChecks(
    bytes === null
      ? inform('disk', say('template.image-found', { name, host }))
      : inform('disk', say('template.image-sized', { name, host, size: formatDisplaySize(bytes) })),
    via.length > 0 && inform('redirect', say('template.redirect', { hosts: [...new Set(via)].join(', ') })),
    sum
      ? ok('checksum', say('template.sum', { algorithm: sum.algorithm.toUpperCase() }))
      : warn('checksum', say('template.no-sum')),
  )
}

/** Checks the source for an old PVE release, a running or busy guest, and a storage that is not set up. */
function sourceChecks(input: ImportInput, readings: ImportReadings): RunCheck[] {
  const { version, owner, from, content } = readings
  if (input.from === 'guest') {
    if (!owner) return []
    if (owner.lock !== null) return [block('owner', say('import.owner-locked', { name: owner.name, lock: owner.lock }))]
    if (owner.node !== readings.node)
      return [block('owner', say('import.owner-away', { name: owner.name, node: owner.node }))]
    return owner.status === 'running' ? [warn('owner', say('import.owner-runs', { name: owner.name }))] : []
  }
  const storage = input.file?.split(':')[0] ?? input.source ?? ''
  if (!from || content === null) return [block('source', say('template.no-storage', { storage }))]
  if (!from.active) return [block('source', say('template.storage-away', { storage }))]
  const isOld = areInsideOva(readings.disks) ? !supportsOvaImport(version) : !supportsImageImport(version)
  if (isOld && !(input.file?.includes(':iso/') && !areInsideOva(readings.disks)))
    return [block('version', say('import.too-old', { node: readings.node, version: version ?? '?' }))]
  return listChecks(
    isOld && warn('version', say('import.by-root', { node: readings.node, version: version ?? '?' })),
    !neededContentTypes(readings).every((kind) => allowedContentOf(content).includes(kind)) &&
      warn('content', say('storage.will-allow', { storage })),
    readings.unpackOn !== null && ok('unpack', say('import.unpacked-on', { storage: readings.unpackOn })),
  )
}

/** The content types that the file's storage needs. */
export const neededContentTypes = ({ fetched, disks, unpackOn }: ImportReadings): ('import' | 'images')[] => [
  ...(fetched ? ['import' as const] : []),
  ...(areInsideOva(disks) && unpackOn === null ? ['images' as const] : []),
]

function storageChecks({ storage }: ImportInput, { to }: ImportReadings): RunCheck[] {
  if (!to) return [block('storage', say('template.no-storage', { storage }))]
  if (!to.active) return [block('storage', say('template.storage-away', { storage }))]
  return []
}

export function spaceForImport(input: ImportInput, { node, from, fetched, disks }: ImportReadings): TakesSpace[] {
  const size = disks.reduce((sum, { bytes }) => sum + (bytes ?? 0), 0)
  return [
    ...(from && fetched ? [takesSpace({ node, storage: from.storage }, 'file', fetched.bytes)] : []),
    takesSpace({ node, storage: input.storage }, 'disk', size),
  ]
}
