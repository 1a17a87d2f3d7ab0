import * as z from 'zod'
import { block, defineRunbook, noImpact, inform, warn } from '../define-runbook.ts'
import { ReadRefused } from '../reader/errors.ts'
import { Vmid } from '../shared/guest/read-guest.ts'
import type { PveReader } from '../pve-reader.ts'
import { say, timeParameter } from '../say.ts'
import { attributeStep } from './attributes.ts'

const Input = z.object({ vmid: Vmid })
type Input = z.infer<typeof Input>

type Readings = {
  /** Newest first on each storage, which may limit the number of protected backups. */
  backups: { node: string; storage: string; volid: string; takenAt: number }[]
  unlisted: string[]
}

/** Protects the backups of a former guest from being pruned with those of the guest that has its VMID now. */
export const backupProtectFormer = defineRunbook<Input, Readings>({
  id: 'backup-protect-former',
  input: Input,
  read,
  title: ({ vmid }) => say('former.title', { vmid }),
  checks: ({ vmid }, { backups, unlisted }) => [
    backups.length === 0
      ? block('backups', say('former.none', { vmid }))
      : inform('backups', say('former.kept', { count: backups.length })),
    ...unlisted.map((storage) => warn(`unlisted-${storage}`, say('former.unlisted', { storage }))),
  ],
  steps: (_, { backups }) =>
    backups.map((backup, index) => ({
      ...attributeStep(backup, 'protected', '0', '1'),
      id: `protect-${index + 1}`,
      title: say('former.step', { storage: backup.storage, time: timeParameter(backup.takenAt) }),
    })),
  impact: () => noImpact,
  // Without this privilege, PVE protects at most five (pve-storage: src/PVE/Storage.pm, get_max_protected_backups).
  permissions: [
    { privilege: 'Datastore.Allocate' },
    (_, { backups }) =>
      [...new Set(backups.map(({ storage }) => storage))].map((storage) => ({
        path: `/storage/${storage}`,
        privilege: 'Datastore.Allocate',
      })),
  ],
})

async function read({ vmid }: Input, pve: PveReader): Promise<Readings> {
  const places = new Map<string, { node: string; storage: string; active: boolean }>()
  for (const { name: node, isMember } of await pve.cluster.nodes())
    for (const { storage, shared, active, content } of isMember ? await pve.storage.on(node) : []) {
      const id = shared ? storage : `${node}/${storage}`
      if (content.includes('backup') && !places.get(id)?.active) places.set(id, { node, storage, active })
    }
  const backups: Readings['backups'] = []
  const unlisted = new Set<string>()
  for (const { active, ...place } of places.values()) {
    const files = active ? await pve.backup.files({ ...place, vmid }).catch(nullIfRefused) : null
    if (!files) unlisted.add(place.storage)
    for (const { volid, takenAt, ...file } of files ?? [])
      if (file.former && !file.protected) backups.push({ ...place, volid, takenAt })
  }
  return { backups, unlisted: [...unlisted] }
}

function nullIfRefused(error: unknown): null {
  if (error instanceof ReadRefused) return null
  throw error
}
