import type { RunCheck } from '@steward/contracts'
import * as z from 'zod'
import { block, defineRunbook, listChecks, ok } from '../define-runbook.ts'
import { node } from '../form/fields.ts'
import type { FileNow, PveReader } from '../pve-reader.ts'
import { say } from '../say.ts'
import { quorateCheck } from '../shared/quorum.ts'
import type { Step } from '../step.ts'
import { upgradeWithDefaults } from '../stored-readings.ts'
import { fileLocationOf, removeVolumeAct } from './files.ts'
import { parseGuestVolume, listGuestVolumes } from './guest-volumes.ts'
import { volumeInUseMessage } from '../shared/volume-in-use.ts'

const Input = z.object({
  node: node(),
  volid: z
    .string()
    .max(400)
    .refine((volid) => fileLocationOf('', volid) !== null || parseGuestVolume(volid) !== null),
})
type Readings = {
  there: boolean
  users: number[]
  quorate: boolean | null
  /** The guest whose VMID is in the disk's name, if it exists. */
  owner: number | null
}

const ofInput = ({ node: at, volid }: z.infer<typeof Input>) => {
  const place = fileLocationOf(at, volid) ?? parseGuestVolume(volid)
  if (!place) throw new TypeError('the schema accepts no other kind of volume')
  const { storage, file } = place
  return { node: at, volid, storage, file, ...('vmid' in place && { vmid: place.vmid }) }
}

async function find(pve: PveReader, { node: at, volid }: z.infer<typeof Input>): Promise<FileNow | null> {
  const file = fileLocationOf(at, volid)
  const disk = parseGuestVolume(volid)
  const files = file
    ? await pve.storage.files({ node: at, storage: file.storage, content: file.content })
    : disk
      ? await listGuestVolumes(pve, { node: at, storage: disk.storage }, disk.vmid)
      : []
  return files.find((candidate) => candidate.volid === volid) ?? null
}

async function ownerOf(pve: PveReader, volid: string): Promise<number | null> {
  const disk = parseGuestVolume(volid)
  return disk && (await pve.guest.find(disk.vmid)) ? disk.vmid : null
}

function usersCheck({ users }: Readings): RunCheck[] {
  const says = volumeInUseMessage(users)
  return says ? [block('users', says, 'other-guests')] : []
}

/** Deletes an unused image, ISO, container template, or disk of a guest that no longer exists. */
export const storageFileDelete = defineRunbook<z.infer<typeof Input>, Readings>({
  id: 'storage-file-delete',
  input: Input,
  locks: (input) => [
    { kind: 'node', id: input.node, shared: true },
    { kind: 'storage', id: ofInput(input).storage, shared: true },
  ],
  read: async (input, pve) => ({
    there: (await find(pve, input)) !== null,
    owner: await ownerOf(pve, input.volid),
    users: [...(await pve.storage.usersOf(input.volid))],
    quorate: await pve.cluster.quorate(input.node),
  }),
  stored: upgradeWithDefaults(2, { owner: null }),
  title: (input) => say('storage.remove-from', { file: ofInput(input).file, storage: ofInput(input).storage }),
  checks: (input, readings) =>
    listChecks(
      readings.there
        ? ok('file', say('storage.file', { volid: input.volid }))
        : block('file', say('storage.not-downloaded', { file: ofInput(input).file })),
      readings.owner && block('owner', say('storage.owned', { vmid: readings.owner })),
      usersCheck(readings),
      quorateCheck(readings),
    ),
  steps: (input) => [removeFileStep(input)],
  impact: () => ({ downtime: 'none', data: 'lost', says: say('storage.gone') }),
  permissions: [{ privilege: 'Datastore.Allocate', on: (input) => `/storage/${ofInput(input).storage}` }],
})

export function removeFileStep(input: z.infer<typeof Input>): Step {
  const place = ofInput(input)
  return {
    id: 'remove',
    title: say('storage.remove', { file: place.file }),
    act: removeVolumeAct(place),
    effects: parseGuestVolume(input.volid) ? [{ kind: 'deletes-disks', guest: null, by: 'unused', orphan: input }] : [],
    isAlreadyDone: async (pve) => (await find(pve, input)) === null,
    guard: async (pve) => {
      const owner = await ownerOf(pve, input.volid)
      // The image may have been inserted in a drive since the plan was made.
      return owner === null
        ? volumeInUseMessage(await pve.storage.usersOf(input.volid))
        : say('storage.owned', { vmid: owner })
    },
    targetState: {
      says: say('storage.other-file', { file: place.file }),
      async now(pve) {
        const found = await find(pve, input)
        return found ? { is: `${found.bytes} ${found.takenAt}`, by: null } : null
      },
    },
    verify: async (pve) => ((await find(pve, input)) ? say('storage.file-still', { file: place.file }) : null),
    isUnchanged: async (pve) => (await find(pve, input)) !== null,
    undo: { notPossible: say('storage.gone') },
  }
}
