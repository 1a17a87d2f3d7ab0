import type { MountedShare } from '@steward/pve-format'
import { addLineCommand, replaceLineCommand, escapePattern } from '../guest/power/lxc-line-commands.ts'
import { attachmentsOf, isWithin, sharePathOf, shareGuard } from '@steward/verdicts/attachments'
import { pveshAct, type Act } from '../acts.ts'
import { onNodes } from '../channel/manual-step.ts'
import { provenByReceipt } from '../channel/receipt.ts'
import type { Secret } from '../form/fields.ts'
import { linesAtNextStart } from '../guest/config/config-change.ts'
import type { GuestNow, PveReader } from '../pve-reader.ts'
import { entryStep } from '../resource/entry-step.ts'
import { say } from '../say.ts'
import { listNames } from '../shared/list-names.ts'
import { receiptCommand, shellLine } from '../shell-words.ts'
import type { Step } from '../step.ts'
import { explainAddFailure } from '../storage/config/add.ts'
import { accessCheckStep } from '../storage/config/node-checks.ts'
import { findStorageConfig, storageResource } from '../storage/config/resource.ts'
import { touched } from '../touched.ts'
import type { Method } from './method.ts'

/** The guests that would not start without this directory. A running container keeps a mount until its reboot. */
async function guestsBelow(root: string, guest: GuestNow, pve: PveReader): Promise<string[]> {
  const own = { vmid: guest.vmid, values: linesAtNextStart(await pve.guest.config(guest)) }
  return [own, ...pve.safety.knownConfigs().filter(({ vmid }) => vmid !== guest.vmid)].flatMap(({ vmid, values }) =>
    attachmentsOf(values).some(({ source }) => isWithin(source, root)) ? String(vmid) : [],
  )
}

type Sharing = { guest: GuestNow; others: readonly string[]; password: Secret | undefined }

/** The guest's node mounts the share first. The others only need it for a migration, so they cannot fail the run. */
export function storageSteps(
  { id, settings }: NonNullable<Method['storage']>,
  { guest, others, password }: Sharing,
): Step[] {
  const check = accessCheckStep(id, guest.node)
  if (!settings) return [check]
  const first = others.length > 0 ? { nodes: guest.node } : {}
  const create = entryStep(
    storageResource,
    { id, from: null, to: { ...settings, ...first } },
    {
      title: say('storage-add.title', { storage: id }),
      compared: ['type', 'server', 'share', 'export', 'options'],
      parameters: password ? { password: [password] } : {},
      explainFailure: ({ words }) =>
        explainAddFailure(
          {
            type: settings['type'] === 'nfs' ? 'nfs' : 'cifs',
            storage: id,
            server: settings['server'],
            nfs4: settings['options'] === 'vers=4',
          },
          words ?? '',
        ),
      undo: {
        says: say('storage-add.undo', { storage: id }),
        act: () => pveshAct('DELETE /storage/{storage}', { path: { storage: id } }),
        async guard(pve) {
          const users = await guestsBelow(sharePathOf({ storage: id, path: settings['path'] }), guest, pve)
          return users.length > 0 ? say('storage-add.undo-in-use', { storage: id, names: listNames(users) }) : null
        },
        verify: async (pve) =>
          (await findStorageConfig(pve, id)) ? say('storage-remove.still', { storage: id }) : null,
      },
    },
  )
  if (others.length === 0) return [create, check]
  const title = say('storage-add.widen', { storage: id })
  return [
    create,
    check,
    entryStep(storageResource, { id, from: first, to: {} }, { id: 'widen', title, undo: 'nothing-to-undo' }),
    ...others.map((node) => ({ ...accessCheckStep(id, node), optional: true })),
  ]
}

const hasMapping = async (id: string, pve: PveReader) =>
  (await pve.get('/cluster/mapping/dir')).some((other) => other.id === id)

export const mappingStep = (id: string, path: string, node: string): Step => ({
  id: 'mapping',
  title: say('attach.step-mapping', { id }),
  act: pveshAct('POST /cluster/mapping/dir', { parameters: { id, map: `node=${node},path=${path}` }, lists: ['map'] }),
  atomic: true,
  guard: async (pve) => ((await hasMapping(id, pve)) ? say('put-back.changed', { id }) : null),
  verify: async (pve) => ((await hasMapping(id, pve)) ? null : say('put-back.not-saved', { id })),
  undo: {
    says: say('resource.undo-create', { id }),
    act: () => pveshAct('DELETE /cluster/mapping/dir/{id}', { path: { id } }),
    verify: async (pve) => ((await hasMapping(id, pve)) ? say('resource.still', { id }) : null),
  },
})

/** Steward's SSH key may change neither owners nor what root runs or mounts. */
export function nodeStep(lines: readonly string[], guest: GuestNow): Step {
  const receipt = `attach-${guest.vmid}`
  return {
    id: 'prepare',
    title: say('attach.step-prepare', { node: guest.node }),
    act: {
      kind: 'person',
      says: say('attach.prepare'),
      commands: [onNodes([guest.node], [...lines, receiptCommand(receipt)])],
      touches: [touched.guest(guest), { ...touched.node(guest.node), isDependency: true }],
      noEffects: 'stops nothing, and deletes nothing',
    },
    ...provenByReceipt(guest.node, receipt),
    undo: 'nothing-to-undo',
  }
}

/** PVE's API shows `lxc.*` lines, but cannot change them. */
export function mountEntriesStep(entries: readonly string[], guest: GuestNow): Step {
  const [key, file] = ['lxc.mount.entry', `/etc/pve/lxc/${guest.vmid}.conf`]
  const byHand = (lines: readonly string[]): Act => ({
    kind: 'person',
    says: say('attach.prepare'),
    commands: [onNodes([guest.node], lines)],
    touches: [touched.guest(guest)],
    noEffects: 'stops nothing, and deletes nothing',
  })
  const expectCount = (count: number) => async (pve: PveReader) => {
    const present = await pve.guest.lxcValues(guest, key)
    return entries.filter((entry) => present.includes(entry)).length === count
      ? null
      : say('config.not-so', { keys: key })
  }
  return {
    id: 'entries',
    title: say('attach.step-entries'),
    act: byHand(entries.map((entry) => replaceLineCommand(file, key, entry, ''))),
    verify: expectCount(0),
    undo: {
      says: say('attach.undo-entries'),
      act: () => byHand(entries.toReversed().map((entry) => addLineCommand(file, key, entry))),
      verify: expectCount(entries.length),
    },
  }
}

/** The line stays after an undo: it names no share, and another may rely on it by then. */
export function shareGuardStep(guest: GuestNow): Step {
  const { key, value } = shareGuard
  const file = `/etc/pve/lxc/${guest.vmid}.conf`
  // The command may be pasted twice.
  const lines = [
    shellLine(['sed', '-i', `/^${escapePattern(`${key}: ${value}`)}$/d`, file]),
    addLineCommand(file, key, value),
  ]
  return {
    id: 'share-guard',
    title: say('attach.step-guard'),
    act: {
      kind: 'person',
      says: say('attach.prepare'),
      commands: [onNodes([guest.node], lines)],
      touches: [touched.guest(guest)],
      noEffects: 'stops nothing, and deletes nothing',
    },
    verify: async (pve) =>
      (await pve.guest.lxcValues(guest, key)).includes(value) ? null : say('config.not-so', { keys: key }),
    undo: 'nothing-to-undo',
  }
}

export const guestMountStep = (lines: readonly string[], { path, uid }: MountedShare, guest: GuestNow): Step => ({
  id: 'mount',
  title: say('attach.step-mount', { path }),
  act: {
    kind: 'person',
    says: say('attach.mount', { name: guest.name }),
    commands: [{ on: guest.name, lines }],
    touches: [touched.guest(guest)],
    noEffects: 'acts only inside the guest',
  },
  async verify(pve) {
    const share = (await pve.guest.mountedShares(guest))?.findLast((other) => other.path === path)
    // The same share may already be there, for another user.
    return share && (share.uid === null || uid === null || share.uid === uid)
      ? null
      : say('attach.not-mounted-inside', { path })
  },
  undo: 'nothing-to-undo',
})
